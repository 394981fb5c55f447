package hotline.node.service.traffic;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.traffic.AlertViews;
import hotline.node.base.Micros;
import hotline.node.watch.feed.LiveTraffic;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerFacts;
import hotline.text.Sentence;
import hotline.traffic.watch.Situation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends WARNING messages about alerts to the other parties, and limits their rate. */
final class AlertWarnings {
  /**
   * The minimum interval between automatic WARNING messages about the same pair of aircraft, even
   * if their alert repeatedly ends and begins again.
   */
  private static final Duration SAME_PAIR_WARNING_INTERVAL = Duration.ofMinutes(5);

  /**
   * The maximum number of WARNING messages that this node sends automatically in ten minutes.
   * Messages that an officer sends have a separate limit.
   */
  private static final int AUTOMATIC_WARNINGS_PER_PERIOD_MAX = 6;

  private static final int MANUAL_WARNINGS_PER_PERIOD_MAX = 60;
  private static final Duration WARNING_RATE_LIMIT_PERIOD = Duration.ofMinutes(10);

  /**
   * The name that is stored as the sender of a WARNING that the node sent automatically, in place
   * of an officer's name.
   */
  static final String AUTOMATIC_SENDER_NAME = "this node, by itself";

  private final InstantSource clock;
  private final LiveTraffic traffic;

  private final MessageDesk desk;
  private final LongFunction<Optional<AlertViews.Detail>> details;

  /**
   * The times at which recent automatic WARNING messages were sent. This field, {@code
   * manualWarningTimes} and {@code lastWarningTimeByAircraftPair} are guarded by {@code this}.
   */
  private final Deque<Instant> automaticWarningTimes = new ArrayDeque<>();

  private final Deque<Instant> manualWarningTimes = new ArrayDeque<>();
  private final Map<String, Instant> lastWarningTimeByAircraftPair = new HashMap<>();

  AlertWarnings(
      InstantSource clock,
      LiveTraffic traffic,
      MessageDesk desk,
      LongFunction<Optional<AlertViews.Detail>> details) {
    this.clock = clock;
    this.traffic = traffic;

    this.desk = desk;
    this.details = details;
  }

  /**
   * Sends a WARNING message for each open alert for which none has been sent yet, unless both
   * aircraft belong to this party, one of ours has no active flight, or the alert rests on a state
   * that is merely possible. The alerts between two formations share one WARNING.
   */
  void sendAutomaticWarnings(List<Danger> openAlerts) {
    Set<Set<String>> warned = new HashSet<>();
    openAlerts.stream()
        .filter(each -> each.latest(DangerEvent.Type.WARNED).isPresent())
        .forEach(each -> warned.add(formationsOf(each.situation())));
    for (Danger each : openAlerts) {
      if (!warned.contains(formationsOf(each.situation()))
          && each.trackIds().noneMatch(this::isOursWithoutActiveFlight)
          && each.facts().isTrusted()
          && !each.facts().aircraft().stream().allMatch(DangerFacts.Involved::own)
          && sendWarning(each.number(), AUTOMATIC_SENDER_NAME, true).done()) {
        traffic.net().alerts().soundForWarning(each.number(), traffic.picture().utcUs());
        warned.add(formationsOf(each.situation()));
      }
    }
  }

  private boolean isOursWithoutActiveFlight(String trackId) {
    var picture = traffic.picture();
    return picture.isOwn(trackId) && !picture.flights().fliesActiveFlight(trackId);
  }

  private Set<String> formationsOf(Situation situation) {
    return Stream.of(situation.first(), situation.second())
        .map(id -> traffic.picture().formations().groupOf(id).getFirst())
        .collect(Collectors.toSet());
  }

  synchronized Reply sendWarning(long alertNumber, String senderName, boolean isAutomatic) {
    Danger alert = traffic.net().alerts().find(alertNumber).orElse(null);
    if (alert == null) {
      return AlertService.unknownAlertRefusal();
    }
    if (alert.latest(DangerEvent.Type.WARNED).isPresent()) {
      return Reply.refused(RefusalCodes.ALERT_WARNED, Sentence.of("alert.reply.warned"));
    }
    Instant now = clock.instant();
    Optional<Reply> rateLimitRefusal = rateLimitRefusal(alert.situation(), now, isAutomatic);
    if (rateLimitRefusal.isPresent()) {
      return rateLimitRefusal.get();
    }
    // Building the alert's details is expensive, and this method runs every second while an alert
    // is open, so do it only after the rate limit check.
    Optional<AlertViews.Detail> known = details.apply(alertNumber);
    if (known.isEmpty()) {
      return AlertService.unknownAlertRefusal();
    }
    AlertViews.Draft draft = known.get().warning();
    if (draft == null) {
      return Reply.refused(RefusalCodes.ALERT_NOWHERE, Sentence.of("alert.reply.nowhere"));
    }
    Reply reply =
        desk.messages()
            .sendMessage(
                new MessageRequest.Send(
                    MessageKind.WARNING,
                    List.of(),
                    draft.text(),
                    "en",
                    draft.position(),
                    draft.floor(),
                    draft.ceiling(),
                    List.of(),
                    null));
    String id = reply.id();
    if (reply.done() && id != null) {
      (isAutomatic ? automaticWarningTimes : manualWarningTimes).addLast(now);
      lastWarningTimeByAircraftPair.put(aircraftPairKey(alert.situation()), now);
      var event =
          new DangerEvent(
              DangerEvent.Type.WARNED, Micros.fromInstant(now), alert.revision(), senderName, id);
      traffic.net().alerts().record(Map.of(alertNumber, event));
    }
    return reply;
  }

  private static String aircraftPairKey(Situation situation) {
    return situation.first() + " " + situation.second();
  }

  /**
   * Returns a refusal if another WARNING message would exceed the rate limits. The limits exist
   * because officers who receive too many warnings stop heeding them.
   */
  private Optional<Reply> rateLimitRefusal(Situation situation, Instant now, boolean isAutomatic) {
    lastWarningTimeByAircraftPair
        .values()
        .removeIf(each -> each.plus(SAME_PAIR_WARNING_INTERVAL).isBefore(now));
    Deque<Instant> sent = isAutomatic ? automaticWarningTimes : manualWarningTimes;
    while (!sent.isEmpty() && sent.getFirst().plus(WARNING_RATE_LIMIT_PERIOD).isBefore(now)) {
      sent.removeFirst();
    }
    if ((isAutomatic && lastWarningTimeByAircraftPair.containsKey(aircraftPairKey(situation)))
        || sent.size()
            >= (isAutomatic ? AUTOMATIC_WARNINGS_PER_PERIOD_MAX : MANUAL_WARNINGS_PER_PERIOD_MAX)) {
      return Optional.of(Reply.refused(RefusalCodes.ALERT_RATE, Sentence.of("alert.reply.rate")));
    }
    return Optional.empty();
  }
}
