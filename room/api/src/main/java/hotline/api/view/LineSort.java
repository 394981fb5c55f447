package hotline.api.view;

/**
 * The kind of a geographic line in the terms: a boundary line that flights cross, or a corridor
 * that they follow.
 */
public enum LineSort {
  LINE,
  CORRIDOR
}
