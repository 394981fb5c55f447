package hotline.node.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.TermsBody;
import hotline.node.base.StepThreads;
import hotline.node.peer.StatementBatch;
import hotline.record.merkle.Merkle;
import hotline.record.signature.SigningKey;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the real {@link OutboxSender} and {@link Outbox} against a simulated host. The host must
 * end up with exactly the signed statements, in order, and must refuse none of them. This must hold
 * even if calls are reordered, duplicated or lost, or the sender restarts.
 */
class PipelineTest {
  private static final Body STATEMENT_BODY = new TermsBody.Refuse(Merkle.EMPTY_ROOT, "no");
  private static final SigningKey SIGNING_KEY =
      SigningKey.fromSeed(new byte[SigningKey.SEED_BYTES]);

  @TempDir Path folder;

  @GateTest
  @Test
  void everyStatementIsOrderedOnceAndInOrderUnderFaults() throws IOException {
    List<ModelHost> hosts = new ArrayList<>();
    for (long seed : Suite.selectCases(Chance.seeds().boxed().toList(), 20, 200)) {
      hosts.add(runWithFaults(seed));
    }
    if (hosts.size() > 1) {
      assertThat(hosts).as("batches in a pipeline").anyMatch(host -> host.pipelinedBatchCount > 0);
      assertThat(hosts).as("overtaken batches").anyMatch(host -> host.outOfOrderBatchCount > 0);
    }
  }

  private ModelHost runWithFaults(long seed) throws IOException {
    Chance chance = Chance.of(seed);
    try (SenderFixture fixture = new SenderFixture(seed, chance)) {
      fixture.host.injectsFaults = true;
      fixture.host.inFlightByteBudget = chance.pick(List.of(100, 700, 2_000, Integer.MAX_VALUE));
      for (int step = 0; step < 60; step++) {
        fixture.signStatements((int) chance.between(0, 3));
        fixture.threads.advance(
            Duration.ofMillis(chance.between(0, chance.oneIn(10) ? 8_000 : 150)));
        if (chance.oneIn(30)) {
          fixture.restart();
        }
        fixture.host.deliverLateCalls();
      }
      fixture.host.injectsFaults = false;
      fixture.drainOutboxAndVerifyRecord();
      return fixture.host;
    }
  }

  @Test
  void severalBatchesAreInFlight() throws IOException {
    ModelHost host = runWithoutFaults(Integer.MAX_VALUE);
    assertThat(host.pipelinedBatchCount).isPositive();
    assertThat(host.maxConcurrentCalls).isEqualTo(StatementBatch.CALLS_IN_FLIGHT_MAX);
  }

  @Test
  void bytesInFlightStayWithinTheBudgetOfTheLink() throws IOException {
    ModelHost host = runWithoutFaults(2_000);
    assertThat(host.pipelinedBatchCount).isPositive();
    assertThat(host.maxConcurrentBytes).isBetween(1_500, 2_000);
  }

  private ModelHost runWithoutFaults(int inFlightByteBudget) throws IOException {
    try (SenderFixture fixture = new SenderFixture(0, Chance.of(0))) {
      fixture.host.inFlightByteBudget = inFlightByteBudget;
      for (int step = 0; step < 80; step++) {
        fixture.signStatements(1);
        fixture.threads.advance(Duration.ofMillis(step < 40 ? 60 : 20));
      }
      fixture.drainOutboxAndVerifyRecord();
      return fixture.host;
    }
  }

  /** A test fixture that connects the signer, outbox and sender of one node to a simulated host. */
  private final class SenderFixture implements AutoCloseable {
    private final long seed;
    private final StepThreads threads = new StepThreads(Instant.EPOCH);
    private final ModelHost host;
    private final List<Statement> signedStatements = new ArrayList<>();
    private final List<String> refusalCodes = new ArrayList<>();
    private Outbox outbox;
    private ChainSigner signer;
    private OutboxSender sender;

    SenderFixture(long seed, Chance chance) throws IOException {
      this.seed = seed;
      this.host = new ModelHost(threads, chance);
      start();
    }

    private void start() throws IOException {
      outbox = Outbox.open(folder.resolve("outbox-" + seed));
      signer =
          new ChainSigner(
              LineId.of(new byte[LineId.BYTES]),
              "south",
              "a",
              Mode.LIVE,
              SIGNING_KEY,
              outbox,
              threads,
              new SecureRandom(),
              () -> new ChainBody.Begin(List.of(), Optional.empty()));
      sender =
          new OutboxSender(
              outbox,
              host,
              _ -> false,
              host.delayingThreads(),
              (_, refusal) -> refusalCodes.add(refusal.code()));
      sender.start();
      signer.ensureBeginIsDurable();
      signedStatements.add(outbox.waitingStatements().getLast());
    }

    void restart() throws IOException {
      close();
      start();
    }

    void signStatements(int count) throws IOException {
      for (int i = 0; i < count; i++) {
        signedStatements.add(signer.submit(STATEMENT_BODY, ChainSigner.SigningBasis.NONE));
        sender.wake();
      }
      // A real node learns only after a delay that its statements are recorded, so the sender is
      // notified of just the first three quarters.
      host.recordedStatements.stream()
          .limit(host.recordedStatements.size() * 3L / 4)
          .forEach(each -> sender.onRecorded(each.id()));
    }

    void drainOutboxAndVerifyRecord() {
      for (int second = 0; second < 300 && outbox.size() > 0; second++) {
        threads.advance(Duration.ofSeconds(1));
        host.deliverLateCalls();
        host.recordedStatements.forEach(each -> sender.onRecorded(each.id()));
      }
      assertThat(refusalCodes).as("seed %d", seed).isEmpty();
      assertThat(host.recordedStatements).as("seed %d", seed).isEqualTo(signedStatements);
      assertThat(outbox.waitingStatements()).as("seed %d", seed).isEmpty();
    }

    @Override
    public void close() throws IOException {
      sender.close();
      outbox.close();
    }
  }
}
