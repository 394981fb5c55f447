package hotline.node.service.plan;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.service.common.KeepOutCrossing;
import hotline.node.service.common.ViewContext;
import hotline.planner.Displacement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the planner from moving a flight into a keep-out of which it is clear. A keep-out that the
 * flight already crosses does not restrict it, so that its conflicts can still be resolved.
 *
 * <p>This class is not thread-safe.
 */
final class KeepOutRestrictions {
  private final ViewContext context;
  private final Terms terms;
  private final Map<NoticeRef, List<KeepOutCrossing>> avoidedByFlight = new HashMap<>();
  private final Set<NoticeRef> restrictedFlights = new HashSet<>();
  private List<KeepOutCrossing> keepOuts = List.of();
  private long nowUs;
  private long clearedByUs;

  KeepOutRestrictions(ViewContext context, Terms terms) {
    this.context = context;
    this.terms = terms;
  }

  /**
   * Reads the keep-outs for one search or check.
   *
   * @param clearedByUs the time by which a move is applied
   */
  void update(long clearedByUs) {
    this.clearedByUs = clearedByUs;
    nowUs = Math.min(clearedByUs, Micros.fromInstant(context.clock().instant()));
    keepOuts = KeepOutCrossing.all(context, terms);
    avoidedByFlight.clear();
  }

  /** Returns whether a move, or an airborne flight's way to its new level, enters a keep-out. */
  boolean forbids(MovableFlight flight, Displacement move) {
    List<KeepOutCrossing> avoided =
        avoidedByFlight.computeIfAbsent(
            flight.ref(),
            _ ->
                keepOuts.stream()
                    .filter(each ->
                        !each.isCrossedBy(
                            flight.atItsDelay(flight.airspace().flown().volumes()), nowUs))
                    .toList());
    if (avoided.isEmpty()) {
      return false;
    }
    List<ExactVolume> moved =
        flight
            .afterLevelChange(move, clearedByUs)
            .map(after -> flight.atItsDelay(after.flown().volumes()))
            .orElse(List.of());
    boolean enters = avoided.stream().anyMatch(each -> each.isCrossedBy(moved, nowUs));
    if (enters) {
      restrictedFlights.add(flight.ref());
    }
    return enters;
  }

  /** Returns whether a keep-out has ruled out a move of this flight. */
  boolean hasRestricted(NoticeRef flight) {
    return restrictedFlights.contains(flight);
  }
}
