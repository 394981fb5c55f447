package hotline.api.alarm;

/** How soon an item of the to-do list needs an officer, the most severe first. */
public enum Severity {
  /** The officer must act now. */
  CRITICAL,
  /** The officer must act soon. */
  MAJOR,
  /** The item informs the officer, or can wait. */
  MINOR
}
