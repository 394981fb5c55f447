package hotline.safetynet.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.body.NoticeState;
import hotline.safetynet.flight.FlightAircraft.Match;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests whether one of the party's own aircraft is judged to be inside its declared volumes during
 * a flight, and when the node proposes to change the state of the notice, for example to
 * NONCONFORMING.
 */
class WatchedNoticeTest {
  private static final long SECOND_US = 1_000_000;
  private static final long NOW_US = 1_900_000_000L * SECOND_US;
  private static final Position VOLUME_CENTRE = new Position(47_000_000_000L, 8_000_000_000L);

  /**
   * The declared volume: a circle with a radius of 10 km, from 30,000 to 32,000 ft, for one hour.
   */
  private static final Volume DECLARED_VOLUME =
      new Volume(
          new Circle(VOLUME_CENTRE, 10_000_000),
          new HeightBand(Datum.STANDARD_PRESSURE, 30_000, 32_000),
          new TimeInterval(NOW_US, NOW_US + 3_600 * SECOND_US));

  private final WatchedNotice watchedNotice = new WatchedNotice(NOW_US);
  private NoticeState noticeState = NoticeState.ACTIVATED;

  private ConformanceStatus evaluateConformance(int elapsedS, Match match) {
    return watchedNotice.updateConformance(
        new OwnNotice(
            StripFixture.notice(1, noticeState, NOW_US),
            AircraftIdentifiers.UNKNOWN,
            List.of(DECLARED_VOLUME),
            List.of()),
        match,
        new FlightCheckContext(
            ConformanceLimits.DEFAULT, 0, NOW_US + elapsedS * SECOND_US, 0, _ -> false));
  }

  private ConformanceStatus evaluateConformance(int elapsedS, Track track) {
    return evaluateConformance(elapsedS, matchOf(track));
  }

  /** Returns the match of a strip that has followed a track, and has lost it if it is lost. */
  private static Match matchOf(Track track) {
    var strip = new OpenStrip(1, new AircraftRole(null, null, AircraftIdentifiers.UNKNOWN), NOW_US);
    strip.follow(track, Airfields.NONE, track.lastUs());
    if (track.state() == Track.State.LOST) {
      strip.lose(null, NOW_US);
    }
    return new Match(track, IdentifierKind.CALLSIGN, 0, strip.toStrip());
  }

  /**
   * Returns a track whose last report came {@code elapsedS} seconds after the start of the test, at
   * a position {@code eastOfCentreM} metres east of the centre of the declared volume.
   */
  private static Track track(
      int elapsedS,
      long eastOfCentreM,
      @Nullable Integer altitudeFt,
      Track.State state,
      boolean onGround) {
    Position position = VOLUME_CENTRE.toward(90_000, eastOfCentreM * 1_000);
    return new Track(
        "4b1805",
        "ONE",
        null,
        "feed",
        state,
        NOW_US + elapsedS * SECOND_US,
        new Place(position.latNanodegrees(), position.lngNanodegrees()),
        NOW_US + elapsedS * SECOND_US,
        altitudeFt,
        null,
        null,
        100_000,
        0,
        0,
        onGround,
        0,
        0);
  }

  private static Track liveTrack(int elapsedS, long eastOfCentreM) {
    return track(elapsedS, eastOfCentreM, 31_000, Track.State.LIVE, false);
  }

  @Test
  void proposesNonconformingAfterTenSecondsContingentAfterAMinuteAndActivatedOnReturn() {
    assertThat(evaluateConformance(0, liveTrack(0, 0)).state()).isEqualTo(PlanAdherence.INSIDE);
    for (int elapsedS = 1; elapsedS <= 20; elapsedS++) {
      ConformanceStatus status = evaluateConformance(elapsedS, liveTrack(elapsedS, 15_000));
      assertThat(status.state()).isEqualTo(PlanAdherence.OUTSIDE);
      assertThat(status.sinceUs()).isEqualTo(NOW_US + SECOND_US);
      assertThat(status.proposal()).isEqualTo(elapsedS < 11 ? null : NoticeState.NONCONFORMING);
    }
    noticeState = NoticeState.NONCONFORMING;
    assertThat(evaluateConformance(60, liveTrack(60, 15_000)).proposal()).isNull();
    assertThat(evaluateConformance(61, liveTrack(61, 15_000)).proposal())
        .isEqualTo(NoticeState.CONTINGENT);
    assertThat(evaluateConformance(62, liveTrack(62, 9_000)).state())
        .isEqualTo(PlanAdherence.INSIDE);
    assertThat(evaluateConformance(71, liveTrack(71, 9_000)).proposal()).isNull();
    assertThat(evaluateConformance(72, liveTrack(72, 9_000)).proposal())
        .isEqualTo(NoticeState.ACTIVATED);
    noticeState = NoticeState.CONTINGENT;
    assertThat(evaluateConformance(99, liveTrack(99, 99_000)).proposal()).isNull();
  }

