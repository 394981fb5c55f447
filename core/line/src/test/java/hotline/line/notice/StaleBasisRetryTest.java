package hotline.line.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.line.base.RulesVersion;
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
import hotline.record.statement.Basis;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests that, under version 2 of the rules, a party cannot cause another party's notices to be
 * refused as stale again and again, either by irrelevant updates or by a flood of relevant ones.
 */
class StaleBasisRetryTest {
  private static final Extent SAMPLE_EXTENT = AirspaceSamples.extent(46, 8, 10, 0);

  private final TestLine line = TestLine.createWithRules(RulesVersion.TWO);

  private static String declareNotice(TestLine line, long noticeNumber, Basis basis) {
    return declareNotice(line, noticeNumber, basis, SAMPLE_EXTENT);
  }

  private static String declareNotice(
      TestLine line, long noticeNumber, Basis basis, Extent extent) {
    TestSigner north = line.nodeSigner("north");
    return line.submit(
            north,
            line.draft(north, AirspaceSamples.noticeDeclaration(noticeNumber, 1, extent))
                .withBasis(basis))
        .code();
  }

  private static StatusBody.State openStatus(Optional<String> zone, Optional<String> category) {
    return new StatusBody.State(
        ChannelState.IN_FORCE, 0, Optional.empty(), "Open.", new Scope(zone, category));
  }

  private static StatusBody.State statusLimitedToZone(String zone, String conditionText) {
    Condition.Rule rule = new Condition.Rule(Optional.empty(), Optional.of(zone));
    return new StatusBody.State(
        ChannelState.IN_FORCE,
        0,
        Optional.of(new Condition(conditionText, List.of(rule))),
        "Open.",
        new Scope(Optional.of(zone), Optional.empty()));
  }

  @Test
  void repeatedOrUnrelatedStatusDoesNotMakeNoticeStale() {
    StatusBody.State open = openStatus(Optional.empty(), Optional.empty());
    for (RulesVersion rules : RulesVersion.values()) {
      TestLine each = TestLine.createWithRules(rules);
      String expected = rules.isAtLeast(RulesVersion.TWO) ? "ok" : "stale";
      each.submitAccepted("south", open);
      Basis basis = each.currentBasis();
      each.submitAccepted("south", open);
      assertThat(declareNotice(each, 1, basis))
          .as("rules %s, repeated status", rules)
          .isEqualTo(expected);
      basis = each.currentBasis();
      each.submitAccepted("south", openStatus(Optional.of("west"), Optional.of("survey")));
      assertThat(declareNotice(each, 2, basis))
          .as("rules %s, status for another scope", rules)
          .isEqualTo(expected);
      basis = each.currentBasis();
      each.submitAccepted("south", statusLimitedToZone("east", "Only there."));
      assertThat(declareNotice(each, 3, basis))
          .as("rules %s, status for the notice's zone", rules)
          .isEqualTo("stale");
    }
  }

