package hotline.formats;

import hotline.airspace.Position;
import hotline.airspace.typed.Typed;
import hotline.formats.FiledPlan.Cruise;
import hotline.formats.FiledPlan.Level;
import hotline.formats.FiledPlan.Step;
import hotline.formats.FiledPlan.Step.Role;
import hotline.text.BadInput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses the route of a flight plan, which is field 15. Every element that says where or how high
 * the aircraft flies either becomes a step or causes a {@link BadInput}.
 */
final class FiledRouteParser {
  private static final int ELEMENTS_MAX = 300;
  private static final double FEET_PER_METRE = 1 / 0.3048;
  private static final String LEVEL = "[FA]\\d{3}|[SM]\\d{4}";
  private static final Pattern CRUISE =
      Pattern.compile("([NK]\\d{4}|M\\d{3})(?:VFR|(" + LEVEL + ")(" + LEVEL + "|PLUS)?)");
  private static final Pattern POINT = Pattern.compile("(?:C/)?([A-Z\\d]{1,15})(?:/(\\w+))?");
  private static final Pattern STAY = Pattern.compile("STAY\\d/(\\d\\d[0-5]\\d)");
  private static final Pattern DELAY = Pattern.compile("([A-Z\\d]{2,15})(\\d\\d[0-5]\\d)");
  private static final Pattern COORDINATES =
      Pattern.compile(
          "(?<![\\d.])(\\d\\d)([0-5]\\d)?([0-5]\\d)?([NS]) ?(\\d{3})([0-5]\\d)?([0-5]\\d)?([EW])");

  /** What makes coordinates a reference point: a distance, a direction or further coordinates. */
  private static final Pattern OFFSET =
      Pattern.compile(
          "\\d ?(?:NM|KM|MI|MILES?|M|DEG\\w*)\\b|\\d{3} ?/? ?\\d{2,3}|\\d{2}[NS] ?\\d"
              + "|\\b(?:(?:NORTH|SOUTH|EAST|WEST)\\w*|[NSEW]{1,3}) (?:OF|FM|FROM)\\b");

  /** The form of an airway or a procedure. A fix can have it too, as in {@code ZH502}. */
  private static final Pattern DESIGNATOR = Pattern.compile("[A-Z]{1,6}\\d{1,4}[A-Z]?");

  /** The changes of flight rules and of the responsible unit, which leave the route as it is. */
  private static final Set<String> RULE_CHANGES =
      Set.of("VFR", "IFR", "OAT", "GAT", "IFPSTOP", "IFPSTART");

  /**
   * The departure or the destination.
   *
   * @param details the text of {@code DEP/} or {@code DEST/}
   */
  record Aerodrome(String indicator, String details) {}

  private FiledRouteParser() {}

  /**
   * Returns the steps from the departure to the destination.
   *
   * @param delays the text of {@code DLE/}, whose delays become stays
   */
  static List<Step> parse(Aerodrome departure, String field, Aerodrome destination, String delays) {
    List<String> words = new ArrayList<>(List.of(field.replaceAll(" ?/ ?", "/").split(" ", -1)));
    if (words.size() > 1 && words.getFirst().matches("[NKM]\\d{3,4}")) {
      // The paper form has separate boxes for the speed and the level.
      words.addFirst(words.removeFirst() + words.removeFirst());
    }
    words.removeIf(RULE_CHANGES::contains);
    if (words.isEmpty() || words.size() > ELEMENTS_MAX) {
      throw new BadInput("filed.field", 15);
    }
    Cruise cruise = cruiseOf(words.getFirst());
    List<Step> steps = new ArrayList<>(List.of(aerodrome(departure, cruise)));
    for (int i = 1; i < words.size(); i++) {
      String word = words.get(i);
      String next = i + 1 < words.size() ? words.get(i + 1) : "";
      Matcher stay = STAY.matcher(word);
      Matcher point = POINT.matcher(word);
      if (stay.matches()) {
        if (next.isEmpty() || isConnector(next) || isConnector(words.get(i - 1))) {
          throw new BadInput("filed.stay", word);
        }
        steps.add(steps.removeLast().withStay(durationOf(stay.group(1))));
      } else if (word.equals("T")) {
        throw new BadInput("filed.truncated");
      } else if (!point.matches() || (point.group(2) != null && !isCruise(point.group(2)))) {
        throw new BadInput("filed.element", word.length() > 30 ? "…" : word);
      } else if (!word.equals("DCT")) {
        cruise = point.group(2) == null ? cruise : cruiseOf(point.group(2));
        boolean isAirway =
            DESIGNATOR.matcher(word).matches()
                && steps.getLast().role() != Role.AIRWAY
                && !isConnector(words.get(i - 1))
                && !isConnector(next);
        Matcher coordinates = COORDINATES.matcher(point.group(1));
        Position position = coordinates.matches() ? positionOf(coordinates) : null;
        steps.add(
            new Step(
                point.group(1),
                position,
                isAirway ? Role.AIRWAY : Role.POINT,
                cruise,
                Duration.ZERO));
      }
    }
    steps.add(aerodrome(destination, cruise));
    if (!delays.isEmpty()) {
      List.of(delays.split(" ", ELEMENTS_MAX)).forEach(each -> addDelay(steps, each));
    }
    return List.copyOf(steps);
  }

