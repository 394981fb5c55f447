package hotline.line.planning;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.Minima;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.RandomVolumes;
import hotline.line.terms.Limits;
import hotline.line.terms.Planning;
import hotline.line.terms.SeparationTerms;
import hotline.line.terms.TermsDefaults;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.traffic.LossSearch;
import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the volumes built from a flight's track contain the whole track, and that two flights
 * that lose separation always have overlapping volumes.
 */
@GateTest
class TrackNoticesTest {
  private static final SeparationTerms SEPARATION_TERMS = TermsDefaults.SEPARATION;
  private static final Planning PLANNING_TERMS = TermsDefaults.PLANNING;
  private static final Limits DEFAULT_LIMITS = TermsDefaults.LIMITS;
  private static final Minima SEPARATION_MINIMA =
      new Minima(SEPARATION_TERMS.horizontalMm(), SEPARATION_TERMS.verticalFt(), 0);
  private static final long SECOND_US = 1_000_000;

  static LongStream seeds() {
    return Chance.seeds();
  }

  static LongStream fewSeeds() {
    return Chance.seeds().limit(20);
  }

  /**
   * Checks that two random tracks have conflicting volumes if they lose separation according to
   * either {@code FlightPath.insideMinima} or {@code LossSearch}. The track points are 5 to 60 s
   * apart.
   */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void flightsCloserThanSeparationMinimaHaveOverlappingVolumes(long seed) {
    Chance chance = Chance.of(seed);
    for (int i = 0; i < 3; i++) {
      RecordedTrack one = randomTrack(chance);
      RecordedTrack other = randomTrack(chance);
      FlightPath a = FlightPathConverter.toFlightPath(one).orElseThrow();
      FlightPath b = FlightPathConverter.toFlightPath(other).orElseThrow();
      boolean isSeparationLost =
          FlightPath.insideMinima(a, b, SEPARATION_MINIMA)
              || !LossSearch.continuous(List.of(one), List.of(other), SEPARATION_MINIMA).isEmpty();
      if (isSeparationLost) {
        KnownVolumes known =
            KnownVolumes.of(
                List.of(
                    new NoticeVolumes(RandomVolumes.randomNoticeRef(chance), volumesForPath(b))),
                SEPARATION_TERMS);
        assertThat(known.conflictsWith(volumesForPath(a))).isTrue();
      }
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void pathSegmentsAreContiguousAndContainedInTheirVolumes(long seed) {
    Chance chance = Chance.of(seed);
    FlightPath path = FlightPathConverter.toFlightPath(randomTrack(chance)).orElseThrow();
    List<ExactVolume> volumes = volumesForPath(path);
    PathPoint end = path.points().getFirst();
    for (ExactVolume exact : volumes) {
      FlightPath piece = exact.path();
      assertThat(piece).isNotNull();
      if (piece == null) {
        return;
      }
      assertThat(piece.points().getFirst()).isEqualTo(end);
      end = piece.points().getLast();
      TimeInterval times = piece.times();
      assertThat(times.endUs() - times.startUs()).isLessThanOrEqualTo(PLANNING_TERMS.segmentUs());
      Volume volume = exact.volume();
      assertThat(volume.times()).isEqualTo(times.widenedBy(SEPARATION_TERMS.bufferTimeUs()));
      for (int i = 0; i <= 4; i++) {
        long timeUs = times.startUs() + (times.endUs() - times.startUs()) * i / 4;
        PathPoint at = path.at(timeUs).orElseThrow();
        assertThat(volume.heights().floor()).isLessThanOrEqualTo(at.height() - 500);
        assertThat(volume.heights().ceiling()).isGreaterThanOrEqualTo(at.height() + 500);
        for (int turn = 0; turn < 360_000; turn += 45_000) {
          assertThat(
                  volume
                      .footprint()
                      .contains(at.position().toward(turn, SEPARATION_TERMS.bufferHorizontalMm())))
              .isTrue();
        }
      }
    }
    assertThat(end).isEqualTo(path.points().getLast());
  }

  /**
   * Checks that two level flights on the same route do not conflict if they are exactly 1,000 ft
   * apart, and do conflict if they are 999 ft apart.
   */
  @Test
  void levelFlightsExactlyAtTheVerticalMinimumDoNotConflict() {
    FlightPath low = northboundPath(34_000, 34_000, 7, 47);
    FlightPath high = northboundPath(35_000, 35_000, 7, 47);
    FlightPath less = northboundPath(34_999, 34_999, 7, 47);
    NoticeVolumes others =
        new NoticeVolumes(SwissTrafficSample.noticeRef(1, 1), volumesForPath(low));
    KnownVolumes known = KnownVolumes.of(List.of(others), SEPARATION_TERMS);
    assertThat(known.conflictsWith(volumesForPath(high))).isFalse();
    assertThat(known.conflictsWith(volumesForPath(less))).isTrue();
  }

  @Test
  void densePathIsSplitIntoShortSegmentsAndStationaryPathHasCircularFootprint() {
    List<PathPoint> dense =
        IntStream.rangeClosed(0, 300)
            .mapToObj(i ->
                new PathPoint(
                    RandomVolumes.START_OF_2026_US + i * SECOND_US,
                    new Position(47_000_000_000L, 8_000_000_000L),
                    30_000))
            .toList();
    List<ExactVolume> volumes = volumesForPath(new FlightPath(dense, Datum.STANDARD_PRESSURE));
    assertThat(volumes).hasSize(10);
    assertThat(volumes.getFirst().volume().footprint()).isInstanceOf(hotline.airspace.Circle.class);
  }

  @Test
  void flightThatExceedsLimitsIsRefusedWithSpecificCode() {
    FlightPath tenPieces = northboundPath(34_000, 34_000, 1_200, 47);
    assertThat(
            refusalCode(
                tenPieces, new Limits(9, DEFAULT_LIMITS.noticeDurationUs(), 256, SECOND_US, 1)))
        .isEqualTo("too-many-volumes");
    assertThat(
            refusalCode(
                tenPieces, new Limits(10, DEFAULT_LIMITS.noticeDurationUs(), 256, SECOND_US, 1)))
        .isEmpty();
    // The notice lasts 20 minutes plus a buffer of 30 seconds at each end.
    assertThat(refusalCode(tenPieces, new Limits(10, 1_260 * SECOND_US, 256, SECOND_US, 1)))
        .isEmpty();
    assertThat(refusalCode(tenPieces, new Limits(10, 1_260 * SECOND_US - 1, 256, SECOND_US, 1)))
        .isEqualTo("notice-too-long");
    assertThat(refusalCode(northboundPath(499_800, 499_800, 60, 47), DEFAULT_LIMITS))
        .isEqualTo("height-out-of-range");
    assertThat(refusalCode(northboundPath(34_000, 34_000, 60, 52), DEFAULT_LIMITS))
        .isEqualTo("piece-too-wide");
  }

  @Test
  void trackWithSinglePointHasNoPath() {
    assertThat(
            FlightPathConverter.toFlightPath(
                new RecordedTrack("aaaaaa", "", List.of(new TrackPoint(0, 0, 0, 30_000)))))
        .isEmpty();
  }

  /**
   * Checks that the widened extents of a single enquiry contain the notice's volumes after the
   * largest shifts in height and time that the planner may try.
   */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("fewSeeds")
  void enquiryCoversEveryAllowedHeightAndTimeShift(long seed) {
    Chance chance = Chance.of(seed);
    List<ExactVolume> volumes =
        List.of(RandomVolumes.randomVolume(chance), RandomVolumes.randomVolume(chance));
    Extents enquiryExtents =
        Extents.enclosing(volumes, TermsDefaults.GRANULARITY)
            .widenedForShifts(2_000, 600 * SECOND_US, TermsDefaults.GRANULARITY);
    for (ExactVolume volume : volumes) {
      long units = volume.volume().heights().datum().isInFeet() ? 2_000 : 609_600;
      for (long higher : new long[] {-units, 0, units}) {
        for (long laterUs : new long[] {-600 * SECOND_US, 0, 600 * SECOND_US}) {
          assertThat(volume.shifted(laterUs, higher).orElseThrow())
              .matches(enquiryExtents::containsVolume);
        }
      }
    }
  }

  private static List<ExactVolume> volumesForPath(FlightPath path) {
    return switch (FlightPathConverter.toVolumes(
        path, SEPARATION_TERMS, PLANNING_TERMS, DEFAULT_LIMITS)) {
      case FlightPathConverter.Result.Volumes(List<ExactVolume> volumes) -> volumes;
      case FlightPathConverter.Result.Refused(String code, String sentence) ->
          throw new AssertionError(code + ": " + sentence);
    };
  }

  private static String refusalCode(FlightPath path, Limits limits) {
    return switch (FlightPathConverter.toVolumes(path, SEPARATION_TERMS, PLANNING_TERMS, limits)) {
      case FlightPathConverter.Result.Volumes _ -> "";
      case FlightPathConverter.Result.Refused(String code, String _) -> code;
    };
  }

  /**
   * Returns a flight path that leads north from 46° N 8° E to the latitude {@code endLatitudeDeg}
   * in the given number of seconds. It has two legs of unequal length.
   */
  private static FlightPath northboundPath(
      long startFt, long endFt, long durationS, long endLatitudeDeg) {
    long start = RandomVolumes.START_OF_2026_US;
    return new FlightPath(
        List.of(
            new PathPoint(start, new Position(46_000_000_000L, 8_000_000_000L), startFt),
            new PathPoint(
                start + durationS * SECOND_US / 3,
                new Position(
                    46_000_000_000L + (endLatitudeDeg - 46) * 333_333_333L, 8_000_000_000L),
                startFt),
            new PathPoint(
                start + durationS * SECOND_US,
                new Position(endLatitudeDeg * 1_000_000_000L, 8_000_000_000L),
                endFt)),
        Datum.STANDARD_PRESSURE);
  }

  /** Returns a random five-minute track near 47° N 8° E, with a point every 5 to 60 s. */
  private static RecordedTrack randomTrack(Chance chance) {
    long timeUs = RandomVolumes.START_OF_2026_US + chance.between(0, 120) * SECOND_US;
    long endUs = timeUs + 300 * SECOND_US;
    long lat = 47_000_000_000L + chance.between(-200_000_000, 200_000_000);
    long lng = 8_000_000_000L + chance.between(-300_000_000, 300_000_000);
    long latPerS = chance.between(-1_700_000, 1_700_000);
    long lngPerS = chance.between(-2_500_000, 2_500_000);
    long feet = 33_000 + chance.between(0, 80) * 25;
    List<TrackPoint> points = new ArrayList<>();
    long stepS = chance.oneIn(3) ? 60 : chance.between(5, 30);
    while (timeUs <= endUs) {
      points.add(new TrackPoint(timeUs, lat, lng, (int) feet));
      timeUs += stepS * SECOND_US;
      lat += stepS * latPerS;
      lng += stepS * lngPerS;
      feet += chance.between(-2, 2) * 25 * stepS / 10;
    }
    return new RecordedTrack("aaaaaa", "", points);
  }
}
