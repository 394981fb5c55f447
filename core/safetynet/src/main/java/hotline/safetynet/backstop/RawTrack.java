package hotline.safetynet.backstop;

import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Place;
import hotline.traffic.report.Sensor;
import hotline.traffic.report.TargetReport;
import org.jspecify.annotations.Nullable;

/** What one source has last reported of one aircraft. This class is not thread-safe. */
final class RawTrack {
  /** A track continues on its last course for this long after its last position. */
  private static final double COAST_S = 60;

  /**
   * A height, a velocity or a vertical rate is unknown once it is this much older than the
   * position.
   */
  private static final double HELD_S = 15;

  /** The time over which the rate of turn, and a motion that is not reported, are derived. */
  private static final double BASELINE_S = 4;

  /** A slower aircraft may hover or taxi, so it can truly report one position twice. */
  static final double SLOW_KNOTS = 50;

  private static final double BRAKING_KNOTS_PER_S = 0.7;
  static final double LEVEL_FEET_PER_S = 200 / 60.0;

  final Backstop.Source source;

  /** The tracker that numbers this track, or null if it has no number. */
  final @Nullable String tracker;

  String id;
  @Nullable String address;
  @Nullable String callsign;
  @Nullable String squawk;

  /** The name of our aircraft that this track shows, or null if it is a stranger. */
  @Nullable String owner;

  boolean isFlagged;
  boolean isGeometric;

  /** Whether a radar or multilateration measures the position, which then scatters. */
  boolean isMeasured;

  /** Whether the speed has fallen markedly over the last baseline. */
  boolean isBraking;

  /** When the ground flag was last set. */
  double flaggedS = Double.NaN;

  /** When the aircraft was last not cruising: it was slow, braked, climbed or descended. */
  double unsteadyS = Double.NaN;

  double heardS;
  double firstS = Double.NaN;
  double placeS = Double.NaN;
  double intervalS;
  double lat;
  double lng;
  double knots = Double.NaN;
  double radians;
  double radiansPerS;
  double feetPerS;
  private double feet = Double.NaN;
  private double feetS;
  private double velocityS;
  private double climbS;

  /** The state at the start of the present baseline. */
  private Backstop.Fix base = new Backstop.Fix(Double.NaN, 0, 0, 0, 0, 0);

  RawTrack(Backstop.Source source, TargetReport first) {
    this.source = source;
    tracker = first.trackNumber() == null ? null : source.name() + "/" + first.tracker();
    id = source.name() + "/" + first.trackNumber();
  }

  /** Returns whether an aircraft can have flown from the last position to that of a report. */
  boolean reaches(TargetReport report) {
    Place place = report.place();
    double reachNm = 1 + Math.abs(report.timeUs() / 1e6 - placeS) / 3;
    if (place == null || Double.isNaN(placeS)) {
      return true;
    }
    // The longitude is first compared without the cosine of the latitude, which is nearly always
    // sufficient and is faster.
    double nextLng = place.lngNanodegrees() / 1e9;
    return Math.abs(place.latNanodegrees() / 1e9 - lat) * 60 <= reachNm
        && (Math.abs(nextLng - lng) * 60 <= reachNm || Math.abs(eastNmTo(nextLng)) <= reachNm);
  }

