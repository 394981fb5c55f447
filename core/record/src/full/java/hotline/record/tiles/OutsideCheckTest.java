package hotline.record.tiles;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.record.note.Checkpoint;
import hotline.record.note.NoteSigner;
import hotline.record.signature.SigningKey;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Verifies a complete log with an independent tool, Tessera's fsck, which is installed with the Go
 * toolchain. The tool exits with 0 even on failure, so the tests check its output.
 */
@LongTest
class OutsideCheckTest {
  private static final String FSCK_GO_PACKAGE =
      "github.com/transparency-dev/tessera/cmd/fsck@v1.0.4";
  private static final String LOG_ORIGIN = "hotline/outside-check/0001020304050607";
  private static final NoteSigner LOG_SIGNER =
      NoteSigner.log(LOG_ORIGIN, SigningKey.fromSeed(new byte[32]));

  private static String fsckExecutable = "fsck";

  @TempDir Path folder;

  @BeforeAll
  static void installFsck() throws IOException, InterruptedException {
    Process go =
        new ProcessBuilder("go", "install", FSCK_GO_PACKAGE).redirectErrorStream(true).start();
    go.getOutputStream().close();
    String output = new String(go.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(go.waitFor()).as(output).isZero();
    Process goEnv = new ProcessBuilder("go", "env", "GOBIN", "GOPATH").start();
    List<String> answer =
        new String(goEnv.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    Path bin = answer.get(0).isEmpty() ? Path.of(answer.get(1), "bin") : Path.of(answer.get(0));
    fsckExecutable = bin.resolve("fsck").toString();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 255, 256, 257, 300, 70_000})
  void fsckAcceptsIntactLog(int size) throws IOException, InterruptedException {
    writeLog(size);
    assertThat(runFsck()).contains("Successfully fsck'd");
  }

  @Test
  void fsckRejectsCorruptedBundle() throws IOException, InterruptedException {
    writeLog(300);
    Path bundle = folder.resolve("log/tile/entries/000");
    byte[] bytes = Files.readAllBytes(bundle);
    bytes[100] ^= 1;
    Files.write(bundle, bytes);
    assertThat(runFsck()).doesNotContain("Successfully fsck'd");
  }

  private void writeLog(int size) throws IOException {
    try (LogStore log = LogStore.open(folder.resolve("log"))) {
      for (int i = 0; i < size; i++) {
        log.append(("entry " + i).getBytes(StandardCharsets.US_ASCII));
        if (i % 97 == 0) {
          log.sync();
          publishCheckpoint(log);
        }
      }
      log.sync();
      publishCheckpoint(log);
    }
    Files.writeString(folder.resolve("record.vkey"), LOG_SIGNER.verifierKey() + "\n");
  }

  private static void publishCheckpoint(LogStore log) throws IOException {
    log.publish(
        LOG_SIGNER.sign(new Checkpoint(LOG_ORIGIN, log.size(), log.rootAt(log.size()))).bytes());
  }

  private String runFsck() throws IOException, InterruptedException {
    Path output = folder.resolve("said.txt");
    Process process =
        new ProcessBuilder(
                fsckExecutable,
                "--ui=false",
                // With fewer workers than tiles, fsck may hang on a damaged tile after its last
                // worker has exited.
                "--N=16",
                "--origin=" + LOG_ORIGIN,
                "--public_key=" + folder.resolve("record.vkey"),
                "--storage_url=" + folder.resolve("log").toUri())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertThat(process.waitFor(2, TimeUnit.MINUTES))
        .as("fsck finishes within the timeout")
        .isTrue();
    try (Stream<String> lines = Files.lines(output)) {
      return String.join("\n", lines.toList());
    }
  }
}
