package hotline.flight;

import hotline.flight.Departure.Option;
import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Kind;
import hotline.line.base.NoticeRef;
import hotline.planner.Displacement;
import hotline.planner.MoveLimits;
import hotline.planner.OwnFlight;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Checks a flight that is ready to take off, and finds the shortest wait and the nearest level that
 * clear it.
 *
 * <p>The route is compared with the {@link KnownTraffic}. A wait or a level is proposed only if it
 * meets nothing there, and if the planner's rules permit it as a move of the retimed flight. If it
 * amends a broad flight, the new blocks must not create a conflict either.
 *
 * <p>This class is not thread-safe.
 */
public final class TakeOffCheck {
  private static final long MINUTE_US = 60_000_000;

  /** The longest wait that is preferred to a change of level. */
  private static final long SHORT_WAIT_MAX_US = 5 * MINUTE_US;

  private static final long LEVEL_SPACING_FEET = 1_000;

  /**
   * What a node knows when it checks a take-off.
   *
   * @param flight the checked flight, from which its identity and exemptions are taken
   * @param isComplete whether the traffic contains every flight, at least as a gap
   * @param changesToOwnLevels see {@link AllocationCheck#changesToOwnLevels}
   */
  public record Knowledge(
      KnownTraffic traffic,
      FlownFlight flight,
      boolean isComplete,
      List<Long> changesToOwnLevels) {}

  /** The outcome of a check. */
  public enum Outcome {
    NO_KNOWN_CONFLICT,
    WAIT,
    OTHER_LEVEL,
    NOT_KNOWN,
    NO_MOVE
  }

  /**
   * The answer of a check.
   *
   * @param inTheWay the obstacles of a take-off now
   * @param later the shortest wait that clears the flight; empty if none is needed or found
   * @param otherLevel the best level for a take-off now; empty if none is needed or found. A flight
   *     in another party's levels is offered an own level even if nothing is in its way
   */
  public record Answer(
      Outcome outcome,
      List<Finding> inTheWay,
      Optional<Option> later,
      Optional<Option> otherLevel) {}

  private final NoticeRef id;
  private final Departure departure;
  private final Option now;
  private final PlanningProblem<NoticeRef> problem;
  private final Knowledge knowledge;
  private final Predicate<NoticeRef> counts;

  /**
   * Prepares the check of one flight.
   *
   * @param now the result of {@link Departure#now}
   * @param rules the planner's input, which says what may be proposed. It includes the checked
   *     flight, from which only the locks, the constraints and the earlier changes of level are
   *     taken. Its restrictions are asked about moves from {@code now}.
   */
  public TakeOffCheck(
      Departure departure, Option now, PlanningProblem<NoticeRef> rules, Knowledge knowledge) {
    this(departure, now, rules, knowledge, _ -> true);
  }

  private TakeOffCheck(
      Departure departure,
      Option now,
      PlanningProblem<NoticeRef> rules,
      Knowledge knowledge,
      Predicate<NoticeRef> counts) {
    id = knowledge.flight.ref();
    this.departure = departure;
    this.now = now;
    this.knowledge = knowledge;
    this.counts = counts;
    // The flight is on the ground, so the planner must not take it to be under way.
    long beforeStartUs = GridBlocks.spanOf(now.airspace().flown().volumes()).startUs() - 1;
    Set<NoticeRef> exempt =
        knowledge
            .traffic
            .ownFlights()
            .filter(knowledge.flight::isExemptFrom)
            .map(FlownFlight::ref)
            .collect(Collectors.toSet());
    problem =
        new PlanningProblem<>(
            rules.own().stream()
                .filter(
                    it -> it.id().equals(id) || (counts.test(it.id()) && !exempt.contains(it.id())))
                .map(each -> each.id().equals(id) ? retimed(each, now) : each)
                .toList(),
            rules.others().stream().filter(each -> counts.test(each.id())).toList(),
            rules.minima(),
            rules.limits(),
            beforeStartUs,
            rules.restrictions());
  }

