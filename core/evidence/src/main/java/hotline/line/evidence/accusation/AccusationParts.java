package hotline.line.evidence.accusation;

import hotline.line.body.KeyBody;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Terms;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import hotline.record.note.Checkpoint;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.record.proof.TlogProof;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import hotline.record.statement.LineId;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses the parts of an accusation's proof and verifies their signatures with the keys in the
 * terms. It also collects a description of each verification step that succeeds.
 */
final class AccusationParts {
  private final Genesis genesis;
  private final Terms terms;
  private final Accusation accusation;
  private final List<String> passedSteps = new ArrayList<>();

  AccusationParts(Genesis genesis, Terms terms, Accusation accusation) {
    this.genesis = genesis;
    this.terms = terms;
    this.accusation = accusation;
  }

  LineId line() {
    return genesis.lineId();
  }

  Terms terms() {
    return terms;
  }

  String hostParty() {
    return terms.host();
  }

  String accusedParty() {
    return accusation.accusedParty();
  }

  /** Records the description of a verification step that succeeded. */
  void addPassedStep(String description) {
    passedSteps.add(description);
  }

  List<String> passedSteps() {
    return List.copyOf(passedSteps);
  }

  Optional<byte[]> findPart(String partName) {
    return accusation.findProofPart(partName);
  }

  byte[] requirePart(String partName) throws NotProvedException {
    return accusation
        .findProofPart(partName)
        .orElseThrow(() -> new NotProvedException(partName + " is missing"));
  }

  VerifierKey recordLogKey() {
    return genesis.recordLogVerifierKey(terms.hostTerms());
  }

  VerifierKey outcomeLogKey() {
    return genesis.outcomeLogVerifierKey(terms.hostTerms());
  }

  /**
   * Looks up a signing key of one of the accused party's nodes by its ID. The key must be listed in
   * the terms, or enrolled by the party's root key.
   */
  Optional<PublicKey> findAccusedNodeKey(String node, KeyId keyId) throws NotProvedException {
    Optional<PartyTerms> party = terms.party(accusedParty());
    Optional<PublicKey> listedKey = party.flatMap(each -> each.key(node));
    if (listedKey.isPresent() && listedKey.get().id().equals(keyId)) {
      return listedKey;
    }
    byte[] enrolmentBytes = findPart("enrolment").orElse(null);
    if (enrolmentBytes == null || party.isEmpty()) {
      return Optional.empty();
    }
    if (!(Statements.parse(enrolmentBytes) instanceof Statement statement)
        || !statement.header().line().equals(line())
        || !(KeyBody.verifiedNodeEnrolment(statement, party.get()).orElse(null)
            instanceof KeyBody.Enrol(String enrolledNode, PublicKey key))) {
      throw new NotProvedException(
          "the part “enrolment” does not contain a node key enrolment signed by the root key of "
              + accusedParty());
    }
    addPassedStep(
        "the root key of "
            + accusedParty()
            + " has enrolled "
            + key.id()
            + " for its node "
            + enrolledNode);
    return Optional.of(key).filter(each -> enrolledNode.equals(node) && each.id().equals(keyId));
  }

  /**
   * Verifies and returns a proof that the host's record includes an entry. Only the host's
   * signature is required.
   */
  TlogProof verifyEntryProof(String entryPartName, String proofPartName) throws NotProvedException {
    TlogProof proof = verifyInclusion(entryPartName, proofPartName, recordLogKey());
    addPassedStep(
        "entry %d of %d that %s has signed"
            .formatted(proof.index(), checkpointSize(proof), hostParty()));
    return proof;
  }

  /** Verifies and returns a proof that the host's outcome log includes a leaf. */
  TlogProof verifyOutcomeProof(String leafPartName, String proofPartName)
      throws NotProvedException {
    TlogProof proof = verifyInclusion(leafPartName, proofPartName, outcomeLogKey());
    addPassedStep(
        "outcome %d of %d that %s has signed"
            .formatted(proof.index(), checkpointSize(proof), hostParty()));
    return proof;
  }

  /**
   * Verifies and returns a proof that a leaf is included in a log whose checkpoint the accused
   * party has signed, either as the host or as a cosigner.
   */
  TlogProof verifyProofSignedByAccused(
      String leafPartName, String proofPartName, VerifierKey logKey) throws NotProvedException {
    TlogProof proof = verifyInclusion(leafPartName, proofPartName, logKey);
    if (!accusedParty().equals(hostParty())) {
      VerifierKey cosigner =
          terms
              .party(accusedParty())
              .map(genesis::cosignerKey)
              .orElseThrow(
                  () -> new NotProvedException(accusedParty() + " is not a party to these terms"));
      NotProvedException.throwUnless(
          new SignedCheckpoint(Checkpoint.of(proof.note()), proof.note())
              .cosignatures(List.of(cosigner))
              .asOptional()
              .filter(lines -> !lines.isEmpty())
              .isPresent(),
          proofPartName + " refers to a checkpoint that " + accusedParty() + " has not cosigned");
    }
    return proof;
  }

  private static long checkpointSize(TlogProof proof) {
    return Checkpoint.of(proof.note()).size();
  }

  private TlogProof verifyInclusion(String leafPartName, String proofPartName, VerifierKey logKey)
      throws NotProvedException {
    TlogProof proof =
        TlogProof.parse(requirePart(proofPartName))
            .asOptional()
            .orElseThrow(
                () -> new NotProvedException(proofPartName + " is not a valid tlog-proof"));
    Checkpoint checkpoint =
        requireHostSignedCheckpoint(
            SignedCheckpoint.open(proof.note(), logKey).asOptional(), proofPartName);
    NotProvedException.throwUnless(
        MerkleProofs.verifyInclusion(
            Merkle.leaf(requirePart(leafPartName)),
            proof.index(),
            checkpoint.size(),
            proof.path(),
            checkpoint.root()),
        proofPartName + " does not prove that " + leafPartName + " is included in the checkpoint");
    return proof;
  }

  Optional<SignedCheckpoint> parseAndVerifyCheckpoint(String partName, VerifierKey key)
      throws NotProvedException {
    return SignedCheckpoint.open(requirePart(partName), key).asOptional();
  }

  Checkpoint requireHostSignedCheckpoint(
      Optional<SignedCheckpoint> signedCheckpoint, String partName) throws NotProvedException {
    return signedCheckpoint
        .orElseThrow(() ->
            new NotProvedException(
                partName + " is not a checkpoint that " + hostParty() + " has signed"))
        .checkpoint();
  }
}
