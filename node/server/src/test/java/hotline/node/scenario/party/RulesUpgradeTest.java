package hotline.node.scenario.party;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.TermsRequest;
import hotline.api.view.TermsViews;
import hotline.line.base.RulesVersion;
import hotline.line.terms.Clauses;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the upgrade of a running line to a newer version of the rules. Each node announces that it
 * supports the new version, and the parties then sign the change.
 */
@GateTest
@RatisInGate
class RulesUpgradeTest {
  @TempDir Path folder;

  @Test
  void nodesAnnounceSupportOnceAndPartiesSignTheUpgrade() throws Exception {
    try (TwoNodes line = new TwoNodes(folder, RulesVersion.ONE).start().agreeOnTerms()) {
      TermsViews.Rules before = line.north().rulesVersion().rules();
      assertThat(before.inForce()).isEqualTo(1);
      assertThat(before.ready()).isFalse();
      assertThat(line.north().submit(new TermsRequest.ProposeRules()).sentence())
          .isEqualTo(before.next());

      line.advanceClockMinutes(3);
      triggerRulesAnnouncements(line);
      line.waitUntil(
          () -> line.north().rulesVersion().rules().ready(),
          "both nodes have announced rules version 4");
      assertThat(rulesVersionAnnouncements(line.north()))
          .as("one announcement per party, refused under rules version 1")
          .hasSize(2);

      Reply proposed = assertSucceeded(line.north().submit(new TermsRequest.ProposeRules()));
      line.waitUntil(
          () -> line.south().rulesVersion().rules().proposed() != null, "south sees the proposal");
      String hash = line.south().rulesVersion().rules().proposed();
      assertSucceeded(
          line.south().submit(new TermsRequest.Decide(hash, TermsRequest.Verb.SIGN, "")));
      line.waitUntil(
          () -> line.north().rulesVersion().rules().inForce() == 4,
          "rules version 4 is in force at North");
      line.awaitAllEntriesConfirmedAtSouth();
      assertThat(proposed.index()).isNotNull();

      line.stop(SOUTH);
      line.stop(NORTH);
      line.start();
      assertThat(line.north().rulesVersion().rules().inForce()).isEqualTo(4);
      assertThat(line.south().rulesVersion().rules().inForce()).isEqualTo(4);
      assertThat(rulesVersionAnnouncements(line.south())).hasSize(2);
    }
  }

  @Test
  void firstTermsSelectTheRulesThatEveryNodeHasAnnounced() throws Exception {
    try (TwoNodes line = new TwoNodes(folder, RulesVersion.TWO).start()) {
      line.waitUntil(() -> draftedRules(line.north()).equals(List.of("4")), "both announcements");
      line.agreeOnTerms(
          line.defaultTerms().toDraft().set(Clauses.RULES, Optional.of(RulesVersion.FOUR)).build());
      assertThat(line.north().rulesVersion().rules().inForce()).isEqualTo(4);
    }
  }

  private static List<String> draftedRules(LineApi api) {
    return api.termsSheets().termsSheet().clauses().stream()
        .filter(each -> each.name().equals("rules"))
        .flatMap(each -> each.values().stream())
        .toList();
  }

  /**
   * Proposes new terms in order to wake the background task that announces a node's supported rules
   * versions. That task runs whenever a statement about terms is recorded.
   */
  private static void triggerRulesAnnouncements(TwoNodes line) throws Exception {
    assertSucceeded(
        line.south()
            .submit(
                new TermsRequest.Propose(line.defaultTerms().draftSuccessor().build().encode())));
  }

  private static List<String> rulesVersionAnnouncements(LineApi api) {
    return api.record().entries(0, 1_000).stream()
        .filter(each -> each.kind().equals("RULES-KNOWN"))
        .map(each -> each.party() + " " + each.code())
        .toList();
  }
}
