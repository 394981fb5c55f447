package hotline.node.wiring;

import hotline.line.Admission;
import hotline.line.LineState;
import hotline.line.base.Correction;
import hotline.line.rule.Refusals;
import hotline.node.outbox.VerifiedRecord;
import hotline.node.record.LocalRecord;
import hotline.record.signature.KeyId;
import hotline.record.statement.Chain;
import hotline.record.statement.ChainHeads;
import hotline.record.statement.ChainRules;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Header;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;

/** Determines from the local record whether one of this node's statements can still be recorded. */
final class RecordedRefusals implements VerifiedRecord {
  private final LocalRecord record;
  private final List<KeyId> ownKeyIds;

  /** Creates an instance for a node that signs with the given node and root keys. */
  RecordedRefusals(LocalRecord record, List<KeyId> ownKeyIds) {
    this.record = record;
    this.ownKeyIds = List.copyOf(ownKeyIds);
  }

  @Override
  public boolean contains(StatementId id) {
    return record.indexOf(id).isPresent();
  }

  @Override
  public Optional<FinalRefusal> findFinalRefusal(Statement statement) {
    return record.read(state ->
        Admission.check(state, statement, contains(statement.id()), Optional.empty())
                    instanceof Admission.Refuse(String code, Sentence sentence)
                && isFinal(code, statement, state)
            ? Optional.of(new FinalRefusal(code, sentence))
            : Optional.empty());
  }

  /** Returns whether a refusal would stand even if the local record lags behind the host's. */
  private boolean isFinal(String code, Statement statement, LineState state) {
    Header header = statement.header();
    if (code.equals(Refusals.UNKNOWN_KEY.code())) {
      // A key that the node still uses may yet be enrolled.
      return state.terms().isPresent() && !ownKeyIds.contains(statement.keyId());
    }
    if (code.equals(ChainVerdict.NOT_BEGUN)) {
      // Either the rules have evicted the chain, or they will never admit its BEGIN.
      Chain chain = header.chain();
      StatementId previous = header.previous();
      return (previous != null && contains(previous))
          || (!state.agreement().rules().has(Correction.STARTS)
              && state.heads().begun(chain.party(), chain.node(), chain.lane())
                  >= ChainHeads.INCARNATIONS_MAX);
    }
    return !code.equals(ChainVerdict.GAP) && !code.equals(Refusals.NOT_FOUNDED.code());
  }

  @Override
  public boolean lacksPredecessorOf(Statement statement) {
    ChainVerdict verdict = record.read(state -> ChainRules.check(state.heads(), statement.claim()));
    return verdict instanceof ChainVerdict.Gap || verdict instanceof ChainVerdict.NotBegun;
  }
}
