package hotline.traffic.watch;

import hotline.traffic.report.AircraftLimits;
import java.util.List;

/**
 * Measures how much of a recording a {@link Replay} can compare, since it compares only
 * simultaneous rows with a pressure altitude. Without this measure, an unsuitable recording would
 * look like a day without any loss.
 *
 * @param rowsWithoutHeight the number of rows whose pressure altitude is unknown or impossible
 * @param pairsComparedPercent the share of concurrently flying pairs that have simultaneous rows,
 *     estimated from a sample; 100 if there is no pair
 */
public record ReplayCoverage(long rowsWithoutHeight, int pairsComparedPercent) {
  /** The sample size, which gives a share that is accurate to a few per cent. */
  private static final int SAMPLE_ROW_COUNT = 1_000;

  /** Measures the coverage of a recording. */
  public static ReplayCoverage of(Recording recording) {
    List<Flight> flights = recording.flights();
    long step = 1 + flights.stream().mapToLong(Flight::size).sum() / SAMPLE_ROW_COUNT;
    long rows = 0;
    long withoutHeight = 0;
    long pairs = 0;
    long compared = 0;
    for (Flight flight : flights) {
      for (int row = 0; row < flight.size(); row++) {
        withoutHeight += AircraftLimits.isHeight(flight.observationAt(row).heightFt()) ? 0 : 1;
        if (rows++ % step == 0) {
          long timeUs = flight.timeUs(row);
          for (Flight other : flights) {
            long gapUs = other.equals(flight) ? Long.MAX_VALUE : rowGapAroundUs(other, timeUs);
            pairs += gapUs <= PairLoss.GAP_US ? 1 : 0;
            compared += gapUs == 0 ? 1 : 0;
          }
        }
      }
    }
    return new ReplayCoverage(withoutHeight, pairs == 0 ? 100 : (int) (100 * compared / pairs));
  }

  /**
   * Returns the gap between a flight's rows around a time: 0 on a row, and {@link Long#MAX_VALUE}
   * outside the flight.
   */
  private static long rowGapAroundUs(Flight flight, long timeUs) {
    int before = 0;
    int after = flight.size() - 1;
    if (timeUs < flight.timeUs(before) || timeUs > flight.timeUs(after)) {
      return Long.MAX_VALUE;
    }
    while (after - before > 1) {
      int middle = (before + after) >>> 1;
      if (flight.timeUs(middle) < timeUs) {
        before = middle;
      } else {
        after = middle;
      }
    }
    boolean onRow = flight.timeUs(before) == timeUs || flight.timeUs(after) == timeUs;
    return onRow ? 0 : flight.timeUs(after) - flight.timeUs(before);
  }
}
