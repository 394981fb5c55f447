package hotline.line.statistics;

import hotline.line.body.Address;
import hotline.line.body.Kind;
import hotline.line.message.Delivery;
import hotline.line.message.LineMessage;
import hotline.record.statement.StatementId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Measures how long parties take to answer messages. Like the line's state, it tracks only each
 * party's latest {@value #TRACKED_MESSAGES_PER_PARTY_MAX} messages.
 */
final class AnswerStatistics {
  static final int TRACKED_MESSAGES_PER_PARTY_MAX = 10_000;

  private record Key(Week week, Kind kind, String party) implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparing(Key::week).thenComparing(Key::kind).thenComparing(Key::party);

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  private record KindAndParty(Kind kind, String party) {}

  private static final Comparator<KindAndParty> KIND_AND_PARTY_ORDER =
      Comparator.comparing(KindAndParty::kind).thenComparing(KindAndParty::party);

  /**
   * The number of messages of one kind that were addressed to one party in one week, and the times
   * that it took to answer them.
   */
  private static final class AnswerCounts {
    private long messageCount;
    private final DurationHistogram answerTimes = new DurationHistogram();

    private Report.Answers toReportRow(Kind kind, String party) {
      return new Report.Answers(
          kind,
          party,
          messageCount,
          answerTimes.sampleCount(),
          answerTimes.percentileMs(50),
          answerTimes.percentileMs(90));
    }
  }

  private record TrackedMessage(
      Kind kind, Week week, long signedAtUs, Set<String> answeringParties) {}

  private final Map<Key, AnswerCounts> countsByWeekKindAndParty = new TreeMap<>();
  private final Map<StatementId, TrackedMessage> messages = new HashMap<>();

  /**
   * For each sender, the ids of the recent messages whose answer times are measured, in record
   * order.
   */
  private final Map<String, Deque<StatementId>> messageIdsBySender = new TreeMap<>();

  void countRecordedMessage(LineMessage message, CountedWeeks countedWeeks) {
    TrackedMessage tracked =
        new TrackedMessage(
            message.kind(),
            countedWeeks.countedWeekOf(message.saidUs()),
            message.saidUs(),
            new HashSet<>(4));
    messages.put(message.id(), tracked);
    Deque<StatementId> senderMessages =
        messageIdsBySender.computeIfAbsent(message.party(), _ -> new ArrayDeque<>());
    senderMessages.add(message.id());
    if (senderMessages.size() > TRACKED_MESSAGES_PER_PARTY_MAX) {
      messages.remove(senderMessages.remove());
    }
    message.addressed().stream()
        .map(Address::party)
        .distinct()
        .forEach(party -> countsFor(tracked, party).messageCount++);
    message.deliveries().forEach(delivery -> countFinalAnswer(message.id(), delivery));
  }

  /**
   * Records how long a party took to give its final answer to a message. Each party's answer is
   * counted only once.
   */
  void countFinalAnswer(StatementId id, Delivery delivery) {
    TrackedMessage message = messages.get(id);
    Optional<Delivery.Answered> answer = delivery.finalAnswer();
    if (message != null && answer.isPresent() && message.answeringParties().add(delivery.party())) {
      countsFor(message, delivery.party())
          .answerTimes
          .add(answer.get().timeUs() - message.signedAtUs());
    }
  }

  /**
   * Returns whether answer times are being measured for the given message. That is so only for
   * recent messages in the line's own mode (live, exercise or test).
   */
  boolean isMessageTracked(StatementId id) {
    return messages.containsKey(id);
  }

  private AnswerCounts countsFor(TrackedMessage message, String party) {
    return countsByWeekKindAndParty.computeIfAbsent(
        new Key(message.week(), message.kind(), party), _ -> new AnswerCounts());
  }

  List<Report.WeeklyAnswers> reportByWeek(Week firstWeek, Week lastWeek) {
    List<Report.WeeklyAnswers> rows = new ArrayList<>();
    countsByWeekKindAndParty.forEach((key, count) -> {
      if (Statistics.isInReportRange(key.week(), firstWeek, lastWeek)) {
        rows.add(new Report.WeeklyAnswers(key.week(), count.toReportRow(key.kind(), key.party())));
      }
    });
    return rows;
  }

  List<Report.Answers> reportOverall(Week firstWeek, Week lastWeek) {
    Map<KindAndParty, AnswerCounts> sums = new TreeMap<>(KIND_AND_PARTY_ORDER);
    countsByWeekKindAndParty.forEach((key, count) -> {
      if (Statistics.isInReportRange(key.week(), firstWeek, lastWeek)) {
        AnswerCounts sum =
            sums.computeIfAbsent(
                new KindAndParty(key.kind(), key.party()), _ -> new AnswerCounts());
        sum.messageCount += count.messageCount;
        sum.answerTimes.add(count.answerTimes);
      }
    });
    return sums.entrySet().stream()
        .map(each -> each.getValue().toReportRow(each.getKey().kind(), each.getKey().party()))
        .toList();
  }
}
