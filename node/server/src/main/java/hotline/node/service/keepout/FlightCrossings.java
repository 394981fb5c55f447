package hotline.node.service.keepout;

import hotline.airspace.AgreedMinima;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.TimeInterval;
import hotline.line.commitment.ExactVolume;
import java.util.ArrayList;
import java.util.List;

/** Finds when a flight comes within the separation minima of a keep-out. */
final class FlightCrossings {
  private FlightCrossings() {}

  /**
   * Returns the times of each volume that conflicts with the keep-out, limited to its period.
   *
   * @param blocks the keep-out's volumes, which all have the same times
   */
  static List<TimeInterval> find(
      List<ExactVolume> flight, List<DeclaredVolume> blocks, AgreedMinima minima) {
    TimeInterval period = blocks.getFirst().times();
    List<TimeInterval> crossings = new ArrayList<>();
    for (ExactVolume each : flight) {
      each.occupiedTimes()
          .common(period)
          .filter(_ -> blocks.stream().anyMatch(each.under(minima)::conflictsWith))
          .ifPresent(crossings::add);
    }
    return List.copyOf(crossings);
  }
}
