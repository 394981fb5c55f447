package hotline.console.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JoinedFilesTest {
  @Test
  void everyStyleSheetAndClassicScriptIsServedExactlyOnce() throws IOException {
    Assets assets = new Assets();
    String folder = assets.versionedPath("urgent.js").replace("urgent.js", "");
    List<String> sources;
    try (Stream<Path> files =
        Files.list(ProjectRoot.resolve("room/console/src/main/resources/hotline/console/page"))) {
      sources =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.endsWith(".js") || name.endsWith(".css"))
              .toList();
    }

    List<String> served = new ArrayList<>();
    sources.stream()
        .filter(name -> assets.findResponse(folder + name).isPresent())
        .forEach(served::add);
    var _ =
        JoinedFiles.read(part -> {
          served.add(part);
          return new byte[0];
        });

    assertThat(served).isNotEmpty().containsExactlyInAnyOrderElementsOf(sources);
  }

  @Test
  void scriptThatEndsInACommentDoesNotSwallowTheNextOne() {
    byte[] joined =
        JoinedFiles.read(part -> ("run('" + part + "'); // End.").getBytes(UTF_8))
            .get(JoinedFiles.FRAME_SCRIPTS);

    assertThat(new String(joined, UTF_8).lines().filter(line -> line.contains("// End.")))
        .startsWith("run('text.js'); // End.", "run('navigate.js'); // End.");
  }
}
