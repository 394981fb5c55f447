package hotline.traffic.separation;

/**
 * The position and velocity of one aircraft minus those of another, in any flat frame.
 *
 * @param xM the first horizontal component of the position, in metres
 * @param yM the second horizontal component, perpendicular to the first, in metres
 * @param zM the upward component, in metres
 * @param vxMps the velocity along x, in metres per second
 * @param vyMps the velocity along y, in metres per second
 * @param vzMps the upward velocity, in metres per second
 */
public record RelativeState(
    double xM, double yM, double zM, double vxMps, double vyMps, double vzMps) {
  /** The maximum magnitude of a component, in metres or metres per second. */
  private static final double MAX_COMPONENT_MAGNITUDE = 1e8;

  /** Refuses values that are not finite, or impossible for two aircraft near the earth. */
  public RelativeState {
    for (double each : new double[] {xM, yM, zM, vxMps, vyMps, vzMps}) {
      if (!(Math.abs(each) <= MAX_COMPONENT_MAGNITUDE)) {
        throw new IllegalArgumentException(
            "a relative position or velocity is out of range: " + each);
      }
    }
  }

  /** Returns this state as a relative motion in a plane, with heights in metres. */
  RelativeMotion toRelativeMotion() {
    return new RelativeMotion(xM, yM, vxMps, vyMps, zM, vzMps);
  }
}
