package hotline.node.service.plan;

import hotline.airspace.Datum;
import hotline.api.query.OutlookApi.Finding;
import hotline.api.query.OutlookApi.Nearby;
import hotline.api.query.OutlookApi.Prospect;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.flight.Departure;
import hotline.flight.FlightAirspace;
import hotline.flight.GridBlocks;
import hotline.flight.MoveOutlook;
import hotline.flight.MoveOutlook.Contact;
import hotline.flight.MoveOutlook.Gap;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.terms.Planning;
import hotline.line.terms.Terms;
import hotline.node.service.guidance.TerrainConstraints;
import hotline.node.service.plan.OutlookSurvey.Source;
import hotline.planner.Displacement;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The times and levels that the day board offers for one flight, and what the node knows about
 * each. It sends nothing. This class is not thread-safe.
 */
final class FlightProspects {
  private static final long MINUTE_US = 60_000_000;
  private static final long DELAY_MAX_US = 60 * MINUTE_US;
  private static final int LEVEL_STEPS = 4;
  private static final long FLIGHT_LEVEL_SPACING_FEET = 1_000;
  private static final int NEARBY_MAX = 40;
  private static final int NAMED_MAX = 4;

  private final MovableFlight flight;
  private final Terms terms;
  private final List<Sentence> blindSpots;
  private final long levelStepFeet;
  private final TerrainConstraints terrain;
  private final MoveOutlook<Source> outlook;
  private final Map<Displacement, Optional<FlightAirspace>> movedFlights = new HashMap<>();
  private final Map<Displacement, MoveOutlook<Source>.Comparison> comparisons = new HashMap<>();

  /**
   * Reads the traffic around a flight.
   *
   * @param blindSpots the reasons why the record may lack flights
   */
  FlightProspects(
      TrafficSurvey.Factory node, MovableFlight flight, Terms terms, List<Sentence> blindSpots) {
    this.flight = flight;
    this.terms = terms;
    this.blindSpots = blindSpots;
    FlightAirspace airspace = flight.airspace();
    long step = terms.planning().verticalStepFt();
    boolean usesFlightLevels =
        airspace.flown().volumes().stream()
            .anyMatch(each -> each.volume().heights().datum() == Datum.STANDARD_PRESSURE);
    levelStepFeet = usesFlightLevels ? step * Math.ceilDiv(FLIGHT_LEVEL_SPACING_FEET, step) : step;
    long marginFt = terms.separation().datumMarginFt();
    terrain =
        TerrainConstraints.of(
            flight.entered(), airspace.flown(), node.context().bandReader().surface(), marginFt);
    // The second margin is for a sortie whose climbs are rebuilt in another height reference.
    Extents reach =
        Extents.enclosingWithMinima(
                airspace.declared(), terms.minima(), climbMaxFeet(), terms.granularity())
            .widenedForShifts(
                climbMaxFeet() + marginFt,
                Math.max(delayMaxUs(), Math.abs(flight.delayUs())),
                terms.granularity());
    outlook = OutlookSurvey.within(reach, node, flight, terms);
  }

  /** The planner can propose a move from one of its limits to the other. */
  private long climbMaxFeet() {
    return Math.max(LEVEL_STEPS * levelStepFeet, 2 * terms.planning().verticalLimitFt());
  }

  private long delayMaxUs() {
    return Math.max(DELAY_MAX_US, 2 * terms.planning().timeLimitUs());
  }

  long takeOffUs() {
    return Departure.of(flight.airspace(), flight.readAtUs()).plannedUs();
  }

  /** Returns whether the flight may be in the air, so that only the planner can check a move. */
  boolean hasStarted() {
    return flight.isActivated() || flight.delayUs() != 0 || takeOffUs() <= flight.readAtUs();
  }

  /** Returns whether a move is one that the board offers, or that the planner could propose. */
  boolean isPossible(Displacement move) {
    Planning limits = terms.planning();
    boolean isInTime =
        move.us() == 0
            || (!hasStarted()
                && Math.abs(move.us()) <= delayMaxUs()
                && takeOffUs() + move.us() > flight.readAtUs()
                && (move.us() % timeStepUs() == 0
                    || (move.us() % limits.timeStepUs() == 0
                        && Math.abs(move.us()) <= 2 * limits.timeLimitUs())));
    return isInTime
        && move.feet() % limits.verticalStepFt() == 0
        && Math.abs(move.feet()) <= climbMaxFeet()
        && terrain.permits(move.feet(), flight.movesFromUs())
        && after(move).isPresent();
  }

  private long timeStepUs() {
    return flight.airspace().isBroad() ? GridBlocks.PERIOD_STEP_US : MINUTE_US;
  }

  Optional<FlightAirspace> after(Displacement move) {
    return movedFlights.computeIfAbsent(
        move,
        _ ->
            move.equals(Displacement.NONE)
                ? Optional.of(flight.airspace())
                : flight.afterLevelChange(move, flight.readAtUs()));
  }

