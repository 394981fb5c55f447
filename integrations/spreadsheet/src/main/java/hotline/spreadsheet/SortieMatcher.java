package hotline.spreadsheet;

import static java.util.Objects.requireNonNull;

import hotline.airspace.typed.InputReader;
import hotline.api.view.NoticeStatus;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.spreadsheet.ListedSortie.Subject;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the messages or paths of one file to the declared flights, and decides what importing
 * each would do.
 *
 * <p>The messages are applied in the order of the file, so a delay or a cancellation can concern a
 * plan above it. Only the last message about a flight carries out anything, and it includes the
 * effects of the earlier ones. It is not ticked if an item that cannot be used may concern the same
 * flight, wherever that stands, because a thread of mails has the latest message first.
 */
final class SortieMatcher {
  /** A longer delay into the next day is more likely an attempt to advance the flight. */
  private static final Duration OVERNIGHT_DELAY_MAX = Duration.ofHours(12);

  /** A flight as it will be after the messages that have been applied so far. */
  private static final class Entry {
    final @Nullable DeclaredFlight flight;
    SortieIdentity identity;
    FlightRow row;
    ListedSortie.@Nullable Plan plan;
    @Nullable ListedSortie lastItem;
    boolean isCancelled;

    /** Whether the plan was filed for another time, and was matched because the two overlap. */
    boolean isRetimed;

    Entry(@Nullable DeclaredFlight flight, SortieIdentity identity, FlightRow row) {
      this.flight = flight;
      this.identity = identity;
      this.row = row;
      isCancelled = flight != null && flight.hasEnded();
    }
  }

  private final InputReader input;
  private final @Nullable Boolean newFlightsAreBroad;
  private final Map<String, List<DeclaredFlight>> flightsByLabel;

  /** The entries by their departure and destination. Flights that have ended come last. */
  private final Map<String, List<Entry>> entriesByLeg = new HashMap<>();

  SortieMatcher(
      List<DeclaredFlight> flights, InputReader input, @Nullable Boolean newFlightsAreBroad) {
    this.input = input;
    this.newFlightsAreBroad = newFlightsAreBroad;
    flightsByLabel = flights.stream().collect(Collectors.groupingBy(DeclaredFlight::label));
    for (DeclaredFlight each :
        flights.stream().sorted(Comparator.comparing(DeclaredFlight::hasEnded)).toList()) {
      FlightRow row = each.imported();
      if (row != null) {
        SortieIdentity.of(row).ifPresent(it -> entriesOn(it).add(new Entry(each, it, row)));
      }
    }
  }

  private List<Entry> entriesOn(SortieIdentity leg) {
    return entriesOn(leg.departure(), leg.destination());
  }

  private List<Entry> entriesOn(String departure, String destination) {
    return entriesByLeg.computeIfAbsent(departure + destination, _ -> new ArrayList<>());
  }

