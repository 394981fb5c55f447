package hotline.line.message;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.record.statement.StatementId;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats and parses the notes with which the text of a STOP or DISTRESS refers to an earlier one
 * (spec/format.md). A note changes nothing at the receiver.
 */
public final class StopNotes {
  private static final Pattern DETAILS_PATTERN =
      Pattern.compile("\\(Details of our (?:STOP|DISTRESS) \\[([0-9a-f]{64})]\\.\\)");

  private static final String REPETITION_REGEX =
      "\\(Repeats our (?:STOP|DISTRESS) of [-\\d:TZ]{20} on the previous line, id"
          + " ([0-9a-f]{64})\\.\\)";

  private static final Pattern REPETITION_PATTERN = Pattern.compile(REPETITION_REGEX);

  private static final Pattern FINAL_REPETITIONS_PATTERN =
      Pattern.compile("(?: " + REPETITION_REGEX + ")+\\z");

  private StopNotes() {}

  /** Returns the note that marks a message as the details of an earlier one. */
  public static String detailsNote(Kind kind, StatementId original) {
    return "(Details of our %s [%s].)".formatted(kind.displayName(), original);
  }

  /** Returns the id of the STOP or DISTRESS to which a message claims to add details. */
  public static Optional<StatementId> detailsOf(MessageBody.Message message) {
    return findId(DETAILS_PATTERN, message);
  }

  /** Returns the id under which a repeated message was first sent, on a former line. */
  public static Optional<StatementId> repetitionOf(MessageBody.Message message) {
    return findId(REPETITION_PATTERN, message);
  }

  private static Optional<StatementId> findId(Pattern note, MessageBody.Message message) {
    return message
        .text()
        .filter(_ -> LiftText.staysInEffectUntilLifted(message.kind()))
        .map(note::matcher)
        .filter(Matcher::find)
        .map(found -> StatementId.of(HexFormat.of().parseHex(found.group(1))));
  }

  /** Removes the notes that changes of host have appended to a text. */
  public static String withoutRepetitionNotes(String text) {
    return text.endsWith(")") ? FINAL_REPETITIONS_PATTERN.matcher(text).replaceFirst("") : text;
  }
}
