package hotline.api.view.traffic;

/** The state of a loss of separation. */
public enum AlertState {
  PREDICTED,
  CURRENT,
  PAST
}
