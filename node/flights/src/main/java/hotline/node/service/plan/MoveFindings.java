package hotline.node.service.plan;

import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic;
import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Kind;
import hotline.flight.OwnPair;
import hotline.flight.Timing;
import hotline.line.base.NoticeRef;
import hotline.planner.Displacement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what one flight meets after each of the planner's moves, and applies the planner's policy: a
 * move must create no finding, and may keep one only if the planner can judge that it gets no
 * worse. It cannot for another party's flight, if either flight is off its time. This class is not
 * thread-safe.
 */
final class MoveFindings {
  private final MovableFlight flight;
  private final KnownTraffic traffic;
  private final long clearedByUs;
  private final long spreadUs;
  private final Predicate<Finding> mustEnd;
  private final Map<NoticeRef, Timing> tableTimings;
  private final boolean isRestricted;
  private final Map<Long, Optional<KnownTraffic.Comparison>> comparisonsByLevel = new HashMap<>();
  private final Map<Displacement, Finding> obstaclesByMove = new HashMap<>();
  private @Nullable List<Finding> present;

  /**
   * Prepares the findings of a flight.
   *
   * @param clearedByUs the time by which a move is applied
   * @param spreadUs the largest change of time
   * @param endsAll whether a move must also end the present findings with this party's flights
   */
  MoveFindings(
      MovableFlight flight,
      KnownTraffic traffic,
      long clearedByUs,
      long spreadUs,
      boolean endsAll) {
    this.flight = flight;
    this.traffic = traffic;
    this.clearedByUs = clearedByUs;
    this.spreadUs = spreadUs;
    mustEnd =
        each ->
            each.kind() == Kind.HELD
                || each.kind() == Kind.UNKNOWN
                || (isEndable(each) && (endsAll || each.kind() == Kind.OTHER_FLIGHT));
    tableTimings =
        traffic
            .ownFlights()
            .collect(Collectors.toMap(FlownFlight::ref, each -> Timing.exactly(each.delayUs())));
    isRestricted = traffic.mayMeet(flight.flown(), this::restricts);
  }

  /** Returns whether a finding is one that the search for a single flight tries to end too. */
  static boolean isEndable(Finding finding) {
    return finding.kind() == Kind.OWN_FLIGHT
        || (finding.kind() == Kind.OTHER_FLIGHT && !finding.isAsDeclared());
  }

  /**
   * The planner's own tables compare flights that move together: another party's at the declared
   * times, and this party's at their delays. Its enquiries have closed the gaps at the declared
   * times.
   */
  private boolean restricts(Finding finding) {
    return switch (finding.kind()) {
      case OTHER_FLIGHT, UNKNOWN -> !finding.isAsDeclared();
      case OWN_FLIGHT ->
          mustEnd.test(finding)
              || !finding.ownTiming().equals(Timing.exactly(flight.flown().delayUs()))
              || !finding.otherTiming().equals(tableTimings.get(finding.source().flight()));
      case KEEP_OUT, HELD -> true;
      case INTENDED -> false;
    };
  }

  /** Returns a finding that rules out a move, and that the planner's tables do not contain. */
  Optional<Finding> findObstacle(Displacement move) {
    if (!isRestricted) {
      return Optional.empty();
    }
    Optional<Finding> found =
        comparisonsByLevel
            .computeIfAbsent(
                move.feet(),
                feet ->
                    after(new Displacement(feet, 0))
                        .map(it -> traffic.compare(it, spreadUs, this::restricts)))
            .stream()
            .flatMap(each -> each.findingsAfter(move.us()).stream())
            .filter(
                each -> mustEnd.test(each) || !present().contains(each) || bringsCloser(each, move))
            .findFirst();
    found.ifPresent(each -> obstaclesByMove.put(move, each));
    return found;
  }

  /** Applies the rule of {@link OwnPair} to a sortie at the times that the tables do not cover. */
  private boolean bringsCloser(Finding finding, Displacement move) {
    return finding.kind() == Kind.OWN_FLIGHT
        && traffic
            .ownFlights()
            .filter(other -> other.ref().equals(finding.source().notice()))
            .filter(other ->
                Stream.of(flight.flown(), other).anyMatch(it -> it.airspace().isSortieWithBlocks()))
            .anyMatch(other ->
                after(move)
                    .filter(moved ->
                        !new OwnPair(moved, other)
                            .mayReplace(new OwnPair(flight.flown(), other), traffic.nowUs()))
                    .isPresent());
  }

  private Optional<FlownFlight> after(Displacement move) {
    return flight.afterLevelChange(move, clearedByUs).map(flight.flown()::with);
  }

  /** Returns what the flight meets where it is. */
  List<Finding> present() {
    if (present == null) {
      present =
          traffic.compare(flight.flown(), 0, each -> each.kind() != Kind.UNKNOWN).findingsAfter(0);
    }
    return present;
  }

  /**
   * Returns the obstacles that remain after a move, apart from the conflicts that the record shows.
   */
  Stream<Finding> remainingAfter(Displacement move) {
    return after(move).stream().flatMap(this::remainingAt);
  }

  /** Works like {@link #remainingAfter}, for the flight as it is after any change. */
  Stream<Finding> remainingAt(FlownFlight changed) {
    Predicate<Finding> counts = each -> each.kind().isObstacle() && !each.isDeclaredConflict();
    return traffic.compare(changed, 0, counts).findingsAfter(0).stream();
  }

  /** Returns the findings that have ruled out a move so far. */
  Stream<Finding> obstaclesFound() {
    return obstaclesByMove.values().stream();
  }
}
