package hotline.node.scenario.casefile;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.OfferState;
import hotline.api.view.PartyState;
import hotline.api.view.TermsState;
import hotline.api.view.Views;
import hotline.line.terms.Clauses;
import hotline.line.terms.Terms;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a node automatically withdraws its own offers and proposals when they expire, and that
 * a scheduled change of status takes effect without any action by an officer.
 */
@GateTest
class ExpiryWithdrawerTest {
  @TempDir Path folder;

  private static List<String> statementKindsRecordedByNorth(TwoNodes line) {
    return line.south().record().entries(0, 1000).stream()
        .filter(each -> each.party().equals(NORTH))
        .map(Views.Entry::kind)
        .toList();
  }

  @Test
  void offerAndProposalAreWithdrawnWhenTheyExpire() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String offer =
          Objects.requireNonNull(
              assertSucceeded(line.north().submit(new StatusRequest.Offer(null, "As before.", 600)))
                  .id());
      Terms next =
          line.defaultTerms().draftSuccessor().set(Clauses.LANGUAGES, List.of("en", "fr")).build();
      String lapses =
          line.clock.instant().plusSeconds(600).truncatedTo(ChronoUnit.SECONDS).toString();
      assertSucceeded(line.north().submit(new TermsRequest.Propose(next.encode(), lapses)));
      line.waitUntil(
          () -> line.south().restorationOffers().offers().size() == 1, "south sees the offer");
      assertThat(statementKindsRecordedByNorth(line))
          .doesNotContain("OFFER-WITHDRAW", "TERMS-WITHDRAW");
      line.advanceClockMinutes(11);
      line.waitUntil(
          () ->
              statementKindsRecordedByNorth(line)
                  .containsAll(List.of("OFFER-WITHDRAW", "TERMS-WITHDRAW")),
          "both are withdrawn");
      assertThat(
              line.south()
                  .submit(new StatusRequest.Decide(offer, StatusRequest.Verb.ACCEPT, ""))
                  .code())
          .isEqualTo("offer-ended");
      assertThat(line.south().restorationOffers().offers().getFirst().state())
          .isEqualTo(OfferState.LAPSED);
      assertThat(line.south().terms().endedTerms().getFirst().state()).isEqualTo(TermsState.LAPSED);
    }
  }

  @Test
  void scheduledRestorationReopensTheLine() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      assertSucceeded(
          line.north()
              .submit(new StatusRequest.State(PartyState.SUSPENDED, null, null, "Near pass.")));
      String later =
          line.clock.instant().plus(Duration.ofHours(1)).truncatedTo(ChronoUnit.SECONDS).toString();
      assertSucceeded(
          line.north().submit(new StatusRequest.State(PartyState.IN_FORCE, later, null, "Again.")));
      line.waitUntil(
          () -> line.south().partyStatus().statusDeclarations().size() >= 2,
          "South sees both statuses");
      assertThat(line.south().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 60)).code())
          .isEqualTo("suspended");
      line.advanceClockMinutes(61);
      line.waitUntil(
          () -> line.south().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 60)).done(),
          "South can declare a notice again");
    }
  }
}
