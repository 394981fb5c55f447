package hotline.line.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.InclusionPromise;
import hotline.line.disclosure.Nonce;
import hotline.line.evidence.accusation.Accusation;
import hotline.line.evidence.accusation.AccusationCheck;
import hotline.line.evidence.accusation.Violation;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.NoteSigner;
import hotline.record.proof.TlogProof;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests which accusations against a party are accepted as proof of a violation. The test builds its
 * Merkle trees and proofs independently of the main code, from the recursive definitions in section
 * 2.1 of RFC 6962.
 */
@GateTest
class AccusationTest {
  private static final byte[] MALFORMED_ENTRY = {1, 2, 3};

  private final TestLine line = TestLine.createWithParties(true, "north", "south");
  private final NoteSigner recordSigner =
      NoteSigner.log(line.genesis.recordLogOrigin(), TestKeys.signingKey("north/log"));
  private final NoteSigner outcomeSigner =
      NoteSigner.log(line.genesis.outcomeLogOrigin(), TestKeys.signingKey("north/outcomes"));

  private List<byte[]> genuineRecordEntries() {
    return new ArrayList<>(line.entries);
  }

  private List<byte[]> rewrittenRecordEntries() {
    List<byte[]> all = genuineRecordEntries();
    all.set(3, MALFORMED_ENTRY);
    return all;
  }

  private static Hash merkleRoot(List<byte[]> leaves) {
    if (leaves.size() <= 1) {
      return leaves.isEmpty() ? Merkle.EMPTY_ROOT : Merkle.leaf(leaves.getFirst());
    }
    int splitIndex = Integer.highestOneBit(leaves.size() - 1);
    return Merkle.node(
        merkleRoot(leaves.subList(0, splitIndex)),
        merkleRoot(leaves.subList(splitIndex, leaves.size())));
  }

  private static List<Hash> inclusionPath(int index, List<byte[]> leaves) {
    if (leaves.size() == 1) {
      return new ArrayList<>();
    }
    int splitIndex = Integer.highestOneBit(leaves.size() - 1);
    List<byte[]> left = leaves.subList(0, splitIndex);
    List<byte[]> right = leaves.subList(splitIndex, leaves.size());
    List<Hash> path =
        index < splitIndex ? inclusionPath(index, left) : inclusionPath(index - splitIndex, right);
    path.add(merkleRoot(index < splitIndex ? right : left));
    return path;
  }

  private static List<Hash> consistencyPath(
      int earlierTreeSize, List<byte[]> leaves, boolean isCompleteSubtree) {
    if (earlierTreeSize == leaves.size()) {
      return new ArrayList<>(isCompleteSubtree ? List.of() : List.of(merkleRoot(leaves)));
    }
    int splitIndex = Integer.highestOneBit(leaves.size() - 1);
    List<byte[]> left = leaves.subList(0, splitIndex);
    List<byte[]> right = leaves.subList(splitIndex, leaves.size());
    List<Hash> path =
        earlierTreeSize <= splitIndex
            ? consistencyPath(earlierTreeSize, left, isCompleteSubtree)
            : consistencyPath(earlierTreeSize - splitIndex, right, false);
    path.add(merkleRoot(earlierTreeSize <= splitIndex ? right : left));
    return path;
  }

  private byte[] signedCheckpointBytes(List<byte[]> leaves) {
    return signedCheckpoint(leaves).bytes();
  }

  private Note signedCheckpoint(List<byte[]> leaves) {
    return recordSigner.sign(
        new Checkpoint(line.genesis.recordLogOrigin(), leaves.size(), merkleRoot(leaves)));
  }

  private byte[] inclusionProofBytes(int index, List<byte[]> leaves) {
    return TlogProof.of(index, inclusionPath(index, leaves), signedCheckpoint(leaves)).bytes();
  }

  private Accusation createAccusation(Violation violation, Map<String, byte[]> evidenceParts) {
    return new Accusation(
        line.lineId(),
        violation,
        violation == Violation.DOUBLE_USED ? "south" : "north",
        evidenceParts);
  }

