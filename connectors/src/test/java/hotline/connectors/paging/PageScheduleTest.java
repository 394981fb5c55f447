package hotline.connectors.paging;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.connectors.paging.DeliveryFailure.Reason;
import hotline.connectors.paging.PagerMessage.EventType;
import hotline.testkit.Chance;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests what a receiver is sent and when, in simulated time. */
class PageScheduleTest {
  private static final PagingPolicy FIRST_STEP = policy(0, 30, null);

  private static PagingPolicy policy(int stopAfterS, int afterS, @Nullable Duration heartbeat) {
    return new PagingPolicy(
        EnumSet.allOf(PagedKind.class),
        Duration.ofSeconds(stopAfterS),
        Duration.ofSeconds(afterS),
        Duration.ofSeconds(120),
        heartbeat);
  }

  private static DeliveryFailure failure(Reason reason, int pauseS) {
    return new DeliveryFailure(reason, Sentence.verbatim("refused"), Duration.ofSeconds(pauseS));
  }

  private record Attempt(int second, PagerMessage message, boolean accepted) {
    @Override
    public String toString() {
      return second + " " + message.type().word() + " " + message.topic();
    }
  }

  /** A duty room and one receiver, which advance one second at a time. */
  private static final class Room {
    final PagingPolicy policy;
    final Map<String, PagedAlarm> sounding = new LinkedHashMap<>();
    final Map<String, AlarmOutcome> outcomes = new HashMap<>();
    final List<Attempt> attempts = new ArrayList<>();
    Set<PagedKind> incomplete = Set.of();
    Function<PagerMessage, @Nullable DeliveryFailure> receiver = _ -> null;
    int second;
    int dropped;
    PagerQueue queue;
    PageSchedule schedule;

    Room(PagingPolicy policy) {
      this.policy = policy;
      queue = new PagerQueue(nowNs(), () -> dropped++);
      schedule = new PageSchedule(policy, queue, nowNs(), () -> dropped++);
    }

    /** Returns a monotonic time that overflows during the test, as {@code nanoTime} may. */
    long nowNs() {
      return Long.MAX_VALUE + (second - 50) * 1_000_000_000L;
    }

    Instant now() {
      return SampleAlarms.START.plusSeconds(second);
    }

    void restart() {
      List<PageSchedule.Unfinished> saved = schedule.unfinished();
      queue = new PagerQueue(nowNs(), () -> dropped++);
      schedule = new PageSchedule(policy, queue, nowNs(), () -> dropped++);
      schedule.resume(saved, nowNs(), now());
    }

    void raise(String id, PagedKind kind, String party) {
      Instant arrived = now().minusNanos(1_000_000 - sounding.size() - outcomes.size());
      sounding.put(id, SampleAlarms.alarm(id, kind, party, arrived));
    }

    void acknowledge(String id) {
      sounding.remove(id);
      outcomes.put(id, AlarmOutcome.acknowledged("Ann", now()));
    }

    void lift(String id) {
      sounding.remove(id);
      outcomes.put(id, new AlarmOutcome(AlarmOutcome.Cause.LIFTED, null, now()));
    }

    void run(int seconds) {
      for (int end = second + seconds; second < end; second++) {
        schedule.update(
            new AlarmSnapshot(
                List.copyOf(sounding.values()),
                incomplete,
                alarm -> Optional.ofNullable(outcomes.get(alarm.source()))),
            nowNs(),
            now());
        schedule.queueDuePages(nowNs(), now());
        schedule.queueDueHeartbeat(nowNs(), now());
        for (var due = queue.takeDue(nowNs()); !due.isEmpty(); due = queue.takeDue(nowNs())) {
          for (PagerMessage message : due) {
            DeliveryFailure failure = receiver.apply(message);
            attempts.add(new Attempt(second, message, failure == null));
            queue.complete(message, failure, nowNs());
          }
        }
      }
    }

    List<String> log() {
      return attempts.stream().map(Attempt::toString).toList();
    }
  }

  @Test
  void stopIsPagedAtOnceAndRepeatedUntilItsAcknowledgementIsReported() {
    Room room = new Room(FIRST_STEP);
    room.raise("s", PagedKind.STOP, "south");
    room.run(250);
    room.acknowledge("s");
    room.run(300);
    assertThat(room.log())
        .containsExactly(
            "0 alarm.raised s",
            "120 alarm.repeated s",
            "240 alarm.repeated s",
            "250 alarm.acknowledged s");
    assertThat(room.attempts.getLast().message().outcome())
        .isEqualTo(AlarmOutcome.acknowledged("Ann", SampleAlarms.START.plusSeconds(250)));
  }

  @Test
  void alarmThatIsAcknowledgedWithinItsDelayIsNeverMentioned() {
    Room room = new Room(policy(60, 30, null));
    room.raise("s", PagedKind.STOP, "south");
    room.raise("w", PagedKind.WARNING, "south");
    room.run(59);
    room.acknowledge("s");
    room.run(10);
    assertThat(room.log()).containsExactly("30 alarm.raised w");
    assertThat(room.dropped).isZero();
  }

