package hotline.traffic.report;

/** The reason why a record of a feed was not used. */
public interface Reason {
  /** Returns the name under which this reason is counted. */
  String name();

  /**
   * Returns whether this reason may cause an aircraft to be missed. The other reasons also occur
   * with healthy sources.
   */
  default boolean isFault() {
    return true;
  }
}
