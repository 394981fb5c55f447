package hotline.simulator.greedy;

import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.statement.Basis;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import org.jspecify.annotations.Nullable;

/** A node of a party, or its root key, as far as the fold knows it: a key and its chains. */
final class FoldNode {
  private final LineId line;
  private final String party;
  private final String node;
  private PublicKey key;
  private long starts;
  private Incarnation routine;
  private Incarnation urgent;
  private long next;
  private long nextUrgent;
  private @Nullable StatementId previous;

  FoldNode(LineId line, String party, String node, PublicKey key) {
    this.line = line;
    this.party = party;
    this.node = node;
    this.key = key;
    this.routine = incarnation(0);
    this.urgent = routine;
  }

  /** The thief of a key begins chains of its own. */
  private Incarnation incarnation(long start) {
    return new Incarnation(key.id().bits(), start);
  }

  /** Signs with zeros: {@link FoldLine} vouches for each signature. */
  private record Unsigned(PublicKey publicKey) implements Signer {
    @Override
    public byte[] sign(byte[] message) {
      return new byte[64];
    }
  }

  /**
   * The header fields that a node chooses for a statement.
   *
   * @param basis how many entries of the record the signer had verified
   * @param terms the hash of the terms that the signer goes by
   */
  record Choices(long timeUs, Lane lane, Mode mode, long basis, @Nullable Hash terms) {
    Choices at(long anotherUs) {
      return new Choices(anotherUs, lane, mode, basis, terms);
    }

    Choices in(Mode another) {
      return new Choices(timeUs, lane, another, basis, terms);
    }
  }

  String party() {
    return party;
  }

  PublicKey key() {
    return key;
  }

  /** Signs with another key from here on, in the same chains. */
  void use(PublicKey other) {
    key = other;
  }

  /** Begins new chains, as a node does at every start; a BEGIN has to come first. */
  void restart() {
    restartUrgent();
    routine = urgent;
    next = 0;
    previous = null;
  }

  /** Begins a new urgent chain, as a root key does for each word about keys. */
  void restartUrgent() {
    urgent = incarnation(++starts);
    nextUrgent = 0;
  }

  /** Signs, as the next of its chain; nothing is used up before {@link #recorded}. */
  Statement sign(Body body, Choices chosen) {
    boolean isUrgent = chosen.lane() == Lane.URGENT;
    Chain chain = new Chain(party, node, isUrgent ? urgent : routine, chosen.lane());
    Header all =
        new Header(
            line,
            chain,
            isUrgent ? nextUrgent : next,
            isUrgent ? null : previous,
            isUrgent ? null : new Basis(chosen.basis(), Merkle.EMPTY_ROOT),
            isUrgent ? null : chosen.terms(),
            chosen.mode(),
            body.kind().code(),
            chosen.timeUs());
    return Statements.sign(new Unsigned(key), all, body.content());
  }

  /** The statement has its place; the chain goes on behind it. */
  void recorded(Statement statement) {
    if (statement.header().chain().lane() == Lane.URGENT) {
      nextUrgent = statement.header().sequence() + 1;
    } else {
      next = statement.header().sequence() + 1;
      previous = statement.id();
    }
  }

  /** The lane in which a node says this unless it is asked for another. */
  static Lane laneOf(Body body) {
    return body.kind().lanes() == Kind.Lanes.ROUTINE ? Lane.ROUTINE : Lane.URGENT;
  }
}