  private AccusationCheck.Judgement checkAccusation(Accusation accusation) {
    return new AccusationCheck(
            line.genesis, line.terms(), size -> Optional.of(Merkle.plain(new byte[] {(byte) size})))
        .verify(accusation);
  }

  /**
   * Asserts that the accusation proves a violation, and that it no longer does so if one bit is
   * flipped in any byte of its encoded form.
   */
  private void assertProved(Accusation accusation, String expectedText) {
    assertThat(checkAccusation(accusation).proved()).get().asString().contains(expectedText);
    byte[] file = accusation.encode();
    for (int i = 0; i < file.length; i++) {
      byte[] changed = file.clone();
      changed[i] ^= (byte) (1 << (i % 8));
      if (Accusation.decode(changed) instanceof Decoded.Value<Accusation>(Accusation read)) {
        assertThat(checkAccusation(read).proved()).as("with byte %d changed", i).isEmpty();
      }
    }
  }

  private void assertNotProved(Accusation accusation, String expectedFault) {
    assertThat(checkAccusation(accusation).proved()).isEmpty();
    assertThat(checkAccusation(accusation).fault()).get().asString().contains(expectedFault);
  }

  @Test
  void twoDifferentCheckpointsOfSameSizeProveForkedRecord() {
    assertProved(
        createAccusation(
            Violation.TWO_HISTORIES,
            Map.of(
                "held",
                signedCheckpointBytes(genuineRecordEntries()),
                "shown",
                signedCheckpointBytes(rewrittenRecordEntries()))),
        "north has signed two trees of " + line.entries.size());
    assertNotProved(
        createAccusation(
            Violation.TWO_HISTORIES,
            Map.of(
                "held",
                signedCheckpointBytes(genuineRecordEntries()),
                "shown",
                signedCheckpointBytes(genuineRecordEntries()))),
        "the same tree");
  }

  private Accusation twoHistoriesAccusation(List<byte[]> heldEntries, List<byte[]> shownEntries) {
    List<byte[]> small = heldEntries.size() < shownEntries.size() ? heldEntries : shownEntries;
    List<byte[]> large = heldEntries.size() < shownEntries.size() ? shownEntries : heldEntries;
    ByteArrayOutputStream path = new ByteArrayOutputStream();
    consistencyPath(small.size(), large, true).forEach(hash -> path.writeBytes(hash.bytes()));
    return createAccusation(
        Violation.TWO_HISTORIES,
        Map.of(
            "held",
            signedCheckpointBytes(heldEntries),
            "shown",
            signedCheckpointBytes(shownEntries),
            "root",
            merkleRoot(large.subList(0, small.size())).bytes(),
            "path",
            path.toByteArray()));
  }

  /**
   * Checks that two signed checkpoints of different sizes prove that the host has two versions of
   * the record, if the larger does not extend the smaller. Every pair of sizes is tried, with the
   * checkpoints in either order.
   */
  @Test
  void inconsistentCheckpointsOfDifferentSizesProveForkedRecord() {
    List<byte[]> other = rewrittenRecordEntries();
    List<byte[]> honest = genuineRecordEntries();
    for (int small = 4; small < honest.size(); small++) {
      for (int large = small + 1; large <= honest.size(); large++) {
        List<byte[]> held = honest.subList(0, small);
        assertThat(checkAccusation(twoHistoriesAccusation(held, other.subList(0, large))).proved())
            .isPresent();
        assertThat(checkAccusation(twoHistoriesAccusation(other.subList(0, large), held)).proved())
            .isPresent();
        assertNotProved(twoHistoriesAccusation(held, honest.subList(0, large)), "continues");
      }
    }
    assertProved(twoHistoriesAccusation(honest.subList(0, 5), other), "does not begin with the 5");
  }

  private byte[] signedPromiseDocument(int index, byte[] entry, String keyName) {
    Document.Header header =
        new Document.Header(
            line.lineId(),
            "north",
            "one",
            "south",
            DocumentType.PROMISE,
            Nonce.of(new byte[Nonce.LENGTH_BYTES]),
            1);
    InclusionPromise promise = new InclusionPromise(1, index, Merkle.leaf(entry), 1);
    return Document.sign(TestKeys.signingKey(keyName), header, promise.toPayload()).bytes();
  }

