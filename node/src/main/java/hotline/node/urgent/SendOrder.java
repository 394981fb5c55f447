package hotline.node.urgent;

import hotline.line.body.Kind;
import hotline.node.api.MessageKind;
import hotline.record.statement.Statement;

/** In which order urgent statements go: a flood of receipts delays nothing that a person says. */
enum SendOrder {
  /** Key statements: few, and needed to verify later statements. */
  KEY,
  /** Messages that alarm. */
  ALARM,
  /** All other statements of officers. */
  WORD,
  /** Automatic receipts. */
  RECEIPT;

  static SendOrder of(Statement statement) {
    Kind kind = Kind.ofCode(statement.header().kind()).orElse(Kind.TEXT);
    if (kind.isAboutKeys()) {
      return KEY;
    }
    if (kind.isMessage() && MessageKind.valueOf(kind.name()).alarms()) {
      return ALARM;
    }
    return kind == Kind.DELIVERED || kind == Kind.DISPLAYED ? RECEIPT : WORD;
  }
}
