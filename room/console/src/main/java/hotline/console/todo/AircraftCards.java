package hotline.console.todo;

import hotline.alarms.EndangeredAircraft;
import hotline.alarms.Gravity;
import hotline.alarms.PilotItems;
import hotline.alarms.ProximityItems;
import hotline.api.alarm.TodoSection;
import hotline.api.query.GuidanceApi.InstructionGroup;
import hotline.api.query.GuidanceApi.PilotInstruction;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.api.view.traffic.ProximityViews;
import hotline.console.page.PageContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each of this party's aircraft that is in danger one card, because an officer talks to one
 * pilot at a time.
 *
 * <p>The dangers are taken from the worst to the least. Each opens a card for those of its aircraft
 * that have none yet, and becomes a line on the cards of the others. Aircraft that fly together
 * count as one. The causes, the conflicts, the WARNINGs and the instructions for pilots then join
 * the card that they concern, so that all items about one pair are on the same card.
 */
final class AircraftCards {
  /** The conflicts for which the card of an aircraft has no line keep their own cards and rows. */
  private static final int CONFLICT_LINES_MAX = 2;

  /** A conflict that begins within this time may be what the feeds already show as a danger. */
  private static final Duration CONFLICT_PRESENCE = Duration.ofMinutes(2);

  /** A card that is being assembled. */
  private static final class Draft {
    final TodoItem item;
    final List<TodoItem> joined = new ArrayList<>();
    final Set<EndangeredAircraft> aircraft = new LinkedHashSet<>();
    final List<PilotInstruction> instructions = new ArrayList<>();
    @Nullable TodoItem cause;

    Draft(TodoItem item) {
      this.item = item;
    }

    Stream<TodoItem> dangers() {
      return Stream.concat(Stream.of(item), joined.stream()).filter(TodoItem::isDanger);
    }
  }

  private final PageContext page;
  private final Set<String> mistimedFlights;
  private final Map<String, Draft> draftsByKey = new LinkedHashMap<>();
  private final Set<String> joinedKeys = new HashSet<>();
  private @Nullable List<AircraftStrip> strips;

  private AircraftCards(PageContext page, List<TodoItem> items) {
    this.page = page;
    mistimedFlights =
        items.stream()
            .flatMap(each -> RelatedItems.mistimedFlight(each).stream())
            .collect(Collectors.toSet());
  }

  /** Returns the cards in the order of the items. Every item is on at least one card. */
  static List<Card> of(PageContext page, List<TodoItem> items) {
    return new AircraftCards(page, items).assemble(items);
  }

  private List<Card> assemble(List<TodoItem> items) {
    // The airspace of an early or late flight comes last, so that intruders get their own cards.
    items.stream()
        .filter(each -> each.isDanger() && each.rank() != TodoItem.Rank.PAST)
        .sorted(
            Comparator.comparing((TodoItem each) -> !Gravity.isOpenDanger(each))
                .thenComparing(this::isAirspaceOfMistimedFlight))
        .forEachOrdered(this::addDanger);
    joinWarnings(items);
    List<Draft> open =
        draftsByKey.values().stream()
            .filter(each -> Gravity.isOpenDanger(each.item) && !each.aircraft.isEmpty())
            .toList();
    if (!open.isEmpty()) {
      joinCauses(open, items);
      joinPresentConflicts(open, items);
    }
    joinFurtherConflicts(items);
    Map<String, Card> others = new HashMap<>();
    for (TodoItem item : items) {
      if (!draftsByKey.containsKey(item.key()) && !joinedKeys.contains(item.key())) {
        joinInstructions(item).ifPresent(rest -> others.put(item.key(), Card.of(rest)));
      }
    }
    return items.stream()
        .flatMap(item -> {
          Draft draft = draftsByKey.get(item.key());
          return draft == null
              ? Stream.ofNullable(others.get(item.key()))
              : Stream.of(toCard(draft, items));
        })
        .toList();
  }

