package hotline.casebook.play;

/**
 * A listener that follows a scenario run and can take over the officer's tasks. All methods are
 * called on the thread that runs the scenario.
 */
public interface ScenarioListener {
  ScenarioListener NO_OP = new ScenarioListener() {};

  /** Returns whether the line is to be founded in exercise mode. */
  default boolean isExercise() {
    return false;
  }

  /** Called once the simulated line has been set up, just before the case begins. */
  default void onStart(ScenarioRun run) {}

  /** Called with each sentence that narrates the case. */
  default void onNarration(String sentence) {}

  /** Called each time the case checks a claim, with whether the claim held. */
  default void onCheck(String claim, boolean held) {}

  /** Lets a person perform the task. Returns false to leave it to the simulated officer. */
  default boolean performTask(OfficerTask task) {
    return false;
  }

  /** Called when the case has ended, while its nodes are still running. */
  default void onEnd(ScenarioResult outcome) {}

  /** Called just before the nodes stop, even after a failure. */
  default void onClose() {}
}
