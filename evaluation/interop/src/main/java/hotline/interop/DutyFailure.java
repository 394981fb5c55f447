package hotline.interop;

/** Reports that the peer has not fulfilled the duty that is being tested. */
final class DutyFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  DutyFailure(String reason) {
    super(reason);
  }

  static void require(boolean condition, String reason) {
    if (!condition) {
      throw new DutyFailure(reason);
    }
  }
}
