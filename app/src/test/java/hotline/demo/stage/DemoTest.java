package hotline.demo.stage;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.NodeSubprocess;
import hotline.demo.chapter.DemoFlightVerifier;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the demo as a new user would: in a separate process, which starts its nodes as further
 * processes.
 */
@GateTest
class DemoTest {
  @TempDir private Path temp;

  @Test
  @LongTest
  @RealTime
  void demoPassesAllItsChecks() throws IOException {
    Path savedDataDirectory = temp.resolve("kept data");
    Process demo =
        NodeSubprocess.hotlineProcessBuilder(
                "demo", "--fast", "--keep", savedDataDirectory.toString())
            .redirectErrorStream(true)
            .start();
    demo.getOutputStream().close();
    String output = new String(demo.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    ChildProgram.ProcessResult result =
        new ChildProgram.ProcessResult(demo.onExit().join().exitValue(), output);
    assertThat(result.exitCode()).as(result.output()).isZero();
    assertThat(result.output()).doesNotContain("FAILED").contains("64 of 64 checks passed");
    assertThat(result.output())
        .containsSubsequence(
            "Open both duty rooms:  http://127.0.0.1:",
            "\n 2  North's room sees the collision course",
            "The two days have",
            "The second search resolves",
            "The conflict is arranged",
            "The collision is averted. The jets passed",
            "South has suspended the line",
            "The STOP still sounds in South's room",
            "RLF21 is told to wait",
            "South's room learns that the late sortie",
            "The climb of EAGLE8 must wait",
            "South asks for everything",
            "South has suspended the line",
            "The keep-out still arrives",
            "NOR3 climbs to FL160",
            "The line is open again",
            "Verification catches the change",
            "NOR14 moves to FL310",
            "Two declared flights conflict: NOR18 and SOU48",
            "North moves NOR18",
            "STOP sounds in North's room",
            "The call from North rings",
            "An aircraft without a transponder",
            "NOR7 is not reliably checked",
            "counts the crossing",
            "declare 270 real flights",
            "The planners resolve",
            "An undeclared aircraft converges",
            "The shared record is switched off",
            "North opens an incident",
            "Their officials meet",
            "Both sides cheat",
            "The story is over");
    assertThat(result.output().strip()).endsWith("./hotline casebook");
    assertThat(result.output().lines().count())
        .as("the story and all chapters can be read in a few minutes")
        .isLessThanOrEqualTo(93);
    for (String party : List.of("north", "south")) {
      Path data = savedDataDirectory.resolve(party);
      assertThat(data.resolve("record/checkpoint")).exists();
      assertThat(data.resolve("record/tile/entries/000")).exists();
      assertThat(Files.readAllLines(data.resolve("record.vkey"))).hasSize(1);
      assertThat(data.resolve("api.url")).as("the node has ended").doesNotExist();
    }
    assertThat(savedDataDirectory.resolve("scratch")).doesNotExist();
    assertSuggestedCommandsWork(result.output(), savedDataDirectory);
    Matcher locked =
        Pattern.compile("North cannot move (\\w+), and South cannot move (\\w+)").matcher(output);
    assertThat(locked.find()).isTrue();
    DemoFlightVerifier.verifySavedData(
        savedDataDirectory, Set.of(locked.group(1), locked.group(2)));
  }

  /**
   * Asserts that the commands that the summary suggests are quoted correctly for a shell, and that
   * they work.
   */
  private static void assertSuggestedCommandsWork(String output, Path savedDataDirectory) {
    assertThat(output)
        .contains("./hotline record verify '" + savedDataDirectory.resolve("north") + "'")
        .contains("./hotline up --data '" + savedDataDirectory.resolve("south") + "'")
        .doesNotContain("status show --data");
    ChildProgram.ProcessResult verified =
        ChildProgram.run("record", "verify", savedDataDirectory.resolve("north").toString());
    assertThat(verified.exitCode()).as(verified.output()).isZero();
    Path bundle = savedDataDirectory.resolve("incident-1.zip");
    assertThat(output).contains("./hotline proof verify '" + bundle + "'");
    ChildProgram.ProcessResult proven =
        ChildProgram.run(
            "proof",
            "verify",
            bundle.toString(),
            "--data",
            savedDataDirectory.resolve("north").toString());
    assertThat(proven.exitCode()).as(proven.output()).isZero();
  }

  @Test
  void unknownPartIsRefused() {
    ChildProgram.ProcessResult result = ChildProgram.run("demo", "--only", "stop,lunch");
    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.output()).contains("no part lunch");
  }

  @Test
  void nonEmptyFolderIsRefusedAndLeftUnchanged() throws IOException {
    Path existingFile = Files.writeString(temp.resolve("mine"), "keep this");
    ChildProgram.ProcessResult result = ChildProgram.run("demo", "--keep", temp.toString());
    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.output()).contains("is not empty");
    assertThat(existingFile).hasContent("keep this");
  }
}