  /** Returns the route at a take-off now, from which the limit of a wait is counted. */
  private static OwnFlight<NoticeRef> retimed(OwnFlight<NoticeRef> flight, Option now) {
    return PlannerFlights.toOwnFlight(
        flight.id(),
        FlightAirspace.exact(now.airspace().flown()),
        new Displacement(flight.offset().feet(), 0),
        flight.levelLocked(),
        flight.timeLocked(),
        flight.constraints());
  }

  /** Checks a take-off now, and searches for a wait and a level if anything is in its way. */
  public Answer answer() {
    List<Finding> inTheWay = obstaclesOf(now);
    boolean isKnown = isKnown(now);
    if (inTheWay.isEmpty()) {
      Outcome outcome = isKnown ? Outcome.NO_KNOWN_CONFLICT : Outcome.NOT_KNOWN;
      return new Answer(outcome, inTheWay, Optional.empty(), findOwnLevel());
    }
    Optional<Option> later = findShortestWait();
    Optional<Option> level = findOwnLevel().or(this::findBestLevel);
    Outcome outcome;
    if (later.isPresent() && (level.isEmpty() || isPreferred(later.get(), level.get()))) {
      outcome = Outcome.WAIT;
    } else if (level.isPresent()) {
      outcome = Outcome.OTHER_LEVEL;
    } else {
      outcome = isKnown ? Outcome.NO_MOVE : Outcome.NOT_KNOWN;
    }
    return new Answer(outcome, inTheWay, later, level);
  }

  /**
   * Returns the shortest wait that clears the flights that are already flying. It is the last
   * resort for the outcome {@link Outcome#NO_MOVE}. At a busy airfield, the plans of flights on the
   * ground can leave no gap at all, although those flights can still wait in their turn. The wait
   * may leave a conflict with such a flight, but it creates none.
   *
   * @return empty if no such flight is in the way, or if no wait clears them
   */
  public Optional<Option> findWaitBehind(Predicate<NoticeRef> isFlying) {
    return flightsInTheWay().stream().anyMatch(isFlying)
        ? behind(isFlying).findShortestWait()
        : Optional.empty();
  }

  /** Returns this check without the flights on the ground that are in the way of a take-off now. */
  public TakeOffCheck behind(Predicate<NoticeRef> isFlying) {
    List<NoticeRef> inTheWay = flightsInTheWay();
    return among(each -> isFlying.test(each) || !inTheWay.contains(each));
  }

  /** Returns this check against only some of the flights. */
  public TakeOffCheck among(Predicate<NoticeRef> selected) {
    return new TakeOffCheck(departure, now, problem, knowledge, counts.and(selected));
  }

  /** Returns whether a wait is short, discloses nothing, or avoids a level of last resort. */
  private boolean isPreferred(Option later, Option level) {
    return later.takeOffUs() - now.takeOffUs() <= SHORT_WAIT_MAX_US
        || (departure.airspace().isBroad() && !later.amends())
        || endsAtOpposedLevel(level.feet());
  }

  /**
   * A wait ends on a whole minute, because that is how it is passed to the pilot. If it amends a
   * broad flight, it is extended until the blocks are clear too, provided that the limit allows it.
   */
  private Optional<Option> findShortestWait() {
    long firstUs = MINUTE_US * Math.ceilDiv(now.takeOffUs() + MINUTE_US / 2, MINUTE_US);
    long lastUs = now.takeOffUs() + Math.min(problem.limits().limitUs(), FlightDelay.DELAY_MAX_US);
    Optional<Option> shortest = Optional.empty();
    for (long us = firstUs; us <= lastUs; us += MINUTE_US) {
      Optional<Option> wait = freeOption(us, 0);
      if (wait.isPresent() && conflictsOfAmendedBlocks(wait.get()).isEmpty()) {
        return wait;
      }
      shortest = shortest.or(() -> wait);
    }
    return shortest;
  }

  private Optional<Option> findOwnLevel() {
    return knowledge.changesToOwnLevels.stream()
        .flatMap(feet -> freeOption(now.takeOffUs(), feet).stream())
        .findFirst();
  }

