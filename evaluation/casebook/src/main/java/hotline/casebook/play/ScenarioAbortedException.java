package hotline.casebook.play;

/** Thrown when a scenario cannot continue. The message names the step at which it stopped. */
public final class ScenarioAbortedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public ScenarioAbortedException(String step) {
    super(step);
  }
}
