package hotline.cli;

import static hotline.cli.Cli.run;
import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.node.store.LastBackup;
import hotline.node.store.NodeDatabase;
import hotline.testkit.GateTest;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests backups of damaged databases, and the names of backups that are made every night. */
@GateTest
class IncompleteBackupTest {
  @TempDir private Path temp;
  private Path data;

  @BeforeEach
  void foundLine() throws IOException {
    data = new TwoPartyLine(temp).northData;
    for (String each : List.of("alerts.db", "messages.db", "private.db", "tracks.db")) {
      open(each).close();
    }
  }

  private NodeDatabase open(String name) throws IOException {
    return NodeDatabase.openOrSetAside(
        data.resolve(name),
        NodeDatabase.Opener.FILE_OPENER,
        List.of("CREATE TABLE IF NOT EXISTS a (b TEXT)", "INSERT INTO a VALUES ('c')"));
  }

  private Path backUpTo(Object out) {
    return fileOf(runSuccessfully("backup --plain-text --json --data", data, "--out", out));
  }

  private static Path fileOf(Cli.CommandResult result) {
    return Path.of(result.outputAsJson().get("file").asString());
  }

  @Test
  void everythingElseIsSavedUnderAnotherNameAndRestoringNamesWhatIsMissing() throws IOException {
    assertThat(run("check --data", data).out()).contains("fine  databases");
    var _ = backUpTo(temp);
    LastBackup complete = LastBackup.read(data).orElseThrow();
    SqliteDamage.zeroPages(data.resolve("alerts.db"));
    open("alerts.db").close();
    Files.writeString(data.resolve("messages.db"), "");
    SqliteDamage.zeroPages(data.resolve("tracks.db"));
    byte[] damaged = Files.readAllBytes(data.resolve("tracks.db"));
    Path chosen = temp.resolve("night.zip");

    var first = run("backup --plain-text --json --data", data, "--out", chosen);
    var second = run("backup --plain-text --json --data", data, "--out", chosen);

    assertThat(first.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(first.err()).startsWith("refused (backup): The backup is incomplete");
    assertThat(second.outputAsJson().get("missing").valueStream().map(JsonNode::asString))
        .containsExactly("alerts.db", "messages.db", "tracks.db");
    assertThat(fileOf(first).toString()).matches(".*/night-\\w+-incomplete\\.zip");
    assertThat(fileOf(second)).exists().isNotEqualTo(fileOf(first));
    assertThat(chosen).doesNotExist();
    assertThat(LastBackup.read(data)).contains(complete);
    assertThat(data.resolve("tracks.db")).hasBinaryContent(damaged);
    assertThat(run("check --data", data).out())
        .containsPattern("warn  databases +alerts.db was damaged")
        .containsPattern("warn  databases +messages.db is damaged")
        .containsPattern("warn  databases +tracks.db is damaged");

    Path restored = temp.resolve("restored");
    assertThat(runSuccessfully("restore --data", restored, fileOf(first)).out())
        .contains("damaged alerts.db", "damaged messages.db", "damaged tracks.db")
        .doesNotContain("private.db");
    assertThat(restored.resolve("keys/node.key"))
        .hasSameBinaryContentAs(data.resolve("keys/node.key"));
    assertThat(restored.resolve("private.db")).isNotEmptyFile();
    assertThat(restored.resolve("tracks.db")).doesNotExist();
    assertThat(run("check --data", restored).out()).contains("tracks.db was damaged");

    for (String each : List.of("alerts.db.damaged", "messages.db", "tracks.db")) {
      Files.delete(data.resolve(each));
    }
    assertThat(backUpTo(chosen)).isEqualTo(chosen);
    assertThat(run("check --data", data).out()).contains("fine  databases");
  }

  @Test
  void missingFolderFailsNoLaterBackup() throws IOException {
    Path folder = temp.resolve("a/b");
    assertThat(List.of(backUpTo(folder + "/"), backUpTo(folder + "/")))
        .doesNotHaveDuplicates()
        .allSatisfy(each -> assertThat(each).isNotEmptyFile().hasParentRaw(folder));

    Path ambiguous = temp.resolve("backups");
    assertThat(backUpTo(ambiguous)).isEqualTo(ambiguous);
    byte[] first = Files.readAllBytes(ambiguous);
    assertThat(backUpTo(ambiguous).toString()).matches(".*/backups-north-\\w+\\.zip");
    assertThat(ambiguous).hasBinaryContent(first);

    assertThat(
            runExpectingRefusal("backup --plain-text --data", data, "--out", data + "/a/b/").err())
        .contains("inside");
    assertThat(data.resolve("a")).doesNotExist();
  }
}
