package hotline.line.body;

import hotline.line.base.Coded;

/** The standard radiotelephony words with which a party answers a message. */
public enum Word implements Coded {
  /** The party has understood the message and will comply. */
  WILCO(0),
  /** The party cannot comply with the message. */
  UNABLE(1),
  /** The party has received the message, but does not promise to comply with it. */
  ROGER(2),
  /** The party will answer the message later, so a final answer is still expected. */
  STANDBY(3),
  AFFIRM(4),
  NEGATIVE(5);

  private final int code;

  Word(int code) {
    this.code = code;
  }

  @Override
  public int code() {
    return code;
  }

  /**
   * Returns whether this is a final answer to the message. Every answer except STANDBY is final.
   */
  public boolean isFinal() {
    return this != STANDBY;
  }
}
