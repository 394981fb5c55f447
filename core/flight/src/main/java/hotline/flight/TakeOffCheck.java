package hotline.flight;

import hotline.airspace.DeclaredVolume;
import hotline.airspace.TimeInterval;
import hotline.flight.Departure.Option;
import hotline.line.commitment.ExactVolume;
import hotline.planner.Displacement;
import hotline.planner.FlightVolume;
import hotline.planner.MoveLimits;
import hotline.planner.OwnFlight;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Checks a flight that is ready to take off, and finds the shortest wait and the nearest level that
 * clear it.
 *
 * <p>The route is compared with the other parties' known volumes and with this party's flights. A
 * wait or a level is proposed only if it meets none of them, and if the planner's rules permit it
 * as a move of the retimed flight. If it amends a broad flight, the new blocks must not create a
 * conflict either.
 *
 * <p>This class is not thread-safe.
 *
 * @param <K> the type that identifies a flight
 */
public final class TakeOffCheck<K> {
  private static final long MINUTE_US = 60_000_000;

  /** The longest wait that is preferred to a change of level. */
  private static final long SHORT_WAIT_MAX_US = 5 * MINUTE_US;

  private static final long LEVEL_SPACING_FEET = 1_000;

  /** What the caller knows about the airspace, apart from the volumes of flights. */
  public interface Surroundings {
    /** Airspace without a keep-out, in which all flights are known. */
    Surroundings OPEN =
        new Surroundings() {
          @Override
          public boolean obstruct(FlownRoute route) {
            return false;
          }

          @Override
          public boolean areKnownAlong(FlownRoute route) {
            return true;
          }
        };

    /** Returns whether a route enters airspace that it must avoid, such as a keep-out. */
    boolean obstruct(FlownRoute route);

    /** Returns whether all volumes of other parties that are near a route are known. */
    boolean areKnownAlong(FlownRoute route);

    /** Returns {@link AllocationCheck#changesToOwnLevels} for the checked flight. */
    default List<Long> changesToOwnLevels() {
      return List.of();
    }
  }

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
   * @param inTheWay the flights with which a take-off now conflicts
   * @param later the shortest wait that clears the flight; empty if none is needed or found
   * @param otherLevel the best level for a take-off now; empty if none is needed or found. A flight
   *     in another party's levels is offered an own level even if nothing is in its way
   */
  public record Answer<K>(
      Outcome outcome, List<K> inTheWay, Optional<Option> later, Optional<Option> otherLevel) {}

  private final K id;
  private final Departure departure;
  private final Option now;
  private final PlanningProblem<K> problem;
  private final Surroundings surroundings;
  private final Map<K, List<DeclaredVolume>> ownTraffic = new LinkedHashMap<>();
  private final Map<K, List<DeclaredVolume>> otherTraffic = new LinkedHashMap<>();

  /**
   * Prepares the check of one flight.
   *
   * @param now the result of {@link Departure#now}
   * @param traffic the flights to avoid, with this party's as they are really flown. It includes
   *     the checked flight, from which only the locks, the constraints and the earlier changes of
   *     level are taken. Its restrictions are asked about moves from {@code now}.
   */
  public TakeOffCheck(
      K id,
      Departure departure,
      Option now,
      PlanningProblem<K> traffic,
      Surroundings surroundings) {
    this.id = id;
    this.departure = departure;
    this.now = now;
    this.surroundings = surroundings;
    List<OwnFlight<K>> own = new ArrayList<>();
    for (OwnFlight<K> each : traffic.own()) {
      if (each.id().equals(id)) {
        own.add(retimed(each, now));
      } else {
        own.add(each);
        ownTraffic.put(each.id(), protect(each.volumes(), traffic));
      }
    }
    traffic.others().forEach(each -> otherTraffic.put(each.id(), protect(each.volumes(), traffic)));
    // The flight is on the ground, so the planner must not take it to be under way.
    long beforeStartUs = GridBlocks.spanOf(now.airspace().flown().volumes()).startUs() - 1;
    problem =
        new PlanningProblem<>(
            own,
            traffic.others(),
            traffic.minima(),
            traffic.limits(),
            beforeStartUs,
            traffic.restrictions());
  }

  /** Returns the route at a take-off now, from which the limit of a wait is counted. */
  private static <K> OwnFlight<K> retimed(OwnFlight<K> flight, Option now) {
    return PlannerFlights.toOwnFlight(
        flight.id(),
        FlightAirspace.exact(now.airspace().flown()),
        new Displacement(flight.offset().feet(), 0),
        flight.levelLocked(),
        flight.timeLocked(),
        flight.constraints());
  }

