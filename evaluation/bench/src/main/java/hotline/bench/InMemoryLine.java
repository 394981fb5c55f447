package hotline.bench;

import hotline.line.Entry;
import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.VerifiedSignature;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.TermsBody;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Basis;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a line with the default terms, to which benchmarks apply encoded statements.
 * Signatures are marked as already verified, as they are at the host. The entries themselves are
 * not stored.
 */
final class InMemoryLine {
  /** The signing time of the first statement, in microseconds since 1970 UTC. */
  static final long START_US = 1_800_000_000_000_000L;

  private final LineState state;
  private final Map<String, ChainWriter> chainWriters = new HashMap<>();
  private final Hash termsHash;
  private long nextIndex;

  /** A signer that returns zeros, because signing is not being measured. */
  private record ZeroSigner(PublicKey publicKey) implements Signer {
    @Override
    public byte[] sign(byte[] message) {
      return new byte[64];
    }
  }

  /**
   * Holds the signer of one chain of statements, with the next sequence number and the id of the
   * previous statement.
   */
  private static final class ChainWriter {
    private final Chain chain;
    private final Signer signer;
    private long sequence;
    private @Nullable StatementId previous;

    ChainWriter(String party, String node) {
      chain = new Chain(party, node, new Incarnation(1, 1), Lane.ROUTINE);
      signer = new ZeroSigner(publicKeyFor(party + node));
    }
  }

  /**
   * Founds a line of the given parties, which must be sorted by name, and puts its terms in force.
   */
  InMemoryLine(List<String> parties) {
    Genesis genesis =
        new Genesis(
            "Bench",
            parties.stream()
                .map(party -> new Genesis.Founder(party, publicKeyFor(party + "root")))
                .toList(),
            new byte[Genesis.NONCE_BYTES]);
    state = LineState.of(genesis.lineId());
    Terms first =
        TermsDefaults.firstTerms(
            parties.getFirst(),
            parties.stream().map(InMemoryLine::partyTerms).toList(),
            List.of("transit"),
            List.of(),
            List.of());
    termsHash = first.hash();
    for (String party : parties) {
      boolean isFounder = party.equals(parties.getFirst());
      applyAccepted(
          party, "root", beginChainBody(isFounder ? Optional.of(genesis) : Optional.empty()));
    }
    for (String party : parties) {
      boolean isProposer = party.equals(parties.getFirst());
      applyAccepted(
          party,
          "root",
          isProposer
              ? new TermsBody.Propose(new CborBytes(first.encode()))
              : new TermsBody.Sign(termsHash));
    }
    parties.forEach(party -> applyAccepted(party, "one", beginChainBody(Optional.empty())));
  }

  private static ChainBody.Begin beginChainBody(Optional<Genesis> genesis) {
    return new ChainBody.Begin(List.of(), genesis);
  }

  private void applyAccepted(String party, String node, Body body) {
    applyAccepted(nextEntry(party, node, body, nextIndex));
  }

  /**
   * Creates the next entry of the record: a statement with the given body, signed by the given
   * party's node.
   */
  Entry nextEntry(String party, Body body) {
    return nextEntry(party, "one", body, nextIndex);
  }

  /**
   * Creates the next entry of the record, as if its signer had read only the first {@code basis}
   * entries.
   */
  Entry nextEntry(String party, Body body, long basis) {
    return nextEntry(party, "one", body, basis);
  }

  private Entry nextEntry(String party, String node, Body body, long basis) {
    ChainWriter chainWriter =
        chainWriters.computeIfAbsent(party + node, _ -> new ChainWriter(party, node));
    Header header =
        new Header(
            state.line(),
            chainWriter.chain,
            chainWriter.sequence++,
            chainWriter.previous,
            new Basis(basis, Merkle.EMPTY_ROOT),
            state.terms().isPresent() ? termsHash : null,
            Mode.LIVE,
            body.kind().code(),
            START_US + nextIndex);
    Statement statement = Statements.sign(chainWriter.signer, header, body.content());
    chainWriter.previous = statement.id();
    return new Entry(
        nextIndex++,
        statement.bytes(),
        true,
        true,
        false,
        Optional.of(new VerifiedSignature(statement.id(), chainWriter.signer.publicKey())));
  }

  Outcome apply(Entry entry) {
    return state.apply(entry);
  }

  Outcome applyAccepted(Entry entry) {
    Outcome outcome = apply(entry);
    if (!outcome.code().equals(Outcome.OK)) {
      throw new IllegalStateException(outcome.code() + ": " + outcome.sentence());
    }
    return outcome;
  }

  /** Returns the number of entries created so far. */
  long entryCount() {
    return nextIndex;
  }

  static PartyTerms partyTerms(String name) {
    return new PartyTerms(
        name,
        publicKeyFor(name + "root"),
        List.of(new PartyTerms.NodeKey("one", publicKeyFor(name + "one"))),
        publicKeyFor(name + "log"),
        publicKeyFor(name + "outcomes"),
        publicKeyFor(name + "cosigner"),
        List.of("duty"));
  }

  static PublicKey publicKeyFor(String name) {
    byte[] seed = Arrays.copyOf(name.getBytes(StandardCharsets.US_ASCII), SigningKey.SEED_BYTES);
    return SigningKey.fromSeed(seed).publicKey();
  }
}
