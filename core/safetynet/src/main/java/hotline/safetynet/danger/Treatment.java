package hotline.safetynet.danger;

/** Specifies whether and how an aspect of a {@link Finding} is announced. */
sealed interface Treatment {
  /** The aspect is present, and sounds if it is new, as soon as its ration allows. */
  record Sound(Ration ration) implements Treatment {}

  /** The treatments that cause no sound. */
  enum Quiet implements Treatment {
    /** The aspect is present and is logged. It still sounds if a later finding asks for that. */
    SILENT,
    /** The aspect is present and is logged, and another danger's sound has announced it. */
    COVERED,
    /** The aspect is about to be present, so a sound in this update announces it too. */
    FORESEEN,
    /** The aspect remains if the danger has it already, but is not gained otherwise. */
    UNREFUTED;
  }

  default boolean isPresent() {
    return this != Quiet.FORESEEN && this != Quiet.UNREFUTED;
  }
}