  private static List<DeclaredVolume> protect(
      List<FlightVolume> volumes, PlanningProblem<?> traffic) {
    return volumes.stream()
        .map(each -> new DeclaredVolume(each.volume(), each.path(), traffic.minima()))
        .toList();
  }

  /** Checks a take-off now, and searches for a wait and a level if anything is in its way. */
  public Answer<K> answer() {
    FlownRoute route = now.airspace().flown();
    List<K> inTheWay = flightsInTheWay();
    boolean isKnown = surroundings.areKnownAlong(route);
    if (inTheWay.isEmpty() && !surroundings.obstruct(route)) {
      Outcome outcome = isKnown ? Outcome.NO_KNOWN_CONFLICT : Outcome.NOT_KNOWN;
      return new Answer<>(outcome, inTheWay, Optional.empty(), findOwnLevel());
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
    return new Answer<>(outcome, inTheWay, later, level);
  }

  /**
   * Returns the shortest wait that clears the flights that are already flying. It is the last
   * resort for the outcome {@link Outcome#NO_MOVE}. At a busy airfield, the plans of flights on the
   * ground can leave no gap at all, although those flights can still wait in their turn. The wait
   * may leave a conflict with such a flight, but it creates none.
   *
   * @return empty if no such flight is in the way, or if no wait clears them
   */
  public Optional<Option> findWaitBehind(Predicate<K> isFlying) {
    return flightsInTheWay().stream().anyMatch(isFlying)
        ? behind(isFlying).findShortestWait()
        : Optional.empty();
  }

  /** Returns this check without the flights on the ground that are in the way of a take-off now. */
  public TakeOffCheck<K> behind(Predicate<K> isFlying) {
    List<K> inTheWay = flightsInTheWay();
    return among(each -> isFlying.test(each) || !inTheWay.contains(each));
  }

  /** Returns this check against only some of the flights. */
  public TakeOffCheck<K> among(Predicate<K> counts) {
    return new TakeOffCheck<>(
        id,
        departure,
        now,
        new PlanningProblem<>(
            problem.own().stream()
                .filter(each -> each.id().equals(id) || counts.test(each.id()))
                .toList(),
            problem.others().stream().filter(each -> counts.test(each.id())).toList(),
            problem.minima(),
            problem.limits(),
            problem.nowUs(),
            problem.restrictions()),
        surroundings);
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
    return surroundings.changesToOwnLevels().stream()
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
        .filter(option -> move.us() >= 0 && isFree(option.airspace().flown()))
        .filter(option -> move.equals(Displacement.NONE) || isPermitted(option, move));
  }

  private boolean isPermitted(Option option, Displacement move) {
    return !addsConflictOfBlocks(option) && Planner.check(problem, Map.of(id, move)).isEmpty();
  }

  private boolean isFree(FlownRoute route) {
    return flightsInTheWayOf(route).isEmpty()
        && !surroundings.obstruct(route)
        && surroundings.areKnownAlong(route);
  }

  private boolean addsConflictOfBlocks(Option option) {
    List<K> after = conflictsOfAmendedBlocks(option);
    return !after.isEmpty()
        && !conflictsOf(departure.airspace().declared(), otherTraffic).containsAll(after);
  }

  /** Returns the other parties' flights that conflict with the new blocks of an option, if any. */
  public List<K> conflictsOfAmendedBlocks(Option option) {
    return option.amends() && option.airspace().isBroad()
        ? conflictsOf(option.airspace().declared(), otherTraffic)
        : List.of();
  }

  /** Returns the flights with which a take-off now conflicts, without searching for a move. */
  public List<K> flightsInTheWay() {
    return flightsInTheWayOf(now.airspace().flown());
  }

  private List<K> flightsInTheWayOf(FlownRoute route) {
    List<K> found = new ArrayList<>(conflictsOf(route.volumes(), otherTraffic));
    found.addAll(conflictsOf(route.volumes(), ownTraffic));
    return found;
  }

  private List<K> conflictsOf(List<ExactVolume> volumes, Map<K, List<DeclaredVolume>> traffic) {
    List<DeclaredVolume> own = volumes.stream().map(each -> each.under(problem.minima())).toList();
    return traffic.entrySet().stream()
        .filter(flight -> flight.getValue().stream().anyMatch(each -> conflicts(each, own)))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean conflicts(DeclaredVolume other, List<DeclaredVolume> own) {
    TimeInterval times = other.times();
    return own.stream().anyMatch(each -> each.times().meets(times) && each.conflictsWith(other));
  }
}
