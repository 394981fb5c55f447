package hotline.line.rule;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the times at which each party has signed its statements, ignoring statements that are not
 * in the line's own mode. The signed time is the only time that an entry has, and its signer can
 * choose it freely (docs/internals/design.md#a-partys-time-counts-for-that-party).
 *
 * <p><b>Limitations.</b> A wrong clock harms its own party: if it is a year ahead, that party's
 * open offers lapse. Two of three parties can collude to bring agreed terms into force early. While
 * a party's node is offline, a reopening of the line that it announced does not take effect. On a
 * line of two parties, agreed terms do not take effect during that time either.
 *
 * <p><b>Rejected alternatives.</b> If the host's time were used, the host would decide alone. The
 * median of all clocks does not exist for two parties. If the latest time that a party ever signed
 * were used, one wrong clock would have a permanent effect.
 */
public final class SignedTimes {
  /** The time that is returned for a party that has not signed any statement. */
  public static final long NEVER_SIGNED_US = -1;

  /**
   * The maximum number of signing times retained per party. More than one is needed only if the
   * party's clock has gone backwards.
   */
  private static final int RETAINED_TIMES_PER_PARTY_MAX = 64;

  private static final long PLAUSIBLE_CLOCK_LEAD_MAX_US = 24 * 3_600_000_000L;

  /**
   * A party's latest signing time within a range of the record. The range begins after the party's
   * previous {@code TimeMaximum} and ends with the entry at {@code index}.
   */
  private record TimeMaximum(long index, long timeUs) {}

  /**
   * For each party, the signing times that are later than those of all its subsequent statements,
   * in record order. The times in each deque decrease, so the first element at or after a record
   * index is the party's latest signing time since that index.
   */
  private final Map<String, Deque<TimeMaximum>> timeMaximaByParty = new TreeMap<>();

  private final Map<String, Long> lastSignedUsByParty = new TreeMap<>();

  /**
   * Returns the time at which one party's statement takes effect for another party. This is
   * normally the time at which the statement was signed. If that time is more than a day after the
   * affected party's last statement, the signer's clock is assumed to be wrong, and the time of
   * that last statement is returned.
   *
   * @param signedUs the time at which the statement was signed
   * @param affectedPartyLastSignedUs the time at which the affected party last signed a statement
   */
  public static long plausibleTimeUs(long signedUs, long affectedPartyLastSignedUs) {
    return signedUs - affectedPartyLastSignedUs <= PLAUSIBLE_CLOCK_LEAD_MAX_US
        ? signedUs
        : affectedPartyLastSignedUs;
  }

  /** Records the signed time of a party's statement. */
  public void add(String party, long index, long timeUs) {
    lastSignedUsByParty.put(party, timeUs);
    Deque<TimeMaximum> timeMaxima =
        timeMaximaByParty.computeIfAbsent(party, _ -> new ArrayDeque<>());
    while (!timeMaxima.isEmpty() && timeMaxima.getLast().timeUs() <= timeUs) {
      timeMaxima.removeLast();
    }
    // If no more signing times can be retained for this party, extend the last element to the new
    // record index instead of adding one. That element's time is later, so it remains the maximum.
    timeMaxima.addLast(
        new TimeMaximum(
            index,
            timeMaxima.size() < RETAINED_TIMES_PER_PARTY_MAX
                ? timeUs
                : timeMaxima.removeLast().timeUs()));
  }

  /** Returns the time in a party's most recent statement, in µs since 1970 UTC. */
  public long lastSignedUs(String party) {
    return lastSignedUsByParty.getOrDefault(party, NEVER_SIGNED_US);
  }

  /**
   * Returns the latest signing time among a party's statements at or after the given index, in µs
   * since 1970 UTC.
   */
  public long maxSignedUsSince(String party, long index) {
    Deque<TimeMaximum> timeMaxima = timeMaximaByParty.get(party);
    return timeMaxima == null
        ? NEVER_SIGNED_US
        : timeMaxima.stream()
            .filter(peak -> peak.index() >= index)
            .mapToLong(TimeMaximum::timeUs)
            .findFirst()
            .orElse(NEVER_SIGNED_US);
  }

  /**
   * Returns the latest signing time among the given statement and all statements that its signer or
   * {@code otherParty} has made since record index {@code index}.
   */
  public long maxSignedUsSince(long index, OrderedStatement ordered, String otherParty) {
    return Math.max(
        ordered.signedAtUs(),
        Math.max(maxSignedUsSince(ordered.party(), index), maxSignedUsSince(otherParty, index)));
  }
}
