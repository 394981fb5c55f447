package hotline.line;

import hotline.line.base.Correction;
import hotline.line.base.RulesVersion;
import hotline.record.statement.Chain;
import hotline.record.statement.ChainHeads;
import hotline.record.statement.ChainRules;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Claim;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Where the chains of a line stand. Under rules 1 each is known for ever, and a node may begin
 * {@value ChainHeads#INCARNATIONS_MAX} in a lane. From rules 2 on a node may begin any number, and
 * the {@value #ROUTINE_KEPT} routine and {@value #URGENT_KEPT} urgent ones that it used last are
 * known. A forgotten chain brings nothing back, because {@link Admission} refuses each statement
 * that stands in the record.
 *
 * <p>Each start takes two chains, and each word of a root key takes one. If all were kept, a
 * party's STOP would be refused one day.
 *
 * <p><b>Limits.</b> An alarm that was never recorded can still enter days late. If a node has
 * signed two alarms with one number in a forgotten chain, both enter, and prove that against it.
 *
 * <p><b>Not chosen.</b> A limit by signed time: one start with a wrong clock would shut out the
 * alarms after it. One chain over all starts: a restored node would use its numbers again.
 */
final class Chains {
  /** Each takes some 300 bytes. */
  private static final int ROUTINE_KEPT = 64;

  /** An urgent chain takes up to 240 KB: 1,024 used numbers with their ids, and as many gaps. */
  private static final int URGENT_KEPT = 2;

  private static final Incarnation ANY = new Incarnation(0, 0);

  private final ChainHeads heads = new ChainHeads();

  /** By node and lane, as a chain of incarnation 0: the chains that are known, last used last. */
  private final Map<Chain, SequencedSet<Chain>> used = new HashMap<>();

  ChainHeads heads() {
    return heads;
  }

  /** Whether a statement that does not stand in the record has its place in its chain. */
  ChainVerdict check(Claim claim, RulesVersion rules) {
    ChainVerdict verdict = ChainRules.check(heads, claim);
    return rules.has(Correction.STARTS) && isOnlyForgotten(claim, verdict)
        ? new ChainVerdict.Admitted()
        : verdict;
  }

  /**
   * Whether a refusal only results from forgotten chain data. An urgent chain with many gaps treats
   * the oldest gaps as used, and a late alarm may have such a number.
   */
  private static boolean isOnlyForgotten(Claim claim, ChainVerdict verdict) {
    return verdict instanceof ChainVerdict.ChainsFull
        || (verdict instanceof ChainVerdict.Used && claim.header().chain().lane() == Lane.URGENT);
  }

  /** Notes that a statement was recorded under these rules. */
  void admit(Claim claim, RulesVersion rules) {
    Chain chain = claim.header().chain();
    SequencedSet<Chain> own =
        used.computeIfAbsent(
            new Chain(chain.party(), chain.node(), ANY, chain.lane()), _ -> new LinkedHashSet<>());
    if (own.isEmpty() || !own.getLast().equals(chain)) {
      own.addLast(chain);
    }
    if (rules.has(Correction.STARTS)) {
      while (own.size() > (chain.lane() == Lane.ROUTINE ? ROUTINE_KEPT : URGENT_KEPT)) {
        heads.forget(own.removeFirst());
      }
      if (ChainRules.check(heads, claim) instanceof ChainVerdict.Used) {
        return;
      }
    }
    heads.admit(claim);
  }
}
