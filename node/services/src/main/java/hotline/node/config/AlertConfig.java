package hotline.node.config;

/**
 * The settings for the sound and the advice of an alert, and for warning other parties of it.
 *
 * @param callsigns whether a WARNING includes the call signs; without them, each side identifies
 *     its own aircraft by position, height and track
 */
public record AlertConfig(
    WarningSender warn, boolean callsigns, AdviceSwitch advice, SoundChoice sound) {
  /** The default alert settings: an officer sends the WARNING, and it contains no call signs. */
  public static final AlertConfig DEFAULT =
      new AlertConfig(WarningSender.OFFICER, false, AdviceSwitch.ON, SoundChoice.THREATS);

  public AlertConfig withSound(SoundChoice next) {
    return new AlertConfig(warn, callsigns, advice, next);
  }

  /** Returns whether the node computes avoiding actions and other manoeuvres. */
  public boolean advises() {
    return advice == AdviceSwitch.ON;
  }

  /** The values of the setting {@code advice}. */
  public enum AdviceSwitch {
    ON,
    OFF
  }

  /** The values of the setting {@code sound}. */
  public enum SoundChoice {
    /** An alert sounds only if the officer may have to act. */
    THREATS,
    ALL
  }

  /** The sender of an alert's WARNING: an officer or the node. */
  public enum WarningSender {
    /** An officer sends the WARNING with a single action. */
    OFFICER,
    /** The node sends the WARNING immediately. An officer can also send one. */
    AUTOMATIC
  }
}
