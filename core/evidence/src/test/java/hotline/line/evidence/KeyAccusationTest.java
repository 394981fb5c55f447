package hotline.line.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.Nonce;
import hotline.line.evidence.accusation.Accusation;
import hotline.line.evidence.accusation.AccusationCheck;
import hotline.line.evidence.accusation.Violation;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.party.PartyTerms;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.MemoryTree;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.NoteSigner;
import hotline.record.proof.TlogProof;
import hotline.record.statement.Statement;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Tests accusations whose evidence is a party's own signed statements: an entry signed with a key
 * that the party had revoked, or disclosed volumes that contradict the party's commitment.
 */
class KeyAccusationTest {
  private static final long COSIGNATURE_TIME_S = 1_800_000_100L;

  private TestLine line = TestLine.createWithParties(true, "north", "south");

  private TlogProof inclusionProof(boolean inRecordLog, int index, boolean cosigned) {
    List<byte[]> leaves =
        inRecordLog ? line.entries : line.outcomes.stream().map(Outcome::bytes).toList();
    MemoryTree tree = new MemoryTree();
    leaves.forEach(leaf -> tree.append(Merkle.leaf(leaf)));
    String origin = inRecordLog ? line.genesis.recordLogOrigin() : line.genesis.outcomeLogOrigin();
    Note note =
        NoteSigner.log(origin, TestKeys.signingKey(inRecordLog ? "north/log" : "north/outcomes"))
            .sign(new Checkpoint(origin, leaves.size(), tree.root()));
    if (cosigned) {
      note =
          note.with(
              NoteSigner.cosigner(
                      line.genesis.cosignerName("south"), TestKeys.signingKey("south/cosigner"))
                  .cosign(note.text(), COSIGNATURE_TIME_S));
    }
    return TlogProof.of(index, MerkleProofs.inclusion(tree, index, leaves.size()), note);
  }

  private AccusationCheck.Judgement checkAccusation(Accusation accusation) {
    return new AccusationCheck(line.genesis, line.terms(), _ -> Optional.empty())
        .verify(accusation);
  }

