package hotline.node.service.imports;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.keys.SecretFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which imports start as broad. Every step opens the memory anew, as after a restart. */
class BroadImportMemoryTest {
  private static final boolean SHEET = true;
  private static final boolean AIRSPACE_FILE = false;

  @TempDir Path folder;

  private BroadImportMemory memory() {
    return new BroadImportMemory(folder, new MappingStore(folder)::hasBroadMapping);
  }

  private boolean startsBroad(boolean kind) {
    return memory().beginImport(kind, /* isSavedAsBroad= */ false);
  }

  @Test
  void exactAirspaceFileBetweenTwoSheetsLeavesTheSecondBroad() {
    assertThat(startsBroad(SHEET)).isFalse();
    memory().remember(SHEET, true);
    assertThat(startsBroad(AIRSPACE_FILE)).isTrue();
    memory().remember(AIRSPACE_FILE, false);
    assertThat(startsBroad(AIRSPACE_FILE)).isFalse();
    assertThat(startsBroad(SHEET)).isTrue();
    assertThat(startsBroad(AIRSPACE_FILE)).as("after a broad sheet").isTrue();

    memory().remember(SHEET, false);
    assertThat(startsBroad(SHEET)).isFalse();
    assertThat(startsBroad(AIRSPACE_FILE)).isFalse();
  }

  @Test
  void settingsThatAnEarlierReleaseStoredInThreePlacesSurviveTheNextWrite() throws IOException {
    SecretFiles.write(
        folder.resolve("import-mappings.json"),
        """
        {"mappings": {"a": {"height-unit": "ft"}, "a disclosure": {"disclosure": "broad"}}}\
        """);
    SecretFiles.write(
        folder.resolve("import-columns.json"),
        """
        {"mappings": {"a": {"ignore": "Crew"}}}\
        """);
    var store = new MappingStore(folder);
    store.write("b", Map.of());
    assertThat(store.read("a"))
        .isEqualTo(Map.of("height-unit", "ft", "ignore", "Crew", "disclosure", "broad"));

    store.write("a", Map.of("disclosure", "exact"));
    assertThat(store.read("a")).isEmpty();
  }

  @Test
  void choiceThatAnEarlierReleaseSavedForOneSheetAppliesToAnother() {
    new MappingStore(folder).write("headings", Map.of("disclosure", "broad"));
    assertThat(startsBroad(SHEET)).isTrue();
    memory().remember(SHEET, false);
    assertThat(startsBroad(SHEET)).isFalse();
  }
}
