package hotline.connectors.paging;

import hotline.api.RecordUnavailableException;
import hotline.api.alarm.PagingTopic;
import hotline.api.query.ItemConsequences;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.view.CallViews.VoiceCall;
import hotline.api.view.LineMode;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.OpenItems;
import hotline.api.view.SignedBy;
import hotline.api.view.Views;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.connectors.paging.PagedAlarm.Variant;
import hotline.text.Language;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts the sounding items of the officers' to-do list to the alarms of one pager, and finds out
 * why an alarm has ended.
 *
 * <p>This class is not thread-safe.
 */
final class AlarmReader {
  private static final Logger LOG = LoggerFactory.getLogger(AlarmReader.class);

  private static final String MESSAGE_ALARM_ID_PREFIX = "message-";
  private static final int DETAILED_AIRCRAFT_MAX = 3;
  private static final Set<ItemKind> CONTACT_LOST_KINDS =
      Set.of(
          ItemKind.CONTACT_LOST, ItemKind.REPORTED_CONTACT_LOST, ItemKind.PROXIMITY_CONTACT_LOST);

  private final LineApi api;
  private final LineMode nodeMode;
  private final Set<PagedKind> pagedKinds;
  private final @Nullable Language detailLanguage;
  private boolean queryFailed;
  private boolean queryFailureLogged;

  /**
   * Creates a reader. It omits the titles of items as details if {@code detailLanguage} is null.
   */
  AlarmReader(
      LineApi api,
      LineMode nodeMode,
      Set<PagedKind> pagedKinds,
      @Nullable Language detailLanguage) {
    this.api = api;
    this.nodeMode = nodeMode;
    this.pagedKinds = pagedKinds;
    this.detailLanguage = detailLanguage;
  }

