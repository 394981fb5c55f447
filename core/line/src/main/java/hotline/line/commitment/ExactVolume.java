package hotline.line.commitment;

import hotline.airspace.AgreedMinima;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A volume exactly as its party declared it, with an optional flight path. Without a path, the
 * aircraft may be anywhere in the volume. The volume stays private until it is disclosed to another
 * party.
 *
 * @param path the flight path, with 2 to {@link #PATH_POINTS_MAX} points, or null. It must use the
 *     volume's height datum and stay within its times and heights, but may leave its footprint
 */
public record ExactVolume(Volume volume, @Nullable FlightPath path) {
  /** The maximum number of points in the path of one volume. */
  public static final int PATH_POINTS_MAX = 32;

  /**
   * Rejects a path that has too many points or does not match the volume's datum, times and
   * heights.
   */
  public ExactVolume {
    if (path != null) {
      Sentence fault = findPathFault(volume, path);
      if (fault != null) {
        throw new BadInput(fault);
      }
    }
  }

  /** Returns this volume located among the zones and levels of the agreed minima. */
  public DeclaredVolume under(AgreedMinima minima) {
    return new DeclaredVolume(volume, path, minima);
  }

  /**
   * Returns how early or late the aircraft may be on its path: the buffer of the terms, or a larger
   * one that this volume declares.
   */
  public long timeBufferUs(long agreedBufferUs) {
    return path == null
        ? agreedBufferUs
        : Math.max(
            agreedBufferUs,
            Math.max(
                path.times().startUs() - volume.times().startUs(),
                volume.times().endUs() - path.times().endUs()));
  }

  /**
   * Returns the volume's time span, extended if necessary to include the last instant of its flight
   * path.
   */
  public TimeInterval occupiedTimes() {
    return path == null ? volume.times() : volume.times().including(path.times().endUs());
  }

  /**
   * Returns the flight path if part of it lies outside the volume's footprint, and otherwise empty.
   */
  public Optional<FlightPath> pathOutsideFootprint() {
    return Optional.ofNullable(path)
        .filter(flightPath -> !flightPath.staysWithin(volume.footprint()));
  }

  /** Returns this volume shifted in time and height, or empty if the result is out of range. */
  public Optional<ExactVolume> shifted(long timeShiftUs, long heightShiftInDatumUnits) {
    HeightBand heights = volume.heights();
    TimeInterval times = volume.times();
    long floor = heights.floor() + heightShiftInDatumUnits;
    long ceiling = heights.ceiling() + heightShiftInDatumUnits;
    long startUs = times.startUs() + timeShiftUs;
    long endUs = times.endUs() + timeShiftUs;
    if (HeightBand.check(heights.datum(), floor, ceiling).isPresent()
        || TimeInterval.check(startUs, endUs).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        new ExactVolume(
            new Volume(
                volume.footprint(),
                new HeightBand(heights.datum(), floor, ceiling),
                new TimeInterval(startUs, endUs)),
            path == null ? null : path.shifted(timeShiftUs, heightShiftInDatumUnits)));
  }

  private static @Nullable Sentence findPathFault(Volume volume, FlightPath path) {
    if (path.points().size() > PATH_POINTS_MAX) {
      return Sentence.of("shape.path-too-many", PATH_POINTS_MAX, path.points().size());
    }
    HeightBand heights = volume.heights();
    if (path.datum() != heights.datum()) {
      return Sentence.of("shape.path-datum");
    }
    boolean inside =
        path.times().startUs() >= volume.times().startUs()
            && path.times().endUs() <= volume.times().endUs()
            && path.points().stream()
                .allMatch(point ->
                    point.height() >= heights.floor() && point.height() <= heights.ceiling());
    return inside ? null : Sentence.of("shape.path-outside");
  }
}
