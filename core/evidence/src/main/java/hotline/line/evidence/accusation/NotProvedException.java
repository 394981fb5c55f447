package hotline.line.evidence.accusation;

/** Thrown when an accusation fails verification. The message gives the reason. */
final class NotProvedException extends Exception {
  private static final long serialVersionUID = 1;

  NotProvedException(String reason) {
    super(reason);
  }

  static void throwUnless(boolean condition, String failureMessage) throws NotProvedException {
    if (!condition) {
      throw new NotProvedException(failureMessage);
    }
  }
}
