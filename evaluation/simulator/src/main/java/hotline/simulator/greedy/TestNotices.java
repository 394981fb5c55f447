package hotline.simulator.greedy;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeBody;
import hotline.record.merkle.Merkle;
import hotline.simulator.world.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds notices whose extents range from the smallest to the largest that the rules allow. */
final class TestNotices {
  static final int COMMITMENT_LEAF_COUNT = 4;

  private static final int S2_CELL_LEVEL = 10;
  private static final int CELLS_PER_EXTENT_MAX = 32;
  private static final int EXTENTS_PER_NOTICE_MAX = 8;
  private static final int S2_FACE_COUNT = 6;
  private static final Position CENTRE_POSITION = new Position(46_000_000_000L, 8_000_000_000L);
  private static final long SMALL_RADIUS_MM = 5_000_000;
  private static final long LARGE_RADIUS_MM = 150_000_000;
  private static final Cells SMALL_AREA_CELLS =
      Cells.covering(
          new Circle(CENTRE_POSITION, SMALL_RADIUS_MM), S2_CELL_LEVEL, CELLS_PER_EXTENT_MAX);

  private TestNotices() {}

  /**
   * Returns a single small extent: a circle with a radius of 5 km, 1,000 ft high, for ten minutes
   * starting in an hour.
   */
  static List<Extent> smallExtents(long nowUs) {
    long startUs =
        nowUs / StateMachineLine.MINUTE_US * StateMachineLine.MINUTE_US + StateMachineLine.HOUR_US;
    return List.of(
        new Extent(
            SMALL_AREA_CELLS,
            thousandFootBand(10),
            new TimeInterval(startUs, startUs + 10 * StateMachineLine.MINUTE_US)));
  }

  /** Returns an extent of six cells that covers the whole world at all heights for a day. */
  static List<Extent> worldwideExtents(long nowUs) {
    long startUs = nowUs / StateMachineLine.MINUTE_US * StateMachineLine.MINUTE_US;
    long[] faces = new long[S2_FACE_COUNT];
    for (int i = 0; i < S2_FACE_COUNT; i++) {
      faces[i] = ((long) i << 61) | (1L << 60);
    }
    return List.of(
        new Extent(
            Cells.of(faces),
            new HeightBand(Datum.STANDARD_PRESSURE, -1_000, 100_000),
            new TimeInterval(startUs, startUs + StateMachineLine.DAY_US)));
  }

  /**
   * Returns as many extents as a notice may have, each with up to the given number of grid cells.
   */
  static List<Extent> largestExtents(long nowUs, int maxCellsPerExtent) {
    Cells largeAreaCells =
        Cells.covering(
            new Circle(CENTRE_POSITION, LARGE_RADIUS_MM), S2_CELL_LEVEL, maxCellsPerExtent);
    long startUs = nowUs / StateMachineLine.MINUTE_US * StateMachineLine.MINUTE_US;
    List<Extent> extents = new ArrayList<>();
    for (int i = 0; i < EXTENTS_PER_NOTICE_MAX; i++) {
      long fromUs = startUs + i * StateMachineLine.MINUTE_US;
      extents.add(
          new Extent(
              largeAreaCells,
              thousandFootBand(10 + i),
              new TimeInterval(fromUs, fromUs + StateMachineLine.MINUTE_US)));
    }
    return extents;
  }

  private static HeightBand thousandFootBand(int floorThousandsFt) {
    return new HeightBand(
        Datum.STANDARD_PRESSURE, floorThousandsFt * 1_000L, (floorThousandsFt + 1) * 1_000L);
  }

  /** Returns the first version of a notice with a new entity id. */
  static NoticeBody.Declare newNotice(Seed.RandomStream random, List<Extent> extents) {
    byte[] entityIdBytes = new byte[EntityId.LENGTH_BYTES];
    random.nextBytes(entityIdBytes);
    return newNoticeVersion(new EntityId(entityIdBytes), 1, extents);
  }

  static NoticeBody.Declare newNoticeVersion(
      EntityId entity, long versionNumber, List<Extent> extents) {
    return new NoticeBody.Declare(
        entity,
        versionNumber,
        StateMachineLine.NOTICE_CATEGORY,
        extents,
        Merkle.EMPTY_ROOT,
        COMMITMENT_LEAF_COUNT,
        Optional.empty());
  }
}
