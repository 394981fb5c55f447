package hotline.node.service.terms;

import hotline.line.agreement.ChainEffect;
import hotline.line.agreement.Proposal;
import hotline.line.agreement.TermsEffect;
import hotline.line.base.Correction;
import hotline.line.base.RulesVersion;
import hotline.line.body.Kind;
import hotline.line.body.TermsBody;
import hotline.line.rule.Effect;
import hotline.line.status.StatusEffect;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.record.ApplyResult;
import hotline.node.service.common.SigningContext;
import hotline.record.merkle.Hash;
import java.io.Closeable;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Automatically sends two kinds of statement: the announcement that this software supports newer
 * rules, and the statement that puts agreed terms in force. Both are idempotent.
 *
 * <p>Agreed terms come into force when more than half of the parties have sent the second
 * statement. Under version 1 of the rules, one party is enough, so the other parties give the host
 * time to send it first.
 *
 * <p>The background loop of this class also runs {@link ExpiredOfferWithdrawer}.
 */
public final class TermsScheduler implements Closeable {
  /**
   * Under version 1 of the rules, how long the other parties wait for the host to put agreed terms
   * in force before they do so themselves.
   */
  private static final Duration WAIT_FOR_HOST_TO_BEGIN_TERMS = Duration.ofSeconds(5);

  /**
   * How long to wait before resending the statement that puts agreed terms in force, if the terms
   * are still not in force.
   */
  private static final Duration RESEND_INTERVAL = Duration.ofSeconds(30);

  /**
   * How long after startup this node waits before it announces support for newer rules. A software
   * upgrade that is rolled back within this time therefore leaves no announcement in the record. A
   * line without terms has nothing to roll back to, so its nodes do not wait.
   */
  private static final Duration RULES_ANNOUNCEMENT_DELAY = Duration.ofMinutes(2);

  /**
   * How long to wait before repeating the announcement of the rules version, if it has not been
   * recorded.
   */
  private static final Duration RULES_ANNOUNCEMENT_INTERVAL = Duration.ofMinutes(10);

  private static final Duration IDLE_POLL_DELAY = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final SigningContext context;
  private final TermsService termsService;
  private final RulesService rulesService;
  private final ExpiredOfferWithdrawer expiryWithdrawer;
  private final Loop loop;

  /**
   * When this node last sent the statement that puts each proposal in force. Accessed only by the
   * loop's thread.
   */
  private final Map<Hash, Instant> lastSentAtByProposal = new HashMap<>();

  /** When the rules version may first be announced on a line that has terms. */
  private final Instant upgradeSettledAt;

  /** When the rules version may be announced again. Accessed only by the loop's thread. */
  private Instant nextRulesAnnouncementAt = Instant.MIN;

  /** Creates the scheduler. It sends nothing until {@link #start} is called. */
  public TermsScheduler(SigningContext context, Threads threads, TermsService termsService) {
    this.context = context;
    this.loop = threads.newLoop("terms", this::sendDueStatementsAndGetNextDelay);
    this.termsService = termsService;
    this.rulesService = new RulesService(context);
    this.expiryWithdrawer = new ExpiredOfferWithdrawer(context);
    this.upgradeSettledAt = context.clock().instant().plus(RULES_ANNOUNCEMENT_DELAY);
  }

  public void start() {
    loop.start();
  }

  /** Wakes the loop if a new entry founds the line, or concerns terms or statuses. */
  public void onRecorded(ApplyResult.Recorded recorded) {
    // This runs for every entry, so use a plain loop, which costs a tenth as much as a stream.
    for (Effect effect : recorded.outcome().effects()) {
      if (effect instanceof TermsEffect
          || effect instanceof StatusEffect
          || effect instanceof ChainEffect.Founded) {
        loop.wake();
        return;
      }
    }
  }

  private Duration sendDueStatementsAndGetNextDelay() {
    announceNewerRulesIfDue();
    boolean hasPendingDeadline = expiryWithdrawer.sendDueStatements();
    Optional<Proposal> agreed =
        context.read(
            state -> state.agreement().proposals().stream().filter(Proposal::isAgreed).findFirst());
    if (agreed.isEmpty()) {
      lastSentAtByProposal.clear();
      return hasPendingDeadline ? POLL_INTERVAL : IDLE_POLL_DELAY;
    }
    Instant now = context.clock().instant();
    Instant due =
        agreed
            .get()
            .terms()
            .effectiveUs()
            .map(Micros::toInstant)
            .orElse(now)
            .plus(delayBeforePuttingTermsInForce());
    Hash hash = agreed.get().hash();
    Instant last = lastSentAtByProposal.get(hash);
    if (!now.isBefore(due) && (last == null || now.isAfter(last.plus(RESEND_INTERVAL)))) {
      lastSentAtByProposal.put(hash, now);
      var _ = termsService.putTermsInForce(hash);
    }
    // The clock may be changed, so poll instead of sleeping until the due time.
    return POLL_INTERVAL;
  }

  private void announceNewerRulesIfDue() {
    Instant now = context.clock().instant();
    boolean hasTerms = context.terms().isPresent();
    if (now.isBefore(nextRulesAnnouncementAt)
        || (hasTerms && now.isBefore(upgradeSettledAt))
        || !rulesService.needsToAnnounceNewerRules()) {
      return;
    }
    nextRulesAnnouncementAt = now.plus(hasTerms ? RULES_ANNOUNCEMENT_INTERVAL : RESEND_INTERVAL);
    if (context.outbox().waitingStatements().stream()
        .noneMatch(each -> each.header().kind() == Kind.RULES_KNOWN.code())) {
      TermsBody announcement = new TermsBody.KnowRules(RulesVersion.NEWEST.number());
      if (hasTerms) {
        var _ = context.statements().submitAsync(announcement);
      } else {
        // The node key is not valid until the first terms are in force.
        var _ = context.statements().submitAsRoot(announcement);
      }
    }
  }

  private Duration delayBeforePuttingTermsInForce() {
    boolean needsMajority =
        context.read(state -> state.agreement().rules()).has(Correction.TERMS_BY_MOST_CLOCKS);
    return needsMajority || context.config().isHost()
        ? Duration.ZERO
        : WAIT_FOR_HOST_TO_BEGIN_TERMS;
  }

  @Override
  public void close() {
    loop.close();
  }
}
