package hotline.cli.check;

import hotline.line.body.KeyBody;
import hotline.record.note.Parsed;
import hotline.record.proof.TlogProof;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Header;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.util.Base64;
import java.util.Optional;

/**
 * A key that the root key of a party has given to one of its nodes, as the proof of that entry
 * shows it. That it was not revoked before it was used is the word of those who cosigned: none
 * cosigns a tree in which a revoked key speaks.
 *
 * @param index of the entry; the key counts behind it
 */
record EnrolledKey(String party, String node, PublicKey key, long index) {
  /** Reads a proof file that carries the entry, and checks it with the keys of the terms. */
  static Parsed<EnrolledKey> of(byte[] proof, ProofKeys given) {
    return TlogProof.parse(proof).then(read -> placed(read, given));
  }

  private static Parsed<EnrolledKey> placed(TlogProof read, ProofKeys given) {
    Optional<byte[]> entry = read.extra().map(Base64.getDecoder()::decode);
    return entry.isEmpty()
        ? refused("the proof does not carry its statement")
        : read.verify(entry.get(), given.policy())
            .then(_ -> parseEntry(entry.get(), read.index(), given));
  }

  private static Parsed<EnrolledKey> parseEntry(byte[] entry, long index, ProofKeys given) {
    if (!(Statements.parse(entry) instanceof Statement statement)
        || !statement.header().line().hash().equals(given.line())) {
      return refused("the entry is no statement of this line");
    }
    String party = statement.header().chain().party();
    if (!(given.named().party(party).flatMap(by -> KeyBody.enrolment(statement, by)).orElse(null)
        instanceof KeyBody.Enrol(String node, PublicKey key))) {
      return refused("the entry gives no key by the root key that the terms name for " + party);
    }
    return Parsed.good(new EnrolledKey(party, node, key, index));
  }

  private static Parsed<EnrolledKey> refused(String sentence) {
    return Parsed.refused("enrolment", sentence);
  }

  /** Whether a statement names this key and the node that has it. */
  boolean speaksFor(Statement statement) {
    Header header = statement.header();
    return header.chain().party().equals(party)
        && header.chain().node().equals(node)
        && statement.keyId().equals(key.id());
  }
}
