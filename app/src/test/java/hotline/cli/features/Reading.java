package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/**
 * A command that reads stored data, and its output in the build that wrote the data.
 *
 * @param party the party on whose data folder the command runs, or empty if it needs none
 */
record Reading(String party, String command, JsonNode output) {
  private static final String FILE_NAME = "readings.jsonl";

  /**
   * Matches the members that are not stored: those that depend on the present time, the random name
   * of a draft, the time at which the running node saw an entry confirmed, the remarks on how a
   * sheet was read, the wording of a strip's state, and the time at which East received a file,
   * which is the file's modification time.
   */
  private static final Pattern VOLATILE_PATH_PATTERN =
      Pattern.compile(
          ".*/(startsInSeconds|leadSeconds|delivery/confirmed|spreadsheet/notes|seen/(entity|reference|delivery/sent))|.*:"
              + " aircraft list: /\\d+/words|east: incident transfers \\w+: /\\d+/since");

  /** Matches the times that a running node holds more precisely than it stores them. */
  private static final Pattern ROUNDED_TIME_PATH_PATTERN = Pattern.compile(".*/(ended|since)");

  /**
   * Matches the spoken form of a keep-out's area, which 0.6.0 worded so that it could miss the real
   * one. It must only be present; {@code exactWhere} is compared instead.
   */
  private static final Pattern SPOKEN_AREA_PATH_PATTERN =
      Pattern.compile(".*/label/(change/)?where");

  /** Matches a place by its bearing, for which releases up to 0.7.0 gave a point of the compass. */
  private static final Pattern BEARING_PATTERN = Pattern.compile("(\\d{3})° true (\\d+ NM) from ");

  private static final List<String> COMPASS_POINTS =
      List.of("N", "NE", "E", "SE", "S", "SW", "W", "NW");

  /** The present wording of each phrase that a release gave for its stored instructions. */
  private static final Map<String, String> PRESENT_PHRASES_BY_SAVED =
      Map.of(
          "hold at 46 N 9 E until 1821, climb and maintain FL280-290, then FL120 on leaving the"
              + " hold",
          "hold at 110° true 2 NM from Lugano until 1821, climb to FL280-290, on leaving the hold"
              + " descend to FL120",
          "hold at 46 N 9 E until 2111, climb to FL280-290, on leaving the hold descend to FL120",
          "hold at 110° true 2 NM from Lugano until 2111, climb to FL280-290, on leaving the hold"
              + " descend to FL120",
          "CLIMBING, hold at 46 N 9 E until 1821, climb and maintain block flight level 280 through"
              + " 290, then flight level 120 on leaving the hold",
          "CLIMBING, hold at 110° true 2 NM from Lugano until 1821, climb to and maintain block"
              + " flight level 280 to flight level 290, on leaving the hold descend to flight level"
              + " 120",
          "stay at or above flight level 160",
          "maintain flight level 160 or above",
          "stay at or below flight level 150",
          "maintain flight level 150 or below");

  private static final Duration ROUNDING_MAX = Duration.ofSeconds(10);

  static Reading take(LineSite site, String party, String command) throws IOException {
    return new Reading(party, command, site.run(party, command));
  }

  static void saveAll(LineSite site, List<Reading> readings) throws IOException {
    Files.write(
        site.path(FILE_NAME),
        readings.stream().map(JsonMapper.shared()::writeValueAsString).toList());
  }

  /** Repeats the saved commands until they agree, because a node loads some of its state lazily. */
  static void assertUnchanged(LineSite site, int countMin) throws IOException {
    List<Reading> pending = new ArrayList<>(loadAll(site));
    assertThat(pending).hasSizeGreaterThanOrEqualTo(countMin);
    List<String> differences = new ArrayList<>();
    site.pollUntil(
        () -> {
          differences.clear();
          for (Reading each : List.copyOf(pending)) {
            JsonNode output = site.await(each.party(), each.command(), _ -> true);
            if (!differences.addAll(each.findDifferences(output))) {
              pending.remove(each);
            }
          }
          return differences.isEmpty();
        },
        () -> "the saved output, but:\n" + String.join("\n", differences));
  }

  private static List<Reading> loadAll(LineSite site) throws IOException {
    return site.read(FILE_NAME)
        .lines()
        .map(line -> JsonMapper.shared().readValue(line, Reading.class))
        .toList();
  }

  /** Returns how a later build's output differs from the saved one. It may add members. */
  List<String> findDifferences(JsonNode other) {
    List<String> differences = new ArrayList<>();
    if (command.equals("conflict locks")) {
      // A later build may restrict more flights, but none may lose a lock.
      output
          .valueStream()
          .filter(lock -> other.valueStream().noneMatch(each -> includesLock(each, lock)))
          .forEach(lock -> differences.add("the lock " + lock + " is missing from " + other));
      return differences;
    }
    compare(party + ": " + command + ": ", withoutUnsetEncoding(output), other, differences);
    return differences;
  }

