package hotline.line.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.LineState;
import hotline.line.agreement.AgreementTest;
import hotline.line.body.BreachBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.TermsBody;
import hotline.line.body.Word;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.DisputeSamples;
import hotline.line.fixture.HistoryGenerator;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.message.Delivery;
import hotline.line.message.LiftText;
import hotline.line.message.LineMessage;
import hotline.line.notice.Notice;
import hotline.line.notice.NoticeEffect;
import hotline.line.rule.Effect;
import hotline.line.terms.ReferencePoint;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests the statistics that every node computes from the record, such as counts of notices and
 * answer times. They are compared with figures that the test recomputes from the line's state.
 */
class StatisticsTest {
  private final TestLine line = TestLine.createWithTwoParties();

  @Test
  void messageThatLiftsStopIsNotCountedAsUnansweredWarning() {
    StatementId stop =
        DisputeSamples.statementId(
            line.submitAccepted("north", MessageBody.Message.withoutContent(Kind.STOP)));
    for (String text :
        List.of(LiftText.format(Kind.STOP, Instant.EPOCH, stop), "LIFTED: nothing")) {
      line.submitAccepted(
          "north",
          new MessageBody.Message(
              Kind.WARNING,
              List.of(),
              Optional.empty(),
              Optional.of(text),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              List.of()));
    }

    assertThat(computeStatistics(line).report(0).answers())
        .filteredOn(each -> each.kind() == Kind.WARNING)
        .extracting(Report.Answers::asked)
        .containsExactly(1L);
  }

