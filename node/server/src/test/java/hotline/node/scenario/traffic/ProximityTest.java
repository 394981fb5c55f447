package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.ProximityRequest;
import hotline.api.view.ConformanceState;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.ProximityViews.Warning;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.TrafficWarning;
import hotline.node.base.Threads;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import hotline.node.watch.feed.FeedDriver;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the warning about aircraft in or near declared airspace, and the handling of geometric
 * (GNSS) heights. The data passes from a simulated surveillance receiver to North's API.
 */
@GateTest
class ProximityTest {
  @TempDir private Path folder;

  /**
   * A simulated surveillance receiver of North. It sends the same lines in the SBS (BaseStation)
   * format every 100 ms.
   */
  private static final class FakeSbsReceiver implements FeedDriver {
    private final Threads threads;
    private String sbsLines = "";

    FakeSbsReceiver(TwoNodes line) {
      threads = line.threads;
      line.feedDriver = this;
      line.northTrafficConfig =
          new TrafficConfig(
              List.of(new FeedConfig("tower", FeedKind.SBS, "127.0.0.1:9", null, 1, true)),
              null,
              TrafficConfig.DEFAULT_JITTER_FT,
              TrafficConfig.DEFAULT_LOOK_AHEAD_S,
              ConformanceConfig.DEFAULT);
    }

    /**
     * Sets the aircraft that the receiver reports, all of which hover at longitude 8 E. Each
     * argument gives an ICAO address, a call sign, a height and a latitude, separated by spaces.
     */
    void setReportedAircraft(String... aircraft) {
      StringBuilder all = new StringBuilder();
      for (String each : aircraft) {
        all.append(
            "MSG,3,,,%s,,,,,,%s,%s,0,0,%s,8.0,0,,0,0,0,0\n"
                .formatted((Object[]) each.split(" ", -1)));
      }
      sbsLines = all.toString();
    }

    @Override
    public void start(Session session) {
      session.onOpened();
      threads
          .newLoop(
              "receiver",
              () -> {
                if (!session.isStopped()) {
                  session.onBytesReceived(sbsLines.getBytes(StandardCharsets.US_ASCII));
                }
                return Duration.ofMillis(100);
              })
          .start();
    }
  }

  private static Warning awaitProximityWarning(TwoNodes line, Predicate<Warning> filter) {
    line.waitUntil(
        () -> line.north().proximity().proximityWarnings(false).stream().anyMatch(filter),
        "north is warned");
    return line.north().proximity().proximityWarnings(false).stream()
        .filter(filter)
        .findFirst()
        .orElseThrow();
  }

  private static Reply setWarningsEnabled(
      TwoNodes line, @Nullable String category, @Nullable String noticeId, boolean enabled) {
    return line.north()
        .submit(new ProximityRequest.Switch(category, noticeId, enabled, "duty", "Ann"));
  }

  private static Reply acknowledgeProximityWarning(TwoNodes line, Warning warning) {
    return line.north()
        .submit(
            new ProximityRequest.Acknowledge(warning.number(), warning.revision(), "duty", "Ann"));
  }

