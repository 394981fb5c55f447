package hotline.line.casefile;

import hotline.line.base.Correction;
import hotline.line.rule.CaseRefusals;
import hotline.line.rule.HeapBytes;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Ruling;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Limits the memory that each party's statements may occupy in incidents, cases and replies to
 * breach claims.
 */
public final class TextBudget {
  /**
   * The maximum memory, in bytes, that one party's statements in incidents and cases may occupy.
   */
  public static final long BYTES_PER_PARTY_MAX = 8 << 20;

  /**
   * The additional bytes that a party may use for replies, such as signatures, vetoes and
   * retractions, after its budget is exhausted.
   */
  private static final long REPLY_RESERVE_BYTES = 512 << 10;

  /**
   * The size, in bytes, up to which a reply such as a signature or a veto is accepted even if its
   * party's memory budget is exhausted.
   */
  private static final int BUDGET_EXEMPT_REPLY_BYTES_MAX = HeapBytes.STATEMENT_OVERHEAD_BYTES + 400;

  private final Map<String, Long> bytesUsedByParty = new TreeMap<>();

  /**
   * The record index of the statement that was most recently charged to a party's memory budget. A
   * statement with two effects, such as the final signature on a motion, is therefore charged only
   * once.
   */
  private long lastChargedEntryIndex = -1;

  /**
   * Returns a refusal if the statement would exceed its party's memory budget for incidents and
   * cases.
   */
  public Optional<Ruling.Refused> checkBudget(OrderedStatement ordered) {
    return checkBudget(ordered, 0, BYTES_PER_PARTY_MAX);
  }

  /**
   * Returns a refusal if a reply, such as a signature or a veto, would exceed its party's memory
   * budget and the additional reserve for replies. A short reply is never refused.
   */
  public Optional<Ruling.Refused> checkBudgetForReply(OrderedStatement ordered) {
    return checkBudget(
        ordered, BUDGET_EXEMPT_REPLY_BYTES_MAX, BYTES_PER_PARTY_MAX + REPLY_RESERVE_BYTES);
  }

  /**
   * Returns a refusal if the statement is larger than {@code exemptBytes} and would raise its
   * party's memory use above {@code maxBytes}.
   */
  private Optional<Ruling.Refused> checkBudget(
      OrderedStatement ordered, long exemptBytes, long maxBytes) {
    if (!ordered.rules().has(Correction.MEMORY)) {
      return Optional.empty();
    }
    long bytes = Attribution.of(ordered).bytes();
    return bytes > exemptBytes && bytesUsed(ordered.party()) + bytes > maxBytes
        ? Optional.of(CaseRefusals.ROOM_FULL.refuse())
        : Optional.empty();
  }

  /** Returns how many bytes of its memory budget a party has used. */
  public long bytesUsed(String party) {
    return bytesUsedByParty.getOrDefault(party, 0L);
  }

  /**
   * Adds a statement's size to its party's memory use, unless that statement has already been
   * counted.
   */
  public void chargeStatement(Attribution attribution) {
    if (attribution.index() > lastChargedEntryIndex) {
      lastChargedEntryIndex = attribution.index();
      charge(attribution.party(), attribution.bytes());
    }
  }

  /** Adds the given number of bytes to a party's memory use. */
  public void charge(String party, long bytes) {
    bytesUsedByParty.merge(party, bytes, Long::sum);
  }

  /**
   * Subtracts a statement's size from its party's memory use, after the statement has been evicted
   * from memory.
   */
  public void refundStatement(Attribution attribution) {
    bytesUsedByParty.merge(attribution.party(), -attribution.bytes(), Long::sum);
  }
}
