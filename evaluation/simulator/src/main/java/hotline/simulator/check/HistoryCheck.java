package hotline.simulator.check;

import hotline.api.view.Views;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.simulator.world.Machine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Checks that every honest node's copy of the record is a prefix of one common history. In that
 * history, no statement may appear twice and every chain must be in order. Copies of equal size
 * must have equal root hashes, and confirmed entries must never disappear. The check uses none of
 * the line's rules; it only reads statement headers and compares bytes.
 */
final class HistoryCheck {
  private final Consumer<String> violationReporter;
  private final Predicate<Statement> signatureVerifier;

  /** The entries of the longest copy of the record that any node has had. */
  private final List<byte[]> entries = new ArrayList<>();

  private final Map<StatementId, Integer> indexByStatementId = new HashMap<>();
  private final Map<Chain, Header> lastHeaderByChain = new HashMap<>();
  private final Map<Chain, StatementId> lastStatementIdByChain = new HashMap<>();

  /**
   * The sequence numbers used in each node's latest chain of urgent statements. Older chains are
   * not tracked, because the line's rules do not track them either.
   */
  private final Map<Chain, Set<Long>> usedSequenceNumbersByUrgentChain = new HashMap<>();

  private final Map<Long, String> recordRootHashBySize = new HashMap<>();
  private final Map<Long, String> outcomeRootHashBySize = new HashMap<>();
  private final Map<String, ComparisonProgress> comparisonProgressByParty = new HashMap<>();
  private long maxConfirmedEntryCount;

  /**
   * Tracks how much of a node's copy of the record has been checked since the node last started.
   */
  private static final class ComparisonProgress {
    private int bootCount = -1;
    private int comparedEntryCount;
    private long confirmedSize;
  }

  /**
   * Creates the check; {@code signatureVerifier} tests whether a statement is signed by the party
   * that it names.
   */
  HistoryCheck(Consumer<String> violationReporter, Predicate<Statement> signatureVerifier) {
    this.violationReporter = violationReporter;
    this.signatureVerifier = signatureVerifier;
  }

  /**
   * Compares the new entries in a node's copy of the record with the entries that other nodes have
   * at the same indexes.
   */
  void checkNewEntries(Machine machine) {
    ComparisonProgress progress = progressOf(machine);
    Optional<byte[]> entry = machine.api().record().entryBytes(progress.comparedEntryCount);
    while (entry.isPresent()) {
      compareOrAppendEntry(machine.party(), progress.comparedEntryCount, entry.get());
      progress.comparedEntryCount++;
      entry = machine.api().record().entryBytes(progress.comparedEntryCount);
    }
  }

  private ComparisonProgress progressOf(Machine machine) {
    ComparisonProgress progress =
        comparisonProgressByParty.computeIfAbsent(machine.party(), _ -> new ComparisonProgress());
    if (progress.bootCount != machine.bootCount()) {
      progress.bootCount = machine.bootCount();
      progress.comparedEntryCount = 0;
      progress.confirmedSize = 0;
    }
    return progress;
  }

  /** Checks the sizes and root hashes that a node reports. */
  void checkRecordSizesAndRoots(Machine machine, Views.RecordState record) {
    ComparisonProgress progress = progressOf(machine);
    // A follower may have rolled back entries that no cosigned checkpoint covered.
    progress.comparedEntryCount = Math.min(progress.comparedEntryCount, (int) record.size());
    checkRootMatchesKnownRoot(
        recordRootHashBySize, record.size(), record.root(), machine.party() + ": a different root");
    checkRootMatchesKnownRoot(
        outcomeRootHashBySize,
        record.outcomesSize(),
        record.outcomesRoot(),
        machine.party() + ": a different outcome root");
    if (record.confirmedSize() < progress.confirmedSize) {
      violationReporter.accept(machine.party() + ": fewer entries are confirmed than before");
    }
    progress.confirmedSize = record.confirmedSize();
    maxConfirmedEntryCount = Math.max(maxConfirmedEntryCount, record.confirmedSize());
  }

  private void checkRootMatchesKnownRoot(
      Map<Long, String> knownRootBySize, long size, String root, String violationText) {
    String earlierIndex = knownRootBySize.putIfAbsent(size, root);
    if (earlierIndex != null && !earlierIndex.equals(root)) {
      violationReporter.accept(violationText + " of " + size + " entries");
    }
  }

  private void compareOrAppendEntry(String party, int index, byte[] entry) {
    if (index < entries.size()) {
      if (!Arrays.equals(entries.get(index), entry)) {
        violationReporter.accept(
            party
                + ": entry "
                + index
                + " differs from the entry seen before"
                + (index < maxConfirmedEntryCount ? ", and it was confirmed" : ""));
      }
      return;
    }
    entries.add(entry);
    if (!(Statements.parse(entry) instanceof Statement statement)) {
      violationReporter.accept("entry " + index + " is not a statement");
      return;
    }
    if (!signatureVerifier.test(statement)) {
      violationReporter.accept("entry " + index + " is not signed by the party that it names");
    }
    Integer earlierIndex = indexByStatementId.putIfAbsent(statement.id(), index);
    if (earlierIndex != null) {
      violationReporter.accept("entry " + index + " duplicates entry " + earlierIndex);
    }
    Chain chain = statement.header().chain();
    if (chain.lane() == Lane.URGENT) {
      usedSequenceNumbersByUrgentChain
          .keySet()
          .removeIf(each ->
              !each.equals(chain)
                  && each.party().equals(chain.party())
                  && each.node().equals(chain.node()));
      if (!usedSequenceNumbersByUrgentChain
          .computeIfAbsent(chain, _ -> new HashSet<>())
          .add(statement.header().sequence())) {
        violationReporter.accept("entry " + index + " uses a number of the urgent lane twice");
      }
    } else {
      checkChainOrder(index, statement);
    }
  }

  private void checkChainOrder(int index, Statement statement) {
    Header header = statement.header();
    Header last = lastHeaderByChain.put(header.chain(), header);
    StatementId lastId = lastStatementIdByChain.put(header.chain(), statement.id());
    long expected = last == null ? 0 : last.sequence() + 1;
    if (header.sequence() != expected) {
      violationReporter.accept(
          "entry "
              + index
              + " has number "
              + header.sequence()
              + " of its chain, where "
              + expected
              + " is next");
    }
    boolean linked = lastId == null ? header.previous() == null : header.previous() != null;
    if (!linked || (last != null && header.timeUs() < last.timeUs())) {
      violationReporter.accept("entry " + index + " does not follow the one before in its chain");
    }
  }

  /** Returns the index of a statement in the record, or empty if no node has recorded it. */
  Optional<Integer> indexOf(StatementId id) {
    return Optional.ofNullable(indexByStatementId.get(id));
  }

  /**
   * Returns the record entry at the given index, or empty if no node's copy of the record has
   * reached that index.
   */
  Optional<byte[]> entryAt(long index) {
    return index < entries.size() ? Optional.of(entries.get((int) index)) : Optional.empty();
  }

  /** Returns the number of entries in the longest copy of the record that any node has had. */
  int longestRecordSize() {
    return entries.size();
  }

  /** Returns the largest number of entries that any node has reported as confirmed. */
  long maxConfirmedEntryCount() {
    return maxConfirmedEntryCount;
  }
}
