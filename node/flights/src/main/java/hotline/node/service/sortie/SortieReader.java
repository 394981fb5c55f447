package hotline.node.service.sortie;

import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedDuration;
import hotline.airspace.typed.TypedPosition;
import hotline.airspace.typed.TypedSpeed;
import hotline.api.input.FamiliarNotation;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.input.SortieText.Row;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlownRoute;
import hotline.flight.Sortie;
import hotline.flight.SortieBuilder;
import hotline.flight.SortieBuilder.Level;
import hotline.flight.StayMove;
import hotline.flight.Tolerances;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.service.sortie.SortieTolerances.Unstated;
import hotline.planner.Displacement;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a route in the notation of {@link SortieText}. A level and a speed hold until another is
 * given, and those of the request apply before the first. Invalid input throws {@link BadInput}.
 */
public final class SortieReader {
  /** The default rates, in ft/min, which nearly every aircraft of that speed exceeds. */
  private static final long FAST_RATE = 1_000;

  private static final long FAST_DESCENT_RATE = 750;
  private static final long SLOW_RATE = 500;
  private static final double FAST_KNOTS = 200;

  /** Few real descents keep a higher rate than this, in ft/min. */
  private static final long USUAL_DESCENT_RATE_MAX = 1_000;

  private static final Pattern RATE =
      Pattern.compile("(?i)(\\d{1,5}(?:\\.\\d)?) ?(ft/min|fpm|m/s)");

  private static final long RATE_MAX = 20_000;
  private static final long RADIUS_MAX_MM = 100 * TypedDistance.NAUTICAL_MILE_MM;

  private final NoticeRequest.Route request;
  private final BandReader bands;
  private final SortieText text;
  private final List<Row> rows;
  private final List<Position> positions;
  private final BiFunction<String, String, TimeInterval> intervals;
  private final Unstated defaults;

  /**
   * Prepares the reading.
   *
   * @param defaults the tolerances of a text that a person has typed. It is null for the text of a
   *     built sortie, which states its tolerances, its take-off and its landing
   */
  private SortieReader(
      NoticeRequest.Route request,
      BiFunction<String, String, TimeInterval> intervals,
      BandReader bands,
      @Nullable Unstated defaults) {
    this.request = request;
    this.intervals = intervals;
    this.bands = bands;
    this.defaults = Objects.requireNonNullElse(defaults, new Unstated(Tolerances.NONE, false));
    SortieText typed = SortieText.parse(request.points());
    positions = new ArrayList<>(typed.positions(bands.input()));
    text = defaults == null ? typed : SortieEnds.grounded(typed, positions, bands.input());
    rows = text.rows();
    if (rows.size() > positions.size()) {
      positions.add(positions.getLast());
    }
  }

  /** Reads a sortie that a person has typed or imported. */
  static VolumeParser.ParsedFlight read(
      NoticeRequest.Route request,
      BiFunction<String, String, TimeInterval> intervals,
      BandReader bands,
      Terms terms,
      Unstated defaults) {
    Built built =
        new SortieReader(request, intervals, bands, defaults)
            .build(SortieBuilder.Clauses.of(terms));
    return new VolumeParser.ParsedFlight(
        FlownRoute.of(built.sortie), describe(built.sortie, built.hasUnknownElevation));
  }

  /** Builds a sortie again from its own text. It may have begun. */
  static Sortie build(
      NoticeRequest.Route request, BandReader bands, SortieBuilder.Clauses clauses) {
    return new SortieReader(request, bands.input()::pastInterval, bands, null)
        .build(clauses)
        .sortie();
  }

