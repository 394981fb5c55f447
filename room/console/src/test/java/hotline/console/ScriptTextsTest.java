package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.TrackState;
import hotline.testkit.ProjectRoot;
import hotline.text.Language;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that every key in the scripts has a text, including the keys that they build from the name
 * of a constant. In addition, {@code text.js} logs an error for a missing key, which fails any
 * browser test that displays it.
 */
class ScriptTextsTest {
  private static final Pattern KEY_OR_PREFIX = Pattern.compile("[\"'`](script\\.[\\w.-]+)");

  /** The constants that the scripts append to each prefix. */
  private static final Map<String, List<? extends Enum<?>>> CONSTANTS_BY_PREFIX =
      Map.of(
          "script.map.alert.", List.of(AlertState.values()),
          "script.map.track.", List.of(TrackState.values()));

  private static List<String> findMissingKeys(String script) {
    return KEY_OR_PREFIX
        .matcher(script)
        .results()
        .flatMap(match -> expand(match.group(1)))
        .filter(key -> !hasText(key))
        .toList();
  }

  private static Stream<String> expand(String keyOrPrefix) {
    List<? extends Enum<?>> constants = CONSTANTS_BY_PREFIX.get(keyOrPrefix);
    return constants == null
        ? Stream.of(keyOrPrefix)
        : constants.stream().map(each -> keyOrPrefix + each.name().toLowerCase(Locale.ROOT));
  }

  /** Returns whether a key has a text, or whether a prefix begins at least one key. */
  private static boolean hasText(String key) {
    boolean isPrefix = key.endsWith(".") || key.endsWith("-");
    return isPrefix
        ? Language.ENGLISH.keys().stream().anyMatch(each -> each.startsWith(key))
        : Language.ENGLISH.keys().contains(key);
  }

  @Test
  void everyKeyOfTheScriptsHasAText() throws IOException {
    List<String> missing = new ArrayList<>();
    try (Stream<Path> files = Files.walk(ProjectRoot.resolve("room/console/src/main/resources"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".js")).toList()) {
        missing.addAll(findMissingKeys(Files.readString(file)));
      }
    }
    assertThat(missing).isEmpty();
  }

  @Test
  void missingKeysAndPrefixesAreFound() {
    assertThat(findMissingKeys("f('script.node.slow', \"script.absent\", `script.none.${x}`)"))
        .containsExactly("script.absent", "script.none.");
  }
}
