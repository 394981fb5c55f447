package hotline.spreadsheet;

import hotline.airspace.typed.InputReader;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.api.view.SpreadsheetViews;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.text.BadInput;
import hotline.text.Sentence;
import hotline.text.Words;
import java.time.Duration;
import java.time.LocalDate;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins the legs of a sheet into rotations. A rotation consists of the rows of one call sign and
 * date, each of which takes off where the previous one has landed.
 *
 * <p>An import never merges flights that are declared already, because it would have to end one
 * whose aircraft may be flying. A rotation is therefore divided wherever another of its flights
 * begins. This class is thread-safe.
 */
final class Rotations {
  /**
   * The flights of a sheet, in the order of their first rows.
   *
   * @param declared the flight that a rotation continues, by the number of its first row
   * @param question whether the rows begin and end on the ground, if that must still be asked
   */
  record Result(
      List<RowReader> rows,
      Map<Integer, DeclaredFlight> declared,
      Optional<ImportQuestion> question) {}

  private static final String GROUND = "ground";

  /** A leg whose time differs from that of a flight by more than this is another flight. */
  private static final Duration SHIFT_MAX = Duration.ofHours(3);

  private final List<RowReader> rows;
  private final String ends;

  /** The legs of each call sign and date, in the order of flight. */
  private final Map<String, List<RowLeg>> legsByAircraft = new LinkedHashMap<>();

  /** The rows that take off after a stop, and so continue a rotation. */
  private final Set<RowReader> continuing = new HashSet<>();

  /** The rows that are not known to begin and end on the ground, but may. */
  private final Set<RowReader> undecided = new HashSet<>();

  /** The rotations that have been built, by their first and last row, for the next review. */
  private final Map<List<RowReader>, List<RowReader>> built = new ConcurrentHashMap<>();

  Rotations(List<RowReader> rows, Answers answers, InputReader input) {
    this.rows = rows;
    ends = Words.fold(answers.peek(SpreadsheetViews.ENDS_SETTING));
    boolean joins = !answers.peek(SpreadsheetViews.LEGS_SETTING).equalsIgnoreCase("separate");
    answers.markUsed(SpreadsheetViews.ENDS_SETTING);
    answers.markUsed(SpreadsheetViews.LEGS_SETTING);
    rows.stream()
        .flatMap(row -> RowLeg.of(row, input).stream())
        .sorted(Comparator.comparing(leg -> leg.flight().start()))
        .forEachOrdered(leg ->
            legsByAircraft.computeIfAbsent(keyOf(leg.source()), _ -> new ArrayList<>()).add(leg));

    for (List<RowLeg> legs : legsByAircraft.values()) {
      for (int i = 0; i < legs.size(); i++) {
        RowLeg leg = legs.get(i);
        if (leg.mayBeOnGround() && !(leg.leavesAirfield() && leg.reachesAirfield())) {
          undecided.add(leg.source());
        }
        if (i == 0 || !leg.follows(legs.get(i - 1))) {
          continue;
        }
        RowLeg previous = legs.get(i - 1);
        if (leg.leavesAirfield() || ends.equals(GROUND)) {
          if (joins) {
            continuing.add(leg.source());
          }
        } else if (leg.flight().start().isAfter(previous.flight().end())) {
          undecided.addAll(List.of(previous.source(), leg.source()));
        }
      }
    }
  }

  private static String keyOf(RowReader row) {
    return row.label.isEmpty() ? "row " + row.row.number() : keyOf(row.date, row.label);
  }

  private static String keyOf(@Nullable LocalDate date, String label) {
    return date + " " + FlightRow.comparable(label);
  }

  /** Returns whether two rows have one call sign, and the later one continues a rotation. */
  boolean mayShareRef(RowReader one, RowReader other) {
    return keyOf(one).equals(keyOf(other))
        && (continuing.contains(one) || continuing.contains(other));
  }

