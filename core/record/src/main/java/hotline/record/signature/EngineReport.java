package hotline.record.signature;

/**
 * The result of a signature engine's self-test.
 *
 * @param algorithm the algorithm that was tested
 * @param engine the engine's name: {@code accp}, {@code tink} or {@code jdk}
 * @param standing whether the engine is used
 * @param why an explanation for the administrator
 */
public record EngineReport(Algorithm algorithm, String engine, Standing standing, String why) {
  /** The result of the test. */
  public enum Standing {
    /** The fastest engine that gives every expected verdict. */
    USED,
    /** The engine was not tested, because a faster one is used. */
    SPARE,
    /** The engine gives an unexpected verdict, so nodes would disagree about a signature. */
    REFUSED,
    /** The engine is not available on this machine. */
    ABSENT
  }
}