  private Card toCard(Draft draft, List<TodoItem> items) {
    // A card must show everything that it acknowledges.
    UnaryOperator<TodoItem> shown = each -> each.canBeAcknowledged() ? each : partFor(draft, each);
    List<EndangeredAircraft> aircraft = List.copyOf(draft.aircraft);
    return new Card(
        shown.apply(draft.item),
        draft.cause,
        draft.joined.stream().map(shown).toList(),
        aircraft,
        AreaCalls.of(draft.dangers().toList(), aircraft, draft.instructions, items));
  }

  /** Omits from an area warning the aircraft that do not concern a card, and have another. */
  private TodoItem partFor(Draft draft, TodoItem item) {
    if (item.kind() != ItemKind.PROXIMITY) {
      return item;
    }
    Predicate<EndangeredAircraft> isOnCard =
        one -> draft.aircraft.stream().anyMatch(each -> shareACard(each, one));
    List<EndangeredAircraft> here = EndangeredAircraft.of(item).stream().filter(isOnCard).toList();
    // The card of the flight whose airspace it is shows every intruder.
    return here.stream().anyMatch(each -> each.track() == null)
        ? item
        : ProximityItems.withOnly(
            item, aircraft -> here.stream().anyMatch(each -> aircraft.id().equals(each.track())));
  }

  private void addDanger(TodoItem danger) {
    Draft opened = new Draft(danger);
    Set<Draft> existing = new LinkedHashSet<>();
    for (EndangeredAircraft aircraft : EndangeredAircraft.of(danger)) {
      Optional<Draft> found =
          Card.isOpenAlert(danger) ? findCardToAdvise(aircraft) : findCard(aircraft);
      found.ifPresent(existing::add);
      // A flight must not draw its other aircraft onto the card of one of them.
      if (found.isEmpty() || aircraft.track() != null) {
        found.orElse(opened).aircraft.add(aircraft);
      }
    }
    existing.forEach(draft -> join(draft, danger));
    if (existing.isEmpty() || (!opened.aircraft.isEmpty() && !merelyRepeats(opened))) {
      draftsByKey.put(danger.key(), opened);
    }
  }

  /**
   * Returns whether the card of a flight would only repeat a line of other cards. That is so if all
   * its intruders are ours and have cards, and the flight has no cause to show.
   */
  private boolean merelyRepeats(Draft opened) {
    return opened.item.subject() instanceof ProximityViews.Warning area
        && opened.aircraft.stream().allMatch(each -> each.track() == null)
        && area.aircraft().size() == area.aircraftCount()
        && area.aircraft().stream().allMatch(each -> each.aircraft().own())
        && !isAirspaceOfMistimedFlight(opened.item);
  }

  private boolean isAirspaceOfMistimedFlight(TodoItem danger) {
    return danger.subject() instanceof ProximityViews.Warning area
        && area.concernsOurFlight()
        && mistimedFlights.contains(area.entity());
  }

  private void join(Draft draft, TodoItem item) {
    draft.joined.add(item);
    joinedKeys.add(item.key());
  }

  private Optional<Draft> findCard(EndangeredAircraft aircraft) {
    return findCard(aircraft, draftsByKey.values().stream());
  }

  /**
   * A card shows the advice of one alert. If aircraft share a card only because of an area, the
   * alert of the second therefore needs another card, or its pilot would have no phrase.
   */
  private Optional<Draft> findCardToAdvise(EndangeredAircraft aircraft) {
    return findCard(
        aircraft, draftsByKey.values().stream().filter(draft -> canAdvise(draft, aircraft)));
  }

  private boolean canAdvise(Draft draft, EndangeredAircraft aircraft) {
    return draft
        .dangers()
        .filter(Card::isOpenAlert)
        .limit(1)
        .map(EndangeredAircraft::of)
        .allMatch(advised -> advised.stream().anyMatch(each -> shareACard(each, aircraft)));
  }

