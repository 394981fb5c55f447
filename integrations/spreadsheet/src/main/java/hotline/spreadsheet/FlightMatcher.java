package hotline.spreadsheet;

import hotline.airspace.typed.InputReader;
import hotline.api.view.NoticeStatus;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.text.Sentence;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Matches the rows of a sheet to declared flights, and decides what importing each row would do.
 * Each row and each flight is matched at most once.
 *
 * <p>Rows are matched first by content, so that renumbering a sheet changes nothing. The remaining
 * rows are matched by date and ref (the sheet's own identifier of a flight) or, if they have no
 * ref, by date and call sign. An instance compares one sheet.
 */
final class FlightMatcher {
  private final List<DeclaredFlight> flights;
  private final InputReader input;
  private final Instant now;
  private final @Nullable Boolean newFlightsAreBroad;
  private final Map<String, List<DeclaredFlight>> index = new HashMap<>();
  private final Map<Integer, DeclaredFlight> flightByRow = new HashMap<>();
  private final Set<String> pairedEntities = new HashSet<>();

  FlightMatcher(
      List<DeclaredFlight> flights, InputReader input, @Nullable Boolean newFlightsAreBroad) {
    this.newFlightsAreBroad = newFlightsAreBroad;
    this.flights = flights.stream().sorted(Comparator.comparing(DeclaredFlight::hasEnded)).toList();
    this.input = input;
    now = Instant.ofEpochMilli(input.nowUs() / 1_000);
    for (DeclaredFlight each : this.flights) {
      addToIndex("ref " + each.date() + each.ref(), each);
      addToIndex("ref " + each.date() + each.reference(), each);
      addToIndex("label " + each.date() + each.label(), each);
      if (each.imported() != null) {
        addToIndex("content " + each.imported().content(), each);
      }
    }
  }

  private void addToIndex(String key, DeclaredFlight flight) {
    index.computeIfAbsent(key, _ -> new ArrayList<>()).add(flight);
  }

  private List<DeclaredFlight> findUnpairedFlights(String key) {
    return index.getOrDefault(key, List.of()).stream()
        .filter(each -> !pairedEntities.contains(each.entity()))
        .toList();
  }

  private void pairRows(
      List<RowReader> rows,
      Function<RowReader, String> key,
      Function<RowReader, Predicate<DeclaredFlight>> condition) {
    for (RowReader row : rows) {
      if (!flightByRow.containsKey(row.row.number())) {
        findUnpairedFlights(key.apply(row)).stream()
            .filter(condition.apply(row))
            .findFirst()
            .ifPresent(flight -> {
              flightByRow.put(row.row.number(), flight);
              pairedEntities.add(flight.entity());
            });
      }
    }
  }

  List<RowDecision> decide(List<RowReader> rows) {
    Function<RowReader, String> byContent = row -> "content " + row.content;
    Function<RowReader, String> byRef = row -> "ref " + row.date + row.ref;
    pairRows(rows, byContent, row -> flight -> !flight.hasEnded() && flight.ref().equals(row.ref));
    pairRows(rows, byContent, _ -> flight -> !flight.hasEnded());
    pairRows(rows, byRef, row -> flight -> !flight.hasEnded() && flight.label().equals(row.label));
    pairRows(rows, byContent, _ -> _ -> true);
    pairRows(rows, byRef, row -> flight -> !sharesOnlyItsRef(row, flight));
    pairRows(rows, row -> "label " + row.date + row.label, row -> flight -> isSameLeg(row, flight));
    List<RowDecision> decisions = new ArrayList<>();
    Set<LocalDate> dates = new HashSet<>();

    for (RowReader row : rows) {
      decisions.add(decide(row, flightByRow.get(row.row.number())));
      if (row.date != null) {
        dates.add(row.date);
      }
    }
    Set<String> ofInvalidRows = findFlightsOfInvalidRows(rows);
    for (DeclaredFlight each : flights) {
      if (each.imported() != null
          && SortieIdentity.of(each.imported()).isEmpty()
          && each.notice() != null
          && each.notice().end().isAfter(now)
          && dates.contains(each.date())
          && !ofInvalidRows.contains(each.entity())
          && !pairedEntities.contains(each.entity())) {
        decisions.add(new RowDecision(each));
      }
    }
    return decisions;
  }

  /**
   * Returns the flights that are not missing, because a row with an error still describes them. It
   * has their ref or, if it has none, their call sign. Each such row accounts for only one flight.
   */
  private Set<String> findFlightsOfInvalidRows(List<RowReader> rows) {
    Set<String> entities = new HashSet<>();
    for (RowReader row : rows) {
      if (row.faults.isEmpty()
          || flightByRow.containsKey(row.row.number())
          || (row.ref + row.label).isEmpty()) {
        continue;
      }
      flights.stream()
          .filter(each -> !each.hasEnded() && (row.date == null || row.date.equals(each.date())))
          .filter(
              each -> !pairedEntities.contains(each.entity()) && !entities.contains(each.entity()))
          .filter(each ->
              row.ref.isEmpty() ? row.label.equals(each.label()) : row.ref.equals(each.ref()))
          .max(
              Comparator.comparing(each ->
                  each.imported() != null && each.imported().start().equals(row.cells.start)))
          .ifPresent(each -> entities.add(each.entity()));
    }
    return entities;
  }

  /**
   * Returns whether a row differs in both call sign and location from a flight with the same ref.
   * Two sheets can use the same refs, and a row of one must not replace a flight of the other.
   */
  private static boolean sharesOnlyItsRef(RowReader row, DeclaredFlight flight) {
    FlightRow before = flight.imported();
    return row.flight != null
        && before != null
        && !row.label.equals(flight.label())
        && !row.flight.points().equals(before.points());
  }

  /**
   * Returns whether a row without a ref describes an imported flight that has the same call sign.
   * This is assumed if the flight has not ended and their times overlap.
   */
  private static boolean isSameLeg(RowReader row, DeclaredFlight flight) {
    FlightRow before = flight.imported();
    return row.ref.isEmpty()
        && !row.label.isEmpty()
        && !flight.hasEnded()
        && before != null
        && row.flight != null
        && row.flight.overlaps(before.start(), before.end());
  }

  /** Adds an error or a warning to rows that describe the same flight. */
  static void refuseDuplicates(List<RowReader> rows) {
    Map<String, RowReader> seen = new HashMap<>();
    for (RowReader row : rows) {
      if (row.ref.isEmpty() && row.cancelled) {
        row.faults.add(
            Sentence.join(
                ": ", List.of(row.address("ref"), Sentence.of("spreadsheet.missing", "ref"))));
      }
      String content = row.flight == null ? "row " + row.row.number() : row.content;
      RowReader first = seen.putIfAbsent(row.ref.isEmpty() ? content : row.date + row.ref, row);
      if (first != null && row.date != null) {
        Sentence fault =
            Sentence.of("spreadsheet.duplicate", first.address("ref"), row.address("ref"));
        row.faults.add(fault);
        if (first.faults.isEmpty()) {
          first.faults.add(fault);
        }
      } else if (row.flight != null && !row.ref.isEmpty()) {
        RowReader identicalRow = seen.putIfAbsent(content, row);
        if (identicalRow != null) {
          row.warnings.add(Sentence.of("import.declared-already", identicalRow.address("ref")));
        }
      }
    }
  }

  private RowDecision decide(RowReader source, @Nullable DeclaredFlight flight) {
    RowDecision decision = new RowDecision(source, flight, newFlightsAreBroad);
    FlightRow row = source.flight;
    boolean hasMovedPoint =
        flight != null
            && row != null
            && source.usesOwnPoints
            && !flight.amendedByHand()
            && row.points()
                .equals(Optional.ofNullable(flight.imported()).map(FlightRow::points).orElse(null))
            && !flight.liesAt(row, input);
    if (hasMovedPoint) {
      decision.warnings.add(Sentence.of("spreadsheet.point-moved"));
    }
    if (flight != null
        && row != null
        && !hasMovedPoint
        && (!source.disclosure.saysBroad() || flight.isBroad())
        && decision.isUnchanged(row, flight, input)) {
      decision.outcome = RowChange.UNCHANGED;
    } else if (flight != null && flight.queued()) {
      decision.faults.add(Sentence.of("notice.amendment-waits"));
    } else if (source.cancelled) {
      decision.outcome = RowChange.UNCHANGED;
      if (flight != null && flight.notice() != null) {
        decision.outcome = RowChange.CANCELLED;
        boolean isDoubtful =
            flight.notice().state() != NoticeStatus.ACCEPTED
                || (!source.label.isEmpty() && !source.label.equals(flight.label()));
        (isDoubtful ? decision.warnings : decision.notes)
            .add(Sentence.of("import.ends", flight.reference(), flight.label()));
      }
    } else if (row != null && !row.end().isAfter(now)) {
      decision.faults.add(
          Sentence.join(
              ": ", List.of(source.address("end"), Sentence.of("notice.over", row.end()))));
    } else if (row != null && flight == null) {
      findUnpairedFlights("label " + row.date() + row.label()).stream()
          .filter(each -> !row.label().isEmpty() && !each.hasEnded())
          .filter(each ->
              row.ref().isEmpty()
                  || each.notice() == null
                  || row.overlaps(each.notice().start(), each.notice().end()))
          .limit(1)
          .forEach(each ->
              decision.warnings.add(Sentence.of("import.declared-already", each.reference())));
    } else if (flight != null && flight.hasEnded()) {
      decision.warnings.add(Sentence.of("spreadsheet.ended", flight.reference()));
    } else if (flight != null) {
      decision.amend(flight, input);
    }
    return decision;
  }
}
