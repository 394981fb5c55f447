package hotline.line.message;

import hotline.line.base.NoticeRef;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.rule.Digested;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One party's receipts and answers for a message. Only the first receipt of each kind is stored; a
 * missing receipt is null.
 *
 * @param delivered when a node of the party had stored the message durably
 * @param displayed when and where the message was first displayed
 * @param accepted when and where a person first acknowledged the message
 * @param answers any STANDBY answers, followed by at most one final answer; at most {@value
 *     #ANSWERS_PER_PARTY_MAX} in total
 */
public record Delivery(
    String party,
    @Nullable Step delivered,
    @Nullable Step displayed,
    @Nullable Step accepted,
    List<Answered> answers)
    implements Digested {
  /** The maximum number of answers by one party to one message. */
  public static final int ANSWERS_PER_PARTY_MAX = 8;

  public Delivery {
    answers = List.copyOf(answers);
  }

  /**
   * A stage of delivery that a message has reached.
   *
   * @param timeUs when the party signed the receipt, in microseconds since 1970 UTC
   * @param post the post, or null if the receipt comes from the node itself
   * @param officer the officer, or null if no person was involved
   * @param mode the mode in which the receipt was signed
   */
  public record Step(
      long timeUs, @Nullable String post, @Nullable String officer, @Digested.Omitted Mode mode) {}

  /**
   * An answer to a message.
   *
   * @param mode the mode in which the answer was signed
   */
  public record Answered(
      StatementId statement,
      long timeUs,
      Word word,
      @Nullable String text,
      @Nullable NoticeRef notice,
      @Digested.Omitted Mode mode) {}

  /**
   * Returns the delivery status for a party that has sent no receipts or answers for the message.
   */
  static Delivery withoutReplies(String party) {
    return new Delivery(party, null, null, null, List.of());
  }

  /**
   * Returns the party's final answer to the message (any answer other than STANDBY), if it has
   * given one.
   */
  public Optional<Answered> finalAnswer() {
    return answers.stream().filter(each -> each.word().isFinal()).findFirst();
  }

  /**
   * Returns a copy that contains only the replies signed in the given mode (live, exercise or
   * test). Rules version 1 accepts an exercise reply to a live message, but such a reply must not
   * end a live alarm.
   */
  public Delivery filterByMode(Mode mode) {
    return new Delivery(
        party,
        filterByMode(mode, delivered),
        filterByMode(mode, displayed),
        filterByMode(mode, accepted),
        answers.stream().filter(each -> each.mode() == mode).toList());
  }

  private static @Nullable Step filterByMode(Mode mode, @Nullable Step step) {
    return step == null || step.mode() != mode ? null : step;
  }

  /**
   * Returns a copy with the given reply added. Returns empty if the reply is a receipt that the
   * party has already sent, or an answer when the party may give no more answers.
   */
  Optional<Delivery> withReply(
      MessageBody.Reply reply, StatementId statement, long timeUs, Mode mode) {
    return switch (reply) {
      case MessageBody.Delivered _ ->
          delivered != null
              ? Optional.empty()
              : Optional.of(
                  new Delivery(
                      party, new Step(timeUs, null, null, mode), displayed, accepted, answers));
      case MessageBody.Displayed(StatementId _, String post) ->
          displayed != null
              ? Optional.empty()
              : Optional.of(
                  new Delivery(
                      party, delivered, new Step(timeUs, post, null, mode), accepted, answers));
      case MessageBody.Accepted(StatementId _, String post, String officer) ->
          accepted != null
              ? Optional.empty()
              : Optional.of(
                  new Delivery(
                      party, delivered, displayed, new Step(timeUs, post, officer, mode), answers));
      case MessageBody.Answer answer -> withAnswer(answer, statement, timeUs, mode);
    };
  }

  private Optional<Delivery> withAnswer(
      MessageBody.Answer answer, StatementId statement, long timeUs, Mode mode) {
    boolean isAnswerLimitReached =
        answers.size() >= ANSWERS_PER_PARTY_MAX - (answer.word().isFinal() ? 0 : 1);
    if (isAnswerLimitReached || finalAnswer().isPresent()) {
      return Optional.empty();
    }
    List<Answered> extended = new ArrayList<>(answers);
    extended.add(
        new Answered(
            statement,
            timeUs,
            answer.word(),
            answer.text().orElse(null),
            answer.notice().orElse(null),
            mode));
    return Optional.of(new Delivery(party, delivered, displayed, accepted, extended));
  }

  /**
   * Returns a copy of this delivery status that uses less memory for the given answer. A final
   * answer loses its text, and a STANDBY answer is removed entirely.
   */
  Delivery withAnswerCompacted(StatementId answer) {
    List<Answered> remaining = new ArrayList<>();
    for (Answered each : answers) {
      if (!each.statement().equals(answer)) {
        remaining.add(each);
      } else if (each.word().isFinal()) {
        remaining.add(
            new Answered(answer, each.timeUs(), each.word(), null, each.notice(), each.mode()));
      }
    }
    return new Delivery(party, delivered, displayed, accepted, remaining);
  }
}
