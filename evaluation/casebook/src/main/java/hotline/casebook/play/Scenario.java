package hotline.casebook.play;

/** A historical failure of a real line, re-enacted by North and South. */
public interface Scenario {
  CaseDescription description();

  /**
   * Runs the scenario and checks the line's behaviour, and returns one sentence that summarises the
   * measurements.
   */
  String runAndSummarise(ScenarioRun run);

  /** Returns whether the nodes need a traffic feed. */
  default boolean hasTraffic() {
    return false;
  }

  /** Returns whether the case can be played in exercise mode, with a person as South's officer. */
  default boolean hasDrill() {
    return true;
  }
}
