package hotline.node.service.plan;

import hotline.api.query.OutlookApi.Prospect;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.planner.Displacement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects the moves that the day board proposes for one flight. It uses only what the node knows,
 * and sends nothing. The proposals differ in kind: a later time, an earlier time, a higher level, a
 * lower level, or both a time and a level if that leaves fewer conflicts than either.
 */
final class BoardProposals {
  private static final int PROPOSALS_MAX = 3;

  /** The number of moves of one kind that are checked in full, which bounds the work. */
  private static final int CHECKS_MAX = 6;

  /** The crew needs at least this time to learn of an earlier take-off. */
  private static final long LEAD_US = TimeUnit.MINUTES.toMicros(10);

  /** A change of level by one foot weighs as much as this change of time, in seconds. */
  private static final double SECONDS_PER_FOOT = 0.3;

  private enum Direction {
    LATER,
    EARLIER,
    HIGHER,
    LOWER,
    BOTH;

    static Direction of(SuggestedMove move) {
      if (move.feet() == 0) {
        return move.seconds() > 0 ? LATER : EARLIER;
      }
      return move.seconds() != 0 ? BOTH : move.feet() > 0 ? HIGHER : LOWER;
    }
  }

  private BoardProposals() {}

  /**
   * Returns the proposals, with the fewest remaining conflicts first. A move after which something
   * is not known is never proposed, because it would look better than it may be. A suspension is
   * the exception, because it affects the unmoved flight too.
   *
   * @param isAdvisable says whether a move is acceptable apart from the traffic
   */
  static List<Prospect> of(FlightProspects prospects, Predicate<Displacement> isAdvisable) {
    int present = prospects.prospectOf(Displacement.NONE).conflicts();
    if (present == 0) {
      return List.of();
    }
    long earliestUs = Math.min(0, prospects.traffic().nowUs() + LEAD_US - prospects.takeOffUs());
    List<Prospect> candidates =
        prospects.levelsAt(0).stream()
            .filter(each -> each.move().feet() == 0 || isAdvisable.test(displacementOf(each)))
            .flatMap(each ->
                prospects.hasStarted()
                    ? Stream.of(each)
                    : prospects.timesAt(each.move().feet()).stream())
            .filter(each ->
                (each.isComplete() || prospects.isSuspended()) && each.conflicts() < present)
            .filter(each -> displacementOf(each).us() >= earliestUs)
            .sorted(
                Comparator.comparingInt(Prospect::conflicts)
                    .thenComparing(each -> Direction.of(each.move()) == Direction.BOTH)
                    .thenComparingDouble(BoardProposals::sizeOf))
            .toList();
    List<Prospect> proposals = new ArrayList<>();
    Map<Direction, Integer> checks = new HashMap<>();
    for (Prospect each : candidates) {
      Direction direction = Direction.of(each.move());
      Displacement move = displacementOf(each);
      if (proposals.size() < PROPOSALS_MAX
          && proposals.stream()
              .noneMatch(it -> direction == Direction.BOTH || Direction.of(it.move()) == direction)
          && checks.merge(direction, 1, Integer::sum) <= CHECKS_MAX
          && prospects.isPossible(move)
          && (each.isComplete() || prospects.isKnownAfter(move))
          && prospects.findObjection(move).isEmpty()
          && isAdvisable.test(move)) {
        proposals.add(prospects.prospectOf(move));
      }
    }
    return proposals;
  }

  private static double sizeOf(Prospect prospect) {
    return Math.abs((double) prospect.move().seconds())
        + SECONDS_PER_FOOT * Math.abs((double) prospect.move().feet());
  }

  private static Displacement displacementOf(Prospect prospect) {
    return new Displacement(
        prospect.move().feet(), TimeUnit.SECONDS.toMicros(prospect.move().seconds()));
  }
}
