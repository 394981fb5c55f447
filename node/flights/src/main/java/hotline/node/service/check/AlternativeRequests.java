package hotline.node.service.check;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.Volume;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedHeight;
import hotline.api.input.FieldReader;
import hotline.api.input.SortieText;
import hotline.api.query.FlightCheck;
import hotline.api.request.NoticeRequest;
import hotline.api.view.PlanViews;
import hotline.flight.Sortie;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Terms;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a proposed move into a request that declares exactly the moved volumes. All times in it
 * are absolute, so that a relative time such as {@code +20} does not drift between the check and
 * the declaration.
 */
final class AlternativeRequests {
  private AlternativeRequests() {}

  static FlightCheck.FreeAlternative toFreeAlternative(
      NoticeRequest.Declare original,
      FlightAdvisor.Alternative move,
      Terms terms,
      InputReader input) {
    Sortie sortie = move.route().sortie();
    if (sortie != null) {
      SortieText text = SortieReader.textOf(sortie, input);
      Instant takeOff = Micros.toInstant(sortie.startUs());
      var legs =
          new NoticeRequest.Route(
              List.of(text.write()), null, null, null, takeOff.toString(), null, null);
      return describe(
          move,
          MovedLevels.of(text),
          takeOff,
          Micros.toInstant(sortie.endUs()),
          original.toBuilder().route(legs).privateVolumes(null).build());
    }
    NoticeRequest.Route route = original.route();
    List<Volume> volumes = move.route().volumes().stream().map(ExactVolume::volume).toList();
    // The volumes of a route begin before its departure and end after its arrival.
    long bufferUs = route == null ? 0 : terms.separation().bufferTimeUs();
    Instant start =
        Micros.toInstant(
            volumes.stream().mapToLong(each -> each.times().startUs()).min().orElseThrow()
                + bufferUs);
    Instant end =
        Micros.toInstant(
            volumes.stream().mapToLong(each -> each.times().endUs()).max().orElseThrow()
                - bufferUs);
    ExactVolume first = move.route().volumes().getFirst();
    NoticeRequest.Declare request =
        original.toBuilder()
            .volumes(route == null ? toRequestVolumes(move.route().volumes()) : List.of())
            .route(route == null ? null : movedRoute(route, first, move.feet(), start, end))
            .privateVolumes(null)
            .build();
    NoticeRequest.Route moved = request.route();
    String levels =
        moved != null && followsTerrain(moved, first)
            ? MovedLevels.of(typedLevelsOf(moved).toList(), 0)
            : convertedLevelsOf(original)
                .map(typed -> MovedLevels.of(typed, move.feet()))
                .orElseGet(() -> describeLevels(move.route().volumes(), route != null));
    return describe(move, levels, start, end, request);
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

  private static NoticeRequest.Route movedRoute(
      NoticeRequest.Route route,
      ExactVolume firstMovedVolume,
      long feet,
      Instant start,
      Instant end) {
    HeightBand band = firstMovedVolume.volume().heights();
    FlightPath path = firstMovedVolume.path();
    if (followsTerrain(route, firstMovedVolume)) {
      // Each block has a band of its own, so the typed heights are moved instead. The result can
      // differ from the checked volumes by the rounding to whole metres.
      return new NoticeRequest.Route(
          route.points(),
          raise(route.level(), feet),
          raise(route.floor(), feet),
          raise(route.ceiling(), feet),
          start.toString(),
          end.toString(),
          null);
    }
    return new NoticeRequest.Route(
        route.points(),
        path == null ? null : formatLevel(path),
        path == null ? TypedHeight.write(band.datum(), band.floor()) : null,
        path == null ? TypedHeight.write(band.datum(), band.ceiling()) : null,
        start.toString(),
        end.toString(),
        null);
  }

  private static boolean followsTerrain(NoticeRequest.Route route, ExactVolume first) {
    return first.volume().heights().datum() == Datum.W84
        && typedLevelsOf(route).noneMatch(BandReader::isExact);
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

  private static Stream<String> typedLevelsOf(NoticeRequest.Route route) {
    return Stream.of(route.level(), route.floor(), route.ceiling())
        .flatMap(Stream::ofNullable)
        .filter(height -> !height.isBlank());
  }

  private static @Nullable String raise(@Nullable String height, long feet) {
    return height == null || height.isBlank() ? null : BandReader.raise(height, feet);
  }

  private static String formatLevel(FlightPath path) {
    return FieldReader.formatLevel(path.datum(), path.points().getFirst().height());
  }

  /**
   * Describes the levels of a flight. For a route with a flight path, the result is the level of
   * the path. Otherwise it is the height band that encloses all volumes with the same datum as the
   * first volume.
   */
  private static String describeLevels(List<ExactVolume> volumes, boolean isRoute) {
    FlightPath path = volumes.getFirst().path();
    if (isRoute && path != null) {
      return formatLevel(path);
    }
    return PlaceText.describeBand(
            volumes.stream()
                .map(each -> each.volume().heights())
                .reduce(HeightBand::including)
                .orElseThrow())
        .text();
  }
}