  @Test
  void differentEntryAtPromisedIndexProvesBrokenPromise() {
    List<byte[]> all = genuineRecordEntries();
    Map<String, byte[]> entryParts =
        Map.of("entry", all.get(4), "proof", inclusionProofBytes(4, all));
    assertProved(
        createAccusation(
            Violation.BROKEN_PROMISE,
            withEvidencePart(
                entryParts, "promise", signedPromiseDocument(4, MALFORMED_ENTRY, "north/log"))),
        "promised index 4");
    assertNotProved(
        createAccusation(
            Violation.BROKEN_PROMISE,
            withEvidencePart(
                entryParts, "promise", signedPromiseDocument(4, all.get(4), "north/log"))),
        "the host kept its promise");
    assertNotProved(
        createAccusation(
            Violation.BROKEN_PROMISE,
            withEvidencePart(
                entryParts, "promise", signedPromiseDocument(5, MALFORMED_ENTRY, "north/log"))),
        "not at the index that the host promised");
    assertNotProved(
        createAccusation(
            Violation.BROKEN_PROMISE,
            withEvidencePart(
                entryParts, "promise", signedPromiseDocument(4, MALFORMED_ENTRY, "south/log"))),
        "not signed by north");
  }

  private static Map<String, byte[]> withEvidencePart(
      Map<String, byte[]> evidenceParts, String name, byte[] part) {
    Map<String, byte[]> all = new TreeMap<>(evidenceParts);
    all.put(name, part);
    return all;
  }

  private Accusation forgedEntryAccusation(byte[] entry) {
    List<byte[]> all = genuineRecordEntries();
    all.add(entry);
    int index = all.size() - 1;
    return createAccusation(
        Violation.FORGED_ENTRY, Map.of("entry", entry, "proof", inclusionProofBytes(index, all)));
  }

  private Accusation brokenChainAccusation(int earlierIndex, byte[] entry) {
    List<byte[]> all = genuineRecordEntries();
    all.add(entry);
    int index = all.size() - 1;
    return createAccusation(
        Violation.FORGED_ENTRY,
        Map.of(
            "entry",
            entry,
            "proof",
            inclusionProofBytes(index, all),
            "before",
            all.get(earlierIndex),
            "before-proof",
            inclusionProofBytes(earlierIndex, all)));
  }

  private TestSigner.Draft draftTextMessage() {
    return line.draft(line.nodeSigner("south"), MessageBody.Message.withoutContent(Kind.TEXT));
  }

  @Test
  void entryThatIsMalformedBadlySignedOrFromAnotherLineProvesForgery() {
    assertProved(forgedEntryAccusation(MALFORMED_ENTRY), "not a valid statement");
    byte[] corrupted = draftTextMessage().sign().bytes();
    corrupted[corrupted.length - 1] ^= 1;
    assertProved(forgedEntryAccusation(corrupted), "not signed by south");
    TestSigner.Draft otherLineDraft = draftTextMessage();
    otherLineDraft.lineId = TestLine.createUnfounded(true, "east", "west").lineId();
    assertProved(forgedEntryAccusation(otherLineDraft.sign().bytes()), "belongs to another line");
    assertNotProved(forgedEntryAccusation(draftTextMessage().sign().bytes()), "correctly signed");
    TestSigner.Draft wrongKeyDraft = draftTextMessage();
    wrongKeyDraft.signingKey = TestKeys.signingKey("stranger");
    assertNotProved(forgedEntryAccusation(wrongKeyDraft.sign().bytes()), "no such key");
  }

