package hotline.node.scenario.casefile;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.BreachRequest;
import hotline.api.request.CaseRequest;
import hotline.api.request.FileRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.request.ThirdPartyRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.casefile.BreachClaimViews;
import hotline.api.view.casefile.BreachState;
import hotline.api.view.casefile.BreachStep;
import hotline.api.view.casefile.BreachWord;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.FileSort;
import hotline.api.view.casefile.GuestViews;
import hotline.api.view.casefile.MotionState;
import hotline.api.view.casefile.Reachability;
import hotline.api.view.casefile.RelayState;
import hotline.api.view.casefile.StatisticViews;
import hotline.api.view.casefile.WorkingGroupViews;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests working group cases, claims of a breach of the terms, and the relaying of messages to third
 * parties, on two real nodes.
 */
@GateTest
class WorkingGroupTest {
  @TempDir Path folder;

  /** Returns the time {@code minutes} from now in ISO 8601 format. */
  private static String isoTimeMinutesFromNow(int minutes) {
    return TwoNodes.START.truncatedTo(ChronoUnit.SECONDS).plusSeconds(60L * minutes).toString();
  }

  private static String assertSucceededAndGetId(Reply reply) {
    return Objects.requireNonNull(assertSucceeded(reply).id());
  }

  private static WorkingGroupViews.Case getCase(LineApi api, String caseReference) {
    return api.workingGroup()
        .findCase(caseReference)
        .orElseThrow(() -> new AssertionError("no case " + caseReference));
  }

  private static CaseRequest.Propose proposalRequest(
      String caseReference, String text, @Nullable String replacedProposalId) {
    return new CaseRequest.Propose(caseReference, text, replacedProposalId, null, "chair");
  }

  @Test
  void vetoEndsProposalAndNarrowerProposalCanBeAgreed() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      LineApi south = line.south();
      String opened =
          assertSucceededAndGetId(
              north.submit(
                  new CaseRequest.Open("Night", List.of("Lights", "Hours"), List.of(), "chair")));
      String name = getCase(north, opened).reference();
      assertThat(north.workingGroup().cases())
          .singleElement()
          .satisfies(each -> assertThat(each.reference()).isEqualTo(name));
      String wide =
          assertSucceededAndGetId(
              north.submit(proposalRequest(name, "No flights at night.", null)));
      line.waitUntil(
          () ->
              south
                  .workingGroup()
                  .findCase(name)
                  .filter(each -> each.differing().size() == 1)
                  .isPresent(),
          "south sees the proposal");
      for (String item : List.of(opened, name, wide)) {
        assertThat(south.incidents().filed(item))
            .contains(new CaseViews.Filed(FileSort.CASE, name));
      }
      assertThat(south.incidents().filed("00".repeat(32))).isEmpty();
      assertThat(south.submit(new FileRequest.Agree(wide, null, null)).code())
          .isEqualTo("seat-missing");
      assertSucceeded(south.submit(new CaseRequest.Position(name, 2, "Ten to six.", "envoy")));
      assertSucceeded(south.submit(new FileRequest.Veto(wide, "all of it", "Too wide.", "envoy")));
      line.waitUntil(
          () -> getCase(north, name).differing().getFirst().state() == MotionState.VETOED,
          "North sees the veto");
      assertThat(north.submit(new FileRequest.Retract(wide, "x")).code()).isEqualTo("item-ended");
      String narrow =
          assertSucceededAndGetId(
              north.submit(proposalRequest(name, "None from ten to six.", wide)));
      line.waitUntil(
          () -> getCase(south, name).differing().size() == 2, "south sees the narrower one");
      assertThat(getCase(south, name).differing().getLast().maySign()).isTrue();
      assertSucceeded(south.submit(new FileRequest.Agree(narrow, null, "envoy")));
      String minutes =
          assertSucceededAndGetId(
              south.submit(
                  new CaseRequest.Minutes(
                      name, "Agreed hours.", isoTimeMinutesFromNow(10080), "envoy")));
      line.waitUntil(() -> getCase(north, name).minutes().size() == 1, "north sees the minutes");
      assertSucceeded(north.submit(new FileRequest.Agree(minutes, "Not all.", "chair")));
      line.waitUntil(
          () -> getCase(south, name).minutes().getFirst().state() == MotionState.AGREED,
          "the minutes are agreed");

