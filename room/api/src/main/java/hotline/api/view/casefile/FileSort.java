package hotline.api.view.casefile;

/**
 * Whether an item, such as a piece of evidence, belongs to an incident, to a working group case, or
 * to neither.
 */
public enum FileSort {
  INCIDENT,
  CASE,
  NONE
}
