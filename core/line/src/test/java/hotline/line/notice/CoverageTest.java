package hotline.line.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.line.body.Condition;
import hotline.line.body.DailyHours;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestLine;
import hotline.text.Sentence;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests which notices are allowed by a condition, which is the limit on flights that a party
 * attaches to its status.
 */
class CoverageTest {
  private static final Extent EAST_ZONE_EXTENT = AirspaceSamples.extent(46, 8, 10, 0);
  private static final Extent DISTANT_EXTENT = AirspaceSamples.extent(10, 10, 10, 0);

  private final TestLine line = TestLine.createWithTwoParties();

  @Test
  void conditionRuleRequiresBothCategoryAndZoneToMatch() {
    assertThat(
            declareAndCheckCoverage(
                    "transit", singleRuleCondition("transit", "east"), EAST_ZONE_EXTENT)
                .covered())
        .isTrue();
    Coverage other =
        declareAndCheckCoverage("survey", singleRuleCondition("transit", "east"), EAST_ZONE_EXTENT);
    assertThat(other.covered()).isFalse();
    assertThat(other.explanation()).contains("its category is survey");
    assertThat(
            declareAndCheckCoverage(
                    "transit", singleRuleCondition("transit", "west"), EAST_ZONE_EXTENT)
                .explanation())
        .hasToString(
            "not covered: rule 1, category transit in zone west: it is not wholly inside the zone");
    assertThat(
            declareAndCheckCoverage(
                    "transit",
                    singleRuleCondition("transit", "east"),
                    EAST_ZONE_EXTENT,
                    DISTANT_EXTENT)
                .covered())
        .as("one extent is outside")
        .isFalse();
  }

  @Test
  void conditionRuleWithoutCategoryOrZoneMatchesAnyCategoryOrZone() {
    assertThat(
            declareAndCheckCoverage("survey", singleRuleCondition(null, "east"), EAST_ZONE_EXTENT)
                .covered())
        .isTrue();
    assertThat(
            declareAndCheckCoverage("transit", singleRuleCondition("transit", null), DISTANT_EXTENT)
                .covered())
        .isTrue();
    assertThat(
            declareAndCheckCoverage("survey", singleRuleCondition(null, null), DISTANT_EXTENT)
                .covered())
        .isTrue();
  }

  @Test
  void noticeMustSatisfyOneConditionRuleCompletely() {
    Condition condition =
        new Condition(
            "words",
            List.of(
                singleRuleCondition("transit", "west").rules().getFirst(),
                singleRuleCondition("survey", "east").rules().getFirst()));
    assertThat(declareAndCheckCoverage("survey", condition, EAST_ZONE_EXTENT).covered()).isTrue();
    assertThat(declareAndCheckCoverage("transit", condition, EAST_ZONE_EXTENT).covered()).isFalse();
  }

  @Test
  void conditionRuleWithUnknownZoneAllowsNoNotice() {
    Coverage coverage =
        declareAndCheckCoverage(
            "transit", singleRuleCondition("transit", "moon"), EAST_ZONE_EXTENT);
    assertThat(coverage.covered()).isFalse();
    assertThat(coverage.explanation()).contains("no such zone");
  }

  @Test
  void coverageResultListsEveryUnmetRequirementOfEveryConditionRule() {
    Condition condition =
        new Condition(
            "words",
            List.of(
                new Condition.Rule(
                    Optional.of("survey"),
                    Optional.of("east"),
                    Optional.of(new DailyHours(0, 3600)),
                    Optional.of(new HeightBand(Datum.STANDARD_PRESSURE, 0, 9_000))),
                singleRuleCondition(null, "west").rules().getFirst(),
                singleRuleCondition("transit", null).rules().getFirst(),
                singleRuleCondition(null, null).rules().getFirst()));
    Coverage coverage =
        declareAndCheckCoverage("survey", condition, EAST_ZONE_EXTENT, DISTANT_EXTENT);
    assertThat(coverage.covered()).isTrue();
    assertThat(coverage.explanation()).hasToString("covered by rule 4: any category anywhere");
    assertThat(
            coverage.rules().stream()
                .map(each -> each.lacks().stream().map(Sentence::toString).toList()))
        .containsExactly(
            List.of(
                "its part 2 of 2 is not wholly inside the zone",
                "its parts 1, 2 of 2 are not wholly within the allowed times of day",
                "its parts 1, 2 of 2 are not wholly within the allowed heights"),
            List.of("its parts 1, 2 of 2 are not wholly inside the zone"),
            List.of("its category is survey"),
            List.of());
    assertThat(coverage.rules().getFirst().rule())
        .hasToString("category survey in zone east, 00:00 to 01:00 UTC, 0 to 9000 ft STD");
  }

