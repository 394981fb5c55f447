package hotline.alarms;

import hotline.alarms.ConflictDeadline.Urgency;
import hotline.api.RecordUnavailableException;
import hotline.api.alarm.TodoSection;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.State;
import hotline.api.view.ArrangementViews.Arrangement;
import hotline.api.view.ArrangementViews.PilotReminder;
import hotline.api.view.Certainty;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.NoticeStatus;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the to-do items for conflicts between declared flights. There can be hundreds, so only
 * the most pressing ones become cards.
 *
 * <p>A conflict sounds when its {@link ConflictDeadline} is imminent, and when the other room has
 * answered UNABLE or has news of an arrangement. It never sounds merely because it is new.
 */
final class ConflictItems {
  private static final int CARDS_MAX = 2;

  private ConflictItems() {}

  static List<TodoItem> of(RuleContext context) {
    boolean restoring = isRestoring(context);
    Map<String, Sentence> titlesByFlight = new HashMap<>();
    List<TodoItem> items = new ArrayList<>();
    List<Conflict> conflicts = context.api().conflicts().conflicts(false);
    Map<String, Instant> takeOffs =
        conflicts.isEmpty() ? Map.of() : context.api().flightAttention().nextTakeOffs();
    for (Conflict each : conflicts) {
      if (isListed(each, context.now())) {
        Sentence title =
            titlesByFlight.computeIfAbsent(each.ownEntity(), _ -> title(context, each));
        items.add(toItem(each, takeOffs, context.now(), title, restoring));
        reminderOf(context, each).ifPresent(items::add);
      }
    }
    return items;
  }

  /**
   * Returns whether a conflict is listed. It normally leaves the list when its overlap ends. The
   * period of an arrangement lasts longer, to allow for late aircraft, so a conflict that is
   * arranged or has news about an arrangement stays until that period ends.
   */
  private static boolean isListed(Conflict conflict, Instant now) {
    return conflict.overlapEnd().isAfter(now)
        || ((conflict.arranged() || hasArrangementNews(conflict))
            && Stream.of(conflict.arrangement(), conflict.proposal())
                .anyMatch(each -> each != null && !each.region().end().isBefore(now)));
  }

  /**
   * Returns the reminder to tell a pilot, which is a card once the flight is about to leave, and
   * sounds once it is airborne.
   */
  private static Optional<TodoItem> reminderOf(RuleContext context, Conflict conflict) {
    Arrangement arrangement = conflict.arrangement();
    if (arrangement == null || !conflict.arranged()) {
      return Optional.empty();
    }
    Optional<FlightViews.NoticeHeading> flight = ownFlight(context, conflict);
    String name = nameOf(flight, conflict);
    boolean canWait =
        !arrangement.pilotOverdue()
            && flight
                .filter(each ->
                    each.state() == NoticeStatus.ACCEPTED
                        && !TodoSection.isImminent(each.start(), context.now()))
                .isPresent();
    TodoItem reminder =
        TodoItem.of(
                ItemKind.ARRANGEMENT_FOR_PILOT,
                "arrangement:" + arrangement.id(),
                new PilotReminder(conflict.ownEntity(), name, arrangement),
                Sentence.of("pilot.tell.name", new TitleNames.Identifier(name)))
            .inSection(canWait ? TodoSection.LATER : TodoSection.ACT_NOW);
    return Optional.of(
        arrangement.pilotOverdue() ? reminder.withState(State.UNACCEPTED) : reminder);
  }

  /** Returns whether the conflicts are being rebuilt, so that the absence of one proves nothing. */
  static boolean isRestoring(RuleContext context) {
    try {
      return context.api().progress().isRestoringConflicts();
    } catch (RecordUnavailableException _) {
      // An evaluation is incomplete anyway while the record is closed.
      return false;
    }
  }

  /** Returns whether this party, rather than the other one, has to take the next step. */
  static boolean isForThisParty(Conflict conflict) {
    if (conflict.awaitsOurAgreement() || conflict.arranged()) {
      return conflict.awaitsOurAgreement();
    }
    return conflict.unresolvable()
        || conflict.offersMoveToThisParty()
        || (!conflict.toMove().equals(conflict.otherParty())
            && conflict.state() != ConflictState.UNABLE);
  }

  private static TodoItem toItem(
      Conflict conflict,
      Map<String, Instant> takeOffs,
      Instant now,
      Sentence title,
      boolean restoring) {
    ConflictDeadline deadline = ConflictDeadline.of(conflict, takeOffs, now);
    boolean asksForMove =
        !conflict.arranged()
            && !conflict.quiet()
            && (deadline.needsThisRoom() || conflict.offersMoveToThisParty());
    boolean due =
        (asksForMove || hasArrangementNews(conflict))
            && !(restoring && conflict.certainty() == Certainty.POSSIBLE);
    TodoSection section =
        deadline.urgency() != Urgency.DISTANT || conflict.awaitsOurAgreement()
            ? TodoSection.NEXT
            : TodoSection.LATER;
    return TodoItem.of(
            due ? ItemKind.CONFLICT : ItemKind.DISTANT_CONFLICT,
            ConflictNews.keyOf(conflict, deadline.steps(conflict, now)),
            conflict,
            title)
        .withTime(deadline.at(), deadline.milestone())
        .withStatement(conflict.conflictMessageIdForThisParty())
        .inSection(conflict.arranged() && !due ? TodoSection.ARRANGED : section);
  }

