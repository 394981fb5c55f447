package hotline.casebook.play;

/** The people who follow a play. All calls come from the thread of the play. */
public interface Audience {
  Audience NOBODY = new Audience() {};

  /** Whether the line is founded in exercise mode. */
  default boolean isExercise() {
    return false;
  }

  /** The line is in force, and the case is about to begin. */
  default void begins(Play play) {}

  /** One sentence of the story. */
  default void hears(String sentence) {}

  /** One check of the line, with its result. */
  default void sees(String claim, boolean held) {}

  /** Lets a person do the task; false leaves it to the played officer. */
  default boolean performs(OfficerTask task) {
    return false;
  }

  /** The case is over; its nodes still run. */
  default void ends(PlayResult outcome) {}

  /** The nodes are about to stop, also after a failure. */
  default void leaves() {}
}