  /** Removes an empty setting {@code encoding}, which is now listed only if it has a value. */
  private static JsonNode withoutUnsetEncoding(JsonNode saved) {
    JsonNode copy = saved.deepCopy();
    if (copy.path("mapping") instanceof ArrayNode mapping) {
      mapping.removeIf(each ->
          each.path("name").asString().equals("encoding")
              && each.path("value").asString().isEmpty());
    }
    return copy;
  }

  private static boolean includesLock(JsonNode actual, JsonNode saved) {
    return actual.get("entity").equals(saved.get("entity"))
        && Stream.of("level", "time")
            .allMatch(name -> actual.get(name).asBoolean() || !saved.get(name).asBoolean());
  }

  private static boolean isSameRoundedTime(String path, JsonNode saved, JsonNode other) {
    return ROUNDED_TIME_PATH_PATTERN.matcher(path).matches()
        && saved.isString()
        && other.isString()
        && Duration.between(Instant.parse(saved.asString()), Instant.parse(other.asString()))
                .abs()
                .compareTo(ROUNDING_MAX)
            < 0;
  }

  /**
   * Returns whether two builds give the same place for a keep-out, such as {@code 314° true 12 NM
   * from Bern} and {@code 12 NM NW of Bern}.
   */
  private static boolean isSamePlace(String path, JsonNode newer, JsonNode older) {
    return path.endsWith("/label/place")
        && newer.isString()
        && older.isString()
        && BEARING_PATTERN
            .matcher(newer.asString())
            .replaceFirst(found -> {
              int eighth = Math.round(Integer.parseInt(found.group(1)) / 45f) % 8;
              return found.group(2) + " " + COMPASS_POINTS.get(eighth) + " of ";
            })
            .equals(older.asString());
  }

  /**
   * Returns whether a newer build gives the label of a strip's ended flight, for which releases up
   * to 0.8.0 gave its reference after a restart.
   */
  private static boolean isLabelOfEndedFlight(String path, JsonNode newer, JsonNode older) {
    return path.matches(".*: aircraft list: /\\d+/flight/name")
        && newer.asString("").equals("ENDED")
        && older.asString("").matches("N-\\w{5}");
  }

  /**
   * Returns whether both texts name one level, as {@code FL220} and {@code FL220–22001 ft STD} do.
   */
  private static boolean isSameLevel(String path, JsonNode newer, JsonNode older) {
    return path.endsWith("/band/text")
        && newer
            .asString("")
            .equals(older.asString("").replaceFirst("^(FL0?(\\d+))–\\2(?:01) ft STD$", "$1"));
  }

  /**
   * Returns whether a difference is due to the estimate of where and when two routes with a width
   * meet. Releases up to 0.11.0 gave no time for that meeting. The estimated position may differ
   * from the saved one by up to 0.001°, which is about 100 m.
   */
  private static boolean isEstimatedMeeting(String path, JsonNode newer, JsonNode older) {
    return path.matches(".*: arrangement list: /\\d+/closestAt")
        ? older.isNull() && newer.isString()
        : path.matches(".*: arrangement list: /\\d+/place/(lat|lng)Nanodegrees")
            && Math.abs(newer.asLong() - older.asLong()) <= 1_000_000;
  }

  private static boolean isSamePhrase(JsonNode newer, JsonNode older) {
    return newer.isString()
        && older.isString()
        && newer.asString().equals(PRESENT_PHRASES_BY_SAVED.get(older.asString()));
  }

  /** Returns whether two arrays are equally long. A later build may append import settings. */
  private static boolean haveComparableLengths(String path, JsonNode saved, JsonNode other) {
    return saved.size() == other.size()
        || (path.endsWith("/mapping") && other.size() > saved.size());
  }

  private static void compare(
      String path, JsonNode saved, JsonNode other, List<String> differences) {
    if (saved.isObject() && other.isObject()) {
      saved.forEachEntry((name, value) -> {
        if (!VOLATILE_PATH_PATTERN.matcher(path + "/" + name).matches()) {
          compare(path + "/" + name, value, other.path(name), differences);
        }
      });
    } else if (saved.isArray() && other.isArray() && haveComparableLengths(path, saved, other)) {
      for (int i = 0; i < Math.min(saved.size(), other.size()); i++) {
        compare(path + "/" + i, saved.get(i), other.get(i), differences);
      }
    } else if (!saved.equals(other)
        && !isSameRoundedTime(path, saved, other)
        && !isSamePlace(path, other, saved)
        && !isSameLevel(path, other, saved)
        && !isEstimatedMeeting(path, other, saved)
        && !isSamePhrase(other, saved)
        && !isLabelOfEndedFlight(path, other, saved)
        && !(SPOKEN_AREA_PATH_PATTERN.matcher(path).matches()
            && saved.isString()
            && other.isString())) {
      differences.add(path + " was " + saved + ", is " + other);
    }
  }
}
