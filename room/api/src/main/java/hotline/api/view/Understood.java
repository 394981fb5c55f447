package hotline.api.view;

import com.fasterxml.jackson.annotation.JsonIgnore;
import hotline.api.view.CallViews.CallLink;
import hotline.api.view.KeepOutViews.KeepOutArea;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Further details of a message, such as its translations, the result of a read-back, and the
 * deadline for acknowledging it.
 *
 * @param translates if the message is a translation, the id of the original message; otherwise null
 * @param readBack if the message repeats the details of a notice for confirmation, whether they
 *     match; otherwise null
 * @param translations the translations of the message, oldest first
 * @param acceptBy the deadline by which each addressee must acknowledge the message; null if it is
 *     not an alarm
 * @param lifts the id of the STOP or DISTRESS that the message lifts, or null
 * @param lifted when the sender lifted this STOP or DISTRESS; null if it is still in effect, or is
 *     another kind of message
 * @param awaited the parties that have not answered and to which delivery has progressed least
 * @param notes a description of each additional field of the message
 * @param call the voice call that the message rings, ends or summarises, or null
 * @param answerBy the time by which a STOP or DISTRESS should be answered; null for other messages
 * @param keepOut the area of a STOP that is a keep-out, or null
 * @param replacedBy the id of the version that has replaced this keep-out, or null
 * @param detailsOf the id of the STOP or DISTRESS to which this message adds details, or null
 * @param addressees the parties to which the rules address the message, whatever names its sender
 *     gave
 */
public record Understood(
    @Nullable String translates,
    @Nullable ReadBack readBack,
    List<Translated> translations,
    @Nullable Instant acceptBy,
    @Nullable String lifts,
    @Nullable Instant lifted,
    List<String> awaited,
    List<Sentence> notes,
    @Nullable CallLink call,
    @Nullable Instant answerBy,
    @Nullable KeepOutArea keepOut,
    @Nullable String replacedBy,
    @Nullable String detailsOf,
    List<String> addressees) {
  public Understood {
    awaited = List.copyOf(awaited);
    addressees = List.copyOf(addressees);
    notes = List.copyOf(notes);
  }

  /** Creates the details of a message that is not a keep-out, and adds to no other message. */
  public Understood(
      @Nullable String translates,
      @Nullable ReadBack readBack,
      List<Translated> translations,
      @Nullable Instant acceptBy,
      @Nullable String lifts,
      @Nullable Instant lifted,
      List<String> awaited,
      List<Sentence> notes,
      @Nullable CallLink call,
      @Nullable Instant answerBy) {
    this(
        translates,
        readBack,
        translations,
        acceptBy,
        lifts,
        lifted,
        awaited,
        notes,
        call,
        answerBy,
        null,
        null,
        null,
        List.of());
  }

  /** Returns whether the message rings or ends a call, and so must not be shown as a WARNING. */
  @JsonIgnore
  public boolean isCallSignal() {
    return call != null && call.part() != CallViews.CallPart.SUMMARY;
  }

  /**
   * An empty set of message details, for an ordinary message that raises no alarm, is not a
   * read-back and has no translations.
   */
  public static final Understood NONE =
      new Understood(null, null, List.of(), null, null, null, List.of(), List.of(), null, null);

  /**
   * The result of checking a read-back, which is a message that repeats the position and heights of
   * a notice for confirmation. The node that owns the notice compares them with the exact volumes.
   * Other nodes can only check them against the approximate extent.
   *
   * @param same whether the position and heights match the notice; if not, the read-back cannot be
   *     answered AFFIRM
   * @param words a description of the differences, or a confirmation that there are none
   */
  public record ReadBack(boolean same, Sentence words) {}

  /**
   * A translation of a message.
   *
   * @param id the id of the message that contains the translation
   * @param party the party whose interpreter signed it
   */
  public record Translated(
      String id, String party, @Nullable String language, String text, SignedBy by, Instant said) {}
}