  @Test
  void failedPageIsRetriedUnchangedAndDroppedOnceAcknowledged() {
    Room room = new Room(FIRST_STEP);
    room.receiver = _ -> failure(Reason.UNREACHABLE, 0);
    room.raise("s", PagedKind.STOP, "south");
    room.run(25);
    assertThat(room.attempts).extracting(Attempt::second).containsExactly(0, 1, 3, 7, 15, 23);
    assertThat(room.attempts.stream().map(Attempt::message).distinct()).hasSize(1);
    room.attempts.clear();
    room.acknowledge("s");
    room.receiver = _ -> null;
    room.run(200);
    assertThat(room.log()).containsExactly("25 alarm.acknowledged s");
    assertThat(room.dropped).isOne();
  }

  @Test
  void pauseThatTheReceiverAsksForDelaysEverythingButANewStop() {
    Room room = new Room(policy(0, 0, null));
    room.receiver = _ -> room.second == 0 ? failure(Reason.NOT_ACCEPTED, 20) : null;
    room.raise("w", PagedKind.WARNING, "south");
    room.run(5);
    room.raise("s", PagedKind.STOP, "south");
    room.run(30);
    assertThat(room.log())
        .containsExactly("0 alarm.raised w", "5 alarm.raised s", "20 alarm.raised w");
  }

  @Test
  void pageIsRepeatedAlthoughOneRecipientIsAlwaysRefused() {
    Room room = new Room(FIRST_STEP);
    Set<String> sentToOthers = new HashSet<>();
    room.receiver =
        message ->
            failure(
                sentToOthers.add(message.id()) ? Reason.PARTLY_ACCEPTED : Reason.NOT_ACCEPTED, 0);
    room.raise("s", PagedKind.STOP, "south");
    room.run(250);
    assertThat(sentToOthers).hasSize(3);
    assertThat(room.log())
        .contains("1 alarm.raised s", "120 alarm.repeated s", "240 alarm.repeated s");
  }

  @Test
  void goneReceiverIsNotRetriedBeforeTheRepetition() {
    Room room = new Room(FIRST_STEP);
    room.receiver = _ -> failure(Reason.GONE, 0);
    room.raise("s", PagedKind.STOP, "south");
    room.run(130);
    assertThat(room.log()).containsExactly("0 alarm.raised s", "120 alarm.repeated s");
  }

  @Test
  void stopDoesNotWaitForOtherMessagesInFlight() {
    PagerQueue queue = new PagerQueue(0, () -> {});
    for (int i = 0; i < 20; i++) {
      PagedAlarm warning = SampleAlarms.alarm("w" + i, PagedKind.WARNING, "p", SampleAlarms.START);
      queue.add(PagerMessage.of(EventType.ALARM_RAISED, SampleAlarms.START, warning), 0);
    }
    assertThat(queue.takeDue(0)).hasSize(4);
    PagedAlarm stop = SampleAlarms.alarm("s", PagedKind.STOP, "p", SampleAlarms.START);
    queue.add(PagerMessage.of(EventType.ALARM_RAISED, SampleAlarms.START, stop), 0);
    assertThat(queue.takeDue(0)).extracting(PagerMessage::topic).containsExactly("s");
    // The report must not overtake the page that is still in flight.
    queue.add(PagerMessage.reportOf(stop, AlarmOutcome.OVER, SampleAlarms.START), 0);
    assertThat(queue.takeDue(0)).isEmpty();
  }

  @Test
  void reportsAreBoundedInNumberAndAge() {
    Room room = new Room(FIRST_STEP);
    room.receiver = message -> message.isPage() ? null : failure(Reason.UNREACHABLE, 0);
    for (int i = 0; i < 130; i++) {
      room.raise("s" + i, PagedKind.STOP, "south");
      room.run(1);
      room.acknowledge("s" + i);
      room.run(1);
    }
    assertThat(room.queue.reports()).hasSize(PagerQueue.REPORTS_MAX);
    room.run(3_700);
    assertThat(room.queue.reports()).isEmpty();
    assertThat(room.dropped).isEqualTo(130);
  }

  @Test
  void floodIsCollapsedAndItsLastPageNamesTheNewestStop() {
    Room room = new Room(FIRST_STEP);
    for (int i = 0; i < 60; i++) {
      for (int j = 0; j < (i < 2 ? 1 : 10); j++) {
        room.raise("s" + i + "-" + j, PagedKind.STOP, "south");
      }
      room.run(1);
    }
    room.raise("east", PagedKind.STOP, "east");
    room.run(30);
    assertThat(room.log()).hasSize(10).contains("1 alarm.raised s1-0", "60 alarm.raised east");
    PagedAlarm last = Objects.requireNonNull(room.attempts.getLast().message().alarm());
    assertThat(last.id()).isEqualTo("flood-stop-south");
    assertThat(last.source()).isEqualTo("s59-9");
    assertThat(last.count()).isEqualTo(582);
  }

