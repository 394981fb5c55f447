package hotline.node.service.traffic;

import hotline.alarms.TitleNames;
import hotline.api.view.traffic.PilotCall;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.base.Micros;
import hotline.text.Sentence;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Advice;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.AvoidingAction;
import hotline.traffic.watch.Scene;
import hotline.traffic.watch.Surroundings;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Words an avoiding action as a radio call. A turn follows the phraseology of ICAO Doc 4444, and a
 * change of level that of the UK's CAP 413. A turn is always given in degrees, because the feeds do
 * not show an aircraft's heading.
 */
public final class PilotCalls {
  /** An older position is not extrapolated, so that no pilot is told to look the wrong way. */
  private static final long POSITION_AGE_MAX_MS = 20_000;

  private static final double NM_PER_NANODEGREE = 60 / 1e9;
  private static final int DEGREES_PER_HOUR = 30;

  private PilotCalls() {}

  /** Returns the call for an aircraft, or null if it has no action. */
  public static @Nullable PilotCall of(
      AircraftAdvice advice,
      Surroundings surroundings,
      Scene scene,
      @Nullable Track own,
      @Nullable Track traffic) {
    return of(
        advice,
        surroundings,
        AdviceText.describeCaution(advice, scene, own),
        own == null ? null : TrafficService.toTrackView(own, scene.nowUs()),
        traffic == null ? null : TrafficService.toTrackView(traffic, scene.nowUs()));
  }

  static @Nullable PilotCall of(
      AircraftAdvice advice,
      Surroundings surroundings,
      @Nullable Sentence caution,
      TrafficViews.@Nullable Track own,
      TrafficViews.@Nullable Track traffic) {
    AvoidingAction action = advice.action();
    Advice outcome = advice.outcome();
    if (action == null || outcome == null) {
      return null;
    }
    List<Sentence> cautions = new ArrayList<>();
    AvoidingAction withdrawn = advice.withdrawn();
    if (withdrawn != null) {
      cautions.add(
          Sentence.of(
              "traffic.advice.changed",
              Micros.toInstant(advice.sinceUs()),
              AdviceText.wordingOf(withdrawn, advice.withdrawnSize()).plain(),
              AdviceText.describeChange(advice)));
    }
    if (caution != null) {
      cautions.add(caution);
    }
    if (outcome.effect() != Advice.Effect.SOLVES) {
      cautions.add(Sentence.of("traffic.advice.partial"));
    }
    if (surroundings.isBlindDescent(outcome)) {
      cautions.add(Sentence.of("say.blind"));
    }
    AdviceText.Wording wording = AdviceText.wordingOf(action, advice.remaining());
    String name = (own == null || own.callsign() == null) ? advice.aircraft() : own.callsign();
    return new PilotCall(
        cautions,
        Sentence.of(
            action.isTurn() ? "say.turn" : "say.level",
            new TitleNames.Identifier(name),
            wording.spoken(),
            describeTraffic(own, traffic)),
        wording.plain());
  }

  /** Gives the position of the traffic by the clock code, relative to the aircraft's own track. */
  static Sentence describeTraffic(
      TrafficViews.@Nullable Track own, TrafficViews.@Nullable Track traffic) {
    Long origin = own == null ? null : own.lngNanodegrees();
    Long latitude = own == null ? null : own.latNanodegrees();
    Integer track = own == null ? null : own.trackDegrees();
    if (origin == null || latitude == null || track == null) {
      return Sentence.of("say.traffic.unknown");
    }
    Offset from = presentOffset(own, latitude, origin);
    Offset to = presentOffset(traffic, latitude, origin);
    if (from == null || to == null) {
      return Sentence.of("say.traffic.unknown");
    }
    double east = to.eastNm() - from.eastNm();
    double north = to.northNm() - from.northNm();
    long hour =
        Math.floorMod(
                Math.round((Math.toDegrees(Math.atan2(east, north)) - track) / DEGREES_PER_HOUR)
                    - 1,
                12)
            + 1L;
    double miles = Math.hypot(east, north);
    return miles < 1
        ? Sentence.of("say.traffic.close", hour)
        : Sentence.of("say.traffic", hour, Math.round(miles));
  }

  private record Offset(double eastNm, double northNm) {}

  /**
   * Returns where an aircraft is now on a plane around a nearby point, or null if that is
   * uncertain.
   */
  private static @Nullable Offset presentOffset(
      TrafficViews.@Nullable Track track, long latNanodegrees, long lngNanodegrees) {
    if (track == null || track.doubt() != null || track.delayMs() != null) {
      return null;
    }
    Long lat = track.latNanodegrees();
    Long lng = track.lngNanodegrees();
    Long ageMs = track.placeAgeMs();
    if (lat == null || lng == null || ageMs == null || ageMs > POSITION_AGE_MAX_MS) {
      return null;
    }
    Integer degrees = track.trackDegrees();
    Integer knots = track.speedKnots();
    double flownNm = (degrees == null || knots == null) ? 0 : knots * ageMs / 3.6e6;
    double direction = degrees == null ? 0 : Math.toRadians(degrees);
    double eastNm =
        Math.IEEEremainder((double) (lng - lngNanodegrees), 360e9)
            * NM_PER_NANODEGREE
            * Math.cos(Math.toRadians(latNanodegrees / 1e9));
    return new Offset(
        eastNm + flownNm * Math.sin(direction),
        (lat - latNanodegrees) * NM_PER_NANODEGREE + flownNm * Math.cos(direction));
  }
}
