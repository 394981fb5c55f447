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
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Checks a flight that is ready to take off, and finds the shortest wait and the nearest level that
 * clear it.
 *
 * <p>The route is compared with the {@link KnownTraffic}. A wait or a level is proposed only if it
 * meets nothing there, and if the planner's rules permit it as a move of the retimed flight. If it
 * amends a broad flight, the new blocks must not create a conflict either.
 *
 * <p>If nothing clears the flight, it may go on meeting the own flights that it already meets, but
 * only in climbs and descents; see {@link OwnPair}.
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
   * @param changesToOwnLevels see {@link AllocationCheck#changesToOwnLevels}
   */
  public record Knowledge(
      KnownTraffic traffic, FlownFlight flight, List<Long> changesToOwnLevels) {}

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
  private final boolean toleratesOwn;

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
    this(departure, now, rules, knowledge, _ -> true, /* toleratesOwn= */ false);
  }

  private TakeOffCheck(
      Departure departure,
      Option now,
      PlanningProblem<NoticeRef> rules,
      Knowledge knowledge,
      Predicate<NoticeRef> counts,
      boolean toleratesOwn) {
    id = knowledge.flight.ref();
    this.departure = departure;
    this.now = now;
    this.knowledge = knowledge;
    this.counts = counts;
    this.toleratesOwn = toleratesOwn;
    // The flight is on the ground, so the planner must not take it to be under way.
    long beforeStartUs = GridBlocks.spanOf(now.airspace().flown().volumes()).startUs() - 1;
    problem =
        new PlanningProblem<>(
            // The known traffic covers the party's other flights.
            rules.own().stream()
                .filter(it -> it.id().equals(id))
                .map(each -> retimed(each, now))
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
    Answer clearOfAll = search();
    if (clearOfAll.outcome != Outcome.NO_MOVE) {
      return clearOfAll;
    }
    Answer tolerant = toleratingOwnFlights().search();
    return tolerant.outcome == Outcome.NO_MOVE || tolerant.outcome == Outcome.NOT_KNOWN
        ? clearOfAll
        : tolerant;
  }

  /** Returns this check without the meetings that {@link #ownMeetingsOf} leaves to a controller. */
  public TakeOffCheck toleratingOwnFlights() {
    return new TakeOffCheck(departure, now, problem, knowledge, counts, /* toleratesOwn= */ true);
  }

  /**
   * Returns the own flights that an option meets only in climbs and descents, and that the flight
   * already meets, either as planned or at its present delay.
   */
  public List<FlownFlight> ownMeetingsOf(Option option) {
    FlownFlight planned = knowledge.flight.with(departure.airspace(), Timing.DECLARED);
    FlownFlight delayed = planned.with(now.airspace());
    FlownFlight retimed = planned.with(option.airspace());
    long nowUs = knowledge.traffic.nowUs();
    return knowledge
        .traffic
        .ownFlights()
        .filter(other -> !planned.isExemptFrom(other))
        .filter(other ->
            new OwnPair(planned, other).meets(0) || new OwnPair(delayed, other).meets(nowUs))
        .filter(other -> new OwnPair(retimed, other).meets(nowUs))
        .filter(other -> new OwnPair(retimed, other).keepsEssentialsApart(nowUs))
        .toList();
  }

  /**
   * Returns the first whole minute within an hour at which a take-off meets nothing that is known.
   * It disregards the limits of a move, and the traffic there may have {@linkplain #gapsOf gaps}.
   */
  public Optional<Option> findLaterTime() {
    var flight =
        knowledge.flight.with(FlightAirspace.exact(now.airspace().flown()), Timing.DECLARED);
    var comparison =
        knowledge.traffic.compare(
            flight,
            FlightDelay.DELAY_MAX_US,
            each -> each.kind().isObstacle() && !(toleratesOwn && each.kind() == Kind.OWN_FLIGHT));
    return LongStream.iterate(
            firstWaitUs(),
            us -> us <= now.takeOffUs() + FlightDelay.DELAY_MAX_US,
            us -> us + MINUTE_US)
        .filter(us -> comparison.findingsAfter(us - now.takeOffUs()).isEmpty())
        .mapToObj(this::laterOption)
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** Returns the flight at a later time, provided that {@link #findLaterTime} could offer it. */
  public Optional<Option> laterOption(long takeOffUs) {
    return departure
        .at(takeOffUs, 0)
        .filter(_ -> takeOffUs > now.takeOffUs() && !problem.own().getFirst().timeLocked())
        .filter(option -> obstaclesOf(option).isEmpty() && !addsConflictOfBlocks(option));
  }

  private long firstWaitUs() {
    return MINUTE_US * Math.ceilDiv(now.takeOffUs() + MINUTE_US / 2, MINUTE_US);
  }

  private Answer search() {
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
    return new TakeOffCheck(departure, now, problem, knowledge, counts.and(selected), toleratesOwn);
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
    long lastUs = now.takeOffUs() + Math.min(problem.limits().limitUs(), FlightDelay.DELAY_MAX_US);
    Optional<Option> shortest = Optional.empty();
    for (long us = firstWaitUs(); us <= lastUs; us += MINUTE_US) {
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
    List<Finding> found =
        find(FlightAirspace.exact(option.airspace().flown()), each -> each.kind().isObstacle());
    if (!toleratesOwn || found.stream().noneMatch(each -> each.kind() == Kind.OWN_FLIGHT)) {
      return found;
    }
    List<NoticeRef> tolerated = ownMeetingsOf(option).stream().map(FlownFlight::ref).toList();
    return found.stream()
        .filter(
            each -> each.kind() != Kind.OWN_FLIGHT || !tolerated.contains(each.source().flight()))
        .toList();
  }

  /**
   * Returns whether all that could be in the way of an option is known, apart from a suspension.
   */
  public boolean isKnown(Option option) {
    return gapsOf(option).apartFromSuspension().isEmpty();
  }

  /** Returns what cannot be examined along an option's route. */
  public Unexamined gapsOf(Option option) {
    Unexamined gaps = unexaminedAlong(FlightAirspace.exact(option.airspace().flown()));
    return gaps.flights().isEmpty() || !option.airspace().isBroad() || option.amends()
        ? gaps
        : gaps.within(unexaminedAlong(option.airspace()));
  }

  private Unexamined unexaminedAlong(FlightAirspace airspace) {
    return knowledge.traffic.unexaminedAlong(knowledge.flight.with(airspace, Timing.DECLARED));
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
