package hotline.line.notice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.base.Correction;
import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.TermsBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.HistoryGenerator;
import hotline.line.fixture.Seeds;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.party.ThirdParty;
import hotline.line.terms.Area;
import hotline.line.terms.Limits;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Mode;
import hotline.testkit.Chance;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the versions, states, ownership, extents and overlaps of notices. */
class NoticeTest {
  private static final Extent SAMPLE_EXTENT = AirspaceSamples.extent(46, 8, 10, 0);

  private final TestLine line = TestLine.createWithTwoParties();

  /**
   * Tries every change from every notice state to every other, and checks that the rules accept
   * exactly those that {@code NoticeState.allowedNextStates} lists.
   */
  @Test
  void stateTransitionsMatchTransitionTable() {
    for (NoticeState from : NoticeState.values()) {
      for (NoticeState targetState : NoticeState.values()) {
        if (targetState == NoticeState.ACCEPTED) {
          continue;
        }
        TestLine each = TestLine.createWithTwoParties();
        each.submitAccepted("north", AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT));
        if (from != NoticeState.ACCEPTED) {
          each.submitAccepted("north", stateChangeBody(from));
        }
        Outcome outcome = each.submit("north", stateChangeBody(targetState));
        boolean allowed = from.allowedNextStates().contains(targetState);
        assertThat(outcome.verdict() == Verdict.ACCEPTED)
            .as("%s to %s: %s", from, targetState, outcome.code())
            .isEqualTo(allowed);
        if (!allowed) {
          assertThat(outcome.code())
              .isEqualTo(from == NoticeState.ENDED ? "notice-ended" : "wrong-transition");
        }
      }
    }
  }

  private static Body stateChangeBody(NoticeState targetState) {
    return targetState == NoticeState.ENDED
        ? new NoticeBody.End(AirspaceSamples.entityId(1), 1)
        : new NoticeBody.ChangeState(AirspaceSamples.entityId(1), 1, targetState);
  }

  @Test
  void noticeVersionsMustBeConsecutive() {
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(1, 2, SAMPLE_EXTENT)))
        .isEqualTo("version-not-next");
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT)))
        .isEqualTo("ok");
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT)))
        .isEqualTo("version-not-next");
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(1, 3, SAMPLE_EXTENT)))
        .isEqualTo("version-not-next");
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(1, 2, SAMPLE_EXTENT)))
        .isEqualTo("ok");
    assertThat(submitAsNorth(new NoticeBody.End(AirspaceSamples.entityId(1), 1)))
        .isEqualTo("version-old");
    assertThat(
            submitAsNorth(
                new NoticeBody.ChangeState(AirspaceSamples.entityId(1), 1, NoticeState.ACTIVATED)))
        .isEqualTo("version-old");
  }

  @Test
  void amendmentPreservesNoticeState() {
    submitAsNorth(AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT));
    submitAsNorth(
        new NoticeBody.ChangeState(AirspaceSamples.entityId(1), 1, NoticeState.ACTIVATED));
    assertThat(
            submitAsNorth(
                AirspaceSamples.noticeDeclaration(1, 2, AirspaceSamples.extent(46, 8, 12, 0))))
        .isEqualTo("ok");
    assertThat(liveNotice(1).state()).isEqualTo(NoticeState.ACTIVATED);
  }

  @Test
  void onlyOwnerCanChangeNoticeAndEndedNoticeCannotBeChanged() {
    submitAsNorth(AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT));
    assertThat(submitAsSouth(AirspaceSamples.noticeDeclaration(1, 2, SAMPLE_EXTENT)))
        .isEqualTo("not-owner");
    assertThat(submitAsSouth(new NoticeBody.End(AirspaceSamples.entityId(1), 1)))
        .isEqualTo("not-owner");
    assertThat(
            submitAsSouth(
                new NoticeBody.ChangeState(AirspaceSamples.entityId(1), 1, NoticeState.CONTINGENT)))
        .isEqualTo("not-owner");
    submitAsNorth(new NoticeBody.End(AirspaceSamples.entityId(1), 1));
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(1, 2, SAMPLE_EXTENT)))
        .isEqualTo("notice-ended");
    assertThat(submitAsNorth(new NoticeBody.End(AirspaceSamples.entityId(1), 1)))
        .isEqualTo("notice-ended");
    assertThat(line.state.notices().recentlyEndedBy("north", 5)).hasSize(1);
    assertThat(line.state.notices().findOwningParty(new NoticeRef(AirspaceSamples.entityId(1), 1)))
        .contains("north");
    assertThat(line.state.notices().findOwningParty(new NoticeRef(AirspaceSamples.entityId(1), 2)))
        .isEmpty();
  }

  @Test
  void disputeIsRecordedWithoutChangingNoticeState() {
    submitAsNorth(AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT));
    NoticeBody.Dispute dispute =
        new NoticeBody.Dispute(
            AirspaceSamples.entityId(1), 1, NoticeBody.Ground.CONDITION, "not agreed");
    assertThat(submitAsNorth(dispute)).isEqualTo("own-notice");
    assertThat(submitAsSouth(dispute)).isEqualTo("ok");
    assertThat(liveNotice(1).disputes()).hasSize(1);
    assertThat(liveNotice(1).state()).isEqualTo(NoticeState.ACCEPTED);
    assertThat(
            submitAsSouth(
                new NoticeBody.Dispute(AirspaceSamples.entityId(1), 2, NoticeBody.Ground.TIME, "")))
        .isEqualTo("notice-unknown");
  }

  /**
   * Checks that the terms cannot allow more volumes in a notice than can be disclosed from a
   * commitment. Version 1 of the rules lacks this restriction.
   */
  @Test
  void volumeLimitIsCappedAtNumberOfVolumesThatCanBeDisclosed() {
    for (RulesVersion rules : RulesVersion.values()) {
      TestLine each = TestLine.createWithRules(rules);
      boolean isLimitCapped = rules.has(Correction.OPENED_VOLUMES);
      Terms largestAllowed = termsWithVolumeLimit(each.terms(), 1_024);
      Terms tooLarge = termsWithVolumeLimit(each.terms(), 4_096);
      Outcome outcome =
          each.submit(
              each.rootSigner("north"), new TermsBody.Propose(new CborBytes(tooLarge.encode())));
      assertThat(outcome.code()).isEqualTo(isLimitCapped ? "terms-invalid" : "ok");
      each.agreeOnTerms(isLimitCapped ? largestAllowed : termsWithVolumeLimit(each.terms(), 4_095));
      assertThat(each.submit("north", declarationWithLeafCount(1, 1_024)).code()).isEqualTo("ok");
      assertThat(each.submit("north", declarationWithLeafCount(2, 4_096)).code())
          .isEqualTo(isLimitCapped ? "too-many-volumes" : "ok");
    }
  }

  private static Terms termsWithVolumeLimit(Terms terms, int maxVolumes) {
    Limits current = terms.limits();
    return terms
        .draftSuccessor()
        .set(
            Limits.CLAUSE,
            new Limits(
                maxVolumes,
                current.noticeDurationUs(),
                current.enquiryCells(),
                current.enquiryDurationUs(),
                current.enquiriesPerMinute()))
        .build();
  }

  private static NoticeBody.Declare declarationWithLeafCount(long noticeNumber, int leafCount) {
    return new NoticeBody.Declare(
        AirspaceSamples.entityId(noticeNumber),
        1,
        "transit",
        List.of(SAMPLE_EXTENT),
        Merkle.EMPTY_ROOT,
        leafCount,
        Optional.empty());
  }

  @Test
  void noticeMustLieWhollyInsideAreaOfTerms() {
    Extent westExtent = AirspaceSamples.extent(46, -8, 10, 0);
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT, westExtent)))
        .isEqualTo("ok");
    Zone east = line.terms().zone("east").orElseThrow();
    line.agreeOnTerms(
        line.terms()
            .draftSuccessor()
            .set(Area.CLAUSE, Optional.of(new Area(east.cells(), east.outline())))
            .build());
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(2, 1, SAMPLE_EXTENT)))
        .isEqualTo("ok");
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(3, 1, westExtent)))
        .isEqualTo("outside-area");
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(3, 1, SAMPLE_EXTENT, westExtent)))
        .isEqualTo("outside-area");
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(1, 2, SAMPLE_EXTENT, westExtent)))
        .as("the limit also applies to amendments of earlier notices")
        .isEqualTo("outside-area");
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(1, 2, SAMPLE_EXTENT)))
        .isEqualTo("ok");
  }

  @Test
  void noticeMayListOnlyThirdPartiesNamedInTerms() {
    assertThat(submitAsNorth(declarationThatMayBeRelayedTo("relief")))
        .isEqualTo("third-party-unknown");
    line.agreeOnTerms(
        line.terms()
            .draftSuccessor()
            .set(
                PartyClauses.THIRD_PARTIES,
                List.of(new ThirdParty("tower", "Tower"), new ThirdParty("relief", "Relief")))
            .build());
    assertThat(submitAsNorth(declarationThatMayBeRelayedTo("moon", "relief")))
        .isEqualTo("third-party-unknown");
    assertThat(submitAsNorth(declarationThatMayBeRelayedTo("relief", "tower"))).isEqualTo("ok");
    assertThat(liveNotice(1).release()).containsExactly("relief", "tower");
    assertThatThrownBy(() -> declarationThatMayBeRelayedTo("tower", "relief"))
        .hasMessageContaining("sorted by name");
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(1, 2, SAMPLE_EXTENT)))
        .isEqualTo("ok");
    assertThat(liveNotice(1).release()).as("each version has its own release list").isEmpty();
  }

  private static NoticeBody.Declare declarationThatMayBeRelayedTo(String... thirdPartyNames) {
    NoticeBody.Declare plain = AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT);
    return new NoticeBody.Declare(
        plain.entity(),
        plain.version(),
        plain.category(),
        plain.extents(),
        plain.commitment(),
        plain.leaves(),
        plain.answers(),
        List.of(thirdPartyNames));
  }

  @Test
  void extentsMustMatchGranularityAndLimitsOfTerms() {
    assertThat(submitAsNorth(AirspaceSamples.noticeDeclaration(1, 1, "parade", SAMPLE_EXTENT)))
        .isEqualTo("unknown-category");
    Cells fine = Cells.covering(new Circle(AirspaceSamples.position(46, 8), 5_000_000L), 12, 64);
    assertThat(
            submitAsNorth(
                AirspaceSamples.noticeDeclaration(
                    1, 1, extentOf(fine, SAMPLE_EXTENT.heights(), SAMPLE_EXTENT.times()))))
        .isEqualTo("bad-extents");
    HeightBand unroundedBand = new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 10_500);
    assertThat(
            submitAsNorth(
                AirspaceSamples.noticeDeclaration(
                    1, 1, extentOf(SAMPLE_EXTENT.cells(), unroundedBand, SAMPLE_EXTENT.times()))))
        .isEqualTo("bad-extents");
    HeightBand oddMetres = new HeightBand(Datum.W84, 300_000, 600_001);
    assertThat(
            submitAsNorth(
                AirspaceSamples.noticeDeclaration(
                    1, 1, extentOf(SAMPLE_EXTENT.cells(), oddMetres, SAMPLE_EXTENT.times()))))
        .isEqualTo("bad-extents");
    TimeInterval oddTime = new TimeInterval(TestLine.START_US + 1, TestLine.START_US + 60_000_000);
    assertThat(
            submitAsNorth(
                AirspaceSamples.noticeDeclaration(
                    1, 1, extentOf(SAMPLE_EXTENT.cells(), SAMPLE_EXTENT.heights(), oddTime))))
        .isEqualTo("bad-extents");
    assertThat(
            submitAsNorth(
                AirspaceSamples.noticeDeclaration(
                    1, 1, SAMPLE_EXTENT, AirspaceSamples.extent(46, 8, 10, 25 * 60))))
        .as("two days in one notice")
        .isEqualTo("bad-extents");
  }

  @Test
  void commitmentLeafCountMustBePaddedAndWithinLimit() {
    for (int leafCount : List.of(1, 2, 3, 5, 512)) {
      assertThat(submitAsNorth(declarationWithLeafCount(leafCount)))
          .as("%d leaves", leafCount)
          .isEqualTo("too-many-volumes");
    }
    assertThat(submitAsNorth(declarationWithLeafCount(256))).isEqualTo("ok");
  }

  private static NoticeBody.Declare declarationWithLeafCount(int leafCount) {
    return new NoticeBody.Declare(
        AirspaceSamples.entityId(1),
        1,
        "transit",
        List.of(SAMPLE_EXTENT),
        Merkle.EMPTY_ROOT,
        leafCount,
        Optional.empty());
  }

  @Test
  void noticesThatOnlyTouchInTimeOrHeightDoNotOverlap() {
    submitAsSouth(AirspaceSamples.noticeDeclaration(2, 1, SAMPLE_EXTENT));
    assertThat(
            declareAndFindOverlaps(
                AirspaceSamples.noticeDeclaration(11, 1, AirspaceSamples.extent(46, 8, 10, 0))))
        .containsExactly(noticeRef(2));
    assertThat(
            declareAndFindOverlaps(
                AirspaceSamples.noticeDeclaration(12, 1, AirspaceSamples.extent(46, 8, 11, 0))))
        .as("touching in height")
        .isEmpty();
    assertThat(
            declareAndFindOverlaps(
                AirspaceSamples.noticeDeclaration(13, 1, AirspaceSamples.extent(46, 8, 10, 10))))
        .as("touching in time")
        .isEmpty();
    assertThat(
            declareAndFindOverlaps(
                AirspaceSamples.noticeDeclaration(14, 1, AirspaceSamples.extent(46, 9, 10, 0))))
        .isEmpty();
    HeightBand metres = new HeightBand(Datum.W84, 3_900_000, 4_200_000);
    assertThat(
            declareAndFindOverlaps(
                AirspaceSamples.noticeDeclaration(
                    15, 1, extentOf(SAMPLE_EXTENT.cells(), metres, SAMPLE_EXTENT.times()))))
        .as("3,900 m is above 11,000 ft, but not by the margin between datums")
        .containsExactly(noticeRef(2));
  }

  @Test
  void overlapsIncludeOnlyLiveNoticesOfOtherPartiesInSameMode() {
    submitAsNorth(AirspaceSamples.noticeDeclaration(1, 1, SAMPLE_EXTENT));
    submitAsSouth(AirspaceSamples.noticeDeclaration(2, 1, SAMPLE_EXTENT));
    TestSigner south = line.nodeSigner("south");
    line.submit(
        south,
        line.draft(south, AirspaceSamples.noticeDeclaration(3, 1, SAMPLE_EXTENT))
            .withMode(Mode.EXERCISE));
    submitAsSouth(AirspaceSamples.noticeDeclaration(4, 1, SAMPLE_EXTENT));
    submitAsSouth(new NoticeBody.End(AirspaceSamples.entityId(4), 1));
    assertThat(declareAndFindOverlaps(AirspaceSamples.noticeDeclaration(5, 1, SAMPLE_EXTENT)))
        .containsExactly(noticeRef(2));
    assertThat(
            line.submit(
                    south,
                    line.draft(south, AirspaceSamples.noticeDeclaration(3, 2, SAMPLE_EXTENT)))
                .code())
        .isEqualTo("wrong-mode");
  }

  @Test
  void overlapSearchMatchesPairwiseComparison() {
    Seeds.scaledToSuite(20)
        .forEach(seed -> {
          TestLine each =
              HistoryGenerator.createForNewLine(Chance.of(seed)).appendRandomEntries(120).line;
          List<Notice> live = List.copyOf(each.state.notices().liveNotices());
          for (Notice one : live) {
            List<NoticeRef> expected =
                live.stream()
                    .filter(other -> !other.party().equals(one.party()))
                    .filter(other -> other.mode() == one.mode())
                    .filter(other -> hasOverlappingExtents(one, other))
                    .map(Notice::versionRef)
                    .sorted()
                    .toList();
            assertThat(
                    each.state.notices().findOverlapping(one, 3000).stream()
                        .map(Notice::versionRef)
                        .toList())
                .as("seed %d", seed)
                .isEqualTo(expected);
          }
        });
  }

  private static boolean hasOverlappingExtents(Notice one, Notice other) {
    return one.extents().stream()
        .anyMatch(a -> other.extents().stream().anyMatch(b -> a.overlaps(b, 3000)));
  }

  private List<NoticeRef> declareAndFindOverlaps(NoticeBody.Declare declaration) {
    line.submitAccepted("north", declaration);
    Notice notice = line.state.notices().findLive(declaration.entity()).orElseThrow();
    return line.state.notices().findOverlapping(notice, 3000).stream()
        .map(Notice::versionRef)
        .toList();
  }

  private static NoticeRef noticeRef(long noticeNumber) {
    return new NoticeRef(AirspaceSamples.entityId(noticeNumber), 1);
  }

  private static Extent extentOf(Cells cells, HeightBand heights, TimeInterval times) {
    return new Extent(cells, heights, times);
  }

  private Notice liveNotice(long noticeNumber) {
    return line.state.notices().findLive(AirspaceSamples.entityId(noticeNumber)).orElseThrow();
  }

  private String submitAsNorth(Body body) {
    return line.submit("north", body).code();
  }

  private String submitAsSouth(Body body) {
    return line.submit("south", body).code();
  }
}
