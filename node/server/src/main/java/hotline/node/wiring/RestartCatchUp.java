package hotline.node.wiring;

import hotline.line.message.LineMessage;
import hotline.node.record.LocalRecord;
import hotline.node.service.common.ServiceContext;
import hotline.node.urgent.LateRule;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import java.time.Instant;
import java.util.List;

/**
 * Notifies the outbox and the urgent lane, after a restart, of entries that were recorded just
 * before the node stopped.
 */
final class RestartCatchUp {
  /** How many of the record's latest messages are checked for missed alarms. */
  private static final int RECENT_MESSAGES_TO_CHECK = 1_000;

  private RestartCatchUp() {}

  /**
   * Notifies the outbox and the urgent lane of the recorded entries that they missed. This method
   * must be called before the outbox starts sending.
   */
  static void deliverMissedNotifications(ServiceContext context) {
    LocalRecord record = context.record();
    UrgentLane urgent = context.urgent();
    for (Statement each : context.outbox().waitingStatements()) {
      if (record.indexOf(each.id()).isPresent()) {
        context.sender().onRecorded(each.id());
      }
    }
    for (Statement each : urgent.unrecordedOwnStatements()) {
      if (record.indexOf(each.id()).isPresent()) {
        urgent.onRecorded(each);
      }
    }
    for (LineMessage each : findMissedAlarms(context)) {
      record.statement(each.index()).ifPresent(urgent::onRecorded);
    }
  }

  /**
   * Returns the recent, unacknowledged urgent messages that only the record contains, oldest first.
   *
   * <p>A message that the ledger contains is omitted, because the ledger raises its alarm. The
   * urgent lane has usually evicted such a message during a flood. Adding it again would evict a
   * newer message, of which the lane may hold this node's only copy. For the same reason, the list
   * is complete before any message is added.
   */
  private static List<LineMessage> findMissedAlarms(ServiceContext context) {
    String party = context.config().party();
    Instant now = context.clock().instant();
    return context
        .record()
        .read(state -> state.messages().latestMessages(RECENT_MESSAGES_TO_CHECK))
        .reversed()
        .stream()
        .filter(each ->
            each.lane() == Lane.URGENT
                && each.isAddressedTo(party)
                && each.deliveryTo(party).filterByMode(each.mode()).accepted() == null
                && !LateRule.isTooOldForAlarm(each.saidUs(), now)
                && context.urgent().findReceived(each.id()).isEmpty()
                && context.ledger().find(each.id()).isEmpty())
        .toList();
  }
}
