package hotline.connectors.paging;

import hotline.connectors.spi.MessageCounts;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Simulates a node's alarms and one paging receiver, in steps of one second. */
final class PagerSimulation {
  record Attempt(int second, PagerMessage message, boolean accepted) {
    @Override
    public String toString() {
      return second + " " + message.type().externalName() + " " + message.queueKey();
    }
  }

  final PagingPolicy policy;
  final Path folder;
  final Map<String, PagedAlarm> soundingAlarms = new LinkedHashMap<>();
  final Map<String, AlarmOutcome> outcomesByAlarmId = new HashMap<>();
  final List<Attempt> deliveryAttempts = new ArrayList<>();
  Set<PagedKind> incompleteKinds = Set.of();
  Function<PagerMessage, @Nullable DeliveryFailure> receiverResponse = _ -> null;
  int elapsedSeconds;
  int droppedMessageCount;
  PagerQueue queue;
  PageSchedule schedule;

  PagerSimulation(PagingPolicy policy, Path folder) {
    this.policy = policy;
    this.folder = folder;
    queue = newQueue();
    schedule = new PageSchedule(policy, queue, nowNs(), () -> droppedMessageCount++);
  }

  private PagerQueue newQueue() {
    MessageCounts counts = new MessageCounts(folder.resolve("counts"), this::now, Runnable::run);
    return new PagerQueue(
        policy.endOfAlarmResendPeriod(),
        new DailyBudget(policy.dailyLimit(), "receiver:443", counts),
        nowNs(),
        () -> droppedMessageCount++);
  }

  /** Returns a monotonic time that overflows during the test, as {@code nanoTime} may. */
  long nowNs() {
    return Long.MAX_VALUE + (elapsedSeconds - 50) * 1_000_000_000L;
  }

  Instant now() {
    return SampleAlarms.START_TIME.plusSeconds(elapsedSeconds);
  }

  void restart() {
    List<PageSchedule.Unfinished> saved = schedule.pagedAlarmsNotReportedAsEnded();
    queue = newQueue();
    schedule = new PageSchedule(policy, queue, nowNs(), () -> droppedMessageCount++);
    schedule.restoreSavedAlarms(saved, nowNs(), now());
  }

  void raiseAlarm(String id, PagedKind kind, @Nullable String party) {
    Instant arrived =
        now().minusNanos(1_000_000 - soundingAlarms.size() - outcomesByAlarmId.size());
    soundingAlarms.put(id, SampleAlarms.alarm(id, kind, party, arrived));
  }

  void raiseKeepOut(String id, String party) {
    raiseAlarm(id + PagedAlarm.KEEP_OUT_FRAGMENT, PagedKind.STOP, party);
  }

  void acknowledgeAlarm(String id) {
    soundingAlarms.remove(id);
    outcomesByAlarmId.put(id, AlarmOutcome.acknowledged("Ann", now()));
  }

  void liftAlarm(String id) {
    soundingAlarms.remove(id);
    outcomesByAlarmId.put(id, new AlarmOutcome(AlarmOutcome.Cause.LIFTED, null, now()));
  }

  void runForSeconds(int seconds) {
    for (int end = elapsedSeconds + seconds; elapsedSeconds < end; elapsedSeconds++) {
      schedule.update(
          new AlarmSnapshot(
              List.copyOf(soundingAlarms.values()),
              incompleteKinds,
              alarm -> Optional.ofNullable(outcomesByAlarmId.get(alarm.source()))),
          nowNs(),
          now());
      schedule.queueDuePages(nowNs(), now());
      schedule.queueDueHeartbeat(nowNs(), now());
      for (var due = queue.takeDue(nowNs()); !due.isEmpty(); due = queue.takeDue(nowNs())) {
        for (PagerMessage message : due) {
          DeliveryFailure failure = receiverResponse.apply(message);
          deliveryAttempts.add(new Attempt(elapsedSeconds, message, failure == null));
          queue.complete(message, failure, nowNs());
        }
      }
    }
  }

  List<String> attemptLog() {
    return deliveryAttempts.stream().map(Attempt::toString).toList();
  }
}
