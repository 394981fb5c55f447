package hotline.node.config;

/**
 * The settings for the advice of an alert, and for warning other parties of it.
 *
 * @param callsigns whether a WARNING includes the call signs; without them, each side identifies
 *     its own aircraft by position, height and track
 */
public record AlertConfig(WarningSender warn, boolean callsigns, AdviceSwitch advice) {
  /** The default alert settings: an officer sends the WARNING, and it contains no call signs. */
  public static final AlertConfig DEFAULT =
      new AlertConfig(WarningSender.OFFICER, false, AdviceSwitch.ON);

  /** Returns whether the node computes avoiding actions and other manoeuvres. */
  public boolean advises() {
    return advice == AdviceSwitch.ON;
  }

  /** The values of the setting {@code advice}. */
  public enum AdviceSwitch {
    ON,
    OFF
  }

  /** The sender of an alert's WARNING: an officer or the node. */
  public enum WarningSender {
    /** An officer sends the WARNING with a single action. */
    OFFICER,
    /** The node sends the WARNING immediately. An officer can also send one. */
    AUTOMATIC
  }
}