  private void assertProved(Accusation accusation, String expectedText) {
    AccusationCheck.Judgement judgement = checkAccusation(accusation);
    assertThat(judgement.proved())
        .as(String.valueOf(judgement.fault()))
        .get()
        .asString()
        .contains(expectedText);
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

  private static Map<String, byte[]> withEvidencePart(
      Map<String, byte[]> evidenceParts, String name, byte[] part) {
    Map<String, byte[]> all = new TreeMap<>(evidenceParts);
    all.put(name, part);
    return all;
  }

  private Accusation forgedEntryAccusation(Map<String, byte[]> evidenceParts) {
    return new Accusation(line.lineId(), Violation.FORGED_ENTRY, "north", evidenceParts);
  }

  private Map<String, byte[]> revokedKeyEvidence(
      int entryIndex, int revocationIndex, int outcomeIndex) {
    return new TreeMap<>(
        Map.of(
            "entry", line.entries.get(entryIndex),
            "proof", inclusionProof(true, entryIndex, false).bytes(),
            "revocation", line.entries.get(revocationIndex),
            "revocation-proof", inclusionProof(true, revocationIndex, false).bytes(),
            "outcome", line.outcomes.get(outcomeIndex).bytes(),
            "outcome-proof", inclusionProof(false, outcomeIndex, false).bytes()));
  }

  @GateTest
  @Test
  void entrySignedByRevokedKeyProvesForgeryByHost() {
    int before =
        entryIndexOf(line.submit("south", MessageBody.Message.withoutContent(Kind.WARNING)));
    KeyBody revoke = new KeyBody.Revoke(TestLine.publicKey("south/one"), "stolen");
    int others = entryIndexOf(line.submit(line.rootSigner("north"), revoke));
    int revocation = entryIndexOf(line.submit(line.rootSigner("south"), revoke));
    int refused = entryIndexOf(line.submit(line.rootSigner("south"), revoke));
    int after = entryIndexOf(line.submit("south", MessageBody.Message.withoutContent(Kind.STOP)));
    assertThat(line.outcomes.get(after).code()).isEqualTo("key-revoked");
    assertProved(
        forgedEntryAccusation(revokedKeyEvidence(after, revocation, revocation)),
        "signed by a key that south had revoked at entry " + revocation);
    assertNotProved(
        forgedEntryAccusation(revokedKeyEvidence(before, revocation, revocation)),
        "does not come before");
    assertNotProved(
        forgedEntryAccusation(revokedKeyEvidence(after, others, others)),
        "belongs to another party");
    assertNotProved(
        forgedEntryAccusation(revokedKeyEvidence(after, refused, refused)),
        "does not show that the revocation was accepted");
    assertNotProved(
        forgedEntryAccusation(revokedKeyEvidence(after, revocation, others)),
        "does not show that the revocation was accepted");
    assertNotProved(
        forgedEntryAccusation(revokedKeyEvidence(after, before, before)),
        "not a valid key revocation");
    int another = entryIndexOf(line.submit("north", MessageBody.Message.withoutContent(Kind.STOP)));
    assertNotProved(
        forgedEntryAccusation(revokedKeyEvidence(another, revocation, revocation)),
        "belongs to another party");
  }

  /**
   * Checks that an entry signed with a party's root key is not proof of forgery, even if that key
   * was revoked earlier. Only the terms determine the root key, and under version 1 of the rules
   * they may name a key that the party has revoked.
   */
  @Test
  void entrySignedByRootKeyDoesNotProveForgery() {
    line = TestLine.createWithRules(RulesVersion.ONE, true);
    KeyBody revoke = new KeyBody.Revoke(TestLine.publicKey("south/next"), "");
    int revocation = entryIndexOf(line.submitAccepted(line.rootSigner("south"), revoke));
    line.agreeOnTerms(termsWithRootKey(line.terms(), "south", "south/next"));
    KeyBody another = new KeyBody.Revoke(TestLine.publicKey("south/another"), "");
    TestSigner.Draft draft = line.draft(line.rootSigner("south"), another);
    draft.signingKey = TestKeys.signingKey("south/next");
    int after = entryIndexOf(line.submit(line.rootSigner("south"), draft));
    assertThat(line.outcomes.get(after).verdict()).isEqualTo(Verdict.ACCEPTED);
    assertNotProved(
        forgedEntryAccusation(revokedKeyEvidence(after, revocation, revocation)),
        "only the terms determine");
  }

  private static Terms termsWithRootKey(Terms terms, String party, String keyName) {
    return terms
        .draftSuccessor()
        .set(
            PartyClauses.PARTIES,
            terms.parties().stream()
                .map(each ->
                    each.party().equals(party)
                        ? new PartyTerms(
                            party,
                            TestLine.publicKey(keyName),
                            each.nodes(),
                            each.logKey(),
                            each.outcomeKey(),
                            each.cosignerKey(),
                            each.posts())
                        : each)
                .toList())
        .build();
  }

  /**
   * Checks that no pair of entries from an honest record, urgent or routine, can be used to prove
   * that the host forged an entry.
   */
  @Test
  void honestRecordNeverProvesForgery() {
    for (int i = 0; i < 3; i++) {
      line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.WARNING));
      line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.TEXT));
      line.submitAccepted("north", MessageBody.Message.withoutContent(Kind.STOP));
    }
    for (int entry = 1; entry < line.entries.size(); entry++) {
      for (int before = 0; before < entry; before++) {
        Map<String, byte[]> evidenceParts =
            Map.of(
                "entry", line.entries.get(entry),
                "proof", inclusionProof(true, entry, false).bytes(),
                "before", line.entries.get(before),
                "before-proof", inclusionProof(true, before, false).bytes());
        assertThat(checkAccusation(forgedEntryAccusation(evidenceParts)).proved())
            .as(before + " and " + entry)
            .isEmpty();
      }
    }
  }

  private int entryIndexOf(Outcome outcome) {
    return (int) outcome.index();
  }

  private static final ExactVolume COMMITTED_VOLUME = circularVolume(1_000_000);
  private static final ExactVolume SUBSTITUTE_VOLUME = circularVolume(2_000_000);
  private static final DisclosureSecret DISCLOSURE_SECRET =
      new DisclosureSecret(new byte[DisclosureSecret.LENGTH_BYTES]);

  private static ExactVolume circularVolume(long radiusMm) {
    return new ExactVolume(
        new Volume(
            new Circle(AirspaceSamples.position(46, 8), radiusMm),
            new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 11_000),
            new TimeInterval(TestLine.START_US, TestLine.START_US + 600 * TestLine.SECOND_US)),
        null);
  }

  private Commitment commitmentTo(ExactVolume volume) {
    return Commitment.of(
        new CommitmentSubject(
            line.lineId(), "south", new NoticeRef(AirspaceSamples.entityId(1), 1)),
        DeclaredVolumes.forDisclosure(List.of(volume)),
        DISCLOSURE_SECRET);
  }

  private NoticeBody.Declare noticeCommittedTo(ExactVolume volume) {
    Extent wide =
        new Extent(
            AirspaceSamples.extent(46, 8, 10, 0).cells(),
            new HeightBand(Datum.STANDARD_PRESSURE, 9_000, 12_000),
            new TimeInterval(TestLine.START_US, TestLine.START_US + 1200 * TestLine.SECOND_US));
    Commitment commitment = commitmentTo(volume);
    return new NoticeBody.Declare(
        AirspaceSamples.entityId(1),
        1,
        "transit",
        List.of(wide),
        commitment.root(),
        commitment.leafCount(),
        Optional.empty());
  }

  private byte[] signedDisclosureAnswerBytes(ExactVolume volume, String keyName) {
    DetailAnswer answer =
        new DetailAnswer(
            Merkle.EMPTY_ROOT,
            List.of(
                new DetailAnswer.DisclosedNotice(
                    new NoticeRef(AirspaceSamples.entityId(1), 1),
                    List.of(commitmentTo(volume).createOpening(0)))),
            List.of());
    Document.Header header =
        new Document.Header(
            line.lineId(),
            "south",
            "one",
            "north",
            DocumentType.DETAIL_ANSWER,
            Nonce.of(new byte[Nonce.LENGTH_BYTES]),
            1);
    return Document.sign(TestKeys.signingKey(keyName), header, answer.toPayload()).bytes();
  }

  private Map<String, byte[]> falseDisclosureEvidence(
      int noticeIndex, byte[] answer, boolean cosigned) {
    return new TreeMap<>(
        Map.of(
            "answer", answer,
            "notice", line.entries.get(noticeIndex),
            "notice-proof", inclusionProof(true, noticeIndex, cosigned).bytes(),
            "outcome", line.outcomes.get(noticeIndex).bytes(),
            "outcome-proof", inclusionProof(false, noticeIndex, cosigned).bytes()));
  }

  private Accusation falseDisclosureAccusation(Map<String, byte[]> evidenceParts) {
    return new Accusation(line.lineId(), Violation.FALSE_DETAILS, "south", evidenceParts);
  }

  @GateTest
  @Test
  void volumesThatContradictCommitmentProveFalseDisclosure() {
    int notice = entryIndexOf(line.submitAccepted("south", noticeCommittedTo(COMMITTED_VOLUME)));
    assertProved(
        falseDisclosureAccusation(
            falseDisclosureEvidence(
                notice, signedDisclosureAnswerBytes(SUBSTITUTE_VOLUME, "south/one"), true)),
        "contradict what it committed to (not-committed");
    assertNotProved(
        falseDisclosureAccusation(
            falseDisclosureEvidence(
                notice, signedDisclosureAnswerBytes(COMMITTED_VOLUME, "south/one"), true)),
        "match the commitment of the notice");
    assertNotProved(
        falseDisclosureAccusation(
            falseDisclosureEvidence(
                notice, signedDisclosureAnswerBytes(SUBSTITUTE_VOLUME, "north/one"), true)),
        "not signed by south for this line");
    assertNotProved(
        falseDisclosureAccusation(
            falseDisclosureEvidence(
                notice, signedDisclosureAnswerBytes(SUBSTITUTE_VOLUME, "south/one"), false)),
        "south has not cosigned");
    assertNotProved(
        new Accusation(
            line.lineId(),
            Violation.FALSE_DETAILS,
            "north",
            falseDisclosureEvidence(
                notice, signedDisclosureAnswerBytes(SUBSTITUTE_VOLUME, "south/one"), true)),
        "the notice was not declared by the accused party");
  }

  /**
   * Checks that a refused notice cannot be used to prove that a party disclosed false volumes. An
   * honest party's refused first attempt may have a different commitment from the notice that was
   * later accepted.
   */
  @Test
  void refusedNoticeDoesNotProveFalseDisclosure() {
    TestSigner.Draft stale =
        line.draft(line.nodeSigner("south"), noticeCommittedTo(SUBSTITUTE_VOLUME));
    stale.withBasis(null);
    int refused = entryIndexOf(line.submit(line.nodeSigner("south"), stale));
    assertThat(line.outcomes.get(refused).verdict()).isEqualTo(Verdict.REFUSED);
    int notice = entryIndexOf(line.submitAccepted("south", noticeCommittedTo(COMMITTED_VOLUME)));
    assertNotProved(
        falseDisclosureAccusation(
            falseDisclosureEvidence(
                refused, signedDisclosureAnswerBytes(COMMITTED_VOLUME, "south/one"), true)),
        "does not show that the notice was accepted");
    assertNotProved(
        falseDisclosureAccusation(
            falseDisclosureEvidence(
                notice, signedDisclosureAnswerBytes(COMMITTED_VOLUME, "south/one"), true)),
        "match the commitment of the notice");
  }

  @GateTest
  @Test
  void falseDisclosureAccusationMustIncludeEnrolmentOfSigningKey() {
    int notice = entryIndexOf(line.submitAccepted("south", noticeCommittedTo(COMMITTED_VOLUME)));
    KeyBody enrol = new KeyBody.Enrol("one", TestLine.publicKey("south/next"));
    Statement enrolment = line.draft(line.rootSigner("south"), enrol).sign();
    Map<String, byte[]> evidenceParts =
        falseDisclosureEvidence(
            notice, signedDisclosureAnswerBytes(SUBSTITUTE_VOLUME, "south/next"), true);
    assertNotProved(falseDisclosureAccusation(evidenceParts), "not signed by south for this line");
    assertProved(
        falseDisclosureAccusation(withEvidencePart(evidenceParts, "enrolment", enrolment.bytes())),
        "contradict what it committed to");
    TestSigner.Draft others = line.draft(line.rootSigner("south"), enrol);
    others.signingKey = TestKeys.signingKey("north/root");
    assertNotProved(
        falseDisclosureAccusation(
            withEvidencePart(evidenceParts, "enrolment", others.sign().bytes())),
        "not contain a node key enrolment signed by the root key of south");
  }
}
