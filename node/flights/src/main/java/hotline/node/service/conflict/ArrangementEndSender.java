package hotline.node.service.conflict;

import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.Arrangement.EndReason;
import hotline.line.message.ArrangementText;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.details.ConflictTracker;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.service.common.SigningContext;
import hotline.record.statement.StatementId;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Records the end of each arrangement that this node finds broken. The end is then final, even if
 * the flights are amended back, and the other room learns of it whatever its own node has found.
 *
 * <p>Only one thread may use an instance.
 */
final class ArrangementEndSender {

  private static final int REMEMBERED_ENDS_MAX = 10_000;

  private final SigningContext context;
  private final ConflictTracker conflictTracker;
  private final Arrangements arrangements;
  private final Set<StatementId> endedProposals =
      Collections.newSetFromMap(BoundedMap.evictingOldest(REMEMBERED_ENDS_MAX));

  ArrangementEndSender(
      SigningContext context, ConflictTracker conflictTracker, Arrangements arrangements) {
    this.context = context;
    this.conflictTracker = conflictTracker;
    this.arrangements = arrangements;
  }

  void sendDueEndings() {
    for (PairState pair : conflictTracker.allPairStates()) {
      arrangements
          .arrangementOf(pair)
          .filter(each -> each.state() == ArrangementState.ENDED && each.ending() == null)
          .ifPresent(each -> send(pair, each));
    }
  }

  /** Sends a silent TEXT, because the conflict sounds. Only a WARNING passes every suspension. */
  private void send(PairState pair, Arrangements.Status status) {
    StatementId proposal = status.proposal().message().id();
    EndReason reason = status.reason();
    if (reason == null || endedProposals.contains(proposal)) {
      return;
    }
    Kind kind = context.terms().filter(this::canSendText).isPresent() ? Kind.TEXT : Kind.WARNING;
    MessageBody.Message message =
        ArrangementText.end(
            kind, proposal, reason, pair.otherParty(), List.of(pair.own(), pair.other()));
    if (kind == Kind.TEXT
        ? context.statements().submitAsync(message).isPresent()
        : context.statements().submitUrgent(message).done()) {
      endedProposals.add(proposal);
    }
  }

  private boolean canSendText(Terms terms) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    return terms.isAllowedWhileSuspended(Kind.TEXT)
        || context.read(state ->
            state
                .statuses()
                .blockingSuspensions(context.party(), nowUs, List.of(), terms)
                .isEmpty());
  }
}
