package hotline.record.signature;

/**
 * The result of testing one signature engine at the start; for the log.
 *
 * @param algorithm the algorithm that it checked
 * @param engine its name: {@code accp}, {@code conscrypt}, {@code tink} or {@code jdk}
 * @param standing whether it is used
 * @param why a sentence for the administrator
 */
public record EngineReport(Algorithm algorithm, String engine, Standing standing, String why) {
  /** The result of the test. */
  public enum Standing {
    /** The fastest engine that gives every expected verdict. */
    USED,
    /** A faster one is used; this one was not tried. */
    SPARE,
    /** The engine gives an unexpected verdict, and would split the line. */
    REFUSED,
    /** This machine does not have it. */
    ABSENT
  }
}