  @Test
  void oldPositionOfASlowFeedShowsADeviationButNeverConformance() {
    assertThat(evaluateConformance(15, liveTrack(0, 0)).state()).isEqualTo(PlanAdherence.INSIDE);
    assertThat(evaluateConformance(16, liveTrack(0, 0)).state()).isEqualTo(PlanAdherence.SILENT);
    assertThat(evaluateConformance(200, liveTrack(120, 15_000)).state())
        .isEqualTo(PlanAdherence.OUTSIDE);
  }

  @Test
  void coastingTrackIsReportedAsSilentAndLostTrackLeadsToContingentProposal() {
    assertThat(evaluateConformance(0, liveTrack(0, 0)).state()).isEqualTo(PlanAdherence.INSIDE);
    ConformanceStatus coasting =
        evaluateConformance(20, track(0, 0, 31_000, Track.State.COASTING, false));
    assertThat(coasting.state()).isEqualTo(PlanAdherence.SILENT);
    assertThat(coasting.sinceUs()).isEqualTo(NOW_US);
    assertThat(coasting.proposal()).isNull();
    ConformanceStatus lost = evaluateConformance(61, track(0, 0, 31_000, Track.State.LOST, false));
    assertThat(lost.proposal()).isEqualTo(NoticeState.CONTINGENT);
    noticeState = NoticeState.ACCEPTED;
    assertThat(evaluateConformance(62, track(0, 0, 31_000, Track.State.LOST, false)).proposal())
        .isNull();
  }

  @Test
  void missingDataIsNeverReportedAsInside() {
    assertThat(evaluateConformance(0, Match.NONE).state()).isEqualTo(PlanAdherence.NO_TRACK);
    assertThat(evaluateConformance(1, new Match(null, IdentifierKind.CALLSIGN, 2, null)).state())
        .isEqualTo(PlanAdherence.SEVERAL_TRACKS);
    assertThat(evaluateConformance(2, track(2, 0, null, Track.State.LIVE, false)).state())
        .isEqualTo(PlanAdherence.NO_HEIGHT);
    assertThat(evaluateConformance(3, track(3, 0, 31_000, Track.State.LIVE, true)).state())
        .isEqualTo(PlanAdherence.ON_GROUND);
    ConformanceStatus withoutVolumes =
        watchedNotice.updateConformance(
            new OwnNotice(
                StripFixture.notice(1, noticeState, NOW_US),
                AircraftIdentifiers.UNKNOWN,
                List.of(),
                List.of()),
            matchOf(liveTrack(4, 0)),
            new FlightCheckContext(
                ConformanceLimits.DEFAULT, 0, NOW_US + 4 * SECOND_US, 0, _ -> false));
    assertThat(withoutVolumes.state()).isEqualTo(PlanAdherence.NO_VOLUMES);
  }

  @Test
  void activationIsProposedWhenAircraftIsInsideAnAcceptedNotice() {
    noticeState = NoticeState.ACCEPTED;
    ConformanceStatus inside = evaluateConformance(0, liveTrack(0, 0));
    assertThat(inside.state()).isEqualTo(PlanAdherence.NOT_ACTIVE);
    assertThat(inside.proposal()).isEqualTo(NoticeState.ACTIVATED);
    ConformanceStatus outside = evaluateConformance(1, liveTrack(1, 50_000));
    assertThat(outside.state()).isEqualTo(PlanAdherence.NOT_ACTIVE);
    assertThat(outside.proposal()).isNull();
  }

  @Test
  void timeUntilLeavingVolumeCountsDownWithoutResettingStateStartTime() {
    long since = evaluateConformance(0, liveTrack(0, 0)).sinceUs();
    for (int elapsedS = 1; elapsedS < 40; elapsedS++) {
      Position position = VOLUME_CENTRE.toward(0, 8_000_000L + elapsedS * 51_444L);
      Track track =
          new Track(
              "4b1805",
              "ONE",
              null,
              "feed",
              Track.State.LIVE,
              NOW_US + elapsedS * SECOND_US,
              new Place(position.latNanodegrees(), position.lngNanodegrees()),
              NOW_US + elapsedS * SECOND_US,
              31_000,
              null,
              null,
              100_000,
              0,
              0,
              false,
              0,
              0);
      ConformanceStatus status = evaluateConformance(elapsedS, track);
      if (status.state() == PlanAdherence.LEAVING) {
        assertThat(status.leavesInS()).isBetween(45 - elapsedS, 47 - elapsedS);
        assertThat(status.sinceUs()).isEqualTo(since);
      } else {
        assertThat(elapsedS).isLessThan(5);
      }
    }
  }
}
