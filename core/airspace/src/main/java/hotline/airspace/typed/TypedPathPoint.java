package hotline.airspace.typed;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.text.BadInput;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats a point of a flight path as one line with a time, a position and a height:
 * {@code 2026-11-22T14:02:00Z 47.5 N 8.33 E FL310}.
 */
public final class TypedPathPoint {
  private static final Pattern TIME_POSITION_HEIGHT_PATTERN =
      Pattern.compile(
          "((?:\\S+ (?=\\d\\d:\\d\\d\\S* )(?<!Z )(?<!:\\d\\d ))?\\S+?(?: UTC| Z)?)[,;]? (.+?)[,;]? "
              + "(FL ?\\d+|-?[\\d.,']+ ?(?:FT|M) ?[A-Z][A-Z\\d]+)");

  /**
   * Matches ambiguous text such as "E 8 10 500 ft", where 10 could be minutes of longitude or
   * thousands of feet.
   */
  private static final Pattern AMBIGUOUS_THOUSANDS_PATTERN =
      Pattern.compile("[EW] ?\\d.* \\d{1,2} \\d{3} ?(?:FT|M)");

  private TypedPathPoint() {}

  /** A parsed point of a flight path, together with the datum of its height. */
  public record Point(PathPoint point, Datum datum) {}

  /**
   * Parses a path point from one line of text. A time without a date means its occurrence nearest
   * to {@code nowUs}.
   */
  public static Typed<Point> read(String line, long nowUs) {
    InputReader input = InputReader.at(nowUs);
    return Typed.of(() -> parsePoint(line, input::nearestUs, input));
  }

  static Point parsePoint(String line, Function<String, Long> timeParser, InputReader input) {
    Matcher parts = TIME_POSITION_HEIGHT_PATTERN.matcher(TextNormaliser.normaliseValue(line));
    if (!parts.matches() || AMBIGUOUS_THOUSANDS_PATTERN.matcher(parts.group()).find()) {
      throw new BadInput("input.path-point");
    }
    if (VerticalLimit.read(parts.group(3)).needsMargin()) {
      throw new BadInput("input.path-not-exact");
    }
    TypedHeight.Height height = TypedHeight.parseExactHeight(parts.group(3));
    return new Point(
        new PathPoint(
            timeParser.apply(parts.group(1)), input.position(parts.group(2)), height.value()),
        height.datum());
  }

  /** Formats a point so that it parses back to exactly the same value. */
  public static String write(long timeUs, Position position, Datum datum, long height) {
    return TypedTime.write(timeUs)
        + " "
        + TypedPosition.write(position)
        + " "
        + TypedHeight.write(datum, height);
  }

  /** Formats each point of the path as a line, or returns null if the path is null. */
  public static @Nullable List<String> lines(@Nullable FlightPath path) {
    return path == null
        ? null
        : path.points().stream()
            .map(point -> write(point.timeUs(), point.position(), path.datum(), point.height()))
            .toList();
  }
}
