package hotline.cli.features;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A command that reads stored data, and its output in the build that wrote the data.
 *
 * @param party the party on whose data folder the command runs, or empty if it needs none
 */
record Reading(String party, String command, JsonNode output) {
  private static final String FILE_NAME = "readings.jsonl";

  /** The members that depend on the time or on the state of a connection, and are not stored. */
  private static final Set<String> VOLATILE_MEMBERS = Set.of("startsInSeconds", "leadSeconds");

  static void saveAll(LineSite site, List<Reading> readings) throws IOException {
    Files.write(
        site.path(FILE_NAME),
        readings.stream().map(JsonMapper.shared()::writeValueAsString).toList());
  }

  static List<Reading> loadAll(LineSite site) throws IOException {
    return site.read(FILE_NAME)
        .lines()
        .map(line -> JsonMapper.shared().readValue(line, Reading.class))
        .toList();
  }

  /**
   * Returns how another build's output differs from the saved one.
   *
   * @param isOlder whether that build is older, so that it may lack members; a newer one may only
   *     add members
   */
  List<String> findDifferences(JsonNode other, boolean isOlder) {
    List<String> differences = new ArrayList<>();
    compare(party + ": " + command + ": ", output, other, isOlder, differences);
    return differences;
  }

  private static void compare(
      String path, JsonNode saved, JsonNode other, boolean isOlder, List<String> differences) {
    if (saved.isObject() && other.isObject()) {
      saved.forEachEntry(
          (name, value) -> {
            if (!VOLATILE_MEMBERS.contains(name) && (other.has(name) || !isOlder)) {
              compare(path + "/" + name, value, other.path(name), isOlder, differences);
            }
          });
    } else if (saved.isArray() && other.isArray() && saved.size() == other.size()) {
      for (int i = 0; i < saved.size(); i++) {
        compare(path + "/" + i, saved.get(i), other.get(i), isOlder, differences);
      }
    } else if (!saved.equals(other)) {
      differences.add(path + " was " + saved + ", is " + other);
    }
  }
}
