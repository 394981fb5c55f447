package hotline.node.message;

import hotline.line.message.LiftText;
import hotline.node.facts.RecordFacts;
import hotline.node.ledger.LedgerMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether a message that arrived late still raises an alarm. A STOP or DISTRESS does,
 * because it is in effect until it is lifted. However, it may be a replay, or an old entry whose
 * lifting or acknowledgement this node has yet to copy.
 */
record LateAlarms(MessageSources sources) {
  /** How long copying the record may pause before the entries copied so far are judged. */
  private static final Duration COPY_PAUSE_MAX = Duration.ofSeconds(10);

  /** How long the ledger has to recognise a replay before the message sounds. */
  private static final Duration LEDGER_WAIT_MAX = Duration.ofMillis(700);

  /** Returns whether a late message that is not known to be lifted raises an alarm. */
  boolean raisesAlarm(MessageStatus message) {
    return LiftText.staysInEffectUntilLifted(message.body().kind())
        && (sources.past() != null
            || isAcknowledged(message)
            || !(isBeingCopied(message) || mayBeSettledInLedger(message)));
  }

  /**
   * Returns whether the message was read from the record while catching up with a checkpoint that
   * has not been reached yet.
   */
  private boolean isBeingCopied(MessageStatus message) {
    Long index = message.index();
    RecordFacts facts = sources.facts();
    return index != null
        && index >= facts.publishedSize().getAsLong()
        && sources.findArrival(message.id()).filter(each -> !each.byRecord()).isEmpty()
        && facts.lastReceivedAt().filter(last -> isWithin(COPY_PAUSE_MAX, last)).isPresent();
  }

  /**
   * Returns whether the ledger has a lifting or an acknowledgement that is no longer in memory, or
   * is about to say whether it has.
   */
  private boolean mayBeSettledInLedger(MessageStatus message) {
    Optional<LedgerMessage> stored = sources.archive().findInLedger(message.id());
    if (stored.isPresent()) {
      return stored.get().liftedUs() != null
          || isAcknowledged(message.withReplies(stored.get().replies()));
    }
    return sources.ledger().isUpToDate()
        && sources
            .findArrival(message.id())
            .filter(each -> isWithin(LEDGER_WAIT_MAX, each.at()))
            .isPresent();
  }

  private boolean isWithin(Duration limit, Instant time) {
    return Duration.between(time, sources.clock().instant()).abs().compareTo(limit) < 0;
  }

  private boolean isAcknowledged(MessageStatus message) {
    return message
        .progressOf(sources.party())
        .filter(MessageStatus.PartyProgress::isAcknowledged)
        .isPresent();
  }
}
