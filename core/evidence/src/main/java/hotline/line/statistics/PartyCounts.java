package hotline.line.statistics;

/**
 * The counts of a party's notices, and of the breaches claimed against it.
 *
 * @param notices the notices that it declared, each counted once by its first version
 * @param late the notices declared with less lead time than the terms require
 * @param crossings the notices whose cells may cross an agreed line or use a corridor
 * @param lateCrossings the crossings declared with less lead time than that line requires
 * @param flights the notices that were activated, each counted once
 * @param claimed the breaches claimed against it, including withdrawn ones
 * @param answered the breaches whose latest answer is more than a request for time
 * @param accepted the breaches whose latest answer accepts the claim
 * @param disputed the breaches whose latest answer disputes the claim
 * @param withdrawn the breaches that their claimants withdrew
 */
public record PartyCounts(
    long notices,
    long late,
    long crossings,
    long lateCrossings,
    long flights,
    long claimed,
    long answered,
    long accepted,
    long disputed,
    long withdrawn) {
  /** An instance in which every count is zero. */
  public static final PartyCounts NONE = new PartyCounts(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

  /** Returns the sum of these counts and the given ones. */
  public PartyCounts plus(PartyCounts other) {
    return new PartyCounts(
        notices + other.notices,
        late + other.late,
        crossings + other.crossings,
        lateCrossings + other.lateCrossings,
        flights + other.flights,
        claimed + other.claimed,
        answered + other.answered,
        accepted + other.accepted,
        disputed + other.disputed,
        withdrawn + other.withdrawn);
  }
}
