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
    long deadlineNs = threads.nanoTime() + threads.allowedBlockingTime(limit).toNanos();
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
    List<PartyDelivery> deliveries = awaitDeliveries(alarmId.get(), deadlineNs);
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

  private List<PartyDelivery> awaitDeliveries(StatementId alarmId, long deadlineNs) {
    while (true) {
      long changeCount = changeCounter.count();
      // Read the attempts before the delivery status, so that a delivery that completes between the
      // two reads is reported as delivered.
      Set<String> attemptedParties = urgentLane.openAlarms().partiesWithDeliveryAttempt(alarmId);
      List<PartyDelivery> current = deliveryStatus(alarmId);
      boolean hasPendingAttempts =
          current.stream()
              .anyMatch(each ->
                  !each.delivered()
                      && !attemptedParties.contains(each.party())
                      && context.config().peers().containsKey(each.party()));
      long remainingMs = (deadlineNs - threads.nanoTime()) / 1_000_000;
      if (!hasPendingAttempts || remainingMs <= 0) {
        return current;
      }
      try {
        long _ = changeCounter.awaitChange(changeCount, Math.min(remainingMs, POLL_INTERVAL_MS));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return current;
      }
    }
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
