package hotline.api.view;

/** The state of a statement that arrived directly and that the record has not accepted. */
public enum UnrecordedState {
  /** The statement has not been recorded yet. */
  PENDING,
  /** The statement has still not been recorded a minute after it arrived. */
  OVERDUE,
  /** The sender withdrew the statement before it was recorded. */
  WITHDRAWN,
  /** The statement was added to the record, but the rules refused it. */
  REFUSED,
  /**
   * The statement can no longer be recorded, for example because its signing key has been revoked.
   */
  ABANDONED;

  /** Returns whether the statement may still be recorded and take effect. */
  public boolean isWaiting() {
    return this == PENDING || this == OVERDUE;
  }
}
