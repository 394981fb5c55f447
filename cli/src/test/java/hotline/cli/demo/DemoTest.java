package hotline.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.RealNode;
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

/** The demo as a newcomer runs it: a process of its own, which starts its nodes as processes. */
class DemoTest {
  private static final int END_WITHIN_S = 30;

  @TempDir private Path temp;

  @Test
  void everyStepHoldsToItsOwnCheck() throws IOException {
    Path kept = temp.resolve("kept data");
    Process demo =
        RealNode.hotline("demo", "--fast", "--keep", kept.toString())
            .redirectErrorStream(true)
            .start();
    demo.getOutputStream().close();
    String output = new String(demo.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    Program.Ran ran = new Program.Ran(demo.onExit().join().exitValue(), output);
    assertThat(ran.code()).as(ran.output()).isZero();
    assertThat(ran.output()).doesNotContain("FAILED").contains("37 of 37 checks held");
    assertThat(ran.output())
        .contains("\n 1  Both sign")
        .contains("Two would come too close: EWG82W and FPO10Q")
        .contains("Now the busy sky: 270 real flights")
        .contains("\n15  Live traffic");
    assertThat(ran.output().strip()).endsWith("./hotline casebook");
    assertThat(ran.output().lines().count()).as("a minute of reading").isLessThanOrEqualTo(60);
    for (String party : List.of("north", "south")) {
      Path data = kept.resolve(party);
      assertThat(data.resolve("record/checkpoint")).exists();
      assertThat(data.resolve("record/tile/entries/000")).exists();
      assertThat(Files.readAllLines(data.resolve("record.vkey"))).hasSize(1);
      assertThat(data.resolve("api.url")).as("the node has ended").doesNotExist();
    }
    assertThat(kept.resolve("scratch")).doesNotExist();
    theCommandsToLookFurtherWork(ran.output(), kept);
    KeptFlights.check(kept);
  }

  /** What the summary tells to try: said so that a shell takes it, and it does what it says. */
  private static void theCommandsToLookFurtherWork(String output, Path kept) {
    assertThat(output)
        .contains("./hotline record verify '" + kept.resolve("north") + "'")
        .contains("./hotline up --data '" + kept.resolve("south") + "'")
        .doesNotContain("status show --data");
    Program.Ran verified = Program.run("record", "verify", kept.resolve("north").toString());
    assertThat(verified.code()).as(verified.output()).isZero();
    Path bundle = kept.resolve("incident-1.zip");
    assertThat(output).contains("./hotline proof verify '" + bundle + "'");
    Program.Ran proven =
        Program.run(
            "proof", "verify", bundle.toString(), "--data", kept.resolve("north").toString());
    assertThat(proven.code()).as(proven.output()).isZero();
  }

  @Test
  void aFolderThatIsInUseIsLeftAlone() throws IOException {
    Path mine = Files.writeString(temp.resolve("mine"), "keep this");
    Program.Ran ran = Program.run("demo", "--keep", temp.toString());
    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.output()).contains("is not empty");
    assertThat(mine).hasContent("keep this");
  }

  @Test
  void noNodeOutlivesTheDemoHoweverThatEnds() throws Exception {
    for (boolean inGoodOrder : new boolean[] {true, false}) {
      Path folder = Files.createDirectory(temp.resolve("tmp-" + inGoodOrder));
      Process demo = start(folder);
      List<ProcessHandle> nodes = demo.toHandle().children().toList();
      assertThat(nodes).hasSize(2);
      if (inGoodOrder) {
        demo.destroy();
      } else {
        demo.destroyForcibly();
      }
      assertThat(demo.waitFor(END_WITHIN_S, TimeUnit.SECONDS)).isTrue();
      for (ProcessHandle node : nodes) {
        node.onExit().get(END_WITHIN_S, TimeUnit.SECONDS);
      }
      if (inGoodOrder) {
        try (Stream<Path> left = Files.list(folder)) {
          assertThat(left).as("temporary data").isEmpty();
        }
      }
    }
  }

  /** A demo that has printed both pages' addresses; its temporary data lie in {@code folder}. */
  private static Process start(Path folder) throws IOException {
    ProcessBuilder starting = RealNode.hotline("demo").redirectErrorStream(true);
    starting.command().add(1, "-Djava.io.tmpdir=" + folder);
    Process demo = starting.start();
    BufferedReader out =
        new BufferedReader(new InputStreamReader(demo.getInputStream(), StandardCharsets.UTF_8));
    List<String> output = new ArrayList<>();
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      output.add(line);
      if (line.startsWith("  South  http://127.0.0.1:")) {
        return demo;
      }
    }
    throw new AssertionError(String.join("\n", output));
  }
}
