package hotline.line.disclosure;

import hotline.airspace.Circle;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Granularity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Partitions the volumes of a notice into a few groups, each of which becomes one extent.
 *
 * <p>A single extent around a long flight would claim a whole country for an hour. The volumes are
 * therefore sorted by datum and time, and divided into a limited number of consecutive runs.
 * Dynamic programming finds the division that minimises the total size of the runs, where size is
 * the latitude and longitude bounding box × rounded height × rounded duration. The bounding box is
 * only a heuristic for choosing the division; it never determines what an extent covers.
 */
final class VolumeGrouping {
  private static final double METRES_PER_DEGREE = 111_195;
  private static final double DEGREES_PER_NANODEGREE = 1e-9;

  private final List<ExactVolume> sortedVolumes;
  private final Granularity granularity;

  private VolumeGrouping(List<ExactVolume> sortedVolumes, Granularity granularity) {
    this.sortedVolumes = sortedVolumes;
    this.granularity = granularity;
  }

  /**
   * Divides the volumes into at most {@code groupsMax} groups, each with a single height datum.
   * {@code groupsMax} must be at least the number of different datums among the volumes.
   */
  static List<List<ExactVolume>> partition(
      List<ExactVolume> volumes, Granularity granularity, int groupsMax) {
    List<ExactVolume> sortedVolumes =
        volumes.stream()
            .sorted(
                Comparator.comparing((ExactVolume exact) -> exact.volume().heights().datum())
                    .thenComparingLong(exact -> exact.volume().times().startUs()))
            .toList();
    return new VolumeGrouping(sortedVolumes, granularity).findBestPartition(groupsMax);
  }

  private List<List<ExactVolume>> findBestPartition(int groupsMax) {
    int count = sortedVolumes.size();
    // minTotalSize[g][end] is the minimum total size when the first `end` volumes are divided into
    // g + 1 groups. lastGroupStart[g][end] is the index at which the last of those groups starts.
    double[][] minTotalSize = new double[groupsMax][count + 1];
    int[][] lastGroupStart = new int[groupsMax][count + 1];
    for (double[] row : minTotalSize) {
      Arrays.fill(row, Double.POSITIVE_INFINITY);
    }
    for (int begin = 0; begin < count; begin++) {
      GroupBounds bounds = new GroupBounds();
      for (int end = begin + 1;
          end <= count && bounds.tryAddVolume(sortedVolumes.get(end - 1));
          end++) {
        double groupSize = bounds.approximateSpaceTimeSize();
        for (int g = 0; g < groupsMax; g++) {
          double sizeOfEarlierGroups =
              begin == 0 ? 0 : g == 0 ? Double.POSITIVE_INFINITY : minTotalSize[g - 1][begin];
          if (sizeOfEarlierGroups + groupSize < minTotalSize[g][end]) {
            minTotalSize[g][end] = sizeOfEarlierGroups + groupSize;
            lastGroupStart[g][end] = begin;
          }
        }
      }
    }
    int best = 0;
    for (int g = 1; g < groupsMax; g++) {
      best = minTotalSize[g][count] < minTotalSize[best][count] ? g : best;
    }
    List<List<ExactVolume>> groups = new ArrayList<>();
    for (int end = count, g = best; end > 0; g--) {
      int begin = lastGroupStart[g][end];
      groups.addFirst(sortedVolumes.subList(begin, end));
      end = begin;
    }
    return groups;
  }

  /**
   * The bounding box, height band and time span of a group of consecutive volumes, extended as each
   * volume is added.
   */
  private final class GroupBounds {
    private double southDegrees = 90;
    private double northDegrees = -90;
    private double westOffsetDegrees = Double.POSITIVE_INFINITY;
    private double eastOffsetDegrees = Double.NEGATIVE_INFINITY;
    private double originLngDegrees = Double.NaN;
    private HeightBand heights;
    private long startUs = Long.MAX_VALUE;
    private long endUs = Long.MIN_VALUE;

    private GroupBounds() {
      heights = sortedVolumes.getFirst().volume().heights();
    }

    /**
     * Extends the bounds to include a volume. Returns false, and changes nothing, if the volume's
     * height datum differs from that of the earlier volumes.
     */
    boolean tryAddVolume(ExactVolume exact) {
      HeightBand band = exact.volume().heights();
      if (Double.isNaN(originLngDegrees)) {
        heights = band;
      } else if (band.datum() != heights.datum()) {
        return false;
      }
      heights =
          new HeightBand(
              band.datum(),
              Math.min(heights.floor(), band.floor()),
              Math.max(heights.ceiling(), band.ceiling()));
      TimeInterval times = exact.volume().times();
      startUs = Math.min(startUs, times.startUs());
      endUs = Math.max(endUs, times.endUs());
      switch (exact.volume().footprint()) {
        case Circle circle ->
            includeCircle(circle.centre(), circle.radiusMm() / 1000.0 / METRES_PER_DEGREE);
        case Outline outline -> outline.vertices().forEach(vertex -> includeCircle(vertex, 0));
      }
      return true;
    }

    private void includeCircle(Position position, double radiusDegrees) {
      double lat = position.latNanodegrees() * DEGREES_PER_NANODEGREE;
      double lng = position.lngNanodegrees() * DEGREES_PER_NANODEGREE;
      if (Double.isNaN(originLngDegrees)) {
        originLngDegrees = lng;
      }
      double lngOffset = Math.IEEEremainder(lng - originLngDegrees, 360);
      double lngRadius = radiusDegrees / Math.max(0.01, Math.cos(Math.toRadians(lat)));
      southDegrees = Math.min(southDegrees, lat - radiusDegrees);
      northDegrees = Math.max(northDegrees, lat + radiusDegrees);
      westOffsetDegrees = Math.min(westOffsetDegrees, lngOffset - lngRadius);
      eastOffsetDegrees = Math.max(eastOffsetDegrees, lngOffset + lngRadius);
    }

    double approximateSpaceTimeSize() {
      long heightStep = granularity.heightStepInDatumUnits(heights.datum());
      double heightRange =
          Rounding.roundUp(heights.ceiling(), heightStep)
              - Rounding.roundDown(heights.floor(), heightStep);
      double durationUs =
          (double) Rounding.roundUp(endUs, granularity.timeUs())
              - Rounding.roundDown(startUs, granularity.timeUs());
      double longitudeScale =
          Math.max(0.01, Math.cos(Math.toRadians((southDegrees + northDegrees) / 2)));
      return (northDegrees - southDegrees)
          * (eastOffsetDegrees - westOffsetDegrees)
          * longitudeScale
          * (heightRange / heightStep)
          * durationUs;
    }
  }
}
