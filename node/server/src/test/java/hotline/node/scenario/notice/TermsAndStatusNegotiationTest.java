package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.IncidentRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.request.ThirdPartyRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.OfferState;
import hotline.api.view.PartyState;
import hotline.api.view.TermsState;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.api.view.casefile.RelayState;
import hotline.line.terms.Clauses;
import hotline.line.terms.Terms;
import hotline.node.scenario.TwoNodes;
import hotline.record.merkle.Merkle;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how two real nodes negotiate terms, suspensions and restorations when the parties disagree.
 */
@GateTest
@RatisInGate
class TermsAndStatusNegotiationTest {
  private static final Views.Scope WEST_ZONE_SCOPE = new Views.Scope("west", null);

  @TempDir Path folder;

  private static String assertSucceededAndGetId(Reply reply) {
    return Objects.requireNonNull(assertSucceeded(reply).id());
  }

  private static Terms termsWithFrenchAdded(TwoNodes line) throws Exception {
    return line.defaultTerms().draftSuccessor().set(Clauses.LANGUAGES, List.of("en", "fr")).build();
  }

  private static Optional<TermsViews.Terms> firstTermsInState(LineApi api, String state) {
    return api.terms().currentTerms().stream()
        .filter(each -> each.state().name().equals(state))
        .findFirst();
  }

