package hotline.node.record;

import hotline.line.Entry;
import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.snapshot.StateCodec;
import hotline.line.statistics.Report;
import hotline.line.statistics.Statistics;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.LineId;
import hotline.record.statement.Parsed;
import hotline.record.statement.Statement;

/**
 * The line state and statistics computed from the record, which form the content of a snapshot.
 * This class is not thread-safe.
 */
public final class ComputedState {
  private final LineState state;
  private final EntryKinds kinds = new EntryKinds();
  private final Statistics statistics = new Statistics();
  private long lastSignedUs;

  /** Creates the state of an empty record. */
  public ComputedState(LineId line) {
    state = LineState.of(line);
  }

  /**
   * Applies the next entry and returns its outcome.
   *
   * @param parsed the result of parsing the entry's bytes
   */
  Outcome apply(Entry entry, Parsed parsed) {
    long index = state.appliedEntryCount();
    Outcome outcome = state.apply(entry, parsed);
    lastSignedUs = 0;
    if (parsed instanceof Statement statement) {
      kinds.indexEntry(statement, index);
      lastSignedUs = statement.header().timeUs();
    }
    statistics.countEntry(outcome);
    return outcome;
  }

  public Hash computeStateDigest() {
    return Merkle.plain(StateCodec.encode(this));
  }

  public long size() {
    return state.appliedEntryCount();
  }

  public LineState state() {
    return state;
  }

  EntryKinds entryKinds() {
    return kinds;
  }

  /**
   * Returns the line's statistics as of the last entry's signing time. The node's own clock is not
   * used, so all nodes with the same entries report the same figures.
   */
  public Report statistics() {
    return statistics.report(lastSignedUs);
  }
}
