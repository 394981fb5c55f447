package hotline.connectors.paging;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.connectors.paging.DeliveryFailure.Reason;
import hotline.connectors.paging.PagerMessage.EventType;
import hotline.connectors.paging.PagerSimulation.Attempt;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which messages a paging receiver is sent and when, in simulated time. */
class PageScheduleTest {
  private static final PagingPolicy DEFAULT_POLICY = policy(0, 30, null);

  @TempDir Path folder;

  private static PagingPolicy policy(int stopAfterS, int afterS, @Nullable Duration heartbeat) {
    return new PagingPolicy(
        EnumSet.allOf(PagedKind.class),
        Duration.ofSeconds(stopAfterS),
        Duration.ofSeconds(afterS),
        Duration.ofSeconds(120),
        heartbeat,
        false,
        0);
  }

  private PagerSimulation simulate(PagingPolicy policy) {
    return new PagerSimulation(policy, folder);
  }

  private static DeliveryFailure deliveryFailure(Reason reason, int pauseS) {
    return new DeliveryFailure(reason, Sentence.verbatim("refused"), Duration.ofSeconds(pauseS));
  }

  @Test
  void stopIsPagedAtOnceAndRepeatedUntilItsAcknowledgementIsReported() {
    PagerSimulation simulation = simulate(DEFAULT_POLICY);
    simulation.raiseAlarm("s", PagedKind.STOP, "south");
    simulation.runForSeconds(250);
    simulation.acknowledgeAlarm("s");
    simulation.runForSeconds(300);
    assertThat(simulation.attemptLog())
        .containsExactly(
            "0 alarm.raised s",
            "120 alarm.repeated s",
            "240 alarm.repeated s",
            "250 alarm.acknowledged s");
    assertThat(simulation.deliveryAttempts.getLast().message().outcome())
        .isEqualTo(AlarmOutcome.acknowledged("Ann", SampleAlarms.START_TIME.plusSeconds(250)));
  }

  @Test
  void floodOfKeepOutsDoesNotAbsorbAPlainStop() {
    PagerSimulation simulation = simulate(DEFAULT_POLICY);
    for (int i = 0; i < 10; i++) {
      simulation.raiseKeepOut("k" + i, "south");
    }
    simulation.raiseAlarm("s", PagedKind.STOP, "south");
    simulation.runForSeconds(5);

    assertThat(simulation.attemptLog())
        .hasSize(2)
        .contains("0 alarm.raised s")
        .anyMatch(each -> each.contains("flood-keep-out-south"));
  }

  @Test
  void alarmAcknowledgedWithinThePagingDelayIsNeverPaged() {
    PagerSimulation simulation = simulate(policy(60, 30, null));
    simulation.raiseAlarm("s", PagedKind.STOP, "south");
    simulation.raiseAlarm("w", PagedKind.WARNING, "south");
    simulation.runForSeconds(59);
    simulation.acknowledgeAlarm("s");
    simulation.runForSeconds(10);
    assertThat(simulation.attemptLog()).containsExactly("30 alarm.raised w");
    assertThat(simulation.droppedMessageCount).isZero();
  }

  @Test
  void failedPageIsRetriedUnchangedAndDroppedOnceAcknowledged() {
    PagerSimulation simulation = simulate(DEFAULT_POLICY);
    simulation.receiverResponse = _ -> deliveryFailure(Reason.UNREACHABLE, 0);
    simulation.raiseAlarm("s", PagedKind.STOP, "south");
    simulation.runForSeconds(25);
    assertThat(simulation.deliveryAttempts)
        .extracting(Attempt::second)
        .containsExactly(0, 1, 3, 7, 15, 23);
    assertThat(simulation.deliveryAttempts.stream().map(Attempt::message).distinct()).hasSize(1);
    simulation.deliveryAttempts.clear();
    simulation.acknowledgeAlarm("s");
    simulation.receiverResponse = _ -> null;
    simulation.runForSeconds(200);
    assertThat(simulation.attemptLog()).containsExactly("25 alarm.acknowledged s");
    assertThat(simulation.droppedMessageCount).isOne();
  }

  @Test
  void retryAfterFromReceiverDelaysAllMessagesExceptANewStop() {
    PagerSimulation simulation = simulate(policy(0, 0, null));
    simulation.receiverResponse =
        _ -> simulation.elapsedSeconds == 0 ? deliveryFailure(Reason.NOT_ACCEPTED, 20) : null;
    simulation.raiseAlarm("w", PagedKind.WARNING, "south");
    simulation.runForSeconds(5);
    simulation.raiseAlarm("s", PagedKind.STOP, "south");
    simulation.runForSeconds(30);
    assertThat(simulation.attemptLog())
        .containsExactly("0 alarm.raised w", "5 alarm.raised s", "20 alarm.raised w");
  }