      for (LineApi api : List.of(north, south)) {
        WorkingGroupViews.Case seen = getCase(api, name);
        assertThat(seen.agreed())
            .singleElement()
            .satisfies(agreed -> {
              assertThat(agreed.words()).isEqualTo("None from ten to six.");
              assertThat(agreed.narrows()).isEqualTo(wide);
            });
        assertThat(seen.differing())
            .singleElement()
            .satisfies(vetoed -> {
              assertThat(vetoed.state()).isEqualTo(MotionState.VETOED);
              assertThat(vetoed.vetoes().getFirst().scope()).isEqualTo("all of it");
              assertThat(vetoed.vetoes().getFirst().by().party()).isEqualTo(SOUTH);
            });
        assertThat(seen.agenda().get(1).positions())
            .extracting(WorkingGroupViews.Position::words)
            .containsExactly(null, "Ten to six.");
        assertThat(seen.next()).isNotNull();
      }
    }
  }

  @Test
  void misdirectedMessageIsHandedOffAndRelayedToAThirdParty() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      LineApi south = line.south();
      String message =
          assertSucceededAndGetId(
              north.submit(
                  new MessageRequest.Send(
                      MessageKind.TEXT,
                      List.of(SOUTH),
                      "About fees",
                      "en",
                      null,
                      null,
                      null,
                      List.of(),
                      null)));
      line.waitUntil(() -> south.messages().message(message).isPresent(), "south has the message");
      assertSucceeded(south.submit(new CaseRequest.HandOff(message, null, "Not for the watch.")));
      line.waitUntil(() -> north.workingGroup().handedOff().size() == 1, "North sees the hand-off");
      assertThat(north.workingGroup().handedOff().getFirst().message()).isEqualTo(message);

      assertSucceeded(
          south.submit(new ThirdPartyRequest.Reach("rescue", false, "Lines are down.")));
      assertThat(south.submit(new ThirdPartyRequest.Reach("nobody", true, "")).code())
          .isEqualTo("third-party-unknown");
      assertSucceeded(
          south.submit(
              new ThirdPartyRequest.Relay(
                  message, null, "rescue", RelayState.COULD_NOT, "No answer.")));
      line.waitUntil(
          () -> north.thirdPartiesAndObservers().relays(10).size() == 1,
          "North sees the state of the relay");
      assertThat(north.thirdPartiesAndObservers().relays(10).getFirst().state())
          .isEqualTo(RelayState.COULD_NOT);
      assertThat(north.thirdPartiesAndObservers().thirdParties())
          .singleElement()
          .satisfies(rescue ->
              assertThat(rescue.reach())
                  .extracting(GuestViews.Reach::word)
                  .containsExactly(Reachability.UNKNOWN, Reachability.CANNOT));
    }
  }

  @Test
  void breachCanBeClaimedAnsweredAndWithdrawn() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      LineApi south = line.south();
      assertSucceeded(south.submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 10)));
      line.waitUntil(() -> north.notices().notices(false).size() == 1, "north sees the notice");
      String noticeReference = north.notices().notices(false).getFirst().reference();
      assertThat(north.submit(breachClaimRequest(5, noticeReference)).code())
          .isEqualTo("not-understood");
      String claimed =
          assertSucceededAndGetId(north.submit(breachClaimRequest(null, noticeReference)));
      line.waitUntil(() -> south.breachClaims().breaches().size() == 1, "south sees the claim");
      assertThat(south.breachClaims().breaches().getFirst().mayAnswer()).isTrue();
      assertThat(north.submit(breachAnswerRequest(claimed, "ACCEPTS", null)).code())
          .isEqualTo("breach-of-another");
      assertThat(south.submit(breachAnswerRequest(claimed, "NEEDS_TIME", null)).code())
          .isEqualTo("not-understood");
      assertSucceeded(
          south.submit(breachAnswerRequest(claimed, "NEEDS_TIME", isoTimeMinutesFromNow(120))));
      assertSucceeded(south.submit(breachAnswerRequest(claimed, "DISPUTES", null)));
      assertSucceeded(
          north.submit(new BreachRequest.FollowUp(claimed, BreachStep.WITHDRAWN, "Wrong.")));
      line.waitUntil(
          () -> south.breachClaims().breaches().getFirst().state() == BreachState.WITHDRAWN,
          "the claim is withdrawn");
      BreachClaimViews.Breach seen = north.breachClaims().breaches().getFirst();
      assertThat(seen.notice()).isEqualTo(noticeReference);
      assertThat(seen.answers())
          .extracting(BreachClaimViews.BreachAnswer::word)
          .containsExactly(BreachWord.NEEDS_TIME, BreachWord.DISPUTES);
      assertThat(seen.accused()).isEqualTo(SOUTH);
      assertThat(seen.by().party()).isEqualTo(NORTH);
      assertStatisticsAgree(line);
    }
  }

  private static void assertStatisticsAgree(TwoNodes line) {
    line.waitUntil(
        () ->
            line.north()
                .lineStatistics()
                .statistics()
                .equals(line.south().lineStatistics().statistics()),
        "both nodes have the same statistics");
    StatisticViews.Statistics statistics = line.north().lineStatistics().statistics();
    assertThat(sumOverWeeksForSouth(statistics, StatisticViews.WeekCount::notices)).isEqualTo(1);
    assertThat(sumOverWeeksForSouth(statistics, StatisticViews.WeekCount::breachesClaimed))
        .isEqualTo(1);
    assertThat(sumOverWeeksForSouth(statistics, StatisticViews.WeekCount::breachesDisputed))
        .isEqualTo(1);
  }

  /**
   * Sums one of South's weekly statistics over all weeks. A single week is not enough, because the
   * breach in this test may have begun in the previous week.
   */
  private static long sumOverWeeksForSouth(
      StatisticViews.Statistics statistics,
      ToLongFunction<StatisticViews.WeekCount> statisticGetter) {
    return statistics.weeks().stream()
        .filter(each -> each.party().equals(SOUTH))
        .mapToLong(statisticGetter)
        .sum();
  }

  private static BreachRequest.Claim breachClaimRequest(
      @Nullable Integer clauseNumber, String noticeReference) {
    return new BreachRequest.Claim(
        SOUTH,
        clauseNumber,
        noticeReference,
        null,
        isoTimeMinutesFromNow(-20),
        isoTimeMinutesFromNow(-10),
        null,
        null,
        null,
        null,
        "Left its area.");
  }

  private static BreachRequest.Answer breachAnswerRequest(
      String breachId, String answerName, @Nullable String deadline) {
    return new BreachRequest.Answer(
        breachId, RequestEnumParser.parse(BreachWord.class, answerName), deadline, null);
  }
}
