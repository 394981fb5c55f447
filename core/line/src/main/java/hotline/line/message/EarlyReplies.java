package hotline.line.message;

import hotline.line.agreement.Agreement;
import hotline.line.body.Kind;
import hotline.line.rule.HeapBytes;
import hotline.line.rule.RecentStatements;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/**
 * Holds replies to urgent messages that are not yet in the record, or that have been evicted from
 * memory.
 *
 * <p>The newest replies are retained for each party, mode and kind of reply. Each kind has its own
 * limit because a node automatically sends a DELIVERED receipt for every message, and a flood of
 * such receipts must not evict an officer's acknowledgement (ACCEPTED).
 */
final class EarlyReplies {
  private record ModeAndKind(Mode mode, Kind kind) {
    private static ModeAndKind of(EarlyReply reply) {
      return new ModeAndKind(reply.mode(), reply.reply().kind());
    }
  }

  /**
   * The maximum number of replies to unrecorded messages that are retained for each party, mode and
   * kind of reply. Rules version 1 applies this limit to all replies of a party together.
   */
  static final int REPLIES_PER_PARTY_MODE_AND_KIND_MAX = 1_000;

  /**
   * The maximum memory, in bytes, for replies to unrecorded messages. It applies to each party,
   * mode and kind of reply.
   */
  private static final long BYTES_PER_PARTY_MODE_AND_KIND_MAX = 384 << 10;

  private final Agreement agreement;
  private final Map<ModeAndKind, RecentStatements<StatementId>> recentRepliesByModeAndKind =
      new HashMap<>();
  private final Map<StatementId, EarlyReply> replies = new HashMap<>();

  /** The replies to each message, keyed by their own statement id, in the order of the record. */
  private final Map<StatementId, SequencedMap<StatementId, EarlyReply>> repliesByMessage =
      new HashMap<>();

  EarlyReplies(Agreement agreement) {
    this.agreement = agreement;
  }

  /**
   * Returns whether the party has sent as many replies to unrecorded messages as rules version 1
   * allows.
   */
  boolean isReplyQuotaExhausted(String party) {
    return recentRepliesByModeAndKind.values().stream()
            .mapToInt(each -> each.countRetainedBy(party))
            .sum()
        >= REPLIES_PER_PARTY_MODE_AND_KIND_MAX;
  }

  void add(EarlyReply reply) {
    replies.put(reply.statement(), reply);
    repliesByMessage
        .computeIfAbsent(reply.reply().message(), _ -> new LinkedHashMap<>())
        .put(reply.statement(), reply);
    recentRepliesByModeAndKind
        .computeIfAbsent(
            ModeAndKind.of(reply),
            _ ->
                new RecentStatements<>(
                    agreement,
                    REPLIES_PER_PARTY_MODE_AND_KIND_MAX,
                    BYTES_PER_PARTY_MODE_AND_KIND_MAX))
        .addAndEvictOldest(
            reply.party(), reply.statement(), HeapBytes.ofStatement(reply.reply().content()))
        .forEach(this::evictReply);
  }

  private void evictReply(StatementId statement) {
    EarlyReply reply = replies.remove(statement);
    if (reply != null) {
      repliesByMessage.computeIfPresent(
          reply.reply().message(),
          (_, each) -> {
            each.remove(statement);
            return each.isEmpty() ? null : each;
          });
    }
  }

  /**
   * Returns the replies that were recorded before the given message, sorted by party and then in
   * the order of the record.
   */
  List<EarlyReply> repliesTo(StatementId message) {
    SequencedMap<StatementId, EarlyReply> messageReplies = repliesByMessage.get(message);
    return messageReplies == null
        ? List.of()
        : messageReplies.values().stream().sorted(Comparator.comparing(EarlyReply::party)).toList();
  }

  /** Removes the held replies to a message, after the message itself has been recorded. */
  void removeRepliesTo(StatementId message) {
    for (EarlyReply each : repliesTo(message)) {
      Objects.requireNonNull(recentRepliesByModeAndKind.get(ModeAndKind.of(each)))
          .remove(each.party(), each.statement());
      evictReply(each.statement());
    }
  }
}
