package hotline.node.scenario.recovery;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.SequencerState;
import hotline.api.view.Views;
import hotline.line.snapshot.StateCodec;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.cache.CacheFolder;
import hotline.node.cache.Snapshots;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints;
import hotline.node.record.LocalRecord;
import hotline.node.record.RecordCache;
import hotline.node.record.snapshot.PastStates;
import hotline.node.scenario.TwoNodes;
import hotline.record.merkle.Hash;
import hotline.record.statement.LineId;
import hotline.record.tiles.LogStore;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests real nodes that start from snapshots. */
@GateTest
class SnapshotStartTest {
  private static final int SNAPSHOT_INTERVAL_ENTRIES = 4;
  private static final String STATE_UNCONFIRMED_WARNING_CODE = "state-unconfirmed";

  @TempDir Path folder;
  private final List<String> sentMessageIds = new ArrayList<>();

  /**
   * Whether the nodes' background verification of a loaded snapshot may run. While this is false,
   * the verification makes no progress, which simulates a very long record.
   */
  private volatile boolean snapshotVerificationEnabled;

  private final class PausableVerificationThreads implements Threads {
    private final Threads delegate;

    PausableVerificationThreads(Threads delegate) {
      this.delegate = delegate;
    }

    @Override
    public Loop newLoop(String name, Duration gather, Loop.IterationTask round) {
      return delegate.newLoop(name, gather, round);
    }

    @Override
    public Loop newDiskWriterLoop(String name, Duration gather, Loop.IterationTask round) {
      return delegate.newDiskWriterLoop(
          name,
          gather,
          () ->
              name.equals("check the snapshot") && !snapshotVerificationEnabled
                  ? Duration.ofMillis(10)
                  : round.run());
    }

    @Override
    public long nanoTime() {
      return delegate.nanoTime();
    }

    @Override
    public Duration allowedBlockingTime(Duration max) {
      return delegate.allowedBlockingTime(max);
    }

    @Override
    public Duration allowedBlockingTimeUntil(BooleanSupplier condition, Duration max) {
      return delegate.allowedBlockingTimeUntil(condition, max);
    }
  }

  @Test
  void hostResumesOnceAnotherPartyConfirmsItsStateDigest() throws IOException {
    try (TwoNodes line = createLineWithStoppedHost()) {
      line.stop(SOUTH);
      line.start(SOUTH);
      stubSouthDigestReply(line, PeerEndpoints.PeerReply.cose(200, new byte[Hash.LENGTH]));
      line.start(NORTH);
      assertHostAwaitsStateConfirmation(line);
      assertThat(line.north().messages().message(sentMessageIds.getFirst())).isPresent();

      String stop =
          Objects.requireNonNull(
              line.south().submit(MessageRequest.Send.toAll(MessageKind.STOP, "stop", "en")).id());
      line.waitUntil(() -> line.north().line().unacceptedAlarms() == 1, "the STOP sounds");
      assertThat(line.north().record().inclusionProof(stop)).isEmpty();

      line.interceptSouth(honest -> honest);
      assertHostResumes(line);
    }
  }

  @Test
  void hostResumesAfterVerifyingSnapshotItselfIfPeerRunsOlderRelease() throws IOException {
    try (TwoNodes line = createLineWithStoppedHost()) {
      Path torn = line.dataFolder(NORTH).resolve("cache/state-" + SNAPSHOT_INTERVAL_ENTRIES);
      byte[] original = Files.readAllBytes(torn);
      Files.write(torn, Arrays.copyOf(original, original.length / 2));
      stubSouthDigestReply(line, PeerEndpoints.PeerReply.empty(404));
      line.start(NORTH);
      Reply _ = line.north().submit(new RecordRequest.Sequencer(true));
      assertHostAwaitsStateConfirmation(line);
      snapshotVerificationEnabled = true;
      assertHostResumes(line);
      assertThat(torn).hasBinaryContent(original);
    }
  }

  @Test
  @RealTime
  void unresponsivePartyDoesNotDelayTheHost() throws IOException {
    CompletableFuture<PeerEndpoints.PeerReply> withheld = new CompletableFuture<>();
    try (TwoNodes line = createLineWithStoppedHost()) {
      stubSouthDigestSupplier(line, withheld::join);
      line.start(NORTH);
      try {
        assertHostAwaitsStateConfirmation(line);
        snapshotVerificationEnabled = true;
        assertHostResumes(line);
      } finally {
        withheld.complete(PeerEndpoints.PeerReply.empty(404));
      }
    }
  }