  /** Returns the take-off times within an hour of the present one, at a possible level. */
  List<Prospect> timesAt(long feet) {
    if (hasStarted()) {
      return List.of();
    }
    var level = compare(after(new Displacement(feet, 0)).orElse(flight.airspace()), DELAY_MAX_US);
    return LongStream.iterate(-DELAY_MAX_US, us -> us <= DELAY_MAX_US, us -> us + timeStepUs())
        .filter(us -> takeOffUs() + us > flight.readAtUs())
        .mapToObj(us -> prospect(new Displacement(feet, us), findingOf(level, us)))
        .toList();
  }

  /** Returns the levels around the present one, at a possible time. */
  List<Prospect> levelsAt(long us) {
    return levelMoves(us).map(this::prospectOf).toList();
  }

  private Stream<Displacement> levelMoves(long us) {
    long limitFeet = terms.planning().verticalLimitFt();
    return LongStream.rangeClosed(-LEVEL_STEPS, LEVEL_STEPS)
        .mapToObj(steps -> new Displacement(steps * levelStepFeet, us))
        .filter(move ->
            !hasStarted()
                || move.feet() == 0
                || Math.abs(flight.offset().feet() + move.feet()) <= limitFeet)
        .filter(this::isPossible);
  }

  Prospect prospectOf(Displacement move) {
    return prospect(move, findingOf(comparisonOf(move), 0));
  }

  private static Prospect prospect(Displacement move, Finding finding) {
    return new Prospect(
        new SuggestedMove(move.feet(), FlightAdvisor.timeShiftSeconds(move)), finding);
  }

  private Finding findingOf(MoveOutlook<Source>.Comparison comparison, long delayUs) {
    if (comparison.conflictsAfter(delayUs).findAny().isPresent()) {
      return Finding.CONFLICT;
    }
    return blindSpots.isEmpty() && comparison.gapsAfter(delayUs).findAny().isEmpty()
        ? Finding.NO_KNOWN_CONFLICT
        : Finding.NOT_KNOWN;
  }

  private MoveOutlook<Source>.Comparison comparisonOf(Displacement move) {
    return comparisons.computeIfAbsent(move, _ -> compare(after(move).orElseThrow(), 0));
  }

  private MoveOutlook<Source>.Comparison compare(FlightAirspace airspace, long spreadUs) {
    return outlook.compare(airspace.declared(), routeOf(airspace), spreadUs);
  }

  private List<ExactVolume> routeOf(FlightAirspace airspace) {
    return flight.atItsDelay(airspace.flown().volumes());
  }

  Stream<Contact<Source>> conflictsAfter(Displacement move) {
    return comparisonOf(move).conflictsAfter(0);
  }

  /** Says what is in the way after a move, and what is not known. */
  List<Sentence> reasonsAfter(Displacement move) {
    List<Sentence> reasons = new ArrayList<>();
    List<Source> inTheWay = conflictsAfter(move).map(Contact::id).toList();
    name("board.why.conflict", inTheWay.stream()).ifPresent(reasons::add);
    name(
            "board.why.not-known",
            comparisonOf(move).gapsAfter(0).map(Gap::id).filter(each -> !inTheWay.contains(each)))
        .ifPresent(reasons::add);
    reasons.addAll(blindSpots);
    return reasons;
  }

  private static Optional<Sentence> name(String key, Stream<Source> sources) {
    List<Sentence> all = sources.distinct().map(Source::name).toList();
    List<Sentence> named = new ArrayList<>(all.subList(0, Math.min(all.size(), NAMED_MAX)));
    if (all.size() > NAMED_MAX) {
      named.add(Sentence.verbatim("+" + (all.size() - NAMED_MAX)));
    }
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(Sentence.of(key, Sentence.join(", ", named)));
  }

  /** Returns what is near the flight before or after a move, beginning with its conflicts. */
  List<Nearby> nearbyAfter(Displacement move) {
    List<FlightAirspace> both =
        Stream.of(Displacement.NONE, move).distinct().flatMap(it -> after(it).stream()).toList();
    List<ExactVolume> route = both.stream().flatMap(each -> routeOf(each).stream()).toList();
    Set<Source> inTheWay = conflictsAfter(move).map(Contact::id).collect(Collectors.toSet());
    Stream<Nearby> known =
        outlook
            .near(both.stream().flatMap(each -> each.declared().stream()).toList(), route)
            .stream()
            .sorted(Comparator.comparing(each -> !inTheWay.contains(each.id())))
            .map(OutlookShapes::of);
    Stream<Nearby> unknown =
        levelMoves(move.us())
            .flatMap(each -> comparisonOf(each).gapsAfter(0))
            .distinct()
            .map(OutlookShapes::of);
    return Stream.concat(
            Stream.concat(known, unknown).limit(NEARBY_MAX),
            OutlookShapes.allocationsAlong(route, terms).stream().limit(NEARBY_MAX))
        .toList();
  }
}