  /**
   * Checks that a notice may reach exactly to the time and height limits of a condition. The sample
   * notice lasts from 08:00 to 08:10 UTC, between 10,000 and 11,000 ft.
   */
  @Test
  void timeOfDayAndHeightLimitsAreInclusive() {
    int eightOClockS = 8 * 3600;
    assertThat(
            declareAndCheckCoverage(
                    "transit",
                    conditionDuringHours(eightOClockS, eightOClockS + 600),
                    EAST_ZONE_EXTENT)
                .covered())
        .isTrue();
    assertThat(
            declareAndCheckCoverage(
                    "transit",
                    conditionDuringHours(eightOClockS + 1, eightOClockS + 600),
                    EAST_ZONE_EXTENT)
                .covered())
        .isFalse();
    assertThat(
            declareAndCheckCoverage(
                    "transit",
                    conditionDuringHours(eightOClockS, eightOClockS + 599),
                    EAST_ZONE_EXTENT)
                .covered())
        .isFalse();
    assertThat(
            declareAndCheckCoverage(
                    "transit", conditionDuringHours(79_200, eightOClockS + 600), EAST_ZONE_EXTENT)
                .covered())
        .as("past midnight")
        .isTrue();
    assertThat(
            declareAndCheckCoverage(
                    "transit", conditionBetweenHeights(10_000, 11_000), EAST_ZONE_EXTENT)
                .covered())
        .isTrue();
    assertThat(
            declareAndCheckCoverage(
                    "transit", conditionBetweenHeights(10_001, 11_000), EAST_ZONE_EXTENT)
                .covered())
        .isFalse();
    assertThat(
            declareAndCheckCoverage(
                    "transit", conditionBetweenHeights(10_000, 10_999), EAST_ZONE_EXTENT)
                .covered())
        .isFalse();
  }

  @Test
  void conditionAppliesMarginAndAddsNoteIfHeightDatumsDiffer() {
    Extent metres =
        new Extent(
            EAST_ZONE_EXTENT.cells(),
            new HeightBand(Datum.W84, 3_000_000, 3_300_000),
            EAST_ZONE_EXTENT.times());
    Coverage inside =
        declareAndCheckCoverage("transit", conditionBetweenHeights(6_000, 14_000), metres);
    assertThat(inside.covered()).isTrue();
    assertThat(inside.explanation())
        .hasToString(
            "covered by rule 1: any category anywhere, 6000 to 14000 ft STD (its heights use"
                + " another datum, so the rule's height band was narrowed by 3000 ft at each end)");
    assertThat(
            declareAndCheckCoverage("transit", conditionBetweenHeights(6_844, 14_000), metres)
                .covered())
        .as("3,000 m are 9,842.5 ft")
        .isFalse()
        .isEqualTo(
            declareAndCheckCoverage("transit", conditionBetweenHeights(6_843, 14_000), metres)
                .covered());
    assertThat(
            declareAndCheckCoverage("transit", conditionBetweenHeights(6_842, 14_000), metres)
                .covered())
        .isTrue();
  }

  private static Condition conditionDuringHours(int startSecondOfDay, int endSecondOfDay) {
    return new Condition(
        "words",
        List.of(
            new Condition.Rule(
                Optional.empty(),
                Optional.empty(),
                Optional.of(new DailyHours(startSecondOfDay, endSecondOfDay)),
                Optional.empty())));
  }

  private static Condition conditionBetweenHeights(long floorFt, long ceilingFt) {
    return new Condition(
        "words",
        List.of(
            new Condition.Rule(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new HeightBand(Datum.STANDARD_PRESSURE, floorFt, ceilingFt)))));
  }

  private Coverage declareAndCheckCoverage(
      String category, Condition condition, Extent... extents) {
    long entity = 1L + line.entries.size();
    line.submitAccepted("north", AirspaceSamples.noticeDeclaration(entity, 1, category, extents));
    Notice notice = line.state.notices().findLive(AirspaceSamples.entityId(entity)).orElseThrow();
    assertThat(notice.extents()).isEqualTo(Arrays.asList(extents));
    return Coverage.of(notice, condition, line.terms());
  }

  private static Condition singleRuleCondition(@Nullable String category, @Nullable String zone) {
    return new Condition(
        "words",
        List.of(new Condition.Rule(Optional.ofNullable(category), Optional.ofNullable(zone))));
  }
}
