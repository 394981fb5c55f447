package hotline.api.view.traffic;

/** The effect of a manoeuvre on a loss of separation. */
public enum AdviceEffect {
  SOLVES,
  SHORTENS,
  NONE
}
