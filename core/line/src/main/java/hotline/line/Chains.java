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
 * Tracks the state of a line's statement chains. Under rules version 1, every chain is remembered
 * for ever, and a node may begin {@value ChainHeads#INCARNATIONS_MAX} chains per lane. From version
 * 2, a node may begin any number, and only its {@value #ROUTINE_CHAINS_MAX} routine and {@value
 * #URGENT_CHAINS_MAX} urgent chains that were used most recently are remembered. Forgetting a chain
 * does not allow replays, because {@link Admission} rejects every statement that is already in the
 * record.
 *
 * <p>Each start of a node uses two chains, and each statement signed by a root key uses one. If all
 * were retained, the limit would eventually cause a party's STOP to be refused.
 *
 * <p><b>Limitations.</b> An alarm that was never recorded can still be admitted days late. If a
 * node has signed two alarms with the same sequence number in a forgotten chain, both are admitted,
 * and they are evidence against that node.
 *
 * <p><b>Rejected alternatives.</b> With a limit based on signed time, one start with a wrong clock
 * would block later alarms. With a single chain across all starts, a node restored from a backup
 * would reuse sequence numbers.
 */
final class Chains {
  /**
   * The maximum number of routine-lane chains that are remembered for each node. Each chain takes
   * about 300 bytes of memory.
   */
  private static final int ROUTINE_CHAINS_MAX = 64;

  /**
   * The maximum number of urgent-lane chains that are remembered for each node. Each chain takes up
   * to 240 KB of memory, because it stores up to 1,024 used sequence numbers with their statement
   * ids, and as many ranges of missing numbers.
   */
  private static final int URGENT_CHAINS_MAX = 2;

  private static final Incarnation PLACEHOLDER_INCARNATION = new Incarnation(0, 0);

  private final ChainHeads chainHeads = new ChainHeads();

  /**
   * The remembered chains of each node and lane, least recently used first. Each key identifies a
   * party, a node and a lane, and is represented as a {@code Chain} with a placeholder incarnation.
   */
  private final Map<Chain, SequencedSet<Chain>> recentChainsByNodeAndLane = new HashMap<>();

  ChainHeads chainHeads() {
    return chainHeads;
  }

  /** Checks whether a statement that is not yet in the record fits into its chain. */
  ChainVerdict check(Claim claim, RulesVersion rules) {
    ChainVerdict verdict = ChainRules.check(chainHeads, claim);
    return rules.has(Correction.STARTS) && isRefusalDueToChainMemoryLimit(claim, verdict)
        ? new ChainVerdict.Admitted()
        : verdict;
  }

  /**
   * Returns whether a statement was refused only because of the limits on what is remembered about
   * chains. This happens if the node has begun too many chains, or if the sequence number of an
   * urgent statement counts as used. An urgent chain with many missing numbers treats the oldest as
   * used, although a statement with such a number may still arrive.
   */
  private static boolean isRefusalDueToChainMemoryLimit(Claim claim, ChainVerdict verdict) {
    return verdict instanceof ChainVerdict.ChainsFull
        || (verdict instanceof ChainVerdict.Used && claim.header().chain().lane() == Lane.URGENT);
  }

  /**
   * Adds a recorded statement to its chain. From rules version 2, also forgets the node's least
   * recently used chains if it has too many.
   */
  void addToChain(Claim claim, RulesVersion rules) {
    Chain chain = claim.header().chain();
    SequencedSet<Chain> nodeChains =
        recentChainsByNodeAndLane.computeIfAbsent(
            new Chain(chain.party(), chain.node(), PLACEHOLDER_INCARNATION, chain.lane()),
            _ -> new LinkedHashSet<>());
    if (nodeChains.isEmpty() || !nodeChains.getLast().equals(chain)) {
      nodeChains.addLast(chain);
    }
    if (rules.has(Correction.STARTS)) {
      while (nodeChains.size()
          > (chain.lane() == Lane.ROUTINE ? ROUTINE_CHAINS_MAX : URGENT_CHAINS_MAX)) {
        chainHeads.forget(nodeChains.removeFirst());
      }
      if (ChainRules.check(chainHeads, claim) instanceof ChainVerdict.Used) {
        return;
      }
    }
    chainHeads.admit(claim);
  }
}
