package hotline.node.service.plan;

import hotline.airspace.Datum;
import hotline.api.query.OutlookApi.Picture;
import hotline.api.query.OutlookApi.Prospect;
import hotline.api.view.EnteredSortie;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.flight.Departure;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.GridBlocks;
import hotline.flight.KnownTraffic;
import hotline.flight.KnownTraffic.Comparison;
import hotline.flight.KnownTraffic.Contact;
import hotline.flight.KnownTraffic.Kind;
import hotline.flight.RegionContact;
import hotline.flight.Unexamined;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.terms.Planning;
import hotline.line.terms.Terms;
import hotline.node.service.flown.TrafficCollector;
import hotline.node.service.guidance.TerrainConstraints;
import hotline.node.service.sortie.VolumeViews;
import hotline.planner.Displacement;
import hotline.text.Sentence;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The times and levels that the day board offers for one flight, and what the node knows about
 * each. It sends nothing. This class is not thread-safe.
 */
final class FlightProspects {
  private static final long MINUTE_US = 60_000_000;
  private static final long DELAY_MAX_US = 60 * MINUTE_US;
  private static final int LEVEL_STEPS = 4;
  private static final long FLIGHT_LEVEL_SPACING_FEET = 1_000;
  private static final int OBSTACLES_MAX = 40;

  private final MovableFlight flight;
  private final Terms terms;

  private final long levelStepFeet;
  private final TerrainConstraints terrain;
  private final TrafficCollector collector;
  private final KnownTraffic traffic;
  private final PartialMoves partialMoves;
  private final Map<Long, List<Prospect>> timesByLevel = new HashMap<>();
  private final Map<Displacement, Optional<FlightAirspace>> movedFlights = new HashMap<>();
  private final Map<Displacement, Comparison> comparisons = new HashMap<>();

  /** Reads the traffic around a flight. */
  FlightProspects(TrafficSurvey.Factory node, MovableFlight flight, Terms terms) {
    this.flight = flight;
    this.terms = terms;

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
            .widenedForShifts(climbMaxFeet() + marginFt, delayMaxUs(), terms.granularity());
    collector = node.traffic();
    traffic =
        collector.within(
            TrafficCollector.atBothTimes(reach.list(), flight.flown().timing()), terms);
    partialMoves = new PartialMoves(flight.flown(), traffic, collector);
  }

  /** The planner can propose a move from one of its limits to the other. */
  private long climbMaxFeet() {
    return Math.max(LEVEL_STEPS * levelStepFeet, 2 * terms.planning().verticalLimitFt());
  }

  private long delayMaxUs() {
    return Math.max(DELAY_MAX_US, 2 * terms.planning().timeLimitUs());
  }

  KnownTraffic traffic() {
    return traffic;
  }

  long takeOffUs() {
    return Departure.of(flight.airspace(), flight.readAtUs()).plannedUs();
  }

  /** Returns whether the flight may be in the air, so that only the planner can check a move. */
  boolean hasStarted() {
    return flight.isAirborne() || takeOffUs() <= flight.readAtUs();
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
    return hasStarted() ? List.of() : timesByLevel.computeIfAbsent(feet, this::computeTimesAt);
  }

  private List<Prospect> computeTimesAt(long feet) {
    var level = compare(after(new Displacement(feet, 0)).orElse(flight.airspace()), DELAY_MAX_US);
    return LongStream.iterate(-DELAY_MAX_US, us -> us <= DELAY_MAX_US, us -> us + timeStepUs())
        .filter(us -> takeOffUs() + us > flight.readAtUs())
        .mapToObj(us -> prospect(new Displacement(feet, us), level, us))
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
    return prospect(move, comparisonOf(move), 0);
  }

  private Prospect prospect(Displacement move, Comparison comparison, long delayUs) {
    Set<KnownTraffic.Source> inTheWay = sourcesOf(conflictsOf(comparison, delayUs));
    Unexamined doubts = doubtsOf(comparison, delayUs);
    return new Prospect(
        new SuggestedMove(move.feet(), FlightAdvisor.timeShiftSeconds(move)),
        inTheWay.size(),
        doubts.blindSpots().isEmpty()
            && doubts.flights().stream().allMatch(each -> inTheWay.contains(each.source())));
  }

  private static Stream<Contact> conflictsOf(Comparison comparison, long delayUs) {
    return comparison
        .contactsAfter(delayUs)
        .filter(it -> it.finding().kind().isObstacle() && it.finding().kind() != Kind.HELD);
  }

