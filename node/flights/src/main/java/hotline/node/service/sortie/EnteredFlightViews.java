package hotline.node.service.sortie;

import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedRoute;
import hotline.api.input.FieldReader;
import hotline.api.input.RouteReader;
import hotline.api.input.SortieText;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.flight.FlightAirspace;
import hotline.flight.Sortie;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.own.EnteredFlightStore;
import hotline.node.own.PrivateStore;
import hotline.node.points.PointList;
import hotline.node.service.common.LongEdges;
import hotline.node.service.common.ViewContext;
import hotline.node.service.terms.TermsService;
import hotline.planner.Displacement;
import hotline.text.BadInput;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reconstructs this party's flights as they were entered, from the request that every release
 * stores with each version of a notice.
 *
 * <p>The declared volumes are authoritative. A stored text is used only if it still denotes them,
 * which it does not after the terms have moved a named point, for example. Times always come from
 * the volumes, because a request may give them relative to the moment of its submission.
 *
 * <p>This class is thread-safe.
 */
public final class EnteredFlightViews {
  private static final int CACHED_FLIGHTS_MAX = 10_000;

  /** The number of consecutive amendments without a change of airspace that are looked through. */
  private static final int SKIPPED_AMENDMENTS_MAX = 100;

  /** Converted heights are rounded to whole metres, so a moved one can differ by this much. */
  private static final long CONVERSION_TOLERANCE_MM = 2_000;

  private record Key(NoticeRef notice, long localShiftUs) {}

  private record Cached(
      Terms terms, PointList points, long changeCount, Optional<EnteredFlight> flight) {}

