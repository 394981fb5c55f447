package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.testkit.GateTest;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.Contacts;
import hotline.traffic.track.Tracks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the life cycle of a situation, from the first reports to its end. */
class LiveWatchTest {
  private static final long START_US = 1_700_000_000_000_000L;
  private static final long SECOND_US = 1_000_000L;

  /** The change in latitude per second of an aircraft that flies north at 240 m/s. */
  private static final long LAT_STEP_NANODEGREES = 2_158_000L;

  private static final long START_LAT_NANODEGREES = 46_000_000_000L;

  private final Tracks tracks = new Tracks();
  private final LiveWatch watch = new LiveWatch(new Minima(9_260_000, 800), 120);

  private record SituationsAtSecond(int second, List<Situation> situations) {}

  /**
   * Flies two aircraft head-on from 60 km apart, and returns the situations after each second's
   * update.
   */
  private List<SituationsAtSecond> flyAndRecordSituations(
      int from, int until, IntFunction<Integer> heightOfSecond) {
    List<SituationsAtSecond> seen = new ArrayList<>();
    for (int second = from; second < until; second++) {
      long now = START_US + second * SECOND_US;
      tracks.hear(
          "f", report(0xa, now, START_LAT_NANODEGREES + second * LAT_STEP_NANODEGREES, 0, 30_000));
      tracks.hear(
          "f",
          report(
              0xb,
              now,
              START_LAT_NANODEGREES + 540_000_000L - second * LAT_STEP_NANODEGREES,
              180,
              heightOfSecond.apply(second)));
      watch.update(now, tracks.at(now), any -> false);
      seen.add(new SituationsAtSecond(second, watch.situations()));
    }
    return seen;
  }

  private static TargetReport report(int aircraft, long timeUs, long lat, double track, int feet) {
    return reportBuilder(aircraft, timeUs, lat, track, feet).build();
  }

  private static TargetReport.Builder reportBuilder(
      int aircraft, long timeUs, long lat, double track, int feet) {
    return new TargetReport.Builder(timeUs)
        .aircraft(aircraft)
        .place(new Place(lat, 7_000_000_000L))
        .pressureFt(feet)
        .motion(240 / 0.514444, track)
        .climbFpm(0)
        .onGround(false);
  }

  @ParameterizedTest
  @CsvSource({
    "one aircraft, 2, 4321, 30100, 0, 1, 0",
    "one tracker sees two, 1, 4321, 30100, 0, 1, 1",
    "a shared squawk, 2, 7000, 30100, 0, 1, 0",
    "above, 2, 4321, 30500, 0, 1, 1",
    "below, 2, 4321, 29500, 0, 1, 1",
    "crossing, 2, 4321, 30100, 90, 1, 1",
    "came near, 2, 4321, 30100, 0, 8, 1"
  })
  void aircraftSeenByTwoTrackersRaisesNoAlertAgainstItself(
      String description,
      int tracker,
      String squawk,
      int feet,
      int course,
      int stepsAhead,
      int alerts) {
    for (int second = 0; second < 20; second++) {
      long now = START_US + second * SECOND_US;
      var report = new TargetReport.Builder(now).squawk(Integer.parseInt(squawk, 8)).climbFpm(0);
      report.tracker(1).trackNumber(7).pressureFt(30_000).motion(466, 0);
      tracks.hear(
          "f",
          report
              .place(new Place(START_LAT_NANODEGREES + second * LAT_STEP_NANODEGREES, 0))
              .build());
      long lat =
          START_LAT_NANODEGREES
              + (second + Math.max(1, stepsAhead - second / 2)) * LAT_STEP_NANODEGREES;
      report.tracker(tracker).trackNumber(8).pressureFt(feet).motion(466, course);
      Place crossing = new Place(START_LAT_NANODEGREES, second * 3_100_000L);
      tracks.hear("f", report.place(course == 0 ? new Place(lat, 0) : crossing).build());
      watch.update(now, tracks.at(now), any -> true);
    }
    assertThat(watch.watched()).isEqualTo(1 + alerts);
    assertThat(watch.situations())
        .as(description)
        .hasSize(alerts)
        .allMatch(each -> each.state() == Situation.State.CURRENT);
  }

