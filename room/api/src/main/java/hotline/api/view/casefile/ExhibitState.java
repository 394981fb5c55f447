package hotline.api.view.casefile;

/**
 * The state of an item that was submitted to an incident. {@code STANDS} means that it is
 * unchanged, and {@code REPLACED} that its party has submitted a newer version.
 */
public enum ExhibitState {
  STANDS,
  NARROWED,
  RETRACTED,
  REPLACED
}
