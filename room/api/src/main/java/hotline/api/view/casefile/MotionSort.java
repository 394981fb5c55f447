package hotline.api.view.casefile;

/** The kind of a text that the parties are asked to sign. */
public enum MotionSort {
  FACT,
  FINDING,
  PROPOSAL,
  MINUTES
}
