package hotline.casebook.play;

/**
 * The fault that is injected into a run of a case. The seed determines the values within the stated
 * ranges.
 */
public enum Variation {
  NONE("no added fault"),
  /**
   * Every call between the nodes is lost for 2 to 10 s, starting with the message on which the case
   * depends.
   */
  MESSAGE_LOST("a message lost"),
  /** South's officer begins the next task 60 to 120 s late. */
  OFFICER_ASLEEP("an officer asleep"),
  /** The node that is to receive the case's key message loses power for 20 to 40 s. */
  NODE_DOWN("a node down"),
  /** One node's clock is 90 s ahead or behind, from before the line is founded. */
  CLOCK_WRONG("a clock 90 s wrong");

  private final String description;

  Variation(String description) {
    this.description = description;
  }

  public String description() {
    return description;
  }
}
