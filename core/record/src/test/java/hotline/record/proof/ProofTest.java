package hotline.record.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.record.merkle.MerkleProofs;
import hotline.record.merkle.TlogVectors;
import hotline.record.note.Note;
import hotline.record.note.NoteSigner;
import hotline.record.note.Parsed;
import hotline.record.note.VerifierKey;
import hotline.record.signature.SigningKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class ProofTest {
  private static final String POLICY_FILE_TEXT =
      TlogVectors.VECTORS_JSON.get("policy_file").asString();
  private static final Policy SAMPLE_POLICY = Policy.parse(utf8Bytes(POLICY_FILE_TEXT)).orThrow();
  private static final String LOG_KEY_TEXT = TlogVectors.verifierKeyText("log");
  private static final String WITNESS_1_KEY_TEXT = TlogVectors.verifierKeyText("w1");
  private static final String WITNESS_2_KEY_TEXT = TlogVectors.verifierKeyText("w2");

  static List<JsonNode> proofVectors() {
    return TlogVectors.vectorsNamed("tlog_proofs");
  }

  private static byte[] utf8Bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @MethodSource("proofVectors")
  void proofVectorsRoundTripAndVerify(JsonNode vector) {
    byte[] file = utf8Bytes(vector.get("tlog_proof").asString());
    TlogProof proof = TlogProof.parse(file).orThrow();
    assertThat(proof.bytes()).isEqualTo(file);
    byte[] entry = utf8Bytes(vector.get("entry_utf8").asString());
    Policy.Approved approved = proof.verify(entry, SAMPLE_POLICY).orThrow();
    assertThat(approved.cosignatures()).containsOnlyKeys("w1", "w2");
    assertThat(approved.checkpoint().size()).isEqualTo(vector.get("size").asLong());
    assertThat(proof.index()).isEqualTo(vector.get("index").asLong());
    assertThat(proof.path())
        .isEqualTo(
            MerkleProofs.inclusion(
                TlogVectors.treeOfFirstEntries(300), proof.index(), vector.get("size").asLong()));
    assertThat(proof.verify(utf8Bytes("hotline test entry 4"), SAMPLE_POLICY))
        .isInstanceOfSatisfying(
            Parsed.Refused.class, r -> assertThat(r.code()).isEqualTo("proof.inclusion"));
  }

  @Test
  void modifiedOrTruncatedProofIsRejected() {
    JsonNode vector = proofVectors().getFirst();
    byte[] file = utf8Bytes(vector.get("tlog_proof").asString());
    byte[] entry = utf8Bytes(vector.get("entry_utf8").asString());
    for (int position = 0; position < file.length; position++) {
      byte[] changed = file.clone();
      changed[position] ^= 1;
      assertThat(
              TlogProof.parse(changed)
                  .then(proof -> proof.verify(entry, SAMPLE_POLICY))
                  .asOptional())
          .as("byte %d", position)
          .isEmpty();
      assertThat(
              TlogProof.parse(Arrays.copyOf(file, position))
                  .then(proof -> proof.verify(entry, SAMPLE_POLICY))
                  .asOptional())
          .as("cut to %d bytes", position)
          .isEmpty();
    }
  }

  @Test
  void extraDataRoundTripsAndDoesNotAffectVerification() {
    JsonNode vector = proofVectors().getFirst();
    TlogProof proof = TlogProof.parse(utf8Bytes(vector.get("tlog_proof").asString())).orThrow();
    TlogProof withExtra = proof.withExtra(utf8Bytes("anything"));
    assertThat(TlogProof.parse(withExtra.bytes()).orThrow()).isEqualTo(withExtra);
    assertThat(withExtra.extra()).contains("YW55dGhpbmc=");
    assertThat(
            withExtra
                .verify(utf8Bytes(vector.get("entry_utf8").asString()), SAMPLE_POLICY)
                .asOptional())
        .isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "index 3\n",
        "c2sp.org/tlog-proof@v2\nindex 3\n",
        "c2sp.org/tlog-proof@v1\n",
        "c2sp.org/tlog-proof@v1\nindex 03\n",
        "c2sp.org/tlog-proof@v1\nindex -1\n",
        "c2sp.org/tlog-proof@v1\nindex  3\n",
        "c2sp.org/tlog-proof@v1\nindex 3 \n",
        "c2sp.org/tlog-proof@v1\nindex 9223372036854775808\n",
        "c2sp.org/tlog-proof@v1\nindex 3\nextra YQ==\n",
        "c2sp.org/tlog-proof@v1\nextra \nindex 3\n",
        "c2sp.org/tlog-proof@v1\nextra YQ=\nindex 3\n",
        "c2sp.org/tlog-proof@v1\nextra YQ==\nextra YQ==\nindex 3\n",
        "c2sp.org/tlog-proof@v1\r\nindex 3\n",
        "c2sp.org/tlog-proof@v1\nindex 3\nAAAA\n",
      })
  void malformedProofsAreRejected(String head) {
    String file = proofVectors().getFirst().get("tlog_proof").asString();
    String note = file.substring(file.indexOf("\n\n") + 1);
    assertThat(TlogProof.parse(utf8Bytes(head + note)).asOptional()).isEmpty();
  }

  @Test
  void proofPathIsLimitedTo63Hashes() {
    String file = proofVectors().getFirst().get("tlog_proof").asString();
    String note = file.substring(file.indexOf("\n\n") + 1);
    String hash = TlogVectors.treeOfFirstEntries(1).root().base64() + "\n";
    String head = "c2sp.org/tlog-proof@v1\nindex 3\n";
    assertThat(TlogProof.parse(utf8Bytes(head + hash.repeat(63) + note)).asOptional()).isPresent();
    assertThat(TlogProof.parse(utf8Bytes(head + hash.repeat(64) + note)).asOptional()).isEmpty();
    assertThat(TlogProof.parse(utf8Bytes(head + hash.repeat(10_000) + note)).asOptional())
        .isEmpty();
  }

  @Test
  void policyFilesAreReadAndWritten() {
    assertThat(SAMPLE_POLICY).hasToString(POLICY_FILE_TEXT);
    String looselyFormatted =
        """
        # who must have seen it
        \tlog  %s https://log.example/
        witness A %s
          # one of two
        witness B\t%s https://b.example/ \n\n
        group pair any A B
        quorum pair
        """
            .formatted(LOG_KEY_TEXT, WITNESS_1_KEY_TEXT, WITNESS_2_KEY_TEXT);
    Policy read = Policy.parse(utf8Bytes(looselyFormatted)).orThrow();
    assertThat(Policy.parse(read.bytes()).orThrow()).isEqualTo(read);
    assertThat(read.logs().getFirst().url()).contains("https://log.example/");
    assertThat(read.groups()).containsExactly(new Policy.Group("pair", 1, List.of("A", "B")));
    Map<String, VerifierKey> witnesses = new LinkedHashMap<>();
    witnesses.put("w1", VerifierKey.parse(WITNESS_1_KEY_TEXT).orThrow());
    witnesses.put("w2", VerifierKey.parse(WITNESS_2_KEY_TEXT).orThrow());
    assertThat(Policy.of(VerifierKey.parse(LOG_KEY_TEXT).orThrow(), witnesses, 2).bytes())
        .isEqualTo(utf8Bytes(POLICY_FILE_TEXT.replace(" q", " quorum")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "quorum",
        "quorum x",
        "quorum none\nquorum none",
        "quorum none none",
        "log",
        "log LOG u v\nquorum none",
        "log LOG\nlog LOG\nquorum none",
        "log W1\nquorum none",
        "log LOG+\nquorum none",
        "witness a LOG\nquorum a",
        "witness a W1\nwitness a W2\nquorum a",
        "witness a W1\nwitness b W1\nquorum a",
        "witness none W1\nquorum none",
        "quorum a\nwitness a W1",
        "group g 1 a\nwitness a W1\nquorum g",
        "witness a W1\ngroup a 1 a\nquorum a",
        "witness a W1\ngroup g 0 a\nquorum g",
        "witness a W1\ngroup g 2 a\nquorum g",
        "witness a W1\ngroup g 01 a\nquorum g",
        "witness a W1\ngroup g some a\nquorum g",
        "witness a W1\ngroup g all\nquorum g",
        "witness a W1\ngroup g any a a\nquorum g",
        "witness a W1\nwitness b W2\ngroup g any a b\ngroup h any a g\nquorum h",
        "witness a W1\ngroup g any a none\nquorum g",
        "witness a W1\ngroup g any g\nquorum g",
        "witness a W1\ngroup g any a\nwitness g W2\nquorum g",
        "quorum none\u0000",
        "quorum none\r",
        "quorum none\u007f",
        "Quorum none",
        "tree x\nquorum none"
      })
  void malformedPoliciesAreRejected(String lines) {
    String file =
        lines
            .replaceAll("LOG\\b", quoteForReplacement(LOG_KEY_TEXT))
            .replaceAll("W1\\b", quoteForReplacement(WITNESS_1_KEY_TEXT))
            .replaceAll("W2\\b", quoteForReplacement(WITNESS_2_KEY_TEXT));
    assertThat(Policy.parse(utf8Bytes(file + "\n")).asOptional()).isEmpty();
  }

  private static String quoteForReplacement(String vkey) {
    return Matcher.quoteReplacement(vkey);
  }

  @Test
  void truncatedOversizedOrNonUtf8PolicyIsRejected() {
    assertThat(Policy.parse(utf8Bytes(POLICY_FILE_TEXT.stripTrailing())).asOptional()).isEmpty();
    assertThat(Policy.parse(new byte[] {(byte) 0xff, '\n'}).asOptional()).isEmpty();
    assertThat(Policy.parse(utf8Bytes("#".repeat(300_000) + "\nquorum none\n")).asOptional())
        .isEmpty();
    assertThat(Policy.parse(utf8Bytes("# only\nquorum none\n")).asOptional()).isPresent();
  }

  /** Checks a nested quorum against its definition, for every subset of the witnesses. */
  @Test
  void nestedQuorumIsEvaluatedCorrectly() {
    List<Policy.Group> groups =
        List.of(
            new Policy.Group("xs", 2, List.of("x1", "x2", "x3")),
            new Policy.Group("ys", 1, List.of("y1", "y2")),
            new Policy.Group("all", 2, List.of("xs", "ys")));
    List<String> names = List.of("x1", "x2", "x3", "y1", "y2", "z");
    List<Policy.Witness> witnesses = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      byte[] seed = new byte[32];
      seed[0] = (byte) i;
      witnesses.add(
          new Policy.Witness(
              names.get(i),
              NoteSigner.cosigner("w", SigningKey.fromSeed(seed)).verifierKey(),
              Optional.empty()));
    }
    Policy policy = new Policy(List.of(), witnesses, groups, "all");
    for (int mask = 0; mask < 1 << names.size(); mask++) {
      Set<String> cosigned = new HashSet<>();
      int xs = 0;
      int ys = 0;
      for (int i = 0; i < names.size(); i++) {
        if (((mask >> i) & 1) == 1) {
          cosigned.add(names.get(i));
          xs += i < 3 ? 1 : 0;
          ys += i == 3 || i == 4 ? 1 : 0;
        }
      }
      assertThat(policy.isMet(cosigned)).isEqualTo(xs >= 2 && ys >= 1);
    }
    assertThat(policy.isMet(Set.of("xs", "ys", "all")))
        .as("group names do not count as cosigners")
        .isFalse();
    assertThatThrownBy(() -> new Policy(List.of(), witnesses, groups, "nobody"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void verificationFailsOnMissingOrDuplicateSignatures() {
    String file = proofVectors().getFirst().get("tlog_proof").asString();
    TlogProof proof = TlogProof.parse(utf8Bytes(file)).orThrow();
    byte[] entry = utf8Bytes(proofVectors().getFirst().get("entry_utf8").asString());
    Note note = proof.note();
    Note one = new Note(note.text(), note.signatures().subList(0, 2));
    assertThat(
            refusalCodeOrGood(
                TlogProof.of(proof.index(), proof.path(), one).verify(entry, SAMPLE_POLICY)))
        .isEqualTo("policy.quorum");
    Note noLog = new Note(note.text(), note.signatures().subList(1, 3));
    assertThat(
            refusalCodeOrGood(
                TlogProof.of(proof.index(), proof.path(), noLog).verify(entry, SAMPLE_POLICY)))
        .isEqualTo("policy.log");
    Note twice = note.with(note.signatures().getLast());
    assertThat(
            refusalCodeOrGood(
                TlogProof.of(proof.index(), proof.path(), twice).verify(entry, SAMPLE_POLICY)))
        .isEqualTo("note.duplicate");
    Policy any =
        Policy.parse(utf8Bytes(POLICY_FILE_TEXT.replace("group q 2", "group q any"))).orThrow();
    assertThat(TlogProof.of(proof.index(), proof.path(), one).verify(entry, any).asOptional())
        .isPresent();
  }

  private static String refusalCodeOrGood(Parsed<Policy.Approved> verdict) {
    return verdict instanceof Parsed.Refused<Policy.Approved> refused ? refused.code() : "good";
  }
}