  @Test
  void situationGoesFromPredictedToCurrentToPast() {
    List<SituationsAtSecond> seen = flyAndRecordSituations(0, 260, _ -> 30_200);
    List<Situation.State> states = new ArrayList<>();
    for (SituationsAtSecond each : seen) {
      assertThat(each.situations()).hasSizeLessThanOrEqualTo(1);
      each.situations()
          .forEach(now -> {
            assertThat(now.number()).isEqualTo(1);
            assertThat(List.of(now.first(), now.second())).containsExactly("00000a", "00000b");
            if (states.isEmpty() || states.getLast() != now.state()) {
              states.add(now.state());
            }
          });
    }
    assertThat(states)
        .containsExactly(Situation.State.PREDICTED, Situation.State.CURRENT, Situation.State.PAST);
    Situation end = seen.getLast().situations().getFirst();
    assertThat(end.cause()).isEqualTo(Cause.STRAIGHT);
    assertThat(end.closestMm()).isLessThan(600_000);
    assertThat(end.closestFt()).isEqualTo(200);
    // The aircraft meet after about 125 s, and come within 5 NM about 19 s before that.
    long raised = (end.firstUs() - START_US) / SECOND_US;
    long lost = (end.beginsUs() - START_US) / SECOND_US;
    assertThat(lost).isBetween(100L, 112L);
    assertThat(lost - raised).isGreaterThan(60);
  }

  /**
   * The two are level and 2,000 ft apart, and the feed reports the cleared level of one of them.
   */
  @Test
  void clearanceThroughOtherAircraftRaisesAlert() {
    for (int cleared : new int[] {30_000, 34_000}) {
      LiveWatch intended = new LiveWatch(new Minima(9_260_000, 800), 120);
      Tracks seen = new Tracks();
      for (int second = 0; second < 90; second++) {
        long now = START_US + second * SECOND_US;
        seen.hear(
            "f",
            report(0xa, now, START_LAT_NANODEGREES + second * LAT_STEP_NANODEGREES, 0, 30_000));
        seen.hear(
            "f",
            reportBuilder(
                    0xb,
                    now,
                    START_LAT_NANODEGREES + 540_000_000L - second * LAT_STEP_NANODEGREES,
                    180,
                    32_000)
                .clearedFt(cleared)
                .build());
        intended.update(now, seen.at(now), any -> false);
      }
      assertThat(intended.situations())
          .extracting(Situation::cause)
          .isEqualTo(cleared == 30_000 ? List.of(Cause.INTENT) : List.of());
    }
  }

  @Test
  void properlySeparatedAircraftRaiseNoAlert() {
    assertThat(flyAndRecordSituations(0, 200, _ -> 31_000).getLast().situations()).isEmpty();
  }

  /** Returns whether an alert is raised for two aircraft that meet at 46.27 N, 900 ft apart. */
  private boolean raisesAlert(long borderNanodegrees, int south, int north) {
    LiveWatch byArea = new LiveWatch(new Minima(9_260_000, 800), 120);
    byArea.minima(
        new Minima(9_260_000, 1_000),
        (at, _) -> new Minima(9_260_000, at.latNanodegrees() < borderNanodegrees ? south : north));
    Tracks seen = new Tracks();
    for (int second = 0; second < 100; second++) {
      long now = START_US + second * SECOND_US;
      seen.hear(
          "f", report(0xa, now, START_LAT_NANODEGREES + second * LAT_STEP_NANODEGREES, 0, 30_000));
      seen.hear(
          "f",
          report(
              0xb,
              now,
              START_LAT_NANODEGREES + 540_000_000L - second * LAT_STEP_NANODEGREES,
              180,
              30_900));
      byArea.update(now, seen.at(now), any -> false);
    }
    return !byArea.situations().isEmpty();
  }