  private final ViewContext context;
  private final PrivateStore store;
  private final Map<Key, Cached> cache =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_FLIGHTS_MAX));

  public EnteredFlightViews(ViewContext context, PrivateStore store) {
    this.context = context;
    this.store = store;
  }

  /**
   * Returns a recorded version of a flight as it was entered, or empty if that is not possible.
   *
   * @param localShiftUs the time by which to shift the route of a broad flight
   */
  public Optional<EnteredFlight> find(NoticeRef notice, long localShiftUs) {
    Terms terms = context.terms().orElse(null);
    if (terms == null) {
      return Optional.empty();
    }
    var key = new Key(notice, localShiftUs);
    Cached cached = cache.get(key);
    PointList points = context.ownPoints();
    // The route of a broad flight can change without a new version.
    long changeCount = store.flightChanges().of(notice.entity()).count();
    if (cached == null
        || !cached.terms().equals(terms)
        || !cached.points().equals(points)
        || cached.changeCount() != changeCount) {
      try {
        cached = new Cached(terms, points, changeCount, load(notice, localShiftUs, terms));
      } catch (IOException e) {
        return Optional.empty();
      }
      cache.put(key, cached);
    }
    return cached.flight();
  }

  /** Reads a route as its declaration or an amendment would, or throws {@link BadInput}. */
  public EnteredFlight readSortie(
      NoticeRequest.Route route, boolean isEnteredLater, @Nullable NoticeRef amended) {
    Terms terms = context.terms().orElseThrow(() -> new BadInput("import.no-terms"));
    BandReader bands = context.bandReader();
    VolumeParser.ParsedFlight parsed =
        VolumeParser.parseRoute(route, isEnteredLater, bands, terms, unstated(amended));
    return SortieViews.describe(parsed.sortie(), parsed.readBack(), bands.input());
  }

  /** Returns the tolerances that a route gets unless it states its own, as they are typed. */
  public Map<SortieText.Item, String> unstatedTolerances(@Nullable NoticeRef amended) {
    return SortieTolerances.write(unstated(amended).values());
  }

  private SortieTolerances.Unstated unstated(@Nullable NoticeRef amended) {
    try {
      return SortieTolerances.unstated(amended, store, context.config().tolerances());
    } catch (IOException e) {
      throw new BadInput("notice.disk", String.valueOf(e.getMessage()));
    }
  }

  private Optional<EnteredFlight> load(NoticeRef notice, long localShiftUs, Terms terms)
      throws IOException {
    FlightAirspace airspace = store.ownAirspace(notice).planned().shiftedLocally(localShiftUs);
    if (airspace.hasLostRoute()) {
      return Optional.empty();
    }
    Sortie sortie = airspace.flown().sortie();
    if (sortie != null) {
      InputReader input = context.inputReader();
      EnteredFlight legs =
          SortieViews.describe(sortie, SortieReader.describe(sortie, false), input);
      // A place can become an airfield later, and only the notation then keeps an end in the air.
      boolean hasMarkedEnd =
          SortieText.parse(List.of(legs.where())).rows().stream()
              .anyMatch(row -> row.find(SortieText.Item.AIRBORNE).isPresent());
      return Optional.of(
          findTypedRoute(notice)
              .filter(_ -> PlainRoutes.isLevelThroughout(sortie) && !hasMarkedEnd)
              .filter(typed -> PlainRoutes.isPlain(typed, input))
              .map(typed -> asPlainRoute(legs, typed, input))
              .orElse(legs));
    }
    NoticeRef version = notice;
    Displacement moved = Displacement.NONE;
    for (int skipped = 0; skipped <= SKIPPED_AMENDMENTS_MAX; skipped++) {
      EnteredFlightStore.Entry entry = store.enteredFlights().findEntry(version).orElse(null);
      if (entry == null) {
        break;
      }
      moved = moved.plus(store.moveRestrictions().totalDisplacement(version));
      if (!repeatsPreviousVolumes(entry)) {
        // A move of a flying aircraft appends blocks for the change of level, which are left out.
        int count =
            Math.max(
                0, store.ownAirspace(entry.notice()).flown().volumes().size() - entry.addedCount());
        List<ExactVolume> volumes = airspace.flown().volumes().stream().limit(count).toList();
        return volumes.isEmpty()
            ? Optional.empty()
            : describe(entry.request(), volumes, moved.feet(), terms);
      }
      version = previousVersion(entry.notice());
    }
    return Optional.empty();
  }

  /** Returns the route that an officer has last typed for a flight. */
  private Optional<NoticeRequest.Route> findTypedRoute(NoticeRef notice) throws IOException {
    EnteredFlightStore entries = store.enteredFlights();
    NoticeRef version = notice;
    for (int skipped = 0; skipped <= SKIPPED_AMENDMENTS_MAX; skipped++) {
      Optional<EnteredFlightStore.Entry> entry =
          entries.findEntry(entries.findVersionBeforeRetiming(version).orElse(version));
      if (entry.isEmpty()
          || entry.get().request().route() != null
          || entry.get().notice().version() == 1) {
        return entry.map(it -> it.request().route());
      }
      version = previousVersion(entry.get().notice());
    }
    return Optional.empty();
  }

  /** Describes a sortie that was typed without brackets in the fields of a route again. */
  private static EnteredFlight asPlainRoute(
      EnteredFlight legs, NoticeRequest.Route typed, InputReader input) {
    List<String> places =
        SortieText.parse(List.of(legs.where())).rows().stream().map(SortieText.Row::place).toList();
    TypedRoute route = TypedRoute.read(places, input);
    String where = String.join(" to ", typed.points()).strip();
    boolean isValid =
        Typed.of(() -> TypedRoute.read(List.of(where), input).points())
            .equals(new Typed.Value<>(route.points()));
    var times = new TimeInterval(Micros.fromInstant(legs.start()), Micros.fromInstant(legs.end()));
    return new EnteredFlight(
        isValid ? where : String.join(" to ", places),
        legs.isNamed(),
        legs.routeLatLng(),
        legs.levels().stream().map(level -> movedLevel(level, 0)).distinct().toList(),
        legs.start(),
        legs.end(),
        blankToNull(typed.speed()),
        Math.round(route.groundSpeedKnots(times)),
        null,
        legs.tolerances());
  }

  /** Returns whether an amendment only restated the volumes, as one of the call sign does. */
  private boolean repeatsPreviousVolumes(EnteredFlightStore.Entry entry) throws IOException {
    if (entry.notice().version() == 1 || entry.request().route() != null) {
      return false;
    }
    FlightAirspace previous = store.ownAirspace(previousVersion(entry.notice()));
    return Stream.of(previous.flown().volumes(), previous.declared())
        .map(volumes ->
            VolumeViews.toVolumeViews(volumes).stream()
                .map(FieldReader::toExactRequestVolume)
                .toList())
        .anyMatch(entry.request().volumes()::equals);
  }

  private static NoticeRef previousVersion(NoticeRef notice) {
    return new NoticeRef(notice.entity(), notice.version() - 1);
  }

  private Optional<EnteredFlight> describe(
      NoticeRequest.Declare request, List<ExactVolume> volumes, long movedFeet, Terms terms) {
    NoticeRequest.Route route = request.route();
    BandReader bands = context.bandReader();
    try {
      if (route != null) {
        return describeRoute(route, volumes, movedFeet, bands, terms);
      }
      boolean hasOneBand =
          request.volumes().stream().map(it -> List.of(it.floor(), it.ceiling())).distinct().count()
              == 1;
      return hasOneBand && volumes.stream().allMatch(each -> each.path() == null)
          ? Optional.of(describeAreas(request.volumes().getFirst(), volumes, movedFeet, bands))
          : Optional.empty();
    } catch (IllegalArgumentException noLongerValid) {
      return Optional.empty();
    }
  }

  private static EnteredFlight describeAreas(
      NoticeRequest.Volume first, List<ExactVolume> volumes, long movedFeet, BandReader bands) {
    String radius = blankToNull(first.radius());
    String outline = String.join("\n", first.outline()).strip();
    boolean isCircleText =
        Typed.of(() -> bands.input().circle(outline).isPresent()).asOptional().orElse(false);
    String where = radius == null || isCircleText ? outline : radius + " around " + outline;
    Function<InputReader, Footprint> parse = input -> input.footprint(where.lines().toList(), null);
    Volume volume = volumes.getFirst().volume();
    boolean isValid =
        volumes.size() == 1
            && Typed.of(() -> parse.apply(bands.input()))
                .asOptional()
                .filter(typed -> declares(typed, volume.footprint()))
                .isPresent();
    List<TimeInterval> times = volumes.stream().map(each -> each.volume().times()).toList();
    return new EnteredFlight(
        isValid ? where : "",
        isValid && needsNames(parse),
        List.of(),
        movedLevels(List.of(first.floor(), first.ceiling()), movedFeet, volume, bands)
            .orElseGet(() -> limitsOf(enclosingBand(volumes))),
        Micros.toInstant(times.stream().mapToLong(TimeInterval::startUs).min().orElseThrow()),
        Micros.toInstant(times.stream().mapToLong(TimeInterval::endUs).max().orElseThrow()),
        null,
        0,
        null);
  }

  private static boolean declares(Footprint typed, Footprint declared) {
    return typed.equals(declared)
        || (typed instanceof Outline corners && LongEdges.enlarge(corners).equals(declared));
  }

  /** Describes a route that a release up to 0.11.0 has stored without legs. */
  private static Optional<EnteredFlight> describeRoute(
      NoticeRequest.Route entered,
      List<ExactVolume> volumes,
      long movedFeet,
      BandReader bands,
      Terms terms) {
    String where = String.join(" to ", entered.points()).strip();
    Function<InputReader, TypedRoute> parse = input -> TypedRoute.read(List.of(where), input);
    TypedRoute route = parse.apply(bands.input());
    TimeInterval times = timesWithoutBuffer(volumes, terms);
    boolean needsNames = needsNames(parse);
    if (!route.points().stream().allMatch(point -> isOnRoute(point, volumes))
        || (needsNames && !CorridorAxis.isCentredOn(route, times, volumes))) {
      return Optional.empty();
    }
    return Optional.of(
        new EnteredFlight(
            where,
            needsNames,
            TermsService.toLatLngNanodegrees(route.points()),
            routeLevels(entered, volumes, movedFeet, bands),
            Micros.toInstant(times.startUs()),
            Micros.toInstant(times.endUs()),
            blankToNull(entered.speed()),
            Math.round(route.groundSpeedKnots(times)),
            null));
  }

  private static boolean isOnRoute(Position point, List<ExactVolume> volumes) {
    for (ExactVolume each : volumes) {
      var path = each.path();
      if (path == null
          ? each.volume().footprint().contains(point)
          : path.points().stream().anyMatch(at -> at.position().equals(point))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the departure and the arrival of a route. */
  private static TimeInterval timesWithoutBuffer(List<ExactVolume> volumes, Terms terms) {
    TimeInterval first = volumes.getFirst().volume().times();
    var path = volumes.getFirst().path();
    // The terms may have changed since the declaration, so they are only the last resort.
    long bufferUs = terms.separation().bufferTimeUs();
    if (path != null) {
      bufferUs = path.times().startUs() - first.startUs();
    } else if (volumes.size() > 1) {
      bufferUs = (first.endUs() - volumes.get(1).volume().times().startUs()) / 2;
    }
    return new TimeInterval(
        first.startUs() + bufferUs, volumes.getLast().volume().times().endUs() - bufferUs);
  }

  private static List<String> routeLevels(
      NoticeRequest.Route entered, List<ExactVolume> volumes, long movedFeet, BandReader bands) {
    var path = volumes.getFirst().path();
    if (path != null && RouteReader.hasExactLevel(entered)) {
      return List.of(FieldReader.formatLevel(path.datum(), path.points().getFirst().height()));
    }
    List<String> levels =
        Stream.of(entered.level(), entered.floor(), entered.ceiling())
            .flatMap(level -> Stream.ofNullable(blankToNull(level)))
            .distinct()
            .toList();
    return movedLevels(levels, movedFeet, volumes.getFirst().volume(), bands)
        .orElseGet(() -> limitsOf(enclosingBand(volumes)));
  }

  /**
   * Returns the entered levels after a move, each in its own reference. The result is empty if they
   * do not denote the moved volume, as when the floor was the ground and the ceiling a flight
   * level.
   */
  private static Optional<List<String>> movedLevels(
      List<String> entered, long feet, Volume volume, BandReader bands) {
    return Typed.of(() -> entered.stream().map(level -> movedLevel(level, feet)).toList())
        .asOptional()
        .filter(moved -> feet == 0 || denotes(moved, volume, bands));
  }

  private static String movedLevel(String level, long feet) {
    return feet == 0 && !BandReader.isExact(level)
        ? level.strip()
        : FieldReader.raiseLevel(level, feet);
  }

  private static boolean denotes(List<String> levels, Volume volume, BandReader bands) {
    HeightBand declared = volume.heights();
    long tolerance = declared.datum() == Datum.W84 ? CONVERSION_TOLERANCE_MM : 0;
    return Typed.of(() ->
            levels.size() == 1
                ? bands.readLevel(levels.getFirst(), volume.footprint())
                : Optional.of(bands.read(levels.getFirst(), levels.getLast(), volume.footprint())))
        .asOptional()
        .flatMap(reading -> reading.map(BandReader.Reading::band))
        .filter(band ->
            band.datum() == declared.datum()
                && Math.abs(band.floor() - declared.floor()) <= tolerance
                && Math.abs(band.ceiling() - declared.ceiling()) <= tolerance)
        .isPresent();
  }

  private static HeightBand enclosingBand(List<ExactVolume> blocks) {
    return blocks.stream()
        .map(block -> block.volume().heights())
        .reduce(HeightBand::including)
        .orElseThrow();
  }

  private static List<String> limitsOf(HeightBand band) {
    return List.of(
        FieldReader.formatLevel(band.datum(), band.floor()),
        FieldReader.formatLevel(band.datum(), band.ceiling()));
  }

  private static boolean needsNames(Function<InputReader, ?> parser) {
    return Typed.of(() -> parser.apply(InputReader.at(0))).asOptional().isEmpty();
  }

  private static @Nullable String blankToNull(@Nullable String text) {
    return text == null || text.isBlank() ? null : text.strip();
  }
}
