package hotline.simulator.disk;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerTransport;
import hotline.node.peer.Submitter;
import hotline.node.urgent.UrgentLane;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests that a STOP is sent while it is still being written to disk, however long that takes. */
@GateTest
@RealTime
class UrgentLaneSlowDiskTest {
  private static final long TIMEOUT_S = 60;

  private final CountDownLatch stopSentLatch = new CountDownLatch(1);
  private final AtomicBoolean blockSyncs = new AtomicBoolean();
  private final AtomicBoolean stopSentDuringSync = new AtomicBoolean();

  /**
   * Simulates a slow disk. While {@code blockSyncs} is set, it blocks each sync until the STOP has
   * been sent.
   */
  private final class SlowDisk implements DiskListener {
    @Override
    public void onFault(FaultKind fault) {}

    @Override
    public void onSyncStart() {
      if (blockSyncs.get()) {
        stopSentDuringSync.set(awaitLatch(stopSentLatch));
      }
    }
  }

  private static boolean awaitLatch(CountDownLatch latch) {
    try {
      return latch.await(TIMEOUT_S, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** A transport to South that accepts every call. */
  private final class AcceptingTransport implements PeerTransport {
    @Override
    public PeerReply post(String party, Call call, byte[] body) {
      stopSentLatch.countDown();
      return PeerReply.empty(204);
    }

    @Override
    public PeerReply readFile(String party, Log log, String path, int bytesMax) throws IOException {
      throw new IOException("this test serves no files");
    }

    @Override
    public void close() {}
  }

  /**
   * A stub of the node services that the urgent lane needs, so that the lane can be tested without
   * a record.
   */
  private record StubLaneContext(Warnings warnings, Threads threads)
      implements UrgentLane.LaneContext {
    @Override
    public Optional<PublicKey> signingKeyOf(Statement statement) {
      return Optional.empty();
    }

    @Override
    public boolean isRevoked(Statement statement) {
      return false;
    }

    @Override
    public boolean isParty(String name) {
      return true;
    }

    @Override
    public boolean areAllKeysKnown() {
      return true;
    }

    @Override
    public void indexAndApplyStatement(Statement statement) {}

    @Override
    public boolean isRecorded(StatementId id) {
      return false;
    }

    @Override
    public boolean isAddressedTo(String party, String sender, MessageBody.Message message) {
      return true;
    }

    @Override
    public void onStatementArrived(Statement statement) {}

    @Override
    public Duration clockOffset(String party) {
      return Duration.ZERO;
    }

    @Override
    public void onLaneStateChanged() {}
  }

  private UrgentLane openUrgentLane(DiskListener diskListener) throws IOException {
    SimDisk disk = new SimDisk("machine", _ -> 0, diskListener);
    SecureRandom random = new SecureRandom();
    Submitter record =
        _ -> {
          throw new IOException("the host is gone");
        };
    return UrgentLane.open(
        disk.fileSystem().getPath("/urgent"),
        new UrgentLane.Identity(
            new LineId(Merkle.plain(new byte[] {1})),
            "north",
            "a",
            Mode.LIVE,
            SigningKey.generate(random),
            Set.of("south")),
        new StubLaneContext(new Warnings(InstantSource.system(), () -> {}), Threads.system()),
        InstantSource.system(),
        random,
        new AcceptingTransport(),
        record);
  }

  @Test
  void stopIsSentBeforeItsSyncCompletes() throws IOException {
    try (UrgentLane lane = openUrgentLane(new SlowDisk())) {
      lane.start();
      blockSyncs.set(true);
      UrgentLane.SendResult result = lane.submit(MessageBody.Message.withoutContent(Kind.STOP));
      blockSyncs.set(false);
      assertThat(result.durable()).isTrue();
      assertThat(stopSentDuringSync).isTrue();
    }
  }

  /**
   * While the first STOP is blocked by a disk that hangs, submitting a second STOP must still
   * return, and must report that the second STOP is not durable.
   */
  @Test
  void hungDiskBlocksOnlyTheFirstStop() throws Exception {
    CountDownLatch syncStarted = new CountDownLatch(1);
    CountDownLatch syncReleased = new CountDownLatch(1);
    DiskListener hangingDisk =
        new DiskListener() {
          @Override
          public void onFault(FaultKind fault) {}

          @Override
          public void onSyncStart() {
            if (blockSyncs.get()) {
              syncStarted.countDown();
              var _ = awaitLatch(syncReleased);
            }
          }
        };
    try (UrgentLane lane = openUrgentLane(hangingDisk)) {
      blockSyncs.set(true);
      Thread first =
          Thread.ofVirtual()
              .start(() -> lane.submit(MessageBody.Message.withoutContent(Kind.STOP)));
      assertThat(awaitLatch(syncStarted)).isTrue();
      assertThat(lane.submit(MessageBody.Message.withoutContent(Kind.STOP)).durable()).isFalse();
      syncReleased.countDown();
      first.join();
    }
  }
}
