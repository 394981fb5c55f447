package hotline.record.statement;

import hotline.record.statement.ChainVerdict.Admitted;
import hotline.record.statement.ChainVerdict.BegunAgain;
import hotline.record.statement.ChainVerdict.ChainsFull;
import hotline.record.statement.ChainVerdict.DoubleUsed;
import hotline.record.statement.ChainVerdict.Duplicate;
import hotline.record.statement.ChainVerdict.Gap;
import hotline.record.statement.ChainVerdict.NamesNothing;
import hotline.record.statement.ChainVerdict.NotBegun;
import hotline.record.statement.ChainVerdict.TimeWentBack;
import hotline.record.statement.ChainVerdict.TooLate;
import hotline.record.statement.ChainVerdict.Used;
import hotline.record.statement.ChainVerdict.Withdrawn;
import hotline.record.statement.ChainVerdict.WrongPrevious;
import java.util.Objects;

/**
 * Decides whether a statement fits its chain. The host, the followers and offline verifiers all use
 * these rules.
 *
 * <p><b>Routine.</b> Number 0, and only number 0, is a BEGIN, and has no previous statement. Each
 * later statement has the next number, links to its predecessor, and is signed no earlier than it.
 *
 * <p><b>WITHDRAW.</b> A node that has signed a statement O with number n, and does not see it
 * ordered, may sign one WITHDRAW with number n, the same predecessor, and O's ID in its content.
 * Whichever is ordered first takes effect. The other is then refused ({@link Withdrawn} or {@link
 * TooLate}), which is not evidence against the node. Number n + 1 links to O in both cases, so the
 * node can continue signing before it knows the result. Neither a BEGIN nor a WITHDRAW can be
 * withdrawn; an unwanted chain is simply abandoned. A second WITHDRAW, or one that names a
 * statement other than the holder of the number, counts as a double use of the number.
 *
 * <p><b>Urgent.</b> Each number may be used once, in any order and with gaps. There is no BEGIN and
 * no WITHDRAW, and the link to a previous statement is ignored.
 *
 * <p>A new incarnation does not close earlier ones, whose statements may still be in transit.
 *
 * <p>The signature, the line and the signer's rights are checked elsewhere.
 */
public final class ChainRules {
  private ChainRules() {}

  /** Returns the verdict on a statement, given the entries so far. It does not modify the heads. */
  public static ChainVerdict check(ChainHeads heads, Claim claim) {
    return switch (claim.header().chain().lane()) {
      case ROUTINE -> checkRoutine(heads, claim);
      case URGENT -> checkUrgent(heads, claim);
    };
  }

  /**
   * Returns the verdict on a statement whose number is already used in the record: {@link
   * Duplicate}, {@link Withdrawn}, {@link TooLate} or {@link DoubleUsed}.
   *
   * <p>The verdict {@link DoubleUsed} is symmetric. If both signatures are valid, the two
   * statements prove to any third party that their node contradicted itself.
   *
   * @throws IllegalArgumentException unless both have the same line, chain and number
   */
  public static ChainVerdict compare(Claim ordered, Claim later) {
    Header first = ordered.header();
    Header second = later.header();
    if (!first.line().equals(second.line())
        || !first.chain().equals(second.chain())
        || first.sequence() != second.sequence()) {
      throw new IllegalArgumentException(
          "the statements do not have the same line, chain and number");
    }
    if (ordered.id().equals(later.id())) {
      return new Duplicate();
    }
    if (isValidWithdrawal(ordered, later)) {
      return new Withdrawn(ordered.id());
    }
    return isValidWithdrawal(later, ordered)
        ? new TooLate(ordered.id())
        : new DoubleUsed(ordered.id());
  }

  /** Returns whether the first statement is a valid withdrawal of the second. */
  private static boolean isValidWithdrawal(Claim withdraw, Claim original) {
    return withdraw.header().chain().lane() == Lane.ROUTINE
        && withdraw.header().sequence() > 0
        && withdraw.isWithdraw()
        && !original.isWithdraw()
        && original.id().equals(withdraw.withdraws())
        && Objects.equals(withdraw.header().previous(), original.header().previous());
  }

  private static ChainVerdict checkRoutine(ChainHeads heads, Claim claim) {
    Header header = claim.header();
    if (header.sequence() == 0) {
      return checkFirstStatement(heads, claim);
    }
    if (claim.isBegin()) {
      return new BegunAgain();
    }
    RoutineHead head = heads.routine(header.chain()).orElse(null);
    if (head == null) {
      return new NotBegun();
    }
    if (header.sequence() <= head.sequence()) {
      return checkReusedSequenceNumber(head, claim);
    }
    if (header.sequence() > head.sequence() + 1) {
      return new Gap(head.sequence() + 1);
    }
    if (!head.link().equals(header.previous())) {
      return new WrongPrevious(head.link());
    }
    if (header.timeUs() < head.timeUs()) {
      return new TimeWentBack(head.timeUs());
    }
    return claim.isWithdraw() && claim.withdraws() == null ? new NamesNothing() : new Admitted();
  }

  private static ChainVerdict checkFirstStatement(ChainHeads heads, Claim claim) {
    if (!claim.isBegin()) {
      return new NotBegun();
    }
    if (claim.header().previous() != null) {
      return new WrongPrevious(null);
    }
    RoutineHead head = heads.routine(claim.header().chain()).orElse(null);
    if (head != null) {
      return checkReusedSequenceNumber(head, claim);
    }
    return heads.hasReachedChainLimit(claim.header().chain()) ? new ChainsFull() : new Admitted();
  }

  /**
   * Returns the verdict on a statement whose number is already used. It is the same as that of
   * {@link #compare}, but uses only what the chain's head records.
   */
  private static ChainVerdict checkReusedSequenceNumber(RoutineHead head, Claim claim) {
    Header header = claim.header();
    if (header.sequence() < head.sequence()) {
      return new Used(header.sequence());
    }
    if (claim.id().equals(head.id())) {
      return new Duplicate();
    }
    boolean samePrevious = Objects.equals(header.previous(), head.before());
    if (samePrevious
        && !claim.isWithdraw()
        && head.isWithdrawal()
        && claim.id().equals(head.link())) {
      return new Withdrawn(head.id());
    }
    return samePrevious && !head.isWithdrawal() && head.id().equals(claim.withdraws())
        ? new TooLate(head.id())
        : new DoubleUsed(head.id());
  }

  private static ChainVerdict checkUrgent(ChainHeads heads, Claim claim) {
    Header header = claim.header();
    UrgentChain chain = heads.findUrgentChain(header.chain()).orElse(null);
    if (chain == null) {
      return heads.hasReachedChainLimit(header.chain()) ? new ChainsFull() : new Admitted();
    }
    if (!chain.isUsed(header.sequence())) {
      return new Admitted();
    }
    return chain
        .findStatementId(header.sequence())
        .<ChainVerdict>map(id -> id.equals(claim.id()) ? new Duplicate() : new DoubleUsed(id))
        .orElse(new Used(header.sequence()));
  }
}
