package hotline.api.view.casefile;

/** The result of relaying a message or notice to a third party. */
public enum RelayState {
  HANDED_ON,
  CONFIRMED,
  COULD_NOT
}
