package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.EntityId;
import hotline.line.body.ChannelState;
import hotline.line.body.Condition;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.notice.ExcludedNotices;
import hotline.line.notice.ExcludedNotices.Item;
import hotline.line.notice.Notice;
import hotline.record.statement.Mode;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests which notices {@link ExcludedNotices} reports after a party changes its status: those that
 * a suspension or condition now forbids (excluded notices), and those that are permitted again.
 */
@GateTest
class ExcludedNoticesTest {
  private static final Scope EAST_ZONE_SCOPE = new Scope(Optional.of("east"), Optional.empty());
  private static final Scope SURVEY_CATEGORY_SCOPE =
      new Scope(Optional.empty(), Optional.of("survey"));
  private static final long MINUTE_US = 60_000_000;

  private final TestLine line = TestLine.createWithTwoParties();

  @Test
  void noNoticeIsExcludedWithoutSuspensionOrCondition() {
    declareNotice("north", 1, "transit", 8, 10);
    assertThat(currentExclusions().sinceUs()).isEmpty();
    submitStatus("north", ChannelState.IN_FORCE, Scope.WHOLE_LINE, null);
    assertThat(currentExclusions().outside()).isEmpty();
    assertThat(currentExclusions().again()).isEmpty();
  }

  @Test
  void suspensionExcludesActiveAndImminentNoticesOfBothParties() {
    EntityId activeNotice = declareNotice("north", 1, "transit", 8, 10);
    line.submitAccepted(
        "north", new NoticeBody.ChangeState(activeNotice, 1, NoticeState.ACTIVATED));
    EntityId imminentNotice = declareNotice("south", 2, "survey", 8, 100);
    EntityId later = declareNotice("south", 3, "survey", 8, 600);
    submitStatus("south", ChannelState.SUSPENDED, Scope.WHOLE_LINE, null);
    assertThat(entityIds(currentExclusions().outside()))
        .containsExactly(activeNotice, imminentNotice)
        .doesNotContain(later);
    assertThat(currentExclusions().outside().getFirst().reasons())
        .singleElement()
        .satisfies(reason -> {
          assertThat(reason.status().party()).isEqualTo("south");
          assertThat(reason.explanation()).hasToString("suspended: the whole line");
        });
    line.submitAccepted("north", new NoticeBody.End(activeNotice, 1));
    assertThat(entityIds(currentExclusions().outside())).containsExactly(imminentNotice);
  }

  @Test
  void suspensionExcludesNoticesAtOnceEvenIfSignersClockIsAhead() {
    EntityId imminentNotice = declareNotice("north", 1, "transit", 8, 10);
    TestSigner south = line.nodeSigner("south");
    long aheadUs = line.nowUs + 60 * MINUTE_US;
    StatusBody.State suspended =
        new StatusBody.State(ChannelState.SUSPENDED, aheadUs, Optional.empty(), "Near pass.");
    assertThat(line.submit(south, line.draft(south, suspended).withTime(aheadUs)).code())
        .isEqualTo("ok");
    assertThat(entityIds(currentExclusions().outside())).containsExactly(imminentNotice);
  }

  @Test
  void onlyNoticesInSuspendedScopeAreExcluded() {
    EntityId inEast = declareNotice("north", 1, "transit", 8, 10);
    declareNotice("north", 2, "transit", -8, 10);
    EntityId survey = declareNotice("south", 3, "survey", -8, 20);
    submitStatus("north", ChannelState.SUSPENDED, EAST_ZONE_SCOPE, null);
    assertThat(entityIds(currentExclusions().outside())).containsExactly(inEast);
    submitStatus("south", ChannelState.SUSPENDED, SURVEY_CATEGORY_SCOPE, null);
    assertThat(entityIds(currentExclusions().outside())).containsExactly(inEast, survey);
    assertThat(currentExclusions().outside().getLast().reasons())
        .extracting(each -> each.explanation().toString())
        .containsExactly("suspended: survey everywhere");
  }

  @Test
  void noticesThatConditionDoesNotAllowAreExcludedWithReason() {
    declareNotice("north", 1, "transit", 8, 10);
    EntityId survey = declareNotice("north", 2, "survey", 8, 10);
    submitStatus("south", ChannelState.IN_FORCE, Scope.WHOLE_LINE, transitOnlyCondition());
    assertThat(entityIds(currentExclusions().outside())).containsExactly(survey);
    assertThat(currentExclusions().outside().getFirst().reasons().getFirst().explanation())
        .startsWith("not covered: rule 1, category transit anywhere: its category is survey");
    submitStatus("south", ChannelState.SUSPENDED, Scope.WHOLE_LINE, transitOnlyCondition());
    assertThat(entityIds(currentExclusions().outside()))
        .as("a notice that the condition covers is not excluded")
        .containsExactly(survey);
    assertThat(currentExclusions().outside().getFirst().reasons().getFirst().explanation())
        .startsWith("suspended: the whole line; not covered: ");
  }