  /**
   * Simulates a crash, such as running out of memory, while a snapshot is being verified. The test
   * copies the cache files during the verification and restores them before the next start.
   */
  @Test
  void snapshotIsNotUsedAfterCrashDuringItsVerification() throws IOException {
    try (TwoNodes line = createLineWithStoppedHost()) {
      stubSouthDigestReply(line, PeerEndpoints.PeerReply.empty(404));
      line.start(NORTH);
      assertHostAwaitsStateConfirmation(line);
      Map<Path, byte[]> atCrash = new HashMap<>();
      try (var files = Files.newDirectoryStream(line.dataFolder(NORTH).resolve("cache"))) {
        for (Path file : files) {
          atCrash.put(file, Files.readAllBytes(file));
        }
      }
      line.stop(NORTH);
      // After an orderly stop, the snapshot is used again.
      line.start(NORTH);
      assertHostAwaitsStateConfirmation(line);
      line.stop(NORTH);

      for (var file : atCrash.entrySet()) {
        Files.write(file.getKey(), file.getValue());
      }
      line.start(NORTH);
      assertHostResumes(line);
    }
  }

  @Test
  void snapshotIsNotRewrittenAfterCrashDuringItsWrite() throws IOException {
    try (TwoNodes line = createLineWithStoppedHost()) {
      Path data = line.dataFolder(NORTH);
      openCache(line, NORTH).discard();
      LineId id = new LineFolder(data).readGenesis().orElseThrow().lineId();
      try (LocalRecord record = LocalRecord.open(data, id, line.clock, openCache(line, NORTH))) {
        Snapshots snapshots =
            new Snapshots(openCache(line, NORTH), record.entries(), record.outcomes());
        snapshots.crashMarkerForWriting(SNAPSHOT_INTERVAL_ENTRIES).set();
        record.replayTo(record.outcomes().size(), true);
        assertThat(snapshots.read(SNAPSHOT_INTERVAL_ENTRIES)).isEmpty();
        assertThat(snapshots.read(2 * SNAPSHOT_INTERVAL_ENTRIES)).isPresent();
        assertThat(snapshots.crashMarkerForWriting(2 * SNAPSHOT_INTERVAL_ENTRIES).isSet())
            .isFalse();
      }
    }
  }

  /**
   * The snapshot has a valid signature but the wrong contents, which only a bug or a memory error
   * could cause.
   */
  @Test
  void incorrectButValidlySignedSnapshotBlocksOrderingUntilReplaced() throws IOException {
    try (TwoNodes line = createLineWithStoppedHost()) {
      long _ = falsifySnapshots(line, NORTH);
      line.start(NORTH);
      assertHostAwaitsStateConfirmation(line);
      snapshotVerificationEnabled = true;
      assertHostResumes(line);
    }
  }

  @Test
  void followerReplacesAnIncorrectSnapshot() throws IOException {
    try (TwoNodes line = createLineWithStoppedHost()) {
      line.stop(SOUTH);
      long size = falsifySnapshots(line, SOUTH);
      line.start(SOUTH);
      Supplier<PeerEndpoints.PeerReply> digest =
          () -> line.peerEndpoints(SOUTH).serveFile(PeerEndpoints.Log.OUTCOMES, "state/" + size);
      byte[] wrongDigest = digest.get().body();
      snapshotVerificationEnabled = true;
      line.waitUntil(
          () -> {
            PeerEndpoints.PeerReply reply = digest.get();
            return reply.status() == 200 && !Arrays.equals(reply.body(), wrongDigest);
          },
          "South has rebuilt its state from the record");
      line.start(NORTH);
      assertHostResumes(line);
      assertThat(
              line.south().messages().message(sentMessageIds.getFirst()).orElseThrow().toString())
          .contains("climb");
    }
  }

  @Test
  void upgradeWithSameCacheLayoutStartsFromExistingSnapshot() throws IOException {
    try (TwoNodes line = createLineWithStoppedHost()) {
      line.stop(SOUTH);
      rebuildCacheWithVersion(line, NORTH, goldenCacheVersion());
      rebuildCacheWithVersion(line, SOUTH, goldenCacheVersion());
      line.start(SOUTH);
      assertThat(line.south().messages().message(sentMessageIds.getFirst())).isPresent();
      // This marker file shows that South started from a snapshot, because it exists only while a
      // loaded snapshot is being verified.
      assertThat(line.dataFolder(SOUTH).resolve("cache/unfinished-check")).exists();
      stubSouthDigestReply(line, PeerEndpoints.PeerReply.empty(404));
      line.start(NORTH);
      assertHostAwaitsStateConfirmation(line);
      line.interceptSouth(honest -> honest);
      assertHostResumes(line);
    }
  }

  @Test
  void upgradeWithDifferentCacheLayoutReplaysRecord() throws IOException {
    try (TwoNodes line = createLineWithStoppedHost()) {
      rebuildCacheWithVersion(
          line, NORTH, goldenCacheVersion().replaceFirst("layout \\w+", "layout 0"));
      stubSouthDigestReply(line, PeerEndpoints.PeerReply.empty(404));
      line.start(NORTH);
      // Snapshot verification is disabled and South returns no digest, so the host can resume only
      // if it has replayed the record instead of loading a snapshot.
      assertHostResumes(line);
    }
  }

