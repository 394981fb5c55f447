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
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Words an avoiding action as a radio call. A turn follows the phraseology of ICAO Doc 4444, and a
 * change of level and the traffic's direction and level that of the UK's CAP 413. A turn is always
 * given in degrees, because the feeds do not show an aircraft's heading.
 */
public final class PilotCalls {
  /** An older position is not extrapolated, so that no pilot is told to look the wrong way. */
  private static final long POSITION_AGE_MAX_MS = 20_000;

  private static final double NM_PER_NANODEGREE = 60 / 1e9;
  private static final int DEGREES_PER_HOUR = 30;
  private static final int HEIGHT_STEP_FT = 100;

  /** Below this speed, an aircraft need not point along its track. */
  private static final int SLOW_KNOTS = 30;

  /** Tracks that differ by no more than this are the same, and likewise for opposite ones. */
  private static final int PARALLEL_DEGREES = 45;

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
    int climbFpm = own == null ? 0 : Objects.requireNonNullElse(own.climbFpm(), 0);
    List<Sentence> cautions = new ArrayList<>();
    AvoidingAction withdrawn = advice.withdrawn();
    if (withdrawn != null) {
      cautions.add(
          Sentence.of(
              "traffic.advice.changed",
              Micros.toInstant(advice.sinceUs()),
              AdviceText.wordingOf(withdrawn, advice.withdrawnSize(), climbFpm).plain(),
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
    AdviceText.Wording wording = AdviceText.wordingOf(action, advice.remaining(), climbFpm);
    String name = (own == null || own.callsign() == null) ? advice.aircraft() : own.callsign();
    return new PilotCall(
        cautions,
        Sentence.of(
            action.isTurn() ? "say.turn" : "say.level",
            new TitleNames.Identifier(name),
            wording.spoken(),
            describeTraffic(own, traffic)),
        wording.plain(),
        advice.holdsForS());
  }

  /**
   * Gives the traffic's position, direction and level. The first two are relative to the aircraft's
   * track if that shows where it points, and otherwise to true north.
   */
  static Sentence describeTraffic(
      TrafficViews.@Nullable Track own, TrafficViews.@Nullable Track traffic) {
    Long origin = own == null ? null : own.lngNanodegrees();
    Long latitude = own == null ? null : own.latNanodegrees();
    if (own == null || traffic == null || origin == null || latitude == null) {
      return Sentence.of("say.traffic.unknown");
    }
    Offset from = presentOffset(own, latitude, origin);
    Offset to = presentOffset(traffic, latitude, origin);
    if (from == null || to == null) {
      return Sentence.of("say.traffic.unknown");
    }
    double east = to.eastNm() - from.eastNm();
    double north = to.northNm() - from.northNm();
    Integer knots = own.speedKnots();
    Integer track = knots == null || knots < SLOW_KNOTS ? null : own.trackDegrees();
    Sentence position =
        describePosition(track, Math.toDegrees(Math.atan2(east, north)), Math.hypot(east, north));
    return Stream.of(
            describeDirection(track, traffic), describeLevel(own, traffic), describeClimb(traffic))
        .flatMap(Stream::ofNullable)
        .reduce(position, (text, part) -> Sentence.of("say.traffic.and", text, part));
  }

  private static Sentence describePosition(
      @Nullable Integer ownDegrees, double bearing, double miles) {
    if (ownDegrees == null) {
      return miles < 1
          ? Sentence.of("say.traffic.bearing.close", formatDirection(bearing))
          : Sentence.of("say.traffic.bearing", formatDirection(bearing), Math.round(miles));
    }
    long hour = Math.floorMod(Math.round((bearing - ownDegrees) / DEGREES_PER_HOUR) - 1, 12) + 1L;
    return miles < 1
        ? Sentence.of("say.traffic.close", hour)
        : Sentence.of("say.traffic", hour, Math.round(miles));
  }

  private static @Nullable Sentence describeDirection(
      @Nullable Integer ownDegrees, TrafficViews.Track traffic) {
    Integer degrees = traffic.trackDegrees();
    Integer knots = traffic.speedKnots();
    if (knots != null && knots < SLOW_KNOTS) {
      return Sentence.of("say.traffic.slow");
    }
    if (degrees == null) {
      return null;
    }
    if (ownDegrees == null) {
      return Sentence.of("say.traffic.track", formatDirection(degrees));
    }
    double rightDegrees = Math.IEEEremainder(degrees - ownDegrees, 360);
    if (Math.abs(rightDegrees) <= PARALLEL_DEGREES) {
      return Sentence.of("say.traffic.same-direction");
    }
    if (Math.abs(rightDegrees) >= 180 - PARALLEL_DEGREES) {
      return Sentence.of("say.traffic.opposite");
    }
    return Sentence.of(
        rightDegrees > 0 ? "say.traffic.left-to-right" : "say.traffic.right-to-left");
  }

  /** Formats a direction to the nearest ten degrees, from 010 to 360. */
  private static String formatDirection(double degrees) {
    return String.format(
        Locale.ROOT, "%03d", 10 * (Math.floorMod(Math.round(degrees / 10) - 1, 36) + 1));
  }

  /** Gives a difference of levels, which means the same on any setting of an altimeter. */
  private static Sentence describeLevel(TrafficViews.Track own, TrafficViews.Track traffic) {
    boolean byPressure = own.pressureFt() != null && traffic.pressureFt() != null;
    Integer ownFt = byPressure ? own.pressureFt() : own.geometricFt();
    Integer trafficFt = byPressure ? traffic.pressureFt() : traffic.geometricFt();
    if (ownFt == null || trafficFt == null) {
      return Sentence.of("say.traffic.level-unknown");
    }
    int feet = (Math.abs(trafficFt - ownFt) + HEIGHT_STEP_FT / 2) / HEIGHT_STEP_FT * HEIGHT_STEP_FT;
    return feet == 0
        ? Sentence.of("say.traffic.same-level")
        : Sentence.of(trafficFt > ownFt ? "say.traffic.above" : "say.traffic.below", feet);
  }

  private static @Nullable Sentence describeClimb(TrafficViews.Track traffic) {
    int climbFpm = Objects.requireNonNullElse(traffic.climbFpm(), 0);
    return Math.abs(climbFpm) < AdviceText.LEVEL_FPM
        ? null
        : Sentence.of(climbFpm > 0 ? "say.traffic.climbing" : "say.traffic.descending");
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
