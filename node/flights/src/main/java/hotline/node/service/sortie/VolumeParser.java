package hotline.node.service.sortie;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedPathPoint;
import hotline.api.RefusalCodes;
import hotline.api.input.RouteReader;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.input.SortieText.Row;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlownRoute;
import hotline.flight.Sortie;
import hotline.flight.SortieBuilder;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Terms;
import hotline.node.message.PlaceText;
import hotline.node.service.common.LongEdges;
import hotline.node.service.sortie.SortieTolerances.Unstated;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Parses the volumes or the route of a request into exact volumes. */
public final class VolumeParser {
  private VolumeParser() {}

  /**
   * The exact volumes of a flight, as parsed from a request.
   *
   * @param readBack describes a route and its tolerances, or how heights were converted to W84, for
   *     the officer to check; otherwise empty
   */
  public record ParsedFlight(FlownRoute route, Sentence readBack) {
    ParsedFlight(List<ExactVolume> volumes, Sentence readBack) {
      this(FlownRoute.of(volumes), readBack);
    }

    public List<ExactVolume> volumes() {
      return route.volumes();
    }

    /** Returns the legs of a flight that was read from a route. */
    Sortie sortie() {
      return Objects.requireNonNull(route.sortie());
    }
  }

  /**
   * Parses the volumes or route of a flight. Throws {@link IllegalArgumentException} with the
   * reason if they are invalid.
   *
   * @param defaults the tolerances of a route that does not state its own
   */
  public static ParsedFlight parseFlight(
      NoticeRequest.Declare request, BandReader bands, Terms terms, Unstated defaults) {
    List<NoticeRequest.Volume> entered = request.volumes();
    boolean isEnteredAfterFlight = Boolean.TRUE.equals(request.enteredLater());
    NoticeRequest.Route route = request.route();
    if (route == null) {
      List<ExactVolume> volumes = parseVolumes(entered, isEnteredAfterFlight, bands);
      return new ParsedFlight(
          volumes,
          describeEnlargement(entered, volumes)
              .followedBy(describeConversion(entered, volumes, bands)));
    }
    if (!entered.isEmpty()) {
      if (!SortieText.isSortie(route.points())) {
        throw new BadInput("input.impossible.route-and-volumes");
      }
      return withLegs(
          parseFlight(request.toBuilder().route(null).build(), bands, terms, defaults),
          route,
          bands,
          terms);
    }
    return parseRoute(route, isEnteredAfterFlight, bands, terms, defaults);
  }

  /** Parses a route, with or without brackets, as a sortie. */
  static ParsedFlight parseRoute(
      NoticeRequest.Route route,
      boolean isEnteredAfterFlight,
      BandReader bands,
      Terms terms,
      Unstated defaults) {
    InputReader input = bands.input();
    boolean hasLegs = RouteReader.hasLegs(route.points()) && !PlainRoutes.isPlain(route, input);
    ParsedFlight parsed =
        hasLegs
            ? SortieReader.read(
                route,
                isEnteredAfterFlight ? input::pastInterval : input::interval,
                bands,
                terms,
                defaults)
            : PlainRoutes.read(route, isEnteredAfterFlight, bands, terms, defaults);
    Sentence ends =
        describeImpliedEnds(
            hasLegs ? SortieText.parse(route.points()).rows() : List.of(), parsed.sortie());
    return new ParsedFlight(
        parsed.route(), ends.isEmpty() ? parsed.readBack() : ends.followedBy(parsed.readBack()));
  }

  /** Names the take-off and the landing that a route has only because its ends are airfields. */
  private static Sentence describeImpliedEnds(List<Row> typed, Sortie sortie) {
    boolean takesOff =
        sortie.legs().getFirst().isOnGround()
            && (typed.isEmpty() || typed.getFirst().find(Item.TAKE_OFF).isEmpty());
    boolean lands =
        sortie.legs().getLast().isOnGround()
            && (typed.isEmpty() || typed.getLast().find(Item.LAND).isEmpty());
    List<Row> built = SortieText.parse(List.of(sortie.text())).rows();
    return RouteReader.describeImpliedEnds(
        takesOff ? built.getFirst().place() : null, lands ? built.getLast().place() : null);
  }

  /**
   * Adds its legs to a sortie that is copied from another line. If they do not fit, the volumes
   * win.
   */
  private static ParsedFlight withLegs(
      ParsedFlight copy, NoticeRequest.Route legs, BandReader bands, Terms terms) {
    return Typed.of(() -> SortieReader.build(legs, bands, SortieBuilder.Clauses.of(terms)))
        .asOptional()
        .flatMap(copy.route()::withLegs)
        .map(route -> new ParsedFlight(route, copy.readBack()))
        .orElseGet(() -> new ParsedFlight(copy.route(), Sentence.of("sortie.legs-lost")));
  }

  private static Sentence describeEnlargement(
      List<NoticeRequest.Volume> entered, List<ExactVolume> parsed) {
    for (int i = 0; i < parsed.size(); i++) {
      if (parsed.get(i).volume().footprint() instanceof Outline outline
          && outline.vertices().size() > entered.get(i).outline().size()) {
        return Sentence.of("notice.long-edges");
      }
    }
    return Sentence.EMPTY;
  }

