package hotline.api.view.casefile;

/** The state of a claimed breach. */
public enum BreachState {
  OPEN,
  NARROWED,
  WITHDRAWN
}