  private static String awaitNoticeIdOf(TwoNodes line, String party) {
    line.waitUntil(
        () -> line.north().notices().notices(false).size() == 2, "north has both notices");
    return line.north().notices().notices(false).stream()
        .filter(each -> each.party().equals(party))
        .map(FlightViews.Notice::entity)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void proximityWarningCanBeAcknowledgedAndStaysDisabledAfterRestart() throws IOException {
    try (TwoNodes line = new TwoNodes(folder)) {
      FakeSbsReceiver receiver = new FakeSbsReceiver(line);
      line.start().agreeOnTerms();
      assertSucceeded(line.north().submit(line.circleNotice("47 N 8 E", "10 NM", 30_000, 0)));
      assertSucceeded(line.south().submit(line.circleNotice("49 N 8 E", "10 NM", 30_000, 0)));
      String northEntity = awaitNoticeIdOf(line, NORTH);
      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(northEntity, NoticeStatus.ACTIVATED)));

      // The flight's own aircraft is not seen yet, so its airspace has to give the warning.
      receiver.setReportedAircraft("4B0002 SWR2 31000 47.01");
      Warning first = awaitProximityWarning(line, each -> each.state() == AlertState.CURRENT);
      assertThat(first.entity()).isEqualTo(northEntity);
      assertThat(first.aircraft()).singleElement().returns("4b0002", it -> it.aircraft().id());
      assertThat(first.alarm()).isEqualTo(AlertAlarm.UNACCEPTED);
      assertSucceeded(acknowledgeProximityWarning(line, first));
      assertThat(awaitProximityWarning(line, _ -> true).acceptedBy()).isEqualTo("Ann");

      receiver.setReportedAircraft("4B0002 SWR2 31000 47.01", "4B0003 GLIDER 34000H 47.1");
      Warning second = awaitProximityWarning(line, each -> each.aircraftCount() == 2);
      assertThat(second.number()).isEqualTo(first.number());
      assertThat(second.alarm()).isEqualTo(AlertAlarm.UNACCEPTED);
      assertThat(second.aircraft().getLast().words()).contains("34000 ft GNSS", "margin");
      assertThat(acknowledgeProximityWarning(line, first).code()).isEqualTo("version-outdated");

      receiver.setReportedAircraft("4B0001 TEST01 31000H 47.0", "4B0002 SWR2 31000 47.01");
      assertGeometricHeightIsHandled(line);

      assertWarningsCanBeEnabledAndDisabled(line, northEntity);
      line.stop(NORTH);
      // North's aircraft has strayed into South's block, whose exact volume South has not
      // disclosed.
      receiver.setReportedAircraft("4B0001 TEST01 31000 49.0", "4B0002 SWR2 31000 47.01");
      line.start(NORTH);
      Warning foreign = awaitProximityWarning(line, each -> !each.own());
      assertThat(foreign.party()).isEqualTo(SOUTH);
      assertThat(foreign.aircraft().getFirst().exact()).isFalse();
      assertThat(line.north().proximity().proximityWarnings(true)).hasSize(1);
      assertThat(line.north().proximity().proximityExclusions())
          .extracting(ProximityViews.Exclusion::category)
          .containsExactly("transit");
      assertSucceeded(setWarningsEnabled(line, null, awaitNoticeIdOf(line, SOUTH), false));
      assertSucceeded(setWarningsEnabled(line, "transit", null, true));
      assertThat(awaitProximityWarning(line, Warning::own).entity()).isEqualTo(northEntity);
      assertThat(line.north().proximity().proximityWarnings(true)).hasSize(1);
    }
  }

  @Test
  void ownAircraftInAKeepOutRaisesWarningUntilTheCheckIsStopped() throws IOException {
    try (TwoNodes line = new TwoNodes(folder)) {
      FakeSbsReceiver receiver = new FakeSbsReceiver(line);
      line.start().agreeOnTerms();
      String entity = ScriptedFlights.activate(line, line.north(), "TEST01", "47 N 8 E", 30_000);
      receiver.setReportedAircraft("4B0001 TEST01 31000 47.0", "4B0002 SWR2 20000 47.2");
      var area =
          new KeepOutRequest.KeepOutVolume(
              List.of("47 N 8 E"), "20 NM", null, null, null, null, null);
      String id =
          String.valueOf(
              assertSucceeded(line.south().submit(new KeepOutRequest.SendKeepOut(area, null)))
                  .id());

      Warning warning = awaitProximityWarning(line, Warning::keepOut);
      assertThat(warning.entity()).isEqualTo(id).isNotEqualTo(entity);
      assertThat(warning.party()).isEqualTo(SOUTH);
      assertThat(warning.aircraft()).singleElement().returns("4b0001", it -> it.aircraft().id());

      assertSucceeded(acknowledgeProximityWarning(line, warning));
      assertSucceeded(line.north().submit(new KeepOutRequest.CheckKeepOut(id, false, "Ann")));
      line.waitUntil(
          () -> line.north().proximity().proximityWarnings(false).isEmpty(), "the warning ends");
    }
  }

  @Test
  void ownAircraftInUndisclosedAirspaceOfUnreachablePartyRaisesWarning() throws IOException {
    try (TwoNodes line = new TwoNodes(folder)) {
      FakeSbsReceiver receiver = new FakeSbsReceiver(line);
      line.start().agreeOnTerms();
      line.unreachableTargets.put(SOUTH + " DETAILS", true);
      assertSucceeded(line.south().submit(line.circleNotice("47 N 8 E", "5 NM", 30_000, 0)));
      assertSucceeded(line.north().submit(line.circleNotice("47 N 8 E", "40 NM", 30_000, 0)));
      String northEntity = awaitNoticeIdOf(line, NORTH);
      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(northEntity, NoticeStatus.ACTIVATED)));

      receiver.setReportedAircraft("4B0001 TEST01 31000 47.0");
      Warning warning = awaitProximityWarning(line, each -> !each.own());
      assertThat(warning.party()).isEqualTo(SOUTH);
      assertThat(warning.aircraft()).singleElement().returns(false, it -> it.exact());
    }
  }

  private static void assertGeometricHeightIsHandled(TwoNodes line) {
    line.waitUntil(
        () -> !line.north().alerts().alerts(false).isEmpty(), "the loss of separation is found");
    TrafficViews.Alert alert = line.north().alerts().alerts(false).getFirst();
    assertThat(alert.heights()).isEqualTo(AlertHeights.MIXED);
    var warning = line.north().alerts().alert(alert.number()).orElseThrow().warning();
    assertThat(warning).isNotNull();
    assertThat(warning.text()).contains("margin of 3000 ft", "geometric height 31000 ft");
    assertThat(TrafficWarning.parse(warning.text()).map(TrafficWarning::marginFt))
        .as(warning.text())
        .contains(3_000);
    assertThat(warning.floor() + " " + warning.ceiling()).isEqualTo("FL279 FL341");
    var flight = line.north().ownAircraft().conformance().getFirst();
    assertThat(flight.state()).isEqualTo(ConformanceState.NO_HEIGHT);
    assertThat(flight.datumsDiffer()).isTrue();
    assertThat(flight.words()).contains("inside the declared area", "margin");
  }

  private static void assertWarningsCanBeEnabledAndDisabled(TwoNodes line, String northEntity) {
    assertThat(setWarningsEnabled(line, null, null, false).code()).isEqualTo("not-understood");
    assertThat(setWarningsEnabled(line, "transit", northEntity, false).code())
        .isEqualTo("not-understood");
    assertThat(setWarningsEnabled(line, "transitt", null, false).code())
        .isEqualTo("category-unknown");
    assertThat(setWarningsEnabled(line, null, "N-NONE0", false).done()).isFalse();
    assertSucceeded(setWarningsEnabled(line, "training", null, false));
    assertThat(line.north().proximity().proximityWarnings(true)).hasSize(1);
    assertSucceeded(setWarningsEnabled(line, "training", null, true));
    assertSucceeded(setWarningsEnabled(line, null, northEntity, false));
    assertThat(line.north().proximity().proximityWarnings(true)).isEmpty();
    assertSucceeded(setWarningsEnabled(line, "transit", null, false));
    assertThat(setWarningsEnabled(line, null, northEntity, true).sentence()).contains("stays off");
    assertThat(line.north().proximity().proximityWarnings(true)).isEmpty();
  }
}
