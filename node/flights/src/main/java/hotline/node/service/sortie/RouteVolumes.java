package hotline.node.service.sortie;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedRoute;
import hotline.api.input.Distances;
import hotline.api.input.RouteReader;
import hotline.api.request.NoticeRequest;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.Planning;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.message.PlaceText;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Converts a route that an officer has entered into a corridor of volumes, each of which covers a
 * few minutes of flight.
 *
 * <p>A route at one exact level becomes volumes with a flight path, like a recorded track. A route
 * with a band of levels becomes blocks, which have no path. A path would place the aircraft at one
 * height, and the separation minima would then protect only that height. AMSL and AGL heights are
 * converted for each block separately, so that a low corridor follows the terrain.
 */
final class RouteVolumes {
  /** The maximum length of a segment around which a single outline can be drawn. */
  private static final double SEGMENT_LENGTH_MAX_NM = 60;

  private RouteVolumes() {}

  /**
   * Converts a route to volumes, with a description that the officer can check. Throws {@link
   * BadInput} if the route is invalid.
   */
  static VolumeParser.ParsedFlight parseRoute(
      NoticeRequest.Route routeRequest,
      boolean isEnteredAfterFlight,
      BandReader bands,
      Terms terms) {
    RouteReader reader = new RouteReader(bands);
    TypedRoute route = TypedRoute.read(routeRequest.points(), bands.input());
    boolean hasExactLevel = RouteReader.hasExactLevel(routeRequest);
    TimeInterval times = reader.parseTimes(route, routeRequest, isEnteredAfterFlight);
    Sentence flight =
        Sentence.of(
            "notice.route.flight",
            reader.describeRoute(route),
            Micros.toInstant(times.startUs()).truncatedTo(ChronoUnit.SECONDS),
            Micros.toInstant(times.endUs()).truncatedTo(ChronoUnit.SECONDS),
            Math.round(route.groundSpeedKnots(times)));
    if (hasExactLevel) {
      return new VolumeParser.ParsedFlight(
          volumesAlongRoute(route, times, reader.parseLevel(routeRequest), terms),
          flight.followedBy(Sentence.of("notice.route.path", reader.describeLevels(routeRequest))));
    }
    List<ExactVolume> blocks =
        volumesAlongRoute(route, times, new TypedHeight.Height(Datum.STANDARD_PRESSURE, 0), terms)
            .stream()
            .map(ExactVolume::volume)
            .map(piece -> {
              HeightBand band = reader.readBand(routeRequest, piece.footprint()).band();
              return new ExactVolume(new Volume(piece.footprint(), band, piece.times()), null);
            })
            .toList();
    Sentence corridor =
        Sentence.of(
            "notice.route.corridor",
            PlaceText.describeBand(enclosingBand(blocks)).text(),
            Distances.formatSeparation(terms.separation().bufferHorizontalMm()),
            Duration.of(terms.separation().bufferTimeUs(), ChronoUnit.MICROS));
    return new VolumeParser.ParsedFlight(blocks, flight.followedBy(corridor));
  }

  static HeightBand enclosingBand(List<ExactVolume> blocks) {
    return blocks.stream()
        .map(block -> block.volume().heights())
        .reduce(HeightBand::including)
        .orElseThrow();
  }

  private static List<ExactVolume> volumesAlongRoute(
      TypedRoute route, TimeInterval times, TypedHeight.Height level, Terms terms) {
    Planning agreed = terms.planning();
    long hourUs = Duration.ofHours(1).toNanos() / 1_000;
    Planning planning =
        new Planning(
            Math.min(
                agreed.segmentUs(),
                Math.round(hourUs * SEGMENT_LENGTH_MAX_NM / route.groundSpeedKnots(times))),
            agreed.verticalStepFt(),
            agreed.verticalLimitFt(),
            agreed.timeStepUs(),
            agreed.timeLimitUs());
    return switch (FlightPathConverter.toVolumes(
        route.toFlightPath(times, level), terms.separation(), planning, terms.limits())) {
      case FlightPathConverter.Result.Volumes(List<ExactVolume> volumes) -> volumes;
      case FlightPathConverter.Result.Refused(String code, String sentence) ->
          throw switch (code) {
            case "too-many-volumes", "notice-too-long" -> routeTooLongError(times, planning, terms);
            default -> new BadInput(Sentence.verbatim(sentence));
          };
    };
  }

  private static BadInput routeTooLongError(TimeInterval times, Planning planning, Terms terms) {
    long maxUs =
        Math.min(
            planning.segmentUs() * terms.limits().volumesPerNotice(),
            terms.limits().noticeDurationUs() - 2 * terms.separation().bufferTimeUs());
    return new BadInput(
        "notice.route.too-long",
        Duration.of(times.endUs() - times.startUs(), ChronoUnit.MICROS),
        Duration.of(Math.max(0, maxUs), ChronoUnit.MICROS));
  }
}
