package hotline.traffic.watch;

/** The rows of a recording that belong to one aircraft, in time order. */
public final class Flight {
  private final String name;
  private final String party;
  private final RecordedRows recordedRows;
  private final int[] rowIndices;
  private final long timeOffsetUs;

  /**
   * Creates a flight.
   *
   * @param party the party whose controllers separate it from that party's other flights
   * @param rowIndices its indices in {@code recordedRows}: at least one, in strictly increasing
   *     order of time
   * @param timeOffsetUs the offset that is subtracted from their times
   */
  Flight(
      String name, String party, RecordedRows recordedRows, int[] rowIndices, long timeOffsetUs) {
    this.name = name;
    this.party = party;
    this.recordedRows = recordedRows;
    this.rowIndices = rowIndices;
    this.timeOffsetUs = timeOffsetUs;
  }

  /** Returns its ID in the recording, with the suffix {@code -HH} if hours were folded. */
  public String name() {
    return name;
  }

  /**
   * Returns whether both flights belong to one party, whose controllers separate them. In a folded
   * recording each hour is a party; otherwise all flights belong to one.
   */
  boolean hasSamePartyAs(Flight other) {
    return party.equals(other.party);
  }

  /** Returns the number of rows. */
  public int size() {
    return rowIndices.length;
  }

  /** Returns the time of a row, in µs since 1970 UTC. */
  public long timeUs(int row) {
    return recordedRows.timeUs(rowIndices[row]) - timeOffsetUs;
  }

  /** Returns a row as an observation for the tracker. */
  Tracker.Observation observationAt(int row) {
    return recordedRows.observationAt(
        rowIndices[row],
        timeUs(row),
        row == 0 ? null : recordedRows.observationAt(rowIndices[row - 1], 0, null));
  }
}
