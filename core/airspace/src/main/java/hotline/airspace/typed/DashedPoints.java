package hotline.airspace.typed;

import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Splits a route such as {@code Lyon-Clermont-Ferrand-Paris} into its points. A dash also occurs
 * inside names and coordinates, so the text is divided wherever that leaves only known places, and
 * is refused if there are several ways to do so.
 */
final class DashedPoints {
  /** Matches a dash between two words. In two consecutive dashes, the second is a minus sign. */
  private static final Pattern DASH_PATTERN = Pattern.compile("(?<=[^\\p{Pd} ]) ?\\p{Pd} ?(?=.)");

  /** If the text has such a dash, its other dashes belong to names or coordinates. */
  private static final Pattern SPACED_DASH_PATTERN = Pattern.compile(" \\p{Pd} ");

  private static final int DASHES_PER_POINT_MAX = 5;
  private static final int DASHES_MAX = 120;

  /** The number of readings that are kept for each remainder of the text. */
  private static final int READINGS_MAX = 4;

  /**
   * One way to divide the text, or its remainder.
   *
   * @param faults the number of points that are unknown, or that repeat the next point
   * @param mayLoseSign whether a dash at which it is divided could be a minus sign
   */
  private record Reading(List<String> names, int faults, boolean mayLoseSign) {
    Reading after(String name, boolean isKnown, boolean mayBeNegative) {
      boolean isFault = !isKnown || (!names.isEmpty() && name.equalsIgnoreCase(names.getFirst()));
      return new Reading(
          Stream.concat(Stream.of(name), names.stream()).toList(),
          faults + (isFault ? 1 : 0),
          mayLoseSign || mayBeNegative);
    }

    String joined() {
      return String.join(" to ", names);
    }
  }

  private final InputReader input;

  DashedPoints(InputReader input) {
    this.input = input;
  }

  /** See {@link TypedRoute#splitAtDashes}. The text has single spaces between its words. */
  List<String> split(String text) {
    Pattern dash = SPACED_DASH_PATTERN.matcher(text).find() ? SPACED_DASH_PATTERN : DASH_PATTERN;
    List<MatchResult> dashes = dash.matcher(text).results().limit(DASHES_MAX + 1).toList();
    if (dashes.isEmpty() || dashes.size() > DASHES_MAX || isKnown(text)) {
      return List.of(text);
    }
    List<String> names = chooseReading(text, dashes);
    for (int i = 1; i < names.size(); i++) {
      // Notices list the corners of an area in this way.
      if (isCoordinates(names.get(i - 1)) && isCoordinates(names.get(i))) {
        throw new BadInput("input.route-dash");
      }
    }
    return names;
  }

  private List<String> chooseReading(String text, List<MatchResult> dashes) {
    List<Reading> readings = bestReadings(text, dashes);
    Reading best = readings.getFirst();
    if (best.faults() > 0) {
      // With two known points, the text is a route in which the caller can name the wrong one.
      return best.names().stream().filter(this::isKnown).count() > 1 ? best.names() : List.of(text);
    }
    if (best.mayLoseSign()) {
      throw new BadInput("input.route-dash");
    }
    if (readings.size() > 1 && readings.get(1).faults() == 0) {
      throw new BadInput("input.route-ambiguous", best.joined(), readings.get(1).joined());
    }
    return best.names();
  }

  /** Returns the readings with the fewest faults first. It works backward from the last dash. */
  private List<Reading> bestReadings(String text, List<MatchResult> dashes) {
    // Element n holds the readings of the text that follows the next n + 1 dashes.
    List<List<Reading>> remainders = new ArrayList<>();
    remainders.add(List.of(new Reading(List.of(), 0, false)));
    for (int first = dashes.size(); first >= 0; first--) {
      int start = first == 0 ? 0 : dashes.get(first - 1).end();
      boolean touchesDash = start > 0 && text.charAt(start - 1) != ' ';
      List<Reading> readings = new ArrayList<>();
      for (int inner = 0; inner <= Math.min(DASHES_PER_POINT_MAX, dashes.size() - first); inner++) {
        int end =
            first + inner == dashes.size() ? text.length() : dashes.get(first + inner).start();
        String name = text.substring(start, end);
        boolean isKnown = isKnown(name);
        if (isKnown || inner == 0) {
          boolean mayBeNegative = touchesDash && isKnown && isCoordinates("-" + name);
          remainders
              .get(inner)
              .forEach(rest -> readings.add(rest.after(name, isKnown, mayBeNegative)));
        }
      }
      remainders.addFirst(
          readings.stream()
              .sorted(Comparator.comparingInt(Reading::faults))
              .limit(READINGS_MAX)
              .toList());
    }
    return remainders.getFirst();
  }

  /** Returns whether the text is a position, or a name that only needs its country. */
  private boolean isKnown(String text) {
    return text.length() <= Typed.LENGTH_MAX
        && (input.gazetteer().filter(places -> !places.find(text).isEmpty()).isPresent()
            || Typed.of(() -> input.position(text)).asOptional().isPresent());
  }

  private static boolean isCoordinates(String text) {
    return Typed.of(() -> TypedPosition.position(text)).asOptional().isPresent();
  }
}