  /**
   * Builds a sortie again with a stay at another place. It keeps its take-off, levels, speeds and
   * rates. The result is empty if the stay is fixed, or if the terms or the terrain data do not
   * allow the new route.
   */
  public static Optional<Sortie> withMovedStay(
      Sortie sortie, StayMove move, BandReader bands, SortieBuilder.Clauses clauses) {
    if (isFixed(sortie, move)) {
      return Optional.empty();
    }
    return Typed.of(
            () -> {
              SortieText present = textOf(sortie, bands.input());
              List<Row> rows = new ArrayList<>(present.rows());
              for (int i = move.firstRow(); i <= move.lastRow(); i++) {
                rows.set(i, new Row(TypedPosition.write(move.to()), rows.get(i).items()));
              }
              String start =
                  Micros.toInstant(sortie.startUs()).truncatedTo(ChronoUnit.SECONDS).toString();
              var route =
                  new NoticeRequest.Route(
                      List.of(new SortieText(rows, present.options()).write()),
                      null,
                      null,
                      null,
                      start,
                      null,
                      null);
              return build(route, bands, clauses);
            })
        .asOptional()
        .flatMap(built ->
            built.moved(
                new Displacement(0, sortie.startUs() - built.startUs()), Sortie.BEFORE_FLIGHT_US))
        .map(built -> built.withRates(sortie.rates()).withMovedStays(move.movedStaysAfter(sortie)))
        .filter(built -> built.volumes().size() <= clauses.limits().volumesPerNotice());
  }

  private static boolean isFixed(Sortie sortie, StayMove move) {
    return SortieText.parse(List.of(sortie.text()))
        .rows()
        .subList(move.firstRow(), move.lastRow() + 1)
        .stream()
        .anyMatch(row -> row.find(Item.FIXED).isPresent());
  }

  private record Built(Sortie sortie, boolean hasUnknownElevation) {}

  private Built build(SortieBuilder.Clauses clauses) {
    double[] knots = readSpeeds();
    long durationUs = totalStayUs() + flightTimeUs(knots);
    if (durationUs == 0) {
      throw new BadInput("input.sortie.no-leg");
    }
    long startUs =
        intervals
            .apply(request.start(), "for " + Math.ceilDiv(durationUs, 1_000_000) + " s")
            .startUs();
    Sortie.Rates rates = readRates(DoubleStream.of(knots).max().orElse(0));
    Tolerances tolerances = readTolerances(knots);
    var options =
        new SortieBuilder.Options(
            rates.climbFeetPerMinute(), tolerances, text.options().containsKey(Item.ONE_BAND));
    var builder = new SortieBuilder(bands, clauses, options, positions.getFirst(), startUs);
    List<Row> complete = new ArrayList<>();
    String level = firstLevel();
    for (int i = 0; i < rows.size(); i++) {
      level = rows.get(i).find(Item.LEVEL).orElse(level);
      try {
        complete.add(addRow(builder, i, level, knots[i]));
      } catch (BadInput error) {
        throw error.sentence().key().startsWith("input.") ? inRow(i, error) : error;
      }
    }
    if (complete.stream().noneMatch(each -> each.find(Item.LEVEL).isPresent())) {
      throw new BadInput("input.sortie.no-leg");
    }
    if (complete.getFirst().find(Item.SPEED).isEmpty() && knots[0] > 0) {
      complete.set(
          0,
          complete
              .getFirst()
              .with(
                  Item.SPEED,
                  given(request.speed()).orElse(Math.round(knots[0] * 100) / 100.0 + " kt")));
    }
    Map<Item, String> stated =
        SortieTolerances.stating(text.options(), tolerances, clauses.separation().bufferTimeUs());
    Sortie sortie = builder.build(new SortieText(complete, stated).write()).withRates(rates);
    return new Built(sortie, builder.hasUnknownElevation());
  }

  private BadInput inRow(int row, BadInput error) {
    String place = rows.get(row).place();
    return new BadInput(
        "input.route-point", row + 1, place.length() > 40 ? "…" : place, error.sentence());
  }

