package hotline.simulator.disk;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import hotline.node.urgent.UrgentLane;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.simulator.world.Seed;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests North's urgent lane when its node restarts while the disk cannot sync. */
@GateTest
class UrgentLaneOnDiskTest {
  private static final LineId LINE_ID = new LineId(Merkle.plain(new byte[] {1}));
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);

  private final SecureRandom random = new SecureRandom();
  private final SigningKey southKey = SigningKey.generate(random);

  /**
   * After a restart, the page cache still returns a statement whose sync has failed. A power cut
   * would remove it, so its sender must continue to resend it.
   */
  @Test
  void statementThatIsAcknowledgedAfterARestartSurvivesAPowerCut() throws IOException {
    Statement stop = signStopAsSouth();
    int acknowledgedCount = 0;
    int replayedAndLostCount = 0;
    for (long seed = 0; seed < 200; seed++) {
      Seed.RandomStream diskRandom = new Seed(seed).stream("disk");
      SimDisk disk =
          new SimDisk("north", diskRandom::nextIntBelow, FramedFileOnDiskTest.NO_OP_DISK_LISTENER);
      try (UrgentLane lane = openLane(disk)) {
        disk.setFailing(true);
        var _ = lane.receive(stop.bytes());
      }
      boolean replayed;
      boolean acknowledged;
      try (UrgentLane lane = openLane(disk)) {
        replayed = lane.findReceived(stop.id()).isPresent();
        acknowledged = lane.receive(stop.bytes()).status() == 204;
      }
      disk.setFailing(false);
      disk.recoverFromPowerCut();
      try (UrgentLane lane = openLane(disk)) {
        boolean survived = lane.findReceived(stop.id()).isPresent();
        assertThat(survived || !acknowledged).as("seed %d", seed).isTrue();
        acknowledgedCount += acknowledged ? 1 : 0;
        replayedAndLostCount += replayed && !survived ? 1 : 0;
      }
    }
    assertThat(acknowledgedCount).isPositive();
    assertThat(replayedAndLostCount).isPositive();
  }

  private Statement signStopAsSouth() {
    Chain chain = new Chain("south", "a", new Incarnation(7, 7), Lane.URGENT);
    return Statements.sign(
        southKey,
        new Header(LINE_ID, chain, 0, null, null, null, Mode.LIVE, Kind.STOP.code(), 0),
        MessageBody.Message.withoutContent(Kind.STOP).content());
  }

  /** Opens the lane without starting its loops, because the simulated disk is not thread-safe. */
  private UrgentLane openLane(SimDisk disk) throws IOException {
    return UrgentLane.open(
        disk.fileSystem().getPath("/urgent"),
        new UrgentLane.Identity(
            LINE_ID, "north", "a", Mode.LIVE, SigningKey.generate(random), Set.of()),
        new ContextWithoutRecord(southKey.publicKey(), new Warnings(CLOCK, () -> {})),
        CLOCK,
        random,
        new DisconnectedTransport(),
        _ -> {
          throw new IOException("there is no host");
        });
  }

  private static final class DisconnectedTransport implements PeerTransport {
    @Override
    public PeerEndpoints.PeerReply post(String party, PeerEndpoints.Call call, byte[] body)
        throws IOException {
      throw new IOException("there is no link");
    }

    @Override
    public PeerEndpoints.PeerReply readFile(
        String party, PeerEndpoints.Log log, String path, int bytesMax) throws IOException {
      throw new IOException("there is no link");
    }

    @Override
    public void close() {}
  }

  private record ContextWithoutRecord(PublicKey southKey, Warnings warnings)
      implements UrgentLane.LaneContext {
    @Override
    public Optional<PublicKey> signingKeyOf(Statement statement) {
      return Optional.of(southKey);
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

    @Override
    public Threads threads() {
      return Threads.system();
    }
  }
}
