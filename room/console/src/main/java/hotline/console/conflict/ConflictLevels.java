package hotline.console.conflict;

import hotline.api.input.DeclaredPath;
import hotline.api.view.FlightViews.Band;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.FlightViews.Notice;
import hotline.api.view.FlightViews.Volume;
import hotline.console.present.LevelText;
import java.time.Duration;
import java.time.Instant;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Determines the levels at which an officer would say that a conflict is. The conflict's own band
 * includes the buffers, so that two flights at FL200 overlap from FL195 to FL205.
 */
public final class ConflictLevels {
  /** Bounds the work for one conflict, because another party chooses how many volumes it has. */
  private static final int VOLUMES_MAX = 32;

  private ConflictLevels() {}

  /**
   * Returns the levels of the flights' paths at their closest approach or, if that is not known,
   * during the overlap. Both parties know those parts of both flights, and so see the same levels.
   * Without a path at flight levels, the result is the band in which the flights overlap.
   *
   * @param findFlight finds a flight by its id
   */
  public static String text(Conflict conflict, Function<String, Optional<Notice>> findFlight) {
    Band band = conflict.overlapBand();
    Instant closest = conflict.closestAt();
    Instant from = closest == null ? conflict.overlapStart() : closest;
    Instant to = closest == null ? conflict.overlapEnd() : closest;
    List<Volume> involved =
        Stream.of(conflict.ownEntity(), conflict.otherEntity())
            .flatMap(entity -> findFlight.apply(entity).stream())
            .flatMap(flight -> flight.volumes().stream())
            .filter(each -> !each.start().isAfter(to) && !each.end().isBefore(from))
            .toList();
    if (!band.atStandardPressure()
        || involved.size() > VOLUMES_MAX
        || involved.stream().anyMatch(each -> !each.band().atStandardPressure())) {
      return LevelText.flyable(band);
    }
    DoubleSummaryStatistics feet =
        involved.stream()
            // A flight can have other parts at the same time, far above or below the conflict.
            .filter(each ->
                each.band().floor() <= band.ceiling() && each.band().ceiling() >= band.floor())
            .flatMapToDouble(each -> feetBetween(DeclaredPath.of(each), from, to))
            .summaryStatistics();
    return feet.getCount() == 0
        ? LevelText.flyable(band)
        : LevelText.nearestLevels(feet.getMin(), feet.getMax());
  }

  /** Returns the heights at both ends of each leg of a path, cut to a period. */
  private static DoubleStream feetBetween(List<DeclaredPath.Point> path, Instant from, Instant to) {
    DoubleStream.Builder feet = DoubleStream.builder();
    for (int i = 1; i < path.size(); i++) {
      DeclaredPath.Point start = path.get(i - 1);
      DeclaredPath.Point end = path.get(i);
      if (!start.at().isAfter(to) && !end.at().isBefore(from)) {
        feet.add(feetAt(start, end, from)).add(feetAt(start, end, to));
      }
    }
    return feet.build();
  }

  /** Returns the height on a leg at a time, or at its nearer end if the time is outside the leg. */
  private static double feetAt(DeclaredPath.Point start, DeclaredPath.Point end, Instant time) {
    double durationMs = Math.max(1, Duration.between(start.at(), end.at()).toMillis());
    double fraction = Math.clamp(Duration.between(start.at(), time).toMillis() / durationMs, 0, 1);
    return start.feet() + fraction * (end.feet() - start.feet());
  }
}