  @Test
  void pageIsRepeatedAlthoughOneRecipientIsAlwaysRefused() {
    PagerSimulation simulation = simulate(DEFAULT_POLICY);
    Set<String> sentToOthers = new HashSet<>();
    simulation.receiverResponse =
        message ->
            deliveryFailure(
                sentToOthers.add(message.id()) ? Reason.PARTLY_ACCEPTED : Reason.NOT_ACCEPTED, 0);
    simulation.raiseAlarm("s", PagedKind.STOP, "south");
    simulation.runForSeconds(250);
    assertThat(sentToOthers).hasSize(3);
    assertThat(simulation.attemptLog())
        .contains("1 alarm.raised s", "120 alarm.repeated s", "240 alarm.repeated s");
  }

  @Test
  void pageRefusedWithHttp410IsNotRetriedUntilTheRepeatInterval() {
    PagerSimulation simulation = simulate(DEFAULT_POLICY);
    simulation.receiverResponse = _ -> deliveryFailure(Reason.GONE, 0);
    simulation.raiseAlarm("s", PagedKind.STOP, "south");
    simulation.runForSeconds(130);
    assertThat(simulation.attemptLog()).containsExactly("0 alarm.raised s", "120 alarm.repeated s");
  }

  @Test
  void stopDoesNotWaitForOtherMessagesInFlight() {
    PagerSimulation simulation = simulate(DEFAULT_POLICY);
    PagerQueue queue = simulation.queue;
    long nowNs = simulation.nowNs();
    for (int i = 0; i < 20; i++) {
      PagedAlarm warning =
          SampleAlarms.alarm("w" + i, PagedKind.WARNING, "p", SampleAlarms.START_TIME);
      queue.add(PagerMessage.of(EventType.ALARM_RAISED, SampleAlarms.START_TIME, warning), nowNs);
    }
    assertThat(queue.takeDue(nowNs)).hasSize(4);
    PagedAlarm stop = SampleAlarms.alarm("s", PagedKind.STOP, "p", SampleAlarms.START_TIME);
    queue.add(PagerMessage.of(EventType.ALARM_RAISED, SampleAlarms.START_TIME, stop), nowNs);
    assertThat(queue.takeDue(nowNs)).extracting(PagerMessage::queueKey).containsExactly("s");
    // The report that the alarm has ended must not be sent while the alarm's page is still in
    // flight.
    queue.add(
        PagerMessage.forEndOfAlarm(
            stop, AlarmOutcome.ENDED_FOR_OTHER_REASON, SampleAlarms.START_TIME),
        nowNs);
    assertThat(queue.takeDue(nowNs)).isEmpty();
  }

  @GateTest
  @Test
  void queuedEndOfAlarmMessagesAreLimitedInNumberAndAge() {
    PagerSimulation simulation = simulate(DEFAULT_POLICY);
    simulation.receiverResponse =
        message -> message.isPage() ? null : deliveryFailure(Reason.UNREACHABLE, 0);
    for (int i = 0; i < 130; i++) {
      simulation.raiseAlarm("s" + i, PagedKind.STOP, "south");
      simulation.runForSeconds(1);
      simulation.acknowledgeAlarm("s" + i);
      simulation.runForSeconds(1);
    }
    assertThat(simulation.queue.endOfAlarmMessages()).hasSize(PagerQueue.END_OF_ALARM_MESSAGES_MAX);
    simulation.runForSeconds(3_700);
    assertThat(simulation.queue.endOfAlarmMessages()).isEmpty();
    assertThat(simulation.droppedMessageCount).isEqualTo(130);
  }

  @Test
  void manyStopsArePagedAsOneSummaryThatNamesTheNewest() {
    PagerSimulation simulation = simulate(DEFAULT_POLICY);
    for (int i = 0; i < 60; i++) {
      for (int j = 0; j < (i < 2 ? 1 : 10); j++) {
        simulation.raiseAlarm("s" + i + "-" + j, PagedKind.STOP, "south");
      }
      simulation.runForSeconds(1);
    }
    simulation.raiseAlarm("east", PagedKind.STOP, "east");
    simulation.runForSeconds(30);
    assertThat(simulation.attemptLog())
        .hasSize(10)
        .contains("1 alarm.raised s1-0", "60 alarm.raised east");
    PagedAlarm last =
        Objects.requireNonNull(simulation.deliveryAttempts.getLast().message().alarm());
    assertThat(last.id()).isEqualTo("flood-stop-south");
    assertThat(last.source()).isEqualTo("s59-9");
    assertThat(last.count()).isEqualTo(582);
  }

  @Test
  void quicklyLiftedStopsAreRateLimitedButALastingStopIsStillPaged() {
    PagerSimulation simulation = simulate(DEFAULT_POLICY);
    for (int i = 0; i < 100; i++) {
      simulation.raiseAlarm("s" + i, PagedKind.STOP, "south");
      simulation.runForSeconds(1);
      simulation.liftAlarm("s" + i);
    }
    simulation.raiseAlarm("last", PagedKind.STOP, "south");
    simulation.runForSeconds(30);
    List<String> pages =
        simulation.attemptLog().stream().filter(each -> each.contains("raised")).toList();
    assertThat(pages).hasSize(14).endsWith("120 alarm.raised last");
    assertThat(simulation.droppedMessageCount).isEqualTo(87);
  }