  /** Two aircraft fly 3 NM in trail, and climb at 1,200 ft/min to the ceiling of small minima. */
  @Test
  void lossAboveTheCeilingOfAZoneIsPredictedBeforeTheAircraftReachIt() {
    LiveWatch byLevel = new LiveWatch(new Minima(9_260_000, 800), 120);
    byLevel.minima(
        new Minima(9_260_000, 800),
        new LiveWatch.MinimaByPlace() {
          @Override
          public Minima at(Position place, int pressureFt) {
            return pressureFt <= 15_000 ? new Minima(926_000, 250) : new Minima(9_260_000, 800);
          }

          @Override
          public boolean hasZonesWithLevels() {
            return true;
          }
        });
    Tracks seen = new Tracks();
    int firstAlertFt = 0;
    for (int second = 0; second < 250 && firstAlertFt == 0; second++) {
      long now = START_US + second * SECOND_US;
      long lat = START_LAT_NANODEGREES + second * LAT_STEP_NANODEGREES;
      int feet = 10_000 + 20 * second;
      seen.hear("f", reportBuilder(0xa, now, lat, 0, feet).climbFpm(1_200).build());
      seen.hear("f", reportBuilder(0xb, now, lat - 50_000_000, 0, feet).climbFpm(1_200).build());
      byLevel.update(now, seen.at(now), any -> false);
      firstAlertFt = byLevel.situations().isEmpty() ? 0 : feet;
    }
    assertThat(firstAlertFt).isBetween(12_500, 14_000);
  }

  @Test
  void pairUsesMinimaAtItsClosestApproach() {
    long meeting = START_LAT_NANODEGREES + 270_000_000L;
    assertThat(raisesAlert(meeting - 100_000_000L, 800, 1_000)).isTrue();
    assertThat(raisesAlert(meeting - 100_000_000L, 1_000, 800)).isFalse();
    assertThat(raisesAlert(meeting + 100_000_000L, 1_000, 800)).isTrue();
    assertThat(raisesAlert(meeting + 100_000_000L, 800, 1_000)).isFalse();
  }

  /**
   * A silent track yields no new predictions, but its existing alert remains until the track is
   * lost.
   */
  @Test
  void silentTrackRetainsItsAlertUntilLost() {
    flyAndRecordSituations(0, 60, _ -> 30_000);
    assertThat(watch.watched()).isEqualTo(2);
    assertThat(watch.situations()).hasSize(1);
    long later = START_US + 80 * SECOND_US;
    watch.update(later, tracks.at(later), any -> false);
    assertThat(watch.watched()).isZero();
    assertThat(watch.situations().getFirst().state()).isEqualTo(Situation.State.PREDICTED);
    later = START_US + 125 * SECOND_US;
    watch.update(later, tracks.at(later), any -> false);
    assertThat(watch.situations().getFirst().state()).isEqualTo(Situation.State.PAST);
    later = START_US + 3_000 * SECOND_US;
    watch.update(later, tracks.at(later), any -> false);
    assertThat(watch.situations().getFirst().lostContact()).isNotNull();
    long afterRetention = later + Contacts.LOST_RETENTION_US;
    watch.update(afterRetention, tracks.at(afterRetention), any -> false);
    assertThat(watch.situations()).isEmpty();
  }

  /**
   * Flies two level aircraft head-on from 60 km apart. The second reports only the motion that
   * {@code setMotion} sets; its positions imply 240 m/s.
   */
  private List<Situation> flyHeadOn(Consumer<TargetReport.Builder> setMotion, long stepOfSecond) {
    for (int second = 0; second < 90; second++) {
      long now = START_US + second * SECOND_US;
      tracks.hear(
          "f", report(0xa, now, START_LAT_NANODEGREES + second * LAT_STEP_NANODEGREES, 0, 30_000));
      TargetReport.Builder other =
          new TargetReport.Builder(now)
              .aircraft(0xb)
              .place(
                  new Place(
                      START_LAT_NANODEGREES + 540_000_000L - second * stepOfSecond, 7_000_000_000L))
              .pressureFt(30_000);
      setMotion.accept(other);
      tracks.hear("f", other.build());
      watch.update(now, tracks.at(now), any -> false);
    }
    return watch.situations();
  }

  @Test
  void aircraftWithoutReportedMotionIsWatched() {
    assertThat(flyHeadOn(_ -> {}, LAT_STEP_NANODEGREES)).hasSize(1);
    assertThat(watch.situations().getFirst().firstUs()).isLessThan(START_US + 60 * SECOND_US);
  }

