package hotline.node.service.imports;

import hotline.api.query.ImportApi;
import hotline.api.view.SpreadsheetViews;
import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.text.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Stores the import settings of the most recently imported kinds of file. Its methods throw {@link
 * BadInput} if the disk fails. This class is not thread-safe.
 */
final class MappingStore {
  private static final int MAPPINGS_MAX = 32;

  /** The settings that apply to one file only, and are not stored. */
  private static final Set<String> SINGLE_USE_SETTINGS = Set.of("sheet", "ground", "date-default");

  /** The suffix of the key under which releases up to 0.10.0 stored the choice of broad. */
  private static final String DISCLOSURE_KEY_SUFFIX = " disclosure";

  /**
   * The stored mappings, oldest first. The key of each is the hash of a file's format and property
   * names.
   */
  record StoredMappings(Map<String, Map<String, String>> mappings) {}

  private final OwnerOnlyJsonFile<StoredMappings> file;

  /** The file in which releases up to 0.10.0 stored some settings. The next write absorbs it. */
  private final Path formerPath;

  MappingStore(Path dataFolder) {
    file = open(dataFolder.resolve("import-mappings.json"));
    formerPath = dataFolder.resolve("import-columns.json");
  }

  private static OwnerOnlyJsonFile<StoredMappings> open(Path path) {
    return new OwnerOnlyJsonFile<>(
        path, StoredMappings.class, "Delete it, and set the mappings again.");
  }

  Map<String, String> read(String key) {
    Map<String, String> settings = new HashMap<>(readAll().getOrDefault(key, Map.of()));
    // Releases up to 0.10.0 stored this answer by the headings.
    settings.remove(ImportApi.ENCODING_SETTING_NAME);
    return settings;
  }

  /** Returns whether broad is the choice in any saved mapping. */
  boolean hasBroadMapping() {
    return readAll().values().stream()
        .anyMatch(each -> each.containsKey(ImportApi.DISCLOSURE_SETTING_NAME));
  }

  void write(String key, Map<String, String> settings) {
    Map<String, String> stored = new HashMap<>(settings);
    stored.keySet().removeAll(SINGLE_USE_SETTINGS);
    stored.keySet().removeAll(SpreadsheetViews.SOURCE_SETTING_NAMES);
    stored.keySet().removeAll(SpreadsheetViews.TIMETABLE_SETTING_NAMES);
    // The choice of exact is not stored, because it would override the party's default next time.
    stored.remove(ImportApi.DISCLOSURE_SETTING_NAME);
    if (Boolean.TRUE.equals(ImportApi.ImportQuery.isBroad(settings))) {
      stored.put(ImportApi.DISCLOSURE_SETTING_NAME, "broad");
    }
    SequencedMap<String, Map<String, String>> mappings = readAll();
    mappings.putLast(key, stored);
    while (mappings.size() > MAPPINGS_MAX) {
      mappings.pollFirstEntry();
    }
    try {
      file.write(new StoredMappings(mappings));
      Files.deleteIfExists(formerPath);
    } catch (IOException e) {
      throw new BadInput("import.store-failed", e.getMessage());
    }
  }

  private SequencedMap<String, Map<String, String>> readAll() {
    SequencedMap<String, Map<String, String>> all = new LinkedHashMap<>();
    try {
      for (var source : List.of(open(formerPath), file)) {
        source
            .read()
            .map(StoredMappings::mappings)
            .orElse(Map.of())
            .forEach((key, settings) ->
                all.computeIfAbsent(key.replace(DISCLOSURE_KEY_SUFFIX, ""), _ -> new HashMap<>())
                    .putAll(settings));
      }
    } catch (IOException e) {
      throw new BadInput("import.store-failed", e.getMessage());
    }
    return all;
  }
}
