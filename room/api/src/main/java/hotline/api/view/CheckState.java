package hotline.api.view;

/** The result of a health check. */
public enum CheckState {
  /** The checked component was recently observed to be working. */
  HEALTHY,
  /** The node has just started, and it is too early to tell whether the checked component works. */
  PENDING,
  /** The checked component has not been observed to work within the expected time. */
  STALE,
  /** The health check found a fault, or could not be run. */
  FAILED,
  /** There is nothing to check, for example because the node has no feed. */
  NOT_APPLICABLE
}
