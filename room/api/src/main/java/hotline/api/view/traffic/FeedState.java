package hotline.api.view.traffic;

/**
 * The state of a feed. {@code WAITING} means that it failed and will be retried soon, and {@code
 * ENDED} that a recording has been played to its end.
 */
public enum FeedState {
  STOPPED,
  CONNECTING,
  RUNNING,
  WAITING,
  ENDED
}
