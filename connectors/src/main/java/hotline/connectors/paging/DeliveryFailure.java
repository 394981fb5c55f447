package hotline.connectors.paging;

import hotline.text.Sentence;
import java.time.Duration;

/**
 * Signals that a receiver did not accept a message. The exception has no cause and never quotes the
 * receiver, because either could reveal a secret.
 */
final class DeliveryFailure extends Exception {
  private static final long serialVersionUID = 1;

  enum Reason {
    /** No connection could be made. A successful probe clears this failure. */
    UNREACHABLE,
    /** The receiver refused the message or did not answer. */
    NOT_ACCEPTED,
    /** A mail server accepted the message for some of its recipients, and refused the others. */
    PARTLY_ACCEPTED,
    /** The receiver asked that the message should not be sent again. */
    GONE
  }

  private final Reason reason;
  private final transient Sentence problem;
  private final Duration pause;

  DeliveryFailure(Reason reason, Sentence problem) {
    this(reason, problem, Duration.ZERO);
  }

  /** Creates a failure with the delay that the receiver has requested before the next attempt. */
  DeliveryFailure(Reason reason, Sentence problem, Duration pause) {
    super(problem.toString());
    this.reason = reason;
    this.problem = problem;
    this.pause = pause;
  }

  Reason reason() {
    return reason;
  }

  Sentence problem() {
    return problem;
  }

  Duration pause() {
    return pause;
  }
}