  /** Returns the flights of the sheet, given those that the party has declared. */
  Result join(SpreadsheetReview.Environment line) {
    Map<String, List<DeclaredFlight>> flights =
        line.flights().stream().collect(Collectors.groupingBy(it -> keyOf(it.date(), it.label())));
    Map<String, List<RowReader>> unread =
        rows.stream()
            .filter(row -> !row.faults.isEmpty())
            .collect(Collectors.groupingBy(Rotations::keyOf));
    Map<Integer, RowReader> result = new HashMap<>();
    rows.forEach(row -> result.put(row.row.number(), row));
    Map<Integer, DeclaredFlight> declared = new HashMap<>();
    Sentence question = Answers.questionFor(SpreadsheetViews.ENDS_SETTING);
    boolean asks = false;

    for (var aircraft : legsByAircraft.entrySet()) {
      List<DeclaredFlight> own = flights.getOrDefault(aircraft.getKey(), List.of());
      List<RowLeg> legs =
          aircraft.getValue().stream().filter(leg -> leg.source().faults.isEmpty()).toList();
      Optional<RowReader> gap =
          Stream.of(aircraft.getKey(), keyOf(null, aircraft.getValue().getFirst().flight().label()))
              .flatMap(key -> unread.getOrDefault(key, List.of()).stream())
              .filter(row -> legs.stream().anyMatch(leg -> adjoins(row, leg.source())))
              .findFirst();
      for (List<RowLeg> rotation : divide(legs, own, declared, line.input())) {
        rotation.forEach(leg -> result.remove(leg.source().row.number()));
        boolean waits =
            ends.isEmpty()
                && rotation.stream().anyMatch(leg -> undecided.contains(leg.source()))
                && !isDeclared(rotation, own, line);
        asks |= waits;
        for (RowReader each : build(rotation, line)) {
          RowReader row = waits || gap.isPresent() ? new RowReader(List.of(each)) : each;
          if (waits) {
            row.faults.add(row.cells.at("from", question));
          }
          gap.ifPresent(
              it -> row.warnings.add(Sentence.of("spreadsheet.leg-unread", it.row.number())));
          result.put(row.row.number(), row);
        }
      }
    }
    return new Result(
        result.values().stream().sorted(Comparator.comparingInt(it -> it.row.number())).toList(),
        declared,
        asks
            ? Optional.of(
                new ImportQuestion(
                    SpreadsheetViews.ENDS_SETTING, question, SpreadsheetViews.ENDS_CHOICES))
            : Optional.empty());
  }

  /** Returns whether a row with an error names the start or the end of a leg as its other end. */
  private static boolean adjoins(RowReader faulty, RowReader leg) {
    return Stream.of(List.of("from", "to"), List.of("to", "from"))
        .anyMatch(fields -> {
          var one = faulty.cells.cell(fields.getFirst());
          var other = leg.cells.cell(fields.getLast());
          return one != null && other != null && one.text().equalsIgnoreCase(other.text());
        });
  }

  /** Returns whether the rows describe a flight that is declared, as those of an export do. */
  private boolean isDeclared(
      List<RowLeg> rotation, List<DeclaredFlight> flights, SpreadsheetReview.Environment line) {
    String content = build(rotation, line).getFirst().content;
    return flights.stream()
        .filter(each -> !each.hasEnded())
        .flatMap(it ->
            Stream.concat(Stream.ofNullable(it.imported()), it.current(line.input()).stream()))
        .anyMatch(row -> row.content().equals(content));
  }

  /**
   * Divides the legs of one call sign into rotations.
   *
   * @param declared receives the flight that each rotation continues
   */
  private List<List<RowLeg>> divide(
      List<RowLeg> legs,
      List<DeclaredFlight> flights,
      Map<Integer, DeclaredFlight> declared,
      InputReader input) {
    List<List<RowLeg>> chains = new ArrayList<>();
    for (int i = 0; i < legs.size(); i++) {
      RowLeg leg = legs.get(i);
      if (i == 0 || !continuing.contains(leg.source()) || !leg.follows(legs.get(i - 1))) {
        chains.add(new ArrayList<>());
      }
      chains.getLast().add(leg);
    }

    List<List<RowLeg>> rotations = new ArrayList<>();
    for (List<RowLeg> chain : chains) {
      Map<Integer, DeclaredFlight> flightByLeg = new HashMap<>();
      Set<Integer> cuts = new HashSet<>();
      if (chain.size() > 1) {
        flights.forEach(each -> locate(each, chain, input, flightByLeg, cuts));
        locateOvertaken(flights, chain, flightByLeg);
      }
      flightByLeg.keySet().stream().sorted().skip(1).forEach(cuts::add);
      for (int i = 0; i < chain.size(); i++) {
        if (i == 0 || cuts.contains(i)) {
          rotations.add(new ArrayList<>());
        }
        rotations.getLast().add(chain.get(i));
        DeclaredFlight flight = flightByLeg.get(i);
        if (flight != null && flight.imported() != null && !flight.hasEnded()) {
          declared.put(rotations.getLast().getFirst().source().row.number(), flight);
        }
      }
    }
    return rotations;
  }

