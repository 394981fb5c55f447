package hotline.node.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an error in the record does not end a page's stream of alarms. */
@GateTest
class AlarmRendererTest {
  @TempDir Path folder;

  @Test
  void alarmsAreRenderedFromMemoryIfTheRecordCannotBeRead() throws Exception {
    Pages.Response alarms = Pages.Response.of(200, "text/html", new byte[1]);
    EventStreams.AlarmSource source =
        fromMemory -> {
          if (!fromMemory) {
            throw new UncheckedIOException(new IOException("Input/output error"));
          }
          return Optional.of(alarms);
        };
    try (TwoNodes line = new TwoNodes(folder)) {
      var renderer = new AlarmRenderer(line.start(TwoNodes.NORTH).api(), source);

      assertThat(renderer.render()).containsSame(alarms);
      assertThat(renderer.render()).containsSame(alarms);
    }
  }
}
