package hotline.api.view.casefile;

/** The accused party's answer to a claimed breach. */
public enum BreachWord {
  ACCEPTS,
  DISPUTES,
  NO_COMMENT,
  NEEDS_TIME
}