  private static boolean isConnector(String word) {
    return word.equals("DCT") || STAY.matcher(word).matches();
  }

  private static boolean isCruise(String text) {
    return CRUISE.matcher(text).matches();
  }

  /** Turns a delay into a stay at its point, which must occur exactly once on the route. */
  private static void addDelay(List<Step> steps, String text) {
    Matcher delay = DELAY.matcher(text);
    int[] indexes =
        IntStream.range(1, delay.matches() ? steps.size() - 1 : 0)
            .filter(i -> steps.get(i).name().equals(delay.group(1)))
            .toArray();
    if (indexes.length != 1) {
      throw new BadInput("filed.delay-point");
    }
    steps.add(indexes[0], steps.get(indexes[0]).withStay(durationOf(delay.group(2))));
  }

  /** Returns an aerodrome. Beside coordinates, its name is dropped: it may be that of its owner. */
  private static Step aerodrome(Aerodrome aerodrome, Cruise cruise) {
    if (!aerodrome.indicator().equals("ZZZZ")) {
      return new Step(aerodrome.indicator(), null, Role.POINT, cruise, Duration.ZERO);
    }
    String text = aerodrome.details();
    Matcher coordinates = COORDINATES.matcher(text);
    if (coordinates.find()) {
      if (OFFSET.matcher(COORDINATES.matcher(text).replaceFirst(" ")).find()) {
        throw new BadInput("filed.aerodrome-offset");
      }
      String name = coordinates.group().replace(" ", "");
      return new Step(name, positionOf(coordinates), Role.SITE, cruise, Duration.ZERO);
    }
    Matcher bearing = Pattern.compile("\\b[A-Z]{2,5}\\d{6}\\b").matcher(text);
    String name = bearing.find() ? bearing.group() : text;
    if (!name.matches("[A-Z][A-Z\\d]{1,14}(?: [A-Z]{1,15}){0,2}")) {
      throw new BadInput("filed.aerodrome");
    }
    return new Step(name, null, Role.SITE, cruise, Duration.ZERO);
  }

  /** Returns the valid coordinates in a text. */
  static Stream<Position> positionsIn(String text) {
    return COORDINATES
        .matcher(text)
        .results()
        .flatMap(each -> Typed.of(() -> positionOf(each)).asOptional().stream());
  }

  private static Position positionOf(MatchResult found) {
    double lat = degreesOf(found, 1);
    double lng = degreesOf(found, 5);
    if (lat > 90
        || lng > 180
        || (found.group(2) == null) != (found.group(6) == null)
        || (found.group(3) == null) != (found.group(7) == null)) {
      throw new BadInput("filed.element", found.group());
    }
    return Position.ofDegrees(
        found.group(4).equals("S") ? -lat : lat, found.group(8).equals("W") ? -lng : lng);
  }

  private static double degreesOf(MatchResult found, int firstGroup) {
    return numberOf(found.group(firstGroup))
        + numberOf(found.group(firstGroup + 1)) / 60.0
        + numberOf(found.group(firstGroup + 2)) / 3_600.0;
  }

  private static int numberOf(@Nullable String digits) {
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  /** Converts four digits, which give hours and minutes. */
  static Duration durationOf(String digits) {
    return Duration.ofHours(numberOf(digits.substring(0, 2)))
        .plusMinutes(numberOf(digits.substring(2)));
  }

  private static Cruise cruiseOf(String text) {
    Matcher cruise = CRUISE.matcher(text);
    if (!cruise.matches() || numberOf(cruise.group(1).substring(1)) == 0) {
      throw new BadInput("filed.field", 15);
    }
    List<Level> levels =
        IntStream.of(2, 3)
            .filter(group -> cruise.group(group) != null && !cruise.group(group).equals("PLUS"))
            .mapToObj(group -> levelOf(cruise.group(group)))
            .toList();
    int speed = numberOf(cruise.group(1).substring(1));
    double knots =
        switch (text.charAt(0)) {
          case 'N' -> speed;
          case 'K' -> speed / 1.852;
          default -> speed / 100.0 * speedOfSoundKnots(levels);
        };
    return new Cruise(knots, levels, text.endsWith("PLUS"));
  }

  /** Returns the speed of sound in the standard atmosphere. */
  private static double speedOfSoundKnots(List<Level> levels) {
    double feet = levels.isEmpty() ? 0 : (double) levels.getFirst().feet();
    return 38.968 * Math.sqrt(Math.max(216.65, 288.15 - 0.0019812 * feet));
  }

  static Level levelOf(String text) {
    long number = numberOf(text.substring(1));
    return switch (text.charAt(0)) {
      case 'F' -> new Level("FL" + text.substring(1), 100 * number);
      case 'A' -> new Level(100 * number + " ft AMSL", 100 * number);
      default -> new Level(text, Math.round(10 * FEET_PER_METRE * (double) number));
    };
  }
}
