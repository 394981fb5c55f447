package hotline.node.scenario.message;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.SequencerState;
import hotline.api.view.SignedBy;
import hotline.api.view.Views;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.scenario.TwoNodes;
import hotline.record.note.Checkpoint;
import hotline.record.note.NoteSigner;
import hotline.record.tiles.LogStore;
import hotline.testkit.GateTest;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a node with an unusable record still sends and receives urgent messages, and that they
 * are recorded later.
 */
@GateTest
class UrgentOnlyModeTest {
  private static final MessageRequest.Send STOP_REQUEST = messageRequest("STOP");

  @TempDir Path folder;

  /** A change to a data folder that is made while its node is stopped. */
  private interface FolderDamage {
    void applyTo(Path dataFolder) throws Exception;
  }

  private static MessageRequest.Send messageRequest(String kind) {
    return MessageRequest.Send.toAll(RequestEnumParser.parse(MessageKind.class, kind), null, null);
  }

  private static String sendStop(LineApi senderApi) {
    return Objects.requireNonNull(TwoNodes.assertSucceeded(senderApi.submit(STOP_REQUEST)).id());
  }

  /**
   * Copies a folder, omitting the files in {@code .staging} folders, which a node deletes whenever
   * it starts.
   */
  private static void copyWithoutStagingFiles(Path senderApi, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(senderApi)) {
      for (Path file : files.filter(UrgentOnlyModeTest::isOutsideStagingFolder).sorted().toList()) {
        Files.copy(file, to.resolve(senderApi.relativize(file).toString()));
      }
    }
  }

  private static boolean isOutsideStagingFolder(Path file) {
    return !file.getParent().endsWith(".staging");
  }

  private static void deleteRecursively(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  /**
   * Corrupts every file of leaf hashes (level-0 tile) of the record. This includes the newest
   * partial tile, which is the one that the node reads.
   */
  private static void corruptLeafHashTiles(Path dataFolder) throws IOException {
    try (Stream<Path> files = Files.walk(dataFolder.resolve("record/tile/0"))) {
      for (Path tile : files.filter(Files::isRegularFile).toList()) {
        byte[] bytes = Files.readAllBytes(tile);
        bytes[0] ^= 1;
        Files.write(tile, bytes);
      }
    }
  }

  /**
   * Replaces the last outcome with a different one and signs the outcomes log with the host's key.
   * This simulates data written by a newer release, whose rules compute a different outcome from
   * this release's.
   */
  private void forgeLastOutcome(TwoNodes line, Path dataFolder) throws IOException {
    Path outcomes = dataFolder.resolve("outcomes");
    List<byte[]> leaves;
    try (LogStore log = LogStore.open(outcomes)) {
      leaves = new ArrayList<>(log.entries(0, (int) log.size()));
    }
    byte[] last = leaves.getLast().clone();
    last[last.length - 1] ^= 1;
    leaves.set(leaves.size() - 1, last);
    deleteRecursively(outcomes);
    PartyKeys host =
        PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.NORTH).resolve("keys"), line.random);
    String origin = new LineFolder(dataFolder).readGenesis().orElseThrow().outcomeLogOrigin();
    try (LogStore log = LogStore.open(outcomes)) {
      for (byte[] leaf : leaves) {
        long _ = log.append(leaf);
      }
      long size = log.sync();
      Checkpoint checkpoint = new Checkpoint(origin, size, log.rootAt(size));
      log.publish(NoteSigner.log(origin, host.outcome()).sign(checkpoint).bytes());
    }
  }

  @Test
  void stopsAreExchangedDespiteEachKindOfRecordDamage() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      List<String> stopIds = new ArrayList<>();
      for (String party : List.of(TwoNodes.SOUTH, TwoNodes.NORTH)) {
        stopIds.addAll(
            exchangeStopsWhileDamaged(
                line, party, UrgentOnlyModeTest::corruptLeafHashTiles, "tile"));
      }
      // South stores its outcomes only when it confirms them.
      line.awaitAllEntriesConfirmedAtSouth();
      stopIds.addAll(
          exchangeStopsWhileDamaged(
              line,
              TwoNodes.SOUTH,
              dataFolder -> forgeLastOutcome(line, dataFolder),
              "that these rules compute"));
      stopIds.addAll(
          exchangeStopsWhileDamaged(
              line,
              TwoNodes.SOUTH,
              dataFolder -> SqliteDamage.obstruct(dataFolder.resolve("private.db")),
              "private.db"));
      for (LineApi each : List.of(line.north(), line.south())) {
        line.waitUntil(
            () -> recordedStopIds(each).size() == stopIds.size(), "all STOPs are recorded");
        assertThat(recordedStopIds(each)).containsExactlyInAnyOrderElementsOf(stopIds);
      }
    }
  }

  @Test
  void recordedStopsRemainInEffectWithoutTheRecord() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      String ownStop = sendStop(line.south());
      line.waitUntil(
          () -> recordedStopIds(line.south()).contains(ownStop),
          "South has its own STOP in the record");
      line.unreachableTargets.put("south URGENT", true);
      String northStop = sendStop(line.north());
      line.waitUntil(
          () -> line.south().line().unacceptedAlarms() == 1,
          "North's STOP arrives through the record");
      acknowledgeAndAnswerWilco(line.south(), northStop);
      line.awaitAllEntriesConfirmedAtSouth();
      line.stop(TwoNodes.SOUTH);
      corruptLeafHashTiles(line.dataFolder(TwoNodes.SOUTH));

      LineApi south = line.start(TwoNodes.SOUTH).api();

      assertThat(south.urgentOnly()).isPresent();
      assertThat(south.messages().openMessages())
          .extracting(MessagingViews.Message::id)
          .containsExactlyInAnyOrder(ownStop, northStop);
      TwoNodes.assertSucceeded(south.submit(new MessageRequest.Lift(ownStop)));
      line.waitUntil(
          () ->
              line.north().messages().message(ownStop).orElseThrow().understood().lifted() != null,
          "North knows that it is lifted");
      assertThat(south.messages().openMessages())
          .extracting(MessagingViews.Message::id)
          .contains(northStop)
          .doesNotContain(ownStop);
    }
  }

  private static List<String> recordedStopIds(LineApi api) {
    return api.record().entries(0, 1000).stream()
        .filter(each -> each.kind().equals("STOP"))
        .map(Views.Entry::id)
        .toList();
  }

  /**
   * Damages a party's data, exchanges one STOP in each direction, repairs the data, and returns the
   * ids of both STOPs.
   */
  private List<String> exchangeStopsWhileDamaged(
      TwoNodes line, String party, FolderDamage damage, String expectedReason) throws Exception {
    String other = party.equals(TwoNodes.NORTH) ? TwoNodes.SOUTH : TwoNodes.NORTH;
    line.stop(party);
    Path backup = folder.resolve("backup");
    copyWithoutStagingFiles(line.dataFolder(party), backup);
    damage.applyTo(line.dataFolder(party));
    LineApi damaged = line.start(party).api();
    LineApi intact = line.api(other);

    assertThat(damaged.urgentOnly().orElseThrow()).startsWith("Only STOP").contains(expectedReason);
    assertThat(damaged.line().troubles()).extracting(Views.Trouble::code).contains("urgent-only");
    Reply refused = damaged.submit(messageRequest("TEXT"));
    assertThat(refused.code()).isEqualTo("urgent-only");
    String outgoing = sendStop(damaged);
    line.waitUntil(
        () -> intact.line().unacceptedAlarms() == 1, "the alarm sounds at the intact node");
    acknowledgeAndAnswerWilco(intact, outgoing);
    line.waitUntil(() -> isAnswered(damaged, outgoing), "the answer reaches the damaged node");
    String incoming = sendStop(intact);
    line.waitUntil(
        () -> damaged.line().unacceptedAlarms() == 1, "the alarm sounds at the damaged node");
    assertThat(damaged.messages().message(incoming).orElseThrow().by()).isEqualTo(SignedBy.NODE);
    acknowledgeAndAnswerWilco(damaged, incoming);
    assertThat(damaged.messages().alarms()).isEmpty();
    line.waitUntil(() -> isAnswered(intact, incoming), "the answer reaches the intact node");

    line.stop(party);
    for (String each : List.of("record", "outcomes", "private.db")) {
      Path restored = line.dataFolder(party).resolve(each);
      deleteRecursively(restored);
      copyWithoutStagingFiles(backup.resolve(each), restored);
    }
    deleteRecursively(backup);
    LineApi repaired = line.start(party).api();
    assertThat(repaired.urgentOnly()).isEmpty();
    assertThat(repaired.messages().alarms()).isEmpty();
    // Wait until the host has compared its record with South's copy. If it were still comparing, it
    // would see the checkpoint that the test forges next and would correctly halt.
    line.waitUntil(
        () -> line.north().line().record().sequencer() == SequencerState.RUNNING,
        "the sequencer is running");
    return List.of(outgoing, incoming);
  }

  private static void acknowledgeAndAnswerWilco(LineApi api, String messageId) {
    TwoNodes.assertSucceeded(api.submit(new MessageRequest.Accept(messageId, "duty", "Lt Smith")));
    TwoNodes.assertSucceeded(
        api.submit(new MessageRequest.Answer(messageId, AnswerWord.WILCO, null)));
  }

  private static boolean isAnswered(LineApi api, String messageId) {
    return api.messages().message(messageId).orElseThrow().delivery().answered() != null;
  }

  @Test
  void recordReopensAutomaticallyOnceTheCauseIsFixed() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      for (String party : List.of(TwoNodes.SOUTH, TwoNodes.NORTH)) {
        line.stop(party);
        Path database = line.dataFolder(party).resolve("private.db");
        byte[] good = Files.readAllBytes(database);
        SqliteDamage.obstruct(database);
        line.start(party);
        String stop = sendStop(line.api(party));
        assertThat(line.api(party).urgentOnly()).isPresent();
        Path replacement = Files.write(folder.resolve("good.db"), good);
        Files.delete(database);
        Files.move(replacement, database, StandardCopyOption.REPLACE_EXISTING);
        line.waitUntil(() -> line.api(party).urgentOnly().isEmpty(), "the record is open again");
        line.waitUntil(
            () -> recordedStopIds(line.south()).contains(stop),
            "the STOP that was sent meanwhile is recorded");
        TwoNodes.assertSucceeded(line.api(party).submit(messageRequest("TEXT")));
        assertThat(line.api(party).line().troubles())
            .extracting(Views.Trouble::code)
            .doesNotContain("urgent-only");
      }
    }
  }

  @Test
  void alarmSoundsAndIsMarkedUnverifiedIfSavedKeysAreMissing() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      line.stop(TwoNodes.SOUTH);
      corruptLeafHashTiles(line.dataFolder(TwoNodes.SOUTH));
      Files.delete(line.dataFolder(TwoNodes.SOUTH).resolve("urgent.keys"));
      line.start(TwoNodes.SOUTH);
      String stop = sendStop(line.north());
      line.waitUntil(() -> line.south().line().unacceptedAlarms() == 1, "the alarm sounds");
      assertThat(line.south().messages().message(stop).orElseThrow().by())
          .isEqualTo(SignedBy.UNVERIFIED);
      TwoNodes.assertSucceeded(
          line.south().submit(new MessageRequest.Accept(stop, "duty", "Lt Smith")));
      assertThat(line.south().line().unacceptedAlarms()).isZero();
    }
  }
}
