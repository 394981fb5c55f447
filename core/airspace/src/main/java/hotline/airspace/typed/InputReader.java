package hotline.airspace.typed;

import static hotline.airspace.typed.TypedDuration.DAY_US;
import static hotline.airspace.typed.TypedDuration.HOUR_US;
import static hotline.airspace.typed.TypedDuration.MINUTE_US;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.text.BadInput;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses positions, heights and times that people type into pages, the API, the command line and
 * files. Its methods throw {@link BadInput} for text that is invalid or ambiguous.
 *
 * @param points the positions that may be entered by name
 * @param datumMarginFeet the margin between datums from the terms; if it is 0, AMSL and AGL are
 *     rejected
 */
public record InputReader(
    long nowUs, List<Map.Entry<String, Position>> points, long datumMarginFeet) {
  /**
   * A grace period, so that a start time that passed while the form was being filled in is not read
   * as tomorrow.
   */
  private static final long START_GRACE_PERIOD_US = 5 * MINUTE_US;

  private static final List<Pattern> CIRCLE_PATTERNS =
      List.of(
          Pattern.compile(
              "(?:CIRCLE OF |WITHIN |WI |RADIUS )?(?<radius>.+?) (?:RADIUS (?:OF|AROUND|CENTE?RED"
                  + " (?:ON|AT))|AROUND|ROUND|ВОКРУГ|حول) (?<centre>.+)"),
          Pattern.compile("(?:WITHIN|WI) (?<radius>[.\\d].*?) (?:OF|FROM) (?<centre>.+)"),
          Pattern.compile("(?<centre>.+?),? (?:RADIUS|РАДИУС):? (?<radius>[.\\d].*)"));
  private static final Pattern FOR_DURATION_PATTERN = Pattern.compile("(?:FOR|НА|لمدة) (.+)");

  /** Returns a reader without named points or a datum margin. */
  public static InputReader at(long nowUs) {
    return new InputReader(nowUs, List.of(), 0);
  }

  /**
   * Returns a reader that also accepts the towns and airports of the gazetteer. Coordinates take
   * precedence, and a name that several places or points share is refused.
   */
  public InputReader withGazetteer(PlaceDirectory gazetteer) {
    return withGazetteer(gazetteer, _ -> true);
  }

  /**
   * Returns a reader like {@link #withGazetteer(PlaceDirectory)}, which accepts a place that is not
   * local only if its country or region is given. No gazetteer lists every village, so a bare name
   * that matches only a distant town probably means another place.
   */
  public InputReader withGazetteer(PlaceDirectory gazetteer, Predicate<Position> isLocal) {
    return withGazetteer(gazetteer, isLocal, List::of);
  }

  /**
   * Returns a reader like {@link #withGazetteer(PlaceDirectory, Predicate)}, which lists the places
   * that share a name by their distance from the positions in use, such as those of flights.
   */
  public InputReader withGazetteer(
      PlaceDirectory gazetteer, Predicate<Position> isLocal, Supplier<List<Position>> inUse) {
    return new InputReader(
        nowUs, new NamedPoints(points, gazetteer, isLocal, inUse, null), datumMarginFeet);
  }

  /**
   * Returns a reader that also accepts a party's own points. If several places have a name, the
   * only one in the line's area is meant. The reader must already have a gazetteer.
   *
   * @param ownPoints returns the positions that the party's list has for a name
   * @param isInArea null if the line has no area, in which case every ICAO code is accepted
   */
  public InputReader withOwnPoints(
      Function<String, List<Position>> ownPoints, @Nullable Predicate<Position> isInArea) {
    return withOwnPoints(ownPoints, isInArea, this::airfieldAt);
  }

  /**
   * Returns a reader like {@link #withOwnPoints(Function, Predicate)}, for a party that also has
   * airfields of its own.
   *
   * @param airfields answers {@link #airfieldAt}, also for the airports of the gazetteer
   */
  public InputReader withOwnPoints(
      Function<String, List<Position>> ownPoints,
      @Nullable Predicate<Position> isInArea,
      Function<Position, Optional<Airfield>> airfields) {
    if (!(points instanceof NamedPoints named)) {
      throw new IllegalStateException("the reader has no gazetteer");
    }
    return new InputReader(
        nowUs, named.with(new NamedPoints.Party(ownPoints, isInArea, airfields)), datumMarginFeet);
  }

  /** Returns the airport of the gazetteer, or the party's own airfield, at a position. */
  public Optional<Airfield> airfieldAt(Position position) {
    return points instanceof NamedPoints named ? named.airfieldAt(position) : Optional.empty();
  }

  /** Returns whether {@link #airfieldAt} finds an airfield. */
  public boolean isAirfield(Position position) {
    return airfieldAt(position).isPresent();
  }

  /** Returns the position near which a search of the gazetteer should look first, if any. */
  public Optional<Position> searchCentre() {
    return points instanceof NamedPoints named
        ? named.centres().stream().findFirst()
        : Optional.empty();
  }

  /** Returns the gazetteer that was given to {@link #withGazetteer}, if any. */
  public Optional<PlaceDirectory> gazetteer() {
    return points instanceof NamedPoints named ? Optional.of(named.gazetteer()) : Optional.empty();
  }

  /** Parses coordinates, the name of a point, or a bearing and distance from a point. */
  public Position position(String text) {
    return points instanceof NamedPoints named
        ? named.resolve(text, this::parsePosition)
        : parsePosition(text);
  }

  private Position parsePosition(String text) {
    String normalised = TextNormaliser.normaliseValue(text);
    try {
      return TypedBearing.looksLike(normalised)
          ? TypedBearing.parsePosition(normalised, points)
          : TypedPosition.position(normalised);
    } catch (BadInput invalidCoordinates) {
      // Look up a named point only after parsing as coordinates has failed, so that a point whose
      // name looks like coordinates cannot override real coordinates.
      boolean isName = !normalised.isEmpty() && normalised.chars().noneMatch(Character::isDigit);
      return TypedBearing.findNamedPoint(normalised, points)
          .orElseThrow(() -> isName ? TypedBearing.unknownPointError(points) : invalidCoordinates);
    }
  }

  /**
   * Parses a circle such as {@code 10 NM around Zurich}, or returns empty if the text has another
   * form.
   */
  public Optional<Circle> circle(String text) {
    String normalised = TextNormaliser.normaliseValue(text);
    return CIRCLE_PATTERNS.stream()
        .map(each -> each.matcher(normalised))
        .filter(Matcher::matches)
        .findFirst()
        .map(circle -> parseCircle(circle.group("centre"), circle.group("radius")));
  }

  /** Returns whether the text is worded like a circle, whether or not its values are valid. */
  static boolean hasFormOfCircle(String text) {
    return text.length() <= Typed.LENGTH_MAX
        && CIRCLE_PATTERNS.stream()
            .anyMatch(each -> each.matcher(TextNormaliser.normalise(text)).matches());
  }

  private Circle parseCircle(String centre, String radius) {
    Position position = position(centre);
    long mm = TypedDistance.mm(radius);
    if (Circle.check(mm).isPresent()) {
      throw new BadInput("input.impossible.radius-range");
    }
    return new Circle(position, mm);
  }

  /** Parses a circle or an outline. An outline may repeat its first corner at the end. */
  public Footprint footprint(List<String> lines, @Nullable String radius) {
    String radiusText = Objects.requireNonNullElse(radius, "");
    Optional<Circle> circle = lines.size() == 1 ? circle(lines.getFirst()) : Optional.empty();
    if (circle.isPresent()) {
      if (!radiusText.isBlank() && TypedDistance.mm(radiusText) != circle.get().radiusMm()) {
        throw new BadInput("input.impossible.radius-twice");
      }
      return circle.get();
    }
    if (lines.size() == 1 && !radiusText.isBlank()) {
      return parseCircle(lines.getFirst(), radiusText);
    }
    List<Position> corners = new ArrayList<>();
    for (String line : lines) {
      Position corner = position(line);
      if (corners.isEmpty() || !corner.equals(corners.getLast())) {
        corners.add(corner);
      }
    }
    if (corners.size() > 1 && corners.getFirst().equals(corners.getLast())) {
      corners.removeLast();
    }
    if (!radiusText.isBlank() || corners.size() < 3 || corners.size() > Outline.VERTICES_MAX) {
      throw new BadInput("input.impossible.footprint", Outline.VERTICES_MAX);
    }
    if (Outline.check(corners).isPresent()) {
      throw new BadInput("input.impossible.outline");
    }
    return new Outline(corners);
  }

  /** Parses a floor and a ceiling into a band that contains every height that they could denote. */
  public HeightBand band(String floor, String ceiling) {
    return TypedHeight.parseBand(floor, ceiling, datumMarginFeet);
  }

  /** Parses a single height without applying the datum margin. */
  public TypedHeight.Height height(String text) {
    VerticalLimit limit = VerticalLimit.read(text);
    Datum datum = limit.datum().orElse(Datum.STANDARD_PRESSURE);
    limit.requireInRangeOf(datum);
    if (limit.reference() == VerticalLimit.Reference.UNLIMITED) {
      return new TypedHeight.Height(datum, datum.most());
    }
    return new TypedHeight.Height(
        datum,
        limit.isSurface() ? datum.least() : limit.toDatumUnits(datum, RoundingMode.HALF_EVEN));
  }

  /**
   * Returns the safety margin, in feet, by which {@link #band} lowers the given floor or raises the
   * given ceiling. The margin is 0 unless the height is relative to sea level or the ground.
   */
  public long widenedFeet(String height) {
    return TypedHeight.uncertaintyMarginFeet(VerticalLimit.read(height), datumMarginFeet);
  }

  /**
   * Parses the start of a flight. A time without a date is its next occurrence, unless it passed in
   * the last five minutes.
   */
  public long startUs(String text) {
    return TypedTime.parseEpochUs(text, nowUs, nowUs - START_GRACE_PERIOD_US);
  }

  /**
   * Parses an end time. The forms {@code for 1 h} and {@code +60} are relative to the start. A time
   * without a date means its next occurrence after the start. However, a time in the hour before
   * the start is assumed to be a mistake, and is not moved to the next day.
   */
  public long endUs(String text, long startUs) {
    String normalised = TextNormaliser.normaliseValue(text);
    Matcher duration = FOR_DURATION_PATTERN.matcher(normalised);
    return duration.matches()
        ? TypedTime.requireInRange(startUs + TypedDuration.us(duration.group(1)))
        : TypedTime.parseEpochUs(
            normalised, normalised.startsWith("+") ? startUs : nowUs, startUs - HOUR_US);
  }

  /**
   * Parses the start and end of a flight. A start without a date is its next occurrence, unless the
   * span is already in progress; see {@link #spanStartUs}.
   */
  public TimeInterval interval(String start, String end) {
    return parseIntervalFrom(spanStartUs(start, end, startUs(start)), end);
  }

  /**
   * Parses the start and end of a flight that has begun. A start without a date is its most recent
   * occurrence.
   */
  public TimeInterval pastInterval(String start, String end) {
    return parseIntervalFrom(lastUs(start), end);
  }

  /**
   * Parses the start of a time span, and prefers a date on which the span is currently in progress.
   * At 16:33, {@code 16:25-17:30} thus starts today, and at 00:10, {@code 23:50-01:00} started
   * yesterday. A span of a day or more is never moved back to yesterday.
   *
   * @param fallbackStartUs the start to return if the span cannot be in progress
   */
  public long spanStartUs(String start, String end, long fallbackStartUs) {
    long lastUs = lastUs(start);
    long endUs = endUs(end, lastUs);
    boolean startsToday = lastUs / DAY_US == nowUs / DAY_US;
    return endUs > nowUs && (startsToday || endUs - lastUs < DAY_US) ? lastUs : fallbackStartUs;
  }

  private TimeInterval parseIntervalFrom(long startUs, String end) {
    long endUs = endUs(end, startUs);
    if (endUs <= startUs) {
      throw new BadInput(
          "input.impossible.end-before-start", TypedTime.write(endUs), TypedTime.write(startUs));
    }
    return new TimeInterval(startUs, endUs);
  }

  /** Parses a past or future time. A time without a date is its nearest occurrence. */
  public long nearestUs(String text) {
    return TypedTime.parseEpochUs(text, nowUs, nowUs - DAY_US / 2 + 1);
  }

  /**
   * Parses the start time of an event. A time without a date is taken to lie between 23 hours ago
   * and one hour from now.
   */
  public long eventUs(String text) {
    return TypedTime.parseEpochUs(text, nowUs, nowUs - DAY_US + HOUR_US);
  }

  /** Parses a time. A time without a date is its next occurrence. */
  public long nextUs(String text) {
    return TypedTime.parseEpochUs(text, nowUs, nowUs);
  }

  /** Parses a time. A time without a date is its most recent occurrence. */
  public long lastUs(String text) {
    return TypedTime.parseEpochUs(text, nowUs, nowUs - DAY_US + 1);
  }

  /** Parses a time like {@link #nextUs}, but rejects one in the past. */
  public long futureUs(String text) {
    long us = nextUs(text);
    if (us < nowUs) {
      throw new BadInput("input.time-over");
    }
    return us;
  }

  /** Parses a time like {@link #lastUs}, but rejects one in the future. */
  public long pastUs(String text) {
    long us = lastUs(text);
    if (us > nowUs) {
      throw new BadInput("input.time-to-come");
    }
    return us;
  }

  /**
   * Parses one point of a flight path from a line of text with a time, a position and a height. The
   * time is parsed as by {@link #endUs}.
   */
  public TypedPathPoint.Point pathPoint(String line, long startUs) {
    return TypedPathPoint.parsePoint(line, time -> endUs(time, startUs), this);
  }
}