  AlarmSnapshot read() {
    TodoApi.Listing list = api.todo().readList(TodoApi.Patience.BRIEF);
    queryFailed = list.items().stream().anyMatch(item -> item.kind() == ItemKind.RULE_FAILED);
    Set<PagedKind> incomplete = EnumSet.noneOf(PagedKind.class);
    list.incompleteTopics().forEach(topic -> incomplete.add(PagedKind.valueOf(topic.name())));
    if (incomplete.contains(PagedKind.FAULT)) {
      incomplete.add(PagedKind.MAINTENANCE);
    }
    List<PagedAlarm> sounding = new ArrayList<>();
    // If the item that sounds for a cause is not paged here, another item of that cause stands in.
    Set<String> unpagedCauses = new HashSet<>();
    list.items().stream()
        .filter(item -> item.sounds() && !pagedKinds.contains(kindOf(item)))
        .flatMap(item -> Stream.ofNullable(item.facts().cause()))
        .forEach(unpagedCauses::add);
    for (TodoItem item : list.items()) {
      if (pagedKinds.contains(kindOf(item))
          && (item.sounds()
              || (item.canBeAcknowledged() && unpagedCauses.remove(item.facts().cause())))) {
        tryQuery(() -> toAlarm(item))
            .ifPresentOrElse(sounding::add, () -> incomplete.add(kindOf(item)));
      } else if (pagesAdministrator(item)) {
        sounding.add(toMaintenanceAlarm(item));
      }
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

  /**
   * Returns whether an item that is not paged as an alarm is paged as maintenance. That includes
   * one that sounds, so that paging does not end just because the fault has become worse.
   */
  private boolean pagesAdministrator(TodoItem item) {
    return pagedKinds.contains(PagedKind.MAINTENANCE)
        && ItemConsequences.of(item).concernsAdministrator()
        && !(item.kind() == ItemKind.URGENT_ONLY && item.state() == TodoItem.State.QUIET);
  }

  private PagedAlarm toMaintenanceAlarm(TodoItem item) {
    String id =
        "maintenance-"
            + (item.subject() instanceof Views.Trouble warning ? warning.code() : item.id());
    return new PagedAlarm(
        id,
        id,
        PagedKind.MAINTENANCE,
        Variant.PLAIN,
        null,
        nodeMode,
        item.raised(),
        null,
        "/todo",
        1,
        toListAlarm(item).details(),
        item.title());
  }

  private static PagedKind kindOf(TodoItem item) {
    if (item.subject() instanceof Views.Trouble warning) {
      return switch (warning.id().kind()) {
        case UNREADABLE_STOP -> PagedKind.STOP;
        case UNREADABLE_DISTRESS -> PagedKind.DISTRESS;
        default -> PagedKind.FAULT;
      };
    }
    return PagedKind.valueOf(item.topic().name());
  }

  private PagedAlarm toAlarm(TodoItem item) {
    OpenItems.Flood flood = item.flood();
    return switch (item.subject()) {
      case Message message when item.isIncoming() ->
          flood == null
              ? toAlarm(item, message)
              : toAlarm(item, message).toGroupSummary(flood.count());
      case VoiceCall call ->
          new PagedAlarm(
              item.id(),
              item.id(),
              PagedKind.CALL,
              Variant.PLAIN,
              call.from(),
              call.mode(),
              item.raised(),
              call.delivered(),
              "/calls/" + call.id(),
              1,
              List.of(),
              null);
      case TrafficViews.Alert alert ->
          toTrafficAlarm(
              item,
              "/alerts/" + alert.number(),
              List.of(
                  item.parts().stream()
                      .map(each -> each.subjectAs(TrafficViews.Alert.class))
                      .flatMap(each -> Stream.of(each.first(), each.second()))
                      .distinct()
                      .map(AlarmReader::callsignOrId)
                      .collect(Collectors.joining(", "))));
      case ProximityViews.Warning warning ->
          toTrafficAlarm(
              item,
              "/traffic#tp",
              warning.aircraft().stream()
                  .limit(DETAILED_AIRCRAFT_MAX)
                  .map(one -> one.words().toString())
                  .toList());
      // A page never contains what another party has reported, even if details are allowed.
      case PositionViews.ReportedAlert _ -> toTrafficAlarm(item, "/todo", List.of());
      case BackstopFinding finding ->
          toTrafficAlarm(
              item,
              "/todo",
              finding.reportedBy() == null
                  ? List.of(finding.ownName() + ", " + finding.trafficName())
                  : List.of());
      case null, default -> toListAlarm(item);
    };
  }

  private static PagedAlarm toAlarm(TodoItem item, Message message) {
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
        kindOf(item),
        variant,
        message.from(),
        message.mode(),
        item.raised(),
        message.delivery().delivered(),
        "/messages/" + message.id() + (item.isKeepOut() ? PagedAlarm.KEEP_OUT_FRAGMENT : ""),
        1,
        details,
        message.late()
            ? Sentence.of("paging.alarm.late", message.kind().name(), message.from())
            : null);
  }

  private PagedAlarm toTrafficAlarm(TodoItem item, String path, List<String> details) {
    boolean isLost =
        item.kind() == ItemKind.SEPARATION_LOSS
            || (item.subject() instanceof PositionViews.ReportedAlert alert
                && alert.aircraft() != null
                && alert.state() == AlertState.CURRENT);
    Variant variant = isLost ? Variant.LOST : Variant.PLAIN;
    return new PagedAlarm(
        item.id(),
        item.id(),
        kindOf(item),
        variant,
        item.facts().party(),
        nodeMode,
        item.raised(),
        null,
        path,
        1,
        details,
        trafficHeadlineOf(item));
  }

  private static @Nullable Sentence trafficHeadlineOf(TodoItem item) {
    if (item.kind() == ItemKind.BACKSTOP) {
      return Sentence.of("paging.alarm.backstop");
    }
    return CONTACT_LOST_KINDS.contains(item.kind())
        ? Sentence.of("paging.alarm.contact-lost")
        : null;
  }

  /** Converts an item that is acknowledged in the list itself. A fault is named by its title. */
  private PagedAlarm toListAlarm(TodoItem item) {
    PagedKind kind = kindOf(item);
    List<String> details =
        detailLanguage == null
            ? List.of()
            : List.of(
                detailLanguage.format(
                    item.subject() instanceof Views.Trouble warning
                        ? warning.sentence()
                        : item.title()));
    return new PagedAlarm(
        item.id(),
        item.occurrenceId(),
        kind,
        Variant.PLAIN,
        kind == PagedKind.OFF_PLAN || kind == PagedKind.SUSPENSION || kind.isStopOrDistress()
            ? item.facts().party()
            : null,
        nodeMode,
        item.raised(),
        null,
        "/todo",
        1,
        details,
        summaryOf(item));
  }

  /** Returns a title without call signs, which only the details of a page may contain. */
  private static @Nullable Sentence summaryOf(TodoItem item) {
    return switch (item.kind()) {
      case UNRELIABLE_TRAFFIC -> Sentence.of("todo.unreliable.paged");
      case OWN_AIRCRAFT_LOST -> Sentence.of("todo.aircraft.lost.paged");
      case OWN_AIRCRAFT_ADVISORY -> Sentence.of("todo.aircraft.advisory.paged");
      case OWN_AIRCRAFT_IN_OTHER_LEVELS -> Sentence.of("todo.aircraft.levels.paged");
      case OWN_AIRCRAFT_OFF_ARRANGEMENT -> Sentence.of("todo.aircraft.breach.paged");
      case OWN_AIRCRAFT_EMERGENCY -> Sentence.of("todo.emergency.paged");
      default -> item.topic() == PagingTopic.FAULT ? item.title() : null;
    };
  }

  private static String callsignOrId(TrafficViews.Aircraft aircraft) {
    return Objects.requireNonNullElse(aircraft.callsign(), aircraft.id());
  }

  private Optional<AlarmOutcome> findOutcome(PagedAlarm alarm) {
    String id = alarm.source();
    if (alarm.isReported()) {
      return findListOutcome(id);
    }
    return switch (alarm.kind()) {
      case STOP, DISTRESS, WARNING, QUESTION ->
          // A STOP that cannot be read is a warning of the node, and not a message.
          !id.startsWith(MESSAGE_ALARM_ID_PREFIX)
              ? findListOutcome(id)
              : api.fromMemory()
                  .messages()
                  .message(id.substring(MESSAGE_ALARM_ID_PREFIX.length()))
                  .flatMap(AlarmReader::outcomeOf);
      case TRAFFIC ->
          api.alerts().alerts(true).stream()
              .filter(each -> TodoItem.idOf(each).equals(id))
              .map(TrafficViews.Alert::life)
              .findAny()
              .flatMap(life -> outcomeOf(life.alarm(), life.acceptedBy(), life.accepted()))
              .or(() -> findListOutcome(id));
      case PROXIMITY ->
          api.proximity().proximityWarnings(true).stream()
              .filter(each -> TodoItem.idOf(each).equals(id))
              .findAny()
              .flatMap(each -> outcomeOf(each.alarm(), each.acceptedBy(), each.accepted()));
      case CALL ->
          api.calls().call(id.substring("call-".length())).flatMap(AlarmReader::outcomeOfCall);
      case OFF_PLAN, CONFLICT, SUSPENSION, FAULT, OTHER -> findListOutcome(id);
      case MAINTENANCE -> Optional.empty();
    };
  }

  private Optional<AlarmOutcome> findListOutcome(String id) {
    return api.todo()
        .findAcknowledgement(id)
        .map(each -> AlarmOutcome.acknowledged(each.officer(), each.at()));
  }

  private static Optional<AlarmOutcome> outcomeOf(
      AlertAlarm alarm, @Nullable String by, @Nullable Instant at) {
    return switch (alarm) {
      case UNACCEPTED -> Optional.empty();
      case ACCEPTED -> Optional.of(AlarmOutcome.acknowledged(by, at));
      case RETURNED -> Optional.of(AlarmOutcome.ENDED_FOR_OTHER_REASON);
    };
  }

  private static Optional<AlarmOutcome> outcomeOf(Message message) {
    var delivery = message.delivery();
    Instant acknowledged = delivery.accepted() != null ? delivery.accepted() : delivery.answered();
    if (acknowledged != null) {
      return Optional.of(AlarmOutcome.acknowledged(delivery.acceptedBy(), acknowledged));
    }
    if (message.understood().replacedBy() != null) {
      return Optional.of(AlarmOutcome.ENDED_FOR_OTHER_REASON);
    }
    return Optional.ofNullable(message.understood().lifted())
        .map(at -> new AlarmOutcome(AlarmOutcome.Cause.LIFTED, null, at));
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
}
