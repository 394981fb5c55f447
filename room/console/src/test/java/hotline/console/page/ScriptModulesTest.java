package hotline.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScriptModulesTest {
  private final Assets assets = new Assets();

  @Test
  void everyModuleIsServedFromTheSameFolder() throws IOException {
    String folder = assets.versionedPath("modules/console.js").replace("console.js", "");
    try (Stream<Path> files =
        Files.list(
            ProjectRoot.resolve("room/console/src/main/resources/hotline/console/page/modules"))) {
      assertThat(files.map(file -> folder + file.getFileName()))
          .isNotEmpty()
          .allMatch(path -> assets.findResponse(path).isPresent(), "is imported or an entry");
    }
  }

  @Test
  void indirectImportsAreListedForPreloading() {
    assertThat(assets.importedPaths(List.of("sound.js", "modules/console.js")))
        .contains(assets.versionedPath("modules/patch.js"))
        .doesNotContain(assets.versionedPath("modules/map-base.js"))
        .doesNotHaveDuplicates();
  }

  @Test
  void commentsAreRemovedAndLinesKeepTheirNumbers() {
    String source =
        """
        // A line.
        /**
         * A block with a * and a /.
         */
        /** @type {A} */ (a).b("// text");
          /** One line. */
        c(); // After code.
        """;
    assertThat(ScriptModules.withoutComments(source))
        .isEqualTo("\n\n\n\n/** @type {A} */ (a).b(\"// text\");\n\nc(); // After code.\n");
  }
}
