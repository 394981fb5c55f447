package hotline.api.auth;

import hotline.api.request.Right;
import java.time.Instant;

/**
 * The state of a user's sign-in. A sign-in lapses in two steps: it becomes idle when the user has
 * submitted no form for a while, and it expires when it reaches its total age. Each step withdraws
 * some of the role's rights, but neither withdraws the right to send and acknowledge a STOP.
 *
 * @param idleAt when the sign-in becomes or became idle, unless the user submits a form before then
 * @param expiresAt when the sign-in reaches or reached its total age
 * @param endsAt when the session ends, after which its screen shows no alarms
 */
public record SignIn(State state, Instant idleAt, Instant expiresAt, Instant endsAt) {
  /** The sign-in of a visitor who has no account. */
  public static final SignIn NEVER_LAPSING =
      new SignIn(State.ACTIVE, Instant.MAX, Instant.MAX, Instant.MAX);

  /** The steps of a lapse. */
  public enum State {
    /** The user has all rights of the role. */
    ACTIVE,
    /** The user is idle but holds the watch, and therefore retains a duty officer's rights. */
    IDLE_ON_WATCH,
    /** The user is idle, and can still raise, acknowledge and respond to alarms. */
    IDLE,
    /** The sign-in has reached its total age. The user can still raise and acknowledge alarms. */
    EXPIRED;

    /** Returns whether a user whose role has the right can use it in this state. */
    public boolean retains(Right right) {
      return switch (this) {
        case ACTIVE -> true;
        case IDLE_ON_WATCH -> Role.OFFICER.hasRight(right);
        case IDLE -> right == Right.RESPOND || EXPIRED.retains(right);
        case EXPIRED -> right == Right.SEE || right == Right.URGENT;
      };
    }
  }

  public SignIn withState(State newState) {
    return new SignIn(newState, idleAt, expiresAt, endsAt);
  }
}
