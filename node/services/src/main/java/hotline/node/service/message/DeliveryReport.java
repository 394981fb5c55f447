package hotline.node.service.message;

import hotline.api.Reply;
import hotline.api.Reply.PartyDelivery;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Threads;
import hotline.node.message.MessageStatus;
import hotline.node.message.MessageViewBuilder;
import hotline.node.message.StatementText;
import hotline.node.service.common.StatementService;
import hotline.node.service.common.ViewContext;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reports which parties have received a STOP, DISTRESS or WARNING, as part of the reply to the
 * officer who sent it.
 */
final class DeliveryReport {
  /**
   * How long the reply to the officer may wait for deliveries, in addition to the round-trip time.
   * The time is measured from the officer's request, so slow writing or signing does not extend it.
   */
  private static final Duration DELIVERY_WAIT_TIMEOUT = Duration.ofMillis(900);

  private static final Duration ROUND_TRIP_ALLOWANCE_MAX = Duration.ofSeconds(3);
  private static final long POLL_INTERVAL_MS = 50;

  private final ViewContext context;
  private final Threads threads;
  private final ChangeCounter changeCounter;
  private final UrgentLane urgentLane;
  private final MessageViews messageViews;

  DeliveryReport(
      ViewContext context,
      Threads threads,
      ChangeCounter changeCounter,
      UrgentLane urgentLane,
      MessageViews messageViews) {
    this.context = context;
    this.threads = threads;
    this.changeCounter = changeCounter;
    this.urgentLane = urgentLane;
    this.messageViews = messageViews;
  }

  /**
   * Sends a message by calling {@code send}, and waits briefly until each party has signed a
   * receipt or the first attempt to reach it has failed.
   */
  Reply sendAndReportDeliveries(Supplier<Reply> send) {
    Duration limit = DELIVERY_WAIT_TIMEOUT.plus(longestRoundTrip());
    long startNs = threads.nanoTime();
    Reply reply = send.get();
    Optional<StatementId> alarmId =
        Optional.ofNullable(reply.id())
            .flatMap(StatementText::parseId)
            .flatMap(messageViews::find)
            .filter(MessageViewBuilder::isAlarm)
            .map(MessageStatus::id);
    if (!reply.done() || alarmId.isEmpty()) {
      return reply;
    }
    List<PartyDelivery> deliveries =
        awaitDeliveries(alarmId.get(), limit.minusNanos(threads.nanoTime() - startNs));
    return reply.withDeliveries(
        deliveries,
        reply
            .sentence()
            .replace(StatementService.URGENT_SENT_MESSAGE, describeDeliveries(deliveries)));
  }

  /**
   * Returns the longest round-trip time to any party, up to {@code ROUND_TRIP_ALLOWANCE_MAX}. That
   * party cannot confirm a delivery any sooner.
   */
  private Duration longestRoundTrip() {
    Duration longest =
        context.config().peers().keySet().stream()
            .map(urgentLane::roundTripTime)
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    return longest.compareTo(ROUND_TRIP_ALLOWANCE_MAX) > 0 ? ROUND_TRIP_ALLOWANCE_MAX : longest;
  }

  private List<PartyDelivery> awaitDeliveries(StatementId alarmId, Duration timeout) {
    long allowedNs =
        threads.allowedBlockingTimeUntil(() -> !hasPendingAttempts(alarmId), timeout).toNanos();
    long deadlineNs = threads.nanoTime() + allowedNs;
    try {
      for (long count = changeCounter.count();
          threads.nanoTime() < deadlineNs && hasPendingAttempts(alarmId); ) {
        count = changeCounter.awaitChange(count, POLL_INTERVAL_MS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return deliveryStatus(alarmId);
  }

  /**
   * Returns whether a peer has not yet received the alarm, and no attempt to reach it has ended.
   */
  private boolean hasPendingAttempts(StatementId alarmId) {
    Set<String> attemptedParties = urgentLane.openAlarms().partiesWithDeliveryAttempt(alarmId);
    return deliveryStatus(alarmId).stream()
        .anyMatch(each ->
            !each.delivered()
                && !attemptedParties.contains(each.party())
                && context.config().peers().containsKey(each.party()));
  }

  /** Returns whether each addressed party has signed a receipt for the alarm, by any route. */
  private List<PartyDelivery> deliveryStatus(StatementId alarmId) {

    return messageViews.find(alarmId).stream()
        .flatMap(message -> message.steps().stream())
        .map(each -> new PartyDelivery(each.party(), each.furthestStepNumber() > 0))
        .toList();
  }

  private static Sentence describeDeliveries(List<PartyDelivery> deliveries) {
    List<String> delivered = new ArrayList<>();
    List<String> undeliveredParties = new ArrayList<>();
    deliveries.forEach(
        each -> (each.delivered() ? delivered : undeliveredParties).add(each.party()));
    Sentence missingText = Sentence.of("message.report.missing", undeliveredParties);
    Sentence deliveredText = Sentence.of("message.report.delivered", delivered);
    if (undeliveredParties.isEmpty()) {
      return delivered.isEmpty() ? Sentence.EMPTY : deliveredText;
    }
    return delivered.isEmpty() ? missingText : missingText.followedBy(deliveredText);
  }
}
