package hotline.node.config;

/** How much other parties can learn of a new flight, unless an officer chooses otherwise. */
public enum Disclosure {
  /** The flight is declared as it was entered. */
  EXACT,

  /** Only blocks around the flight are declared. */
  BROAD
}
