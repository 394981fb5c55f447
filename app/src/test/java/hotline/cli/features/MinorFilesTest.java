package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.Released;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a node starts and opens its record although all of its minor files are damaged. */
@LongTest
@Timeout(300)
@RealTime
class MinorFilesTest {
  private static final List<String> MINOR_FILES =
      List.of(
          """
          acknowledged.json seen.json undeclared.json posts.json sessions.json layers.json
          positions.json import-mappings.json import-columns.json last-backup.json
          connectors/pager.json connectors/tak.json carry-over/items.json languages/de.properties
          alerts.db tracks.db positions.db proximity.db received confirmed.checkpoint
          metrics.token cookie.id api.url reserve urgent.keys own.party policy record.vkey
          outcomes.vkey blocked-passwords.txt officers/audit.log dted/8_46.dt0
          keep-outs.json unreadable.json other-mode.json watched.json lost-volumes.json
          import-disclosure.json import-encodings.json points.json clock.json
          """
              .strip()
              .split("\\s+"));

  @ParameterizedTest
  @ValueSource(strings = {"\0 These bytes are not what the node wrote.\n", "null", "{}"})
  void lineContinuesWithDamagedMinorFiles(String damage, @TempDir Path folder) throws Exception {
    Released release = Released.latest();
    release.unpackZip("folders.zip", folder);
    for (String name : MINOR_FILES) {
      Path file = folder.resolve("south").resolve(name);
      Files.createDirectories(file.resolveSibling(""));
      Files.writeString(file, damage);
    }
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      site.relocate();
      site.start("south", "east");
      assertThat(site.run("south", "message open").toString()).contains("Still in effect.");
      EveryFeatureCheck.assertLineContinues(site);
    }
  }
}
