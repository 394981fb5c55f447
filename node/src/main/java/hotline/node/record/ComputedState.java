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

/** The state and statistics computed from a record: the content of a snapshot. One owner. */
final class ComputedState {
  private final LineState state;
  private final EntryKinds kinds = new EntryKinds();
  private final Statistics statistics = new Statistics();
  private long lastSaidUs;

  /** Empty. */
  ComputedState(LineId line) {
    state = LineState.of(line);
  }

  /**
   * Takes the next entry.
   *
   * @param parsed the result of parsing these bytes
   */
  Outcome apply(Entry entry, Parsed parsed) {
    long index = state.size();
    Outcome outcome = state.apply(entry, parsed);
    lastSaidUs = 0;
    if (parsed instanceof Statement statement) {
      kinds.note(statement, index);
      lastSaidUs = statement.header().timeUs();
    }
    statistics.on(outcome);
    return outcome;
  }

  Hash digest() {
    return Merkle.plain(StateCodec.encode(this));
  }

  long size() {
    return state.size();
  }

  LineState state() {
    return state;
  }

  EntryKinds kinds() {
    return kinds;
  }

  /** As of the signed time of the last entry: the same at every node that has the same entries. */
  Report statistics() {
    return statistics.report(lastSaidUs);
  }
}