  /** Like the planner, this prefers whole levels for the flight's direction, and then a climb. */
  private Optional<Option> findBestLevel() {
    MoveLimits limits = problem.limits();
    // Earlier moves may have taken the flight to one limit, from which it may go to the other.
    return LongStream.rangeClosed(1, 2 * limits.limitFeet() / limits.stepFeet())
        .flatMap(step -> LongStream.of(step * limits.stepFeet(), -step * limits.stepFeet()))
        .boxed()
        .sorted(
            Comparator.comparing(this::endsAtOpposedLevel)
                .thenComparing(feet -> feet % LEVEL_SPACING_FEET != 0))
        .map(feet -> freeOption(now.takeOffUs(), feet))
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** Returns whether a change of level ends at a level for the opposite direction. */
  public boolean endsAtOpposedLevel(long feet) {
    return Planner.endsAtOpposedLevel(problem, id, new Displacement(feet, 0));
  }

  /**
   * Returns the flight with a take-off at some time and level, provided that it could be proposed.
   * An earlier answer is checked with this method before it is applied.
   */
  public Optional<Option> freeOption(long takeOffUs, long feet) {
    var move = new Displacement(feet, takeOffUs - now.takeOffUs());
    return departure
        .at(takeOffUs, feet)
        .filter(option -> move.us() >= 0 && obstaclesOf(option).isEmpty() && isKnown(option))
        .filter(option -> move.equals(Displacement.NONE) || isPermitted(option, move));
  }

  private boolean isPermitted(Option option, Displacement move) {
    return !addsConflictOfBlocks(option) && Planner.check(problem, Map.of(id, move)).isEmpty();
  }

  private boolean addsConflictOfBlocks(Option option) {
    List<NoticeRef> after = conflictsOfAmendedBlocks(option);
    return !after.isEmpty() && !declaredConflictsOf(departure.airspace()).containsAll(after);
  }

  /** Returns the other parties' flights that conflict with the new blocks of an option, if any. */
  public List<NoticeRef> conflictsOfAmendedBlocks(Option option) {
    return option.amends() && option.airspace().isBroad()
        ? declaredConflictsOf(option.airspace())
        : List.of();
  }

  private List<NoticeRef> declaredConflictsOf(FlightAirspace airspace) {
    return find(airspace, Finding::isDeclaredConflict).stream()
        .map(it -> it.source().flight())
        .toList();
  }

  private List<NoticeRef> flightsInTheWay() {
    return obstaclesOf(now).stream()
        .filter(each -> each.kind() == Kind.OTHER_FLIGHT || each.kind() == Kind.OWN_FLIGHT)
        .map(each -> each.source().flight())
        .toList();
  }

  /** Returns what is in the way of an option's route, without searching for a move. */
  public List<Finding> obstaclesOf(Option option) {
    return find(FlightAirspace.exact(option.airspace().flown()), each -> each.kind().isObstacle());
  }

  private boolean isKnown(Option option) {
    return knowledge.isComplete && gapsOf(option).isEmpty();
  }

  /**
   * Returns the flights whose volumes are not all known along an option's route. An answer about
   * the blocks covers every route inside them, although the cells of the route's surroundings may
   * reach beyond it.
   */
  public List<Finding> gapsOf(Option option) {
    Predicate<Finding> isGap = each -> each.kind() == Kind.UNKNOWN;
    List<Finding> gaps = find(FlightAirspace.exact(option.airspace().flown()), isGap);
    return gaps.isEmpty() || !option.airspace().isBroad() || option.amends()
        ? gaps
        : find(option.airspace(), gaps::contains);
  }

  private List<Finding> find(FlightAirspace airspace, Predicate<Finding> selected) {
    Predicate<Finding> isCounted =
        each ->
            (each.kind() != Kind.OTHER_FLIGHT && each.kind() != Kind.OWN_FLIGHT)
                || counts.test(each.source().flight());
    return knowledge
        .traffic
        .compare(knowledge.flight.with(airspace, Timing.DECLARED), 0, selected.and(isCounted))
        .findingsAfter(0);
  }
}
