package hotline.simulator.duty;

import hotline.api.Reply;
import hotline.simulator.world.Machine;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks one request of a simulated officer. It is created before the request is submitted, because
 * a request that is interrupted by a power cut can take effect without a reply.
 */
final class OfficerAction {
  final Machine sender;
  final boolean urgent;
  final long submittedAtNs;

  /** The machines that must know about the action from now on, even after a restart. */
  final Set<Machine> machinesThatMustKnowAction = new HashSet<>();

  /** The id of the statement that the request produced, or null if the officer received no id. */
  @Nullable String statementId;

  /** Whether the node's reply to the officer confirmed that the statement is stored durably. */
  boolean durable;

  /** For an answer: whether its node has had time to sign it again and have it recorded. */
  boolean hadTimeToBeRepeated;

  /** Whether the sender's node or the rules refused the action, so that it has no effect. */
  boolean refused;

  /**
   * The simulated time at which the sender first saw the statement in the record, or {@link
   * TickHistory#NEVER_NS} if it has not seen it there.
   */
  long recordedAtNs = TickHistory.NEVER_NS;

  OfficerAction(Machine sender, boolean urgent, long submittedAtNs) {
    this.sender = sender;
    this.urgent = urgent;
    this.submittedAtNs = submittedAtNs;
  }

  void onReply(Reply reply) {
    statementId = reply.id();
    durable = reply.done() && statementId != null && !reply.notKept();
    // A disk error is not a definite refusal: after a failed sync, the statement may still be on
    // the disk, and be sent after a restart.
    refused = !reply.done() && !reply.code().equals("disk");
  }

  boolean isRecorded() {
    return recordedAtNs != TickHistory.NEVER_NS;
  }
}
