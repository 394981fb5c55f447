package hotline.casebook.play;

/** One recorded failure of a real line, as a scenario for North and South. */
public interface Scenario {
  Story story();

  /** Plays the scenario and checks the line; returns the measured result in one sentence. */
  String play(Play play);

  /** Whether the nodes need a traffic feed. */
  default boolean hasTraffic() {
    return false;
  }

  /** Whether the case can be played in exercise mode, with a person as South's officer. */
  default boolean hasDrill() {
    return true;
  }
}
