package hotline.node.service.imports;

import hotline.api.query.ImportApi;
import hotline.api.view.SpreadsheetViews;
import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.text.BadInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Stores the import settings of the most recently imported kinds of file. Its methods throw {@link
 * BadInput} if the disk fails. This class is not thread-safe.
 */
final class MappingStore {
  private static final int MAPPINGS_MAX = 32;

  /** The settings that apply to one file only, and are not stored. */
  private static final Set<String> SINGLE_USE_SETTINGS = Set.of("sheet", "ground", "date-default");

  /** The settings that release 0.3.0 would refuse, and that therefore have their own file. */
  private static final Set<String> LATER_SETTINGS =
      Set.of(
          SpreadsheetViews.IGNORE_SETTING,
          "encoding",
          "points",
          "duration",
          "from-latitude",
          "from-longitude",
          "to-latitude",
          "to-longitude");

  /**
   * The suffix of the key under which the choice of exact or broad is stored. It has its own key,
   * because releases up to 0.7.0 would refuse a mapping that contains it.
   */
  private static final String DISCLOSURE_KEY_SUFFIX = " disclosure";

  /**
   * The stored mappings, oldest first. The key of each is the hash of a file's format and property
   * names.
   */
  record StoredMappings(Map<String, Map<String, String>> mappings) {}

  private final OwnerOnlyJsonFile<StoredMappings> mainFile;
  private final OwnerOnlyJsonFile<StoredMappings> laterFile;

  MappingStore(Path dataFolder) {
    mainFile = open(dataFolder.resolve("import-mappings.json"));
    laterFile = open(dataFolder.resolve("import-columns.json"));
  }

  private static OwnerOnlyJsonFile<StoredMappings> open(Path path) {
    return new OwnerOnlyJsonFile<>(
        path, StoredMappings.class, "Delete it, and set the mappings again.");
  }

  Map<String, String> read(String key) {
    try {
      Map<String, String> settings = new HashMap<>(readAll(mainFile).getOrDefault(key, Map.of()));
      settings.putAll(readAll(laterFile).getOrDefault(key, Map.of()));
      settings.putAll(readAll(mainFile).getOrDefault(key + DISCLOSURE_KEY_SUFFIX, Map.of()));
      return settings;
    } catch (IOException e) {
      throw new BadInput("import.store-failed", e.getMessage());
    }
  }

  /** Returns whether broad is the choice in any saved mapping. */
  boolean hasBroadMapping() {
    try {
      return readAll(mainFile).entrySet().stream()
          .anyMatch(
              each -> each.getKey().endsWith(DISCLOSURE_KEY_SUFFIX) && !each.getValue().isEmpty());
    } catch (IOException e) {
      throw new BadInput("import.store-failed", e.getMessage());
    }
  }

  void write(String key, Map<String, String> settings) {
    Map<String, String> main = new HashMap<>(settings);
    main.keySet().removeAll(SINGLE_USE_SETTINGS);
    main.keySet().removeAll(SpreadsheetViews.SOURCE_SETTING_NAMES);
    main.keySet().removeAll(SpreadsheetViews.TIMETABLE_SETTING_NAMES);
    // The choice of exact is not stored, because it would override the party's default next time.
    boolean isBroad = Boolean.TRUE.equals(ImportApi.ImportQuery.isBroad(settings));
    main.remove(ImportApi.DISCLOSURE_SETTING_NAME);
    Map<String, String> later = new HashMap<>(main);
    later.keySet().retainAll(LATER_SETTINGS);
    main.keySet().removeAll(LATER_SETTINGS);
    try {
      put(mainFile, key, main);
      if (isBroad || readAll(mainFile).containsKey(key + DISCLOSURE_KEY_SUFFIX)) {
        put(
            mainFile,
            key + DISCLOSURE_KEY_SUFFIX,
            isBroad ? Map.of(ImportApi.DISCLOSURE_SETTING_NAME, "broad") : Map.of());
      }
      if (!later.isEmpty() || readAll(laterFile).containsKey(key)) {
        put(laterFile, key, later);
      }
    } catch (IOException e) {
      throw new BadInput("import.store-failed", e.getMessage());
    }
  }

  private static Map<String, Map<String, String>> readAll(OwnerOnlyJsonFile<StoredMappings> file)
      throws IOException {
    return file.read().map(StoredMappings::mappings).orElse(Map.of());
  }

  private static void put(
      OwnerOnlyJsonFile<StoredMappings> file, String key, Map<String, String> settings)
      throws IOException {
    var mappings = new LinkedHashMap<>(readAll(file));
    mappings.putLast(key, settings);
    if (mappings.size() > MAPPINGS_MAX) {
      mappings.pollFirstEntry();
    }
    file.write(new StoredMappings(mappings));
  }
}
