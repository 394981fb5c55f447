package hotline.node.scenario.record;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.line.party.Genesis;
import hotline.node.keys.LineFolder;
import hotline.node.scenario.GoTool;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies the record and the outcomes log with a third-party tool, Tessera's fsck. It checks both
 * the host's logs and the other party's copies of them.
 */
@LongTest
@RealTime
class TesseraFsckTest {
  /** The number of entries to record, which is more than one full tile holds. */
  private static final int ENTRY_COUNT = 300;

  /**
   * The offset of the byte that the test corrupts in the first file of entries. The byte lies
   * inside an entry, not in a length prefix.
   */
  private static final int CORRUPTED_BYTE_OFFSET = 20;

  /**
   * The fsck option that sets the number of workers. With fewer workers than tiles, fsck may hang
   * on a corrupt tile because its last worker has exited.
   */
  private static final String WORKER_COUNT_FLAG = "--N=16";

  private static final String SUCCESS_MESSAGE = "Successfully fsck'd";

  @TempDir Path folder;

  @Test
  void fsckAcceptsIntactLogsAndRejectsOneChangedByte() throws Exception {
    GoTool fsck = GoTool.install(GoTool.FSCK_PACKAGE, folder.resolve("bin"));
    try (TwoNodes line = TwoNodes.inRealTime(folder)) {
      line.servesHttp = true;
      line.start().agreeOnTerms();
      while (line.north().line().record().size() < ENTRY_COUNT) {
        assertSucceeded(line.north().submit(routineTextRequest()));
      }
      long size = line.north().line().record().size();
      line.waitUntil(
          () -> line.south().line().record().confirmedSize() >= size, "all entries are confirmed");
      Genesis genesis = new LineFolder(line.dataFolder(NORTH)).readGenesis().orElseThrow();
      Map<String, String> logs =
          Map.of("record", genesis.recordLogOrigin(), "outcomes", genesis.outcomeLogOrigin());
      for (Map.Entry<String, String> log : logs.entrySet()) {
        for (String party : List.of(NORTH, SOUTH)) {
          String servedUrl = line.nodes.get(party).address() + "/peer/v1/" + log.getKey() + "/";
          assertThat(runFsck(fsck, servedUrl, log.getValue(), verifierKeyFile(line, log.getKey())))
              .contains(SUCCESS_MESSAGE);
        }
      }
      // Stop the nodes first. A running line keeps growing, and a copy made meanwhile may lack
      // entries that its checkpoint covers.
      line.stop(SOUTH);
      line.stop(NORTH);
      for (Map.Entry<String, String> log : logs.entrySet()) {
        String name = log.getKey();
        Path verifierKeyFile = verifierKeyFile(line, name);
        Path copy =
            copyRecursively(line.dataFolder(SOUTH).resolve(name), folder.resolve("copy-" + name));
        assertThat(runFsck(fsck, copy.toUri().toString(), log.getValue(), verifierKeyFile))
            .contains(SUCCESS_MESSAGE);
        Path bundle = copy.resolve("tile/entries/000");
        byte[] bytes = Files.readAllBytes(bundle);
        bytes[CORRUPTED_BYTE_OFFSET] ^= 1;
        Files.write(bundle, bytes);
        assertThat(runFsck(fsck, copy.toUri().toString(), log.getValue(), verifierKeyFile))
            .doesNotContain(SUCCESS_MESSAGE)
            .contains("fsck failed");
      }
    }
  }

  private static Path verifierKeyFile(TwoNodes line, String log) {
    return line.dataFolder(SOUTH).resolve(log + ".vkey");
  }

  private static MessageRequest.Send routineTextRequest() {
    return MessageRequest.Send.toAll(MessageKind.TEXT, "Routine.", "en");
  }

  private static String runFsck(GoTool fsck, String url, String logOrigin, Path verifierKeyFile)
      throws IOException, InterruptedException {
    return GoTool.runAndReadOutput(
        fsck.newProcessBuilder(
            "--ui=false",
            WORKER_COUNT_FLAG,
            "--origin=" + logOrigin,
            "--public_key=" + verifierKeyFile,
            "--storage_url=" + url));
  }

  private static Path copyRecursively(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path each : paths.toList()) {
        Files.copy(each, to.resolve(from.relativize(each)));
      }
    }
    return to;
  }
}
