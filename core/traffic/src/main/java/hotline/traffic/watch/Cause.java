package hotline.traffic.watch;

import java.util.Locale;

/** The assumed motion that leads to a predicted loss of separation. */
public enum Cause {
  /** Separation was already lost when the alert was raised. */
  CURRENT,
  /** Both aircraft continue at their present velocity. */
  STRAIGHT,
  /** One aircraft continues its turn. */
  TURN,
  /** One aircraft levels off at the next level or the one after it. */
  LEVEL_OFF,
  /** One aircraft proceeds to its cleared or selected level, or follows its declared path. */
  INTENT;

  /** Returns the name for display, such as {@code level-off}. */
  public String words() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
