package hotline.api.view.traffic;

/** The acknowledgement state of a traffic alert, which decides whether it sounds. */
public enum AlertAlarm {
  /** The alert is active and unacknowledged, so it sounds. */
  UNACCEPTED,
  /** The alert ended unacknowledged. It is displayed silently until it is acknowledged. */
  RETURNED,
  /** An officer has acknowledged the alert. */
  ACCEPTED
}