  void update(TargetReport report) {
    double timeS = report.timeUs() / 1e6;
    heardS = Math.max(heardS, timeS);
    String aircraft = report.aircraft();
    id = aircraft == null ? id : aircraft;
    // An anonymous address may be a ground station's copy of any aircraft.
    address = aircraft == null || aircraft.startsWith("~") ? address : aircraft;
    callsign = report.callsign() == null ? callsign : report.callsign();
    squawk = report.squawk() == null ? squawk : report.squawk();
    isFlagged = report.onGround() == null ? isFlagged : report.onGround();
    flaggedS = isFlagged ? timeS : flaggedS;
    Integer height = report.pressureFt();
    if (height == null && (isGeometric || timeS - feetS > HELD_S)) {
      height = report.geometricFt();
    }
    if (height != null && AircraftLimits.isHeight(height)) {
      isGeometric = report.pressureFt() == null;
      feet = height;
      feetS = timeS;
    }
    if (report.climbFpm() != null && AircraftLimits.isRate(report.climbFpm())) {
      feetPerS = report.climbFpm() / 60.0;
      climbS = timeS;
    }
    Integer speed = report.speedMilliknots();
    Integer track = report.trackMillidegrees();
    if (speed != null && track != null && AircraftLimits.isSpeed(speed / 1e3)) {
      knots = speed / 1e3;
      radians = Math.toRadians(track / 1e3);
      velocityS = timeS;
    }
    Place place = report.place();
    if (place != null && !(timeS <= placeS)) {
      isMeasured = address == null || report.quality().sensor() == Sensor.INDEPENDENT;
      move(place.latNanodegrees() / 1e9, place.lngNanodegrees() / 1e9, timeS);
    }
    if (knots < SLOW_KNOTS || (isBraking && !isMeasured) || Math.abs(feetPerS) > LEVEL_FEET_PER_S) {
      unsteadyS = timeS;
    }
  }

  private void move(double nextLat, double nextLng, double timeS) {
    if (nextLat == lat && nextLng == lng && knots > SLOW_KNOTS) {
      return;
    }
    firstS = Double.isNaN(firstS) ? timeS : firstS;
    intervalS = timeS - placeS;
    placeS = timeS;
    lat = nextLat;
    lng = nextLng;
    double seconds = timeS - base.timeS();
    if (seconds < BASELINE_S) {
      return;
    }
    if (timeS - velocityS > HELD_S) {
      double eastNm = -eastNmTo(base.lng());
      knots = Math.hypot(eastNm, (lat - base.lat()) * 60) * 3_600 / seconds;
      radians = Math.atan2(eastNm, (lat - base.lat()) * 60);
    }
    if (timeS - climbS > HELD_S) {
      double derived = (feet - base.feet()) / seconds;
      feetPerS = AircraftLimits.isRate(derived * 60) ? derived : 0;
    }
    boolean showsTurn = seconds <= HELD_S && knots > SLOW_KNOTS;
    radiansPerS = showsTurn ? wrap(radians - base.radians(), 2 * Math.PI) / seconds : 0;
    isBraking = base.knots() - knots > BRAKING_KNOTS_PER_S * seconds;
    base = new Backstop.Fix(timeS, lat, lng, feet, knots, radians);
  }

  Backstop.Sighting toSighting(double nowS) {
    double pressureFt = isGeometric ? Double.NaN : feetAt(nowS);
    var fix = new Backstop.Fix(placeS, lat, lng, pressureFt, knots, radians);
    String name = callsign != null ? callsign : owner != null ? owner : id;
    return new Backstop.Sighting(source, id, name, owner != null, fix);
  }

  /** Returns whether the track can be extrapolated. A single position may be an outlier. */
  boolean isUsable(double nowS) {
    return nowS - placeS <= COAST_S && placeS > firstS && AircraftLimits.isSpeed(knots);
  }

  double feetAt(double timeS) {
    return placeS - feetS > HELD_S ? Double.NaN : feet + feetPerS * (timeS - feetS);
  }

  /** Returns the last pressure altitude that was reported, however old it is. */
  double lastPressureFt() {
    return isGeometric ? Double.NaN : feet;
  }

  /** Returns how far east a longitude is from the last position. */
  double eastNmTo(double otherLng) {
    return wrap(otherLng - lng, 360) * 60 * Math.cos(Math.toRadians(lat));
  }

  /**
   * Returns the distances flown east and north since the last position, straight or in a steady
   * turn.
   */
  double[] flownNm(double timeS, boolean keepsTurning) {
    double halfTurn = keepsTurning ? radiansPerS * (timeS - placeS) / 2 : 0;
    double chordNm =
        knots / 3_600 * (timeS - placeS) * (halfTurn == 0 ? 1 : Math.sin(halfTurn) / halfTurn);
    double direction = radians + halfTurn;
    return new double[] {chordNm * Math.sin(direction), chordNm * Math.cos(direction)};
  }

  private static double wrap(double angle, double circle) {
    return angle - circle * Math.rint(angle / circle);
  }
}
