package hotline.api.view.casefile;

/**
 * The kind of an item that was submitted to an incident. {@code BREACH} is a breach claim that was
 * attached to the incident.
 */
public enum ExhibitSort {
  INCIDENT,
  ACCOUNT,
  EVIDENCE,
  DISCLOSURE,
  CLAIM,
  BREACH
}
