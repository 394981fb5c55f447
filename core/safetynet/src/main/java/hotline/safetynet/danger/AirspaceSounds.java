package hotline.safetynet.danger;

/**
 * Decides what makes the warning of an area sound. Like those of {@link SoundTable}, each constant
 * is a row of the table in {@code docs/reference/alerts.md}.
 */
public enum AirspaceSounds {
  /**
   * A keep-out, an agreed line, or any airspace if the settings make every alert sound. Each
   * approach and each entry sounds.
   */
  EVERY_STEP,
  /**
   * Another party's flight, whether or not it is activated or seems to be seen. The approach and
   * the entry of each of our aircraft sound.
   */
  THEIRS,
  /** An active flight of ours with an unseen aircraft. Each intruder's approach and entry sound. */
  OURS_UNSEEN,
  /**
   * A flight of ours whose aircraft may take off at any moment, or is not followed closely enough
   * for an alert to protect it. Each intruder sounds once.
   */
  OURS_UNPROTECTED,
  /**
   * A flight of ours whose aircraft are all seen in the air, or have finally landed. An intruder
   * sounds only if it could lose separation within a minute, and has raised no alert. One with a
   * doubtful position or a slow source sounds once.
   */
  OURS_IN_SIGHT;

  /** Returns whether the first approach of an intruder sounds, however far away the aircraft is. */
  public boolean soundsForApproach() {
    return this != OURS_IN_SIGHT;
  }

  boolean isForOurFlight() {
    return this != EVERY_STEP && this != THEIRS;
  }
}
