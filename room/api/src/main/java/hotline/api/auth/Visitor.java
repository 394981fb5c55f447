package hotline.api.auth;

import hotline.api.request.Right;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The user who requests a page or calls the API.
 *
 * @param way how the user was authenticated
 * @param officer the name by which the party identifies the user on the line; null if nobody is
 *     signed in
 * @param role the user's role; null if nobody is signed in
 * @param signIn the state of the sign-in, which limits the rights of the role
 * @param unconfirmed whether the account comes from a restored backup and awaits confirmation. Its
 *     user has at most the rights of an idle sign-in, sees no declared flight, and lifts nothing.
 */
public record Visitor(
    Way way, @Nullable String officer, @Nullable Role role, SignIn signIn, boolean unconfirmed) {
  /** How a browser was authenticated. */
  public enum Way {
    /** The node has no user accounts, so anyone who has a page open acts for the party. */
    ANYBODY,
    /**
     * The user followed a one-time link that was created on the node's machine, and did not have to
     * sign in.
     */
    LINK,
    /** A program presented a named API token, which is limited to its scopes. */
    TOKEN,
    /** The user signed in with a name and password. */
    SIGNED_IN
  }

  /** The visitor of a node without user accounts. */
  public static final Visitor ANYBODY = new Visitor(Way.ANYBODY, null, null, SignIn.NEVER_LAPSING);

  /** A visitor who used a one-time link on a node with user accounts. */
  public static final Visitor LINK = new Visitor(Way.LINK, null, null, SignIn.NEVER_LAPSING);

  /**
   * A program that uses a named API token. Its scopes decide which routes it reaches. Code that
   * checks a further right treats it as a viewer.
   */
  public static final Visitor SCOPED_TOKEN =
      new Visitor(Way.TOKEN, null, Role.VIEWER, SignIn.NEVER_LAPSING);

  /** Checks that an officer and a role are given exactly when the visitor has signed in. */
  public Visitor {
    if ((way == Way.SIGNED_IN) != (officer != null && role != null)) {
      throw new IllegalArgumentException(
          "officer and role must be set exactly when the visitor is signed in");
    }
  }

  /** Creates a visitor who awaits no confirmation. */
  public Visitor(Way way, @Nullable String officer, @Nullable Role role, SignIn signIn) {
    this(way, officer, role, signIn, false);
  }

  /** Returns this visitor with an account that awaits confirmation. */
  public Visitor asUnconfirmed() {
    boolean hasExpired = signIn.state() == SignIn.State.EXPIRED;
    return new Visitor(
        way, officer, role, hasExpired ? signIn : signIn.withState(SignIn.State.IDLE), true);
  }

  /** Returns a visitor who used a one-time link, and has all rights until the session ends. */
  public static Visitor ofLink(Instant endsAt) {
    return new Visitor(
        Way.LINK, null, null, new SignIn(SignIn.State.ACTIVE, Instant.MAX, Instant.MAX, endsAt));
  }

  /** Returns a visitor who has signed in. */
  public static Visitor of(String officer, Role role, SignIn signIn) {
    return new Visitor(Way.SIGNED_IN, officer, role, signIn);
  }

  /** Returns a visitor whose sign-in is either active indefinitely or expired. */
  public static Visitor of(String officer, Role role, boolean expired) {
    return of(
        officer,
        role,
        expired
            ? new SignIn(SignIn.State.EXPIRED, Instant.EPOCH, Instant.EPOCH, Instant.MAX)
            : SignIn.NEVER_LAPSING);
  }

  /** Returns whether the sign-in is idle or has expired. */
  public boolean lapsed() {
    return signIn.state() != SignIn.State.ACTIVE;
  }

  /** Returns whether a user has signed in and the sign-in has not lapsed. */
  public boolean isSignedIn() {
    return officer != null && !lapsed();
  }

  /** Returns whether a user has signed in, and is either active or holds the watch. */
  public boolean isActiveOrOnWatch() {
    return isSignedIn() || signIn.state() == SignIn.State.IDLE_ON_WATCH;
  }

  /**
   * Returns whether statements may carry the user's personal signature. Idleness does not prevent
   * that, because the other parties would otherwise see which desk is idle.
   */
  public boolean maySignWithOwnKey() {
    return officer != null && signIn.state() != SignIn.State.EXPIRED;
  }

  /**
   * Returns the officer's name to record for an action. This is the account's name, even if the
   * sign-in has lapsed. Only a visitor without an account acts under the name that was typed.
   */
  public String actingName(String typed) {
    return officer == null ? typed.strip() : officer;
  }

  /** Returns whether the visitor's role has the given right, and the sign-in retains it. */
  public boolean hasRight(Right right) {
    return role == null || (role.hasRight(right) && signIn.state().retains(right));
  }

  /** Returns whether the visitor would regain the given right by signing in again. */
  public boolean hasLost(Right right) {
    return role != null
        && role.hasRight(right)
        && !hasRight(right)
        && (!unconfirmed || SignIn.State.IDLE.retains(right));
  }
}
