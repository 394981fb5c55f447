package hotline.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.Released;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that every setting in the {@code hotline.toml} files of earlier releases is still accepted
 * and still has an effect. Release 0.10.0 has the same settings as 0.9.0.
 */
@GateTest
class ReleasedSettingsTest {
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_10_0")
  void everyReleasedKeyStillHasAnEffect(Released release) throws IOException {
    for (String name : new String[] {"host.toml", "follower.toml"}) {
      String tomlText = release.readText(name);
      List<Object> fullConfig = parseConfig(tomlText).orElseThrow();
      for (String line : release.readLines(name)) {
        if (line.contains(" = ")) {
          assertThat(parseConfig(tomlText.replace(line + "\n", "")))
              .as(line)
              .isNotEqualTo(Optional.of(fullConfig));
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_10_0")
  void defaultsMatchThoseOfEachRelease(Released release) throws IOException {
    assertThat(parseConfig(release.readText("defaults.toml")))
        .isEqualTo(parseConfig("party = 'north'"))
        .isPresent();
  }

  /**
   * Parses the text of a {@code hotline.toml} file into the settings of the node and of the
   * console. Returns empty if the settings are invalid.
   */
  private static Optional<List<Object>> parseConfig(String tomlText) {
    try {
      NodeConfigFile file = NodeConfigFile.parse(tomlText);
      Path data = Path.of("x");
      return Optional.of(
          List.of(
              file.toNodeConfig(data),
              file.baseMapFile(data),
              file.hasAdminPage(),
              file.allowsPlainPeers()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
