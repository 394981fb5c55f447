package hotline.demo;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.NodeSubprocess;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests stopping the demo early, with SIGTERM and with SIGKILL. */
@LongTest
@RealTime
class DemoShutdownTest {
  private static final int EXIT_TIMEOUT_S = 30;

  @TempDir private Path temp;

  @Test
  void nodesExitWhenDemoIsTerminatedOrKilled() throws Exception {
    for (boolean graceful : new boolean[] {true, false}) {
      Path folder = Files.createDirectory(temp.resolve("tmp-" + graceful));
      Process demo = startDemo(folder);
      List<ProcessHandle> nodes = demo.toHandle().children().toList();
      assertThat(nodes).hasSize(2);
      if (graceful) {
        demo.destroy();
      } else {
        demo.destroyForcibly();
      }
      assertThat(demo.waitFor(EXIT_TIMEOUT_S, TimeUnit.SECONDS)).isTrue();
      for (ProcessHandle node : nodes) {
        node.onExit().get(EXIT_TIMEOUT_S, TimeUnit.SECONDS);
      }
      if (graceful) {
        try (Stream<Path> remaining = Files.list(folder)) {
          assertThat(remaining).as("temporary data").isEmpty();
        }
      }
    }
  }

  /**
   * Starts a demo with its temporary data in {@code folder}, and waits until both of its nodes are
   * running.
   */
  private static Process startDemo(Path folder) throws IOException {
    ProcessBuilder builder = NodeSubprocess.hotlineProcessBuilder("demo").redirectErrorStream(true);
    builder.command().add(1, "-Djava.io.tmpdir=" + folder);
    Process demo = builder.start();
    BufferedReader out =
        new BufferedReader(new InputStreamReader(demo.getInputStream(), StandardCharsets.UTF_8));
    List<String> output = new ArrayList<>();
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      output.add(line);
      if (line.startsWith("They sign the same terms")) {
        return demo;
      }
    }
    throw new AssertionError(String.join("\n", output));
  }
}
