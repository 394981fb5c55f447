package hotline.api.view;

import java.util.List;

/**
 * The kinds of message. The kind determines whether a message sounds an alarm, and which answers
 * are valid. The names are the same as those of the corresponding statement kinds.
 */
public enum MessageKind {
  STOP(Attention.STANDS),
  DISTRESS(Attention.STANDS),
  WARNING(Attention.ALARM),
  QUERY(Attention.QUESTION),
  LINE_CHECK(Attention.QUESTION),
  CONFLICT(Attention.REQUEST),
  TEXT(Attention.NOTE);

  private enum Attention {
    STANDS,
    ALARM,
    QUESTION,
    REQUEST,
    NOTE
  }

  private final Attention attention;

  MessageKind(Attention attention) {
    this.attention = attention;
  }

  /** Returns the message kind with the given external name, such as {@code LINE-CHECK}. */
  public static MessageKind of(String word) {
    return valueOf(word.replace('-', '_'));
  }

  /**
   * Returns the name of this message kind as used in JSON and in statements, such as {@code
   * LINE-CHECK}.
   */
  public String word() {
    return name().replace('_', '-');
  }

  /** Returns whether a message of this kind remains in effect until its sender lifts it. */
  public boolean isInEffectUntilLifted() {
    return attention == Attention.STANDS;
  }

  /** Returns whether a message of this kind sounds an alarm until an officer acknowledges it. */
  public boolean raisesAlarm() {
    return isInEffectUntilLifted() || attention == Attention.ALARM;
  }

  /** Returns whether the terms set a deadline for answering this kind of message. */
  public boolean hasReplyTime() {
    return !isInEffectUntilLifted() && attention != Attention.NOTE;
  }

  /**
   * Returns the valid answers to a message of this kind. The list begins with the usual positive
   * answer, followed by the usual negative answer.
   */
  public List<AnswerWord> validAnswers() {
    if (this == LINE_CHECK) {
      return List.of(AnswerWord.ROGER, AnswerWord.UNABLE, AnswerWord.STANDBY);
    }
    return attention == Attention.QUESTION
        ? List.of(AnswerWord.AFFIRM, AnswerWord.NEGATIVE, AnswerWord.STANDBY, AnswerWord.UNABLE)
        : List.of(AnswerWord.WILCO, AnswerWord.UNABLE, AnswerWord.STANDBY, AnswerWord.ROGER);
  }

  @Override
  public String toString() {
    return word();
  }
}
