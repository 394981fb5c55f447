package hotline.record.statement;

import static hotline.record.statement.ChainRulesTest.routineClaim;
import static hotline.record.statement.ChainRulesTest.withdrawalClaim;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.record.statement.ChainVerdict.Admitted;
import hotline.record.statement.ChainVerdict.Used;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Delivers every sequence of five statements (six in the long suite) from a small chain to the
 * host. The rules, which see only the chain heads, must agree with an oracle that sees the whole
 * history.
 */
class ChainRulesExhaustiveTest {
  private static final int DELIVERIES_PER_SEQUENCE = Suite.isLong() ? 6 : 5;

  private static final Claim BEGIN_CLAIM = routineClaim(1, 0, null, Header.BEGIN);
  private static final Claim FIRST_CLAIM = routineClaim(2, 1, BEGIN_CLAIM, 46);
  private static final Claim WITHDRAWAL_OF_FIRST = withdrawalClaim(3, 1, BEGIN_CLAIM, FIRST_CLAIM);
  private static final Claim SECOND_CLAIM = routineClaim(4, 2, FIRST_CLAIM, 46);
  private static final Claim WITHDRAWAL_OF_SECOND =
      withdrawalClaim(5, 2, FIRST_CLAIM, SECOND_CLAIM);
  private static final Claim THIRD_CLAIM = routineClaim(6, 3, SECOND_CLAIM, 46);

  private static final List<Claim> HONEST_AND_DISHONEST_CLAIMS =
      List.of(
          BEGIN_CLAIM,
          FIRST_CLAIM,
          WITHDRAWAL_OF_FIRST,
          SECOND_CLAIM,
          WITHDRAWAL_OF_SECOND,
          THIRD_CLAIM,
          // An honest node never signs any of the following.
          routineClaim(10, 0, null, Header.BEGIN),
          routineClaim(11, 1, BEGIN_CLAIM, 46),
          withdrawalClaim(12, 1, BEGIN_CLAIM, FIRST_CLAIM),
          withdrawalClaim(13, 1, BEGIN_CLAIM, WITHDRAWAL_OF_FIRST),
          withdrawalClaim(14, 1, SECOND_CLAIM, FIRST_CLAIM),
          routineClaim(15, 2, WITHDRAWAL_OF_FIRST, 46),
          routineClaim(16, 1, BEGIN_CLAIM, Header.WITHDRAW));

  private long checkedDeliveryCount;

  @GateTest
  @Test
  void rulesAgreeWithOracleForEveryDeliveryOrder() {
    checkAllDeliverySequences(new ArrayList<>(), new ChainHeads(), DELIVERIES_PER_SEQUENCE);
    assertThat(checkedDeliveryCount).isGreaterThan(100_000);
  }

  private void checkAllDeliverySequences(List<Claim> ordered, ChainHeads heads, int remaining) {
    if (remaining == 0) {
      return;
    }
    for (Claim claim : HONEST_AND_DISHONEST_CLAIMS) {
      ChainVerdict verdict = ChainRules.check(heads, claim);
      checkedDeliveryCount++;
      if (isAdmissible(ordered, claim) != verdict instanceof Admitted) {
        throw new AssertionError(ordered + " then " + claim + ": " + verdict);
      }
      assertCompareAgreesWithCheck(ordered, claim, verdict);
      if (verdict instanceof Admitted) {
        ChainHeads after = ChainHeads.of(heads.toCbor()).orElseThrow();
        after.admit(claim);
        ordered.add(claim);
        checkAllDeliverySequences(ordered, after, remaining - 1);
        ordered.removeLast();
      } else {
        // A refusal consumes no sequence number, so delivery continues from the same state.
        checkAllDeliverySequences(ordered, heads, remaining - 1);
      }
    }
  }

  /** The oracle: decides from the whole history whether a statement may be admitted. */
  private static boolean isAdmissible(List<Claim> ordered, Claim claim) {
    Header header = claim.header();
    if (header.sequence() != ordered.size()) {
      return false;
    }
    if (ordered.isEmpty()) {
      return header.kind() == Header.BEGIN && header.previous() == null;
    }
    Claim last = ordered.getLast();
    StatementId link = last.withdraws() == null ? last.id() : last.withdraws();
    return header.kind() != Header.BEGIN
        && link.equals(header.previous())
        && (header.kind() != Header.WITHDRAW || claim.withdraws() != null);
  }

  /**
   * Checks that comparing with the statement that holds the sequence number gives the same verdict
   * as checking against the head.
   */
  private static void assertCompareAgreesWithCheck(
      List<Claim> ordered, Claim claim, ChainVerdict verdict) {
    long sequence = claim.header().sequence();
    boolean isLast = sequence == ordered.size() - 1;
    boolean isOlder = sequence < ordered.size() - 1;
    if (isOlder && !(verdict instanceof Used)) {
      throw new AssertionError(ordered + " then " + claim + ": " + verdict);
    }
    if (isLast) {
      ChainVerdict full = ChainRules.compare(ordered.getLast(), claim);
      if (!Objects.equals(full, verdict)) {
        throw new AssertionError(ordered + " then " + claim + ": " + verdict + " not " + full);
      }
    }
  }

  /** Two conflicting statements prove a double use regardless of which arrived first. */
  @Test
  void contradictionDoesNotDependOnOrder() {
    for (Claim first : HONEST_AND_DISHONEST_CLAIMS) {
      for (Claim second : HONEST_AND_DISHONEST_CLAIMS) {
        if (first.header().sequence() == second.header().sequence()) {
          assertThat(ChainRules.compare(first, second) instanceof ChainVerdict.DoubleUsed)
              .isEqualTo(ChainRules.compare(second, first) instanceof ChainVerdict.DoubleUsed);
        } else {
          assertThatThrownBy(() -> ChainRules.compare(first, second))
              .isInstanceOf(IllegalArgumentException.class);
        }
      }
    }
  }

  /**
   * A node signs BEGIN and three statements, and withdraws the middle two. For every order of
   * repeated delivery, the chain must reach its last statement, and no verdict may accuse the node
   * of misbehaviour.
   */
  @Test
  void honestNodeIsNeverAccusedOfMisbehaviour() {
    List<Claim> honest =
        List.of(
            BEGIN_CLAIM,
            FIRST_CLAIM,
            WITHDRAWAL_OF_FIRST,
            SECOND_CLAIM,
            WITHDRAWAL_OF_SECOND,
            THIRD_CLAIM);
    checkAllPermutations(new ArrayList<>(honest), 0);
  }

  private static void checkAllPermutations(List<Claim> order, int from) {
    if (from == order.size()) {
      ChainHeads heads = new ChainHeads();
      for (int round = 0; round < 4; round++) {
        for (Claim claim : order) {
          ChainVerdict verdict = ChainRules.check(heads, claim);
          assertThat(verdict).isNotInstanceOf(ChainVerdict.DoubleUsed.class);
          assertThat(verdict).isNotInstanceOf(ChainVerdict.WrongPrevious.class);
          if (verdict instanceof Admitted) {
            heads.admit(claim);
          }
        }
      }
      assertThat(heads.routine(BEGIN_CLAIM.header().chain()).orElseThrow().id())
          .isEqualTo(THIRD_CLAIM.id());
      return;
    }
    for (int i = from; i < order.size(); i++) {
      Collections.swap(order, from, i);
      checkAllPermutations(order, from + 1);
      Collections.swap(order, from, i);
    }
  }
}
