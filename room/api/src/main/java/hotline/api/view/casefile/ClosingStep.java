package hotline.api.view.casefile;

/**
 * A step in closing an incident or case. {@code CLOSE} means that one party has closed it, and
 * {@code CLOSED} that the last remaining party has done so. {@code REOPEN} means that a party has
 * reopened it.
 */
public enum ClosingStep {
  CLOSE,
  CLOSED,
  REOPEN
}
