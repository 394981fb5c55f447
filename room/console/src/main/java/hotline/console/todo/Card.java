package hotline.console.todo;

import hotline.alarms.EndangeredAircraft;
import hotline.alarms.Gravity;
import hotline.api.alarm.Severity;
import hotline.api.alarm.TodoSection;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.console.traffic.PredictedPass;
import hotline.console.traffic.TrafficText;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An item as the list beside a page presents it. The card of an aircraft also stands for its other
 * dangers, for their cause, and for the conflicts and WARNINGs about them, which all remain
 * separate items for the API and the pagers. {@link AircraftCards} decides what belongs together.
 *
 * @param item gives the card its place; on the card of an aircraft, it is the worst danger
 * @param cause what has caused that danger, and therefore stands above it; null if nothing is known
 * @param joined the further dangers, the worst first, and the conflicts and WARNINGs
 * @param aircraft this party's aircraft whose card this is
 * @param calls what their pilots have to be told, apart from an avoiding action
 */
public record Card(
    TodoItem item,
    @Nullable TodoItem cause,
    List<TodoItem> joined,
    List<EndangeredAircraft> aircraft,
    AreaCalls calls) {
  /** Another party can cause any number of dangers, and must not make a card grow with them. */
  private static final int LINES_MAX = 3;

  public static Card of(TodoItem item) {
    return new Card(item, null, List.of(), EndangeredAircraft.of(item), AreaCalls.NONE);
  }

  /** Returns a conflict as a line of a card, which has a timer only until its flights meet. */
  public static Card ofConflictLine(PageContext page, TodoItem item) {
    Instant start =
        item.subject() instanceof Conflict conflict
            ? conflict.nextMeeting(page.now()).start()
            : item.time();
    return of(item.withTime(start != null && start.isAfter(page.now()) ? start : null));
  }

  /** Returns whether this line has a timer. The time since an entry would only crowd its title. */
  public boolean hasTimerAsLine(PageContext page) {
    Instant time = item.time();
    return time != null
        && (item.kind() != ItemKind.PROXIMITY || time.isAfter(page.now()))
        && !DangerTitles.hasPassed(page, item);
  }

  private Stream<TodoItem> items() {
    return Stream.of(Stream.of(item), Stream.ofNullable(cause), joined.stream())
        .flatMap(each -> each);
  }

  /** Returns the item that gives the card its title and its buttons. */
  public TodoItem heading() {
    return cause == null ? item : cause;
  }

  /** Returns whether an item is about two aircraft whose alert has not ended. */
  static boolean isOpenAlert(TodoItem item) {
    return switch (item.subject()) {
      case Alert alert -> alert.state() != AlertState.PAST;
      case ReportedAlert alert -> alert.state() != AlertState.PAST && alert.aircraft() != null;
      case null, default -> false;
    };
  }

  /** Returns an item's alerts from this node's feeds, of which that of a formation has several. */
  static Stream<Alert> alertsOf(TodoItem item) {
    return item.parts().stream()
        .flatMap(each -> each.subject() instanceof Alert alert ? Stream.of(alert) : Stream.empty());
  }

  /** Returns the worst open alert. An aircraft has one advice at a time, so no other shows it. */
  public Optional<TodoItem> advised() {
    return items().filter(Card::isOpenAlert).findFirst();
  }

  /** Returns the tracks of this party's aircraft in that alert that have a card of their own. */
  public Set<String> tracksOnOtherCards() {
    return advised().stream()
        .flatMap(each -> EndangeredAircraft.of(each).stream())
        .filter(each -> !aircraft.contains(each))
        .flatMap(each -> Stream.ofNullable(each.track()))
        .collect(Collectors.toSet());
  }

  /** Returns the alerts of {@link #advised} that are from this node's feeds and for this card. */
  public List<Alert> advisedAlerts() {
    Set<String> elsewhere = tracksOnOtherCards();
    return advised().stream()
        .flatMap(Card::alertsOf)
        .filter(alert ->
            elsewhere.isEmpty()
                || Stream.of(alert.first(), alert.second())
                    .anyMatch(each -> each.own() && !elsewhere.contains(each.id())))
        .toList();
  }

  /**
   * Returns the alerts of {@link #advised} that rest on a party's reports and are for this card.
   */
  public List<ReportedAlert> advisedReports() {
    Set<String> elsewhere = tracksOnOtherCards();
    return advised().stream()
        .flatMap(each -> each.parts().stream())
        .flatMap(each ->
            each.subject() instanceof ReportedAlert alert
                    && alert.aircraft() != null
                    && !elsewhere.contains(alert.aircraft().id())
                ? Stream.of(alert)
                : Stream.empty())
        .toList();
  }

  /** Returns whether the title is that of a finding of the backstop, which has its own phrase. */
  public boolean isFinding() {
    return item.subject() instanceof BackstopFinding;
  }

  /**
   * Returns whether the card itself offers the WARNING about an alert. Under the title of a
   * finding, a WARNING about other traffic would mislead, so the alert's line offers it.
   */
  public boolean offersWarningOf(TodoItem alert) {
    return isAdvised(alert)
        && (!(item.subject() instanceof BackstopFinding finding)
            || alertsOf(alert)
                .flatMap(each -> Stream.of(each.first(), each.second()))
                .anyMatch(each -> each.id().equals(finding.trafficTrack())));
  }

  /**
   * Returns the alert about which the card offers a WARNING. There is none if the advised alert
   * rests on a shared position, or if either side has already warned the other.
   */
  public Optional<Alert> alertToWarnOf(PageContext page) {
    List<Alert> alerts =
        advised().filter(this::offersWarningOf).stream().flatMap(Card::alertsOf).toList();
    return TrafficText.warningTime(alerts) != null || ReceivedWarnings.haveAllWarned(page, alerts)
        ? Optional.empty()
        : alerts.stream().findFirst();
  }

  /**
   * Returns the further dangers that the card shows. The advised alert, the first finding and the
   * first keep-out are always among them, because each has words for the pilot. Of the others,
   * those that sound have the first claim, and at least one is shown.
   */
  public List<Card> lines() {
    List<TodoItem> dangers = joined.stream().filter(TodoItem::isDanger).toList();
    List<TodoItem> spoken =
        Stream.<Predicate<TodoItem>>of(
                this::isAdvised,
                each -> each.kind() == ItemKind.BACKSTOP,
                each -> Gravity.of(each) == Gravity.IN_A_KEEP_OUT)
            .flatMap(kind -> dangers.stream().filter(kind).limit(1))
            .toList();
    List<TodoItem> others =
        dangers.stream()
            .filter(each -> !spoken.contains(each))
            .sorted(Comparator.comparing(each -> !each.sounds()))
            .limit(Math.max(1, LINES_MAX - spoken.size()))
            .toList();
    return dangers.stream()
        .filter(each -> spoken.contains(each) || others.contains(each))
        .map(Card::of)
        .toList();
  }

  private boolean isAdvised(TodoItem other) {
    return advised().filter(other::equals).isPresent();
  }

  public long omittedLines() {
    return joined.stream().filter(TodoItem::isDanger).count() - lines().size();
  }

  /** Returns the conflicts on the card of an aircraft, each of which is a line. */
  public List<TodoItem> conflictLines() {
    return item.isDanger()
        ? joined.stream().filter(each -> !RelatedItems.flightsInConflict(each).isEmpty()).toList()
        : List.of();
  }

  /**
   * Returns the further conflicts of the flight whose conflict gives the title, the earliest first.
   */
  public List<TodoItem> furtherConflicts() {
    return joined.stream()
        .filter(each -> item.isConflict() && each.isConflict())
        .sorted(Comparator.comparing(each -> each.subjectAs(Conflict.class).overlapStart()))
        .toList();
  }

  public List<TodoItem> receivedWarnings() {
    return joined.stream().filter(TodoItem::isIncoming).toList();
  }

  /** Returns this party's WARNINGs about the card's alerts, including those that left the list. */
  public List<Message> sentWarnings(PageContext page) {
    return items()
        .flatMap(Card::alertsOf)
        .flatMap(each -> Stream.ofNullable(each.life().warning()))
        .distinct()
        .flatMap(id ->
            Stream.concat(
                    joined.stream()
                        .filter(each -> each.subject() instanceof Message)
                        .map(each -> each.subjectAs(Message.class)),
                    page.screenState().answeredMessages().stream())
                .filter(each -> each.id().equals(id))
                .limit(1))
        .toList();
  }

  /** Returns when this party last sent a WARNING about the alert that gives the title. */
  public Optional<Instant> warningTime() {
    return Optional.ofNullable(TrafficText.warningTime(alertsOf(item).toList()));
  }

  public boolean isOpenDanger() {
    return Gravity.isOpenDanger(item);
  }

  boolean isSilentAlertOfStrangers() {
    return isOpenAlert(item)
        && item.state() == TodoItem.State.QUIET
        && aircraft.isEmpty()
        && joined.isEmpty();
  }

  /** Returns the state of the item, or that of a joined item which sounds. */
  public TodoItem.State state() {
    return items().anyMatch(TodoItem::sounds) ? TodoItem.State.UNACCEPTED : item.state();
  }

  boolean soundsOrHasUrgentMessage() {
    return items().anyMatch(TodoItem::sounds)
        || items()
            .flatMap(each -> Stream.ofNullable(each.incomingMessage()))
            .anyMatch(Message::urgent);
  }

  /** Returns the highest severity of the card's items. */
  public Severity severity() {
    return items().map(TodoItem::severity).min(Comparator.naturalOrder()).orElseThrow();
  }

  /** Returns the other party's messages on the card that await their signed receipt. */
  public List<Message> alarmMessages() {
    return items().filter(TodoItem::isAlarm).map(each -> each.subjectAs(Message.class)).toList();
  }

  public boolean canBeAcknowledged() {
    return item.canBeAcknowledged() || !joinedKeys().isEmpty();
  }

  /**
   * Returns the keys of the joined items that are acknowledged with the card, one on each line. A
   * danger that the card does not show is not among them.
   */
  public String joinedKeys() {
    return Stream.of(
            Stream.ofNullable(cause),
            lines().stream().map(Card::item),
            joined.stream().filter(each -> item.isDanger() && !each.isDanger()))
        .flatMap(each -> each)
        .filter(TodoItem::canBeAcknowledged)
        .map(TodoItem::key)
        .collect(Collectors.joining("\n"));
  }

  /** Returns the most prominent of the sections of the card's items. */
  TodoSection section(Instant now) {
    TodoSection section =
        items().map(each -> each.section(now)).min(Comparator.naturalOrder()).orElseThrow();
    if (!calls.isEmpty()) {
      return TodoSection.ACT_NOW;
    }
    return section == TodoSection.LATER && item.isInformation() ? TodoSection.INFORMATION : section;
  }

  /** Renders the words for the pilot. If that fails, the card still offers the WARNING. */
  public Html renderPhrase(PageContext page, AdviceMode advice) {
    return advised().isEmpty() && calls.isEmpty()
        ? Html.empty()
        : ItemCard.withErrorFallback(
            page,
            new Template("todo/phrase", Map.of("page", page, "card", this, "advice", advice)));
  }

  /** Renders what the joined items add to the card. */
  public Html renderJoined(PageContext page, TodoList list) {
    if (!furtherConflicts().isEmpty()) {
      return ItemCard.withErrorFallback(
          page, Template.of("todo/furtherConflicts", page, "card", this));
    }
    return item.isDanger()
        ? ItemCard.withErrorFallback(
            page, new Template("todo/joined", Map.of("page", page, "list", list, "card", this)))
        : Html.empty();
  }

  /**
   * Returns whether the card is red because of a collision course. Its tone follows its severity.
   */
  public boolean isCollisionCourse() {
    return item.state() != TodoItem.State.QUIET
        && PredictedPass.of(item).filter(PredictedPass::isCollision).isPresent();
  }
}
