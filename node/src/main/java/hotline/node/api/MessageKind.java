package hotline.node.api;

import java.util.List;

/**
 * The kinds of message, with the reaction that each needs from an officer. Named as the kinds of
 * the line.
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

  /** The kind that {@link #word} names. */
  public static MessageKind of(String word) {
    return valueOf(word.replace('-', '_'));
  }

  /** As it is written in JSON and said over the line. */
  public String word() {
    return name().replace('_', '-');
  }

  /** Whether it stands until its sender lifts it. */
  public boolean stands() {
    return attention == Attention.STANDS;
  }

  /** Whether it sounds at the other parties until a person accepts it. */
  public boolean alarms() {
    return stands() || attention == Attention.ALARM;
  }

  /** Whether the terms give a time for its answer. */
  public boolean hasReplyTime() {
    return !stands() && attention != Attention.NOTE;
  }

  /** The words that answer it; the first two are yes and no. */
  public List<AnswerWord> answers() {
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