  @Test
  void restartRepagesOpenAlarmsReportsEndedOnesAndPreservesPagingDelays() {
    PagerSimulation simulation = simulate(DEFAULT_POLICY);
    simulation.raiseAlarm("open", PagedKind.STOP, "south");
    simulation.raiseAlarm("handled", PagedKind.DISTRESS, "south");
    simulation.raiseAlarm("w", PagedKind.WARNING, "south");
    simulation.runForSeconds(20);
    simulation.deliveryAttempts.clear();
    simulation.acknowledgeAlarm("handled");
    simulation.restart();
    simulation.runForSeconds(20);
    assertThat(simulation.attemptLog())
        .containsExactly(
            "20 alarm.raised open", "20 alarm.acknowledged handled", "30 alarm.raised w");
  }

  @Test
  void alarmThatCannotBeReadIsNotReportedAsOver() {
    PagerSimulation simulation = simulate(policy(0, 0, null));
    simulation.raiseAlarm("t", PagedKind.TRAFFIC, "south");
    simulation.runForSeconds(1);
    simulation.soundingAlarms.clear();
    simulation.incompleteKinds = Set.of(PagedKind.TRAFFIC);
    simulation.runForSeconds(500);
    simulation.incompleteKinds = Set.of();
    simulation.runForSeconds(10);
    assertThat(simulation.attemptLog()).containsExactly("0 alarm.raised t", "503 alarm.ended t");
  }

  @Test
  void missedHeartbeatsDoNotAccumulate() {
    PagerSimulation simulation = simulate(policy(0, 0, Duration.ofSeconds(60)));
    simulation.receiverResponse =
        _ -> simulation.elapsedSeconds < 300 ? deliveryFailure(Reason.UNREACHABLE, 0) : null;
    simulation.runForSeconds(400);
    assertThat(
            simulation.deliveryAttempts.stream().filter(Attempt::accepted).map(Attempt::toString))
        .containsExactly("300 heartbeat heartbeat", "360 heartbeat heartbeat");
  }

  /**
   * Checks that the messages that the receiver has accepted match the alarms that are sounding,
   * after random alarms, delivery failures and restarts.
   */
  @GateTest
  @Test
  void receiverEventuallyLearnsOfNewestAlarmInEachGroupAndOfEachAlarmEnding() {
    for (long seed : Chance.seeds().limit(60).toArray()) {
      Chance chance = Chance.of(seed);
      PagerSimulation simulation = simulate(DEFAULT_POLICY);
      simulation.receiverResponse =
          _ -> chance.oneIn(3) ? deliveryFailure(Reason.NOT_ACCEPTED, 0) : null;
      for (int step = 0; step < 150; step++) {
        takeRandomStep(simulation, chance, "a" + step);
      }
      simulation.receiverResponse = _ -> null;
      simulation.runForSeconds(170);
      Map<String, PagedAlarm> newestByGroup = new HashMap<>();
      simulation.soundingAlarms.values().forEach(each -> newestByGroup.put(each.groupId(), each));
      assertThat(alarmsOpenAtReceiver(simulation).values().stream().map(PagedAlarm::source))
          .as("seed %d", seed)
          .containsAll(newestByGroup.values().stream().map(PagedAlarm::id).toList());
      List.copyOf(simulation.soundingAlarms.keySet()).forEach(simulation::acknowledgeAlarm);
      simulation.runForSeconds(10);
      assertThat(alarmsOpenAtReceiver(simulation)).as("seed %d", seed).isEmpty();
      assertThat(simulation.schedule.pagedAlarmsNotReportedAsEnded()).as("seed %d", seed).isEmpty();
    }
  }

  private static void takeRandomStep(PagerSimulation simulation, Chance chance, String newId) {
    List<String> ids = List.copyOf(simulation.soundingAlarms.keySet());
    if (ids.isEmpty() || chance.oneIn(2)) {
      simulation.raiseAlarm(
          newId,
          chance.pick(List.of(PagedKind.STOP, PagedKind.WARNING)),
          chance.pick(List.of("south", "east")));
    } else if (chance.oneIn(15)) {
      simulation.restart();
    } else if (chance.oneIn(3)) {
      simulation.acknowledgeAlarm(chance.pick(ids));
    } else {
      simulation.liftAlarm(chance.pick(ids));
    }
    simulation.runForSeconds((int) chance.between(0, 3));
  }

  private static Map<String, PagedAlarm> alarmsOpenAtReceiver(PagerSimulation simulation) {
    Map<String, PagedAlarm> believed = new HashMap<>();
    for (Attempt attempt : simulation.deliveryAttempts) {
      PagerMessage message = attempt.message();
      if (attempt.accepted() && message.isPage()) {
        believed.put(message.queueKey(), Objects.requireNonNull(message.alarm()));
      } else if (attempt.accepted()) {
        believed.remove(message.queueKey());
      }
    }
    return believed;
  }
}
