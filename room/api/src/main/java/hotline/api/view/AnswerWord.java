package hotline.api.view;

/**
 * A standard response. Messages are answered with CPDLC responses such as WILCO, and offers with
 * {@code ACCEPT} or {@code REFUSE}.
 */
public enum AnswerWord {
  WILCO,
  UNABLE,
  ROGER,
  STANDBY,
  AFFIRM,
  NEGATIVE,
  ACCEPT,
  REFUSE;

  /** Returns whether this is a positive answer. */
  public boolean isPositive() {
    return this == WILCO || this == ROGER || this == AFFIRM || this == ACCEPT;
  }

  /** Returns whether this is a negative answer. STANDBY is neither positive nor negative. */
  public boolean isNegative() {
    return this != STANDBY && !isPositive();
  }
}
