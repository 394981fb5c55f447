package hotline.line;

import hotline.line.base.UnsupportedRulesException;
import hotline.record.merkle.Hash;
import hotline.record.statement.LineId;
import hotline.record.statement.Parsed;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a record, given only its line id. Each entry must be a statement that fits into its
 * chain, is signed by a valid key, and has the outcome that the outcome log claims. Verification
 * stops at the first fault. A Merkle tree proves only that all parties saw the same entries; this
 * check proves who signed them.
 *
 * <p>This class is not thread-safe.
 */
public final class RecordCheck {
  private final LineState state;
  private final LongFunction<Optional<Hash>> rootHashAtSize;
  private final SortedMap<String, Long> refusalCountsByCode = new TreeMap<>();
  private final Set<StatementId> recordedIds = new HashSet<>();
  private @Nullable Fault firstFault;
  private @Nullable Outcome lastOutcome;

  /**
   * Creates a check that starts at the first entry.
   *
   * @param rootHashAtSize returns the log's root hash at a size not greater than the number of
   *     entries checked so far
   */
  public RecordCheck(LineId line, LongFunction<Optional<Hash>> rootHashAtSize) {
    this.state = LineState.of(line);
    this.rootHashAtSize = rootHashAtSize;
  }

  /**
   * Describes the first entry of the record that failed verification.
   *
   * @param index the entry's position in the record, starting at 0
   * @param code the code of a {@link Refusal}, {@code outcome-differs} or {@code rules-unknown}
   */
  public record Fault(long index, String code, String sentence) {}

  /**
   * The totals of a record check.
   *
   * @param entries the number of entries that passed the check
   * @param refusals how many of those were refused by the rules, by refusal code
   */
  public record Summary(long entries, SortedMap<String, Long> refusals) {}

  /**
   * Verifies the next entry of the record. Returns the first verification failure found so far, if
   * any.
   */
  public Optional<Fault> checkNext(byte[] entry) {
    return checkEntry(entry, null);
  }

  /**
   * Checks the next entry and compares its outcome with the given leaf of the outcome log. Returns
   * the first fault found so far, if any.
   */
  public Optional<Fault> checkNext(byte[] entry, byte[] outcome) {
    return checkEntry(entry, outcome);
  }

  private Optional<Fault> checkEntry(byte[] entry, byte @Nullable [] claimedOutcome) {
    if (firstFault != null) {
      return Optional.of(firstFault);
    }
    long index = state.appliedEntryCount();
    Parsed parsed = Statements.parse(entry);
    boolean hasValidBasis =
        !(parsed instanceof Statement statement)
            || Entry.isBasisValid(statement, index, rootHashAtSize);
    boolean areReferencesRecorded =
        !(parsed instanceof Statement referring)
            || Entry.referencedStatementIds(referring).stream().allMatch(recordedIds::contains);
    boolean isRecorded = parsed instanceof Statement current && !recordedIds.add(current.id());
    Outcome outcome;
    try {
      outcome =
          state.apply(
              new Entry(
                  index, entry, hasValidBasis, areReferencesRecorded, isRecorded, Optional.empty()),
              parsed);
    } catch (UnsupportedRulesException e) {
      firstFault = new Fault(index, "rules-unknown", String.valueOf(e.getMessage()));
      return Optional.of(firstFault);
    }
    lastOutcome = outcome;
    if (outcome.verdict() == Verdict.VOID) {
      firstFault =
          new Fault(index, outcome.code(), "Entry " + index + " is void: " + outcome.sentence());
    } else if (claimedOutcome != null && !Arrays.equals(claimedOutcome, outcome.bytes())) {
      firstFault =
          new Fault(
              index,
              "outcome-differs",
              "Entry %d has the outcome “%s”, but the outcome log records a different one."
                  .formatted(index, outcome.code()));
    } else if (outcome.verdict() != Verdict.ACCEPTED) {
      refusalCountsByCode.merge(outcome.code(), 1L, Long::sum);
    }
    return Optional.ofNullable(firstFault);
  }

  /**
   * Returns the leaf of the outcome log for the last entry checked.
   *
   * @throws IllegalStateException if no entry has been checked
   */
  public byte[] lastOutcomeLeaf() {
    if (lastOutcome == null) {
      throw new IllegalStateException("no entry has been checked yet");
    }
    return lastOutcome.bytes();
  }

  /** Returns the totals for the entries checked so far. */
  public Summary summary() {
    return new Summary(
        firstFault == null ? state.appliedEntryCount() : firstFault.index(),
        new TreeMap<>(refusalCountsByCode));
  }

  /** Returns the state after the checked entries. The caller must not modify it. */
  public LineState state() {
    return state;
  }
}
