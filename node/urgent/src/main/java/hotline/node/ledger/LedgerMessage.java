package hotline.node.ledger;

import hotline.line.body.MessageBody;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message between parties, as it is stored in the {@link MessageLedger}.
 *
 * @param entry the message's index in the record, or null if it has not been recorded yet
 * @param late whether the message arrived too late to raise an alarm
 * @param addressed the parties that the message was addressed to when it was recorded
 * @param liftedUs when the message was lifted, if it is a STOP or DISTRESS that has been lifted;
 *     otherwise null
 * @param replies the first reply of each type from each party
 */
public record LedgerMessage(
    Statement statement,
    MessageBody.Message body,
    @Nullable Long entry,
    boolean late,
    List<String> addressed,
    @Nullable Long liftedUs,
    List<UrgentLane.ReceivedReply> replies) {
  public Lane lane() {
    return statement.header().chain().lane();
  }
}