  /** Explains the heights of the first volume that was converted from AMSL or AGL, if any. */
  private static Sentence describeConversion(
      List<NoticeRequest.Volume> entered, List<ExactVolume> parsed, BandReader bands) {
    for (int i = 0; i < parsed.size(); i++) {
      Volume volume = parsed.get(i).volume();
      if (volume.heights().datum() == Datum.W84) {
        Sentence explanation =
            bands
                .read(entered.get(i).floor(), entered.get(i).ceiling(), volume.footprint())
                .readBack();
        if (!explanation.isEmpty()) {
          return Sentence.of("height.stored", PlaceText.describeBand(volume.heights()).text())
              .followedBy(explanation);
        }
      }
    }
    return Sentence.EMPTY;
  }

  private static List<ExactVolume> parseVolumes(
      List<NoticeRequest.Volume> requestVolumes, boolean isEnteredAfterFlight, BandReader bands) {
    InputReader input = bands.input();
    List<ExactVolume> volumes = new ArrayList<>();
    try {
      for (NoticeRequest.Volume each : requestVolumes) {
        volumes.add(
            parseVolume(each, isEnteredAfterFlight ? input::pastInterval : input::interval, bands));
      }
    } catch (BadInput error) {
      if (requestVolumes.size() == 1) {
        throw error;
      }
      BadInput withVolumeNumber =
          new BadInput("input.in-volume", volumes.size() + 1, error.sentence());
      withVolumeNumber.initCause(error);
      throw withVolumeNumber;
    }
    // If a flight is under way, a time of day in a volume that has already been flown would be
    // interpreted as tomorrow. Parse such a volume again as lying in the past, directly before the
    // next volume.
    for (int i = requestVolumes.size() - 2; i >= 0; i--) {
      TimeInterval nextInterval = volumes.get(i + 1).volume().times();
      if (nextInterval.startUs() <= input.nowUs()
          && endsWithinInterval(requestVolumes.get(i), nextInterval, input)
          && volumes.get(i).volume().times().startUs() > input.nowUs()) {
        volumes.set(i, parseVolume(requestVolumes.get(i), input::pastInterval, bands));
      }
    }
    return volumes;
  }

  private static boolean endsWithinInterval(
      NoticeRequest.Volume requestVolume, TimeInterval nextInterval, InputReader input) {
    long endUs = input.endUs(requestVolume.end(), input.lastUs(requestVolume.start()));
    return nextInterval.startUs() <= endUs && endUs <= nextInterval.endUs();
  }

  /**
   * Returns the refusal code for an input error, which distinguishes unparseable text from an
   * impossible volume.
   */
  public static String refusalCodeFor(BadInput error) {
    BadInput cause = error.getCause() instanceof BadInput inner ? inner : error;
    String key = cause.sentence().key();
    if (key.equals("notice.route.too-long") || key.equals("sortie.too-many-volumes")) {
      return "too-many-volumes";
    }
    return key.matches("input[.](?!impossible).*|(formation|conformance)[.]wrong[.].*")
        ? RefusalCodes.NOT_UNDERSTOOD
        : "impossible-volume";
  }

  private static ExactVolume parseVolume(
      NoticeRequest.Volume requestVolume,
      BiFunction<String, String, TimeInterval> intervalParser,
      BandReader bands) {
    InputReader input = bands.input();
    Footprint footprint = input.footprint(requestVolume.outline(), requestVolume.radius());
    TimeInterval times = intervalParser.apply(requestVolume.start(), requestVolume.end());
    List<String> path = requestVolume.path();
    if ((path == null || path.isEmpty()) && footprint instanceof Outline outline) {
      footprint = LongEdges.enlarge(outline);
    }
    // A path of flight levels needs a band of flight levels, so its limits are only widened.
    boolean hasPressurePath =
        path != null
            && !path.isEmpty()
            && input.pathPoint(path.getFirst(), times.startUs()).datum() != Datum.W84;
    HeightBand heights =
        bands
            .read(
                requestVolume.floor(), requestVolume.ceiling(), hasPressurePath ? null : footprint)
            .band();
    return new ExactVolume(
        new Volume(footprint, heights, times), parsePath(path, heights, times.startUs(), input));
  }

  /**
   * Parses a flight path from lines of text. Each line gives a time, a position and a height, which
   * must use the same datum as the volume.
   */
  private static @Nullable FlightPath parsePath(
      @Nullable List<String> lines, HeightBand heights, long startUs, InputReader input) {
    if (lines == null || lines.isEmpty()) {
      return null;
    }
    List<PathPoint> points = new ArrayList<>();
    for (String line : lines) {
      TypedPathPoint.Point point = input.pathPoint(line, startUs);
      if (point.datum() != heights.datum()) {
        throw new BadInput("notice.path-datum");
      }
      points.add(point.point());
    }
    throwIfErrorPresent(FlightPath.check(points, heights.datum()));
    return new FlightPath(points, heights.datum());
  }

  private static void throwIfErrorPresent(Optional<String> errorMessage) {
    errorMessage.ifPresent(sentence -> {
      throw new IllegalArgumentException(sentence);
    });
  }
}
