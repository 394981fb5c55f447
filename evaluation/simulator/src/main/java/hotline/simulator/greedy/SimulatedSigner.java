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

/**
 * Signs statements for a simulated party's node or root key. It holds only what the line's state
 * machine can observe: the public key and the position in each statement chain.
 */
final class SimulatedSigner {
  private final LineId line;
  private final String party;
  private final String node;
  private PublicKey key;
  private long begunChainCount;
  private Incarnation routineChainIncarnation;
  private Incarnation urgentChainIncarnation;
  private long nextRoutineSequence;
  private long nextUrgentSequence;
  private @Nullable StatementId previousStatementId;

  SimulatedSigner(LineId line, String party, String node, PublicKey key) {
    this.line = line;
    this.party = party;
    this.node = node;
    this.key = key;
    this.routineChainIncarnation = deriveChainIncarnation(0);
    this.urgentChainIncarnation = routineChainIncarnation;
  }

  /**
   * Derives the incarnation (the identifier) of a new statement chain from the signing key, so that
   * chains begun with different keys never collide.
   */
  private Incarnation deriveChainIncarnation(long chainNumber) {
    return new Incarnation(key.id().bits(), chainNumber);
  }

  /**
   * A signer whose signatures are all zeros. That is sufficient because {@link StateMachineLine}
   * treats every signature as verified.
   */
  private record DummySigner(PublicKey publicKey) implements Signer {
    @Override
    public byte[] sign(byte[] message) {
      return new byte[64];
    }
  }

  /**
   * The header fields that a node chooses for a statement.
   *
   * @param basis the number of record entries that the signer had verified
   * @param terms the hash of the terms that the signer considers in force
   */
  record HeaderFields(long timeUs, Lane lane, Mode mode, long basis, @Nullable Hash terms) {
    HeaderFields withTimeUs(long newTimeUs) {
      return new HeaderFields(newTimeUs, lane, mode, basis, terms);
    }

    HeaderFields withMode(Mode newMode) {
      return new HeaderFields(timeUs, lane, newMode, basis, terms);
    }
  }

  String party() {
    return party;
  }

  PublicKey key() {
    return key;
  }

  /** Switches to another signing key, while continuing the same statement chains. */
  void switchKey(PublicKey newKey) {
    key = newKey;
  }

  /**
   * Begins new routine and urgent statement chains, as a node does at every start. The next routine
   * statement must be a BEGIN.
   */
  void beginNewChains() {
    beginNewUrgentChain();
    routineChainIncarnation = urgentChainIncarnation;
    nextRoutineSequence = 0;
    previousStatementId = null;
  }

  /**
   * Begins a new chain of urgent statements. A root key does this for each enrolment or revocation
   * that it signs.
   */
  void beginNewUrgentChain() {
    urgentChainIncarnation = deriveChainIncarnation(++begunChainCount);
    nextUrgentSequence = 0;
  }

  /**
   * Signs the next statement of a chain. The chain does not advance until {@link #advanceChainPast}
   * is called.
   */
  Statement sign(Body body, HeaderFields headerFields) {
    boolean isUrgent = headerFields.lane() == Lane.URGENT;
    Chain chain =
        new Chain(
            party,
            node,
            isUrgent ? urgentChainIncarnation : routineChainIncarnation,
            headerFields.lane());
    Header header =
        new Header(
            line,
            chain,
            isUrgent ? nextUrgentSequence : nextRoutineSequence,
            isUrgent ? null : previousStatementId,
            isUrgent ? null : new Basis(headerFields.basis(), Merkle.EMPTY_ROOT),
            isUrgent ? null : headerFields.terms(),
            headerFields.mode(),
            body.kind().code(),
            headerFields.timeUs());
    return Statements.sign(new DummySigner(key), header, body.content());
  }

  /** Advances the chain to which the statement belongs, so that the next statement follows it. */
  void advanceChainPast(Statement statement) {
    if (statement.header().chain().lane() == Lane.URGENT) {
      nextUrgentSequence = statement.header().sequence() + 1;
    } else {
      nextRoutineSequence = statement.header().sequence() + 1;
      previousStatementId = statement.id();
    }
  }

  /**
   * Returns the lane (routine or urgent) in which a node normally sends a statement with the given
   * body.
   */
  static Lane defaultLaneFor(Body body) {
    return body.kind().allowedLanes() == Kind.Lanes.ROUTINE ? Lane.ROUTINE : Lane.URGENT;
  }
}
