package hotline.node.api;

/**
 * The result of a statement from a stick: new and valid; shown, but valid only once recorded; here
 * already; refused.
 */
public enum StickOutcome {
  TAKEN,
  KEPT,
  KNOWN,
  REFUSED
}
