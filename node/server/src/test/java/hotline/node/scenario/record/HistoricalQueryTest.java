package hotline.node.scenario.record;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.LineView;
import hotline.api.request.BreachRequest;
import hotline.api.request.CaseRequest;
import hotline.api.request.FileRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.ThirdPartyRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.PartyState;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.api.view.casefile.BreachStep;
import hotline.api.view.casefile.BreachWord;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.notice.ConflictsTest;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a query about a past instant returns what the node showed at that instant. */
@GateTest
class HistoricalQueryTest {
  @TempDir Path folder;

  /**
   * The results of a node's queries at one instant. The times of last contact with other parties
   * are omitted, because the node does not store them.
   */
  private record NodeViews(
      List<Views.PartyStatus> parties,
      List<FlightViews.Notice> notices,
      List<FlightViews.Conflict> conflicts,
      List<MessagingViews.Message> messages,
      List<Views.Offer> offers,
      List<TermsViews.Terms> terms,
      List<TermsViews.ChannelWord> words,
      List<MessagingViews.Watch> watch,
      List<Object> disputes) {
    static NodeViews of(LineView view, List<Views.PartyStatus> parties) {
      return new NodeViews(
          parties.stream().map(NodeViews::withoutLastContact).toList(),
          view.notices().notices(true),
          view.conflicts().conflicts(false),
          view.messages().messages(1_000),
          view.restorationOffers().offers(),
          view.terms().currentTerms(),
          view.partyStatus().statusDeclarations(),
          view.watches().watch(),
          disputeViews(view));
    }

    /** Returns all views of disputes: breaches, incidents, cases and related items. */
    private static List<Object> disputeViews(LineView view) {
      return List.of(
          view.breachClaims().breaches(),
          view.lineStatistics().statistics(),
          view.incidents().allIncidents(),
          view.incidents().allIncidents().stream()
              .map(each -> view.incidents().incident(each.reference()))
              .toList(),
          view.incidents().unattachedExhibits(),
          view.workingGroup().cases(),
          view.workingGroup().cases().stream()
              .map(each -> view.workingGroup().findCase(each.reference()))
              .toList(),
          view.workingGroup().handedOff(),
          view.thirdPartiesAndObservers().thirdParties(),
          view.thirdPartiesAndObservers().observersAndWitnesses(),
          view.thirdPartiesAndObservers().relays(100),
          view.terms().endedTerms(),
          view.partyStatus().contradictions(),
          view.partyStatus().entriesDuringLastSuspension(),
          view.noticeExclusions().excludedNotices());
    }

    private static Views.PartyStatus withoutLastContact(Views.PartyStatus each) {
      return new Views.PartyStatus(
          each.party(),
          each.own(),
          each.state(),
          each.effective(),
          each.said(),
          each.condition(),
          each.words(),
          each.statementId(),
          each.confirmed(),
          null,
          each.parts(),
          each.restored(),
          each.telephone(),
          each.tested());
    }
  }

  private record CapturedViews(String description, Instant at, NodeViews shown) {}

  /**
   * Waits until the node's outbox is empty and two consecutive readings of its query results agree.
   * Returns those results and the instant at which they were read.
   */
  private static CapturedViews captureStableState(TwoNodes line, LineApi api, String description) {
    CapturedViews[] found = new CapturedViews[1];
    line.waitUntil(
        () -> {
          NodeViews before = NodeViews.of(api, api.line().parties());
          Instant at = line.clock.instant();
          NodeViews after = NodeViews.of(api, api.line().parties());
          found[0] = new CapturedViews(description, at, before);
          return before.equals(after) && api.line().outbox().waiting() == 0;
        },
        "the state is stable after " + description);
    line.runFor(Duration.ofMillis(1));
    return found[0];
  }