  /**
   * Both parties ran the same faulty release before the upgrade, so their snapshots are wrong in
   * the same way and their state digests agree.
   */
  @Test
  void incorrectSnapshotFromOlderReleaseIsReplacedEvenIfPeerConfirmsIt() throws IOException {
    try (TwoNodes line = createLineWithStoppedHost()) {
      line.stop(SOUTH);
      for (String party : List.of(NORTH, SOUTH)) {
        rebuildCacheWithVersion(line, party, goldenCacheVersion());
        long _ = falsifySnapshots(line, party);
      }
      line.start(SOUTH);
      line.start(NORTH);
      awaitHostAcceptingStatements(line);
      sendText(line, "on the inherited state");
      Path snapshot =
          line.dataFolder(NORTH).resolve("cache/state-" + 4 * SNAPSHOT_INTERVAL_ENTRIES);
      assertThat(readAsLatin1(snapshot)).contains("CLIMB");
      snapshotVerificationEnabled = true;
      line.waitUntil(
          () -> readAsLatin1(snapshot).contains("climb"), "north has replayed its record");
      assertHostResumes(line);
    }
  }

  @Test
  void damagedIndexAdmitsNoDuplicateAndIsRebuilt() throws IOException {
    try (TwoNodes line = createLineWithStoppedHost()) {
      Path ids = line.dataFolder(NORTH).resolve("cache/ids-0-" + SNAPSHOT_INTERVAL_ENTRIES);
      byte[] original = Files.readAllBytes(ids);
      Files.write(ids, new byte[original.length]);
      byte[] oldEntry;
      try (LogStore entries = LogStore.open(line.dataFolder(NORTH).resolve("record"))) {
        oldEntry = entries.entry(1);
      }
      line.start(NORTH);
      awaitHostAcceptingStatements(line);
      PeerEndpoints.PeerReply _ =
          line.peerEndpoints(NORTH).post(PeerEndpoints.Call.STATEMENTS, oldEntry);
      assertHostResumes(line);
      assertThat(ids).hasBinaryContent(original);
      assertThat(line.north().record().entries(0, 100))
          .extracting(Views.Entry::id)
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void historicalStateMatchesFullReplayAtEveryRecordSize() throws IOException {
    try (TwoNodes line = createLineWithStoppedHost()) {
      Path data = line.dataFolder(NORTH);
      LineId id = new LineFolder(data).readGenesis().orElseThrow().lineId();
      try (LocalRecord record = LocalRecord.open(data, id, line.clock, openCache(line, NORTH))) {
        List<byte[]> states = new ArrayList<>();
        List<LocalRecord.JointStatistics> statistics = new ArrayList<>();
        for (int size = 0; size <= record.outcomes().size(); size++) {
          record.replayTo(size, true);
          states.add(record.read(StateCodec::encode));
          statistics.add(record.statistics());
        }
        Files.write(data.resolve("cache/state-" + 2 * SNAPSHOT_INTERVAL_ENTRIES), new byte[200]);
        new Snapshots(openCache(line, NORTH), record.entries(), record.outcomes())
            .write(3 * SNAPSHOT_INTERVAL_ENTRIES, new byte[0]);
        PastStates history = new PastStates(record);
        for (int size : new SplittableRandom(1).ints(80, 0, states.size()).toArray()) {
          assertThat(history.<byte[]>queryStateAtSize(size, StateCodec::encode))
              .isEqualTo(states.get(size));
          assertThat(history.statisticsAtSize(size)).isEqualTo(statistics.get(size));
        }
      }
    }
  }

  private TwoNodes createLineWithStoppedHost() throws IOException {
    TwoNodes line = TwoNodes.forRunningTest(folder).useRatis();
    line.snapshotIntervalEntries = SNAPSHOT_INTERVAL_ENTRIES;
    line.threads = new PausableVerificationThreads(line.threads);
    line.start().agreeOnTerms();
    // The first message precedes every snapshot from which a node may start.
    for (int i = 0; i < 2 * SNAPSHOT_INTERVAL_ENTRIES; i++) {
      sendText(line, i == 0 ? "climb" : "text " + i);
    }
    line.stop(NORTH);
    return line;
  }

  /** Returns the cache version that is recorded in the golden file {@code cache-version.txt}. */
  private static String goldenCacheVersion() throws IOException {
    return Files.readAllLines(
            ProjectRoot.resolve(
                "node/replica/src/test/resources/hotline/node/record/cache-version.txt"))
        .getFirst();
  }

  /** Replaces a stopped node's cache with one that was written under the given version. */
  private static void rebuildCacheWithVersion(TwoNodes line, String party, String version)
      throws IOException {
    Path data = line.dataFolder(party);
    openCache(line, party).discard();
    CacheFolder earlier =
        new CacheFolder(
            data,
            PartyKeys.openOrGenerate(data.resolve("keys"), line.random).outcome(),
            SNAPSHOT_INTERVAL_ENTRIES,
            version);
    LineId id = new LineFolder(data).readGenesis().orElseThrow().lineId();
    try (LocalRecord record = LocalRecord.open(data, id, line.clock, earlier)) {
      record.replayTo(record.outcomes().size(), true);
    }
  }

  /** Returns a file's bytes as text, or an empty string while the file is being replaced. */
  private static String readAsLatin1(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }

  /**
   * Changes the text of one message in all of a party's snapshots, and returns the number of
   * entries that the newest snapshot covers.
   */
  private static long falsifySnapshots(TwoNodes line, String party) throws IOException {
    Path data = line.dataFolder(party);
    try (LogStore entries = LogStore.open(data.resolve("record"));
        LogStore outcomes = LogStore.open(data.resolve("outcomes"))) {
      Snapshots snapshots = new Snapshots(openCache(line, party), entries, outcomes);
      for (long size = SNAPSHOT_INTERVAL_ENTRIES;
          size <= outcomes.size();
          size += SNAPSHOT_INTERVAL_ENTRIES) {
        String state = new String(snapshots.read(size).orElseThrow(), StandardCharsets.ISO_8859_1);
        snapshots.write(
            size, state.replace("climb", "CLIMB").getBytes(StandardCharsets.ISO_8859_1));
      }
      return outcomes.size() / SNAPSHOT_INTERVAL_ENTRIES * SNAPSHOT_INTERVAL_ENTRIES;
    }
  }

  private static CacheFolder openCache(TwoNodes line, String party) throws IOException {
    Path data = line.dataFolder(party);
    return RecordCache.open(
        data,
        PartyKeys.openOrGenerate(data.resolve("keys"), line.random).outcome(),
        SNAPSHOT_INTERVAL_ENTRIES);
  }

  private void sendText(TwoNodes line, String text) {
    sentMessageIds.add(
        Objects.requireNonNull(
            line.north().submit(MessageRequest.Send.toAll(MessageKind.TEXT, text, "en")).id()));
    line.waitUntil(
        () -> line.north().record().inclusionProof(sentMessageIds.getLast()).isPresent(),
        "the message is published");
    long size = line.north().line().record().size();
    line.waitUntil(
        () -> line.north().line().record().confirmedSize() >= size, "South has cosigned");
  }

  private static void assertHostAwaitsStateConfirmation(TwoNodes line) {
    line.waitUntil(
        () ->
            line.north().line().troubles().stream()
                .anyMatch(each -> each.code().equals(STATE_UNCONFIRMED_WARNING_CODE)),
        "North has asked South and is waiting");
    assertThat(line.north().line().record().sequencer()).isEqualTo(SequencerState.WAITING);
    assertThat(emptySubmissionHttpStatus(line)).isEqualTo(503);
  }

  private static int emptySubmissionHttpStatus(TwoNodes line) {
    return line.peerEndpoints(NORTH).post(PeerEndpoints.Call.STATEMENTS, new byte[0]).status();
  }

  private static void awaitHostAcceptingStatements(TwoNodes line) {
    line.waitUntil(() -> emptySubmissionHttpStatus(line) != 503, "North accepts statements");
  }

  private void assertHostResumes(TwoNodes line) {
    awaitHostAcceptingStatements(line);
    sendText(line, "after");
    assertThat(sentMessageIds).allMatch(id -> line.north().record().inclusionProof(id).isPresent());
    assertThat(line.north().messages().message(sentMessageIds.getFirst()).orElseThrow().toString())
        .contains("climb");
    line.waitUntil(
        () ->
            line.north().line().troubles().stream()
                .noneMatch(each -> each.code().equals(STATE_UNCONFIRMED_WARNING_CODE)),
        "the warning is cleared");
  }

  private static void stubSouthDigestReply(TwoNodes line, PeerEndpoints.PeerReply digestReply) {
    stubSouthDigestSupplier(line, () -> digestReply);
  }

  private static void stubSouthDigestSupplier(
      TwoNodes line, Supplier<PeerEndpoints.PeerReply> digestReply) {
    line.interceptSouth(honest ->
        new PeerEndpoints() {
          @Override
          public PeerReply post(Call call, byte[] body) {
            return honest.post(call, body);
          }

          @Override
          public PeerReply serveFile(Log log, String path) {
            return path.startsWith("state/") ? digestReply.get() : honest.serveFile(log, path);
          }
        });
  }
}
