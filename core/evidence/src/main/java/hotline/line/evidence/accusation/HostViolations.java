package hotline.line.evidence.accusation;

import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.body.KeyBody;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.InclusionPromise;
import hotline.line.party.PartyTerms;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import hotline.record.note.Checkpoint;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.record.proof.TlogProof;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Verifies the violations that only the host can commit. Each is proved by the host's signature on
 * a checkpoint.
 */
final class HostViolations {
  private final AccusationParts parts;
  private final LongFunction<Optional<Hash>> outcomeRootAtSize;

  HostViolations(AccusationParts parts, LongFunction<Optional<Hash>> outcomeRootAtSize) {
    this.parts = parts;
    this.outcomeRootAtSize = outcomeRootAtSize;
  }

  String proveInconsistentCheckpoints() throws NotProvedException {
    VerifierKey key = parts.recordLogKey();
    Optional<SignedCheckpoint> first = parts.parseAndVerifyCheckpoint("held", key);
    if (first.isEmpty()) {
      key = parts.outcomeLogKey();
      first = parts.parseAndVerifyCheckpoint("held", key);
    }
    Checkpoint held = parts.requireHostSignedCheckpoint(first, "held");
    Checkpoint shown =
        parts.requireHostSignedCheckpoint(parts.parseAndVerifyCheckpoint("shown", key), "shown");
    parts.addPassedStep("both signed by " + parts.hostParty() + " for " + held.origin());
    if (held.size() == shown.size()) {
      NotProvedException.throwUnless(
          !held.root().equals(shown.root()), "the two checkpoints describe the same tree");
      return "%s has signed two trees of %d entries: roots %s and %s"
          .formatted(parts.hostParty(), held.size(), held.root(), shown.root());
    }
    Checkpoint smaller = held.size() < shown.size() ? held : shown;
    Checkpoint larger = held.size() < shown.size() ? shown : held;
    byte[] rootBytes = parts.findPart("root").orElse(new byte[0]);
    byte[] pathBytes = parts.findPart("path").orElse(new byte[1]);
    NotProvedException.throwUnless(
        rootBytes.length == Hash.LENGTH
            && pathBytes.length % Hash.LENGTH == 0
            && pathBytes.length <= MerkleProofs.LENGTH_MAX * Hash.LENGTH,
        "the part “root” or “path” of the accusation does not consist of valid hashes");
    Hash root = Hash.of(rootBytes);
    List<Hash> path = new ArrayList<>();
    for (int offset = 0; offset < pathBytes.length; offset += Hash.LENGTH) {
      path.add(Hash.of(Arrays.copyOfRange(pathBytes, offset, offset + Hash.LENGTH)));
    }
    NotProvedException.throwUnless(
        MerkleProofs.verifyConsistency(smaller.size(), root, larger.size(), larger.root(), path),
        "the consistency proof does not link the given root hash to the larger checkpoint");
    NotProvedException.throwUnless(
        !root.equals(smaller.root()),
        "the two checkpoints are consistent: the larger tree continues the smaller one");
    return "%s has signed a tree of %d entries that does not begin with the %d entries that it also signed"
        .formatted(parts.hostParty(), larger.size(), smaller.size());
  }

  String proveBrokenPromise() throws NotProvedException {
    if (!(Document.parse(parts.requirePart("promise"))
            instanceof Decoded.Value<Document>(Document document))
        || !(InclusionPromise.decode(document.payload())
            instanceof Decoded.Value<InclusionPromise>(InclusionPromise promise))) {
      throw new NotProvedException("the part “promise” of the accusation is not a valid promise");
    }
    NotProvedException.throwUnless(
        document.header().type() == DocumentType.PROMISE
            && document.header().line().equals(parts.line())
            && document.header().from().equals(parts.hostParty())
            && document.isSignedBy(parts.terms().hostTerms().logKey()),
        "the promise was not signed by " + parts.hostParty() + " for this line");
    parts.addPassedStep("a promise by " + parts.hostParty() + " for index " + promise.index());
    TlogProof proof = parts.verifyEntryProof("entry", "proof");
    NotProvedException.throwUnless(
        proof.index() == promise.index(), "the entry is not at the index that the host promised");
    Hash leaf = Merkle.leaf(parts.requirePart("entry"));
    NotProvedException.throwUnless(
        !leaf.equals(promise.leaf()),
        "the host kept its promise: the promised entry is at the promised index");
    return "%s has promised index %d to the leaf %s, but recorded %s there"
        .formatted(parts.hostParty(), promise.index(), promise.leaf(), leaf);
  }

  String proveForgedEntry() throws NotProvedException {
    TlogProof proof = parts.verifyEntryProof("entry", "proof");
    byte[] bytes = parts.requirePart("entry");
    String messagePrefix = parts.hostParty() + " has recorded entry " + proof.index() + ", which ";
    if (!(Statements.parse(bytes) instanceof Statement entry)) {
      return messagePrefix + "is not a valid statement";
    }
    if (!entry.header().line().equals(parts.line())) {
      return messagePrefix + "belongs to another line";
    }
    if (parts.findPart("revocation").isPresent()) {
      return messagePrefix + proveUseOfRevokedKey(proof, entry);
    }
    if (parts.findPart("before").isPresent()) {
      return messagePrefix + proveBrokenChain(proof, entry);
    }
    String party = entry.header().chain().party();
    PublicKey key =
        parts
            .terms()
            .signingKeyOf(entry)
            .orElseThrow(() ->
                new NotProvedException(
                    "these terms name no such key for "
                        + party
                        + ". The key may have been valid under other terms; check the host's own record"));
    NotProvedException.throwUnless(!entry.signedBy(key), "the entry is correctly signed");
    return messagePrefix + "is not signed by " + party + ", its claimed author";
  }