  private Optional<Draft> findCard(EndangeredAircraft aircraft, Stream<Draft> drafts) {
    return drafts
        .filter(draft -> draft.aircraft.stream().anyMatch(each -> shareACard(each, aircraft)))
        .min(
            Comparator.comparing(
                draft -> draft.aircraft.stream().noneMatch(each -> isSameTrack(each, aircraft))));
  }

  private static boolean isSameTrack(EndangeredAircraft one, EndangeredAircraft other) {
    return one.track() != null && one.track().equals(other.track());
  }

  private boolean shareACard(EndangeredAircraft one, EndangeredAircraft other) {
    if (one.track() != null && other.track() != null) {
      return isSameTrack(one, other)
          || (one.formation() != null && one.formation().equals(other.formation()));
    }
    return one.name().equals(other.name())
        || ((one.track() != null || other.track() != null)
            && strips().stream().anyMatch(strip -> one.has(strip) && other.has(strip)));
  }

  /** Without the strips, a flight merely keeps a card of its own. The list must not fail. */
  private List<AircraftStrip> strips() {
    if (strips == null) {
      strips = ItemCard.orElse(page, () -> page.api().ownAircraft().strips(), List.of());
    }
    return strips;
  }

  /** Heads each card with the cause of its worst danger, if the list has one. */
  private void joinCauses(List<Draft> drafts, List<TodoItem> items) {
    List<TodoItem> mistimed =
        items.stream().filter(each -> RelatedItems.mistimedFlight(each).isPresent()).toList();
    for (Draft draft : drafts) {
      if (RelatedItems.canFollowFromWrongTime(draft.item)) {
        Set<String> flights = RelatedItems.flightsIn(partFor(draft, draft.item), strips());
        Stream.concat(
                mistimed.stream()
                    .filter(each -> !joinedKeys.contains(each.key()))
                    .filter(each -> flights.contains(RelatedItems.mistimedFlight(each).get())),
                draft.joined.stream()
                    .filter(each -> RelatedItems.isDeviationInto(each, draft.item)))
            .findFirst()
            .ifPresent(cause -> {
              draft.cause = cause;
              draft.joined.remove(cause);
              joinedKeys.add(cause.key());
            });
      }
    }
  }

  /**
   * Puts a conflict on the card that has a danger between the same two flights. The node cannot
   * know which flight another party's track belongs to, so the conflicts that an aircraft is flying
   * into at present join its card too.
   */
  private void joinPresentConflicts(List<Draft> drafts, List<TodoItem> items) {
    List<TodoItem> conflicts =
        items.stream()
            .filter(each -> !RelatedItems.flightsInConflict(each).isEmpty())
            .filter(each -> each.section(page.now()) != TodoSection.ARRANGED)
            .toList();
    for (Draft draft : drafts) {
      List<Predicate<List<String>>> pairs =
          draft
              .dangers()
              .map(each -> RelatedItems.pairsIn(partFor(draft, each), strips()))
              .toList();
      joinAsLines(
          draft,
          conflicts,
          each -> pairs.stream().anyMatch(pair -> pair.test(RelatedItems.flightsInConflict(each))));
    }
    Instant soon = page.now().plus(CONFLICT_PRESENCE);
    for (Draft draft : drafts) {
      Set<String> flights = RelatedItems.flightsOf(draft.aircraft, strips());
      if (draft.item.subject() instanceof ProximityViews.Warning warning) {
        flights.add(warning.entity());
      }
      joinAsLines(
          draft,
          conflicts,
          each ->
              each.subject() instanceof Conflict conflict
                  && flights.contains(conflict.ownEntity())
                  && conflict.nextMeeting(page.now()).start().isBefore(soon));
    }
  }

