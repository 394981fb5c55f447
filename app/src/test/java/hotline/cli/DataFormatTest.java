package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.store.DataFormat;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the format number of the data folder through the commands that read and write it. */
@GateTest
class DataFormatTest {
  @TempDir private Path temp;

  @Test
  void onlyANodeRaisesTheFormatAndABackupCarriesIt() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(temp)) {
      Path before = backUpAndRestore(line.northData, "before");
      for (Path folder : new Path[] {line.northData, before}) {
        assertThat(folder.resolve(DataFormat.FILE_NAME)).doesNotExist();
        assertThat(folder.resolve(DataFormat.GUARD_FILE)).doesNotExist();
      }

      line.startNode(line.northData);
      Path after = backUpAndRestore(line.northData, "after");
      for (Path folder : new Path[] {line.northData, after}) {
        assertThat(folder.resolve(DataFormat.FILE_NAME)).hasContent("" + DataFormat.CURRENT);
        assertThat(folder.resolve(DataFormat.GUARD_FILE)).isEmptyFile();
      }
    }
  }

  @Test
  void newerFolderIsRefusedBeforeItsSettingsAreRead() throws IOException {
    String newer = "" + (DataFormat.CURRENT + 1);
    Files.writeString(temp.resolve(DataFormat.FILE_NAME), newer);
    Files.writeString(temp.resolve("hotline.toml"), "party = 'north'\nlater-setting = true\n");

    assertThat(Cli.run("up --data", temp).err())
        .contains(temp + " has data format " + newer, "Install the newer release");
    assertThat(
            Cli.run("backup --plain-text --data", temp, "--out", temp.resolve("backup.zip")).err())
        .contains("has data format " + newer);
    assertThat(temp.toFile().list()).containsOnly(DataFormat.FILE_NAME, "hotline.toml");
  }

  @Test
  void damagedNumberIsNotTakenForAnOlderFormat() throws IOException {
    Files.writeString(temp.resolve(DataFormat.FILE_NAME), "");

    assertThat(Cli.run("up --party north --data", temp).err()).contains("format is damaged");
  }

  private Path backUpAndRestore(Path data, String name) {
    Path file = temp.resolve(name + ".zip");
    Cli.runSuccessfully("backup --plain-text --data", data, "--out", file);
    Cli.runSuccessfully("restore --data", temp.resolve(name), file);
    return temp.resolve(name);
  }
}
