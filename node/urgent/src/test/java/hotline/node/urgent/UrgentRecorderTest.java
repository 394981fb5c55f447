package hotline.node.urgent;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.Views;
import hotline.line.body.MessageBody;
import hotline.node.base.DiskThread;
import hotline.node.base.StepThreads;
import hotline.node.base.Warnings;
import hotline.node.peer.Submitter;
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
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a node keeps resubmitting a STOP that the host has refused to record. It may give up
 * only if it can confirm independently that the key that signed the STOP is no longer valid.
 */
@RealTime
class UrgentRecorderTest {
  private static final LineId LINE_ID = LineId.of(new byte[LineId.BYTES]);

  /** What the node knows about the key that signed the STOP. */
  enum KeyState {
    VALID,
    NOT_YET_ENROLLED,
    RECORD_UNAVAILABLE,
    REVOKED,
    REPLACED,
    PARTY_LEFT
  }

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "VALID, key-revoked, false",
    "VALID, party-left, false",
    "VALID, chains-full, false",
    "NOT_YET_ENROLLED, unknown-key, false",
    "NOT_YET_ENROLLED, party-left, false",
    "RECORD_UNAVAILABLE, unknown-key, false",
    "REVOKED, key-revoked, true",
    "REPLACED, unknown-key, true",
    "PARTY_LEFT, party-left, true"
  })
  void refusedStopIsRetriedUnlessItsKeyIsNoLongerValid(
      KeyState state, String refusalCode, boolean expectAbandoned) throws IOException {
    SigningKey key = SigningKey.generate(new SecureRandom());
    boolean hasNewKey = state == KeyState.REPLACED || state == KeyState.RECORD_UNAVAILABLE;
    SigningKey current = hasNewKey ? SigningKey.generate(new SecureRandom()) : key;
    var self = new UrgentLane.Identity(LINE_ID, "south", "a", Mode.LIVE, current, Set.of());
    StepThreads threads = new StepThreads(Instant.EPOCH);
    StubLaneContext context =
        new StubLaneContext(state, key.publicKey(), new Warnings(threads, () -> {}), threads);
    Submitter host = _ -> new Submitter.SubmissionResult.Rejected(refusalCode, "Refused.");
    Statement stop = signStop(key);
    List<StatementId> waiting = expectAbandoned ? List.of() : List.of(stop.id());

    try (UrgentStore store =
            UrgentStore.open(
                folder.resolve("urgent"),
                Instant.EPOCH,
                context.warnings(),
                new DiskThread("test", Duration.ZERO));
        UrgentRecorder recorder = new UrgentRecorder(self, store, host, context)) {
      store.addOwnStatement(stop);
      assertThat(store.awaitDurable(stop.id())).isTrue();
      recorder.start();
      threads.advance(Duration.ofMinutes(1));
      assertThat(store.unrecordedOwnStatements()).map(Statement::id).isEqualTo(waiting);
      assertThat(store.findOwnStatement(stop.id())).isPresent();
      assertThat(context.warnings().activeWarnings())
          .map(Views.Trouble::code)
          .isEqualTo(expectAbandoned ? List.of("refused-stop") : List.of());
    }
  }

  private static Statement signStop(SigningKey key) {
    MessageBody.Message stop = UrgentLaneFixture.stopBody();
    Chain chain = new Chain("south", "a", new Incarnation(1, 1), Lane.URGENT);
    Header header =
        new Header(LINE_ID, chain, 0, null, null, null, Mode.LIVE, stop.kind().code(), 1);
    return Statements.sign(key, header, stop.content());
  }

  private record StubLaneContext(
      KeyState state, PublicKey signer, Warnings warnings, StepThreads threads)
      implements UrgentLane.LaneContext {
    @Override
    public Optional<PublicKey> signingKeyOf(Statement statement) {
      return Optional.of(signer).filter(_ -> state == KeyState.VALID);
    }

    @Override
    public boolean isRevoked(Statement statement) {
      return state == KeyState.REVOKED;
    }

    @Override
    public boolean isParty(String name) {
      return state != KeyState.PARTY_LEFT;
    }

    @Override
    public boolean areAllKeysKnown() {
      return state != KeyState.RECORD_UNAVAILABLE;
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
}