  /** Adds the legs of an entry, and returns it with its level, so that each can be moved alone. */
  private Row addRow(SortieBuilder builder, int index, String level, double knots) {
    Row row = rows.get(index);
    List<String> limits = SortieText.limitsOf(level);
    var heights = new Level(limits.getFirst(), limits.getLast());
    long stayUs = stayUs(index);
    boolean moves = distanceMm(index) > 0;
    boolean lands = row.find(Item.LAND).isPresent();
    boolean orbits = stayUs > 0 && !lands;
    if (row.find(Item.TAKE_OFF).isPresent() ? index > 0 || lands : index == 0 && lands) {
      throw new BadInput("input.sortie.take-off");
    }
    boolean isOnGround = index > 0 && isOnGroundAfter(index - 1);
    if (index > 0 && !moves && !orbits && (!lands || isOnGround)) {
      throw new BadInput("input.sortie.same-place");
    }
    if (index == 1 && startsAtOtherLevel(level)) {
      throw new BadInput("input.sortie.first-level");
    }
    if (orbits != row.find(Item.RADIUS).isPresent()) {
      throw new BadInput("input.sortie.radius");
    }
    if (row.find(Item.FIXED).filter(value -> !orbits || !value.isEmpty()).isPresent()) {
      throw new BadInput("input.sortie.fixed");
    }
    row.find(Item.TAKE_OFF)
        .ifPresent(elevation -> builder.ground(index, 0, elevationOf(elevation)));
    if (moves) {
      builder.flyTo(index, positions.get(index), heights, knots);
    }
    if (orbits) {
      builder.stay(index, stayUs, radiusOf(row.find(Item.RADIUS).orElseThrow()), heights);
    }
    row.find(Item.LAND)
        .ifPresent(elevation -> builder.ground(index, stayUs, elevationOf(elevation)));
    return moves || orbits ? row.with(Item.LEVEL, level) : row.without(Item.LEVEL);
  }

  /** Returns whether the first place has a level that no leg would have, and so none declares. */
  private boolean startsAtOtherLevel(String levelOfFirstLeg) {
    Row first = rows.getFirst();
    return stayUs(0) == 0
        && first.find(Item.TAKE_OFF).isEmpty()
        && first
            .find(Item.LEVEL)
            .or(() -> given(request.level()))
            .filter(it -> !it.equalsIgnoreCase(levelOfFirstLeg))
            .isPresent();
  }

  private boolean isOnGroundAfter(int index) {
    Row row = rows.get(index);
    return row.find(Item.LAND).isPresent()
        || (row.find(Item.TAKE_OFF).isPresent() && stayUs(index) == 0);
  }

  /** Returns an elevation, which is above sea level unless it says otherwise; null if not given. */
  private static @Nullable String elevationOf(String text) {
    return text.isEmpty()
        ? null
        : TypedDistance.read(text).asOptional().isPresent() ? text + " AMSL" : text;
  }

  private String firstLevel() {
    boolean hasFloor = given(request.floor()).isPresent();
    if (hasFloor != given(request.ceiling()).isPresent()
        || (hasFloor && given(request.level()).isPresent())) {
      throw new BadInput("input.impossible.route-level");
    }
    return given(request.level())
        .or(() ->
            given(request.floor())
                .flatMap(floor ->
                    given(request.ceiling()).map(ceiling -> SortieText.levelOf(floor, ceiling))))
        .or(() -> rows.stream().flatMap(each -> each.find(Item.LEVEL).stream()).findFirst())
        .orElseThrow(() -> new BadInput("input.impossible.route-level"));
  }