  /** Finds the leg with which a flight begins. One that is over also takes no later leg. */
  private static void locate(
      DeclaredFlight flight,
      List<RowLeg> chain,
      InputReader input,
      Map<Integer, DeclaredFlight> flightByLeg,
      Set<Integer> cuts) {
    // A flight that was entered by hand counts only if an export has given a row its reference.
    boolean isListed = chain.stream().anyMatch(leg -> leg.flight().ref().equals(flight.ref()));
    FlightRow row = isListed ? flight.current(input).orElse(flight.imported()) : flight.imported();
    if (row == null
        || !row.route()
        || !row.overlaps(chain.getFirst().flight().start(), chain.getLast().flight().end())
        || (flight.hasEnded() && row.end().toEpochMilli() > input.nowUs() / 1_000)) {
      return;
    }
    var origin = row.findPath(input).stream().findFirst();
    Comparator<Integer> byDistance =
        Comparator.comparing(
                (Integer i) -> !origin.equals(Optional.of(chain.get(i).path().getFirst())))
            .thenComparing(i -> Duration.between(row.start(), chain.get(i).flight().start()).abs());
    IntStream.range(0, chain.size())
        .boxed()
        .filter(i -> !flightByLeg.containsKey(i))
        .filter(i ->
            origin.equals(Optional.of(chain.get(i).path().getFirst()))
                || row.overlaps(chain.get(i).flight().start(), chain.get(i).flight().end()))
        .min(byDistance)
        .ifPresent(i -> flightByLeg.put(i, flight));
    if (flight.hasEnded()) {
      IntStream.range(0, chain.size())
          .filter(i -> !chain.get(i).flight().start().isBefore(row.end()))
          .findFirst()
          .ifPresent(cuts::add);
    }
  }

  /** Finds the legs of flights that a revision has moved out of the rotation's whole period. */
  private static void locateOvertaken(
      List<DeclaredFlight> flights, List<RowLeg> chain, Map<Integer, DeclaredFlight> flightByLeg) {
    boolean isRowByRow =
        flightByLeg.values().stream()
            .flatMap(it -> Stream.ofNullable(it.imported()))
            .anyMatch(row -> row.legCount() == 1);
    for (DeclaredFlight each : flights) {
      FlightRow row = each.imported();
      if (isRowByRow && row != null && !each.hasEnded() && !flightByLeg.containsValue(each)) {
        IntStream.range(0, chain.size())
            .filter(i ->
                !flightByLeg.containsKey(i) && chain.get(i).flight().points().equals(row.points()))
            .filter(i ->
                Duration.between(row.start(), chain.get(i).flight().start())
                        .abs()
                        .compareTo(SHIFT_MAX)
                    <= 0)
            .findFirst()
            .ifPresent(i -> flightByLeg.put(i, each));
      }
    }
  }

  /** Returns the one row of a rotation or, if the node refuses that, a row for each leg. */
  private List<RowReader> build(List<RowLeg> legs, SpreadsheetReview.Environment line) {
    RowLeg first = legs.getFirst();
    if (legs.size() == 1
        && (!ends.equals(GROUND) || (first.leavesAirfield() && first.reachesAirfield()))) {
      return List.of(first.source());
    }
    List<RowReader> key = List.of(first.source(), legs.getLast().source());
    List<RowReader> known = built.get(key);
    if (known == null) {
      known = read(legs, line);
      built.put(key, known);
    }
    return known;
  }

  private List<RowReader> read(List<RowLeg> legs, SpreadsheetReview.Environment line) {
    RowReader row = new RowReader(legs.stream().map(RowLeg::source).toList());
    FlightRow first = legs.getFirst().flight();
    String text = RowLeg.join(legs, ends.equals(GROUND)).write();
    try {
      EnteredFlight sortie =
          line.sorties()
              .apply(
                  new NoticeRequest.Route(
                      List.of(text), null, null, null, first.start().toString(), null, null));
      row.setFlight(
          FlightRow.ofSortie(row.ref, first.date(), row.label, first.category(), sortie)
              .withText(text));
      row.warnings.addAll(NominalBand.warnOfLegsBelowTheirBase(sortie, line.input()));
      row.notes.add(Objects.requireNonNull(sortie.sortie()).readBack());
      if (legs.size() > 1) {
        List<String> numbers =
            row.legs.stream().map(it -> String.valueOf(it.row.number())).toList();
        row.notes.add(Sentence.of("spreadsheet.rotation", numbers));
      }
      return List.of(row);
    } catch (BadInput e) {
      if (legs.size() == 1) {
        row.faults.add(row.cells.at("from", e.sentence()));
        return List.of(row);
      }
      // The review of each leg shows whether the error is its own.
      return legs.stream()
          .map(leg -> {
            RowReader alone = new RowReader(build(List.of(leg), line));
            alone.warnings.add(Sentence.of("spreadsheet.not-joined", e.sentence()));
            return alone;
          })
          .toList();
    }
  }
}
