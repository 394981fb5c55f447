package hotline.node.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.node.cache.CacheFolder;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.order.OrderedMachine.Position;
import hotline.node.record.LocalRecord;
import hotline.node.record.RecordCache;
import hotline.node.record.host.RecordMachine;
import hotline.node.scenario.KillableHost;
import hotline.node.scenario.TwoNodes;
import hotline.record.statement.LineId;
import hotline.record.tiles.LogStore;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@GateTest
class RestartTest {
  @TempDir Path folder;

  @Test
  void recordedStatementsSurviveRestartAndQueuedOnesAreSentOnce() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      String recorded = sendText(line.south(), "before");
      line.stop(TwoNodes.NORTH);
      Reply queued = submitText(line.south(), "waits");
      assertThat(queued.state()).isEqualTo(Reply.State.QUEUED);
      String waiting = Objects.requireNonNull(queued.id());
      assertThat(line.south().line().outbox().waiting()).isPositive();
      line.stop(TwoNodes.SOUTH);
      line.start(TwoNodes.SOUTH);
      assertThat(line.south().line().outbox().waiting()).isPositive();
      assertThat(line.south().messages().message(recorded)).isPresent();
      line.start(TwoNodes.NORTH);
      line.waitUntil(
          () -> line.north().messages().message(waiting).isPresent(),
          "the queued message arrives after both restarts");
      line.waitUntil(() -> line.south().line().outbox().waiting() == 0, "South's outbox is empty");
      assertThat(recordedStatementIds(line.north()))
          .doesNotHaveDuplicates()
          .contains(recorded, waiting);
      assertThat(sendText(line.north(), "after")).isNotBlank();
    }
  }

  @Test
  @LongTest
  void followerFetchesEntriesWhenTheHostCannotReachIt() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      line.unreachableTargets.put(TwoNodes.SOUTH, true);
      String id = sendText(line.north(), "nobody brings it");
      line.waitUntil(
          () -> line.south().messages().message(id).isPresent(), "South fetches the message");
      line.waitUntil(
          () ->
              line.south().line().record().size() == line.north().line().record().size()
                  && line.south().line().record().confirmedSize()
                      == line.south().line().record().size(),
          "South has caught up and confirmed all entries");
      line.unreachableTargets.clear();
      awaitAllEntriesConfirmed(line);
    }
  }

  @Test
  void lostSequencerLogIsRebuiltFromTheRecord() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      String earlier = sendText(line.north(), "kept");
      awaitAllEntriesConfirmed(line);
      line.stop(TwoNodes.NORTH);
      deleteRecursively(line.dataFolder(TwoNodes.NORTH).resolve("order"));
      line.start(TwoNodes.NORTH);
      String next = sendText(line.north(), "goes on");
      awaitAllEntriesConfirmed(line);
      assertThat(recordedStatementIds(line.south()))
          .doesNotHaveDuplicates()
          .contains(earlier, next);
    }
  }

  /**
   * An entry that fails halfway is undone by rolling the record back to its last durable state. The
   * sequencer then restarts in the same process and applies the rolled-back entries again.
   */
  @Test
  void partlyAppliedEntryIsRolledBackToTheLastDurableState() throws Exception {
    Path data = KillableHost.createHostFolder(folder);
    LineId line = new LineFolder(data).readGenesis().orElseThrow().lineId();
    PartyKeys keys = PartyKeys.openOrGenerate(data.resolve("keys"), new SecureRandom());
    byte[] other =
        KillableHost.signFillerStatement(
                keys, line, KillableHost.newNorthRootKeyChain(new SecureRandom()), 0, null)
            .bytes();
    CacheFolder cache = RecordCache.open(data, keys.outcome(), 2);
    try (LocalRecord record = LocalRecord.open(data, line, InstantSource.system(), cache)) {
      List<byte[]> entries = record.entries().entries(0, LogStore.ENTRIES_MAX);
      int last = entries.size() - 1;
      RecordMachine machine = new RecordMachine(data, record, _ -> {}, () -> {});
      applyMissingEntries(machine, entries.subList(0, last));
      // Apply an entry that differs from the one already stored at this index. The mismatch is
      // detected only after the entry has changed the state.
      assertThatThrownBy(() -> machine.apply(new Position(1, last), other, null))
          .isInstanceOf(IllegalStateException.class);
      machine.rollBackPartialEntry();
      applyMissingEntries(machine, entries);
      assertThat(record.size()).isEqualTo(entries.size());
      assertThat(record.entries().size()).isEqualTo(entries.size());
    }
  }

  /** Applies the entries that the machine lacks, as a sequencer does when it replays its log. */
  private static void applyMissingEntries(RecordMachine machine, List<byte[]> entries) {
    for (int index = 0; index < entries.size(); index++) {
      Position position = new Position(1, index);
      if (position.compareTo(machine.lastAppliedPosition()) > 0) {
        byte[] _ = machine.apply(position, entries.get(index), null);
      }
    }
  }

  /**
   * A follower writes the checkpoint of the record before that of the outcomes log. A crash between
   * the two writes leaves the outcomes log shorter than the record.
   */
  @Test
  void followerRecoversWhenItsOutcomesLagBehindItsEntries() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      String _ = sendText(line.north(), "before");
      awaitAllEntriesConfirmed(line);
      line.stop(TwoNodes.SOUTH);
      Path checkpoint = line.dataFolder(TwoNodes.SOUTH).resolve("outcomes/checkpoint");
      Files.delete(checkpoint);
      line.start(TwoNodes.SOUTH);
      String _ = sendText(line.north(), "after");
      awaitAllEntriesConfirmed(line);
      line.waitUntil(() -> Files.exists(checkpoint), "the outcomes are published again");
      assertThat(line.south().line().record().outcomesRoot())
          .isEqualTo(line.north().line().record().outcomesRoot());
    }
  }

  @Test
  void followerRestoredFromOldBackupCatchesUpAndUsesNewChain() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      String _ = sendText(line.south(), "before the backup");
      awaitAllEntriesConfirmed(line);
      line.stop(TwoNodes.SOUTH);
      Path south = line.dataFolder(TwoNodes.SOUTH);
      Path backup = folder.resolve("backup");
      copyRecursively(south, backup);
      line.start(TwoNodes.SOUTH);
      String later = sendText(line.south(), "after the backup");
      awaitAllEntriesConfirmed(line);
      line.stop(TwoNodes.SOUTH);
      // As the manual prescribes, restore everything except the witness folder, which records what
      // was cosigned.
      Path witness = folder.resolve("witness-kept");
      Files.move(south.resolve("witness"), witness);
      deleteRecursively(south);
      copyRecursively(backup, south);
      deleteRecursively(south.resolve("witness"));
      Files.move(witness, south.resolve("witness"));
      line.start(TwoNodes.SOUTH);
      line.waitUntil(
          () -> line.south().messages().message(later).isPresent(), "South has caught up");
      String afterRestore = sendText(line.south(), "after the restore");
      awaitAllEntriesConfirmed(line);
      assertThat(recordedStatementIds(line.north()))
          .contains(later, afterRestore)
          .doesNotHaveDuplicates();
      assertThat(recordedStatementIds(line.south())).isEqualTo(recordedStatementIds(line.north()));
    }
  }

  /**
   * The record is stored in files of 256 entries, called tiles. Until a tile is full, every sync
   * writes another partial copy of it, and those copies would fill the disk unless they were
   * deleted.
   */
  @Test
  void partialTilesArePrunedOnceTheTileIsFull() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis().start().agreeOnTerms()) {
      while (line.north().line().record().size() <= 256) {
        String _ = sendText(line.north(), "on");
      }
      awaitAllEntriesConfirmed(line);
      for (String party : List.of(TwoNodes.NORTH, TwoNodes.SOUTH)) {
        line.stop(party);
        line.start(party);
        for (String log : List.of("record", "outcomes")) {
          Path full = line.dataFolder(party).resolve(log).resolve("tile/entries/000");
          assertThat(full).exists();
          line.waitUntil(() -> !Files.exists(Path.of(full + ".p")), party + " has pruned " + log);
        }
      }
    }
  }

  private static void copyRecursively(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.sorted().toList()) {
        Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  private static void awaitAllEntriesConfirmed(TwoNodes line) {
    line.waitUntil(
        () -> line.north().line().record().confirmedSize() == line.north().line().record().size(),
        "all entries are confirmed");
  }

  @Test
  void secondNodeOnTheSameFolderIsRefused() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).useRatis()) {
      line.start(TwoNodes.NORTH);
      assertThatThrownBy(() -> line.start(TwoNodes.NORTH))
          .hasMessageContaining("Another node is running");
    }
  }

  private static void deleteRecursively(Path folder) throws IOException {
    try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private static List<String> recordedStatementIds(LineApi api) {
    List<String> ids = new ArrayList<>();
    api.record().entries(0, 1000).forEach(each -> ids.add(each.id()));
    return ids;
  }

  private static String sendText(LineApi api, String text) {
    return Objects.requireNonNull(TwoNodes.assertSucceeded(submitText(api, text)).id());
  }

  private static Reply submitText(LineApi api, String text) {
    return api.submit(MessageRequest.Send.toAll(MessageKind.TEXT, text, "en"));
  }
}
