package hotline.simulator.sky;

import hotline.simulator.sky.Plot.Integrity;
import hotline.simulator.sky.Plot.Sensor;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One aircraft of a {@link Scene}, and the script that it flies. Every instruction takes effect at
 * the second that was last given to {@link #at}, or at the start. Places are in NM east and north
 * of the scene's origin.
 */
final class SceneAircraft {
  private static final int STEPS_PER_S = 4;
  private static final double STEP_S = 1.0 / STEPS_PER_S;
  private static final double RADAR_NOISE_NM = 0.02;

  /** A report, and the second at which it was measured. */
  record Report(Plot plot, int measuredS) {}

  /** A place and a velocity at one second, as they are or as a radar estimates them. */
  private record Motion(double x, double y, double eastKt, double northKt, int second) {}

  /** What is true of the aircraft at one instant. */
  private static final class State implements Cloneable {
    double x;
    double y;
    double track;
    double knots;
    double feet;
    double targetKnots;
    double knotsPerS = 5;
    double targetFeet;
    double rateFpm = 3_000;
    double climbFpm;
    double claimedFpm = Double.NaN;
    double targetTrack = Double.NaN;
    double degreesPerS;
    double driftKnots;
    double radarErrorNm = 0.05;
    Set<SceneFeed> feeds = Set.of(SceneFeed.ADSB);
    int squawk;
    int trackNumber;
    boolean onGround;
    boolean hasIntegrity = true;
    boolean hasHeight = true;
    boolean hasPosition = true;
    boolean hasCallsign = true;
    boolean hasAdvisory;

    double eastKnots() {
      return knots * StrictMath.sin(Math.toRadians(track)) + driftKnots;
    }

    double northKnots() {
      return knots * StrictMath.cos(Math.toRadians(track));
    }

    void steer() {
      knots += Math.clamp(targetKnots - knots, -knotsPerS * STEP_S, knotsPerS * STEP_S);
      climbFpm = Math.clamp((targetFeet - feet) * 60 / STEP_S, -rateFpm, rateFpm);
      if (Math.abs(Math.IEEEremainder(targetTrack - track, 360))
          <= Math.abs(degreesPerS) * STEP_S) {
        track = targetTrack;
        targetTrack = Double.NaN;
        degreesPerS = 0;
      }
      track += degreesPerS * STEP_S;
    }

    State next() {
      try {
        State next = (State) clone();
        next.x += eastKnots() * STEP_S / 3_600;
        next.y += northKnots() * STEP_S / 3_600;
        next.feet += climbFpm * STEP_S / 60;
        return next;
      } catch (CloneNotSupportedException e) {
        throw new AssertionError(e);
      }
    }
  }

  final String callsign;
  private final int address;
  private final State start = new State();
  private final Map<Integer, Consumer<State>> script = new HashMap<>();
  private final List<State> flown = new ArrayList<>();
  private final Map<String, Motion> radarTracks = new HashMap<>();
  private final Set<SceneFeed> usedFeeds = EnumSet.of(SceneFeed.ADSB);
  private final Random noise;
  private int scriptS;
  private int firstReportS;
  private int reportIntervalS = 1;
  private int linkDelayS;

  SceneAircraft(int number, String callsign, double x, double y) {
    this.callsign = callsign;
    address = 0xa10000 + number;
    noise = new Random(number);
    start.x = x;
    start.y = y;
    start.squawk = 02001 + number;
    start.trackNumber = number;
  }

  /** Returns where an aircraft must start, so that its script leads to a place at a second. */
  static double[] startOf(double x, double y, int atS, Consumer<SceneAircraft> script) {
    var trial = new SceneAircraft(0, "TRIAL", 0, 0);
    script.accept(trial);
    State end = trial.stateAt(atS);
    return new double[] {x - end.x, y - end.y};
  }

  /** Returns the address, which is also the id of the aircraft's track in ADS-B. */
  String address() {
    return HexFormat.of().toHexDigits(address, 6);
  }

  /** Returns the code that the aircraft squawks at the start. */
  String squawk() {
    return Integer.toOctalString(stateAt(0).squawk);
  }

  /** Makes the following instructions take effect at the given second. */
  SceneAircraft at(int second) {
    scriptS = second;
    return this;
  }

  private SceneAircraft change(Consumer<State> change) {
    script.merge(scriptS * STEPS_PER_S, change, Consumer::andThen);
    flown.clear();
    return this;
  }

  /** Sets the track, speed and height at once. */
  SceneAircraft flies(double track, double knots, double feet) {
    return change(state -> {
      state.track = track;
      state.knots = knots;
      state.targetKnots = knots;
      state.feet = feet;
      state.targetFeet = feet;
    });
  }

  /** Stands on an airfield at 500 ft, facing north. */
  SceneAircraft isParked() {
    return flies(0, 0, 500).onGround(true);
  }

  SceneAircraft onGround(boolean value) {
    return change(state -> state.onGround = value);
  }

  /** Changes speed at the last given rate, which is 5 kt per second at first. */
  SceneAircraft speedTo(double knots) {
    return change(state -> state.targetKnots = knots);
  }

  SceneAircraft speedTo(double knots, double knotsPerS) {
    return speedTo(knots).change(state -> state.knotsPerS = knotsPerS);
  }

  /** Changes height at the last given rate, which is 3,000 ft/min at first. */
  SceneAircraft heightTo(double feet) {
    return change(state -> state.targetFeet = feet);
  }

  SceneAircraft heightTo(double feet, double rateFpm) {
    return heightTo(feet).change(state -> state.rateFpm = rateFpm);
  }

  /** Turns until further notice. A positive rate turns right. */
  SceneAircraft turns(double degreesPerS) {
    return change(state -> state.degreesPerS = degreesPerS);
  }

  SceneAircraft turnsTo(double track, double degreesPerS) {
    return turns(degreesPerS).change(state -> state.targetTrack = track);
  }

  /** Adds a motion to the east, which stands for the wind or for a slide sideways. */
  SceneAircraft driftsEast(double knots) {
    return change(state -> state.driftKnots = knots);
  }

  /** Replaces the feeds that show the aircraft. At first, only ADS-B shows it. */
  SceneAircraft seenBy(SceneFeed... feeds) {
    usedFeeds.addAll(List.of(feeds));
    return change(state -> state.feeds = Set.of(feeds));
  }

  SceneAircraft vanishes() {
    return seenBy();
  }

  /** Carries a satellite tracker, whose reports reach the node after the given delay. */
  SceneAircraft reportsBySatellite(int firstS, int intervalS, int delayS) {
    firstReportS = firstS;
    reportIntervalS = intervalS;
    linkDelayS = delayS;
    return seenBy(SceneFeed.SATELLITE);
  }

  /** Sets the code, or removes it if the text is empty. */
  SceneAircraft squawks(String code) {
    return change(state -> state.squawk = code.isEmpty() ? 0 : Integer.parseInt(code, 8));
  }

  SceneAircraft hasTrackNumber(int number) {
    return change(state -> state.trackNumber = number);
  }

  /** Makes the radars' noise independent of the aircraft's number. */
  SceneAircraft hasNoiseSeed(long seed) {
    noise.setSeed(seed);
    return this;
  }

  SceneAircraft hasRadarError(double nm) {
    return change(state -> state.radarErrorNm = nm);
  }

  SceneAircraft hasIntegrity(boolean value) {
    return change(state -> state.hasIntegrity = value);
  }

  SceneAircraft sendsHeight(boolean value) {
    return change(state -> state.hasHeight = value);
  }

  SceneAircraft sendsPosition(boolean value) {
    return change(state -> state.hasPosition = value);
  }

  SceneAircraft sendsCallsign(boolean value) {
    return change(state -> state.hasCallsign = value);
  }

  /** Reports the given vertical rate, whatever the true one is. */
  SceneAircraft claimsVerticalRate(double fpm) {
    return change(state -> state.claimedFpm = fpm);
  }

  SceneAircraft hasResolutionAdvisory(boolean value) {
    return change(state -> state.hasAdvisory = value);
  }

  Stream<SceneFeed> feeds() {
    return usedFeeds.stream();
  }

  /** Returns the least horizontal distance from another aircraft, up to the given second. */
  double leastDistanceNm(SceneAircraft other, int untilS) {
    double least = Double.POSITIVE_INFINITY;
    for (int second = 0; second <= untilS; second++) {
      State ours = stateAt(second);
      State theirs = other.stateAt(second);
      least = Math.min(least, Math.hypot(ours.x - theirs.x, ours.y - theirs.y));
    }
    return least;
  }

  /** Returns a small block that contains the aircraft at the given second. */
  SceneArea blockAt(int second) {
    State state = stateAt(second);
    int feet = (int) state.feet;
    return new SceneArea(state.x, state.y, 0.3, feet - 100, feet + 100, second - 2, second + 2);
  }

  /** Returns the first second at which two airborne aircraft are within 5 NM and 800 ft. */
  int firstLossOfSeparationS(SceneAircraft other, int untilS) {
    for (int second = 0; second <= untilS; second++) {
      State ours = stateAt(second);
      State theirs = other.stateAt(second);
      if (!ours.onGround
          && !theirs.onGround
          && Math.abs(ours.feet - theirs.feet) < 800
          && Math.hypot(ours.x - theirs.x, ours.y - theirs.y) < 5) {
        return second;
      }
    }
    throw new IllegalStateException(callsign + " stays separated from " + other.callsign);
  }

  private State stateAt(int second) {
    while (flown.size() <= second * STEPS_PER_S) {
      State state = (flown.isEmpty() ? start : flown.getLast()).next();
      script.getOrDefault(flown.size(), _ -> {}).accept(state);
      state.steer();
      flown.add(state);
    }
    return flown.get(second * STEPS_PER_S);
  }

  /** Returns what a feed delivers about this aircraft at the given second, or null if nothing. */
  @Nullable Report report(SceneFeed feed, int nowS) {
    boolean isSatellite = feed == SceneFeed.SATELLITE;
    int second = isSatellite ? nowS - linkDelayS : nowS;
    if (second < 0
        || (isSatellite
            && (second < firstReportS || (second - firstReportS) % reportIntervalS != 0))
        || !stateAt(second).feeds.contains(feed)) {
      return null;
    }
    State state = stateAt(second);
    return new Report(
        feed.sensor() == Sensor.RADAR ? radarPlot(feed, state, second) : broadcast(state), second);
  }

  private Plot broadcast(State state) {
    double feet = state.hasHeight && !state.onGround ? state.feet : Double.NaN;
    Integrity claimed = state.hasIntegrity ? Integrity.GOOD : Integrity.LOST;
    return new Plot(
        Sensor.ADS_B,
        address,
        state.hasCallsign ? callsign : null,
        state.squawk,
        fix(
            new Motion(state.x, state.y, state.eastKnots(), state.northKnots(), 0),
            feet,
            Double.isNaN(state.claimedFpm) ? state.climbFpm : state.claimedFpm),
        state.hasPosition,
        state.hasPosition ? claimed : Integrity.UNREPORTED,
        state.onGround,
        state.hasAdvisory,
        null);
  }

  /** Returns the output of an alpha-beta filter (0.7, 0.4), which lags in a turn. */
  private Plot radarPlot(SceneFeed feed, State state, int second) {
    double errorNm = feed == SceneFeed.SECOND_RADAR ? -state.radarErrorNm : state.radarErrorNm;
    double x = state.x + errorNm + RADAR_NOISE_NM * noise.nextGaussian();
    double y = state.y + RADAR_NOISE_NM * noise.nextGaussian();
    Motion track =
        radarTracks.compute(
            feed + "/" + state.trackNumber,
            (_, last) -> {
              if (last == null || second - last.second() >= 30) {
                return new Motion(x, y, state.eastKnots(), state.northKnots(), second);
              }
              double hours = (second - last.second()) / 3_600.0;
              double missX = x - last.x() - last.eastKt() * hours;
              double missY = y - last.y() - last.northKt() * hours;
              return new Motion(
                  x - 0.3 * missX,
                  y - 0.3 * missY,
                  last.eastKt() + 0.4 * missX / hours,
                  last.northKt() + 0.4 * missY / hours,
                  second);
            });
    double feet = state.hasHeight ? 100 * Math.rint(state.feet / 100) : Double.NaN;
    return new Plot(
        Sensor.RADAR,
        state.trackNumber,
        null,
        state.squawk,
        fix(Objects.requireNonNull(track), feet, state.climbFpm),
        true,
        Integrity.UNREPORTED,
        false,
        false,
        null);
  }

  private static Fix fix(Motion motion, double feet, double climbFpm) {
    Fix place = SceneArea.place(motion.x(), motion.y());
    return new Fix(place.lat(), place.lng(), feet, 0, 0, climbFpm)
        .withVelocity(
            Math.hypot(motion.eastKt(), motion.northKt()),
            Math.toDegrees(StrictMath.atan2(motion.eastKt(), motion.northKt())));
  }
}
