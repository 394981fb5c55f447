package hotline.connectors.paging;

import hotline.text.Sentence;
import java.time.Duration;

/**
 * Signals that a receiver did not accept a message. The exception includes neither a cause nor the
 * receiver's response, because either could contain a secret.
 */
final class DeliveryFailure extends Exception {
  private static final long serialVersionUID = 1;

  enum Reason {
    /**
     * No connection to the receiver could be made. A later successful connection probe clears this
     * failure.
     */
    UNREACHABLE,
    /** The receiver did not answer, or reported a transient problem. */
    NOT_ACCEPTED,
    /** The receiver responded with HTTP 429 (Too Many Requests). */
    THROTTLED,
    /** The receiver refused this message permanently, but may accept others. */
    REFUSED,
    /** The receiver refused the credentials. Repeated attempts can lock the account. */
    ACCESS_DENIED,
    /** A mail server accepted the message for some of its recipients, and refused the others. */
    PARTLY_ACCEPTED,
    /** The receiver responded with HTTP 410 (Gone), so the message must not be retried. */
    GONE
  }

  private final Reason reason;
  private final transient Sentence problem;
  private final Duration retryAfter;

  DeliveryFailure(Reason reason, Sentence problem) {
    this(reason, problem, Duration.ZERO);
  }

  /** Creates a failure for which the receiver has requested a delay before the next attempt. */
  DeliveryFailure(Reason reason, Sentence problem, Duration retryAfter) {
    super(problem.toString());
    this.reason = reason;
    this.problem = problem;
    this.retryAfter = retryAfter;
  }

  Reason reason() {
    return reason;
  }

  Sentence problem() {
    return problem;
  }

  Duration retryAfter() {
    return retryAfter;
  }
}
