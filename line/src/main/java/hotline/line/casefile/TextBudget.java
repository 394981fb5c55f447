package hotline.line.casefile;

import hotline.line.base.Correction;
import hotline.line.rule.CaseRefusals;
import hotline.line.rule.HeapBytes;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Ruling;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Limits the memory of each party's texts in incidents, cases and answers to breaches. */
public final class TextBudget {
  /** The text budget of one party, in bytes. */
  public static final long BYTES_MAX = 8 << 20;

  /** An extra budget for statements that sign or end something. */
  private static final long RESERVE = 512 << 10;

  /** A statement up to this size that signs or ends something is never refused. */
  private static final int BRIEF = HeapBytes.STATEMENT + 400;

  private final Map<String, Long> used = new TreeMap<>();

  /**
   * The index of the last entry charged. It prevents a double charge when one entry both signs and
   * ends a motion.
   */
  private long counted = -1;

  /** Refuses a new text beyond the budget. */
  public Optional<Ruling.Refused> full(OrderedStatement ordered) {
    return full(ordered, 0, BYTES_MAX);
  }

  /**
   * Refuses a long statement that signs or ends an item if it exceeds both the budget and the
   * reserve.
   */
  public Optional<Ruling.Refused> fullForReply(OrderedStatement ordered) {
    return full(ordered, BRIEF, BYTES_MAX + RESERVE);
  }

  /**
   * Refuses a statement larger than {@code always} that takes its party over {@code most} bytes.
   */
  private Optional<Ruling.Refused> full(OrderedStatement ordered, long always, long most) {
    if (!ordered.rules().has(Correction.MEMORY)) {
      return Optional.empty();
    }
    long bytes = Attribution.of(ordered).bytes();
    return bytes > always && used(ordered.party()) + bytes > most
        ? Optional.of(CaseRefusals.ROOM_FULL.refuse())
        : Optional.empty();
  }

  /** Returns the number of bytes that a party has used. */
  public long used(String party) {
    return used.getOrDefault(party, 0L);
  }

  /** Charges a statement to its party, once. */
  public void add(Attribution said) {
    if (said.index() > counted) {
      counted = said.index();
      add(said.party(), said.bytes());
    }
  }

  /** Charges further bytes to a party. */
  public void add(String party, long bytes) {
    used.merge(party, bytes, Long::sum);
  }

  /** Refunds the bytes of a statement that has been evicted from memory. */
  public void remove(Attribution said) {
    used.merge(said.party(), -said.bytes(), Long::sum);
  }
}
