package hotline.planner;

import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * The airspace that an airborne flight needs in order to reach a new level: its present level, the
 * new one and all levels between, until it can have arrived.
 */
public final class LevelChange {
  /** The time allowed for passing the clearance to the crew, and for the crew to react. */
  private static final long REACTION_US = 60_000_000;

  /** The rate that is assumed unless a flight has declared a slower one. */
  public static final long FEET_PER_MINUTE = 500;

  private LevelChange() {}

  /**
   * Returns the blocks that protect a change of level, in addition to the moved volumes. The result
   * is empty if the level does not change, or if the flight has no volume during the change.
   *
   * @param volumes the flight before the move
   * @param move a move that keeps all volumes within the valid heights
   * @param fromUs the present
   * @param clearedByUs the time by which the move is applied
   */
  public static List<Volume> blocks(
      List<FlightVolume> volumes, Displacement move, long fromUs, long clearedByUs) {
    return blocks(volumes, move, fromUs, clearedByUs, FEET_PER_MINUTE);
  }

  /**
   * Works like {@link #blocks(List, Displacement, long, long)}, for a flight with its own slowest
   * rate.
   */
  public static List<Volume> blocks(
      List<FlightVolume> volumes,
      Displacement move,
      long fromUs,
      long clearedByUs,
      long feetPerMinute) {
    if (move.feet() == 0) {
      return List.of();
    }
    long arrivalUs =
        clearedByUs
            + REACTION_US
            + 60_000_000 * Math.abs(move.feet()) / Math.min(FEET_PER_MINUTE, feetPerMinute);
    List<Volume> blocks = new ArrayList<>();
    for (FlightVolume each : volumes) {
      long startUs = Math.max(fromUs, each.volume().times().startUs());
      long endUs = Math.min(arrivalUs, each.volume().times().endUs());
      if (startUs < endUs) {
        blocks.add(
            new Volume(
                each.volume().footprint(),
                heightsCrossed(each, move),
                new TimeInterval(startUs, endUs)));
      }
    }
    return List.copyOf(blocks);
  }

  /** Returns whether all paths lie in their footprints, so that the blocks contain the aircraft. */
  static boolean canBeProtected(List<FlightVolume> volumes) {
    return volumes.stream()
        .allMatch(
            each -> each.path() == null || each.path().staysWithin(each.volume().footprint()));
  }

  /**
   * Returns the heights at which the aircraft may be during the change. The buffer around a path is
   * left out, because the minima are applied to a block anyway.
   */
  private static HeightBand heightsCrossed(FlightVolume volume, Displacement move) {
    HeightBand band = volume.volume().heights();
    long lowest = band.floor();
    long highest = band.highest();
    FlightPath path = volume.path();
    if (path != null) {
      LongSummaryStatistics heights =
          path.points().stream().mapToLong(PathPoint::height).summaryStatistics();
      lowest = heights.getMin();
      highest = heights.getMax();
    }
    long change = move.heightChangeIn(band.datum());
    // The ground stays where it is, so a block that reaches it may already end at its datum's
    // limit.
    return new HeightBand(
        band.datum(),
        Math.max(band.datum().least(), lowest + Math.min(0, change)),
        Math.min(band.datum().most(), highest + Math.max(0, change)));
  }
}
