package hotline.node.details;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.planning.Conflict;
import hotline.node.base.CheckLimits;
import hotline.node.details.ConflictTracker.ConflictAssessment;
import hotline.node.details.ConflictTracker.NoticePair;
import hotline.node.details.ConflictTracker.PairState;
import hotline.record.merkle.Hash;
import hotline.record.statement.Mode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the limit on how many of another party's notices are compared with one of this party's
 * notices. If too many overlap it, only the nearest are compared, and the omission is reported.
 */
class ConflictTrackerTest {
  private static final int PAIRS_MAX = CheckLimits.DEFAULT.nearbyFlights();
  private static final int SOUTH_NOTICE_COUNT = 3 * PAIRS_MAX;

  private final ConflictTracker tracker = new ConflictTracker(_ -> {}, CheckLimits.DEFAULT);
  private final Notice ownNotice = notice("north", 0, 0);

  private Conflict conflictWith(Notice otherNotice) {
    Extent extent = ownNotice.extents().getFirst();
    return new Conflict(
        ownNotice.versionRef(),
        otherNotice.versionRef(),
        extent.times(),
        extent.heights(),
        false,
        new Position(0, 0),
        null,
        null,
        null,
        false,
        List.of(extent.times()));
  }

  private static EntityId entityId(int noticeNumber) {
    return new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(noticeNumber).array());
  }

  /**
   * Returns a notice whose position is on the equator, about {@code eastOffsetSteps} × 20 km east
   * of longitude 0°.
   */
  private static Notice notice(String party, int noticeNumber, int eastOffsetSteps) {
    Position position = new Position(0, eastOffsetSteps * 180_000_000L);
    Extent extent =
        new Extent(
            Cells.covering(new Circle(position, 1_000_000), 10, 8),
            new HeightBand(Datum.STANDARD_PRESSURE, 0, 1_000),
            new TimeInterval(0, 1_000_000));
    return new Notice(
        entityId(noticeNumber),
        party,
        1,
        NoticeState.ACCEPTED,
        Mode.LIVE,
        "transit",
        List.of(extent),
        Hash.of(new byte[32]),
        4,
        null,
        List.of(),
        0,
        noticeNumber,
        noticeNumber,
        List.of());
  }

  /**
   * Returns South's notices in a random order that is unrelated to their distance from North's
   * notice.
   */
  private static List<Notice> shuffledSouthNotices() {
    List<Notice> all =
        new ArrayList<>(
            IntStream.rangeClosed(1, SOUTH_NOTICE_COUNT)
                .mapToObj(i -> notice("south", i, i))
                .toList());
    Collections.shuffle(all, new Random(1));
    return all;
  }

  private static Set<EntityId> nearestNoticeIds(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(ConflictTrackerTest::entityId)
        .collect(Collectors.toSet());
  }

  private Set<EntityId> comparedNoticeIds() {
    return tracker.allPairStates().stream()
        .filter(ConflictTracker::mayStillConflict)
        .map(each -> each.other().entity())
        .collect(Collectors.toSet());
  }

  @Test
  void nearestNoticesAreComparedRegardlessOfArrivalOrder() {
    shuffledSouthNotices().forEach(each -> tracker.updateOtherNotice(each, List.of(ownNotice)));
    assertThat(comparedNoticeIds()).isEqualTo(nearestNoticeIds(PAIRS_MAX));
    assertThat(tracker.incompletelyCheckedCountsByParty()).containsExactly(Map.entry("south", 1));

    ConflictTracker rebuilt = new ConflictTracker(_ -> {}, CheckLimits.DEFAULT);
    rebuilt.updateOwnNotice(ownNotice, shuffledSouthNotices());
    assertThat(rebuilt.allPairStates().stream().map(PairState::pair).collect(Collectors.toSet()))
        .isEqualTo(
            tracker.allPairStates().stream().map(PairState::pair).collect(Collectors.toSet()));
  }

  @Test
  void limitAppliesSeparatelyToEachParty() {
    shuffledSouthNotices().forEach(each -> tracker.updateOtherNotice(each, List.of(ownNotice)));
    Notice far = notice("east", SOUTH_NOTICE_COUNT + 1, SOUTH_NOTICE_COUNT + 1);
    assertThat(tracker.updateOtherNotice(far, List.of(ownNotice)))
        .containsExactly(new NoticePair(ownNotice.entity(), far.entity()));
  }

  @Test
  void omittedNoticesAreComparedOnceCapacityIsFree() {
    List<Notice> southNotices = shuffledSouthNotices();
    tracker.updateOwnNotice(ownNotice, southNotices);
    assertThat(tracker.noticesWithRoomForMorePairs()).isEmpty();

    nearestNoticeIds(PAIRS_MAX / 2).forEach(tracker::endNotice);
    assertThat(tracker.noticesWithRoomForMorePairs()).containsExactly(ownNotice.entity());
    southNotices.removeIf(each -> nearestNoticeIds(PAIRS_MAX / 2).contains(each.entity()));
    tracker.updateOwnNotice(ownNotice, southNotices.stream().limit(PAIRS_MAX).toList());

    assertThat(comparedNoticeIds()).hasSize(PAIRS_MAX);
    assertThat(tracker.incompletelyCheckedCountsByParty()).isEmpty();
    assertThat(tracker.noticesWithRoomForMorePairs()).isEmpty();
  }

  @Test
  void noticeWithConfirmedConflictIsNeverEvictedFromComparison() {
    Notice far = notice("south", SOUTH_NOTICE_COUNT + 1, SOUTH_NOTICE_COUNT + 1);
    tracker.updateOtherNotice(far, List.of(ownNotice));
    tracker.updateAssessment(
        ownNotice.versionRef(), far.versionRef(), new ConflictAssessment.Exact(conflictWith(far)));
    shuffledSouthNotices().forEach(each -> tracker.updateOtherNotice(each, List.of(ownNotice)));
    assertThat(comparedNoticeIds()).contains(far.entity());

    List<Notice> all = new ArrayList<>(shuffledSouthNotices());
    all.add(far);
    tracker.updateOwnNotice(ownNotice, all);
    assertThat(comparedNoticeIds()).contains(far.entity()).hasSize(PAIRS_MAX + 1);
  }
}
