package hotline.node.service.check;

import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.api.input.FieldReader;
import hotline.api.input.SortieText;
import hotline.api.query.FlightCheck;
import hotline.api.request.NoticeRequest;
import hotline.api.view.PlanViews;
import hotline.flight.Sortie;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.Micros;
import hotline.node.message.PlaceText;
import hotline.node.service.plan.FlightAdvisor;
import hotline.node.service.plan.MovedLevels;
import hotline.node.service.sortie.SortieReader;
import hotline.node.service.sortie.VolumeViews;
import hotline.text.Sentence;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts a proposed move into a request that declares exactly the moved volumes. All times in it
 * are absolute, so that a relative time such as {@code +20} does not drift between the check and
 * the declaration.
 */
final class AlternativeRequests {
  private AlternativeRequests() {}

  static FlightCheck.FreeAlternative toFreeAlternative(
      NoticeRequest.Declare original, FlightAdvisor.Alternative move, InputReader input) {
    Sortie sortie = move.route().sortie();
    var request = original.toBuilder().privateVolumes(null);
    if (sortie != null) {
      SortieText text = SortieReader.textOf(sortie, input);
      Instant takeOff = Micros.toInstant(sortie.startUs());
      Instant arrival = Micros.toInstant(sortie.endUs());
      NoticeRequest.Route typed = original.route();
      NoticeRequest.Route moved =
          typed == null || SortieText.isSortie(typed.points())
              ? new NoticeRequest.Route(
                  List.of(text.write()), null, null, null, takeOff.toString(), null, null)
              : movedRoute(typed, move.feet(), takeOff, arrival);
      return describe(move, MovedLevels.of(text), takeOff, arrival, request.route(moved).build());
    }
    List<ExactVolume> volumes = move.route().volumes();
    List<TimeInterval> times = volumes.stream().map(each -> each.volume().times()).toList();
    return describe(
        move,
        convertedLevelsOf(original)
            .map(typed -> MovedLevels.of(typed, move.feet()))
            .orElseGet(() -> describeLevels(volumes)),
        Micros.toInstant(times.stream().mapToLong(TimeInterval::startUs).min().orElseThrow()),
        Micros.toInstant(times.stream().mapToLong(TimeInterval::endUs).max().orElseThrow()),
        request.volumes(toRequestVolumes(volumes)).route(null).build());
  }

  private static FlightCheck.FreeAlternative describe(
      FlightAdvisor.Alternative move,
      String levels,
      Instant start,
      Instant end,
      NoticeRequest.Declare request) {
    Sentence description =
        Sentence.of(
            "notice.check.move",
            PlanViews.describeMove(move.feet(), move.seconds()),
            levels,
            start.truncatedTo(ChronoUnit.SECONDS),
            end.truncatedTo(ChronoUnit.SECONDS));
    if (move.endsAtOpposedLevel()) {
      description = description.followedBy(Sentence.of("plan.opposite-level.one"));
    }
    return new FlightCheck.FreeAlternative(
        move.feet(), move.seconds(), description, start, end, request);
  }

  private static List<NoticeRequest.Volume> toRequestVolumes(List<ExactVolume> volumes) {
    return volumes.stream()
        .map(each -> FieldReader.toExactRequestVolume(VolumeViews.toVolumeView(0, each)))
        .toList();
  }

  /** Returns a route without brackets after a move. It keeps what determines its speed. */
  private static NoticeRequest.Route movedRoute(
      NoticeRequest.Route route, long feet, Instant start, Instant end) {
    return new NoticeRequest.Route(
        route.points(),
        raise(route.level(), feet),
        raise(route.floor(), feet),
        raise(route.ceiling(), feet),
        start.toString(),
        route.end() == null || route.end().isBlank() ? null : end.toString(),
        route.speed());
  }

  /** Returns the typed floor and ceiling of a single area, if the node had to convert them. */
  private static Optional<List<String>> convertedLevelsOf(NoticeRequest.Declare flight) {
    return Optional.of(flight.volumes())
        .filter(volumes -> flight.route() == null && volumes.size() == 1)
        .map(List::getFirst)
        .filter(area -> area.path() == null)
        .map(area -> List.of(area.floor(), area.ceiling()))
        .filter(levels -> !levels.stream().allMatch(BandReader::isExact));
  }

  private static @Nullable String raise(@Nullable String height, long feet) {
    return height == null || height.isBlank() || feet == 0
        ? height
        : FieldReader.raiseLevel(height, feet);
  }

  /** Describes the band that encloses all volumes with the same datum as the first. */
  private static String describeLevels(List<ExactVolume> volumes) {
    return PlaceText.describeBand(
            volumes.stream()
                .map(each -> each.volume().heights())
                .reduce(HeightBand::including)
                .orElseThrow())
        .text();
  }
}
