package hotline.line.rule;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/**
 * The times that each party has signed, in the mode of the line. An entry has no other time, and
 * its signer may choose any (docs/design.md#a-partys-time-counts-for-that-party).
 *
 * <p><b>Limits.</b> A wrong clock harms its own party: a year ahead, it lets that party's open
 * offers lapse. Two of three parties that lie together can begin agreed terms early. While a
 * party's node is away, the restoration that it announced does not begin, and between two parties
 * agreed terms do not either.
 *
 * <p><b>Not chosen.</b> The host's time, because the host would decide alone. The middle of all
 * clocks, because two parties have none. The latest time that a party ever signed, because one
 * wrong clock would count for ever.
 */
public final class SignedTimes {
  /** The time of a party that has signed nothing. */
  public static final long NONE = -1;

  /** Times of one party that are kept; one whose clock goes forward needs one. */
  private static final int KEPT_MAX = 64;

  private static final long DATED_WITHIN_US = 24 * 3_600_000_000L;

  /** The latest time that was signed from the entry before, exclusive, to this one. */
  private record Peak(long index, long timeUs) {}

  /** By party: later entries last and later times first. */
  private final Map<String, Deque<Peak>> peaks = new TreeMap<>();

  private final Map<String, Long> last = new TreeMap<>();

  /**
   * The time of a change that another party's statement made for a party: as that is signed, unless
   * it is later than the party's own clock by more than a day.
   *
   * @param saidUs as it is signed
   * @param ownUs the party's last signed time
   */
  public static long dated(long saidUs, long ownUs) {
    return saidUs - ownUs <= DATED_WITHIN_US ? saidUs : ownUs;
  }

  /** Notes a time that a party has signed. */
  public void add(String party, long index, long timeUs) {
    last.put(party, timeUs);
    Deque<Peak> own = peaks.computeIfAbsent(party, _ -> new ArrayDeque<>());
    while (!own.isEmpty() && own.getLast().timeUs() <= timeUs) {
      own.removeLast();
    }
    // Where there is no room, the later time stands for both.
    own.addLast(new Peak(index, own.size() < KEPT_MAX ? timeUs : own.removeLast().timeUs()));
  }

  /** The time that a party signed last, µs since 1970 UTC. */
  public long last(String party) {
    return last.getOrDefault(party, NONE);
  }

  /** The latest time that a party signed in this entry or after it, µs since 1970 UTC. */
  public long latestSince(String party, long index) {
    Deque<Peak> own = peaks.get(party);
    return own == null
        ? NONE
        : own.stream()
            .filter(peak -> peak.index() >= index)
            .mapToLong(Peak::timeUs)
            .findFirst()
            .orElse(NONE);
  }

  /**
   * The latest time since an entry that the speaker, now included, or the other party has signed.
   */
  public long latestSince(long index, OrderedStatement ordered, String other) {
    return Math.max(
        ordered.timeUs(), Math.max(latestSince(ordered.party(), index), latestSince(other, index)));
  }
}
