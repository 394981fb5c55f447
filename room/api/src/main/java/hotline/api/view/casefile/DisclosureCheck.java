package hotline.api.view.casefile;

/**
 * The result of this node's check of a disclosed volume against the commitment in its notice.
 * {@code HOLDS} means that they match, and {@code FALSE} that they do not.
 */
public enum DisclosureCheck {
  HOLDS,
  FALSE,
  UNKNOWN
}
