package hotline.line.message;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats and parses the text of the WARNING that lifts a STOP or DISTRESS (spec/format.md). A
 * WARNING is sent directly, is allowed during a suspension, and raises an alarm on nodes of every
 * version, where an officer can read the text. Lifting therefore needs no rule of its own.
 *
 * <p>A flood of messages does not evict a STOP that is in effect ({@link EvictedStops}). A party
 * that has left the line cannot lift its STOP: the list of STOPs shows this for 12 hours, or until
 * the terms change again, and then drops the STOP.
 */
public final class LiftText {
  private static final Pattern LIFT_TEXT_PATTERN =
      Pattern.compile("LIFTED: [^\\[]*\\[([0-9a-f]{64})]");

  private static final Pattern ACCOMPANYING_PATTERN =
      Pattern.compile(
          "LIFTED: our (?:STOP|DISTRESS) of [-\\d:TZ]{20} no longer stands, like the others that"
              + " belong to it\\. \\[[0-9a-f]{64}]");

  private LiftText() {}

  /** Returns whether a message of this kind stays in effect until its sender lifts it. */
  public static boolean staysInEffectUntilLifted(Kind kind) {
    return kind == Kind.STOP || kind == Kind.DISTRESS;
  }

  public static String format(Kind kind, Instant signedAt, StatementId stop) {
    return "LIFTED: our %s of %s no longer stands. [%s]"
        .formatted(kind.displayName(), signedAt.truncatedTo(ChronoUnit.SECONDS), stop);
  }

  /**
   * Formats the lifting of an earlier version of a keep-out, or of the details of a STOP. It
   * accompanies an ordinary lifting, which raises the alarm for all of them.
   */
  public static String formatAccompanying(Kind kind, Instant signedAt, StatementId stop) {
    return "LIFTED: our %s of %s no longer stands, like the others that belong to it. [%s]"
        .formatted(kind.displayName(), signedAt.truncatedTo(ChronoUnit.SECONDS), stop);
  }

  /** Returns whether a message was written by {@link #formatAccompanying}. */
  public static boolean isAccompanying(MessageBody.Message message) {
    return message.kind() == Kind.WARNING
        && message.text().filter(ACCOMPANYING_PATTERN.asMatchPredicate()).isPresent();
  }

  /**
   * If the given message claims to lift a STOP or DISTRESS, returns the id of that STOP or
   * DISTRESS.
   */
  static Optional<StatementId> parseLiftedMessageId(MessageBody.Message message) {
    return message
        .text()
        .filter(_ -> message.kind() == Kind.WARNING)
        .map(LIFT_TEXT_PATTERN::matcher)
        .filter(Matcher::matches)
        .map(text -> StatementId.of(HexFormat.of().parseHex(text.group(1))));
  }
}
