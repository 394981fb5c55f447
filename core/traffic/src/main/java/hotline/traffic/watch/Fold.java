package hotline.traffic.watch;

/**
 * Selects which hours of a recording are superimposed, counting from its first row.
 *
 * <p>Recorded traffic has been separated by controllers, so it contains few conflicts.
 * Superimposing its hours gives real flights of parties that do not coordinate with each other. The
 * same aircraft in a different hour counts as a different aircraft, named {@code icao24-HH}.
 */
public enum Fold {
  /** No hours are superimposed; the recording is used as it is. */
  NONE,
  /** All hours. */
  ALL,
  /** The even hours (0, 2, 4 and so on), which are used to tune predictors. */
  EVEN,
  /** The hours 1, 3, 5 …, on which the performance of predictors is reported. */
  ODD;

  boolean includes(long hour) {
    return switch (this) {
      case NONE, ALL -> true;
      case EVEN -> hour % 2 == 0;
      case ODD -> hour % 2 == 1;
    };
  }
}
