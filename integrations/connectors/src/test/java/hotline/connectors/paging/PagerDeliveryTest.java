package hotline.connectors.paging;

import static hotline.connectors.paging.SampleAlarms.START_TIME;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.connectors.paging.DeliveryFailure.Reason;
import hotline.connectors.paging.PagerMessage.EventType;
import hotline.connectors.paging.PagerSimulation.Attempt;
import hotline.connectors.spi.MessageCounts;
import hotline.connectors.spi.SettingsTable;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the back-off, the daily budget and the kinds of failure, in simulated time. */
class PagerDeliveryTest {
  private static final int HOUR_S = 3_600;

  @TempDir Path folder;

  private PagerSimulation ntfy() {
    var table =
        new SettingsTable(Map.of("url", "https://n.example", "topic", "t", "after", "0s"), folder);
    return new PagerSimulation(((PagerSettings.Parsed) PagerSettings.ntfy(table)).policy(), folder);
  }

  private static DeliveryFailure failure(Reason reason) {
    return new DeliveryFailure(reason, Sentence.verbatim("refused"));
  }

  private static PagerMessage page(String id, PagedKind kind) {
    return PagerMessage.of(
        EventType.ALARM_RAISED, START_TIME, SampleAlarms.alarm(id, kind, "south", START_TIME));
  }

  @Test
  void repetitionsOfALesserAlarmBackOffToOneAnHour() {
    PagerSimulation simulation = ntfy();
    simulation.raiseAlarm("f", PagedKind.FAULT, "south");
    simulation.runForSeconds(3 * HOUR_S + 200);
    assertThat(simulation.deliveryAttempts)
        .extracting(each -> each.second() / 60)
        .containsExactly(0, 2, 6, 14, 30, 62, 122, 182);
  }

  @Test
  @GateTest
  void dayOfUnacknowledgedAlarmsAndRestartsLeavesRoomForANewDistress() {
    PagerSimulation simulation = ntfy();
    simulation.raiseAlarm("s", PagedKind.STOP, "south");
    simulation.raiseAlarm("t", PagedKind.STOP, "east");
    simulation.raiseAlarm("f", PagedKind.FAULT, "south");
    for (int i = 0; i < 24 * 6; i++) {
      simulation.raiseAlarm("q" + i, PagedKind.QUESTION, "south");
      simulation.runForSeconds(300);
      simulation.liftAlarm("q" + i);
      simulation.runForSeconds(290);
      if (i % 50 == 49) {
        simulation.restart();
      }
    }
    assertThat(simulation.deliveryAttempts.size()).isBetween(150, 210);
    assertThat(simulation.deliveryAttempts)
        .anyMatch(each -> each.second() > 22 * HOUR_S && each.message().isStopOrDistressPage());
    simulation.deliveryAttempts.clear();
    simulation.raiseAlarm("q", PagedKind.QUESTION, "south");
    simulation.raiseAlarm("near", PagedKind.TRAFFIC, null);
    simulation.raiseAlarm("d", PagedKind.DISTRESS, "south");
    simulation.runForSeconds(1);
    assertThat(simulation.deliveryAttempts)
        .extracting(each -> each.message().queueKey())
        .containsExactly("d", "near");
    assertThat(simulation.queue.isWithholdingNewAlarm()).isTrue();
    simulation.runForSeconds(3 * HOUR_S);
    assertThat(simulation.attemptLog()).anyMatch(each -> each.endsWith("alarm.raised q"));
  }

  @GateTest
  @Test
  void reportedAlertsDoNotUseTheQuotaOfOtherAlarms() {
    PagerSimulation simulation = ntfy();
    for (int i = 0; i < 200; i++) {
      simulation.raiseAlarm("reported" + i, PagedKind.TRAFFIC, "south");
      simulation.runForSeconds(40);
      simulation.acknowledgeAlarm("reported" + i);
    }
    simulation.runForSeconds(5);
    assertThat(simulation.deliveryAttempts).hasSizeBetween(10, simulation.policy.dailyLimit() / 10);
    simulation.deliveryAttempts.clear();
    simulation.raiseAlarm("own", PagedKind.TRAFFIC, null);
    simulation.raiseAlarm("area", PagedKind.PROXIMITY, null);
    simulation.runForSeconds(40);
    assertThat(simulation.deliveryAttempts)
        .extracting(each -> each.message().queueKey())
        .containsExactlyInAnyOrder("own", "area");
  }

  @Test
  void reportedAlertsLeaveTheReserveForNewStopsIntact() {
    var counts = new MessageCounts(folder.resolve("c"), InstantSource.fixed(START_TIME), _ -> {});
    var budget = new DailyBudget(100, "a:443", counts);
    for (int i = 0; i < 25; i++) {
      counts.increment("a:443 stop-repetitions");
    }
    PagerMessage reported = page("r", PagedKind.TRAFFIC);
    assertThat(reported.isAboutReportedAlert()).isTrue();
    for (int i = 0; i < 5; i++) {
      assertThat(budget.allows(reported, 0)).isTrue();
      budget.recordSent(reported);
    }
    assertThat(budget.allows(reported, 0)).isFalse();
  }

