package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.RulesVersion;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.WatchBody;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestLine;
import hotline.line.key.KeyRules;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests three properties that must hold after any number of statements and node restarts: a party
 * can still revoke each of its keys, a restarted node can send a STOP, and no statement is recorded
 * twice.
 */
@GateTest
class CapacityPropertiesTest {
  private static final int STEPS_PER_HISTORY = 2_000;

  @Test
  void revocationsAndStopsStillWorkAndNothingIsRecordedTwiceAfterManyRestarts() {
    Seeds.scaledToSuite(1).forEach(seed -> new KeyHistory(seed).run());
  }

  /**
   * Generates and checks one random sequence of key changes and node restarts of the party North.
   */
  private static final class KeyHistory {
    private final TestLine line = TestLine.createWithRules(RulesVersion.TWO);
    private final List<PublicKey> revocableKeys = new ArrayList<>();
    private final String assertionDescription;
    private final long seed;
    private final Chance chance;
    private int nextUniqueNumber;

    KeyHistory(long seed) {
      this.seed = seed;
      this.assertionDescription = "seed " + seed;
      this.chance = Chance.of(seed);
    }

    void run() {
      for (int i = 0; i < KeyRules.KEY_STATEMENTS_PER_PARTY_MAX; i++) {
        submitAsRoot(new KeyBody.Revoke(newKey(), "never ours"));
      }
      for (int i = 0; i < STEPS_PER_HISTORY; i++) {
        runRandomStep();
      }
      restartNode();
      assertThat(line.submit("north", MessageBody.Message.withoutContent(Kind.STOP)).code())
          .as(assertionDescription)
          .isEqualTo("ok");
      assertResubmittedStatementsAreReportedAsDuplicates();
      revocableKeys.add(TestLine.publicKey("north/one"));
      revocableKeys.forEach(key ->
          assertThat(submitAsRoot(new KeyBody.Revoke(key, "")))
              .as(assertionDescription)
              .isEqualTo("ok"));
    }

    private void runRandomStep() {
      switch ((int) chance.between(0, 6)) {
        case 0 -> restartNode();
        case 1 -> line.submit("north", MessageBody.Message.withoutContent(Kind.WARNING));
        case 2 -> line.submit("north", new WatchBody.Take("duty", "Anna"));
        case 3 -> submitAsRoot(new KeyBody.Revoke(newKey(), "never ours"));
        case 4 -> enrolKey(new KeyBody.Enrol("one", newKey()));
        case 5 -> enrolKey(new KeyBody.EnrolOfficer("Anna", newKey()));
        default -> {
          if (!revocableKeys.isEmpty()) {
            PublicKey key = revocableKeys.remove((int) chance.between(0, revocableKeys.size() - 1));
            assertThat(submitAsRoot(new KeyBody.Revoke(key, "")))
                .as(assertionDescription)
                .isEqualTo("ok");
          }
        }
      }
    }

    private void restartNode() {
      line.nodeSigner("north").startNewIncarnation(1_000_000 + nextUniqueNumber++);
      line.submitAccepted("north", TestLine.beginChainBody());
    }

    private PublicKey newKey() {
      return TestLine.publicKey("key" + nextUniqueNumber++);
    }

    private void enrolKey(KeyBody body) {
      if (submitAsRoot(body).equals("ok")) {
        revocableKeys.add(body.key());
      }
    }

    /**
     * Signs a key statement with North's root key, submits it in a new chain, and returns the code
     * of its outcome.
     */
    private String submitAsRoot(KeyBody body) {
      line.rootSigner("north").startNewIncarnation(1_000_000 + nextUniqueNumber++);
      return line.submit(line.rootSigner("north"), body).code();
    }

    private void assertResubmittedStatementsAreReportedAsDuplicates() {
      List<byte[]> recorded = new ArrayList<>(line.entries);
      Collections.shuffle(recorded, new Random(seed));
      for (byte[] entry : recorded) {
        assertThat(line.appendEntry((Statement) Statements.parse(entry)).code())
            .as(assertionDescription)
            .isEqualTo("duplicate");
      }
    }
  }
}
