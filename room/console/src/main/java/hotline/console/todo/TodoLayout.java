package hotline.console.todo;

import hotline.alarms.Gravity;
import hotline.api.alarm.Severity;
import hotline.api.alarm.TodoSection;
import hotline.api.query.GuidanceApi;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The to-do list as it appears beside every page. Its size does not grow with the number of
 * conflicts, because each section lists only a few and counts the others.
 *
 * @param sections the sections that are not empty, in order
 * @param omitted the number of items, other than conflicts, that only the page {@code /todo} lists
 * @param pinsByKey why each of the cards that stay in view does so
 */
public record TodoLayout(List<Section> sections, int omitted, Map<String, Pin> pinsByKey) {
  /** The reasons for which a card stays in view, in the order of those cards. */
  public enum Pin {
    /** The worst danger. */
    DANGER,
    /**
     * The first STOP and the first DISTRESS of each party, including this one, that the banner does
     * not show. A keep-out that awaits its answer, and an alarm that cannot be read, are pinned in
     * addition.
     */
    STOP,
    /** Any further grave danger, and the other cards that tell a pilot to keep out. */
    ADVICE
  }

  private static final int IMMINENT_CONFLICT_ROWS_MAX = 5;
  private static final int DISTANT_CONFLICT_ROWS_MAX = 2;

  /** Limits the cards of our aircraft, because the advice for each takes time to compute. */
  private static final int AIRCRAFT_CARDS_MAX = 12;

  /**
   * One section of the list.
   *
   * @param countedConflicts the number of further conflicts, which share one row
   * @param countedAlerts the number of silent alerts between strangers, which share another
   */
  public record Section(
      TodoSection kind, List<Card> cards, int countedConflicts, int countedAlerts) {
    public int size() {
      return cards.size() + countedConflicts + countedAlerts;
    }

    /** Returns whether the counted conflicts follow others that are listed. */
    public boolean listsConflicts() {
      return cards.stream().anyMatch(card -> card.item().isConflict());
    }
  }

  public static TodoLayout of(PageContext page, TodoList list) {
    AlarmBanner banner = AlarmBanner.of(page, list);
    List<Card> all =
        AircraftCards.of(page, list.items()).stream()
            .filter(card -> !banner.shows(card.item()))
            .toList();
    List<Card> listed = all.stream().filter(card -> !card.isSilentAlertOfStrangers()).toList();
    SequencedMap<String, Pin> pins = choosePins(listed);
    List<String> pinnedKeys = List.copyOf(pins.keySet());
    Set<String> keys = new HashSet<>(pinnedKeys);
    list.sidebarItems().forEach(item -> keys.add(item.key()));
    listed.stream()
        .filter(card -> !card.aircraft().isEmpty())
        .limit(AIRCRAFT_CARDS_MAX)
        .forEach(card -> keys.add(card.item().key()));
    List<Card> shown =
        listed.stream()
            .filter(card ->
                keys.contains(card.item().key())
                    || card.joined().stream().anyMatch(each -> keys.contains(each.key())))
            .sorted(
                Comparator.comparingInt(card ->
                    pins.containsKey(card.item().key())
                        ? pinnedKeys.indexOf(card.item().key())
                        : pins.size()))
            .toList();

    List<Section> sections = new ArrayList<>();
    for (TodoSection kind : TodoSection.values()) {
      List<Card> cards = new ArrayList<>(shown);
      cards.removeIf(card ->
          kind
              != (pins.containsKey(card.item().key())
                  ? TodoSection.ACT_NOW
                  : card.section(page.now())));
      List<Card> conflicts = cards.stream().filter(card -> card.item().isConflict()).toList();
      List<Card> listedConflicts =
          oneOfEachFlightFirst(conflicts).subList(0, listedConflicts(kind, conflicts.size()));
      cards.removeIf(card -> card.item().isConflict() && !listedConflicts.contains(card));
      if (kind == TodoSection.ACT_NOW) {
        // F2 acknowledges the first item that sounds, so this one precedes the conflicts' cards.
        int index = conflicts.isEmpty() ? cards.size() : cards.indexOf(conflicts.getFirst());
        acknowledgeAllItem(page, all).ifPresent(item -> cards.add(index, Card.of(item)));
        moveAnswersBehindAlarms(cards);
      } else {
        cards.sort(Comparator.comparing(Card::severity));
      }
      Section section =
          new Section(
              kind,
              cards,
              conflicts.size() - listedConflicts.size(),
              kind == TodoSection.ONGOING ? all.size() - listed.size() : 0);
      if (section.size() > 0) {
        sections.add(section);
      }
    }
    return new TodoLayout(sections, listed.size() - shown.size(), pins);
  }