  @Test
  void stopsThatAreLiftedAtOnceAreRateLimitedAndTheOneThatRemainsIsPaged() {
    Room room = new Room(FIRST_STEP);
    for (int i = 0; i < 100; i++) {
      room.raise("s" + i, PagedKind.STOP, "south");
      room.run(1);
      room.lift("s" + i);
    }
    room.raise("last", PagedKind.STOP, "south");
    room.run(30);
    List<String> pages = room.log().stream().filter(each -> each.contains("raised")).toList();
    assertThat(pages).hasSize(14).endsWith("120 alarm.raised last");
    assertThat(room.dropped).isEqualTo(87);
  }

  @Test
  void restartRepeatsPagesReportsEndsAndDoesNotPostponeEscalation() {
    Room room = new Room(FIRST_STEP);
    room.raise("open", PagedKind.STOP, "south");
    room.raise("handled", PagedKind.DISTRESS, "south");
    room.raise("w", PagedKind.WARNING, "south");
    room.run(20);
    room.attempts.clear();
    room.acknowledge("handled");
    room.restart();
    room.run(20);
    assertThat(room.log())
        .containsExactly(
            "20 alarm.raised open", "20 alarm.acknowledged handled", "30 alarm.raised w");
  }

  @Test
  void alarmThatCannotBeReadIsNotReportedAsOver() {
    Room room = new Room(policy(0, 0, null));
    room.raise("t", PagedKind.TRAFFIC, "south");
    room.run(1);
    room.sounding.clear();
    room.incomplete = Set.of(PagedKind.TRAFFIC);
    room.run(500);
    room.incomplete = Set.of();
    room.run(10);
    assertThat(room.log()).containsExactly("0 alarm.raised t", "503 alarm.ended t");
  }

  @Test
  void missedHeartbeatsDoNotAccumulate() {
    Room room = new Room(policy(0, 0, Duration.ofSeconds(60)));
    room.receiver = _ -> room.second < 300 ? failure(Reason.UNREACHABLE, 0) : null;
    room.run(400);
    assertThat(room.attempts.stream().filter(Attempt::accepted).map(Attempt::toString))
        .containsExactly("300 heartbeat heartbeat", "360 heartbeat heartbeat");
  }

  /** Checks what a receiver believes against the room, after random alarms, faults and restarts. */
  @Test
  void receiverEventuallyKnowsTheNewestAlarmOfEachGroupAndEveryEnd() {
    for (long seed : Chance.seeds().limit(60).toArray()) {
      Chance chance = Chance.of(seed);
      Room room = new Room(FIRST_STEP);
      room.receiver = _ -> chance.oneIn(3) ? failure(Reason.NOT_ACCEPTED, 0) : null;
      for (int step = 0; step < 150; step++) {
        takeRandomStep(room, chance, "a" + step);
      }
      room.receiver = _ -> null;
      room.run(170);
      Map<String, PagedAlarm> newestByGroup = new HashMap<>();
      room.sounding.values().forEach(each -> newestByGroup.put(each.floodId(), each));
      assertThat(believedSounding(room).values().stream().map(PagedAlarm::source))
          .as("seed %d", seed)
          .containsAll(newestByGroup.values().stream().map(PagedAlarm::id).toList());
      List.copyOf(room.sounding.keySet()).forEach(room::acknowledge);
      room.run(10);
      assertThat(believedSounding(room)).as("seed %d", seed).isEmpty();
      assertThat(room.schedule.unfinished()).as("seed %d", seed).isEmpty();
    }
  }

  private static void takeRandomStep(Room room, Chance chance, String newId) {
    List<String> ids = List.copyOf(room.sounding.keySet());
    if (ids.isEmpty() || chance.oneIn(2)) {
      room.raise(
          newId,
          chance.pick(List.of(PagedKind.STOP, PagedKind.WARNING)),
          chance.pick(List.of("south", "east")));
    } else if (chance.oneIn(15)) {
      room.restart();
    } else if (chance.oneIn(3)) {
      room.acknowledge(chance.pick(ids));
    } else {
      room.lift(chance.pick(ids));
    }
    room.run((int) chance.between(0, 3));
  }

  private static Map<String, PagedAlarm> believedSounding(Room room) {
    Map<String, PagedAlarm> believed = new HashMap<>();
    for (Attempt attempt : room.attempts) {
      PagerMessage message = attempt.message();
      if (attempt.accepted() && message.isPage()) {
        believed.put(message.topic(), Objects.requireNonNull(message.alarm()));
      } else if (attempt.accepted()) {
        believed.remove(message.topic());
      }
    }
    return believed;
  }
}
