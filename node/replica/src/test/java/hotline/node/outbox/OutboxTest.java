package hotline.node.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.TermsBody;
import hotline.node.base.StepThreads;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.Submitter;
import hotline.record.merkle.Merkle;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutboxTest {
  private static final Body STATEMENT_BODY = new TermsBody.Refuse(Merkle.EMPTY_ROOT, "no");

  @TempDir Path folder;
  private final SecureRandom random = new SecureRandom();
  private PartyKeys keys;
  private Path outboxFile;

  @BeforeEach
  void setUp() throws IOException {
    keys = PartyKeys.openOrGenerate(folder.resolve("keys"), random);
    outboxFile = folder.resolve("outbox");
  }

  private ChainSigner newSigner(Outbox outbox) {
    return new ChainSigner(
        LineId.of(new byte[LineId.BYTES]),
        "north",
        "a",
        Mode.LIVE,
        keys.node(),
        outbox,
        InstantSource.system(),
        random,
        () -> new ChainBody.Begin(List.of(), Optional.empty()));
  }

  private static StatementId signStatement(ChainSigner signer) throws IOException {
    return signer.submit(STATEMENT_BODY, ChainSigner.SigningBasis.NONE).id();
  }

  private static List<StatementId> statementIdsInSendingOrder(Outbox outbox) throws IOException {
    List<StatementId> order = new ArrayList<>();
    Optional<Statement> next =
        outbox.awaitOldestDurableStatements(each -> !order.contains(each.id()), 1).stream()
            .findFirst();
    while (next.isPresent()) {
      order.add(next.get().id());
      next =
          outbox.awaitOldestDurableStatements(each -> !order.contains(each.id()), 1).stream()
              .findFirst();
    }
    return order;
  }

  @Test
  void withdrawalTakesPlaceOfStatementInSendingOrderAndSurvivesRestart() throws IOException {
    StatementId withdraw;
    List<StatementId> expected;
    try (Outbox outbox = Outbox.open(outboxFile)) {
      ChainSigner signer = newSigner(outbox);
      StatementId first = signStatement(signer);
      StatementId withdrawn = signStatement(signer);
      StatementId last = signStatement(signer);
      Statement replacement = Objects.requireNonNull(signer.withdraw(withdrawn));
      withdraw = replacement.id();
      assertThat(replacement.header().kind()).isEqualTo(Kind.WITHDRAW.code());
      assertThat(replacement.header().sequence()).isEqualTo(2);
      assertThat(signer.withdraw(withdrawn)).as("already withdrawn").isNull();
      List<StatementId> order = statementIdsInSendingOrder(outbox);
      assertThat(order.subList(1, 4)).containsExactly(first, withdraw, last);
      expected = order;
    }
    try (Outbox outbox = Outbox.open(outboxFile)) {
      assertThat(statementIdsInSendingOrder(outbox)).isEqualTo(expected);
      assertThat(outbox.removeFinishedStatement(withdraw)).isTrue();
      assertThat(outbox.removeFinishedStatement(withdraw)).isFalse();
      // The removal of a settled statement is not synced to disk at once. Signing another statement
      // syncs the file, which makes the removal durable.
      StatementId _ = signStatement(newSigner(outbox));
    }
    try (Outbox outbox = Outbox.open(outboxFile)) {
      assertThat(statementIdsInSendingOrder(outbox)).hasSize(3 + 2).doesNotContain(withdraw);
      assertThat(newSigner(outbox).withdraw(expected.getFirst()))
          .as("a statement of another chain")
          .isNull();
    }
  }

  @Test
  void senderRemovesRecordedStatementFromOutboxEvenIfNotificationWasMissed() throws IOException {
    StepThreads threads = new StepThreads(Instant.EPOCH);
    try (Outbox outbox = Outbox.open(outboxFile)) {
      ChainSigner signer = newSigner(outbox);
      StatementId recorded = signStatement(signer);
      StatementId onlyPromised = signStatement(signer);
      Submitter host = _ -> new Submitter.SubmissionResult.Ordered(1);
      try (OutboxSender sender =
          new OutboxSender(outbox, host, recorded::equals, threads, (_, _) -> {})) {
        sender.start();
        threads.advance(Duration.ofSeconds(1));
        assertThat(statementIdsInSendingOrder(outbox))
            .as("still waiting for the announcement")
            .contains(recorded);
        threads.advance(Duration.ofMinutes(1));
        assertThat(statementIdsInSendingOrder(outbox))
            .contains(onlyPromised)
            .doesNotContain(recorded);
      }
    }
  }

  /**
   * Checks that compaction removes the statements that no longer wait to be recorded from the
   * outbox file. Otherwise the file would eventually be too large to read at startup.
   */
  @GateTest
  @Test
  void compactionRemovesSettledStatements() throws IOException {
    try (Outbox outbox = Outbox.open(outboxFile)) {
      ChainSigner signer = newSigner(outbox);
      StatementId pending = signStatement(signer);
      Body largeBody = new TermsBody.Refuse(Merkle.EMPTY_ROOT, "no".repeat(1_000));
      Statement settled = signer.submit(largeBody, ChainSigner.SigningBasis.NONE);
      while (Files.size(outboxFile) < 65 << 20) {
        for (int i = 0; i < 5_000; i++) {
          var _ = outbox.put(settled, null);
        }
        outbox.awaitDurable(outbox.put(settled, null).orElseThrow());
        assertThat(outbox.removeFinishedStatement(settled.id())).isTrue();
      }
      outbox.compactIfNeeded();
      assertThat(Files.size(outboxFile)).isLessThan(1 << 20);
      assertThat(statementIdsInSendingOrder(outbox)).hasSize(2).contains(pending);
    }
  }

  @GateTest
  @Test
  void truncationAtAnyByteLeavesEitherTheStatementOrItsWithdrawal() throws IOException {
    StatementId withdrawn;
    StatementId withdraw;
    long before;
    try (Outbox outbox = Outbox.open(outboxFile)) {
      ChainSigner signer = newSigner(outbox);
      withdrawn = signStatement(signer);
      before = Files.size(outboxFile);
      withdraw = Objects.requireNonNull(signer.withdraw(withdrawn)).id();
    }
    byte[] bytes = Files.readAllBytes(outboxFile);
    for (int cut = (int) before; cut <= bytes.length; cut++) {
      Files.write(outboxFile, Arrays.copyOf(bytes, cut));
      try (Outbox outbox = Outbox.open(outboxFile)) {
        assertThat(statementIdsInSendingOrder(outbox).getLast())
            .isEqualTo(cut == bytes.length ? withdraw : withdrawn);
      }
    }
  }
}