  @Test
  void reportCountsNoticesBreachesAnswersAndMissedChecks() {
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 60)));
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 8, 12, 5)));
    line.submitAccepted(
        "south", new NoticeBody.ChangeState(AirspaceSamples.entityId(1), 1, NoticeState.ACTIVATED));
    line.submitAccepted(
        "south",
        new NoticeBody.ChangeState(AirspaceSamples.entityId(1), 1, NoticeState.NONCONFORMING));
    StatementId stop =
        DisputeSamples.statementId(
            line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.STOP)));
    line.nowUs += 8 * TestLine.SECOND_US;
    TestSigner north = line.nodeSigner("north");
    line.submit(
        north,
        line.draft(
                north, new MessageBody.Answer(stop, Word.WILCO, Optional.empty(), Optional.empty()))
            .inLane(Lane.URGENT));
    StatementId breach =
        DisputeSamples.statementId(
            line.submitAccepted("north", DisputeSamples.breachClaim("south")));
    submitBreachAnswer(breach, BreachBody.Reply.ACCEPTS);
    submitBreachAnswer(breach, BreachBody.Reply.DISPUTES);
    Report report = computeStatistics(line).report(line.nowUs);
    assertThat(totalCountsOf(report, "south"))
        .isEqualTo(new PartyCounts(2, 1, 0, 0, 1, 1, 1, 0, 1, 0));
    assertThat(totalCountsOf(report, "north")).isEqualTo(PartyCounts.NONE);
    assertThat(report.answers())
        .containsExactly(new Report.Answers(Kind.STOP, "north", 1, 1, 9_087, 9_087));
    assertThat(report.activities())
        .extracting(Report.Activity::place)
        .containsExactly(new CountedPlace(CountedPlace.Sort.ZONE, "east"), CountedPlace.NOWHERE);
    assertThat(report.checks()).as("no line check is due yet").isEmpty();
    long dayUs = 86_400_000_000L;
    assertThat(missedChecksOf(computeStatistics(line).report(line.nowUs + dayUs), "south"))
        .as("one missed check for each half hour of a day")
        .isEqualTo(48);
  }

  @Test
  void termsSignedWithYear9999TimestampDoNotHideMissedLineChecks() {
    Terms next = line.terms().draftSuccessor().build();
    line.submitAccepted("south", AgreementTest.proposalBody(next));
    TestSigner north = line.nodeSigner("north");
    TestSigner.Draft sign = line.draft(north, new TermsBody.Sign(next.hash()));
    assertThat(line.submit(north, sign.withTime(Header.TIME_US_MAX)).code()).isEqualTo("ok");
    long dayUs = 86_400_000_000L;
    assertThat(missedChecksOf(computeStatistics(line).report(line.nowUs + dayUs), "south"))
        .isEqualTo(48);
  }

  private void submitBreachAnswer(StatementId breach, BreachBody.Reply reply) {
    line.submitAccepted(
        "south", new BreachBody.Answer(breach, reply, Optional.empty(), Optional.empty()));
  }

  @Test
  void noticeOutsideAllZonesIsCountedAtNearestReferencePoint() {
    TestLine lineWithoutZones = TestLine.createUnfounded(false, "north", "south");
    lineWithoutZones.recordGenesis();
    lineWithoutZones.agreeOnTerms(
        lineWithoutZones
            .firstTerms()
            .toDraft()
            .set(Zone.CLAUSE, List.of())
            .set(
                ReferencePoint.CLAUSE,
                List.of(
                    AirspaceSamples.referencePoint("alpha", 46, 8),
                    AirspaceSamples.referencePoint("bravo", 46, 20)))
            .build());
    lineWithoutZones
        .nodeSigners
        .values()
        .forEach(signer -> lineWithoutZones.submitAccepted(signer, TestLine.beginChainBody()));
    lineWithoutZones.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 16, 10, 60)));
    lineWithoutZones.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 9, 10, 60)));
    assertThat(computeStatistics(lineWithoutZones).report(lineWithoutZones.nowUs).activities())
        .extracting(Report.Activity::place)
        .containsExactly(
            new CountedPlace(CountedPlace.Sort.NEAR, "alpha"),
            new CountedPlace(CountedPlace.Sort.NEAR, "bravo"));
  }

  @GateTest
  @Test
  void nodesComputeTheSameReportRegardlessOfEarlierQueries() {
    Seeds.scaledToSuite(5)
        .forEach(seed -> {
          TestLine history =
              HistoryGenerator.createForNewLine(Chance.of(seed)).appendRandomEntries(200).line;
          LineState other = LineState.of(history.lineId());
          Statistics otherStatistics = new Statistics();
          for (int i = 0; i < history.entries.size(); i++) {
            otherStatistics.countEntry(other.apply(history.entry(i)));
            if (i % 50 == 0) {
              otherStatistics.report(history.nowUs);
            }
          }
          assertThat(otherStatistics.report(history.nowUs))
              .as("seed %d", seed)
              .isEqualTo(computeStatistics(history).report(history.nowUs));
        });
  }

  @GateTest
  @Test
  void statisticsMatchCountsRecomputedFromLineState() {
    Seeds.scaledToSuite(8)
        .forEach(seed -> {
          TestLine history =
              HistoryGenerator.createForNewLine(Chance.of(seed)).appendRandomEntries(300).line;
          Report report = computeStatistics(history).report(history.nowUs);
          for (String party : history.genesis.parties()) {
            assertThat(totalCountsOf(report, party))
                .as("seed %d, %s", seed, party)
                .isEqualTo(recomputePartyCounts(history, party));
            for (Kind kind : Kind.values()) {
              assertReportedAnswerTimesMatchState(history, report, kind, party);
            }
          }
        });
  }

  private static PartyCounts recomputePartyCounts(TestLine line, String party) {
    List<Effect> effects =
        line.outcomes.stream().flatMap(outcome -> outcome.effects().stream()).toList();
    List<Notice> declared =
        effects.stream()
            .filter(NoticeEffect.Declared.class::isInstance)
            .map(effect -> ((NoticeEffect.Declared) effect).notice())
            .filter(notice -> notice.version() == 1 && notice.mode() == Mode.LIVE)
            .filter(notice -> notice.party().equals(party))
            .toList();
    Set<?> activated =
        effects.stream()
            .filter(NoticeEffect.Moved.class::isInstance)
            .map(NoticeEffect.Moved.class::cast)
            .filter(moved -> moved.state() == NoticeState.ACTIVATED)
            .map(NoticeEffect.Moved::entity)
            .collect(Collectors.toSet());
    long leadUs = line.terms().times().noticeLeadUs();
    var claimed =
        line.state.breaches().allClaims().stream()
            .filter(breach -> breach.said().mode() == Mode.LIVE)
            .filter(breach -> breach.claim().party().equals(party))
            .toList();
    List<BreachBody.Reply> replies =
        claimed.stream()
            .flatMap(breach -> breach.latestAnswer().stream())
            .map(answer -> answer.answer().reply())
            .toList();
    return new PartyCounts(
        declared.size(),
        declared.stream().filter(each -> each.startUs() - each.saidUs() < leadUs).count(),
        0,
        0,
        declared.stream().filter(each -> activated.contains(each.entity())).count(),
        claimed.size(),
        replies.stream().filter(each -> each != BreachBody.Reply.NEEDS_TIME).count(),
        replies.stream().filter(each -> each == BreachBody.Reply.ACCEPTS).count(),
        replies.stream().filter(each -> each == BreachBody.Reply.DISPUTES).count(),
        claimed.stream().filter(breach -> breach.isWithdrawn()).count());
  }

  private static void assertReportedAnswerTimesMatchState(
      TestLine line, Report report, Kind kind, String party) {
    List<LineMessage> addressedMessages =
        line.state.messages().retainedMessages().stream()
            .filter(message -> message.kind() == kind && message.mode() == Mode.LIVE)
            .filter(message -> message.isAddressedTo(party))
            .toList();
    List<Long> times =
        addressedMessages.stream()
            .flatMap(message ->
                message
                    .deliveryTo(party)
                    .finalAnswer()
                    .map(Delivery.Answered::timeUs)
                    .map(timeUs -> Math.max(0, timeUs - message.saidUs()) / 1000)
                    .stream())
            .sorted()
            .toList();
    Optional<Report.Answers> found =
        report.answers().stream()
            .filter(each -> each.kind() == kind && each.party().equals(party))
            .findFirst();
    assertThat(found.map(Report.Answers::asked).orElse(0L)).isEqualTo(addressedMessages.size());
    assertThat(found.map(Report.Answers::answered).orElse(0L)).isEqualTo(times.size());
    if (!times.isEmpty()) {
      long median = times.get((times.size() + 1) / 2 - 1);
      assertThat(found.orElseThrow().medianMs()).isBetween(median, median + median / 64);
    }
  }

  @Test
  void reportForRangeOfWeeksIsSubsetOfFullReport() {
    TestLine history =
        HistoryGenerator.createForNewLine(Chance.of(3)).appendRandomEntries(300).line;
    Statistics statistics = computeStatistics(history);
    Week now = Week.of(history.nowUs);
    Report week = statistics.report(now, now, history.nowUs);
    assertThat(week.activities())
        .isEqualTo(
            statistics.report(history.nowUs).activities().stream()
                .filter(each -> each.week().equals(now) || each.week().equals(Week.OUT_OF_RANGE))
                .toList());
    Week before = new Week(now.number() - 3);
    assertThat(statistics.report(before, before, history.nowUs).activities()).isEmpty();
  }

  private static Statistics computeStatistics(TestLine line) {
    Statistics statistics = new Statistics();
    line.outcomes.forEach(statistics::countEntry);
    return statistics;
  }

  private static PartyCounts totalCountsOf(Report report, String party) {
    return report.activities().stream()
        .filter(each -> each.party().equals(party))
        .map(Report.Activity::figures)
        .reduce(PartyCounts.NONE, PartyCounts::plus);
  }

  private static long missedChecksOf(Report report, String party) {
    return report.checks().stream()
        .filter(each -> each.party().equals(party))
        .mapToLong(Report.Checks::missed)
        .sum();
  }
}