  /** Returns the speed on the way to each entry. Without any speed, the arrival time gives one. */
  private double[] readSpeeds() {
    double[] knots = new double[rows.size()];
    long lengthMm = IntStream.range(0, rows.size()).mapToLong(this::distanceMm).sum();
    Optional<Long> availableUs =
        given(request.end())
            .map(end -> intervals.apply(request.start(), end))
            .map(times -> times.endUs() - times.startUs() - totalStayUs());
    double neededKnots =
        availableUs
            .map(us -> 3.6e9 * lengthMm / TypedDistance.NAUTICAL_MILE_MM / Math.max(1, us))
            .orElse(0.0);
    boolean hasSpeed =
        given(request.speed()).isPresent()
            || rows.stream().anyMatch(each -> each.find(Item.SPEED).isPresent());
    String speed =
        given(request.speed())
            .orElse(
                hasSpeed || availableUs.isEmpty()
                    ? null
                    : Math.round(neededKnots * 100) / 100.0 + " kt");
    for (int i = 0; i < rows.size() && lengthMm > 0; i++) {
      speed = rows.get(i).find(Item.SPEED).orElse(speed);
      if (speed != null) {
        knots[i] = TypedSpeed.parseKnots(speed);
      } else if (distanceMm(i) > 0) {
        throw new BadInput("input.impossible.route-timing");
      }
    }
    long flownUs = flightTimeUs(knots);
    if (availableUs.isPresent()
        && Math.abs(availableUs.get() - flownUs) > Math.max(60_000_000, flownUs / 50)) {
      throw new BadInput(
          "input.sortie.arrival", Duration.of(flownUs + totalStayUs(), ChronoUnit.MICROS));
    }
    return knots;
  }

  private long flightTimeUs(double[] knots) {
    return IntStream.range(0, rows.size())
        .filter(i -> distanceMm(i) > 0)
        .mapToLong(i -> SortieBuilder.flightTimeUs(distanceMm(i), knots[i]))
        .sum();
  }

  private long distanceMm(int row) {
    return row == 0 ? 0 : positions.get(row - 1).distanceMm(positions.get(row));
  }

  private long stayUs(int row) {
    try {
      // A longer stay is refused by the terms, and must not overflow the sum.
      return Math.min(
          rows.get(row).find(Item.STAY).map(TypedDuration::us).orElse(0L),
          TimeUnit.DAYS.toMicros(400));
    } catch (BadInput error) {
      throw inRow(row, error);
    }
  }

  private long totalStayUs() {
    return IntStream.range(0, rows.size()).mapToLong(this::stayUs).sum();
  }

  private Sortie.Rates readRates(double fastestKnots) {
    boolean isSlow = fastestKnots < FAST_KNOTS;
    Optional<Long> both =
        Optional.ofNullable(text.options().get(Item.RATE)).map(SortieReader::rateOf);
    return new Sortie.Rates(
        both.orElse(isSlow ? SLOW_RATE : FAST_RATE),
        Optional.ofNullable(text.options().get(Item.DESCENT))
            .map(SortieReader::rateOf)
            .or(() -> both)
            .orElse(isSlow ? SLOW_RATE : FAST_DESCENT_RATE));
  }

  /** Returns the tolerances. The vertical default is only for a sortie with a slow leg. */
  private Tolerances readTolerances(double[] knots) {
    boolean hasSlowLeg =
        IntStream.range(0, rows.size()).anyMatch(i -> distanceMm(i) > 0 && knots[i] < FAST_KNOTS);
    boolean onlyStays = DoubleStream.of(knots).allMatch(each -> each == 0);
    boolean hasVertical = hasSlowLeg || onlyStays || defaults.isVerticalKept();
    return SortieTolerances.read(
        text.options(), hasVertical ? defaults.values() : defaults.values().withVerticalFeet(0));
  }

  private static long rateOf(String text) {
    Matcher rate = RATE.matcher(text.replaceAll("(?<=\\d),(?=\\d{3}\\D)", ""));
    long feetPerMinute =
        rate.matches()
            ? (long)
                (Double.parseDouble(rate.group(1))
                    * (rate.group(2).equalsIgnoreCase("m/s") ? 196.85 : 1))
            : 0;
    if (feetPerMinute < SortieBuilder.FEET_PER_MINUTE_MIN || feetPerMinute > RATE_MAX) {
      throw new BadInput("input.sortie.rate");
    }
    return feetPerMinute;
  }

  private static long radiusOf(String text) {
    long mm = TypedDistance.mm(text);
    if (mm <= 0 || mm > RADIUS_MAX_MM) {
      throw new BadInput("input.sortie.radius-range");
    }
    return mm;
  }