  @Test
  void aircraftWithoutVerticalRateIsWatched() {
    assertThat(flyHeadOn(other -> other.motion(240 / 0.514444, 180), LAT_STEP_NANODEGREES))
        .hasSize(1);
    assertThat(watch.situations().getFirst().firstUs()).isLessThan(START_US + 60 * SECOND_US);
  }

  /** A hovering aircraft has a speed of 0 and no track. */
  @Test
  void hoveringAircraftIsWatched() {
    for (int second = 0; second < 250; second++) {
      long now = START_US + second * SECOND_US;
      tracks.hear(
          "f", report(0xa, now, START_LAT_NANODEGREES + second * LAT_STEP_NANODEGREES, 0, 3_000));
      tracks.hear(
          "f",
          new TargetReport.Builder(now)
              .aircraft(0xb)
              .place(new Place(START_LAT_NANODEGREES + 540_000_000L, 7_000_000_000L))
              .pressureFt(3_000)
              .speedKnots(0)
              .climbFpm(0)
              .build());
      watch.update(now, tracks.at(now), any -> false);
      assertThat(watch.watched()).isEqualTo(2);
    }
    assertThat(watch.situations()).hasSize(1);
  }

  /** The aircraft is reported once every twelve seconds, as by a radar. */
  @Test
  void aircraftCrossingAntimeridianStaysWatched() {
    for (int second = 0; second < 240; second++) {
      long now = START_US + second * SECOND_US;
      if (second % 12 == 0) {
        long lng = 179_700_000_000L + second * LAT_STEP_NANODEGREES;
        tracks.hear(
            "f",
            new TargetReport.Builder(now)
                .aircraft(0xa)
                .place(new Place(0, lng > 180_000_000_000L ? lng - 360_000_000_000L : lng))
                .pressureFt(30_000)
                .motion(240 / 0.514444, 90)
                .climbFpm(0)
                .build());
      }
      watch.update(now, tracks.at(now), any -> false);
      assertThat(watch.watched()).as("second %d", second).isEqualTo(1);
    }
  }

  /**
   * Fake aircraft can fill the table of situations, so past situations must make room for new ones.
   */
  @GateTest
  @Test
  void pastSituationsDoNotDisplaceNewOne() {
    for (int second = 0; second < 100; second++) {
      long now = START_US + second * SECOND_US;
      boolean crowd = second < 50;
      for (int i = 0; crowd && i < 46; i++) {
        tracks.hear(
            "f",
            report(
                0x100 + i, now, -START_LAT_NANODEGREES + second * LAT_STEP_NANODEGREES, 0, 30_000));
      }
      for (int i = 0; !crowd && i < 46; i++) {
        tracks.hear("f", new TargetReport.Builder(now).aircraft(0x100 + i).onGround(true).build());
      }
      tracks.hear(
          "f", report(0xa, now, START_LAT_NANODEGREES + second * LAT_STEP_NANODEGREES, 0, 30_000));
      tracks.hear(
          "f",
          report(
              0xb,
              now,
              START_LAT_NANODEGREES + 540_000_000L - second * LAT_STEP_NANODEGREES,
              180,
              30_000));
      watch.update(now, tracks.at(now), any -> false);
    }
    assertThat(watch.situations()).extracting(Situation::first).contains("00000a");
  }

  /**
   * A single bad line of a feed can carry such a rate, and must not stop the watch over other
   * aircraft.
   */
  @Test
  void impossibleVerticalRateDoesNotStopWatch() {
    for (int second = 0; second < 60; second++) {
      long now = START_US + second * SECOND_US;
      tracks.hear(
          "f", report(0xa, now, START_LAT_NANODEGREES + second * LAT_STEP_NANODEGREES, 0, 30_000));
      tracks.hear(
          "f",
          report(
              0xb,
              now,
              START_LAT_NANODEGREES + 540_000_000L - second * LAT_STEP_NANODEGREES,
              180,
              30_000));
      if (second < 40) {
        tracks.hear(
            "f",
            reportBuilder(
                    0xc, now, START_LAT_NANODEGREES + second * LAT_STEP_NANODEGREES, 0, 30_000)
                .climbFpm(9_999_999)
                .build());
      }
      watch.update(now, tracks.at(now), any -> false);
    }
    assertThat(watch.situations()).extracting(Situation::second).contains("00000b");
  }
}
