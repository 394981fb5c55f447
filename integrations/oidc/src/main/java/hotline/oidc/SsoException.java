package hotline.oidc;

import hotline.text.Sentence;
import org.jspecify.annotations.Nullable;

/**
 * Reports a failed single sign-on. The {@link Reason} is shown to the user, and the message is for
 * the administrator's log.
 */
@SuppressWarnings("serial") // The exception is never serialised.
public final class SsoException extends Exception {
  private static final int MESSAGE_LENGTH_MAX = 600;

  /** The kinds of failure that a user needs to tell apart. */
  public enum Reason {
    /** The provider did not answer, or its answer was unusable. */
    UNAVAILABLE(503),
    /** Too many sign-ins are waiting for the provider. */
    BUSY(503),
    /** The response does not belong to a current sign-in of this browser. */
    NOT_STARTED_HERE(400),
    /** The provider reported that it did not authenticate the user. */
    DENIED(401),
    /** The provider refused the code, or its ID token failed a check. */
    INVALID(401),
    /** No value of the user's roles claim is mapped to a role. */
    NO_ROLE(403),
    /** The provider omitted the roles claim because of its size, so the role is unknown. */
    ROLES_OMITTED(403),
    /** The user's account on this node is disabled. */
    DISABLED(403),
    /** The user's account could not be read or written. */
    NOT_SAVED(503);

    private final int httpStatus;

    Reason(int httpStatus) {
      this.httpStatus = httpStatus;
    }

    public int httpStatus() {
      return httpStatus;
    }

    /** Returns the message for the user. */
    public Sentence sentence() {
      return Sentence.displayNameOf("sso.failure", this);
    }
  }

  private final Reason reason;

  /** Creates an exception. The detail may quote the provider, so it is shortened and sanitised. */
  public SsoException(Reason reason, String detail) {
    this(reason, detail, null);
  }

  public SsoException(Reason reason, String detail, @Nullable Throwable cause) {
    super(
        detail
            .substring(0, Math.min(detail.length(), MESSAGE_LENGTH_MAX))
            .replaceAll("\\p{C}", "?"),
        cause);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