  @Test
  void suspensionExcludesNoticesFromItsEffectiveTimeUntilLineIsReopened() {
    EntityId first = declareNotice("north", 1, "transit", 8, 10);
    line.submitAccepted(
        "south",
        new StatusBody.State(
            ChannelState.SUSPENDED,
            line.nowUs + 5 * MINUTE_US,
            Optional.empty(),
            "Soon.",
            Scope.WHOLE_LINE));
    assertThat(currentExclusions().outside()).as("not in effect").isEmpty();
    line.nowUs += 5 * MINUTE_US;
    assertThat(entityIds(currentExclusions().outside())).containsExactly(first);
    submitStatus("south", ChannelState.IN_FORCE, Scope.WHOLE_LINE, null);
    EntityId after = declareNotice("north", 2, "transit", 8, 10);
    assertThat(currentExclusions().outside()).isEmpty();
    assertThat(entityIds(currentExclusions().again())).containsExactly(first).doesNotContain(after);
    assertThat(currentExclusions().again().getFirst().reasons().getFirst().explanation())
        .startsWith("suspended");
  }

  @Test
  void restorationByOnePartyDoesNotLiftSuspensionByAnother() {
    EntityId first = declareNotice("north", 1, "transit", 8, 10);
    submitStatus("south", ChannelState.SUSPENDED, Scope.WHOLE_LINE, null);
    submitStatus("north", ChannelState.SUSPENDED, EAST_ZONE_SCOPE, null);
    assertThat(currentExclusions().outside().getFirst().reasons()).hasSize(2);
    submitStatus("south", ChannelState.IN_FORCE, Scope.WHOLE_LINE, null);
    assertThat(entityIds(currentExclusions().outside())).containsExactly(first);
    assertThat(currentExclusions().again()).isEmpty();
    submitStatus("north", ChannelState.IN_FORCE, EAST_ZONE_SCOPE, null);
    assertThat(entityIds(currentExclusions().again())).containsExactly(first);
  }

  /**
   * Checks on random histories that a notice is reported as excluded if, and only if, the current
   * status of at least one party forbids the flight.
   */
  @Test
  void excludedNoticesMatchModelForRandomStatuses() {
    Seeds.scaledToSuite(20)
        .forEach(
            seed -> checkRandomStatusHistory(Chance.of(seed), TestLine.createWithTwoParties()));
  }

  private static void checkRandomStatusHistory(Chance chance, TestLine randomLine) {
    for (int i = 0; i < 30; i++) {
      String party = chance.oneIn(2) ? "north" : "south";
      if (chance.oneIn(3)) {
        Scope scope =
            chance.pick(List.of(Scope.WHOLE_LINE, EAST_ZONE_SCOPE, SURVEY_CATEGORY_SCOPE));
        randomLine.submit(
            party,
            new StatusBody.State(
                chance.oneIn(2) ? ChannelState.IN_FORCE : ChannelState.SUSPENDED,
                randomLine.nowUs + chance.between(0, 2) * MINUTE_US,
                chance.oneIn(3) ? Optional.of(transitOnlyCondition()) : Optional.empty(),
                "Words.",
                scope));
      } else {
        declareNotice(
            randomLine,
            party,
            100 + i,
            chance.oneIn(2) ? "transit" : "survey",
            chance.oneIn(2) ? 8 : -8,
            (int) chance.between(1, 60));
      }
      randomLine.nowUs += chance.between(0, 1) * MINUTE_US;
      List<EntityId> expected =
          randomLine.state.notices().liveNotices().stream()
              .filter(notice -> notice.endUs() > randomLine.nowUs)
              .filter(notice -> isForbiddenByAnyStatus(randomLine, notice))
              .map(Notice::entity)
              .toList();
      assertThat(entityIds(exclusionsAt(randomLine, randomLine.nowUs).outside()))
          .containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  private static boolean isForbiddenByAnyStatus(TestLine line, Notice notice) {
    return Stream.of("north", "south")
        .anyMatch(party ->
            line.state
                .statuses()
                .currentStatus(party, line.nowUs, List.of(notice.activity()), line.terms())
                .filter(status ->
                    status.condition() == null
                        ? status.state() == ChannelState.SUSPENDED
                        : !notice.category().equals("transit"))
                .isPresent());
  }

  private static Condition transitOnlyCondition() {
    return new Condition(
        "Transit only.",
        List.of(
            new Condition.Rule(
                Optional.of("transit"), Optional.empty(), Optional.empty(), Optional.empty())));
  }

  private void submitStatus(
      String party,
      ChannelState state,
      Scope scope,
      @org.jspecify.annotations.Nullable Condition condition) {
    line.submitAccepted(
        party,
        new StatusBody.State(state, line.nowUs, Optional.ofNullable(condition), "Words.", scope));
    line.nowUs += TestLine.SECOND_US;
  }

  private EntityId declareNotice(
      String party, int id, String category, int longitudeDeg, int startsInMinutes) {
    return declareNotice(line, party, id, category, longitudeDeg, startsInMinutes);
  }

  private static EntityId declareNotice(
      TestLine line, String party, int id, String category, int longitudeDeg, int startsInMinutes) {
    long minute = (line.nowUs - TestLine.START_US) / MINUTE_US + startsInMinutes;
    NoticeBody.Declare body =
        AirspaceSamples.noticeDeclaration(
            id, 1, category, AirspaceSamples.extent(46, longitudeDeg, 10, minute));
    line.submit(party, body);
    return body.entity();
  }

  private static List<EntityId> entityIds(List<Item> items) {
    return items.stream().map(item -> item.notice().entity()).toList();
  }

  private ExcludedNotices currentExclusions() {
    return exclusionsAt(line, line.nowUs);
  }

  private static ExcludedNotices exclusionsAt(TestLine line, long timeUs) {
    return ExcludedNotices.computeAt(
        timeUs, line.state.notices(), line.state.statuses(), line.terms(), Mode.LIVE);
  }
}
