package hotline.node.config;

/**
 * The settings for warning other parties of an alert.
 *
 * @param callsigns whether a WARNING names the call signs; without them it says place, height and
 *     track, by which either side finds its own
 */
public record AlertConfig(Warn warn, boolean callsigns) {
  /** An officer decides; no call signs. */
  public static final AlertConfig STANDARD = new AlertConfig(Warn.OFFICER, false);

  /** The sender of an alert's WARNING: an officer or the node. */
  public enum Warn {
    /** A person, by one press. */
    OFFICER,
    /** The node at once; a person may as well. */
    AUTOMATIC
  }
}
