package hotline.node.record.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.order.OrderedMachine.Position;
import hotline.node.order.OrderedMachine.RestorePoint;
import hotline.node.record.LocalRecord;
import hotline.node.record.RecordCache;
import hotline.node.scenario.KillableHost;
import hotline.record.statement.Chain;
import hotline.record.statement.LineId;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a machine of the host's group catches up from the leader's files. Both machines begin
 * with the same published record, in which each entry's Raft index equals its index in the record.
 */
@GateTest
class RecordMachineTest {
  /** A number of entries that is too large to be fetched in one query. */
  private static final int MISSING_ENTRY_COUNT = 300;

  @TempDir Path folder;

  private LineId line;
  private PartyKeys keys;
  private LocalRecord leaderRecord;
  private LocalRecord followerRecord;
  private RecordMachine leader;
  private RecordMachine follower;

  @BeforeEach
  void openTwoMachinesWithTheSameRecord() throws IOException {
    Path leaderData = KillableHost.createHostFolder(folder);
    Path followerData = folder.resolve("follower");
    try (Stream<Path> files = Files.walk(leaderData)) {
      for (Path file : files.toList()) {
        Files.copy(file, followerData.resolve(leaderData.relativize(file)));
      }
    }
    line = new LineFolder(leaderData).readGenesis().orElseThrow().lineId();
    keys = PartyKeys.openOrGenerate(leaderData.resolve("keys"), new SecureRandom());
    leaderRecord = openRecord(leaderData);
    followerRecord = openRecord(followerData);
    leader = replayOnNewMachine(leaderData, leaderRecord);
    follower = replayOnNewMachine(followerData, followerRecord);
  }

  @AfterEach
  void closeRecords() throws IOException {
    leaderRecord.close();
    followerRecord.close();
  }

  private LocalRecord openRecord(Path data) throws IOException {
    return LocalRecord.open(
        data, line, InstantSource.system(), RecordCache.open(data, keys.outcome(), 1_000));
  }

  private static RecordMachine replayOnNewMachine(Path data, LocalRecord record)
      throws IOException {
    RecordMachine machine = new RecordMachine(data, record, _ -> {}, () -> {});
    for (long index = 0; index < record.outcomes().publishedSize(); index++) {
      applyNext(machine, record.entries().entry(index));
    }
    machine.onPublished(machine.pendingPublication().orElseThrow());
    return machine;
  }

  private static void applyNext(RecordMachine machine, byte[] entry) {
    byte[] _ =
        machine.apply(new Position(1, machine.lastAppliedPosition().index() + 1), entry, null);
  }

  private RestorePoint leaderSnapshot() {
    return leader.pendingPublication().orElseThrow().mark();
  }

  /** A catch-up that adds no entries triggers no checkpoint, so it must not wait for one. */
  @Test
  void catchUpThatAddsNoEntriesIsDurableAtOnce() throws IOException {
    byte[] duplicate = leaderRecord.entries().entry(1);
    applyNext(leader, duplicate);
    RestorePoint snapshot = leaderSnapshot();

    follower.catchUp(snapshot, leader::answerQuery);

    assertThat(follower.awaitDurable(snapshot.position().index(), Duration.ZERO)).isTrue();
    assertThat(follower.lastDurablePoint().position()).isEqualTo(snapshot.position());
    assertThat(follower.lastDurablePoint().state()).isEqualTo(snapshot.state());
  }

  @Test
  void fetchedEntriesAreSyncedButAreNotDurableUntilTheyArePublished() throws IOException {
    recordOnLeader(1);
    RestorePoint snapshot = leaderSnapshot();

    follower.catchUp(snapshot, leader::answerQuery);

    assertThat(followerRecord.entries().syncedSize()).isEqualTo(leaderRecord.size());
    assertThat(followerRecord.outcomes().syncedSize()).isEqualTo(leaderRecord.size());
    assertThat(follower.awaitDurable(snapshot.position().index(), Duration.ZERO)).isFalse();
  }

  /**
   * If the fetched entries stayed in the record, the Raft log would be replayed on a later state,
   * which could admit a statement that the other machines have refused.
   */
  @Test
  void interruptedCatchUpIsRolledBackBeforeAnythingIsAppliedOrPublished() throws IOException {
    long sizeBefore = followerRecord.size();
    Position positionBefore = follower.lastAppliedPosition();
    recordOnLeader(MISSING_ENTRY_COUNT);
    RestorePoint snapshot = leaderSnapshot();
    byte[] firstMissing = leaderRecord.entries().entry(sizeBefore);

    assertThatThrownBy(() ->
            follower.catchUp(
                snapshot,
                query -> {
                  if (followerRecord.size() > sizeBefore) {
                    throw new IOException("the leader has stopped");
                  }
                  return leader.answerQuery(query);
                }))
        .isInstanceOf(IllegalStateException.class)
        .hasRootCauseMessage("the leader has stopped");
    assertThat(follower.pendingPublication()).isEmpty();
    assertThatThrownBy(() -> applyNext(follower, firstMissing))
        .isInstanceOf(IllegalStateException.class);

    follower.rollBackPartialEntry();
    assertThat(followerRecord.size()).isEqualTo(sizeBefore);
    assertThat(follower.lastAppliedPosition()).isEqualTo(positionBefore);
    applyNext(follower, firstMissing);
    follower.catchUp(snapshot, leader::answerQuery);
    assertThat(follower.pendingPublication().orElseThrow().mark().state())
        .isEqualTo(snapshot.state());
  }

  private void recordOnLeader(int statementCount) throws IOException {
    long expectedSize = leaderRecord.size() + statementCount;
    Chain chain = KillableHost.newNorthRootKeyChain(new SecureRandom());
    StatementId previous = null;
    for (int sequence = 0; sequence < statementCount; sequence++) {
      Statement next = KillableHost.signFillerStatement(keys, line, chain, sequence, previous);
      applyNext(leader, next.bytes());
      previous = next.id();
    }
    assertThat(leaderRecord.entries().sync()).isEqualTo(expectedSize);
  }
}
