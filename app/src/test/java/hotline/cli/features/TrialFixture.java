package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** The data folder of a trial. A release writes it, and it must remain a trial in later builds. */
final class TrialFixture {
  private TrialFixture() {}

  /** Writes the trial into an empty folder. Its feed receives nothing. */
  static void write(ReleaseBuild release, Path folder) throws IOException {
    String source = "cat062://" + LineSite.freeAddress();
    release.startServer(folder.resolve("trial"), "trial", source, "--ours", "HAWK1").close();
  }

  /** Starts the trial's node and runs all checks. */
  static void assertOpensWhole(Build build, Path folder) throws IOException {
    try (LineSite site = new LineSite(build, folder)) {
      site.relocate("trial");
      try (Closeable _ = build.startNode(site.path("trial"))) {
        site.await(
            "trial", "aircraft list", all -> all.findValuesAsString("name").contains("HAWK1"));
        assertThat(site.attempt("trial", "stop Now.").out())
            .containsPattern("\"code\" ?: ?\"trial\"");
      }
    }
  }
}
