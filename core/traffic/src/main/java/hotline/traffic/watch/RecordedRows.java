package hotline.traffic.watch;

import hotline.traffic.csv.RecordingReader;
import hotline.traffic.report.AircraftLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the rows of a recording compactly, in 40 bytes each, because one day may have 70 million.
 */
final class RecordedRows {
  private static final int ROWS_PER_BLOCK = 1 << 10;

  // The byte offset of each value within a row. Heights are stored as floats, which are accurate to
  // 0.004 ft.
  private static final int LAT_OFFSET = 8;
  private static final int LNG_OFFSET = 16;
  private static final int HEIGHT_OFFSET = 24;
  private static final int SPEED_OFFSET = 28;
  private static final int TRACK_ANGLE_OFFSET = 32;
  private static final int VERTICAL_RATE_OFFSET = 36;
  private static final int ROW_BYTES = 40;

  private final List<ByteBuffer> blocks = new ArrayList<>();
  private int size;

  /** Appends a row and returns its index. */
  int add(RecordingReader.Row row) {
    if (size % ROWS_PER_BLOCK == 0) {
      blocks.add(ByteBuffer.allocate(ROWS_PER_BLOCK * ROW_BYTES));
    }
    blocks
        .getLast()
        .putLong(row.timeUs())
        .putDouble(row.place().latNanodegrees() * 1e-9)
        .putDouble(row.place().lngNanodegrees() * 1e-9)
        .putFloat((float) row.heightFt())
        .putFloat((float) row.knots())
        .putFloat((float) row.trackDegrees())
        .putFloat((float) row.climbFpm());
    return size++;
  }

  int size() {
    return size;
  }

  long timeUs(int rowIndex) {
    return blocks.get(rowIndex / ROWS_PER_BLOCK).getLong(rowIndex % ROWS_PER_BLOCK * ROW_BYTES);
  }

  /**
   * Returns a row as an observation at the given time. {@code before} is the same aircraft's
   * previous observation.
   */
  Tracker.Observation observationAt(
      int rowIndex, long timeUs, Tracker.@Nullable Observation before) {
    ByteBuffer block = blocks.get(rowIndex / ROWS_PER_BLOCK);
    int offset = rowIndex % ROWS_PER_BLOCK * ROW_BYTES;
    double lat = block.getDouble(offset + LAT_OFFSET);
    double lng = block.getDouble(offset + LNG_OFFSET);
    double knots = block.getFloat(offset + SPEED_OFFSET);
    double climbFpm = block.getFloat(offset + VERTICAL_RATE_OFFSET);
    return new Tracker.Observation(
        timeUs,
        lat,
        lng,
        before != null && before.latDegrees() == lat && before.lngDegrees() == lng,
        block.getFloat(offset + HEIGHT_OFFSET),
        AircraftLimits.isSpeed(knots) ? knots : Double.NaN,
        block.getFloat(offset + TRACK_ANGLE_OFFSET),
        AircraftLimits.isRate(climbFpm) ? climbFpm : Double.NaN,
        Double.NaN);
  }
}
