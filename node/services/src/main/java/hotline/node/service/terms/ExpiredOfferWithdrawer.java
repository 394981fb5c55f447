package hotline.node.service.terms;

import hotline.line.LineState;
import hotline.line.agreement.Proposal;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.status.Offer;
import hotline.node.base.Micros;
import hotline.node.service.common.SigningContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Withdraws this party's offers and proposals when they expire by this node's clock. The record
 * shows the passage of time only through the parties' statements. Without a withdrawal, another
 * party could therefore accept an expired offer or proposal with a backdated statement.
 */
final class ExpiredOfferWithdrawer {
  /**
   * How long to wait before resending a withdrawal or other due statement that has not taken
   * effect.
   */
  private static final Duration RESEND_INTERVAL = Duration.ofSeconds(30);

  private final SigningContext context;

  /**
   * The time at which each due statement was last submitted, keyed by its content. Accessed by one
   * thread only.
   */
  private final Map<Body, Instant> lastSentAtByBody = new HashMap<>();

  ExpiredOfferWithdrawer(SigningContext context) {
    this.context = context;
  }

  /**
   * Withdraws this party's expired offers and proposals, and confirms any announced status whose
   * start time has passed.
   *
   * @return whether this party has an offer, proposal or announced status that may need such a
   *     statement later
   */
  boolean sendDueStatements() {
    if (context.terms().isEmpty()
        || !context
            .read(state -> state.agreement().mode())
            .filter(context.config().mode()::equals)
            .isPresent()) {
      return false;
    }
    Instant now = context.clock().instant();
    List<Body> dueBodies =
        context.read(state -> dueWithdrawalsAndConfirmations(state, Micros.fromInstant(now)));
    lastSentAtByBody.keySet().retainAll(dueBodies);
    for (Body each : dueBodies) {
      Instant last = lastSentAtByBody.get(each);
      if ((last == null || now.isAfter(last.plus(RESEND_INTERVAL))) && !isInOutbox(each)) {
        lastSentAtByBody.put(each, now);
        var _ = context.statements().submitAsync(each);
      }
    }
    return context.read(this::hasPendingDeadline);
  }

  private List<Body> dueWithdrawalsAndConfirmations(LineState state, long nowUs) {
    List<Body> dueBodies = new ArrayList<>();
    for (Offer each : state.statuses().offers()) {
      if (each.isOpen() && each.party().equals(context.party()) && each.isLapsedAt(nowUs)) {
        dueBodies.add(new StatusBody.Withdraw(each.id()));
      }
    }
    for (Proposal each : state.agreement().proposals()) {
      if (!each.isAgreed() && each.party().equals(context.party()) && each.isLapsedAt(nowUs)) {
        dueBodies.add(new TermsBody.Withdraw(each.hash(), "The time to sign them is over."));
      }
    }
    if (state.statuses().hasAnnouncedStatusAwaitingOwnStatement(context.party(), nowUs)) {
      // This statement has no effect of its own. Its signing time establishes in the record that
      // the start time of this party's announced status has passed.
      dueBodies.add(new TermsBody.KnowRules(RulesVersion.NEWEST.number()));
    }
    return dueBodies;
  }

  private boolean hasPendingDeadline(LineState state) {
    return state.statuses().hasAnnouncedStatusAwaitingOwnStatement(context.party(), Long.MAX_VALUE)
        || state.statuses().offers().stream()
            .anyMatch(each -> each.isOpen() && each.party().equals(context.party()))
        || state.agreement().proposals().stream()
            .anyMatch(each -> each.lapsesUs() != null && each.party().equals(context.party()));
  }

  private boolean isInOutbox(Body body) {
    byte[] content = body.content().encode();
    return context.outbox().waitingStatements().stream()
        .anyMatch(each ->
            each.header().kind() == body.kind().code()
                && Arrays.equals(each.content().encode(), content));
  }
}