  /**
   * Moves the answers of <i>Ready</i> behind the last card that sounds or has an urgent message to
   * answer. An answer is never folded, so it could otherwise push such a card out of view.
   */
  private static void moveAnswersBehindAlarms(List<Card> cards) {
    int end = cards.size();
    while (end > 0 && !cards.get(end - 1).soundsOrHasUrgentMessage()) {
      end--;
    }
    cards
        .subList(0, end)
        .sort(Comparator.comparing(card -> card.item().kind() == ItemKind.TAKE_OFF_CHECK));
  }

  /** Reorders conflicts so that those of one flight cannot take all the rows of a section. */
  private static List<Card> oneOfEachFlightFirst(List<Card> conflicts) {
    Set<String> flights = new HashSet<>();
    List<Card> first = new ArrayList<>();
    List<Card> further = new ArrayList<>();
    for (Card card : conflicts) {
      (flights.add(card.item().subjectAs(Conflict.class).ownEntity()) ? first : further).add(card);
    }
    first.addAll(further);
    return first;
  }

  /** The danger precedes a STOP, so that no length of another party's text can displace it. */
  private static SequencedMap<String, Pin> choosePins(List<Card> cards) {
    SequencedMap<String, Pin> pins = new LinkedHashMap<>();
    cards.stream()
        .filter(Card::isOpenDanger)
        .findFirst()
        .ifPresent(worst -> pins.put(worst.item().key(), Pin.DANGER));
    Set<Object> pinnedGroups = new HashSet<>();
    cards.stream()
        .map(Card::item)
        .sorted(Comparator.comparing(item -> !item.isIncoming()))
        .forEachOrdered(item -> {
          if (stopGroupOf(item).filter(pinnedGroups::add).isPresent()) {
            pins.put(item.key(), Pin.STOP);
          }
        });
    cards.stream()
        .filter(card -> Gravity.isGraveDanger(card.item()) || tellsToKeepOut(card))
        .limit(AIRCRAFT_CARDS_MAX)
        .forEach(card -> pins.putIfAbsent(card.item().key(), Pin.ADVICE));
    return pins;
  }

  private static boolean tellsToKeepOut(Card card) {
    return (card.item().subject() instanceof GuidanceApi.InstructionGroup(var all)
            ? all
            : card.calls().instructions())
        .stream().anyMatch(each -> each.keepOut() != null);
  }

  /** Returns a value that is equal for the STOPs that share one pin; empty for any other item. */
  private static Optional<Object> stopGroupOf(TodoItem item) {
    return switch (item.subject()) {
      case MessagingViews.Message message when message.kind().isInEffectUntilLifted() ->
          Optional.of(List.of(message.from(), message.kind(), item.isKeepOut()));
      case Views.Trouble warning when item.severity() == Severity.CRITICAL ->
          Optional.of(warning.id());
      case null, default -> Optional.empty();
    };
  }

  /** Returns the value of a card's attribute {@code data-pin}, or an empty string. */
  public String pinOf(Card card) {
    Pin pin = pinsByKey.get(card.item().key());
    return pin == null ? "" : pin.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns a card that represents all sounding conflicts, if any of them has no card of its own.
   * Acknowledging it covers exactly the conflicts that it counted when it was rendered. It omits
   * those on the cards of aircraft.
   */
  private static Optional<TodoItem> acknowledgeAllItem(PageContext page, List<Card> cards) {
    List<TodoItem> sounding =
        cards.stream()
            .flatMap(
                card -> Stream.concat(Stream.of(card.item()), card.furtherConflicts().stream()))
            .filter(item -> item.isConflict() && item.sounds())
            .toList();
    if (sounding.stream().allMatch(item -> item.section(page.now()) == TodoSection.ACT_NOW)) {
      return Optional.empty();
    }
    String key = page.screenState().registerBatch(sounding.stream().map(TodoItem::key).toList());
    Sentence title =
        Sentence.of(
            "todo.conflicts.new", sounding.stream().mapToInt(item -> item.parts().size()).sum());
    return Optional.of(TodoItem.of(ItemKind.CONFLICT_BATCH, key, null, title));
  }

  private static int listedConflicts(TodoSection kind, int count) {
    return switch (kind) {
      case ACT_NOW -> count;
      case NEXT, ARRANGED -> Math.min(count, IMMINENT_CONFLICT_ROWS_MAX);
      case AWAITING_ANSWER, INFORMATION, WAITING, ONGOING, LATER ->
          count <= DISTANT_CONFLICT_ROWS_MAX ? count : 0;
    };
  }
}
