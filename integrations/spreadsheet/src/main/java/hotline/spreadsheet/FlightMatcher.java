package hotline.spreadsheet;

import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the rows of a sheet to declared flights, and decides what importing each row would do.
 * Each row and each flight is matched at most once.
 *
 * <p>Rows are matched first by content, so that renumbering a sheet changes nothing. The remaining
 * rows are matched by date and ref (the sheet's own identifier of a flight) or, if they have no
 * ref, by date and call sign. Cancellations come last, so that the cancellation of one leg does not
 * take the flight of its rotation. An instance compares one sheet.
 */
final class FlightMatcher {
  private final List<DeclaredFlight> flights;
  private final InputReader input;
  private final Instant now;
  private final @Nullable Boolean newFlightsAreBroad;
  private final Map<String, List<DeclaredFlight>> index = new HashMap<>();
  private final Map<Integer, DeclaredFlight> flightByRow = new HashMap<>();
  private final Set<String> pairedEntities = new HashSet<>();

  private final Function<NoticeRequest.Route, EnteredFlight> sorties;

  FlightMatcher(SpreadsheetReview.Environment line, @Nullable Boolean newFlightsAreBroad) {
    this.newFlightsAreBroad = newFlightsAreBroad;
    flights =
        line.flights().stream().sorted(Comparator.comparing(DeclaredFlight::hasEnded)).toList();
    input = line.input();
    sorties = line.sorties();
    now = Instant.ofEpochMilli(input.nowUs() / 1_000);
    for (DeclaredFlight each : this.flights) {
      addToIndex("ref " + each.date() + each.ref(), each);
      addToIndex("ref " + each.date() + each.reference(), each);
      addToIndex(labelKey(each.date(), each.label()), each);
      if (each.imported() != null) {
        addToIndex("content " + each.imported().content(), each);
      }
    }
  }

  private static String labelKey(@Nullable LocalDate date, String label) {
    return "label " + date + FlightRow.comparable(label);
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
            .ifPresent(flight -> pair(row, flight));
      }
    }
  }

  private void pair(RowReader row, DeclaredFlight flight) {
    if (!flightByRow.containsKey(row.row.number()) && pairedEntities.add(flight.entity())) {
      flightByRow.put(row.row.number(), flight);
    }
  }

  /**
   * Returns a decision for each row, followed by one for each missing flight.
   *
   * @param continued the flights that rotations continue, by the numbers of their rows
   */
  List<RowDecision> decide(List<RowReader> all, Map<Integer, DeclaredFlight> continued) {
    List<RowReader> rows = all.stream().filter(row -> !row.cancelled).toList();
    List<RowReader> cancellations = all.stream().filter(row -> row.cancelled).toList();
    Function<RowReader, String> byContent = row -> "content " + row.content;
    Function<RowReader, String> byRef = row -> "ref " + row.date + row.ref;
    Function<RowReader, String> byLabel = row -> labelKey(row.date, row.label);
    Function<RowReader, Predicate<DeclaredFlight>> hasLabel =
        row -> flight -> !flight.hasEnded() && flight.label().equals(row.label);
    pairRows(rows, byContent, row -> flight -> !flight.hasEnded() && flight.ref().equals(row.ref));
    pairRows(rows, byContent, _ -> flight -> !flight.hasEnded());
    pairRows(rows, byLabel, row -> flight -> flight.equals(continued.get(row.row.number())));
    pairRows(rows, byRef, hasLabel);
    pairRows(cancellations, byRef, hasLabel);
    pairRows(rows, byContent, _ -> _ -> true);
    pairRows(rows, byRef, row -> flight -> !sharesOnlyItsRef(row, flight));
    pairRows(cancellations, byRef, _ -> _ -> true);
    pairRows(rows, byLabel, row -> flight -> isSameLeg(row, flight) && hasSamePoints(row, flight));
    pairRows(cancellations, byLabel, row -> flight -> cancels(row, flight, /* exactly= */ true));
    pairRows(rows, byLabel, row -> flight -> isSameLeg(row, flight));
    pairRows(cancellations, byLabel, row -> flight -> cancels(row, flight, /* exactly= */ false));

    Set<String> ofInvalidRows = findFlightsOfInvalidRows(all);
    Set<String> listed = new HashSet<>(ofInvalidRows);
    rows.stream()
        .flatMap(row -> Stream.ofNullable(flightByRow.get(row.row.number())))
        .forEach(each -> listed.add(each.entity()));
    var revised =
        new RevisedSheet(
            rows, flights.stream().filter(each -> listed.contains(each.entity())).toList());

    List<RowDecision> decisions = new ArrayList<>();
    for (RowReader row : all) {
      RowDecision decision = decide(row, flightByRow.get(row.row.number()));
      decision.sheet = revised.idFor(decision.flight);
      decisions.add(decision);
    }
    warnOfLostLegs(all, decisions);
    for (DeclaredFlight each : flights) {
      if (each.notice() != null
          && each.notice().end().isAfter(now)
          && !ofInvalidRows.contains(each.entity())
          && !pairedEntities.contains(each.entity())
          && revised.shouldList(each)) {
        decisions.add(new RowDecision(each));
      }
    }
    return decisions;
  }

  /**
   * Returns whether a cancellation without a ref means a flight that has its call sign. It does if
   * it gives a time of that flight, or gives none and the call sign has no other flight.
   */
  private boolean cancels(RowReader row, DeclaredFlight flight, boolean exactly) {
    Instant start = row.cells.start;
    if (!row.ref.isEmpty() || row.label.isEmpty() || !row.faults.isEmpty() || flight.hasEnded()) {
      return false;
    }
    if (start == null) {
      return index.getOrDefault(labelKey(row.date, row.label), List.of()).stream()
              .filter(each -> !each.hasEnded())
              .count()
          == 1;
    }
    return Stream.concat(Stream.ofNullable(flight.imported()), flight.current(input).stream())
        .anyMatch(each -> exactly ? each.start().equals(start) : each.overlaps(start, start));
  }

  /**
   * Warns if a row would take legs from a declared rotation that the sheet does not cancel. The new
   * flights of that call sign get the warning too, because they may be those legs.
   */
  private static void warnOfLostLegs(List<RowReader> rows, List<RowDecision> decisions) {
    Map<String, Long> cancelled = new HashMap<>();
    Map<String, Sentence> warnings = new HashMap<>();
    rows.stream()
        .filter(row -> row.cancelled)
        .forEach(row -> cancelled.merge(labelKey(row.date, row.label), 1L, Long::sum));
    for (int i = 0; i < rows.size(); i++) {
      RowReader row = rows.get(i);
      RowDecision decision = decisions.get(i);
      DeclaredFlight flight = decision.flight;
      FlightRow before = flight == null ? null : flight.imported();
      // A row with the text of a sortie, or a cancellation without a place, means the whole flight.
      boolean isByLegs =
          row.cancelled
              ? row.cells.has("from") || row.cells.has("from-latitude")
              : row.legs.stream().allMatch(leg -> leg.flight != null && leg.flight.isPlainRoute());
      if (flight != null
          && before != null
          && isByLegs
          && decision.change() != RowChange.UNCHANGED) {
        String key = labelKey(row.date, row.label);
        long lost =
            before.legCount()
                - (row.cancelled ? 0 : row.legs.size())
                - cancelled.getOrDefault(key, 0L);
        if (lost > 0) {
          Sentence warning = Sentence.of("spreadsheet.legs-lost", flight.reference(), lost);
          decision.warnings.add(warning);
          warnings.put(key, warning);
        }
      }
    }
    for (int i = 0; i < rows.size(); i++) {
      if (decisions.get(i).change() == RowChange.NEW) {
        Optional.ofNullable(warnings.get(labelKey(rows.get(i).date, rows.get(i).label)))
            .ifPresent(decisions.get(i).warnings::add);
      }
    }
  }

  private static boolean hasSamePoints(RowReader row, DeclaredFlight flight) {
    FlightRow before = flight.imported();
    return row.flight != null && before != null && row.flight.points().equals(before.points());
  }

  /** Returns whether a row becomes the declared sortie once the node has supplied its defaults. */
  private boolean isBuiltAs(FlightRow row, DeclaredFlight flight) {
    EnteredFlight declared = flight.sortie();
    return declared != null
        && !flight.queued()
        && row.route()
        && row.radius().isEmpty()
        && Typed.of(() -> sorties.apply(row.toRoute()))
            .asOptional()
            .map(built ->
                FlightRow.ofSortie("", row.date(), row.label(), row.category(), built).content())
            .equals(flight.current(input).map(FlightRow::content));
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
  static void refuseDuplicates(List<RowReader> rows, Rotations rotations) {
    Map<String, RowReader> seen = new HashMap<>();
    for (RowReader row : rows) {
      if (row.cancelled && (row.ref + row.label).isEmpty()) {
        row.faults.add(row.cells.at("label", Sentence.of("spreadsheet.cancel-unnamed")));
      }
      String content = row.flight == null ? "row " + row.row.number() : row.content;
      RowReader first = seen.putIfAbsent(row.ref.isEmpty() ? content : row.date + row.ref, row);
      if (first != null && row.date != null && !rotations.mayShareRef(first, row)) {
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
        && (decision.isUnchanged(row, flight, input) || isBuiltAs(row, flight))) {
      decision.outcome = RowChange.UNCHANGED;
      if (row.isPlainRoute() && flight.lacksClimb(input)) {
        decision.warnings.add(Sentence.of("spreadsheet.no-climb", flight.reference()));
      }
    } else if (flight != null && flight.queued()) {
      decision.faults.add(Sentence.of("notice.amendment-waits"));
    } else if (source.cancelled) {
      decision.outcome = RowChange.UNCHANGED;
      if (flight != null && flight.notice() != null) {
        decision.outcome = RowChange.CANCELLED;
        boolean isDoubtful =
            flight.notice().state() != NoticeStatus.ACCEPTED
                || (!source.label.isEmpty() && !source.label.equals(flight.label()))
                || (source.ref.isEmpty()
                    && (flight.imported() == null
                        || !cancels(source, flight, /* exactly= */ true)));
        (isDoubtful ? decision.warnings : decision.notes)
            .add(Sentence.of("import.ends", flight.reference(), flight.label()));
      } else if (findUnpairedFlights(labelKey(source.date, source.label)).stream()
          .anyMatch(each -> !each.hasEnded() && !source.label.isEmpty())) {
        decision.warnings.add(Sentence.of("spreadsheet.cancel-which"));
      } else {
        decision.notes.add(Sentence.of("spreadsheet.cancels-nothing"));
      }
    } else if (row != null && !row.end().isAfter(now)) {
      decision.faults.add(
          Sentence.join(
              ": ", List.of(source.address("end"), Sentence.of("notice.over", row.end()))));
    } else if (row != null && flight == null) {
      findUnpairedFlights(labelKey(row.date(), row.label())).stream()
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
