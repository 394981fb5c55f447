package hotline.line.message;

import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Read-only view of the messages. */
public interface Messages {
  /** Returns a message, or empty if it is not in the record or has been evicted from memory. */
  Optional<LineMessage> message(StatementId id);

  /** Returns the messages that are still held in memory, in record order. */
  List<LineMessage> retainedMessages();

  /**
   * Returns the STOP and DISTRESS messages that were evicted from {@link #retainedMessages} and may
   * still be in effect.
   */
  EvictedStops evictedStops();

  /** Returns the proposals of arrangements, whose states do not depend on the retained messages. */
  ArrangementLog arrangements();

  /** Returns the latest messages, newest first. */
  List<LineMessage> latestMessages(int limit);

  /**
   * Returns the translations of a message, oldest first, limited to each party's latest {@value
   * #TRANSLATIONS_PER_PARTY_MAX}.
   */
  List<LineMessage> translationsOf(StatementId originalId);

  /**
   * The maximum number of translations of one message by one party that are held in memory. Older
   * translations remain in the record.
   */
  int TRANSLATIONS_PER_PARTY_MAX = 8;

  /** Returns the latest line check that a party answered, in any mode. */
  default Optional<AnsweredLineCheck> latestAnsweredLineCheck(String party) {
    return Arrays.stream(Mode.values())
        .flatMap(mode -> latestAnsweredLineCheck(party, mode).stream())
        .max(Comparator.comparingLong(AnsweredLineCheck::timeUs));
  }

  /**
   * Returns the latest line check in the given mode (live, exercise or test) that a party has
   * answered. Answers in a different mode are ignored.
   */
  Optional<AnsweredLineCheck> latestAnsweredLineCheck(String party, Mode mode);

  /** The id of a LINE-CHECK message that a party answered, and the time of the answer. */
  record AnsweredLineCheck(StatementId check, long timeUs) {}
}
