package hotline.traffic.watch;

/** The rows of one aircraft in the order of time. */
public final class Flight {
  private final String name;
  private final String party;
  private final RecordedRows all;
  private final int[] rows;
  private final long earlierUs;

  /**
   * A flight.
   *
   * @param party whose controllers keep it apart from others of the same
   * @param rows its numbers in {@code all}: at least one, each later than the one before
   * @param earlierUs what is taken off their times
   */
  Flight(String name, String party, RecordedRows all, int[] rows, long earlierUs) {
    this.name = name;
    this.party = party;
    this.all = all;
    this.rows = rows;
    this.earlierUs = earlierUs;
  }

  /** Its id in the recording, with {@code -HH} where hours were folded. */
  public String name() {
    return name;
  }

  /**
   * Whether both are of one party, whose controllers keep them apart: they are of one hour. In a
   * recording that is not folded all are.
   */
  boolean sameParty(Flight other) {
    return party.equals(other.party);
  }

  /** How many rows. */
  public int size() {
    return rows.length;
  }

  /** When a row is of, µs since 1970 UTC. */
  public long timeUs(int row) {
    return all.timeUs(rows[row]) - earlierUs;
  }

  /** A row as it is heard. */
  Tracker.Sight sight(int row) {
    return all.sight(rows[row], timeUs(row), row == 0 ? null : all.sight(rows[row - 1], 0, null));
  }
}
