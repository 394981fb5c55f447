package hotline.api.view;

/**
 * The outcome of importing one statement from an offline transfer file. {@code TAKEN} means that
 * the statement is new and has taken effect. {@code KEPT} means that it is displayed, but has no
 * effect until it is recorded. {@code KNOWN} means that this node already had it, and {@code
 * REFUSED} that it was rejected.
 */
public enum StickOutcome {
  TAKEN,
  KEPT,
  KNOWN,
  REFUSED
}