  @Test
  void amendmentWithUnchangedExtentsDoesNotMakeOtherNoticesStale() {
    for (RulesVersion rules : RulesVersion.values()) {
      TestLine each = TestLine.createWithRules(rules);
      each.submitAccepted("south", AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT));
      Basis basis = each.currentBasis();
      each.submitAccepted("south", AirspaceSamples.noticeDeclaration(1, 2, SAMPLE_EXTENT));
      each.submitAccepted("south", AirspaceSamples.noticeDeclaration(1, 3, SAMPLE_EXTENT));
      assertThat(declareNotice(each, 2, basis))
          .isEqualTo(rules.isAtLeast(RulesVersion.TWO) ? "ok" : "stale");
      each.submitAccepted(
          "south", AirspaceSamples.noticeDeclaration(1, 4, AirspaceSamples.extent(46, 8, 10, 1)));
      assertThat(declareNotice(each, 3, basis)).isEqualTo("stale");
    }
  }

  /**
   * Checks that North's second attempt to declare a notice is accepted, although South changes its
   * worldwide notices and its status many times between the two attempts.
   */
  @GateTest
  @Test
  void secondDeclarationAttemptIsAcceptedDespiteFloodOfConflictingUpdates() {
    line.submitAccepted("north", AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT));
    line.submitAccepted("south", AirspaceSamples.noticeDeclaration(2, 1, worldwideExtent(0)));
    int version = 2;
    for (int noticeNumber = 10; noticeNumber < 20; noticeNumber++) {
      Basis first = line.currentBasis();
      line.submitAccepted(
          "south", AirspaceSamples.noticeDeclaration(2, version, worldwideExtent(version++)));
      assertThat(declareNotice(line, noticeNumber, first)).isEqualTo("stale");
      Basis second = line.currentBasis();
      for (int i = 0; i < 30; i++) {
        line.submitAccepted(
            "south", AirspaceSamples.noticeDeclaration(2, version, worldwideExtent(version++)));
        line.submitAccepted(
            "south",
            AirspaceSamples.noticeDeclaration(100L * noticeNumber + i, 1, worldwideExtent(i)));
        line.submitAccepted("south", statusLimitedToZone("east", "Only there, " + i));
      }
      assertThat(declareNotice(line, noticeNumber, second)).isEqualTo("ok");
    }
    Basis before = line.currentBasis();
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(2, version, worldwideExtent(version)));
    assertThat(activateFirstNoticeVersion(before)).isEqualTo("stale");
    before = line.currentBasis();
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(2, version + 1, worldwideExtent(version + 1)));
    assertThat(activateFirstNoticeVersion(before)).isEqualTo("ok");
  }

  private String activateFirstNoticeVersion(Basis basis) {
    TestSigner north = line.nodeSigner("north");
    return line.submit(
            north,
            line.draft(
                    north,
                    new NoticeBody.ChangeState(
                        AirspaceSamples.entityId(1), 1, NoticeState.ACTIVATED))
                .withBasis(basis))
        .code();
  }

  @Test
  void secondDeclarationAttemptIsExemptOnlyIfSignerHasReadFirstRefusal() {
    Basis old = line.currentBasis();
    line.submitAccepted("south", AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT));
    assertThat(declareNotice(line, 2, old)).isEqualTo("stale");
    assertThat(declareNotice(line, 2, old))
        .as("the second attempt has the same old basis")
        .isEqualTo("stale");
    assertThat(declareNotice(line, 3, line.basisAt(line.entries.size() - 3)))
        .as("attempts are counted separately for each notice")
        .isEqualTo("stale");
    Basis read = line.currentBasis();
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(1, 2, AirspaceSamples.extent(46, 8, 10, 1)));
    assertThat(declareNotice(line, 2, read)).isEqualTo("ok");
  }

  /**
   * Checks that North can still declare and activate notices after South has declared 10,001
   * notices that overlap them. Under version 1 of the rules, that many overlapping notices would
   * block North.
   */
  @GateTest
  @Test
  void floodOfWorldwideNoticesDoesNotBlockPlanning() {
    line.submitAccepted("north", AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT));
    for (int i = 0; i < 10_001; i++) {
      line.submitAccepted(
          "south", AirspaceSamples.noticeDeclaration(100 + i, 1, worldwideExtent(0)));
    }
    assertThat(line.submit("north", AirspaceSamples.noticeDeclaration(2, 1, SAMPLE_EXTENT)).code())
        .isEqualTo("ok");
    assertThat(
            line.submit(
                    "north",
                    AirspaceSamples.noticeDeclaration(1, 2, AirspaceSamples.extent(46, 8, 12, 0)))
                .code())
        .isEqualTo("ok");
    assertThat(activateSecondNoticeVersion()).isEqualTo("ok");
    assertThat(declareNotice(line, 3, line.basisAt(20)))
        .as("the basis is far behind the record")
        .isEqualTo("stale");
  }

  private String activateSecondNoticeVersion() {
    return line.submit(
            "north",
            new NoticeBody.ChangeState(AirspaceSamples.entityId(1), 2, NoticeState.ACTIVATED))
        .code();
  }

  /**
   * Returns an extent that covers the whole world (the six top-level S2 cells) at all heights and
   * lasts 1,000 minutes.
   */
  static Extent worldwideExtent(int startOffsetMinutes) {
    long[] faces = new long[6];
    for (int i = 0; i < faces.length; i++) {
      faces[i] = ((long) i << 61) | (1L << 60);
    }
    long startUs = TestLine.START_US + (startOffsetMinutes % 60 - 60) * AirspaceSamples.MINUTE_US;
    return new Extent(
        Cells.of(faces),
        new HeightBand(Datum.STANDARD_PRESSURE, -1_000, 100_000),
        new TimeInterval(startUs, startUs + 1_000 * AirspaceSamples.MINUTE_US));
  }

  @GateTest
  @Test
  void staleNoticeRefusalsMatchBruteForceCheckForRandomHistories() {
    Seeds.scaledToSuite(4)
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          TestLine each = TestLine.createWithRules(RulesVersion.TWO);
          Map<Notice, Long> lastChangeIndexByNotice = new HashMap<>();
          int stale = 0;
          for (int i = 0; i < 2_000; i++) {
            changeRandomNotice(each, chance, lastChangeIndexByNotice);
            if (i % 10 == 0) {
              Basis basis = each.basisAt((int) chance.between(6, each.entries.size()));
              Extent extent = randomExtent(chance);
              boolean expected =
                  lastChangeIndexByNotice.entrySet().stream()
                      .anyMatch(one ->
                          one.getValue() >= basis.size()
                              && one.getKey().extents().getFirst().overlaps(extent, 3000));
              stale += expected ? 1 : 0;
              assertThat(declareNotice(each, 1_000_000 + i, basis, extent))
                  .as("seed %d, step %d", seed, i)
                  .isEqualTo(expected ? "stale" : "ok");
            }
          }
          assertThat(stale).as("both stale and accepted outcomes occur").isBetween(20, 180);
        });
  }

  private static Extent randomExtent(Chance chance) {
    return AirspaceSamples.extent(
        (int) chance.between(40, 47),
        (int) chance.between(5, 12),
        (int) chance.between(10, 14),
        chance.between(0, 60));
  }

  /**
   * Makes South declare, amend or end a random notice, or declare it again unchanged. Updates
   * {@code lastChangeIndexByNotice}, which maps each live notice to the index of the entry that
   * last changed its extents.
   */
  private static void changeRandomNotice(
      TestLine line, Chance chance, Map<Notice, Long> lastChangeIndexByNotice) {
    long noticeNumber = chance.between(1, 1_500);
    Optional<Notice> current =
        line.state.notices().findLive(AirspaceSamples.entityId(noticeNumber));
    if (line.state.notices().findEnded(AirspaceSamples.entityId(noticeNumber)).isPresent()) {
      return;
    }
    if (current.isPresent() && chance.oneIn(4)) {
      line.submitAccepted(
          "south",
          new NoticeBody.End(AirspaceSamples.entityId(noticeNumber), current.get().version()));
      lastChangeIndexByNotice.remove(current.get());
      return;
    }
    boolean same = current.isPresent() && chance.oneIn(2);
    Extent extent = same ? current.orElseThrow().extents().getFirst() : randomExtent(chance);
    long index = line.entries.size();
    line.submitAccepted(
        "south",
        AirspaceSamples.noticeDeclaration(
            noticeNumber, current.map(Notice::version).orElse(0L) + 1, extent));
    Long before = current.map(lastChangeIndexByNotice::remove).orElse(null);
    lastChangeIndexByNotice.put(
        line.state.notices().findLive(AirspaceSamples.entityId(noticeNumber)).orElseThrow(),
        before == null || !current.orElseThrow().extents().equals(List.of(extent))
            ? index
            : before);
  }
}