  /** Terms come into force when the agreed time passes, without any action by the parties. */
  @Test
  void agreedTermsComeIntoForceAutomatically() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      long effectiveUs = (line.clock.instant().getEpochSecond() + 3_600) * 1_000_000;
      Terms later =
          termsWithFrenchAdded(line)
              .toDraft()
              .set(Clauses.EFFECTIVE_US, Optional.of(effectiveUs))
              .build();
      String hash = later.hash().hex();
      assertSucceeded(line.north().submit(new TermsRequest.Propose(later.encode())));
      line.waitUntil(
          () -> firstTermsInState(line.south(), "PROPOSED").isPresent(), "South sees the proposal");
      TermsViews.TermsDiff diff = line.south().terms().termsDiff(hash).orElseThrow();
      assertThat(Merkle.plain(line.south().terms().termsBytes(hash).orElseThrow()).hex())
          .isEqualTo(hash);
      assertThat(diff.against()).isEqualTo(line.defaultTerms().hash().hex());
      assertThat(diff.changes())
          .extracting(change -> change.what().toString())
          .contains("In force from")
          .doesNotContain("Host");
      assertSucceeded(
          line.south().submit(new TermsRequest.Decide(hash, TermsRequest.Verb.SIGN, "")));
      line.waitUntil(
          () -> firstTermsInState(line.north(), "AGREED").isPresent(), "all parties have signed");
      assertThat(
              line.north()
                  .submit(new TermsRequest.Decide(hash, TermsRequest.Verb.BEGIN, ""))
                  .code())
          .isEqualTo("terms-too-early");
      assertThat(firstTermsInState(line.north(), "IN_FORCE").orElseThrow().hash())
          .isNotEqualTo(hash);
      line.advanceClockMinutes(61);
      for (LineApi api : List.of(line.north(), line.south())) {
        line.waitUntil(
            () -> firstTermsInState(api, "IN_FORCE").orElseThrow().hash().equals(hash),
            "the new terms are in force");
      }
      assertThat(line.north().terms().currentTerms()).hasSize(1);
    }
  }

  @Test
  void proposedTermsCanBePartlyVetoedOrWithdrawn() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Terms proposed = termsWithFrenchAdded(line);
      String hash = proposed.hash().hex();
      assertSucceeded(line.north().submit(new TermsRequest.Propose(proposed.encode())));
      line.waitUntil(
          () -> firstTermsInState(line.south(), "PROPOSED").isPresent(), "South sees the proposal");
      assertSucceeded(
          line.south()
              .submit(
                  new TermsRequest.Decide(
                      hash, TermsRequest.Verb.REFUSE, "Nobody speaks it.", "languages")));
      line.waitUntil(() -> line.north().terms().endedTerms().size() == 1, "North sees the veto");
      TermsViews.Terms vetoed = line.north().terms().endedTerms().getFirst();
      assertThat(vetoed.state()).isEqualTo(TermsState.REFUSED);
      assertThat(vetoed.proposedBy()).isEqualTo(NORTH);
      assertThat(Objects.requireNonNull(vetoed.end()).scope()).isEqualTo("languages");
      assertThat(vetoed.end().by()).isEqualTo(SOUTH);

      Terms other = proposed.toDraft().set(Clauses.LANGUAGES, List.of("en", "de")).build();
      assertSucceeded(line.north().submit(new TermsRequest.Propose(other.encode())));
      assertSucceeded(
          line.north()
              .submit(
                  new TermsRequest.Decide(
                      other.hash().hex(), TermsRequest.Verb.WITHDRAW, "Too soon.")));
      line.waitUntil(
          () -> line.south().terms().endedTerms().size() == 2, "South sees the withdrawal");
      assertThat(line.south().terms().endedTerms().getFirst().state())
          .isEqualTo(TermsState.WITHDRAWN);
      assertThat(firstTermsInState(line.south(), "PROPOSED")).isEmpty();
    }
  }

  @Test
  void acceptedCounterOfferWithConditionsRestoresASuspendedZone() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      LineApi south = line.south();
      assertThat(north.partyStatus().contradictions()).isEmpty();
      // Backdate the suspension by a minute. A status contradicts an earlier one only if it covers
      // a time for which the party had declared a different status.
      String past =
          line.clock.instant().minusSeconds(60).truncatedTo(ChronoUnit.SECONDS).toString();
      assertSucceeded(
          north.submit(
              new StatusRequest.State(
                  PartyState.SUSPENDED, past, null, "Near pass.", WEST_ZONE_SCOPE)));
      line.waitUntil(
          () -> south.partyStatus().statusDeclarations().size() == 3,
          "South sees the zone's suspension");
      assertThat(south.partyStatus().statusDeclarations())
          .filteredOn(each -> each.scope().equals(WEST_ZONE_SCOPE))
          .singleElement()
          .satisfies(each -> {
            assertThat(each.state()).isEqualTo(PartyState.SUSPENDED);
            assertThat(each.party()).isEqualTo(NORTH);
            assertThat(each.contradicts()).hasSize(1);
          });
      assertThat(north.partyStatus().contradictions())
          .singleElement()
          .satisfies(each -> assertThat(each.earlier().state()).isEqualTo(PartyState.IN_FORCE));

      String offered =
          assertSucceededAndGetId(
              south.submit(
                  new StatusRequest.Offer(null, "As before.", 600, null, WEST_ZONE_SCOPE)));
      line.waitUntil(() -> north.restorationOffers().offers().size() == 1, "north sees the offer");
      Views.Condition.Rule rule =
          new Views.Condition.Rule(
              "transit", "west", "22:00-06:00", "10000 ft STD", "20000 ft STD");
      Views.Condition nights = new Views.Condition("Nights, high.", List.of(rule));
      String counter =
          assertSucceededAndGetId(
              north.submit(
                  new StatusRequest.Offer(nights, "By night.", 600, offered, WEST_ZONE_SCOPE)));
      line.waitUntil(
          () -> south.restorationOffers().offers().size() == 2, "south sees the counter-offer");
      Views.Offer counterOffer = south.restorationOffers().offers().getFirst();
      assertThat(counterOffer.counters()).isEqualTo(offered);
      assertThat(counterOffer.scope()).isEqualTo(WEST_ZONE_SCOPE);
      assertThat(counterOffer.condition()).isEqualTo(nights);
      assertSucceeded(
          south.submit(new StatusRequest.Decide(counter, StatusRequest.Verb.ACCEPT, "")));
      line.waitUntil(
          () ->
              north.restorationOffers().offers().stream()
                  .noneMatch(each -> each.state() == OfferState.OPEN),
          "one offer is accepted and the other is superseded");
      assertThat(north.restorationOffers().offers())
          .extracting(Views.Offer::state)
          .containsExactly(OfferState.ACCEPTED, OfferState.OVERTAKEN);
      Views.Condition invalidCondition =
          new Views.Condition(
              "?", List.of(new Views.Condition.Rule(null, null, "at night", null, null)));
      assertThat(
              north
                  .submit(new StatusRequest.State(PartyState.IN_FORCE, null, invalidCondition, ""))
                  .code())
          .isEqualTo("not-understood");
    }
  }

  @Test
  void entriesMadeDuringSuspensionAreListedAfterRestoration() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      LineApi south = line.south();
      assertThat(north.partyStatus().entriesDuringLastSuspension()).isEmpty();
      String suspended =
          assertSucceededAndGetId(
              north.submit(
                  new StatusRequest.State(PartyState.SUSPENDED, null, null, "Near pass.")));
      line.waitUntil(
          () -> south.partyStatus().entriesDuringLastSuspension().isPresent(),
          "south sees the suspension");
      assertThat(south.partyStatus().entriesDuringLastSuspension().orElseThrow().restoredAt())
          .isNull();
      Instant now = line.clock.instant().truncatedTo(ChronoUnit.SECONDS);
      String claim =
          assertSucceededAndGetId(
              south.submit(
                  new IncidentRequest.Claim(
                      null, "It was ours.", now.toString(), now.toString(), null, null)));
      line.waitUntil(
          () -> north.incidents().unattachedExhibits().size() == 1, "north sees the claim");
      String restored =
          assertSucceededAndGetId(
              north.submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "Again.")));
      for (LineApi api : List.of(north, south)) {
        line.waitUntil(
            () ->
                api.partyStatus()
                    .entriesDuringLastSuspension()
                    .filter(each -> each.restoredAt() != null)
                    .isPresent(),
            "the channel is restored");
        TermsViews.Reconciliation reconciliation =
            api.partyStatus().entriesDuringLastSuspension().orElseThrow();
        assertThat(reconciliation.suspendedBy()).isEqualTo(NORTH);
        assertThat(reconciliation.entries()).extracting(Views.Entry::id).contains(claim);
        assertThat(reconciliation.entries())
            .extracting(Views.Entry::id)
            .doesNotContain(suspended, restored);
        assertThat(reconciliation.more()).isZero();
        assertThat(reconciliation.scope()).isEqualTo(new Views.Scope(null, null));
      }
      // Suspending and restoring a single zone works in the same way. Until the zone is restored,
      // its suspension is shown beside the status of the whole line.
      Views.Scope part = new Views.Scope("west", null);
      assertSucceeded(
          north.submit(new StatusRequest.State(PartyState.SUSPENDED, null, null, "There.", part)));
      line.waitUntil(
          () ->
              south.line().parties().stream()
                  .anyMatch(each ->
                      each.state() == PartyState.IN_FORCE
                          && each.parts()
                              .equals(
                                  List.of(new TermsViews.PartStatus(part, PartyState.SUSPENDED)))),
          "South sees which zone is suspended");
      assertSucceeded(
          north.submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "Again.", part)));
      line.waitUntil(
          () ->
              south
                  .partyStatus()
                  .entriesDuringLastSuspension()
                  .filter(each -> each.restoredAt() != null && each.scope().equals(part))
                  .isPresent(),
          "the zone is restored");
      assertThat(south.line().parties()).allMatch(each -> each.parts().isEmpty());
    }
  }

  /**
   * Both parties must see which current notices a suspension affects and why. They must be informed
   * again when the suspension ends.
   */
  @Test
  void currentNoticesAreFlaggedOnSuspensionAndClearedOnRestoration() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Reply declared = line.north().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 10));
      assertSucceeded(declared);
      String entity = line.north().notices().notices(false).getFirst().entity();
      line.waitUntil(
          () -> line.south().notices().notice(entity).isPresent(), "south sees the notice");
      assertSucceeded(
          line.south()
              .submit(new StatusRequest.State(PartyState.SUSPENDED, null, null, "No more.")));
      for (LineApi api : List.of(line.north(), line.south())) {
        line.waitUntil(
            () -> !api.noticeExclusions().excludedNotices().outside().isEmpty(),
            "the notice is outside the channel");
        TermsViews.OutsideNotice outsideNotice =
            api.noticeExclusions().excludedNotices().outside().getFirst();
        assertThat(outsideNotice.entity()).isEqualTo(entity);
        assertThat(outsideNotice.own()).isEqualTo(api.line().party().equals(NORTH));
        assertThat(outsideNotice.reasons())
            .extracting(TermsViews.OutsideReason::party)
            .containsOnly(SOUTH);
        assertThat(outsideNotice.reasons().getFirst().why())
            .hasToString("suspended: the whole line");
        assertThat(api.line().troubles())
            .extracting(Views.Trouble::code)
            .contains("notices-outside");
      }
      assertSucceeded(
          line.south().submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "Again.")));
      for (LineApi api : List.of(line.north(), line.south())) {
        line.waitUntil(
            () -> !api.noticeExclusions().excludedNotices().again().isEmpty(),
            "the notice is inside the channel again");
        assertThat(api.noticeExclusions().excludedNotices().outside()).isEmpty();
        assertThat(api.noticeExclusions().excludedNotices().again().getFirst().entity())
            .isEqualTo(entity);
        assertThat(api.line().troubles()).isEmpty();
      }
    }
  }

  @Test
  void noticeCanBeRelayedToThirdPartyOnlyWithOwnersPermission() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      NoticeRequest.Declare circle = line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 10);
      assertSucceeded(line.north().submit(circle));
      assertSucceeded(
          line.north()
              .submit(
                  NoticeRequest.Declare.builder(circle.category())
                      .volumes(line.circleNotice("47.3 N 8.4 E", "1 NM", 30_000, 10).volumes())
                      .release(List.of("rescue"))
                      .build()));
      line.waitUntil(
          () -> line.south().notices().notices(false).size() == 2, "South sees both notices");
      for (FlightViews.Notice each : line.south().notices().notices(false)) {
        Reply reply = line.south().submit(relayRequest(each.reference()));
        assertThat(reply.code()).isEqualTo(each.release().isEmpty() ? "not-released" : "ok");
      }
    }
  }

  private static ThirdPartyRequest.Relay relayRequest(String noticeReference) {
    return new ThirdPartyRequest.Relay(null, noticeReference, "rescue", RelayState.HANDED_ON, "");
  }
}
