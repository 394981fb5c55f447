package hotline.traffic.watch;

/**
 * A manoeuvre with an absolute target, so that it means the same however late it is passed on.
 *
 * @param manoeuvre a turn, a climb, a descent or a level-off. A turn may exceed 30°.
 * @param target the track in degrees, 1 to 360, for a turn; otherwise the pressure altitude in feet
 */
public record AvoidingAction(Manoeuvre manoeuvre, int target) {
  /**
   * The highest transition altitude in common use. Below it, a change of level is worded as the
   * feet that remain, and not as a flight level.
   */
  public static final int LOCAL_PRESSURE_BELOW_FT = 18_000;

  /** Returns whether the action changes the track, rather than the level. */
  public boolean isTurn() {
    return manoeuvre == Manoeuvre.TURN_LEFT || manoeuvre == Manoeuvre.TURN_RIGHT;
  }
}
