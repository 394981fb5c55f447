package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.RulesVersion;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.TermsBody;
import hotline.line.body.WatchBody;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.terms.Clauses;
import hotline.record.statement.ChainHeads;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests that a node can restart any number of times under version 2 of the rules, although each
 * restart begins new chains. See {@link Chains}.
 */
class NodeRestartsTest {
  private static final int RESTART_COUNT = ChainHeads.INCARNATIONS_MAX + 10;

  @Test
  void stopAndNewChainAreAcceptedAfterEveryRestart() {
    TestLine line = TestLine.createWithRules(RulesVersion.TWO);
    assertThat(countAcceptedRestarts(line)).isEqualTo(RESTART_COUNT);
  }

  @GateTest
  @Test
  void numberOfRestartsIsLimitedUnderRulesOne() {
    TestLine line = TestLine.createWithRules(RulesVersion.ONE);
    // Founding the line used one of South's permitted chains, so South can restart one time fewer
    // than the limit on chains.
    assertThat(countAcceptedRestarts(line)).isEqualTo(ChainHeads.INCARNATIONS_MAX - 1);
    assertThat(line.outcomes.getLast().code()).isEqualTo("chains-full");
  }

  /**
   * Checks that a node that has reached the restart limit can still upgrade to version 2 of the
   * rules. The node declares its support for version 2 in the last chain that it was able to begin.
   */
  @GateTest
  @Test
  void upgradeToRulesTwoLiftsRestartLimit() {
    TestLine line = TestLine.createWithRules(RulesVersion.ONE);
    int last = countAcceptedRestarts(line) - 1;
    line.nodeSigner("south").startNewIncarnation(1000 + last);
    line.nodeSigner("south").advanceChainPast(lastAcceptedRoutineStatement(line, "south"));
    line.submit("south", new TermsBody.KnowRules(2));
    line.submit("north", new TermsBody.KnowRules(2));
    line.agreeOnTerms(
        line.terms().draftSuccessor().set(Clauses.RULES, Optional.of(RulesVersion.TWO)).build());
    line.nodeSigner("south").startNewIncarnation(1);
    assertThat(line.submit("south", MessageBody.Message.withoutContent(Kind.STOP)).code())
        .isEqualTo("ok");
    assertThat(countAcceptedRestarts(line, 10_000)).isEqualTo(RESTART_COUNT);
  }

  private static Statement lastAcceptedRoutineStatement(TestLine line, String party) {
    for (int i = line.entries.size() - 1; ; i--) {
      if (line.outcomes.get(i).verdict() == Verdict.ACCEPTED
          && Statements.parse(line.entries.get(i)) instanceof Statement statement
          && statement.header().chain().party().equals(party)
          && statement.header().chain().lane() == Lane.ROUTINE) {
        return statement;
      }
    }
  }

  private static int countAcceptedRestarts(TestLine line) {
    return countAcceptedRestarts(line, 1000);
  }

  private static int countAcceptedRestarts(TestLine line, long firstIncarnation) {
    TestSigner south = line.nodeSigner("south");
    for (int i = 0; i < RESTART_COUNT; i++) {
      south.startNewIncarnation(firstIncarnation + i);
      if (!line.submit(south, MessageBody.Message.withoutContent(Kind.STOP)).code().equals("ok")
          || !line.submit(south, TestLine.beginChainBody()).code().equals("ok")) {
        return i;
      }
    }
    return RESTART_COUNT;
  }

  @GateTest
  @Test
  void statementsCannotBeReplayedAfterTheirChainIsForgotten() {
    TestLine line = TestLine.createWithRules(RulesVersion.TWO);
    TestSigner south = line.nodeSigner("south");
    Statement late = line.draft(south, MessageBody.Message.withoutContent(Kind.WARNING)).sign();
    line.submitAccepted(south, MessageBody.Message.withoutContent(Kind.STOP));
    Statement take = line.draft(south, new WatchBody.Take("duty", "Boris")).sign();
    int before = line.entries.size();
    assertThat(countAcceptedRestarts(line)).isEqualTo(RESTART_COUNT);
    for (byte[] entry : List.copyOf(line.entries.subList(0, before))) {
      assertThat(line.appendEntry((Statement) Statements.parse(entry)).code())
          .isEqualTo("duplicate");
    }
    assertThat(line.appendEntry(take).code())
        .as("the routine chain has been evicted")
        .isEqualTo("not-begun");
    assertThat(line.appendEntry(late).code())
        .as("an urgent message may be recorded late")
        .isEqualTo("ok");
    assertThat(line.appendEntry(late).code()).isEqualTo("duplicate");
  }
}
