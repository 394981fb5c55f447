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
 * The text of the WARNING that lifts a STOP or DISTRESS (docs/format.md). A WARNING goes directly,
 * passes a suspension and sounds at nodes of every version; an officer can read this text there.
 *
 * <p>So lifting needs no rule of its own. No flood of messages pushes a standing STOP out of memory
 * ({@link OldStops}). A party that has left can lift nothing: the list says so for 12 hours, or
 * until the terms change again, and then drops its STOP.
 */
public final class LiftText {
  private static final Pattern TEXT = Pattern.compile("LIFTED: [^\\[]*\\[([0-9a-f]{64})]");

  private LiftText() {}

  /** Whether a message of this kind stands until its sender lifts it. */
  public static boolean stands(Kind kind) {
    return kind == Kind.STOP || kind == Kind.DISTRESS;
  }

  public static String write(Kind kind, Instant said, StatementId stop) {
    return "LIFTED: our %s of %s no longer stands. [%s]"
        .formatted(kind.word(), said.truncatedTo(ChronoUnit.SECONDS), stop);
  }

  /** The message that this one claims to lift. */
  static Optional<StatementId> read(MessageBody.Message message) {
    return message
        .text()
        .filter(_ -> message.kind() == Kind.WARNING)
        .map(TEXT::matcher)
        .filter(Matcher::matches)
        .map(text -> StatementId.of(HexFormat.of().parseHex(text.group(1))));
  }
}
