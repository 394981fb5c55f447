package hotline.line.key;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.RecordCheck;
import hotline.line.Verdict;
import hotline.line.body.Body;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.record.signature.PublicKey;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests random histories of key enrolment, revocation and misuse against a model. Whether a key may
 * sign depends only on its party's enrolled and revoked keys, which only that party's root key can
 * change.
 */
@GateTest
class KeyPropertiesTest {
  private static final List<String> PARTIES = List.of("north", "south");
  private static final int STEPS_PER_HISTORY = 60;

  /**
   * An independent model that predicts the outcome code of each use, enrolment and revocation of a
   * key.
   */
  private static final class KeyModel {
    private final Map<String, Set<String>> validKeysByParty = new HashMap<>();
    private final Map<String, Set<String>> knownKeysByParty = new HashMap<>();
    private final Map<String, Set<String>> revokedKeysByParty = new HashMap<>();

    KeyModel() {
      for (String party : PARTIES) {
        validKeysByParty.put(party, new HashSet<>(Set.of(party + "/one")));
        knownKeysByParty.put(party, new HashSet<>(Set.of(party + "/one")));
        revokedKeysByParty.put(party, new HashSet<>());
      }
    }

    private static Set<String> keysOf(Map<String, Set<String>> keysByParty, String party) {
      return Objects.requireNonNull(keysByParty.get(party));
    }

    String predictCodeForKeyUse(String party, String keyName) {
      if (keysOf(revokedKeysByParty, party).contains(keyName)) {
        return "key-revoked";
      }
      return keysOf(validKeysByParty, party).contains(keyName) ? "ok" : "unknown-key";
    }

    String enrolKeyAndPredictCode(String party, String keyName) {
      if (keysOf(revokedKeysByParty, party).contains(keyName)) {
        return "key-spent";
      }
      if (!keysOf(knownKeysByParty, party).add(keyName)) {
        return "key-known";
      }
      keysOf(validKeysByParty, party).add(keyName);
      return "ok";
    }

    String revokeKeyAndPredictCode(String party, String keyName) {
      if (!keysOf(revokedKeysByParty, party).add(keyName)) {
        return "key-spent";
      }
      keysOf(validKeysByParty, party).remove(keyName);
      return "ok";
    }
  }

  @Test
  void keyValidityMatchesModelForRandomHistories() {
    Seeds.scaledToSuite(8)
        .forEach(seed -> {
          KeyHistory history = new KeyHistory(Chance.of(seed));
          for (int i = 0; i < STEPS_PER_HISTORY; i++) {
            history.runRandomStep("seed %d, step %d".formatted(seed, i));
          }
          history.assertNonVoidEntriesVerify("seed " + seed);
        });
  }

  /**
   * Generates one random sequence of key operations, and applies each operation both to a test line
   * and to the model.
   */
  private static final class KeyHistory {
    private final KeyModel model = new KeyModel();
    private final TestLine line = TestLine.createWithParties(true, "north", "south");
    private final Chance chance;

    KeyHistory(Chance chance) {
      this.chance = chance;
    }

    void runRandomStep(String failureContext) {
      String party = chance.pick(PARTIES);
      String key = chance.pick(PARTIES) + "/" + chance.pick(List.of("one", "k1", "k2", "k3", "k4"));
      PublicKey publicKey = TestLine.publicKey(key);
      switch ((int) chance.between(0, 5)) {
        case 0 ->
            assertThat(
                    submitWithKey(
                        line.rootSigner(party),
                        party + "/root",
                        new KeyBody.Enrol("one", publicKey)))
                .as(failureContext)
                .isEqualTo(model.enrolKeyAndPredictCode(party, key));
        case 1 ->
            assertThat(
                    submitWithKey(
                        line.rootSigner(party), party + "/root", new KeyBody.Revoke(publicKey, "")))
                .as(failureContext)
                .isEqualTo(model.revokeKeyAndPredictCode(party, key));
        case 2 -> {
          // A revocation that is signed with a node key instead of the root key must be refused.
          String signingKeyName = party + "/" + chance.pick(List.of("one", "k1", "k2"));
          String expected = model.predictCodeForKeyUse(party, signingKeyName);
          assertThat(
                  submitWithKey(
                      line.nodeSigner(party), signingKeyName, new KeyBody.Revoke(publicKey, "")))
              .as(failureContext)
              .isEqualTo(expected.equals("ok") ? "keys-by-root" : expected);
        }
        case 3 -> {
          // A revocation in this party's name that is signed with another party's root key must be
          // rejected.
          String other = party.equals("north") ? "south" : "north";
          assertThat(
                  submitWithKey(
                      line.rootSigner(party), other + "/root", new KeyBody.Revoke(publicKey, "")))
              .as(failureContext)
              .isEqualTo("unknown-key");
        }
        default ->
            assertThat(
                    submitWithKey(
                        line.nodeSigner(party),
                        key,
                        MessageBody.Message.withoutContent(Kind.LINE_CHECK)))
                .as(failureContext)
                .isEqualTo(model.predictCodeForKeyUse(party, key));
      }
    }

    private String submitWithKey(TestSigner signer, String signingKeyName, Body body) {
      TestSigner.Draft draft = line.draft(signer, body);
      draft.signingKey = TestKeys.signingKey(signingKeyName);
      return line.submit(signer, draft).code();
    }

    /**
     * Asserts that the record passes verification once its void entries are removed. Void entries
     * have no effect, and an honest host would not have recorded them.
     */
    void assertNonVoidEntriesVerify(String failureContext) {
      List<byte[]> nonVoidEntries = new ArrayList<>();
      for (int i = 0; i < line.entries.size(); i++) {
        if (line.outcomes.get(i).verdict() != Verdict.VOID) {
          nonVoidEntries.add(line.entries.get(i));
        }
      }
      RecordCheck check = new RecordCheck(line.lineId(), line::merkleRootAt);
      nonVoidEntries.forEach(
          entry -> assertThat(check.checkNext(entry)).as(failureContext).isEmpty());
      for (String party : PARTIES) {
        assertThat(check.state().keys().revocations(party))
            .as(failureContext)
            .hasSameSizeAs(line.state.keys().revocations(party));
      }
    }
  }
}
