package hotline.node.service.sortie;

import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedPosition;
import hotline.airspace.typed.TypedRoute;
import hotline.api.input.RouteReader;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.input.SortieText.Row;
import hotline.api.request.NoticeRequest;
import hotline.flight.Sortie;
import hotline.flight.SortieBuilder;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.service.sortie.SortieTolerances.Unstated;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Reads a route that has one level or band and one speed as a sortie. */
final class PlainRoutes {
  /** How many hundredths of a knot on either side of the mean speed are tried for an arrival. */
  private static final int SPEED_STEPS = 50;

  private PlainRoutes() {}

  /** Returns whether a route has no brackets, except those in the title of a point. */
  static boolean isPlain(NoticeRequest.Route route, InputReader input) {
    return !SortieText.isSortie(route.points())
        || (input.points().stream().anyMatch(point -> point.getKey().contains("["))
            && Typed.of(() -> TypedRoute.read(route.points(), input)).asOptional().isPresent());
  }

  /** Reads a route, whose brackets give no legs, or throws {@link BadInput}. */
  static VolumeParser.ParsedFlight read(
      NoticeRequest.Route typed,
      boolean isEnteredAfterFlight,
      BandReader bands,
      Terms terms,
      Unstated defaults) {
    var reader = new RouteReader(bands);
    boolean isPlain = isPlain(typed, bands.input());
    NoticeRequest.Route request = isPlain ? typed : RouteReader.withoutBrackets(typed);
    TypedRoute route = TypedRoute.read(request.points(), bands.input());
    Sentence _ = reader.describeLevels(request);
    TimeInterval times = reader.parseTimes(route, request, isEnteredAfterFlight);
    boolean hasArrival = request.end() != null && !request.end().isBlank();
    SortieText text = textOf(request, route, bands.input());
    var legs =
        new NoticeRequest.Route(
            List.of((isPlain ? text : withItems(text, SortieText.parse(typed.points()))).write()),
            request.level(),
            request.floor(),
            request.ceiling(),
            request.start(),
            null,
            hasArrival ? speedFor(route, times) : request.speed());
    VolumeParser.ParsedFlight parsed =
        SortieReader.read(legs, (_, _) -> times, bands, terms, defaults);
    Sortie sortie = parsed.sortie();
    if (!isLevelThroughout(sortie)) {
      return new VolumeParser.ParsedFlight(
          parsed.route(),
          Sentence.join(". ", List.of(reader.describeRoute(route), parsed.readBack())));
    }
    String level =
        SortieText.parse(List.of(sortie.text())).rows().getLast().find(Item.LEVEL).orElseThrow();
    Sentence flight =
        Sentence.of(
            "notice.route.flight",
            reader.describeRoute(route),
            Micros.toInstant(sortie.startUs()).truncatedTo(ChronoUnit.SECONDS),
            Micros.toInstant(sortie.endUs()).truncatedTo(ChronoUnit.SECONDS),
            Math.round(route.groundSpeedKnots(times)),
            Sentence.verbatim(level));
    return new VolumeParser.ParsedFlight(
        parsed.route(), flight.followedBy(SortieTolerances.describe(sortie)));
  }

  /** Returns whether a sortie consists of straight legs in the air, which were moved alike. */
  static boolean isLevelThroughout(Sortie sortie) {
    long feet = sortie.legs().getFirst().raisedFeet();
    return sortie.legs().stream().allMatch(leg -> !leg.isStay() && leg.raisedFeet() == feet);
  }

  /** Returns the entries of a route. A name that the notation cannot hold becomes coordinates. */
  private static SortieText textOf(
      NoticeRequest.Route request, TypedRoute route, InputReader input) {
    List<String> names = TypedRoute.pointNames(request.points(), input);
    boolean usesDct = TypedRoute.isInFlightPlanStyle(request.points());
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i).strip();
      boolean isOneEntry =
          Typed.of(() -> SortieText.placesIn(name)).equals(new Typed.Value<>(List.of(name)));
      rows.add(new Row(isOneEntry ? name : TypedPosition.write(route.points().get(i)), Map.of()));
    }
    return new SortieText(rows, Map.of(), usesDct);
  }

  /** Returns the entries of a route with the options and the ends that its brackets have given. */
  private static SortieText withItems(SortieText route, SortieText typed) {
    List<Row> rows = new ArrayList<>(route.rows());
    rows.set(0, new Row(rows.getFirst().place(), typed.rows().getFirst().items()));
    rows.add(new Row(rows.removeLast().place(), typed.rows().getLast().items()));
    return new SortieText(rows, typed.options(), route.usesDct());
  }

  /** Returns the speed that best meets an arrival, although each leg takes whole seconds. */
  private static String speedFor(TypedRoute route, TimeInterval times) {
    long mean = Math.round(100 * route.groundSpeedKnots(times));
    long best = mean;
    for (int step = 1; step <= 2 * SPEED_STEPS && errorUs(route, times, best) > 0; step++) {
      long other = mean + (step % 2 == 0 ? step / 2 : -(step + 1) / 2);
      best = errorUs(route, times, other) < errorUs(route, times, best) ? other : best;
    }
    return best / 100.0 + " kt";
  }

  private static long errorUs(TypedRoute route, TimeInterval times, long centiknots) {
    List<Position> points = route.points();
    long flownUs =
        IntStream.range(1, points.size())
            .mapToLong(i ->
                SortieBuilder.flightTimeUs(
                    points.get(i - 1).distanceMm(points.get(i)), centiknots / 100.0))
            .sum();
    long lateUs = times.startUs() + flownUs - times.endUs();
    // A second too early would show as the minute before.
    return lateUs < 0 ? 1 - lateUs : lateUs;
  }
}
