package hotline.api.view.casefile;

/** The state of a text that the parties are asked to sign. */
public enum MotionState {
  OPEN,
  AGREED,
  VETOED,
  RETRACTED,
  NARROWED
}