  /**
   * Adds conflicts to a card while it has room. Where one conflict sounds for several, its line
   * stands only for itself, because the card may not show the others.
   */
  private void joinAsLines(Draft draft, List<TodoItem> conflicts, Predicate<TodoItem> belongs) {
    long lines =
        draft.joined.stream()
            .filter(each -> !RelatedItems.flightsInConflict(each).isEmpty())
            .count();
    conflicts.stream()
        .filter(each -> !joinedKeys.contains(each.key()) && belongs.test(each))
        .sorted(Comparator.comparing(each -> !each.sounds()))
        .limit(CONFLICT_LINES_MAX - lines)
        .forEachOrdered(each -> {
          draft.joined.add(each.parts().getFirst());
          joinedKeys.add(each.key());
        });
  }

  /**
   * Puts the remaining conflicts of a flight on the card that one of them has, unless they are
   * arranged. That card also lists each one that it acknowledges, even if it is on another card.
   */
  private void joinFurtherConflicts(List<TodoItem> items) {
    Map<String, Draft> cardsByFlight = new HashMap<>();
    for (TodoItem item : items) {
      if (item.subject() instanceof Conflict conflict
          && !joinedKeys.contains(item.key())
          && item.section(page.now()) == TodoSection.ACT_NOW) {
        draftsByKey.put(
            item.key(), cardsByFlight.computeIfAbsent(conflict.ownEntity(), _ -> new Draft(item)));
      }
    }
    for (TodoItem item : items) {
      if (item.subject() instanceof Conflict conflict
          && !draftsByKey.containsKey(item.key())
          && (!joinedKeys.contains(item.key()) || item.state() == TodoItem.State.UNSEEN)
          && item.section(page.now()) != TodoSection.ARRANGED) {
        Optional.ofNullable(cardsByFlight.get(conflict.ownEntity()))
            .ifPresent(card -> join(card, item));
      }
    }
  }

  private void joinWarnings(List<TodoItem> items) {
    List<Draft> drafts = List.copyOf(draftsByKey.values());
    var received =
        new ReceivedWarnings(
            page,
            items.stream()
                .filter(each -> Card.isOpenAlert(each) && !EndangeredAircraft.of(each).isEmpty())
                .toList());
    for (TodoItem item : drafts.isEmpty() ? List.<TodoItem>of() : items) {
      if (item.flood() == null && item.subject() instanceof Message message) {
        Optional<Draft> card =
            message.own()
                ? drafts.stream().filter(each -> hasSent(each, message)).findFirst()
                : ItemCard.orElse(
                        page, () -> received.aircraftOf(item), List.<EndangeredAircraft>of())
                    .stream()
                    .flatMap(each -> findCardToAdvise(each).stream())
                    .findFirst()
                    .filter(each -> !hasWarningFrom(each, message.from()));
        card.ifPresent(each -> join(each, item));
      }
    }
  }

  private static boolean hasSent(Draft draft, Message message) {
    return draft
        .dangers()
        .filter(Card::isOpenAlert)
        .flatMap(Card::alertsOf)
        .anyMatch(each -> message.id().equals(each.life().warning()));
  }

  /** A card takes one WARNING of each party, so that no party can make it grow. */
  private static boolean hasWarningFrom(Draft draft, String party) {
    return draft.joined.stream()
        .anyMatch(each -> each.isIncoming() && party.equals(each.facts().party()));
  }

  /** Moves an item's instructions to the cards of their pilots, and returns what remains of it. */
  private Optional<TodoItem> joinInstructions(TodoItem item) {
    if (!(item.subject() instanceof InstructionGroup(var instructions))) {
      return Optional.of(item);
    }
    List<PilotInstruction> rest = new ArrayList<>();
    for (PilotInstruction each : instructions) {
      findCard(EndangeredAircraft.ofFlight(each.name()))
          .filter(draft -> Gravity.isOpenDanger(draft.item))
          .map(draft -> draft.instructions)
          .orElse(rest)
          .add(each);
    }
    return rest.isEmpty() ? Optional.empty() : Optional.of(PilotItems.withOnly(item, rest));
  }
}