  @Test
  void historicalQueriesReproduceEarlierViews() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start()) {
      LineApi north = line.north();
      List<CapturedViews> moments = new ArrayList<>();
      moments.add(captureStableState(line, north, "nothing"));
      line.agreeOnTerms();
      moments.add(captureStableState(line, north, "terms"));
      assertSucceeded(north.submit(new WatchRequest.Take("duty", "Lt Smith")));
      assertSucceeded(north.submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 30)));
      line.waitUntil(
          () -> line.south().notices().notices(false).size() == 1, "South sees the notice");
      assertSucceeded(line.south().submit(line.circleNotice("47.02 N 8.03 E", "5 NM", 11_000, 30)));
      line.waitUntil(
          () -> ConflictsTest.findOnlyOpenConflict(north, "EXACT").isPresent(),
          "North sees the conflict");
      line.waitUntil(
          () ->
              ConflictsTest.findOnlyOpenConflict(line.south(), "EXACT")
                  .filter(each -> each.messageId() != null)
                  .isPresent(),
          "south is asked to move");
      moments.add(captureStableState(line, north, "a conflict"));
      FlightViews.Conflict conflict =
          ConflictsTest.findOnlyOpenConflict(line.south(), "EXACT").orElseThrow();
      NoticeRequest.Shift shift =
          line.south().planner().findShift(conflict.ownEntity()).orElseThrow();
      assertSucceeded(
          line.south()
              .submit(
                  new NoticeRequest.Shift(
                      shift.entity(),
                      shift.verticalFeet(),
                      shift.seconds(),
                      Objects.requireNonNull(conflict.messageId()))));
      line.waitUntil(() -> north.conflicts().conflicts(false).isEmpty(), "the conflict is cleared");
      moments.add(captureStableState(line, north, "a shift"));
      String stop =
          Objects.requireNonNull(
              assertSucceeded(
                      line.south().submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null)))
                  .id());
      line.waitUntil(() -> north.messages().message(stop).isPresent(), "North receives the STOP");
      moments.add(captureStableState(line, north, "STOP"));
      assertSucceeded(north.submit(new MessageRequest.Accept(stop, "duty", "Lt Smith")));
      assertSucceeded(
          line.south()
              .submit(
                  new StatusRequest.State(PartyState.SUSPENDED, null, null, "after a near pass")));
      line.waitUntil(
          () ->
              north.line().parties().stream()
                  .anyMatch(each -> each.state() == PartyState.SUSPENDED),
          "North sees the suspension");
      moments.add(captureStableState(line, north, "suspension"));

      for (CapturedViews each : moments.reversed()) {
        var past = north.viewAsOf(each.at());
        assertThat(NodeViews.of(past, past.parties()))
            .as(each.description())
            .usingRecursiveComparison()
            .withEqualsForType(Sentence::equals, Sentence.class)
            .isEqualTo(each.shown());
      }
      assertThat(north.viewAsOf(Instant.EPOCH).entries()).isZero();

      // Queries about the past must still work after a restart, which loses only the times at which
      // receipts arrived.
      line.stop(NORTH);
      line.start(NORTH);
      for (CapturedViews each : moments) {
        var past = line.north().viewAsOf(each.at());
        assertThat(past.conflicts().conflicts(false).size())
            .isEqualTo(each.shown().conflicts().size());
        assertThat(past.notices().notices(true).stream().map(it -> it.state().name()).toList())
            .as(each.description())
            .isEqualTo(each.shown().notices().stream().map(it -> it.state().name()).toList());
      }
    }
  }

  private static String assertSucceededAndGetId(Reply reply) {
    return Objects.requireNonNull(assertSucceeded(reply).id());
  }

  /**
   * Queries about a past instant must reproduce the breaches, incidents and cases as they were
   * then, although both parties have made further statements since.
   */
  @Test
  void historicalQueriesReproduceEarlierViewsOfDisputes() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      LineApi south = line.south();
      List<CapturedViews> moments = new ArrayList<>();
      moments.add(captureStableState(line, north, "peace"));
      String breach =
          assertSucceededAndGetId(
              north.submit(
                  new BreachRequest.Claim(
                      SOUTH, 16, null, null, "1200Z", "1210Z", null, null, null, null, "Across.")));
      moments.add(captureStableState(line, north, "a claim"));
      line.waitUntil(() -> !south.breachClaims().breaches().isEmpty(), "south sees the claim");
      assertSucceeded(
          south.submit(new BreachRequest.Answer(breach, BreachWord.DISPUTES, null, "No.")));
      line.waitUntil(
          () -> !north.breachClaims().breaches().getFirst().answers().isEmpty(),
          "North sees the answer");
      assertSucceeded(
          north.submit(new BreachRequest.FollowUp(breach, BreachStep.NARROWED, "Once.")));
      moments.add(captureStableState(line, north, "an answer"));
      String incident =
          assertSucceededAndGetId(
              north.submit(
                  new IncidentRequest.Open(
                      "Near", "1200Z", "1210Z", null, null, null, "Close.", List.of(breach))));
      String fact =
          assertSucceededAndGetId(
              north.submit(new FileRequest.Fact(incident, "Both flew.", List.of())));
      moments.add(captureStableState(line, north, "an incident"));
      line.waitUntil(
          () ->
              south
                  .incidents()
                  .incident(incident)
                  .filter(each -> !each.differing().isEmpty())
                  .isPresent(),
          "south sees the fact");
      assertSucceeded(south.submit(new IncidentRequest.Account(incident, "We kept away.")));
      assertSucceeded(south.submit(new FileRequest.Veto(fact, "the wording", "One flew.", null)));
      assertSucceeded(south.submit(new FileRequest.Due(incident, NORTH, "The tape.", "2300Z")));
      line.waitUntil(
          () ->
              north
                  .incidents()
                  .incident(incident)
                  .filter(each -> !each.dues().isEmpty())
                  .isPresent(),
          "North sees the deadline");
      moments.add(captureStableState(line, north, "a veto"));
      String file =
          assertSucceededAndGetId(
              north.submit(new CaseRequest.Open("Rules", List.of("The line"), List.of(), "chair")));
      String proposal =
          assertSucceededAndGetId(
              north.submit(new CaseRequest.Propose(file, "6 NM for all.", null, null, "chair")));
      line.waitUntil(() -> south.workingGroup().findCase(file).isPresent(), "south sees the case");
      assertSucceeded(south.submit(new CaseRequest.Position(file, 1, "As it is.", "envoy")));
      line.waitUntil(
          () -> south.submit(new FileRequest.Veto(proposal, "all", "No.", "envoy")).done(),
          "South's veto is accepted");
      assertSucceeded(north.submit(new ThirdPartyRequest.Reach("rescue", true, "By radio.")));
      line.waitUntil(
          () -> north.line().record().size() == south.line().record().size(),
          "both nodes have all entries");
      moments.add(captureStableState(line, north, "a case"));
      assertSucceeded(
          south.submit(new StatusRequest.State(PartyState.SUSPENDED, null, null, "no more")));
      line.waitUntil(
          () ->
              north.line().parties().stream()
                  .anyMatch(each -> each.state() == PartyState.SUSPENDED),
          "North sees the suspension");
      moments.add(captureStableState(line, north, "suspension"));
      for (CapturedViews each : moments.reversed()) {
        var past = north.viewAsOf(each.at());
        assertThat(NodeViews.of(past, past.parties()))
            .as(each.description())
            .usingRecursiveComparison()
            .withEqualsForType(Sentence::equals, Sentence.class)
            .isEqualTo(each.shown());
      }
    }
  }
}
