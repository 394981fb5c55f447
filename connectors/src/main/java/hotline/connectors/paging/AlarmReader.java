package hotline.connectors.paging;

import hotline.api.RecordUnavailableException;
import hotline.api.query.LineApi;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.VoiceCall;
import hotline.api.view.LineMode;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.OpenItems;
import hotline.api.view.SignedBy;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.connectors.paging.PagedAlarm.Variant;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the alarms that are currently sounding on the officers' console. Alarms for messages, calls
 * and traffic are read from the API, using the same criteria as the console's to-do list. All other
 * alarms come from a {@link TodoAlarmReader}.
 *
 * <p>If one query fails, the alarms of the other queries are still returned, so a fault in the
 * traffic monitor cannot prevent a STOP from being paged.
 *
 * <p>This class is not thread-safe.
 */
final class AlarmReader {
  private static final Logger LOG = LoggerFactory.getLogger(AlarmReader.class);
  private static final String MESSAGE_ALARM_ID_PREFIX = "message-";
  private static final String CALL_ALARM_ID_PREFIX = "call-";

  private static final Set<PagedKind> MESSAGE_ALARM_KINDS =
      EnumSet.of(PagedKind.STOP, PagedKind.DISTRESS, PagedKind.WARNING, PagedKind.QUESTION);

  private record AlarmQuery(Set<PagedKind> kinds, Supplier<Stream<PagedAlarm>> query) {}

  private final LineApi api;
  private final TodoAlarmReader todoReader;
  private final LineMode nodeMode;
  private final Set<PagedKind> pagedKinds;
  private final List<AlarmQuery> alarmQueries;
  private boolean queryFailed;
  private boolean queryFailureLogged;

  AlarmReader(
      LineApi api, TodoAlarmReader todoReader, LineMode nodeMode, Set<PagedKind> pagedKinds) {
    this.api = api;
    this.todoReader = todoReader;
    this.nodeMode = nodeMode;
    this.pagedKinds = pagedKinds;
    alarmQueries =
        List.of(
            new AlarmQuery(MESSAGE_ALARM_KINDS, this::readMessageAlarms),
            new AlarmQuery(Set.of(PagedKind.CALL), this::readRingingCallAlarms),
            new AlarmQuery(Set.of(PagedKind.TRAFFIC), this::readTrafficAlarms),
            new AlarmQuery(Set.of(PagedKind.PROXIMITY), this::readProximityAlarms),
            new AlarmQuery(
                TodoAlarmReader.ALARM_KINDS, () -> todoReader.soundingAlarms().stream()));
  }

  AlarmSnapshot read() {
    queryFailed = false;
    List<PagedAlarm> sounding = new ArrayList<>();
    Set<PagedKind> incomplete = EnumSet.noneOf(PagedKind.class);
    if (api.urgentOnly().isPresent()) {
      // While the node's record (its signed log) is unavailable, the queries may omit some alarms,
      // so every kind of alarm is marked as incomplete.
      incomplete.addAll(pagedKinds);
    }
    for (AlarmQuery source : alarmQueries) {
      if (!Collections.disjoint(source.kinds(), pagedKinds)) {
        tryQuery(() ->
                source.query().get().filter(each -> pagedKinds.contains(each.kind())).toList())
            .ifPresentOrElse(sounding::addAll, () -> incomplete.addAll(source.kinds()));
      }
    }
    if (!todoReader.wasLastReadComplete()) {
      incomplete.addAll(TodoAlarmReader.ALARM_KINDS);
    }
    return new AlarmSnapshot(
        sounding, incomplete, alarm -> tryQuery(() -> findOutcome(alarm)).flatMap(found -> found));
  }

  /** Returns whether a query for alarms has failed since the latest {@link #read} began. */
  boolean hasQueryFailed() {
    return queryFailed;
  }

  private <T> Optional<T> tryQuery(Supplier<T> query) {
    try {
      return Optional.of(query.get());
    } catch (RecordUnavailableException _) {
      return Optional.empty();
    } catch (RuntimeException e) {
      // Queries are expected to fail while the node is closing its signed log, so a failure is
      // reported only if that log is available.
      if (api.urgentOnly().isEmpty()) {
        queryFailed = true;
        if (!queryFailureLogged) {
          queryFailureLogged = true;
          LOG.atError().setCause(e).log("some alarms cannot be read for paging");
        }
      }
      return Optional.empty();
    }
  }

  private Stream<PagedAlarm> readMessageAlarms() {
    OpenItems items = api.messages().openItems();
    return Stream.concat(
        items.messages().stream()
            .filter(each -> shouldRaiseAlarm(each) && !each.late() && outcomeOf(each).isEmpty())
            .map(AlarmReader::toAlarm),
        items.floods().stream()
            .filter(each -> each.stage() == OpenItems.FloodStage.UNACKNOWLEDGED)
            .filter(each -> shouldRaiseAlarm(each.newest()))
            .map(each -> toAlarm(each.newest()).toGroupSummary(each.count())));
  }

  private static boolean shouldRaiseAlarm(Message message) {
    return !message.own() && (message.kind().raisesAlarm() || message.replyBy() != null);
  }

  private static PagedAlarm toAlarm(Message message) {
    PagedKind kind =
        switch (message.kind()) {
          case STOP -> PagedKind.STOP;
          case DISTRESS -> PagedKind.DISTRESS;
          case WARNING -> PagedKind.WARNING;
          case QUERY, LINE_CHECK, CONFLICT, TEXT -> PagedKind.QUESTION;
        };
    Variant variant =
        message.by().equals(SignedBy.UNVERIFIED)
            ? Variant.UNVERIFIED
            : message.understood().lifts() != null ? Variant.LIFTING : Variant.PLAIN;
    List<String> details = new ArrayList<>();
    Optional.ofNullable(message.text()).ifPresent(details::add);
    Optional.ofNullable(message.place()).ifPresent(place -> details.add(place.text().toString()));
    String id = MESSAGE_ALARM_ID_PREFIX + message.id();
    return new PagedAlarm(
        id,
        id,
        kind,
        variant,
        message.from(),
        message.mode(),
        message.signed(),
        message.delivery().delivered(),
        "/messages/" + message.id(),
        1,
        details);
  }