  /** Returns what cannot be examined, including the flights whose airspace is merely held. */
  private static Unexamined doubtsOf(Comparison comparison, long delayUs) {
    Unexamined unexamined = comparison.unexaminedAfter(delayUs);
    Stream<KnownTraffic.Finding> held =
        comparison
            .contactsAfter(delayUs)
            .map(Contact::finding)
            .filter(it -> it.kind() == Kind.HELD);
    return new Unexamined(
        Stream.concat(held, unexamined.flights().stream()).toList(), unexamined.blindSpots());
  }

  private Comparison comparisonOf(Displacement move) {
    return comparisons.computeIfAbsent(move, _ -> compare(after(move).orElseThrow(), 0));
  }

  private Comparison compare(FlightAirspace airspace, long spreadUs) {
    return traffic.compare(flight.flown().with(airspace), spreadUs, _ -> true);
  }

  Stream<Contact> conflictsAfter(Displacement move) {
    return conflictsOf(comparisonOf(move), 0);
  }

  /** Returns what the flight meets where it is, apart from the gaps in what is known. */
  Stream<KnownTraffic.Finding> presentFindings() {
    return comparisonOf(Displacement.NONE).contactsAfter(0).map(Contact::finding);
  }

  /**
   * Returns why the conflicts that remain after a move rule it out, or empty if they do not. The
   * planner moves a flight that has started, and leaves no conflict with another party's flight.
   */
  Optional<Sentence> findObjection(Displacement move) {
    if (conflictsAfter(move).findAny().isEmpty()) {
      return Optional.empty();
    }
    return hasStarted()
            && conflictsAfter(move).anyMatch(each -> each.finding().kind() == Kind.OTHER_FLIGHT)
        ? Optional.of(Sentence.of("board.objection.started"))
        : partialMoves.findObjection(move, after(move).orElseThrow());
  }

  /**
   * Returns whether everything that could be in the way after a move is known, apart from a
   * suspension.
   */
  boolean isKnownAfter(Displacement move) {
    return doubtsOf(comparisonOf(move), 0).apartFromSuspension().isEmpty();
  }

  /** Returns whether the flight enters a suspension, so that none of its prospects is complete. */
  boolean isSuspended() {
    return comparisonOf(Displacement.NONE).isSuspendedAfter(0);
  }

  /** Says which flights may be in the way after a move, and why the record may lack others. */
  List<Sentence> doubtsAfter(Displacement move) {
    return collector.describe(doubtsOf(comparisonOf(move), 0));
  }

  /** Names what is in the way after a move, or returns an empty sentence. */
  Sentence nameConflictsAfter(Displacement move) {
    return collector.name("board.why.conflict", conflictsAfter(move).map(Contact::finding));
  }

  private static Set<KnownTraffic.Source> sourcesOf(Stream<Contact> contacts) {
    return contacts.map(each -> each.finding().source()).collect(Collectors.toSet());
  }

  /**
   * Returns the flight after a possible move, with what it meets there.
   *
   * @param changed the legs after a change in flight, or null for a move
   */
  Picture pictureAfter(Displacement move, @Nullable EnteredSortie changed) {
    FlightAirspace moved = after(move).orElseThrow();
    long delayUs = flight.flown().delayUs();
    List<ExactVolume> route = moved.flown().volumes();
    Map<KnownTraffic.Source, List<RegionContact>> bySource =
        comparisonOf(move).encounters().stream()
            .filter(each -> each.finding().kind().isObstacle())
            .sorted(Comparator.comparingLong(each -> each.times().startUs()))
            .collect(
                Collectors.groupingBy(
                    each -> each.finding().source(), LinkedHashMap::new, Collectors.toList()));
    return new Picture(
        changed,
        TimeUnit.MICROSECONDS.toSeconds(delayUs),
        VolumeViews.toVolumeViews(route),
        OutlookShapes.spansOf(
            Stream.concat(route.stream(), FlightDelay.delayed(route, delayUs).stream())),
        moved.isBroad() ? OutlookShapes.spansOf(moved.declared().stream()) : List.of(),
        bySource.entrySet().stream()
            .limit(OBSTACLES_MAX)
            .map(each ->
                OutlookShapes.obstacleOf(
                    each.getValue(),
                    collector.nameOf(each.getKey()),
                    changed == null
                        ? partialMoves.staysArranged(each.getKey(), move, moved)
                        : partialMoves.staysArrangedAfterChange(each.getKey(), moved)))
            .toList());
  }
}
