package hotline.line.planning;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.ClosestApproach;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.ProtectedVolume;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.RandomVolumes;
import hotline.line.terms.SeparationTerms;
import hotline.line.terms.TermsDefaults;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the search finds exactly the conflicts between notices and describes each one
 * correctly.
 */
class NoticeConflictsTest {
  private static final SeparationTerms SEPARATION_TERMS = TermsDefaults.SEPARATION;

  static LongStream seeds() {
    return Chance.seeds();
  }

  @LongTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void conflictSearchMatchesPairwiseComparison(long seed) {
    Chance chance = Chance.of(seed);
    List<NoticeVolumes> own = randomNotices(chance);
    List<NoticeVolumes> others = randomNotices(chance);
    List<Conflict> conflicts = NoticeConflicts.search(own, others, SEPARATION_TERMS);
    assertThat(conflicts).isSortedAccordingTo(Conflict.SOONEST_FIRST);
    Set<String> expected = new HashSet<>();
    for (NoticeVolumes one : own) {
      for (NoticeVolumes other : others) {
        for (ExactVolume firstVolume : one.volumes()) {
          for (ExactVolume secondVolume : other.volumes()) {
            if (ProtectedVolume.of(
                    firstVolume.volume(), firstVolume.path(), SEPARATION_TERMS.minima())
                .conflictsWith(
                    ProtectedVolume.of(
                        secondVolume.volume(), secondVolume.path(), SEPARATION_TERMS.minima()))) {
              expected.add(one.notice() + " " + other.notice());
              assertCoversOverlap(
                  findConflict(conflicts, one, other), firstVolume.volume(), secondVolume.volume());
            }
          }
        }
      }
    }
    assertThat(conflicts.stream().map(c -> c.own() + " " + c.other()))
        .doesNotHaveDuplicates()
        .containsExactlyInAnyOrderElementsOf(expected);
    // The search must find the same pairs of notices when its two input lists are swapped.
    assertThat(
            NoticeConflicts.search(others, own, SEPARATION_TERMS).stream()
                .map(c -> c.other() + " " + c.own()))
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  /**
   * Checks that the generated notices include both conflicting and separated pairs. Otherwise the
   * property test of the conflict search would prove nothing.
   */
  @GateTest
  @Test
  void randomNoticesIncludeConflictingAndSeparatedPairs() {
    int found = 0;
    for (int seed = 0; seed < 20; seed++) {
      Chance chance = Chance.of(seed);
      found +=
          NoticeConflicts.search(randomNotices(chance), randomNotices(chance), SEPARATION_TERMS)
              .size();
    }
    assertThat(found).isBetween(20, 20 * 32);
  }

  private static Conflict findConflict(
      List<Conflict> conflicts, NoticeVolumes ownNotice, NoticeVolumes otherNotice) {
    return conflicts.stream()
        .filter(c -> c.own().equals(ownNotice.notice()) && c.other().equals(otherNotice.notice()))
        .findFirst()
        .orElseThrow();
  }

  /** Asserts that the conflict's times and heights cover the overlap of the two volumes. */
  private static void assertCoversOverlap(
      Conflict conflict, Volume firstVolume, Volume secondVolume) {
    TimeInterval common = firstVolume.times().common(secondVolume.times()).orElseThrow();
    assertThat(conflict.times().startUs()).isLessThanOrEqualTo(common.startUs());
    assertThat(conflict.times().endUs()).isGreaterThanOrEqualTo(common.endUs());
    if (firstVolume.heights().datum() != secondVolume.heights().datum()) {
      assertThat(conflict.datumsDiffer()).isTrue();
    } else if (firstVolume.heights().datum() == conflict.heights().datum()) {
      assertThat(conflict.heights().floor())
          .isLessThanOrEqualTo(
              Math.max(firstVolume.heights().floor(), secondVolume.heights().floor()));
      assertThat(conflict.heights().ceiling())
          .isGreaterThanOrEqualTo(
              Math.min(firstVolume.heights().ceiling(), secondVolume.heights().ceiling()));
    }
  }

  private static List<NoticeVolumes> randomNotices(Chance chance) {
    return IntStream.range(0, 8)
        .mapToObj(i ->
            new NoticeVolumes(
                RandomVolumes.randomNoticeRef(chance), RandomVolumes.randomVolumes(chance, 5)))
        .toList();
  }

  /**
   * Checks that the position reported for two intersecting footprints lies within 100 m of both.
   */
  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void commonPositionLiesInBothFootprints(long seed) {
    Chance chance = Chance.of(seed);
    for (int i = 0; i < 20; i++) {
      Footprint one = RandomVolumes.randomVolume(chance).volume().footprint();
      Footprint other = RandomVolumes.randomVolume(chance).volume().footprint();
      if (one.intersects(other)) {
        Position position = CommonPosition.find(one, other);
        assertThat(isWithin100Metres(one, position)).isTrue();
        assertThat(isWithin100Metres(other, position)).isTrue();
      }
    }
  }

  private static boolean isWithin100Metres(Footprint footprint, Position position) {
    return footprint.intersects(new Circle(position, 100_000));
  }

  @Test
  void commonPositionOfCrossingCorridorsIsTheirIntersection() {
    Outline east = Outline.around(List.of(positionAt(47, 7), positionAt(47, 9)), 2_000_000);
    Outline north = Outline.around(List.of(positionAt(46, 8), positionAt(48, 8)), 2_000_000);
    Position position = CommonPosition.find(east, north);
    assertThat(position.distanceMm(positionAt(47, 8))).isLessThan(2_500_000);
    Circle small = new Circle(positionAt(47, 8), 1_000);
    assertThat(CommonPosition.find(small, new Circle(positionAt(47, 8), 900_000_000)))
        .isEqualTo(positionAt(47, 8));
    assertThat(isWithin100Metres(small, CommonPosition.find(small, east))).isTrue();
    // The next two corridors cross each other at longitude 180°.
    Outline west = Outline.around(List.of(positionAt(0, 179), positionAt(0, -179)), 2_000_000);
    Outline northSouth =
        Outline.around(List.of(positionAt(1, 180), positionAt(-1, 180)), 2_000_000);
    assertThat(CommonPosition.find(west, northSouth).distanceMm(positionAt(0, 180)))
        .isLessThan(2_500_000);
  }

  /**
   * Checks conflicts between flights whose heights use different datums. The flights follow the
   * same route 20 s apart. One gives a pressure altitude in feet, and the other two give WGS 84
   * heights.
   */
  @Test
  void heightsInDifferentDatumsAreComparedWithMarginAndFlagged() {
    NoticeVolumes feet = eastboundNotice(1, Datum.STANDARD_PRESSURE, 34_000, 0);
    NoticeVolumes near = eastboundNotice(2, Datum.W84, 11_000_000, 20);
    NoticeVolumes far = eastboundNotice(3, Datum.W84, 12_000_000, 20);
    List<Conflict> conflicts =
        NoticeConflicts.search(List.of(feet), List.of(near, far), SEPARATION_TERMS);
    assertThat(conflicts).hasSize(1);
    Conflict conflict = conflicts.getFirst();
    assertThat(conflict.other()).isEqualTo(near.notice());
    assertThat(conflict.datumsDiffer()).isTrue();
    assertThat(conflict.heights()).isEqualTo(feet.volumes().getFirst().volume().heights());
    ClosestApproach closest = conflict.closest();
    assertThat(closest).isNotNull();
  }

  @Test
  void conflictHasNoClosestApproachIfOnlyTimeBuffersOverlap() {
    NoticeVolumes first = eastboundNotice(1, Datum.STANDARD_PRESSURE, 34_000, 0);
    NoticeVolumes second = eastboundNotice(2, Datum.STANDARD_PRESSURE, 34_000, 100);
    Conflict conflict =
        NoticeConflicts.search(List.of(first), List.of(second), SEPARATION_TERMS).getFirst();
    assertThat(conflict.closest()).isNull();
    NoticeVolumes third = eastboundNotice(3, Datum.STANDARD_PRESSURE, 34_000, 120);
    assertThat(NoticeConflicts.search(List.of(first), List.of(third), SEPARATION_TERMS)).isEmpty();
  }

  /** Returns a notice for a one-minute flight eastward along 47° N, with a time buffer of 30 s. */
  private static NoticeVolumes eastboundNotice(
      int flightNumber, Datum datum, long height, long startOffsetS) {
    long startUs = RandomVolumes.START_OF_2026_US + startOffsetS * 1_000_000;
    FlightPath path =
        new FlightPath(
            List.of(
                new PathPoint(startUs, positionAt(47, 8), height),
                new PathPoint(startUs + 60_000_000, positionAt(47, 8.2), height)),
            datum);
    long verticalBuffer = datum == Datum.W84 ? 152_400 : 500;
    return new NoticeVolumes(
        SwissTrafficSample.noticeRef(7, flightNumber),
        List.of(
            new ExactVolume(
                new Volume(
                    Outline.around(List.of(positionAt(47, 8), positionAt(47, 8.2)), 4_630_000),
                    new HeightBand(datum, height - verticalBuffer, height + verticalBuffer),
                    path.times().widenedBy(30_000_000)),
                path)));
  }

  private static Position positionAt(double latitudeDeg, double longitudeDeg) {
    return new Position(Math.round(latitudeDeg * 1e9), Math.round(longitudeDeg * 1e9));
  }
}
