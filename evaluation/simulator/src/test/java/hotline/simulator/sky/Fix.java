package hotline.simulator.sky;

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
}