  private static boolean hasArrangementNews(Conflict conflict) {
    return !ConflictNews.ofArrangement(conflict).isEmpty();
  }

  private static Sentence title(RuleContext context, Conflict conflict) {
    return Sentence.of(
        "todo.conflict", new TitleNames.Identifier(nameOf(ownFlight(context, conflict), conflict)));
  }

  private static Optional<FlightViews.NoticeHeading> ownFlight(
      RuleContext context, Conflict conflict) {
    return IfRecordOpen.queryOrEmpty(
        () -> context.api().notices().noticeHeading(conflict.ownEntity()));
  }

  private static String nameOf(Optional<FlightViews.NoticeHeading> flight, Conflict conflict) {
    return flight.map(FlightViews.NoticeHeading::name).orElse(conflict.ownReference());
  }

  /**
   * Lets only one of each flight's conflicts sound. Its key lists the keys of all that need an
   * acknowledgement, so acknowledging it covers exactly those, and a later conflict sounds again.
   * The others remain in the list under their own ids, in silence.
   */
  static List<TodoItem> soundOnceForEachFlight(List<TodoItem> items) {
    List<TodoItem> result = new ArrayList<>();
    Map<String, List<TodoItem>> soundingByFlight = new LinkedHashMap<>();
    for (TodoItem item : items) {
      if (item.sounds() && item.subject() instanceof Conflict conflict) {
        soundingByFlight.computeIfAbsent(conflict.ownEntity(), _ -> new ArrayList<>()).add(item);
      } else {
        result.add(item);
      }
    }
    for (List<TodoItem> sounding : soundingByFlight.values()) {
      // Only the leading conflict is explained, and a pilot has to hear the news of an arrangement.
      // Otherwise the oldest leads, so that a pager is not called again when another one joins it.
      sounding.sort(
          Comparator.comparing(
                  (TodoItem item) -> !hasArrangementNews(item.subjectAs(Conflict.class)))
              .thenComparing(TodoItem::raised)
              .thenComparing(UrgencyOrder.MOST_URGENT_FIRST)
              .thenComparing(TodoItem::key));
      List<TodoItem> covered =
          sounding.subList(0, Math.min(sounding.size(), FormationCards.KEYS_MAX));
      TodoItem lead = sounding.getFirst();
      result.add(
          covered.size() == 1
              ? lead
              : lead.withKey(FormationCards.keyOf(covered)).withParts(covered));
      sounding.stream().skip(1).map(each -> each.withState(State.UNSEEN)).forEach(result::add);
    }
    return result;
  }

  /**
   * Moves the conflicts with the least time left to the section of the cards, if they sound or have
   * to be decided soon. Those that concern only the other room come last. A flight has at most one
   * card, which is the conflict that sounds.
   */
  static List<TodoItem> withMostPressingAsCards(List<TodoItem> items, Instant now) {
    Set<String> soundingFlights =
        items.stream()
            .filter(item -> item.isConflict() && item.sounds())
            .map(ConflictItems::flightOf)
            .collect(Collectors.toSet());
    Set<String> flightsWithCards = new HashSet<>();
    Set<String> cardKeys = new HashSet<>();
    List<TodoItem> candidates =
        items.stream()
            .filter(item ->
                item.isConflict()
                    && (soundingFlights.contains(flightOf(item))
                        ? item.sounds()
                        : item.section(now) == TodoSection.NEXT))
            .sorted(
                Comparator.comparing((TodoItem item) -> !concernsThisRoom(item))
                    .thenComparing(item -> timeLeft(item, now))
                    .thenComparing(item -> item.subjectAs(Conflict.class).nextMeeting(now).start()))
            .toList();
    for (TodoItem item : candidates) {
      if (cardKeys.size() < CARDS_MAX && flightsWithCards.add(flightOf(item))) {
        cardKeys.add(item.key());
      }
    }
    return items.stream()
        .map(item -> cardKeys.contains(item.key()) ? item.inSection(TodoSection.ACT_NOW) : item)
        .toList();
  }

  /** Returns zero for a late flight however late it is, because it may leave at any moment. */
  private static Duration timeLeft(TodoItem item, Instant now) {
    Duration left = Duration.between(now, Objects.requireNonNull(item.time()));
    return left.isNegative() ? Duration.ZERO : left;
  }

  private static boolean concernsThisRoom(TodoItem item) {
    return item.kind() == ItemKind.CONFLICT || isForThisParty(item.subjectAs(Conflict.class));
  }

  private static String flightOf(TodoItem item) {
    return item.subjectAs(Conflict.class).ownEntity();
  }
}
