package hotline.node.service.plan;

import hotline.airspace.Datum;
import hotline.api.query.OutlookApi.Finding;
import hotline.api.query.OutlookApi.Nearby;
import hotline.api.query.OutlookApi.Prospect;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.flight.Departure;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownFlight;
import hotline.flight.GridBlocks;
import hotline.flight.KnownTraffic;
import hotline.flight.KnownTraffic.Comparison;
import hotline.flight.KnownTraffic.Contact;
import hotline.flight.KnownTraffic.Kind;
import hotline.flight.OwnPair;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.terms.Planning;
import hotline.line.terms.Terms;
import hotline.node.service.guidance.TerrainConstraints;
import hotline.node.service.notice.TrafficCollector;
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

  private final MovableFlight flight;
  private final Terms terms;
  private final List<Sentence> blindSpots;
  private final long levelStepFeet;
  private final TerrainConstraints terrain;
  private final TrafficCollector collector;
  private final KnownTraffic traffic;
  private final Map<Displacement, Optional<FlightAirspace>> movedFlights = new HashMap<>();
  private final Map<Displacement, Comparison> comparisons = new HashMap<>();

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
            .widenedForShifts(climbMaxFeet() + marginFt, delayMaxUs(), terms.granularity());
    collector = node.traffic();
    traffic =
        collector.within(
            TrafficCollector.atBothTimes(reach.list(), flight.flown().timing()), terms);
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

  private Finding findingOf(Comparison comparison, long delayUs) {
    if (conflictsOf(comparison, delayUs).findAny().isPresent()) {
      return Finding.CONFLICT;
    }
    return blindSpots.isEmpty() && doubtsOf(comparison, delayUs).findAny().isEmpty()
        ? Finding.NO_KNOWN_CONFLICT
        : Finding.NOT_KNOWN;
  }

  private static Stream<Contact> conflictsOf(Comparison comparison, long delayUs) {
    return comparison
        .contactsAfter(delayUs)
        .filter(it -> it.finding().kind().isObstacle() && it.finding().kind() != Kind.HELD);
  }

  /** Returns the flights that may be in the way, but whose places are not known. */
  private static Stream<KnownTraffic.Finding> doubtsOf(Comparison comparison, long delayUs) {
    return Stream.concat(
        comparison
            .contactsAfter(delayUs)
            .map(Contact::finding)
            .filter(each -> each.kind() == Kind.HELD),
        comparison.unknownAfter(delayUs));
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
   * Returns whether a move ends some of the flight's conflicts, and creates or lengthens none. For
   * a conflict between a sortie and another own flight, {@link OwnPair} decides instead of the
   * length.
   */
  boolean isImprovedBy(Displacement move) {
    Map<KnownTraffic.Finding, Long> before = durationsUsAfter(Displacement.NONE);
    Map<KnownTraffic.Finding, Long> after = durationsUsAfter(move);
    return countSources(after) < countSources(before)
        && after.entrySet().stream()
            .allMatch(it ->
                before.containsKey(it.getKey())
                    && (it.getKey().kind() == Kind.KEEP_OUT
                        || keepsOwnSortieApart(it.getKey(), move)
                            .orElse(it.getValue() <= before.get(it.getKey()))));
  }

  /** Applies the rule of {@link OwnPair}, or returns empty if the finding is not such a pair. */
  private Optional<Boolean> keepsOwnSortieApart(KnownTraffic.Finding finding, Displacement move) {
    FlownFlight moved = flight.flown().with(after(move).orElseThrow());
    return traffic
        .ownFlights()
        .filter(other ->
            finding.kind() == Kind.OWN_FLIGHT && other.ref().equals(finding.source().notice()))
        .filter(
            other -> Stream.of(moved, other).anyMatch(it -> it.airspace().flown().sortie() != null))
        .findFirst()
        .map(other ->
            new OwnPair(moved, other)
                .mayReplace(new OwnPair(flight.flown(), other), traffic.nowUs()));
  }

  private static long countSources(Map<KnownTraffic.Finding, Long> findings) {
    return findings.keySet().stream().map(KnownTraffic.Finding::source).distinct().count();
  }

  private Map<KnownTraffic.Finding, Long> durationsUsAfter(Displacement move) {
    Map<KnownTraffic.Finding, Long> durationsUs = new HashMap<>();
    Map<KnownTraffic.Finding, Long> endsUs = new HashMap<>();
    conflictsAfter(move)
        .sorted(Comparator.comparingLong(each -> each.times().startUs()))
        .forEachOrdered(each -> {
          long fromUs = Math.max(each.times().startUs(), endsUs.getOrDefault(each.finding(), 0L));
          durationsUs.merge(each.finding(), Math.max(0, each.times().endUs() - fromUs), Long::sum);
          endsUs.merge(each.finding(), each.times().endUs(), Math::max);
        });
    return durationsUs;
  }

  /** Returns whether everything that could be in the way after a move is known. */
  boolean isKnownAfter(Displacement move) {
    return blindSpots.isEmpty() && doubtsOf(comparisonOf(move), 0).findAny().isEmpty();
  }

  /** Says what is in the way after a move, and what is not known. */
  List<Sentence> reasonsAfter(Displacement move) {
    Set<KnownTraffic.Source> inTheWay = sourcesInTheWayAfter(move);
    List<Sentence> reasons = new ArrayList<>();
    reasons.add(collector.name("board.why.conflict", conflictsAfter(move).map(Contact::finding)));
    reasons.add(
        collector.name(
            "board.why.not-known",
            doubtsOf(comparisonOf(move), 0).filter(each -> !inTheWay.contains(each.source()))));
    reasons.addAll(blindSpots);
    reasons.removeIf(Sentence::isEmpty);
    return reasons;
  }

  private Set<KnownTraffic.Source> sourcesInTheWayAfter(Displacement move) {
    return conflictsAfter(move).map(each -> each.finding().source()).collect(Collectors.toSet());
  }

  /** Returns what is near the flight before or after a move, beginning with its conflicts. */
  List<Nearby> nearbyAfter(Displacement move) {
    List<FlownFlight> both =
        Stream.of(Displacement.NONE, move)
            .distinct()
            .flatMap(it -> after(it).stream())
            .map(flight.flown()::with)
            .toList();
    List<ExactVolume> route =
        both.stream()
            .flatMap(each ->
                FlightDelay.delayed(each.airspace().flown().volumes(), each.delayUs()).stream())
            .toList();
    Set<KnownTraffic.Source> inTheWay = sourcesInTheWayAfter(move);
    Stream<Nearby> known =
        traffic.near(both).stream()
            .sorted(Comparator.comparing(each -> !inTheWay.contains(each.source())))
            .map(each -> OutlookShapes.of(each, collector.nameOf(each.source())));
    Stream<Nearby> unknown =
        levelMoves(move.us())
            .flatMap(each -> doubtsOf(comparisonOf(each), 0))
            .distinct()
            .map(each ->
                OutlookShapes.of(each, traffic.extentsOf(each), collector.nameOf(each.source())))
            .distinct();
    return Stream.concat(
            Stream.concat(known, unknown).limit(NEARBY_MAX),
            OutlookShapes.allocationsAlong(route, terms).stream().limit(NEARBY_MAX))
        .toList();
  }
}
