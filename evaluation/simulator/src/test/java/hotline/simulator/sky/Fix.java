package hotline.simulator.sky;

import java.util.Locale;

/** The position and motion of an aircraft at one instant, as they are or as a sensor has them. */
record Fix(double lat, double lng, double feet, double knots, double track, double climbFpm) {
  /** Returns the fix moved along a bearing. A negative distance moves it the opposite way. */
  Fix moved(double bearingDegrees, double nm) {
    double bearing = Math.toRadians(bearingDegrees);
    double nextLat = lat + nm * StrictMath.cos(bearing) / 60;
    double scale = 60 * StrictMath.cos(Math.toRadians((lat + nextLat) / 2));
    double nextLng = Math.IEEEremainder(lng + nm * StrictMath.sin(bearing) / scale, 360);
    return new Fix(nextLat, nextLng, feet, knots, track, climbFpm);
  }

  /** Returns the fix after the given time of straight flight. */
  Fix after(double seconds) {
    return moved(track, knots * seconds / 3_600).atHeight(feet + climbFpm * seconds / 60);
  }

  Fix atHeight(double nextFeet) {
    return new Fix(lat, lng, nextFeet, knots, track, climbFpm);
  }

  Fix withVelocity(double nextKnots, double nextTrack) {
    return new Fix(lat, lng, feet, nextKnots, (nextTrack % 360 + 360) % 360, climbFpm);
  }

  double eastKnots() {
    return knots * StrictMath.sin(Math.toRadians(track));
  }

  double northKnots() {
    return knots * StrictMath.cos(Math.toRadians(track));
  }

  double distanceNm(Fix other) {
    double scale = StrictMath.cos(Math.toRadians((lat + other.lat) / 2));
    return 60 * Math.hypot(lat - other.lat, scale * Math.IEEEremainder(lng - other.lng, 360));
  }

  /** Returns whether straight flight brings two aircraft within the given distances in time. */
  boolean comesWithin(Fix other, double nm, double verticalFt, int seconds) {
    for (int inS = 0; inS <= seconds; inS += 2) {
      if (Math.abs(feet - other.feet + (climbFpm - other.climbFpm) * inS / 60) < verticalFt
          && after(inS).distanceNm(other.after(inS)) < nm) {
        return true;
      }
    }
    return false;
  }

  /** Returns the position as an officer types it. */
  String typedPlace() {
    return String.format(
        Locale.ROOT,
        "%.3f%s %.3f%s",
        Math.abs(lat),
        lat < 0 ? "S" : "N",
        Math.abs(lng),
        lng < 0 ? "W" : "E");
  }
}
