package hotline.demo.stage;

import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Computes the tracks of invented flights, and of aircraft that manoeuvre. */
public final class FlightTracks {
  private static final int SPEED_KT = 250;
  private static final int POINT_INTERVAL_S = 5;
  private static final double TURN_RATE_DEGREES_PER_S = 3;
  private static final int CLIMB_RATE_FPM = 2_500;
  private static final Pattern TRACK_INSTRUCTION = Pattern.compile("TRACK (\\d{3})");
  private static final Pattern LEVEL_INSTRUCTION =
      Pattern.compile("(?:CLIMB TO|DESCEND TO|LEVEL OFF AT) FL(\\d+)");
  private static final Pattern HEIGHT_INSTRUCTION =
      Pattern.compile("(CLIMB|DESCEND) BY ([\\d,]+) FT");
  private static final Pattern INSTRUCTION =
      Pattern.compile(
          "TURN (?:LEFT|RIGHT) \\d+°, %s TRUE|%s|%s"
              .formatted(TRACK_INSTRUCTION, LEVEL_INSTRUCTION, HEIGHT_INSTRUCTION));

  private FlightTracks() {}

  /** Returns a point from coordinates in degrees. */
  public static TrackPoint point(Instant time, double lat, double lng, int heightFt) {
    return new TrackPoint(
        SwissHours.toEpochMicros(time), Math.round(lat * 1e9), Math.round(lng * 1e9), heightFt);
  }

  /** Returns a level flight at 250 kt through a point, for the given times before and after it. */
  public static RecordedTrack straight(
      String callsign, TrackPoint through, double course, Duration before, Duration after) {
    return straight(callsign, through, course, SPEED_KT, before, after);
  }

  /** Returns a level flight through a point, for the given times before and after it. */
  public static RecordedTrack straight(
      String callsign,
      TrackPoint through,
      double course,
      int knots,
      Duration before,
      Duration after) {
    double nanodegreesPerS = knots / 3_600.0 / 60 * 1e9;
    List<TrackPoint> points = new ArrayList<>();
    for (long s = -before.toSeconds(); s <= after.toSeconds(); s += POINT_INTERVAL_S) {
      points.add(advance(through, course, nanodegreesPerS, s));
    }
    return new RecordedTrack(callsign, callsign, points);
  }

  /** Returns a level flight at 250 kt that begins at a point, and circles beside it. */
  public static RecordedTrack circling(String callsign, TrackPoint start, Duration duration) {
    double nanodegreesPerS = SPEED_KT / 3_600.0 / 60 * 1e9;
    List<TrackPoint> points = new ArrayList<>(List.of(start));
    for (long s = 0; s < duration.toSeconds(); s += POINT_INTERVAL_S) {
      double course = s * TURN_RATE_DEGREES_PER_S / 2;
      points.add(advance(points.getLast(), course, nanodegreesPerS, POINT_INTERVAL_S));
    }
    return new RecordedTrack(callsign, callsign, points);
  }

  private static TrackPoint advance(
      TrackPoint from, double course, double nanodegreesPerS, long seconds) {
    double nanodegrees = nanodegreesPerS * seconds;
    double radians = Math.toRadians(course);
    return new TrackPoint(
        from.timeUs() + seconds * 1_000_000,
        from.latNanodegrees() + Math.round(nanodegrees * Math.cos(radians)),
        from.lngNanodegrees() + Math.round(nanodegrees * Math.sin(radians) / lngScale(from)),
        from.heightFt());
  }

  private static double lngScale(TrackPoint point) {
    return Math.cos(Math.toRadians(point.latNanodegrees() * 1e-9));
  }

  /** Returns a track that begins to climb or descend at {@code fromUs}, at 2,500 ft a minute. */
  static RecordedTrack withLevelChange(RecordedTrack track, long fromUs, long feet) {
    return withLevelChange(track, fromUs, feet, CLIMB_RATE_FPM);
  }

  /** Returns a track that begins to climb or descend at {@code fromUs}, at the given rate. */
  public static RecordedTrack withLevelChange(
      RecordedTrack track, long fromUs, long feet, int feetPerMinute) {
    List<TrackPoint> points = new ArrayList<>();
    for (TrackPoint point : track.points()) {
      long reached =
          Math.clamp((point.timeUs() - fromUs) * feetPerMinute / 60_000_000, 0, Math.abs(feet));
      points.add(
          new TrackPoint(
              point.timeUs(),
              point.latNanodegrees(),
              point.lngNanodegrees(),
              Math.toIntExact(point.heightFt() + Long.signum(feet) * reached)));
    }
    return new RecordedTrack(track.aircraft(), track.callsign(), points);
  }

  /**
   * Returns the last radio instruction in a node's advice, such as {@code CLIMB TO FL230}. Advice
   * that has changed names the cancelled instruction first.
   */
  public static Optional<String> findInstruction(String advice) {
    return INSTRUCTION.matcher(advice).results().map(MatchResult::group).reduce((_, last) -> last);
  }

  /** Returns a straight and level track whose pilot follows an instruction from {@code fromUs}. */
  public static RecordedTrack following(RecordedTrack track, String instruction, long fromUs) {
    Matcher level = LEVEL_INSTRUCTION.matcher(instruction);
    if (level.find()) {
      long feet = 100 * Long.parseLong(level.group(1)) - track.points().getFirst().heightFt();
      return withLevelChange(track, fromUs, feet);
    }
    Matcher height = HEIGHT_INSTRUCTION.matcher(instruction);
    if (height.find()) {
      long feet = Long.parseLong(height.group(2).replace(",", ""));
      return withLevelChange(track, fromUs, height.group(1).equals("CLIMB") ? feet : -feet);
    }
    Matcher turn = TRACK_INSTRUCTION.matcher(instruction);
    if (!turn.find()) {
      throw new IllegalArgumentException("not an instruction: " + instruction);
    }
    return withTurn(track, fromUs, Integer.parseInt(turn.group(1)));
  }

  private static RecordedTrack withTurn(RecordedTrack track, long fromUs, int target) {
    TrackPoint first = track.points().getFirst();
    TrackPoint last = track.points().getLast();
    double east = (last.lngNanodegrees() - first.lngNanodegrees()) * lngScale(first);
    double north = (double) (last.latNanodegrees() - first.latNanodegrees());
    double course = Math.toDegrees(Math.atan2(east, north));
    double nanodegreesPerS = Math.hypot(east, north) * 1e6 / (last.timeUs() - first.timeUs());
    double turnMax = TURN_RATE_DEGREES_PER_S * POINT_INTERVAL_S;
    List<TrackPoint> points = new ArrayList<>();
    for (TrackPoint point : track.points()) {
      if (points.isEmpty() || point.timeUs() <= fromUs) {
        points.add(point);
      } else {
        course += Math.clamp(Math.IEEEremainder(target - course, 360), -turnMax, turnMax);
        points.add(advance(points.getLast(), course, nanodegreesPerS, POINT_INTERVAL_S));
      }
    }
    return new RecordedTrack(track.aircraft(), track.callsign(), points);
  }
}
