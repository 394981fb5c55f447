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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads typed places, heights and times for pages, API, command line and files. Every method throws
 * {@link BadInput} for a text that has no meaning, or two.
 *
 * @param points the positions that may be typed by name
 * @param datumMarginFeet the terms' margin between datums; with 0, AMSL and AGL are refused
 */
public record InputReader(
    long nowUs, List<Map.Entry<String, Position>> points, long datumMarginFeet) {
  /** A start that passed while the form was filled in does not move to tomorrow. */
  private static final long JUST_PAST_US = 5 * MINUTE_US;

  private static final Pattern CIRCLE =
      Pattern.compile(
          "(?:CIRCLE OF |WITHIN |RADIUS )?(.+?) (?:RADIUS (?:OF|AROUND|CENTE?RED (?:ON|AT))|AROUND|ROUND|ВОКРУГ|حول) (.+)");
  private static final Pattern LASTING = Pattern.compile("(?:FOR|НА|لمدة) (.+)");

  /** A reader that knows no terms. */
  public static InputReader at(long nowUs) {
    return new InputReader(nowUs, List.of(), 0);
  }

  /** Coordinates, the name of a point, or bearing and distance from a point. */
  public Position position(String text) {
    String plain = Spelling.value(text);
    try {
      return TypedBearing.looksLike(plain)
          ? TypedBearing.position(plain, points)
          : TypedPosition.position(plain);
    } catch (BadInput noCoordinates) {
      // Names come second: a point whose title looks like coordinates must not replace them.
      boolean isName = !plain.isEmpty() && plain.chars().noneMatch(Character::isDigit);
      return TypedBearing.named(plain, points)
          .orElseThrow(() -> isName ? TypedBearing.unknown(points) : noCoordinates);
    }
  }

  /** {@code 10 NM around Zurich}; empty for a text of another form. */
  public Optional<Circle> circle(String text) {
    Matcher circle = CIRCLE.matcher(Spelling.value(text));
    return circle.matches()
        ? Optional.of(circle(circle.group(2), circle.group(1)))
        : Optional.empty();
  }

  private Circle circle(String centre, String radius) {
    Position position = position(centre);
    long mm = TypedDistance.mm(radius);
    if (Circle.check(mm).isPresent()) {
      throw new BadInput("input.impossible.radius-range");
    }
    return new Circle(position, mm);
  }

  /** A circle, or an outline, which may repeat its first corner at the end. */
  public Footprint footprint(List<String> lines, @Nullable String radius) {
    String apart = Objects.requireNonNullElse(radius, "");
    Optional<Circle> circle = lines.size() == 1 ? circle(lines.getFirst()) : Optional.empty();
    if (circle.isPresent()) {
      if (!apart.isBlank() && TypedDistance.mm(apart) != circle.get().radiusMm()) {
        throw new BadInput("input.impossible.radius-twice");
      }
      return circle.get();
    }
    if (lines.size() == 1 && !apart.isBlank()) {
      return circle(lines.getFirst(), apart);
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
    if (!apart.isBlank() || corners.size() < 3 || corners.size() > Outline.VERTICES_MAX) {
      throw new BadInput("input.impossible.footprint", Outline.VERTICES_MAX);
    }
    if (Outline.check(corners).isPresent()) {
      throw new BadInput("input.impossible.outline");
    }
    return new Outline(corners);
  }

  /** A band that holds every height which floor and ceiling can mean. */
  public HeightBand band(String floor, String ceiling) {
    return TypedHeight.band(floor, ceiling, datumMarginFeet);
  }

  /** One end of a band as typed, not widened. */
  public TypedHeight.Height height(String text) {
    VerticalLimit limit = VerticalLimit.read(text);
    Datum datum = limit.datum().orElse(Datum.STANDARD_PRESSURE);
    limit.requireInRangeOf(datum);
    if (limit.reference() == VerticalLimit.Reference.UNLIMITED) {
      return new TypedHeight.Height(datum, datum.most());
    }
    return new TypedHeight.Height(
        datum, limit.isSurface() ? datum.least() : limit.in(datum, RoundingMode.HALF_EVEN));
  }

  /** By how much {@link #band} moves this end outwards. */
  public long widenedFeet(String height) {
    return TypedHeight.marginFeet(VerticalLimit.read(height), datumMarginFeet);
  }

  /** The start of a flight: a clock time alone is the next one, unless it has only just passed. */
  public long startUs(String text) {
    return TypedTime.us(text, nowUs, nowUs - JUST_PAST_US);
  }

  /**
   * An end. {@code for 1 h} and {@code +60} count from the start. A clock time alone is the next
   * after the start, but one in the hour before the start is taken for a slip and stays there.
   */
  public long endUs(String text, long startUs) {
    String plain = Spelling.value(text);
    Matcher lasting = LASTING.matcher(plain);
    return lasting.matches()
        ? TypedTime.inRange(startUs + TypedDuration.us(lasting.group(1)))
        : TypedTime.us(plain, plain.startsWith("+") ? startUs : nowUs, startUs - HOUR_US);
  }

  /**
   * Reads the start and the end of a flight. A clock time alone is the next one, unless the flight
   * would then miss a span that contains the present; see {@link #spanStartUs}.
   */
  public TimeInterval interval(String start, String end) {
    return interval(spanStartUs(start, end, startUs(start)), end);
  }

  /** Reads the start and the end of a flight that has begun: a clock time alone is the last one. */
  public TimeInterval pastInterval(String start, String end) {
    return interval(lastUs(start), end);
  }

  /**
   * Returns the start of a span that may be in progress. If the span contains the present when its
   * start is read as the last such clock time, that is the start: at 16:33, {@code 16:25-17:30} is
   * today, and at 00:10, {@code 23:50-01:00} began yesterday. A span of a day or more contains the
   * present under either reading, and is never moved back to yesterday.
   *
   * @param otherwiseUs the start by the field's usual rule, returned for every other span
   */
  public long spanStartUs(String start, String end, long otherwiseUs) {
    long lastUs = lastUs(start);
    long endUs = endUs(end, lastUs);
    boolean startsToday = lastUs / DAY_US == nowUs / DAY_US;
    return endUs > nowUs && (startsToday || endUs - lastUs < DAY_US) ? lastUs : otherwiseUs;
  }

  private TimeInterval interval(long startUs, String end) {
    long endUs = endUs(end, startUs);
    if (endUs <= startUs) {
      throw new BadInput(
          "input.impossible.end-before-start", TypedTime.write(endUs), TypedTime.write(startUs));
    }
    return new TimeInterval(startUs, endUs);
  }

  /** A time that may be past or to come: a clock time alone is the nearest one. */
  public long nearestUs(String text) {
    return TypedTime.us(text, nowUs, nowUs - DAY_US / 2 + 1);
  }

  /** When an event began: a clock time alone is the last one, or up to an hour ahead. */
  public long eventUs(String text) {
    return TypedTime.us(text, nowUs, nowUs - DAY_US + HOUR_US);
  }

  /** A time in a field that looks ahead: a clock time alone is the next one. */
  public long nextUs(String text) {
    return TypedTime.us(text, nowUs, nowUs);
  }

  /** A time in a field that looks back: a clock time alone is the last one. */
  public long lastUs(String text) {
    return TypedTime.us(text, nowUs, nowUs - DAY_US + 1);
  }

  /** Like {@link #nextUs}, and refuses a time that is over. */
  public long futureUs(String text) {
    long us = nextUs(text);
    if (us < nowUs) {
      throw new BadInput("input.time-over");
    }
    return us;
  }

  /** Like {@link #lastUs}, and refuses a time that is still to come. */
  public long pastUs(String text) {
    long us = lastUs(text);
    if (us > nowUs) {
      throw new BadInput("input.time-to-come");
    }
    return us;
  }

  /** Time, position and height on one line; the time is read like an end. */
  public TypedPathPoint.Point pathPoint(String line, long startUs) {
    return TypedPathPoint.point(line, time -> endUs(time, startUs), this);
  }
}
