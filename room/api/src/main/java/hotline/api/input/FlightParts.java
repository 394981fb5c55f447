package hotline.api.input;

import hotline.airspace.Datum;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedPathPoint;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.text.BadInput;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes the levels or the time of a flight as a whole, while its ground track stays exactly as it
 * is. This serves flights that no text describes, such as recorded paths and imported areas.
 *
 * @param volumes all volumes of the flight; not empty
 */
public record FlightParts(List<FlightViews.Volume> volumes) {
  private static final int FEET_PER_FLIGHT_LEVEL = 100;

  /** Returns the time at which the aircraft enters the first volume. */
  public Instant start() {
    return volumes.stream()
        .map(each -> each.path() == null ? each.start() : DeclaredPath.of(each).getFirst().at())
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  /**
   * Returns the lowest and the highest level, or one level if they are the same. The list is empty
   * if the volumes have different datums.
   */
  public List<String> levels() {
    if (!hasOneDatum()) {
      return List.of();
    }
    LongSummaryStatistics heights = heights();
    return Stream.of(heights.getMin(), heights.getMax())
        .distinct()
        .map(height -> FieldReader.formatLevel(datum(), height))
        .toList();
  }

  /** Returns whether all volumes are blocks with the same floor and ceiling. */
  public boolean hasOneBand() {
    return volumes.stream()
        .allMatch(each -> each.path() == null && each.band().equals(volumes.getFirst().band()));
  }

  /**
   * Returns the change of height that turns {@link #levels} into the given levels, in the unit of
   * the datum.
   *
   * @throws BadInput unless both levels are exact and differ from the present ones equally
   */
  public long heightChangeTo(String lowest, String highest) {
    LongSummaryStatistics heights = heights();
    long change = parseHeight(lowest) - heights.getMin();
    if (!hasOneDatum() || parseHeight(highest) - heights.getMax() != change) {
      throw unequalChange();
    }
    return change;
  }

  private long parseHeight(String text) {
    return TypedHeight.read(text)
        .asOptional()
        .filter(height -> height.datum() == datum())
        .orElseThrow(this::unequalChange)
        .value();
  }

  private BadInput unequalChange() {
    return hasOneDatum()
        ? new BadInput("notice.form.parts-levels", String.join("–", levels()))
        : new BadInput("notice.form.parts-datums");
  }

  /** Returns the volumes of a request, moved by a height in the unit of their datum and a time. */
  public List<NoticeRequest.Volume> moved(long height, Duration later) {
    return volumes.stream()
        .map(each ->
            FieldReader.toExactRequestVolume(
                new FlightViews.Volume(
                    each.item(),
                    each.outlineLatLngNanodegrees(),
                    each.radiusMm(),
                    new FlightViews.Band(
                        each.band().datum(),
                        each.band().floor() + height,
                        each.band().ceiling() + height,
                        ""),
                    each.start().plus(later),
                    each.end().plus(later),
                    movedPath(each, height, later))))
        .toList();
  }

  private static @Nullable List<String> movedPath(
      FlightViews.Volume volume, long height, Duration later) {
    long laterUs = later.dividedBy(ChronoUnit.MICROS.getDuration());
    return volume.path() == null
        ? null
        : DeclaredPath.pathPoints(volume).stream()
            .map(point ->
                TypedPathPoint.write(
                    point.timeUs() + laterUs,
                    point.position(),
                    volume.band().datum(),
                    point.height() + height))
            .toList();
  }

  /** Returns the heights of the paths, to the nearest flight level, or else those of the bands. */
  private LongSummaryStatistics heights() {
    boolean hasOnlyPaths = volumes.stream().allMatch(each -> each.path() != null);
    Stream<Long> heights =
        hasOnlyPaths && datum() == Datum.STANDARD_PRESSURE
            ? volumes.stream()
                .flatMap(each -> DeclaredPath.of(each).stream())
                .map(at -> Math.round(at.feet() / FEET_PER_FLIGHT_LEVEL) * FEET_PER_FLIGHT_LEVEL)
            : volumes.stream().flatMap(it -> Stream.of(it.band().floor(), it.band().ceiling()));
    return heights.mapToLong(Long::longValue).summaryStatistics();
  }

  private boolean hasOneDatum() {
    return volumes.stream().allMatch(each -> each.band().datum() == datum());
  }

  private Datum datum() {
    return volumes.getFirst().band().datum();
  }
}
