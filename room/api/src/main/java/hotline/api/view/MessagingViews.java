package hotline.api.view;

import hotline.api.view.FlightViews.Band;
import hotline.api.view.FlightViews.Place;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Query results that describe messages, and the officers on watch. See {@link Views} for the units.
 */
public final class MessagingViews {
  private MessagingViews() {}

  /**
   * The times at which a statement or message reached each stage of delivery. A time is null if
   * that stage has not been reached.
   *
   * @param accepted when an officer acknowledged the message
   * @param answer all parties' answers, joined into one text for display; {@link Message#answers}
   *     lists them separately
   */
  public record Delivery(
      Instant sent,
      @Nullable Instant recorded,
      @Nullable Instant confirmed,
      @Nullable Instant delivered,
      @Nullable Instant displayed,
      @Nullable Instant accepted,
      @Nullable Instant answered,
      @Nullable String acceptedBy,
      @Nullable String answer) {}

  /**
   * A message from one party to the duty posts of other parties.
   *
   * @param late whether the message arrived more than ten minutes after it was issued; it then
   *     raises an alarm only if it is a STOP or DISTRESS
   * @param way how the message reached this node
   * @param signed when the message was signed
   * @param passed if the message was first passed by voice or on paper and entered afterwards, when
   *     it was passed according to its sender; otherwise null
   * @param understood further details of the message, such as its translations and its deadline for
   *     acknowledgement
   */
  public record Message(
      String id,
      MessageKind kind,
      boolean urgent,
      String from,
      boolean own,
      List<String> to,
      Instant signed,
      @Nullable Instant replyBy,
      @Nullable String text,
      @Nullable String language,
      @Nullable Place place,
      @Nullable Band band,
      List<String> notices,
      Delivery delivery,
      List<PartyAnswer> answers,
      MessageAlarm alarm,
      boolean late,
      MessageWay way,
      LineMode mode,
      @Nullable Long index,
      SignedBy by,
      @Nullable Instant passed,
      Understood understood) {
    /** Returns the signed text, without the note that links details to their STOP or DISTRESS. */
    public @Nullable String textWithoutDetailsNote() {
      String original = understood.detailsOf();
      return text == null || original == null
          ? text
          : text.replaceFirst(
              " ?\\(Details of our (?:STOP|DISTRESS) \\[" + original + "]\\.\\)", "");
    }
  }

  /**
   * One party's answer to a message or an offer. {@code word} is the standard response, such as
   * WILCO, and {@code said} is when it was signed.
   */
  public record PartyAnswer(String party, AnswerWord word, @Nullable String text, Instant said) {}

  /**
   * A duty post and the officer on watch there.
   *
   * @param officer the officer on watch; null if no officer has taken the watch
   * @param handingTo the officer to whom a handover is pending, or null
   * @param handed when the pending handover began
   * @param open the statements that still needed attention when the watch was handed over
   * @param note the note of the latest handover at one of this party's posts; null if it had none,
   *     and in a view of the past
   */
  public record Watch(
      String party,
      String post,
      @Nullable String officer,
      @Nullable Instant since,
      @Nullable String handingTo,
      @Nullable Instant handed,
      List<String> open,
      @Nullable String note) {
    /** Creates a watch without a note. */
    public Watch(
        String party,
        String post,
        @Nullable String officer,
        @Nullable Instant since,
        @Nullable String handingTo,
        @Nullable Instant handed,
        List<String> open) {
      this(party, post, officer, since, handingTo, handed, open, null);
    }
  }
}
