package hotline.connectors.paging;

import hotline.api.view.LineMode;
import hotline.connectors.spi.MessageCounts;
import hotline.connectors.spi.SettingsTable;
import hotline.testkit.Await;
import hotline.testkit.FreePort;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.text.Languages;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Resolves an alert in Debian's Alertmanager, from a node whose clock differs from its own. */
@LongTest
@RealTime
class AlertmanagerClockTest {
  private static final Await AWAIT =
      Await.atMost(Duration.ofSeconds(60)).pollingEvery(Duration.ofMillis(100));

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(ints = {1_000, 20, -1_000})
  void acknowledgedStopIsResolved(int nodeClockAheadMs) throws Exception {
    String address = "127.0.0.1:" + FreePort.next();
    InstantSource clock =
        InstantSource.offset(InstantSource.system(), Duration.ofMillis(nodeClockAheadMs));
    var settings =
        (PagerSettings.Parsed)
            PagerSettings.alertmanager(
                new SettingsTable(Map.of("url", "http://" + address), folder));
    PagerQueue queue =
        new PagerQueue(
            settings.policy().endOfAlarmResendPeriod(),
            new DailyBudget(0, address, new MessageCounts(folder.resolve("c"), clock, _ -> {})),
            System.nanoTime(),
            () -> {});
    PagerText text =
        new PagerText(
            "north", "a", LineMode.LIVE, Languages.BUILT_IN.get("en"), false, null, clock);
    PagedAlarm stop = SampleAlarms.alarm("s", PagedKind.STOP, "south", clock.instant());
    Process alertmanager = startAlertmanager(address);
    try (PagerChannel channel = settings.receiver().open(text)) {
      queue.add(
          PagerMessage.of(PagerMessage.EventType.ALARM_RAISED, clock.instant(), stop),
          System.nanoTime());
      AWAIT.until(
          () -> sendDue(queue, channel) && activeAlerts(address).contains("HotlineStop"),
          "the alert fires");
      queue.add(
          PagerMessage.forEndOfAlarm(stop, AlarmOutcome.acknowledged("Ann", null), clock.instant()),
          System.nanoTime());
      AWAIT.until(
          () -> sendDue(queue, channel) && !activeAlerts(address).contains("HotlineStop"),
          "the alert is resolved");
    } finally {
      alertmanager.destroyForcibly().waitFor();
    }
  }

  /** Sends the due messages, and returns whether any was accepted. */
  private static boolean sendDue(PagerQueue queue, PagerChannel channel) {
    boolean accepted = false;
    for (PagerMessage message : queue.takeDue(System.nanoTime())) {
      try {
        channel.send(message);
        queue.complete(message, null, System.nanoTime());
        accepted = true;
      } catch (DeliveryFailure failure) {
        queue.complete(message, failure, System.nanoTime());
      }
    }
    return accepted;
  }

  private static String activeAlerts(String address) throws IOException {
    try (InputStream in = URI.create("http://" + address + "/api/v2/alerts").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private Process startAlertmanager(String address) throws IOException {
    String configuration = "route: {receiver: none}\nreceivers: [{name: none}]\n";
    return new ProcessBuilder(
            "prometheus-alertmanager",
            "--config.file=" + Files.writeString(folder.resolve("alertmanager.yml"), configuration),
            "--storage.path=" + folder.resolve("alertmanager"),
            "--web.listen-address=" + address,
            "--cluster.listen-address=")
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("alertmanager.log").toFile())
        .start();
  }
}