  /**
   * Verifies that the host recorded an entry signed by a key that had already been revoked. The
   * host's own signed outcome shows that the revocation was accepted, so the terms in force at that
   * time need not be known.
   */
  private String proveUseOfRevokedKey(TlogProof proof, Statement entry) throws NotProvedException {
    TlogProof earlier = parts.verifyEntryProof("revocation", "revocation-proof");
    if (!(Statements.parse(parts.requirePart("revocation")) instanceof Statement revocation)
        || !(KeyBody.of(revocation).orElse(null) instanceof KeyBody.Revoke revoked)) {
      throw new NotProvedException(
          "the part “revocation” of the accusation is not a valid key revocation");
    }
    NotProvedException.throwUnless(
        earlier.index() < proof.index(),
        "the key revocation does not come before the entry in the record");
    TlogProof outcome = parts.verifyOutcomeProof("outcome", "outcome-proof");
    NotProvedException.throwUnless(
        outcome.index() == earlier.index()
            && Outcome.decodeLeaf(parts.requirePart("outcome"))
                instanceof Decoded.Value<Outcome.Leaf>(Outcome.Leaf leaf)
            && leaf.id().equals(revocation.id().hash())
            && leaf.verdict() == Verdict.ACCEPTED,
        "the outcome does not show that the revocation was accepted");
    String party = entry.header().chain().party();
    NotProvedException.throwUnless(
        !entry.header().chain().node().equals(PartyTerms.ROOT_NODE),
        "only the terms determine a party's root key; a revocation does not affect it");
    NotProvedException.throwUnless(
        revocation.header().chain().party().equals(party)
            && revocation.header().line().equals(entry.header().line()),
        "the revocation belongs to another party or line");
    NotProvedException.throwUnless(
        entry.signedBy(revoked.key()), "the entry is not signed by the key that was revoked");
    return "is signed by a key that " + party + " had revoked at entry " + earlier.index();
  }

  private String proveBrokenChain(TlogProof proof, Statement entry) throws NotProvedException {
    TlogProof earlier = parts.verifyEntryProof("before", "before-proof");
    NotProvedException.throwUnless(
        earlier.index() < proof.index(),
        "the statement in the part “before” does not precede the disputed entry");
    if (!(Statements.parse(parts.requirePart("before")) instanceof Statement before)) {
      throw new NotProvedException("the part “before” of the accusation is not a valid statement");
    }
    if (before.id().equals(entry.id())) {
      return "is already recorded at index " + earlier.index();
    }
    Header first = before.header();
    Header second = entry.header();
    NotProvedException.throwUnless(
        first.line().equals(second.line()) && first.chain().equals(second.chain()),
        "the two statements belong to different chains");
    if (first.sequence() == second.sequence()) {
      return "has the same sequence number as entry " + earlier.index() + " of its chain";
    }
    NotProvedException.throwUnless(
        second.chain().lane() == Lane.ROUTINE,
        "statements of the urgent lane are recorded in order of arrival, and are not linked");
    NotProvedException.throwUnless(
        first.sequence() + 1 == second.sequence(),
        "the two statements are not consecutive in their chain");
    // If the earlier entry is a WITHDRAW statement, the next statement in the chain links to the id
    // of the withdrawn statement, not to the id of the WITHDRAW.
    StatementId withdrawn = before.claim().withdraws();
    if (!(withdrawn == null ? before.id() : withdrawn).equals(second.previous())) {
      return "does not link to entry " + earlier.index() + ", its predecessor in the chain";
    }
    NotProvedException.throwUnless(
        second.timeUs() < first.timeUs(), "the two statements are correctly chained");
    return "is signed earlier than entry " + earlier.index() + ", its predecessor in the chain";
  }

  String proveWrongOutcomes() throws NotProvedException {
    Checkpoint shown =
        parts.requireHostSignedCheckpoint(
            parts.parseAndVerifyCheckpoint("shown", parts.outcomeLogKey()), "shown");
    parts.addPassedStep("signed by " + parts.hostParty() + " for " + shown.origin());
    Hash recomputedRoot =
        outcomeRootAtSize
            .apply(shown.size())
            .orElseThrow(() ->
                new NotProvedException(
                    "checking the outcomes requires the first "
                        + shown.size()
                        + " entries: give your copy of them with --record"));
    NotProvedException.throwUnless(
        !recomputedRoot.equals(shown.root()),
        "the outcomes match those computed from your copy of the record");
    return "%s has signed an outcome log of %d entries with the root hash %s, but the correct root hash is %s"
        .formatted(parts.hostParty(), shown.size(), shown.root(), recomputedRoot);
  }
}