  List<RowDecision> decide(List<ListedSortie> items) {
    Map<Integer, Entry> entries = new HashMap<>();
    Map<Integer, Sentence> refusals = new HashMap<>();
    for (int i = 0; i < items.size(); i++) {
      try {
        if (items.get(i).faults().isEmpty()) {
          entries.put(i, apply(items.get(i)));
        }
      } catch (BadInput e) {
        refusals.put(i, e.sentence());
      }
    }
    Set<String> touched =
        entries.values().stream()
            .flatMap(each -> Optional.ofNullable(each.flight).stream())
            .map(DeclaredFlight::entity)
            .collect(Collectors.toSet());
    Map<String, String> unusedCells = findUnusedCells(items, entries.keySet());
    List<RowDecision> decisions = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      ListedSortie item = items.get(i);
      Entry entry = entries.get(i);
      String last = entry == null ? "" : requireNonNull(entry.lastItem).cell();
      if (entry != null && last.equals(item.cell())) {
        decisions.add(decide(item, entry, touched));
        Stream.of(item.label(), legOf(item))
            .flatMap(key -> Stream.ofNullable(unusedCells.get(key)))
            .findFirst()
            .ifPresent(
                cell -> decisions.getLast().warnings.add(Sentence.of("filed.contradicted", cell)));
        continue;
      }
      var decision = new RowDecision(item, null, null, null);
      decision.outcome = RowChange.UNCHANGED;
      Optional.ofNullable(refusals.get(i)).ifPresent(decision.faults::add);
      if (entry != null) {
        decision.notes.add(Sentence.of("filed.superseded", last));
      }
      decisions.add(decision);
    }
    return decisions;
  }

  /** Returns the items that were not applied, by the call sign or the leg that they may concern. */
  private static Map<String, String> findUnusedCells(
      List<ListedSortie> items, Set<Integer> applied) {
    Map<String, String> cells = new HashMap<>();
    for (int i = 0; i < items.size(); i++) {
      ListedSortie item = items.get(i);
      if (!applied.contains(i)) {
        item.concerns().forEach(label -> cells.putIfAbsent(label, item.cell()));
        if (item.subject() != null && !item.label().isEmpty()) {
          boolean isPlan = item.action() == ListedSortie.Action.DECLARE;
          cells.putIfAbsent(isPlan ? legOf(item) : item.label(), item.cell());
        }
      }
    }
    return cells;
  }

  private static String legOf(ListedSortie item) {
    Subject subject = requireNonNull(item.subject());
    return item.label()
        + " "
        + subject.departure()
        + " "
        + subject.day()
        + " "
        + subject.destination();
  }

  private Entry apply(ListedSortie item) {
    Subject subject = requireNonNull(item.subject());
    List<Entry> sameLeg =
        entriesOn(subject.departure(), subject.destination()).stream()
            .filter(each -> each.identity.label().equals(item.label()))
            .toList();
    Entry entry =
        switch (item.action()) {
          case DECLARE -> file(item, subject, sameLeg);
          case DELAY -> delay(subject, findOne(item, sameLeg, each -> !each.isCancelled));
          case CANCEL -> findOne(item, sameLeg, each -> isAt(each.identity, subject.time()));
        };
    entry.isCancelled = item.action() == ListedSortie.Action.CANCEL;
    entry.lastItem = item;
    return entry;
  }

  private static boolean isAt(SortieIdentity identity, @Nullable Duration time) {
    return time == null
        || identity.offBlocks().toLocalTime().toSecondOfDay() == time.toSeconds() % 86_400;
  }

  /** Returns the flight that a later message means. One that has ended counts if no other does. */
  private static Entry findOne(ListedSortie item, List<Entry> sameLeg, Predicate<Entry> condition) {
    Subject subject = requireNonNull(item.subject());
    List<Entry> matches =
        sameLeg.stream()
            .filter(each -> subject.day() == null || each.identity.isOn(subject.day()))
            .filter(condition)
            .toList();
    List<Entry> open = matches.stream().filter(each -> !each.isCancelled).toList();
    if (matches.isEmpty()) {
      throw new BadInput(
          "filed.no-match", item.label(), subject.departure(), subject.destination());
    }
    if (open.size() > 1) {
      throw new BadInput(
          "filed.several-matches", open.stream().limit(5).map(it -> it.identity.ref()).toList());
    }
    return (open.isEmpty() ? matches : open).getFirst();
  }

  private Entry file(ListedSortie item, Subject subject, List<Entry> sameLeg) {
    ListedSortie.Plan plan = requireNonNull(item.plan());
    LocalDateTime time =
        requireNonNull(subject.day()).atStartOfDay().plus(requireNonNull(subject.time()));
    var identity =
        new SortieIdentity(
            item.label(), subject.departure(), subject.destination(), time, Duration.ZERO);
    FlightRow row =
        FlightRow.ofSortie(
            identity.ref(), time.toLocalDate(), item.label(), plan.category(), plan.sortie());
    Entry entry =
        sameLeg.stream()
            .filter(it -> it.identity.filed().equals(time) || it.identity.offBlocks().equals(time))
            .findFirst()
            .orElse(null);
    if (entry != null) {
      // A plan that is imported again does not undo the delays of its flight.
      entry.identity = entry.isCancelled && entry.lastItem != null ? identity : entry.identity;
      entry.row = entry.identity.applyTo(row, Duration.between(time, entry.identity.offBlocks()));
    } else {
      entry =
          sameLeg.stream()
              .filter(it -> !it.isCancelled && it.lastItem == null && !item.label().isEmpty())
              .filter(it -> it.row.overlaps(row.start(), row.end()))
              .findFirst()
              .orElse(null);
      if (entry == null) {
        entry = new Entry(null, identity, row);
        entriesOn(identity).add(entry);
      }
      entry.isRetimed = entry.flight != null;
      entry.identity = identity;
      entry.row = row;
    }
    entry.plan = plan;
    return entry;
  }

  private Entry delay(Subject subject, Entry entry) {
    SortieIdentity before = entry.identity;
    LocalDateTime time =
        Objects.requireNonNullElse(subject.day(), before.filed().toLocalDate())
            .atStartOfDay()
            .plus(requireNonNull(subject.time()));
    if (time.isBefore(before.filed())) {
      time = time.plusDays(1);
      if (time.isAfter(before.offBlocks().plus(OVERNIGHT_DELAY_MAX))) {
        throw new BadInput("filed.not-later", before.ref());
      }
    }
    if (!time.isAfter(before.offBlocks())) {
      return entry; // This delay, or a longer one, has been imported already.
    }
    FlightRow row = entry.row;
    if (entry.plan == null && entry.flight != null && entry.flight.notice() != null) {
      if (entry.flight.sortie() == null) {
        throw new BadInput("filed.no-legs", entry.flight.reference());
      }
      // The flight keeps the route and the levels that it has now, also after a move.
      FlightRow current = entry.flight.current(input).orElseThrow();
      row = before.applyTo(current, Duration.between(current.start(), row.start()));
    }
    entry.identity = before.delayedTo(time);
    entry.row = entry.identity.applyTo(row, Duration.between(before.offBlocks(), time));
    return entry;
  }

  private RowDecision decide(ListedSortie item, Entry entry, Set<String> touched) {
    DeclaredFlight flight = entry.flight;
    FlightRow row = entry.row;
    var decision = new RowDecision(item, row, flight, newFlightsAreBroad);
    decision.outcome = RowChange.UNCHANGED;
    if (entry.isCancelled && (flight == null || flight.hasEnded())) {
      decision.notes.add(Sentence.of("filed.nothing-to-end"));
      return decision;
    }
    if (entry.plan != null && !entry.isCancelled) {
      decision.members = entry.plan.members();
      decision.notes.addAll(entry.plan.notes());
    }
    if (!entry.isCancelled && !entry.identity.delay().isZero()) {
      decision.notes.add(Sentence.of("filed.delayed", entry.identity.delay()));
    }
    boolean keepsRef = flight != null && flight.ref().equals(row.ref());
    if (flight != null
        && keepsRef
        && !entry.isCancelled
        && (entry.plan == null || decision.isUnchanged(row, flight, input))) {
      return decision;
    }
    if (flight != null && flight.queued()) {
      decision.faults.add(Sentence.of("notice.amendment-waits"));
    } else if (flight != null && entry.isCancelled) {
      decision.outcome = RowChange.CANCELLED;
      (hasBegun(flight) ? decision.warnings : decision.notes)
          .add(Sentence.of("import.ends", flight.reference(), flight.label()));
    } else if (!row.end().isAfter(Instant.ofEpochMilli(input.nowUs() / 1_000))) {
      decision.faults.add(Sentence.of("notice.over", row.end()));
    } else if (flight == null || flight.hasEnded()) {
      decision.outcome = RowChange.NEW;
      (flight == null
              ? findTwin(entry, touched).map(it -> Sentence.of("import.declared-already", it))
              : Optional.of(Sentence.of("spreadsheet.ended", flight.reference())))
          .ifPresent(decision.warnings::add);
    } else {
      amend(decision, entry, flight);
    }
    if (entry.plan != null && decision.declaresFlight()) {
      decision.warnings.addAll(entry.plan.warnings());
      if (entry.plan.mentionsBroad() && !decision.isBroad()) {
        decision.warnings.add(Sentence.of("filed.may-be-broad"));
      }
    }
    return decision;
  }

  private void amend(RowDecision decision, Entry entry, DeclaredFlight flight) {
    if (entry.plan == null && flight.movedSeconds() == 0 && !flight.amendedByHand()) {
      decision.outcome = RowChange.CHANGED;
      decision.notes.add(Sentence.of("import.amends", flight.reference(), flight.label()));
    } else if (entry.plan == null) {
      decision.outcome = RowChange.CHANGED;
      decision.warnings.add(Sentence.of("filed.replaces-times", flight.reference()));
    } else {
      decision.amend(flight, input);
      // A delay stores the moved levels as imported, so the plan could undo a move unnoticed.
      boolean wasDelayed =
          SortieIdentity.of(requireNonNull(flight.imported()))
              .filter(it -> !it.delay().isZero())
              .isPresent();
      if (entry.isRetimed || wasDelayed) {
        decision.warnings.add(Sentence.of("filed.replaces-times", flight.reference()));
      }
    }
    if (hasBegun(flight)) {
      decision.warnings.add(Sentence.of("filed.has-begun", flight.reference()));
    }
  }

  private static boolean hasBegun(DeclaredFlight flight) {
    return flight.notice() != null && flight.notice().state() != NoticeStatus.ACCEPTED;
  }

  /**
   * Returns the reference of a flight that a new one may repeat. It has the same call sign at the
   * same time, or comes from the same GPX path on the same day.
   */
  private Optional<String> findTwin(Entry entry, Set<String> touched) {
    FlightRow row = entry.row;
    boolean isGpx = entry.identity.departure().equals(ListedSortie.GPX_DEPARTURE);
    return entriesOn(entry.identity).stream()
        .filter(each -> !each.isCancelled && !each.row.ref().equals(row.ref()))
        .filter(each ->
            each.row.overlaps(row.start(), row.end())
                ? isGpx || each.row.label().equals(row.label())
                : isGpx && each.row.date().equals(row.date()))
        .map(each -> each.flight == null ? each.row.ref() : each.flight.reference())
        .findFirst()
        .or(() ->
            flightsByLabel.getOrDefault(row.label(), List.of()).stream()
                .filter(each -> !row.label().isEmpty() && !touched.contains(each.entity()))
                .filter(each ->
                    each.current(input)
                        .filter(it -> it.overlaps(row.start(), row.end()))
                        .isPresent())
                .map(DeclaredFlight::reference)
                .findFirst());
  }
}
