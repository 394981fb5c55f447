package hotline.api.view;

/**
 * How certain a conflict is. It is {@code EXACT} if the exact volumes have been compared, and
 * {@code POSSIBLE} if this node does not know the other party's exact volumes.
 */
public enum Certainty {
  EXACT,
  POSSIBLE
}