  @Test
  void entryThatBreaksItsChainProvesForgery() {
    int last = line.entries.size() - 1;
    assertThat(line.entries.get(last)).isNotEmpty();
    assertProved(
        brokenChainAccusation(last, line.entries.get(last)), "already recorded at index " + last);
    TestSigner.Draft reusedSequence = draftTextMessage();
    reusedSequence.sequence--;
    reusedSequence.predecessorId = StatementId.of(new byte[32]);
    assertProved(
        brokenChainAccusation(last, reusedSequence.sign().bytes()),
        "the same sequence number as entry " + last);
    TestSigner.Draft unlinked = draftTextMessage();
    unlinked.predecessorId = StatementId.of(new byte[32]);
    assertProved(brokenChainAccusation(last, unlinked.sign().bytes()), "does not link");
    assertProved(
        brokenChainAccusation(last, draftTextMessage().withTime(1).sign().bytes()),
        "signed earlier");
    assertNotProved(
        brokenChainAccusation(last, draftTextMessage().sign().bytes()), "correctly chained");
    assertNotProved(
        brokenChainAccusation(0, draftTextMessage().sign().bytes()), "different chains");
  }

  @Test
  void twoStatementsWithSameSequenceNumberProveReuseOfThatNumber() {
    Statement first = draftTextMessage().sign();
    Statement second = draftTextMessage().sign();
    assertProved(
        createAccusation(
            Violation.DOUBLE_USED, Map.of("first", first.bytes(), "second", second.bytes())),
        "south/one has signed two statements with number 1");
    assertNotProved(
        createAccusation(
            Violation.DOUBLE_USED, Map.of("first", first.bytes(), "second", first.bytes())),
        "identical");
    Statement withdraw =
        line.draft(line.nodeSigner("south"), new ChainBody.Withdraw(first.id())).sign();
    assertNotProved(
        createAccusation(
            Violation.DOUBLE_USED, Map.of("first", first.bytes(), "second", withdraw.bytes())),
        "there is no violation");
    TestSigner.Draft wrongKeyDraft = draftTextMessage();
    wrongKeyDraft.signingKey = TestKeys.signingKey("north/one");
    assertNotProved(
        createAccusation(
            Violation.DOUBLE_USED,
            Map.of("first", first.bytes(), "second", wrongKeyDraft.sign().bytes())),
        "not signed by a key");
  }

  @Test
  void outcomeCheckpointWithWrongRootProvesWrongOutcomes() {
    Note violation =
        outcomeSigner.sign(new Checkpoint(line.genesis.outcomeLogOrigin(), 7, Merkle.EMPTY_ROOT));
    assertProved(
        createAccusation(Violation.WRONG_OUTCOMES, Map.of("shown", violation.bytes())),
        "an outcome log of 7 entries");
    Hash own = Merkle.plain(new byte[] {7});
    Note right = outcomeSigner.sign(new Checkpoint(line.genesis.outcomeLogOrigin(), 7, own));
    assertNotProved(
        createAccusation(Violation.WRONG_OUTCOMES, Map.of("shown", right.bytes())),
        "the outcomes match");
    AccusationCheck.Judgement judgementWithoutRecord =
        new AccusationCheck(line.genesis, line.terms(), _ -> Optional.empty())
            .verify(createAccusation(Violation.WRONG_OUTCOMES, Map.of("shown", violation.bytes())));
    assertThat(judgementWithoutRecord.fault()).get().asString().contains("--record");
  }

  @Test
  void hostViolationCannotBeProvedAgainstAnotherParty() {
    Map<String, byte[]> evidenceParts =
        Map.of(
            "held",
            signedCheckpointBytes(genuineRecordEntries()),
            "shown",
            signedCheckpointBytes(rewrittenRecordEntries()));
    assertNotProved(
        new Accusation(line.lineId(), Violation.TWO_HISTORIES, "south", evidenceParts),
        "only the host");
  }

  @Test
  void randomBytesDoNotDecodeAsAccusation() {
    Chance chance = Chance.of(7);
    for (int i = 0; i < 2_000; i++) {
      byte[] noise = chance.bytes((int) chance.between(0, 200));
      assertThat(Accusation.decode(noise)).isInstanceOf(Decoded.Fault.class);
      assertThat(Accusation.isAccusation(noise)).isFalse();
    }
    assertThat(Accusation.isAccusation(forgedEntryAccusation(MALFORMED_ENTRY).encode())).isTrue();
  }
}
