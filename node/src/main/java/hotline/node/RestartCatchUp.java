package hotline.node;

import hotline.line.message.LineMessage;
import hotline.node.record.LocalRecord;
import hotline.node.service.common.ServiceContext;
import hotline.node.urgent.LateRule;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import java.time.Instant;

/** After a restart, tells outbox and urgent lane of entries recorded just before the stop. */
final class RestartCatchUp {
  /** The latest messages of the record that may still alarm. */
  private static final int LATEST = 1_000;

  private RestartCatchUp() {}

  /** Settles it; before the outbox is sent. */
  static void settle(ServiceContext context) {
    LocalRecord record = context.record();
    UrgentLane urgent = context.urgent();
    String party = context.config().party();
    Instant now = context.clock().instant();
    for (Statement each : context.outbox().waiting()) {
      if (record.indexOf(each.id()).isPresent()) {
        context.sender().recorded(each.id());
      }
    }
    for (Statement each : urgent.notRecorded()) {
      if (record.indexOf(each.id()).isPresent()) {
        urgent.onRecorded(each);
      }
    }
    for (LineMessage each : record.read(state -> state.messages().latest(LATEST)).reversed()) {
      // A STOP that came by the record alone, and that nobody here has heard.
      if (each.lane() == Lane.URGENT
          && each.isFor(party)
          && each.delivery(party).in(each.mode()).accepted() == null
          && !LateRule.isLate(each.saidUs(), now)
          && urgent.arrived(each.id()).isEmpty()) {
        record.statement(each.index()).ifPresent(urgent::onRecorded);
      }
    }
  }
}
