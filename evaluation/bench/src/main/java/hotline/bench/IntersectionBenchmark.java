package hotline.bench;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Measures the overlap test for two volumes of typical size. It uses volumes that overlap or nearly
 * overlap, because those are the most expensive cases.
 */
@State(Scope.Thread)
public class IntersectionBenchmark {
  private static final long BUFFER_MM = 4_630_000;
  private static final HeightBand HEIGHT_BAND =
      new HeightBand(Datum.STANDARD_PRESSURE, 34_500, 35_500);
  private static final TimeInterval TIME_SPAN = new TimeInterval(0, 180_000_000);

  private final Volume eastboundSegment =
      segmentVolume(46_500_000_000L, 8_000_000_000L, 300_000_000L);
  private final Volume crossingSegment =
      segmentVolume(46_500_000_000L, 8_200_000_000L, -300_000_000L);
  private final Volume parallelSegment =
      segmentVolume(46_590_000_000L, 8_000_000_000L, 300_000_000L);
  private final Volume circleVolume =
      new Volume(
          new Circle(new Position(46_700_000_000L, 8_150_000_000L), 9_260_000),
          HEIGHT_BAND,
          TIME_SPAN);

  /** Tests whether the volumes of two crossing flight segments overlap. */
  @Benchmark
  public boolean crossing() {
    return eastboundSegment.overlaps(crossingSegment, 3_000);
  }

  /**
   * Tests whether the volumes of two parallel flight segments overlap. The volumes miss each other
   * narrowly.
   */
  @Benchmark
  public boolean beside() {
    return eastboundSegment.overlaps(parallelSegment, 3_000);
  }

  /**
   * Tests whether the volume of a flight segment overlaps a circular volume with a radius of 5 NM.
   */
  @Benchmark
  public boolean circle() {
    return eastboundSegment.overlaps(circleVolume, 3_000);
  }

  /** Computes the coarse grid cells that cover the volume of a flight segment. */
  @Benchmark
  public Cells covering() {
    return Cells.covering(eastboundSegment.footprint(), 10, 32);
  }

  private static Volume segmentVolume(long lat, long lng, long lngDelta) {
    Outline outline =
        Outline.around(
            List.of(new Position(lat, lng), new Position(lat, lng + lngDelta)), BUFFER_MM);
    return new Volume(outline, HEIGHT_BAND, TIME_SPAN);
  }
}
