package hotline.record.statement;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Field;
import hotline.record.cbor.Fields;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tracks the sequence numbers that an urgent chain has used. They can arrive in any order and with
 * gaps, because each statement travels by two routes; an honest node leaves few gaps.
 *
 * <p>Used numbers are retained permanently, as runs of consecutive numbers. Statement IDs are
 * retained only for the latest {@value #RECENT_IDS_MAX}. When a chain has more than {@value
 * #SEQUENCE_RANGES_MAX} runs, the two lowest are merged, and the unrecorded numbers between them
 * can no longer be used. A new urgent statement is thus never refused for lack of space.
 *
 * <p>This class is not thread-safe.
 */
final class UrgentChain {
  static final int SEQUENCE_RANGES_MAX = 1_024;
  static final int RECENT_IDS_MAX = 1_024;

  /**
   * The used sequence numbers, as a map from the first number of each range to its last. Ranges
   * neither overlap nor touch.
   */
  private final NavigableMap<Long, Long> usedSequenceRanges = new TreeMap<>();

  private final NavigableMap<Long, StatementId> recentIdsBySequence = new TreeMap<>();

  /** The sequence numbers in {@link #recentIdsBySequence}, in the order in which they were used. */
  private final Deque<Long> recentSequenceOrder = new ArrayDeque<>();

  boolean isUsed(long sequence) {
    Map.Entry<Long, Long> run = usedSequenceRanges.floorEntry(sequence);
    return run != null && run.getValue() >= sequence;
  }

  /** Returns the ID of the statement that used the sequence number, if it is still retained. */
  Optional<StatementId> findStatementId(long sequence) {
    return Optional.ofNullable(recentIdsBySequence.get(sequence));
  }

  /** Returns the highest sequence number used. */
  long highestSequence() {
    return usedSequenceRanges.lastEntry().getValue();
  }

  void markUsed(long sequence, StatementId id) {
    Map.Entry<Long, Long> below = usedSequenceRanges.floorEntry(sequence);
    long first = below != null && below.getValue() == sequence - 1 ? below.getKey() : sequence;
    Long above = usedSequenceRanges.remove(sequence + 1);
    usedSequenceRanges.put(first, above == null ? sequence : above);
    if (usedSequenceRanges.size() > SEQUENCE_RANGES_MAX) {
      long lowest = usedSequenceRanges.pollFirstEntry().getKey();
      usedSequenceRanges.put(lowest, usedSequenceRanges.pollFirstEntry().getValue());
    }
    recentIdsBySequence.put(sequence, id);
    recentSequenceOrder.add(sequence);
    if (recentSequenceOrder.size() > RECENT_IDS_MAX) {
      recentIdsBySequence.remove(recentSequenceOrder.remove());
    }
  }

  CborArray toCbor() {
    return CborArray.of(
        CborArray.of(
            usedSequenceRanges.entrySet(),
            run -> CborArray.builder().add(run.getKey()).add(run.getValue()).build()),
        CborArray.of(
            recentSequenceOrder,
            sequence ->
                CborArray.builder()
                    .add(sequence)
                    .add(CborValue.of(findStatementId(sequence).orElseThrow().bytes()))
                    .build()));
  }

  static UrgentChain read(Fields fields) {
    UrgentChain chain = new UrgentChain();
    fields.list(0, 1, SEQUENCE_RANGES_MAX, chain::readSequenceRange);
    fields.list(1, 1, RECENT_IDS_MAX, chain::readRecentId);
    return chain;
  }

  private long readSequenceRange(Field field) {
    return field.tuple(
        2,
        fields -> {
          long first = fields.integer(0, 0, Header.SEQUENCE_MAX);
          long last = fields.integer(1, first, Header.SEQUENCE_MAX);
          field.require(
              usedSequenceRanges.isEmpty() || highestSequence() + 1 < first,
              "a range of numbers above the previous ranges");
          usedSequenceRanges.put(first, last);
          return last;
        });
  }

  private long readRecentId(Field field) {
    return field.tuple(
        2,
        fields -> {
          long sequence = fields.integer(0, 0, Header.SEQUENCE_MAX);
          StatementId id = StatementId.of(fields.bytes(1, StatementId.BYTES));
          field.require(
              isUsed(sequence) && recentIdsBySequence.put(sequence, id) == null,
              "a used sequence number that occurs only once");
          recentSequenceOrder.add(sequence);
          return sequence;
        });
  }
}
