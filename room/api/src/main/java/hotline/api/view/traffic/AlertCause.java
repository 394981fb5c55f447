package hotline.api.view.traffic;

import java.util.Locale;

/**
 * The assumption about the aircraft's motion under which a loss of separation was predicted. {@code
 * CURRENT} means that separation was already lost when the alert was raised.
 */
public enum AlertCause {
  CURRENT,
  STRAIGHT,
  TURN,
  LEVEL_OFF,
  INTENT;

  /** Returns the name of this alert cause as used in JSON, such as {@code level-off}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
