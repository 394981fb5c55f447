package hotline.line.agreement;

import hotline.line.base.UtcText;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.TermsBody;
import hotline.line.party.PartyTerms;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Hash;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Header;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.text.Sentence;
import java.util.Objects;
import java.util.Optional;

/**
 * A party that is joining a running line, with its signature on the terms. The signature is a
 * TERMS-SIGN statement by its root key, made outside the record and submitted by an existing party.
 *
 * <p>A newcomer cannot add statements to the record until it is a party; otherwise any proposal
 * could introduce names that flood the record. It cannot withdraw its signature, which stays valid
 * if the same terms are proposed again, until other terms come into force.
 */
public record Newcomer(String party, Hash terms, Statement signature) {
  /**
   * Parses an untrusted statement as a joining party's signature on proposed terms. The signature
   * is not verified until {@link #validate} is called.
   */
  public static Optional<Newcomer> parse(Statement statement) {
    Header header = statement.header();
    return header.kind() == Kind.TERMS_SIGN.code()
            && header.chain().node().equals(PartyTerms.ROOT_NODE)
            && Body.decode(Kind.TERMS_SIGN, statement.content())
                instanceof Decoded.Value<Body>(TermsBody.Sign(Hash terms))
        ? Optional.of(new Newcomer(header.chain().party(), terms, statement))
        : Optional.empty();
  }

  static Optional<Newcomer> parse(TermsBody.Join body) {
    return Statements.parse(body.signature().bytes()) instanceof Statement statement
        ? parse(statement)
        : Optional.empty();
  }

  /** Returns a refusal if this signature is not acceptable when submitted at the given time. */
  public Optional<Ruling.Refused> validate(Agreement agreement, long timeUs) {
    Header header = signature.header();
    boolean isForThisLine =
        agreement.genesis().filter(each -> each.lineId().equals(header.line())).isPresent();
    if (!isForThisLine || !agreement.mode().equals(Optional.of(header.mode()))) {
      return refuseJoin(Sentence.of("refused.join-other-line"));
    }
    Proposal proposal = agreement.proposal(terms).orElse(null);
    if (proposal == null) {
      return Optional.of(Refusals.TERMS_UNKNOWN.refuse());
    }
    if (!proposal.newcomers(agreement.parties()).contains(party)) {
      return refuseJoin(Sentence.of("refused.join-not-named", party));
    }
    if (proposal.signedBy().contains(party)) {
      return refuseJoin(Sentence.of("refused.join-signed", party));
    }
    if (proposal.isLapsedAt(timeUs)) {
      return Optional.of(
          Refusals.TERMS_LAPSED.refuse(
              UtcText.toInstant(Objects.requireNonNull(proposal.lapsesUs()))));
    }
    PublicKey root = proposal.terms().party(party).orElseThrow().rootKey();
    return root.id().equals(signature.keyId()) && signature.signedBy(root)
        ? Optional.empty()
        : refuseJoin(Sentence.of("refused.join-wrong-key", party));
  }

  private static Optional<Ruling.Refused> refuseJoin(Sentence reason) {
    return Optional.of(Refusals.TERMS_JOIN.refuse(reason));
  }
}
