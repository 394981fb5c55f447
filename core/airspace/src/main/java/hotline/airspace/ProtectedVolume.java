package hotline.airspace;

import static hotline.airspace.Datum.TENTHS_OF_MM_PER_FOOT;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The airspace that one declared volume occupies once the separation minima are applied. Two
 * declarations conflict if and only if their protected volumes overlap.
 *
 * <ul>
 *   <li>A volume without a path is a <em>block</em>: the aircraft may be anywhere in it. The block
 *       is widened on every side by half the minima. Its time interval is not widened, and excludes
 *       the end instant. A block can be at {@linkplain HeightBand#highest one level}.
 *   <li>If the volume has a path, the aircraft is on that path. Two regions are then protected: the
 *       volume exactly as declared, and a buffer of half the minima around the path. Separation
 *       therefore does not depend on any buffer that the sender included in the volume, and such a
 *       buffer is not widened again.
 * </ul>
 *
 * <p>If two protected volumes do not overlap, aircraft that fly as declared maintain the minima.
 * Heights and times are compared exactly, so blocks in one datum that are exactly the vertical
 * minimum apart do not conflict. Horizontal distances are accurate to {@link
 * Footprint#ERROR_BOUND_MM}.
 *
 * <p>This class is immutable and thread-safe.
 */
public final class ProtectedVolume {
  private final Volume volume;
  private final Minima minima;
  private final List<Part> parts;

  private ProtectedVolume(Volume volume, Minima minima, List<Part> parts) {
    this.volume = volume;
    this.minima = minima;
    this.parts = parts;
  }

  /**
   * Applies the minima to a declared volume.
   *
   * @param path the path that the aircraft follows, within the volume's times and heights and in
   *     its datum; null for a block
   */
  public static ProtectedVolume of(Volume volume, @Nullable FlightPath path, Minima minima) {
    HeightBand heights = volume.heights();
    Datum datum = heights.datum();
    Part declared =
        new Part(
            GroundFigure.of(volume.footprint()),
            datum,
            datum.toTenthsOfMm(heights.floor()),
            datum.toTenthsOfMm(path == null ? heights.highest() : heights.ceiling()),
            volume.times(),
            minima);
    if (path == null) {
      return new ProtectedVolume(volume, minima, List.of(declared.widenedByHalfTheMinima()));
    }
    var pathHeights = path.points().stream().mapToLong(PathPoint::height).summaryStatistics();
    Part track =
        new Part(
            GroundFigure.of(path),
            path.datum(),
            path.datum().toTenthsOfMm(pathHeights.getMin()),
            path.datum().toTenthsOfMm(pathHeights.getMax()),
            volume.times().including(path.times().endUs()),
            minima);
    return new ProtectedVolume(volume, minima, List.of(declared, track.widenedByHalfTheMinima()));
  }

  /** Returns the volume as it was declared. */
  public Volume volume() {
    return volume;
  }

  /**
   * Returns the protected regions. A volume without a path has one. A volume with a path has two:
   * the declared volume and the buffer around the path.
   */
  public List<Part> parts() {
    return parts;
  }

  /** Returns the time interval that spans all protected regions of this volume. */
  public TimeInterval times() {
    return parts.getLast().times;
  }

  /**
   * Returns whether the two declarations conflict.
   *
   * @throws IllegalArgumentException if the two were made with different minima
   */
  public boolean conflictsWith(ProtectedVolume other) {
    if (!minima.equals(other.minima)) {
      throw new IllegalArgumentException("both volumes must be protected by the same minima");
    }
    for (Part part : parts) {
      for (Part otherPart : other.parts) {
        if (part.overlapsInTime(otherPart, 0)
            && part.overlapsVertically(otherPart, 0)
            && part.overlapsHorizontally(otherPart)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns the extent that a party must enquire about in order to find all conflicts with these
   * volumes. The volume or path of every conflicting declaration enters this extent.
   *
   * @param volumes at least one, all in the same datum
   * @param levelMax see {@link Cells#covering}
   * @param countMax see {@link Cells#covering}
   */
  public static Extent conflictSearchExtent(
      List<ProtectedVolume> volumes, int levelMax, int countMax) {
    List<Part> all =
        volumes.stream()
            .flatMap(each -> each.parts.stream())
            .map(Part::widenedByHalfTheMinima)
            .toList();
    if (all.stream().map(Part::datum).distinct().count() != 1) {
      throw new IllegalArgumentException("at least one volume is required, all in the same datum");
    }
    Datum datum = all.getFirst().datum;
    long unit = datum.toTenthsOfMm(1);
    long floor = all.stream().mapToLong(Part::floorTenthsOfMm).min().orElseThrow();
    long ceiling = all.stream().mapToLong(Part::ceilingTenthsOfMm).max().orElseThrow();
    return new Extent(
        Cells.covering(all.stream().map(part -> part.figure).toList(), levelMax, countMax),
        new HeightBand(
            datum,
            Math.max(datum.least(), Math.floorDiv(floor, unit)),
            Math.min(datum.most(), Math.ceilDiv(ceiling, unit))),
        new TimeInterval(
            all.stream().mapToLong(part -> part.times.startUs()).min().orElseThrow(),
            all.stream().mapToLong(part -> part.times.endUs()).max().orElseThrow()));
  }

  /**
   * A prism of protected airspace. Two parts overlap if they meet in time, vertically and
   * horizontally. Only the horizontal test is expensive, and a change of level or time does not
   * alter it, so a planner needs to evaluate it only once for each pair.
   *
   * <p>Heights are in tenths of a millimetre, which represent both feet and millimetres exactly
   * ({@link Datum#TENTHS_OF_MM_PER_FOOT}).
   */
  public static final class Part {
    private final GroundFigure figure;
    private final Datum datum;
    private final long floorTenthsOfMm;
    private final long ceilingTenthsOfMm;
    private final TimeInterval times;
    private final Minima minima;

    private Part(
        GroundFigure figure,
        Datum datum,
        long floorTenthsOfMm,
        long ceilingTenthsOfMm,
        TimeInterval times,
        Minima minima) {
      this.figure = figure;
      this.datum = datum;
      this.floorTenthsOfMm = floorTenthsOfMm;
      this.ceilingTenthsOfMm = ceilingTenthsOfMm;
      this.times = times;
      this.minima = minima;
    }

    private Part widenedByHalfTheMinima() {
      long half = minima.verticalFeet() * (TENTHS_OF_MM_PER_FOOT / 2);
      return new Part(
          figure.withExtraMargin(minima.horizontalMm() / 2000.0),
          datum,
          floorTenthsOfMm - half,
          ceilingTenthsOfMm + half,
          times,
          minima);
    }

    /** Returns the datum of the heights. */
    public Datum datum() {
      return datum;
    }

    /**
     * Returns the lower limit of this protected region, without the margin that applies between
     * different datums.
     */
    public long floorTenthsOfMm() {
      return floorTenthsOfMm;
    }

    /**
     * Returns the upper limit of this protected region, without the margin that applies between
     * different datums.
     */
    public long ceilingTenthsOfMm() {
      return ceilingTenthsOfMm;
    }

    /**
     * Returns the time interval during which this region is protected. The end instant is excluded.
     */
    public TimeInterval times() {
      return times;
    }

    /** Returns the centre of a circle that contains this part; see {@link #radiusMm}. */
    public Position centre() {
      return Position.ofDegrees(figure.capCentre().latDegrees(), figure.capCentre().lngDegrees());
    }

    /** Returns the radius of a circle around {@link #centre} that contains this part. */
    public long radiusMm() {
      double metres =
          figure.capRadiusRadians() * Ellipsoid.CURVATURE_RADIUS_MAX_M + figure.marginM();
      return (long) Math.ceil(1000 * metres) + Footprint.ERROR_BOUND_MM;
    }

    /** Returns whether the intervals overlap after this part is delayed by {@code delayUs}. */
    public boolean overlapsInTime(Part other, long delayUs) {
      return times.startUs() + delayUs < other.times.endUs()
          && other.times.startUs() < times.endUs() + delayUs;
    }

    /**
     * Returns whether the two parts overlap in height after this part is raised by {@code
     * heightChangeTenthsOfMm}. Touching does not count. If the parts use different datums, the
     * datum margin of the separation minima is applied.
     */
    public boolean overlapsVertically(Part other, long heightChangeTenthsOfMm) {
      long margin = datum == other.datum ? 0 : minima.datumMarginFeet() * TENTHS_OF_MM_PER_FOOT;
      return floorTenthsOfMm + heightChangeTenthsOfMm < other.ceilingTenthsOfMm + margin
          && other.floorTenthsOfMm < ceilingTenthsOfMm + heightChangeTenthsOfMm + margin;
    }

    /** Returns whether the two parts overlap when seen from above. */
    public boolean overlapsHorizontally(Part other) {
      return figure.intersects(other.figure);
    }
  }
}
