package hotline.api.auth;

import hotline.api.request.Right;
import org.jspecify.annotations.Nullable;

/**
 * The user who requests a page or calls the API.
 *
 * @param way how the user was authenticated
 * @param officer the name by which the party identifies the user on the line; null if nobody is
 *     signed in
 * @param role the user's role; null if nobody is signed in
 * @param lapsed whether the sign-in has expired, so that only urgent actions are allowed
 */
public record Visitor(Way way, @Nullable String officer, @Nullable Role role, boolean lapsed) {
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
  public static final Visitor ANYBODY = new Visitor(Way.ANYBODY, null, null, false);

  /** A visitor who used a one-time link on a node with user accounts. */
  public static final Visitor LINK = new Visitor(Way.LINK, null, null, false);

  /**
   * A program that uses a named API token. Its scopes decide which routes it reaches. Code that
   * checks a further right treats it as a viewer.
   */
  public static final Visitor SCOPED_TOKEN = new Visitor(Way.TOKEN, null, Role.VIEWER, false);

  /** Checks that an officer and a role are given exactly when the visitor has signed in. */
  public Visitor {
    if ((way == Way.SIGNED_IN) != (officer != null && role != null)) {
      throw new IllegalArgumentException(
          "officer and role must be set exactly when the visitor is signed in");
    }
  }

  /** Returns a visitor who has signed in. */
  public static Visitor of(String officer, Role role, boolean lapsed) {
    return new Visitor(Way.SIGNED_IN, officer, role, lapsed);
  }

  /** Returns whether a user has signed in and the sign-in has not expired. */
  public boolean isSignedIn() {
    return officer != null && !lapsed;
  }

  /**
   * Returns the officer's name to record for an action. This is the signed-in user's name or, if
   * nobody is signed in, the name that was typed into the form.
   */
  public String actingName(String typed) {
    return officer == null || lapsed ? typed.strip() : officer;
  }

  /**
   * Returns whether the visitor has the given right. After a sign-in expires, the user can still
   * view pages and, if the role allows it, send STOP and DISTRESS and acknowledge alarms.
   */
  public boolean hasRight(Right right) {
    return role == null
        || (role.hasRight(right) && (!lapsed || right == Right.SEE || right == Right.URGENT));
  }
}
