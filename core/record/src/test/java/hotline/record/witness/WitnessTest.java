package hotline.record.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.record.disk.CrashDisk;
import hotline.record.disk.FileDisk;
import hotline.record.merkle.Hash;
import hotline.record.merkle.MemoryTree;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import hotline.record.merkle.TlogVectors;
import hotline.record.note.Checkpoint;
import hotline.record.note.Cosignature;
import hotline.record.note.Note;
import hotline.record.note.NoteSignature;
import hotline.record.note.NoteSigner;
import hotline.record.note.VerifierKey;
import hotline.record.signature.SigningKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class WitnessTest {
  private static final VerifierKey LOG_KEY =
      VerifierKey.parse(TlogVectors.verifierKeyText("log")).orThrow();
  private static final VerifierKey SECOND_LOG_KEY =
      VerifierKey.parse(TlogVectors.verifierKeyText("log2")).orThrow();
  private static final NoteSigner LOG_SIGNER =
      NoteSigner.log(LOG_KEY.name(), SigningKey.fromSeed(TlogVectors.keySeed("log")));
  private static final NoteSigner COSIGNER =
      NoteSigner.cosigner(
          TlogVectors.VECTORS_JSON.get("keys").get("w1").get("name").asString(),
          SigningKey.fromSeed(TlogVectors.keySeed("w1")));
  private static final long NOW_UNIX_SECONDS = 1_767_225_600L;
  private static final MemoryTree SAMPLE_TREE = TlogVectors.treeOfFirstEntries(400);

  @TempDir Path folder;

  private static List<VerifierKey> knownKeysForOrigin(String origin) {
    return List.of(LOG_KEY, SECOND_LOG_KEY).stream()
        .filter(key -> key.name().equals(origin))
        .toList();
  }

  private static Witness newWitness(WitnessStore store) {
    return new Witness(COSIGNER, WitnessTest::knownKeysForOrigin, store);
  }

  private static byte[] encodeRequest(long oldSize, long newSize) {
    return new AddCheckpointRequest(
            oldSize,
            MerkleProofs.consistency(SAMPLE_TREE, oldSize, newSize),
            signedCheckpointAt(newSize))
        .bytes();
  }

  private static Note signedCheckpointAt(long size) {
    return LOG_SIGNER.sign(
        new Checkpoint(LOG_KEY.name(), size, MerkleProofs.root(SAMPLE_TREE, size)));
  }

  @Test
  void sessionRepliesFollowTheSpecification() throws IOException {
    try (WitnessFiles files = WitnessFiles.open(FileDisk.create(folder))) {
      Witness witness = newWitness(files);
      for (JsonNode step :
          TlogVectors.VECTORS_JSON.get("witness_session").get("steps").valueStream().toList()) {
        byte[] body = TlogVectors.decodeBase64(step.get("request_body_b64"));
        WitnessReply reply = witness.addCheckpoint(body, NOW_UNIX_SECONDS);
        assertThat(reply.status())
            .as(step.get("step").asString())
            .isEqualTo(Integer.parseInt(step.get("spec_status").asString().substring(0, 3)));
        if (step.has("spec_body")) {
          assertThat(reply.body()).isEqualTo(step.get("spec_body").asString());
          assertThat(reply.contentType()).isEqualTo(step.get("spec_content_type").asString());
        }
        if (reply.status() == 200) {
          Note note = AddCheckpointRequest.parse(body).orThrow().note();
          assertThat(parseReplyAsLog(reply, note)).isInstanceOf(WitnessAnswer.Cosigned.class);
          assertThat(AddCheckpointRequest.parse(body).orThrow().bytes()).isEqualTo(body);
        }
      }
    }
    assertThat(folder.resolve(WitnessFiles.path(LOG_KEY.name()))).exists();
    assertThat(WitnessFiles.path(LOG_KEY.name()))
        .startsWith(
            TlogVectors.VECTORS_JSON.get("witness_session").get("origin_hash_hex").asString());
  }

  private static WitnessAnswer parseReplyAsLog(WitnessReply reply, Note note) {
    return WitnessAnswer.read(
        reply.status(), reply.contentType(), reply.bytes(), note, List.of(COSIGNER.verifierKey()));
  }

  @Test
  void cosignatureMatchesTestVector() throws IOException {
    JsonNode vector = TlogVectors.vectorsNamed("checkpoints").get(1);
    try (WitnessFiles files = WitnessFiles.open(FileDisk.create(folder))) {
      assertThat(newWitness(files).addCheckpoint(encodeRequest(0, 5), NOW_UNIX_SECONDS).body())
          .isEqualTo(vector.get("cosignature_v1").get("line").asString());
    }
  }

  /**
   * If its times could decrease, the witness would assert that a smaller tree was the largest it
   * had seen after it had already cosigned a larger one.
   */
  @Test
  void cosignatureTimesDoNotDecreaseWhenClockGoesBack() throws IOException {
    try (WitnessFiles files = WitnessFiles.open(FileDisk.create(folder))) {
      assertThat(cosignAndGetTimestamp(newWitness(files), 0, 5, NOW_UNIX_SECONDS))
          .isEqualTo(NOW_UNIX_SECONDS);
      assertThat(cosignAndGetTimestamp(newWitness(files), 5, 6, NOW_UNIX_SECONDS - 3_600))
          .isEqualTo(NOW_UNIX_SECONDS);
      assertThat(cosignAndGetTimestamp(newWitness(files), 6, 7, NOW_UNIX_SECONDS + 1))
          .isEqualTo(NOW_UNIX_SECONDS + 1);
    }
  }

  private static long cosignAndGetTimestamp(Witness witness, long from, long to, long clock)
      throws IOException {
    if (parseReplyAsLog(
            witness.addCheckpoint(encodeRequest(from, to), clock), signedCheckpointAt(to))
        instanceof WitnessAnswer.Cosigned(List<NoteSignature> lines)) {
      return Cosignature.parse(lines.getFirst()).orElseThrow().unixSeconds();
    }
    throw new AssertionError("not cosigned");
  }

  @Test
  void mediaTypeIgnoresCaseAndParameters() {
    byte[] size = "5\n".getBytes(StandardCharsets.US_ASCII);
    for (String type :
        List.of("text/x.tlog.size", "text/x.tlog.size; charset=utf-8", "Text/X.TLog.Size ;q=1")) {
      assertThat(
              WitnessAnswer.read(
                  409, type, size, signedCheckpointAt(6), List.of(COSIGNER.verifierKey())))
          .as(type)
          .isEqualTo(new WitnessAnswer.Behind(5));
    }
  }

  @Test
  void stateSurvivesRestart() throws IOException {
    try (WitnessFiles files = WitnessFiles.open(FileDisk.create(folder))) {
      assertThat(newWitness(files).addCheckpoint(encodeRequest(0, 5), NOW_UNIX_SECONDS).status())
          .isEqualTo(200);
    }
    try (WitnessFiles files = WitnessFiles.open(FileDisk.create(folder))) {
      Witness witness = newWitness(files);
      assertThat(
              parseReplyAsLog(
                  witness.addCheckpoint(encodeRequest(0, 6), NOW_UNIX_SECONDS),
                  signedCheckpointAt(6)))
          .isEqualTo(new WitnessAnswer.Behind(5));
      assertThat(witness.addCheckpoint(encodeRequest(5, 6), NOW_UNIX_SECONDS).status())
          .isEqualTo(200);
      assertThat(witness.state(LOG_KEY.name()).orElseThrow().checkpoint().size()).isEqualTo(6);
      assertThat(witness.state(LOG_KEY.name()).orElseThrow().note().signatures()).hasSize(2);
    }
  }

  @Test
  void damagedStateStopsTheWitness() throws IOException {
    try (WitnessFiles files = WitnessFiles.open(FileDisk.create(folder))) {
      assertThat(newWitness(files).addCheckpoint(encodeRequest(0, 5), NOW_UNIX_SECONDS).status())
          .isEqualTo(200);
      Path state = folder.resolve(WitnessFiles.path(LOG_KEY.name()));
      Files.write(state, Arrays.copyOf(Files.readAllBytes(state), 60));
      assertThatThrownBy(
              () -> newWitness(files).addCheckpoint(encodeRequest(0, 6), NOW_UNIX_SECONDS))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("damaged");
    }
  }

  @Test
  void superfluousOrMissingProofIsRejected() throws IOException {
    try (WitnessFiles files = WitnessFiles.open(FileDisk.create(folder))) {
      Witness witness = newWitness(files);
      Hash any = SAMPLE_TREE.node(0, 0);
      assertThat(submitAndGetStatus(witness, 0, List.of(any), signedCheckpointAt(5)))
          .isEqualTo(422);
      assertThat(submitAndGetStatus(witness, 0, List.of(), signedCheckpointAt(5))).isEqualTo(200);
      assertThat(submitAndGetStatus(witness, 5, List.of(any), signedCheckpointAt(5)))
          .isEqualTo(422);
      assertThat(submitAndGetStatus(witness, 5, List.of(), signedCheckpointAt(7))).isEqualTo(422);
      assertThat(submitAndGetStatus(witness, 4, List.of(), signedCheckpointAt(4))).isEqualTo(409);
      assertThat(
              submitAndGetStatus(
                  witness, 5, MerkleProofs.consistency(SAMPLE_TREE, 5, 7), signedCheckpointAt(7)))
          .isEqualTo(200);
    }
  }

  /** A signed checkpoint of size 0 with any root but the empty one is refused with status 422. */
  @Test
  void emptyTreeWithWrongRootIsRejected() throws IOException {
    String text = LOG_KEY.name() + "\n0\n" + SAMPLE_TREE.node(0, 0).base64() + "\n";
    Note forged = Note.of(text).with(LOG_SIGNER.sign(text));
    try (WitnessFiles files = WitnessFiles.open(FileDisk.create(folder))) {
      Witness witness = newWitness(files);
      assertThat(submitAndGetStatus(witness, 0, List.of(), forged)).isEqualTo(422);
      assertThat(submitAndGetStatus(witness, 0, List.of(), signedCheckpointAt(0))).isEqualTo(200);
      assertThat(submitAndGetStatus(witness, 0, List.of(), signedCheckpointAt(3))).isEqualTo(200);
    }
  }

  private static int submitAndGetStatus(Witness witness, long oldSize, List<Hash> proof, Note note)
      throws IOException {
    return witness
        .addCheckpoint(new AddCheckpointRequest(oldSize, proof, note).bytes(), NOW_UNIX_SECONDS)
        .status();
  }

  /** After the store is closed, another witness may be using the directory. */
  @Test
  void closedWitnessDoesNotCosign() throws IOException {
    WitnessFiles files = WitnessFiles.open(FileDisk.create(folder));
    files.close();
    assertThatThrownBy(() -> newWitness(files).addCheckpoint(encodeRequest(0, 5), NOW_UNIX_SECONDS))
        .hasMessageContaining("has stopped");
    assertThat(folder.resolve(WitnessFiles.path(LOG_KEY.name()))).doesNotExist();
  }

  /** Two threads submit conflicting histories concurrently, and exactly one is cosigned. */
  @Test
  void concurrentForksAreNotBothCosigned() throws Exception {
    MemoryTree fork = TlogVectors.treeOfFirstEntries(5);
    fork.append(Merkle.leaf(new byte[] {1}));
    Note other = LOG_SIGNER.sign(new Checkpoint(LOG_KEY.name(), 6, fork.root()));
    byte[] forked =
        new AddCheckpointRequest(5, MerkleProofs.consistency(fork, 5, 6), other).bytes();
    for (int round = 0; round < 20; round++) {
      try (WitnessFiles files =
          WitnessFiles.open(FileDisk.create(folder.resolve(String.valueOf(round))))) {
        Witness witness = newWitness(files);
        assertThat(witness.addCheckpoint(encodeRequest(0, 5), NOW_UNIX_SECONDS).status())
            .isEqualTo(200);
        List<Integer> statuses = Collections.synchronizedList(new ArrayList<>());
        List<Thread> threads = new ArrayList<>();
        for (byte[] body : List.of(encodeRequest(5, 6), forked)) {
          threads.add(
              Thread.ofPlatform()
                  .start(() -> {
                    try {
                      statuses.add(witness.addCheckpoint(body, NOW_UNIX_SECONDS).status());
                    } catch (IOException failed) {
                      statuses.add(500);
                    }
                  }));
        }
        for (Thread thread : threads) {
          thread.join();
        }
        assertThat(statuses).containsExactlyInAnyOrder(200, 409);
      }
    }
  }

  /** No crash may lose a state whose cosignature has already been returned. */
  @Test
  void cosignedStateSurvivesAnyCrash() throws IOException {
    assertThat(findLostStates(false)).isEmpty();
  }

  /** Verifies that the crash check detects a missing fsync. */
  @Test
  void crashCheckDetectsSkippedFsync() throws IOException {
    assertThat(findLostStates(true)).isNotEmpty();
  }

  private static List<String> findLostStates(boolean skipFsync) throws IOException {
    List<String> lostStates = new ArrayList<>();
    for (int steps = 0; ; steps++) {
      CrashDisk disk = new CrashDisk();
      disk.skipFileForce(skipFsync);
      disk.stopAfterWrites(steps);
      long cosignedSize = 0;
      boolean stopped = false;
      try (WitnessFiles files = WitnessFiles.open(disk)) {
        for (long size : new long[] {5, 9, 12}) {
          WitnessReply reply =
              newWitness(files).addCheckpoint(encodeRequest(cosignedSize, size), NOW_UNIX_SECONDS);
          assertThat(reply.status()).isEqualTo(200);
          cosignedSize = size;
        }
      } catch (CrashDisk.MachineStoppedException crash) {
        stopped = true;
      }
      for (long seed = 0; seed < 6; seed++) {
        CrashDisk after = disk.copyAfterCrash(seed);
        try (WitnessFiles files = WitnessFiles.open(after)) {
          long storedSize = files.load(LOG_KEY.name()).map(s -> s.checkpoint().size()).orElse(0L);
          if (storedSize < cosignedSize) {
            lostStates.add("step " + steps + ", seed " + seed + ": held " + storedSize);
          }
        } catch (IOException unreadable) {
          lostStates.add("step " + steps + ", seed " + seed + ": " + unreadable.getMessage());
        }
      }
      if (!stopped) {
        return lostStates;
      }
    }
  }

  @Test
  void replyParserRejectsMalformedBodies() {
    Note note = signedCheckpointAt(5);
    List<VerifierKey> keys = List.of(COSIGNER.verifierKey());
    String line = COSIGNER.cosign(note.text(), NOW_UNIX_SECONDS).line();
    String unknownCosigner =
        NoteSigner.cosigner("stranger", SigningKey.fromSeed(new byte[32]))
            .cosign(note.text(), NOW_UNIX_SECONDS)
            .line();
    assertThat(parsePlainTextReply(200, line + unknownCosigner, note, keys))
        .isInstanceOf(WitnessAnswer.Cosigned.class);
    String lineForOtherTree =
        COSIGNER.cosign(signedCheckpointAt(6).text(), NOW_UNIX_SECONDS).line();
    for (String body :
        List.of(
            "",
            "\n",
            unknownCosigner,
            lineForOtherTree,
            line + line,
            line + "\n" + line,
            "\n\n" + line)) {
      assertThat(parsePlainTextReply(200, body, note, keys))
          .isInstanceOf(WitnessAnswer.Malformed.class);
    }
    assertThat(parseConflictReply("5\n")).isEqualTo(new WitnessAnswer.Behind(5));
    for (String body : List.of("", "5", "05\n", "5\n\n", "-1\n", "9223372036854775808\n", "５\n")) {
      assertThat(parseConflictReply(body)).isInstanceOf(WitnessAnswer.Malformed.class);
    }
    assertThat(parsePlainTextReply(403, "no\u001b[2J\n", note, keys))
        .isEqualTo(new WitnessAnswer.Refused(403, "no [2J"));
  }

  private static WitnessAnswer parseConflictReply(String body) {
    return WitnessAnswer.read(
        409,
        WitnessReply.SIZE_TYPE,
        body.getBytes(StandardCharsets.UTF_8),
        signedCheckpointAt(5),
        List.of(COSIGNER.verifierKey()));
  }

  private static WitnessAnswer parsePlainTextReply(
      int status, String body, Note note, List<VerifierKey> keys) {
    return WitnessAnswer.read(
        status, "text/plain", body.getBytes(StandardCharsets.UTF_8), note, keys);
  }
}
