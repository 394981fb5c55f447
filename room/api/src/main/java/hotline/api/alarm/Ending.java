package hotline.api.alarm;

/** What ends a warning, or removes an item from the to-do list. */
public enum Ending {
  /** It ends by itself when its cause is gone. */
  CAUSE_GONE,
  /** It ends when its cause is gone, and is evaluated afresh when the settings are reloaded. */
  CAUSE_GONE_OR_RELOAD,
  /** It ends after a fixed time. */
  TIMEOUT,
  /** It ends when an officer acknowledges it, or earlier if its cause is gone. */
  ACKNOWLEDGEMENT,
  /** It reports a past event, and remains until a person closes it. */
  CLOSED_ON_REQUEST,
  /** It ends when its cause is gone, or when an administrator dismisses it. */
  DISMISSAL,
  /** It remains until the node is restarted. */
  RESTART
}
