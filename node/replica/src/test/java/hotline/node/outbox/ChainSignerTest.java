package hotline.node.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.base.Micros;
import hotline.record.signature.SigningKey;
import hotline.record.statement.ChainHeads;
import hotline.record.statement.ChainRules;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Header;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the times that a node puts in its statements, and when it begins a new chain, after its
 * clock has been set back.
 */
@GateTest
class ChainSignerTest {
  private static final Instant START_TIME = Instant.parse("2026-11-22T19:00:00Z");

  private Instant now = START_TIME;

  @Test
  void largeClockCorrectionStartsNewChainButSmallOneDoesNot(@TempDir Path folder)
      throws IOException {
    try (Outbox outbox = Outbox.open(folder.resolve("outbox"))) {
      SecureRandom random = new SecureRandom();
      ChainSigner signer =
          new ChainSigner(
              LineId.of(new byte[LineId.BYTES]),
              "south",
              "a",
              Mode.LIVE,
              SigningKey.generate(random),
              outbox,
              () -> now,
              random,
              () -> new ChainBody.Begin(List.of(), Optional.empty()));
      Header ahead = signAt(signer, START_TIME.plusSeconds(86_400));

      now = START_TIME;
      assertThat(signer.nowUs())
          .as("the time that an officer signs")
          .isEqualTo(Micros.fromInstant(START_TIME));
      Header corrected = signAt(signer, START_TIME);
      Header slightlyBack = signAt(signer, START_TIME.minusSeconds(2));

      assertThat(corrected.timeUs()).isEqualTo(Micros.fromInstant(START_TIME));
      assertThat(corrected.chain()).isNotEqualTo(ahead.chain()).isEqualTo(slightlyBack.chain());
      for (int i = 0; i < 40; i++) {
        signAt(signer, START_TIME.plusSeconds(3_600));
        signAt(signer, START_TIME);
      }
      ChainHeads heads = new ChainHeads();
      for (Statement each : outbox.waitingStatements()) {
        assertThat(ChainRules.check(heads, each.claim())).isInstanceOf(ChainVerdict.Admitted.class);
        heads.admit(each.claim());
      }
      assertThat(heads.routine()).as("chains of an oscillating clock").hasSize(33);
    }
  }

  private Header signAt(ChainSigner signer, Instant signingTime) throws IOException {
    now = signingTime;
    return signer
        .submit(MessageBody.Message.withoutContent(Kind.TEXT), ChainSigner.SigningBasis.NONE)
        .header();
  }
}
