package hotline.casebook.play;

import hotline.api.request.TrafficRequest;
import hotline.api.view.traffic.TrafficViews;
import hotline.simulator.world.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A simulated traffic feed that reports each aircraft to a node once every simulated second, over a
 * loopback socket.
 */
public final class Radar {
  private static final String FEED_NAME = "radar";
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);

  /**
   * The longest real time to wait for the node's feed thread. Simulated time does not advance
   * during the wait.
   */
  private static final Duration FEED_TIMEOUT = Duration.ofMinutes(1);

  private static final DateTimeFormatter SBS_TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuu/MM/dd,HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final ScenarioRun run;
  private final Machine machine;
  private final SimulatedAdsbReceiver receiver;
  private List<SimulatedAircraft> initialAircraft = List.of();
  private Duration reportingStartTime = Duration.ZERO;
  private long sentReportCount;

  Radar(ScenarioRun run, Machine machine) {
    this.run = run;
    this.machine = machine;
    try {
      // The node reads the size of tracks.db, so an empty file must exist even though a simulated
      // machine keeps its databases in memory.
      Files.createFile(Files.createDirectories(machine.dataFolder()).resolve("tracks.db"));
      receiver = SimulatedAdsbReceiver.open();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    var feed = Map.of("kind", "sbs", "at", receiver.address(), "start", false);
    machine.setConfigValue("feeds", Map.of(FEED_NAME, feed));
  }

  /** Reports these aircraft from now on, and returns the node's first alert. */
  public TrafficViews.Alert reportUntilAlert(SimulatedAircraft... aircraft) {
    initialAircraft = List.of(aircraft);
    reportingStartTime = run.elapsedTime();
    var _ = machine.api().submit(new TrafficRequest.RunFeed(FEED_NAME, true));
    awaitFeed(() -> receiver.clientCount() > 0);
    sendPositionReports();
    run.waitUntil(
        "the node raised an alert", () -> !machine.api().alerts().alerts(false).isEmpty());
    return machine.api().alerts().alerts(false).getFirst();
  }

  /** Returns the aircraft at their true current positions. */
  public List<SimulatedAircraft> currentAircraft() {
    return initialAircraft.stream()
        .map(each -> each.afterFlying(run.elapsedSince(reportingStartTime)))
        .toList();
  }

  private void sendPositionReports() {
    currentAircraft().forEach(each -> receiver.send(formatBaseStationLine(each)));
    sentReportCount += initialAircraft.size();
    awaitFeed(() -> machine.api().traffic().feeds().getFirst().reports() >= sentReportCount);
    run.schedule(REPORT_INTERVAL, this::sendPositionReports);
  }

  private String formatBaseStationLine(SimulatedAircraft aircraft) {
    String time = SBS_TIME_FORMAT.format(machine.clock().instant());
    return String.format(
        Locale.ROOT,
        "MSG,3,1,1,%s,1,%s,%s,,%d,%d,%d,%.6f,%.6f,0,,0,0,0,0\r\n",
        aircraft.address(),
        time,
        time,
        aircraft.flightLevel() * 100,
        aircraft.speedKnots(),
        aircraft.trackDegrees(),
        aircraft.position().latNanodegrees() * 1e-9,
        aircraft.position().lngNanodegrees() * 1e-9);
  }

  private static void awaitFeed(BooleanSupplier done) {
    long startNs = System.nanoTime();
    while (!done.getAsBoolean()) {
      if (System.nanoTime() - startNs > FEED_TIMEOUT.toNanos()) {
        throw new ScenarioAbortedException("the node does not read its traffic feed.");
      }
      LockSupport.parkNanos(200_000);
    }
  }

  void close() {
    if (machine.isUp()) {
      var _ = machine.api().submit(new TrafficRequest.RunFeed(FEED_NAME, false));
    }
    try {
      receiver.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