  @Test
  void connectorsToOneServerShareItsBudget() {
    var counts = new MessageCounts(folder.resolve("c"), InstantSource.fixed(START_TIME), _ -> {});
    PagerMessage fault = page("f", PagedKind.FAULT);
    for (int i = 0; i < 4; i++) {
      new DailyBudget(10, "a:443", counts).recordSent(fault);
    }
    assertThat(new DailyBudget(10, "a:443", counts).allows(fault, 0)).isFalse();
    assertThat(new DailyBudget(10, "b:443", counts).allows(fault, 0)).isTrue();
  }

  @Test
  void refusedCredentialsAreTriedOnceInFiveMinutesAndOnceForANewStopOrAfterAReload() {
    PagerSimulation simulation = ntfy();
    simulation.receiverResponse = _ -> failure(Reason.ACCESS_DENIED);
    simulation.raiseAlarm("f", PagedKind.FAULT, "south");
    simulation.runForSeconds(10);
    simulation.raiseAlarm("w", PagedKind.WARNING, "south");
    simulation.runForSeconds(10);
    simulation.raiseAlarm("s", PagedKind.STOP, "south");
    simulation.runForSeconds(10);
    simulation.raiseAlarm("t", PagedKind.STOP, "south");
    simulation.runForSeconds(600);
    assertThat(simulation.deliveryAttempts)
        .extracting(Attempt::second)
        .containsExactly(0, 20, 300, 600);
    simulation.receiverResponse = _ -> null;
    simulation.queue.retryNow(simulation.nowNs());
    simulation.runForSeconds(1);
    assertThat(simulation.deliveryAttempts).filteredOn(Attempt::accepted).hasSize(4);
  }

  @Test
  void permanentlyRefusedPageIsRetriedAfterMinutesAndDelaysNoOther() {
    PagerSimulation simulation = ntfy();
    simulation.receiverResponse =
        message -> message.queueKey().equals("bad") ? failure(Reason.REFUSED) : null;
    simulation.raiseAlarm("bad", PagedKind.WARNING, "south");
    simulation.runForSeconds(290);
    simulation.raiseAlarm("good", PagedKind.WARNING, "south");
    simulation.runForSeconds(20);
    assertThat(simulation.attemptLog())
        .containsExactly("0 alarm.raised bad", "290 alarm.raised good", "300 alarm.raised bad");
  }

  @Test
  void throttledStopGetsTheNextMessageThatTheRateLimitAllows() {
    PagerSimulation simulation = ntfy();
    simulation.receiverResponse =
        _ -> simulation.elapsedSeconds < 6 ? failure(Reason.THROTTLED) : null;
    simulation.raiseAlarm("s", PagedKind.STOP, "south");
    simulation.runForSeconds(6);
    simulation.raiseAlarm("w", PagedKind.WARNING, "south");
    simulation.runForSeconds(5);
    assertThat(simulation.attemptLog()).endsWith("7 alarm.raised s", "7 alarm.raised w");
  }

  @Test
  void mailsThatAwaitTheirFinalReplyAreNotResentAndDelayNoOther() {
    PagerSimulation simulation = ntfy();
    PagerQueue queue = simulation.queue;
    for (String id : List.of("a", "b", "c", "d", "e")) {
      queue.add(page(id, PagedKind.STOP), simulation.nowNs());
    }
    assertThat(queue.takeDue(simulation.nowNs())).hasSize(4);
    queue.add(page("a", PagedKind.STOP), simulation.nowNs());
    assertThat(queue.takeDue(simulation.nowNs() + Duration.ofSeconds(13).toNanos()))
        .extracting(PagerMessage::queueKey)
        .containsExactly("e", "a");
    assertThat(queue.takeDue(simulation.nowNs() + Duration.ofSeconds(100).toNanos())).isEmpty();
  }

  @GateTest
  @Test
  void alertmanagerIsRefreshedSteadilyAndIsSentTheResolutionForFiveMinutes() {
    var table = new SettingsTable(Map.of("url", "http://localhost", "after", "0s"), folder);
    PagerSimulation simulation =
        new PagerSimulation(
            ((PagerSettings.Parsed) PagerSettings.alertmanager(table)).policy(), folder);
    simulation.raiseAlarm("f", PagedKind.FAULT, "south");
    simulation.runForSeconds(100);
    simulation.acknowledgeAlarm("f");
    simulation.runForSeconds(1_000);
    assertThat(simulation.deliveryAttempts)
        .extracting(Attempt::second)
        .startsWith(0, 30, 60, 90, 100, 101, 103, 107, 115, 131, 161)
        .endsWith(371, 401);
    assertThat(simulation.droppedMessageCount).isZero();
    assertThat(simulation.schedule.pagedAlarmsNotReportedAsEnded()).isEmpty();
  }
}