  private static Optional<String> given(@Nullable String text) {
    return Optional.ofNullable(text).map(String::strip).filter(each -> !each.isEmpty());
  }

  /** Describes what was computed and assumed, for the officer to check. */
  static Sentence describe(Sortie sortie, boolean hasUnknownElevation) {
    List<Row> rows = SortieText.parse(List.of(sortie.text())).rows();
    Sortie.Rates rates = sortie.rates();
    Sentence description =
        Sentence.of(
                rates.climbFeetPerMinute() == rates.descentFeetPerMinute()
                    ? "sortie.read-back"
                    : "sortie.read-back.two-rates",
                Micros.toInstant(sortie.startUs()).truncatedTo(ChronoUnit.SECONDS),
                Micros.toInstant(sortie.endUs()).truncatedTo(ChronoUnit.SECONDS),
                rates.climbFeetPerMinute(),
                rates.descentFeetPerMinute())
            .followedBy(SortieTolerances.describe(sortie));
    if (rates.descentFeetPerMinute() > USUAL_DESCENT_RATE_MAX) {
      description =
          description.followedBy(Sentence.of("sortie.fast-descent", USUAL_DESCENT_RATE_MAX));
    }
    for (Sortie.ShortLeg each : sortie.shortLegs()) {
      description =
          description.followedBy(
              Sentence.of(
                  "sortie.short-leg",
                  each.leg().row() + 1,
                  rows.get(each.leg().row()).place(),
                  Math.ceilDiv(each.neededUs(), 60_000_000L)));
    }

    if (!sortie.shortLegs().isEmpty()) {
      description = description.followedBy(Sentence.of("sortie.faster-rate"));
    }
    return hasUnknownElevation
        ? description.followedBy(Sentence.of("sortie.unknown-elevation"))
        : description;
  }

  /**
   * Returns the text of a sortie with its present levels. A name that no longer denotes its place
   * is replaced with coordinates.
   */
  public static SortieText textOf(Sortie sortie, InputReader input) {
    SortieText entered = SortieText.parse(List.of(sortie.text()));
    List<Position> named = Typed.of(() -> entered.positions(input)).asOptional().orElse(List.of());
    BiFunction<Integer, Position, String> placeOf =
        (index, place) -> {
          String typed = entered.rows().get(index).place();
          // If the route as a whole cannot be read, each of its other names still can.
          Optional<Position> meant =
              named.isEmpty()
                  ? Typed.of(() -> input.position(typed)).asOptional()
                  : Optional.of(named.get(index));
          return meant.equals(Optional.of(place))
              ? typed
              : FamiliarNotation.of(TypedPosition.write(place));
        };
    List<Row> rows = new ArrayList<>(entered.rows());
    rows.set(0, new Row(placeOf.apply(0, sortie.origin()), rows.getFirst().items()));
    for (Sortie.Leg leg : sortie.legs()) {
      Row row = withPresentStay(entered.rows().get(leg.row()), leg);
      rows.set(leg.row(), withPresentStay(rows.get(leg.row()), leg));
      Row placed = new Row(placeOf.apply(leg.row(), leg.place()), rows.get(leg.row()).items());
      rows.set(
          leg.row(),
          leg.raisedFeet() == 0
              ? placed
              : new Row(placed.place(), row.raised(leg.raisedFeet()).items()));
    }
    Position end = sortie.legs().getLast().place();
    return new SortieText(SortieEnds.marked(rows, sortie.origin(), end, input), entered.options());
  }

  /** Returns a row with the duration of its stay, if that has been lengthened in flight. */
  private static Row withPresentStay(Row row, Sortie.Leg leg) {
    long us = leg.endUs() - leg.startUs();
    return leg.isStay()
            && !leg.isOnGround()
            && row.find(Item.STAY).filter(typed -> TypedDuration.us(typed) != us).isPresent()
        ? row.with(
            Item.STAY, us % 60_000_000 == 0 ? us / 60_000_000 + " min" : us / 1_000_000 + " s")
        : row;
  }
}
