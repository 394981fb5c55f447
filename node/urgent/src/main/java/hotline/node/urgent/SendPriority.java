package hotline.node.urgent;

import hotline.api.view.MessageKind;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.KeepOutText;
import hotline.line.message.MessageMeaning;
import hotline.record.statement.Statement;
import java.nio.charset.StandardCharsets;

/**
 * The priority classes of urgent statements, highest first. They prevent a flood of receipts from
 * delaying an officer's message.
 */
enum SendPriority {
  /**
   * The priority of key enrolments and revocations. They are sent first, because they are few and
   * are needed to verify later statements.
   */
  KEY,
  /** The priority of messages that raise an alarm, such as STOP. */
  ALARM,
  /** The priority of keep-outs, which must not use up the limits of a plain STOP. */
  KEEP_OUT,
  /**
   * The priority of officers' statements that raise no alarm, such as answers and acknowledgements.
   */
  WORD,
  /** The priority of the automatic DELIVERED and DISPLAYED receipts. */
  RECEIPT;

  static SendPriority of(Statement statement) {
    Kind kind = Kind.ofCode(statement.header().kind()).orElse(Kind.TEXT);
    if (kind.isAboutKeys()) {
      return KEY;
    }
    if (kind.isMessage() && MessageKind.valueOf(kind.name()).raisesAlarm()) {
      return kind == Kind.STOP && isKeepOut(statement) ? KEEP_OUT : ALARM;
    }
    return kind == Kind.DELIVERED || kind == Kind.DISPLAYED ? RECEIPT : WORD;
  }

  private static boolean isKeepOut(Statement stop) {
    // Searching the bytes is much faster than decoding them, which matters in a flood of STOPs.
    return new String(stop.bytes(), StandardCharsets.ISO_8859_1).contains(KeepOutText.PREFIX)
        && UrgentLane.decodeUrgentBody(stop).orElse(null) instanceof MessageBody.Message message
        && MessageMeaning.keepOutOf(message).isPresent();
  }

  boolean raisesAlarm() {
    return this == ALARM || this == KEEP_OUT;
  }
}
