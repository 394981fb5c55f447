package hotline.line.terms;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.RulesVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

class PositionSharingTest {
  private static final Terms TERMS = TermsSamples.TERMS_WITH_EVERY_CLAUSE;

  /** The expected fault is the one that release 0.3.0 reports for these terms. */
  @Test
  void olderRulesTreatTheClauseAsAnUnknownKey() {
    assertThat(Terms.decode(TERMS.encode(), RulesVersion.ONE).fault())
        .contains("key 29 is unknown");
    assertThat(Terms.decode(TERMS.encode(), RulesVersion.TWO).fault())
        .contains("key 29 is unknown");
    assertThat(Terms.decode(TERMS.encode(), RulesVersion.THREE).toOptional()).contains(TERMS);
    Terms without = TERMS.toDraft().set(PositionSharing.CLAUSE, List.of()).build();
    assertThat(Terms.decode(without.encode(), RulesVersion.ONE).toOptional()).contains(without);
  }

  @Test
  void agreementAppliesInOneDirection() {
    assertThat(PositionSharing.between(TERMS, "north", "south")).isEmpty();
    assertThat(PositionSharing.between(TERMS, "south", "north").orElseThrow().describe().toString())
        .contains("transit", "every 4 s", "15 NM", "3000 ft", "not during a suspension");
  }

  @Test
  void partyThatLeavesTakesItsAgreementsAlong() {
    Terms three = Membership.withParty(TERMS, TermsSamples.partyTerms("west"));
    assertThat(Membership.withoutParty(three, "west").get(PositionSharing.CLAUSE)).hasSize(1);
    assertThat(Membership.withoutParty(three, "south").get(PositionSharing.CLAUSE)).isEmpty();
  }
}