  private static Optional<AlarmOutcome> outcomeOf(Message message) {
    var delivery = message.delivery();
    Instant acknowledged = delivery.accepted() != null ? delivery.accepted() : delivery.answered();
    if (acknowledged != null) {
      return Optional.of(AlarmOutcome.acknowledged(delivery.acceptedBy(), acknowledged));
    }
    return Optional.ofNullable(message.understood().lifted())
        .map(at -> new AlarmOutcome(AlarmOutcome.Cause.LIFTED, null, at));
  }

  private Stream<PagedAlarm> readRingingCallAlarms() {
    return api.calls().currentCalls().stream()
        .filter(each -> !each.own() && each.state() == CallState.RINGING)
        .map(each ->
            new PagedAlarm(
                CALL_ALARM_ID_PREFIX + each.id(),
                CALL_ALARM_ID_PREFIX + each.id(),
                PagedKind.CALL,
                Variant.PLAIN,
                each.from(),
                each.mode(),
                each.rang(),
                each.delivered(),
                "/calls/" + each.id(),
                1,
                List.of()));
  }

  private static Optional<AlarmOutcome> outcomeOfCall(VoiceCall call) {
    return switch (call.state()) {
      case RINGING -> Optional.empty();
      case CONNECTED, ENDED ->
          Optional.of(AlarmOutcome.acknowledged(call.answeredBy(), call.answered()));
      case DECLINED -> Optional.of(AlarmOutcome.acknowledged(call.officer(), call.ended()));
      case UNANSWERED -> Optional.of(AlarmOutcome.ENDED_FOR_OTHER_REASON);
    };
  }

  private Stream<PagedAlarm> readTrafficAlarms() {
    return api.alerts().alerts(false).stream()
        .filter(each -> each.life().alarm() == AlertAlarm.UNACCEPTED)
        .map(each ->
            newAlarmRaisedByThisNode(
                alarmIdOf(each),
                PagedKind.TRAFFIC,
                each.state() == AlertState.CURRENT ? Variant.LOST : Variant.PLAIN,
                each.raised(),
                "/alerts/" + each.number(),
                List.of(callsignOrId(each.first()) + ", " + callsignOrId(each.second()))));
  }

  private static String alarmIdOf(TrafficViews.Alert alert) {
    return "traffic-" + alert.number();
  }

  private static String callsignOrId(TrafficViews.Aircraft aircraft) {
    return Objects.requireNonNullElse(aircraft.callsign(), aircraft.id());
  }

  private Stream<PagedAlarm> readProximityAlarms() {
    return api.proximity().proximityWarnings(false).stream()
        .filter(each -> each.alarm() == AlertAlarm.UNACCEPTED)
        .map(each ->
            newAlarmRaisedByThisNode(
                alarmIdOf(each),
                PagedKind.PROXIMITY,
                Variant.PLAIN,
                each.raised(),
                "/traffic#tp",
                each.aircraft().stream().limit(3).map(one -> one.words().toString()).toList()));
  }

  /**
   * Returns the alarm id of a proximity warning. The id includes the time, because warning numbers
   * are reused after a restart.
   */
  private static String alarmIdOf(ProximityViews.Warning warning) {
    return "proximity-" + warning.raised().getEpochSecond() + "-" + warning.number();
  }

  private PagedAlarm newAlarmRaisedByThisNode(
      String id, PagedKind kind, Variant variant, Instant time, String path, List<String> details) {
    return new PagedAlarm(id, id, kind, variant, null, nodeMode, time, null, path, 1, details);
  }

  private Optional<AlarmOutcome> findOutcome(PagedAlarm alarm) {
    String id = alarm.source();
    return switch (alarm.kind()) {
      case STOP, DISTRESS, WARNING, QUESTION ->
          api.messages()
              .message(id.substring(MESSAGE_ALARM_ID_PREFIX.length()))
              .flatMap(AlarmReader::outcomeOf);
      case TRAFFIC ->
          api.alerts().alerts(true).stream()
              .filter(each -> alarmIdOf(each).equals(id))
              .map(TrafficViews.Alert::life)
              .findAny()
              .flatMap(life -> outcomeOf(life.alarm(), life.acceptedBy(), life.accepted()));
      case PROXIMITY ->
          api.proximity().proximityWarnings(true).stream()
              .filter(each -> alarmIdOf(each).equals(id))
              .findAny()
              .flatMap(each -> outcomeOf(each.alarm(), each.acceptedBy(), each.accepted()));
      case CALL ->
          api.calls()
              .call(id.substring(CALL_ALARM_ID_PREFIX.length()))
              .flatMap(AlarmReader::outcomeOfCall);
      case OFF_PLAN, CONFLICT, SUSPENSION, FAULT, OTHER -> todoReader.findOutcome(alarm);
    };
  }

  private static Optional<AlarmOutcome> outcomeOf(
      AlertAlarm alarm, @Nullable String by, @Nullable Instant at) {
    return switch (alarm) {
      case UNACCEPTED -> Optional.empty();
      case ACCEPTED -> Optional.of(AlarmOutcome.acknowledged(by, at));
      case RETURNED -> Optional.of(AlarmOutcome.ENDED_FOR_OTHER_REASON);
    };
  }
}
