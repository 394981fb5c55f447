package hotline.node.scenario.maps;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ConnectorApi;
import hotline.api.query.TrafficApi;
import hotline.api.request.ConnectorRequest;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.FeedKind;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.ConnectorsConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.FakeTakServer;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.traffic.track.SilenceLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a real node against a TAK server that records what it receives. */
@GateTest
@RealTime
class TakTest {
  private static final String HOSTILE_TEXT = "</event><event type='a-h-A'> & \"]]>";

  @TempDir private Path folder;

  private TwoNodes start(FakeTakServer server) throws IOException {
    TwoNodes line = TwoNodes.inRealTime(folder);
    line.northConnectors = new ConnectorsConfig(Map.of("tak", server.settings()));
    SilenceLimits limits = new SilenceLimits(150_000_000, 360_000_000);
    FeedConfig feed = new FeedConfig("tak", FeedKind.TAK, "tak", null, 1, true, limits, false);
    line.northTrafficConfig =
        new TrafficConfig(List.of(feed), null, 200, 120, ConformanceConfig.DEFAULT);
    return line.start().agreeOnTerms();
  }

  private static ConnectorApi.ConnectorStatus status(TwoNodes line) {
    return line.north().connectors().connectorStatuses().getFirst();
  }

  @Test
  @LongTest
  void shapesAndEmergenciesAreSentAgainAfterAnOutageAndWithdrawnAfterARestart() throws Exception {
    try (FakeTakServer server = new FakeTakServer(folder);
        TwoNodes line = start(server)) {
      assertSucceeded(line.north().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 8_000, 300)));
      assertSucceeded(line.north().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 12_000, 2)));
      FakeTakServer.Event own = server.await("u-d-f", "FL120-FL140");
      assertThat(own.get("detail/link[1]/@point"))
          .matches("4[67]\\.\\d{1,5},[78](\\.\\d{1,5})?")
          .isEqualTo(own.get("detail/link[last()]/@point"));
      assertSucceeded(line.south().submit(line.circleNotice("47.0 N 8.0 E", "3 NM", 12_000, 2)));
      FakeTakServer.Event other = server.await("u-d-f", "(approximate)");
      String stop =
          assertSucceeded(
                  line.south()
                      .submit(MessageRequest.Send.toAll(MessageKind.STOP, HOSTILE_TEXT, null)))
              .id();
      FakeTakServer.Event emergency = server.await("b-a-o-tbl", "STOP from south");
      assertThat(emergency.get("@uid")).endsWith("-9-1-1");
      assertThat(emergency.get("point/@lat")).isEqualTo("46.95");
      assertThat(emergency.get("detail/remarks")).endsWith(HOSTILE_TEXT).contains("No position");
      assertThat(server.await("b-t-f", "STOP").get("detail/remarks")).endsWith(HOSTILE_TEXT);
      line.waitUntil(
          () ->
              "Sent to the server: 2 shapes, 1 emergency."
                  .equals(String.valueOf(status(line).activity())),
          "the status counts neither the later flight nor the disclosed volume");

      server.forget();
      server.disconnect();
      line.waitUntil(() -> status(line).failed() > 0, "the outage is reported");
      assertThat(server.await("b-a-o-tbl", "").get("@uid")).isEqualTo(emergency.get("@uid"));
      var _ = server.await("u-d-f", own.get("@uid"));

      line.stop(NORTH);
      line.start(NORTH);
      server.forget();
      assertSucceeded(line.north().submit(new ConnectorRequest.Test("tak")));
      var _ = server.await("b-t-f", "TEST of the connection");
      assertThat(server.received())
          .noneMatch(each -> each.hasType("b-a-o-can") || each.hasType("t-x-d-d"));

      // The STOP is lifted and the flight ends while the connector is not running.
      ConnectorsConfig connectors = line.northConnectors;
      line.northConnectors = ConnectorsConfig.NONE;
      line.stop(NORTH);
      line.start(NORTH);
      assertSucceeded(line.south().submit(new MessageRequest.Lift(stop)));
      FlightViews.Notice flight =
          line.north().notices().notices(false).stream()
              .filter(FlightViews.Notice::own)
              .findFirst()
              .orElseThrow();
      assertSucceeded(
          line.north()
              .submit(new NoticeRequest.ChangeState(flight.entity(), NoticeStatus.ENDED, null)));
      line.waitUntil(
          () -> line.north().messages().message(stop).orElseThrow().understood().lifted() != null,
          "north knows that the STOP was lifted");
      line.stop(NORTH);
      line.northConnectors = connectors;
      server.forget();
      line.start(NORTH);
      FakeTakServer.Event cancellation = server.await("b-a-o-can", emergency.get("@uid"));
      assertThat(cancellation.get("detail/emergency/@cancel")).isEqualTo("true");
      assertThat(server.await("t-x-d-d", "").get("detail[__forcedelete]/link/@uid"))
          .isEqualTo(own.get("@uid"));
      var _ = server.await("u-d-f", other.get("@uid"));
      assertThat(server.received()).noneMatch(each -> each.hasType("b-a-o-tbl"));
    }
  }

  @Test
  @LongTest
  void stopsReachOpenTakServerAfterAReconnectionAndARestart() throws Exception {
    try (FakeTakServer server = new FakeTakServer(folder);
        TwoNodes line = start(server)) {
      server.echoPings();
      line.waitUntil(server::isSubscribed, "the idle node introduces itself");
      sendAndLiftStop(line, server);
      server.disconnect();
      sendAndLiftStop(line, server);
      line.stop(NORTH);
      line.start(NORTH);
      sendAndLiftStop(line, server);
      assertThat(server.identities())
          .map(each -> each.get("@uid"))
          .hasSizeGreaterThanOrEqualTo(3)
          .containsOnly("hotline.north");
    }
  }

  private static void sendAndLiftStop(TwoNodes line, FakeTakServer server) {
    var stop = MessageRequest.Send.toAll(MessageKind.STOP, null, null);
    String id = assertSucceeded(line.north().submit(stop)).id();
    var _ = server.await("b-a-o-tbl", id);
    assertSucceeded(line.north().submit(new MessageRequest.Lift(id)));
    var _ = server.await("b-a-o-can", id);
  }

  @Test
  void keepOutIsDrawnUntilItIsReplacedOrLifted() throws Exception {
    try (FakeTakServer server = new FakeTakServer(folder);
        TwoNodes line = start(server)) {
      List<String> corridor = List.of("47 N 8 E to 47 N 11 E to 46 N 11 E");
      var low = new KeepOutRequest.KeepOutVolume(corridor, null, null, "FL100", null, null, null);
      var high = new KeepOutRequest.KeepOutVolume(corridor, null, null, null, null, null, null);
      String id =
          assertSucceeded(line.south().submit(new KeepOutRequest.SendKeepOut(low, null))).id();
      FakeTakServer.Event shape = server.await("u-d-f", "KEEP OUT south GND-FL100");
      FakeTakServer.Event alert = server.await("b-a-o-tbl", "GND to FL100");

      assertSucceeded(line.south().submit(new KeepOutRequest.ChangeKeepOut(id, high)));
      FakeTakServer.Event next = server.await("u-d-f", "KEEP OUT south GND-UNL");
      var _ = server.await("t-x-d-d", shape.get("@uid"));
      var _ = server.await("b-a-o-can", alert.get("@uid"));

      assertSucceeded(line.south().submit(new MessageRequest.Lift(id)));
      var _ = server.await("t-x-d-d", next.get("@uid"));
    }
  }

  @Test
  @LongTest
  void longOrRejectedEventsBlockNeitherAnEmergencyNorAShape() throws Exception {
    try (FakeTakServer server = new FakeTakServer(folder);
        TwoNodes line = start(server)) {
      server.closeOn(event -> event.xml().getBytes(StandardCharsets.UTF_8).length > 2_048);
      assertSucceeded(line.north().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 12_000, 2)));
      assertSucceeded(
          line.south().submit(MessageRequest.Send.toAll(MessageKind.STOP, "Ж".repeat(810), "ru")));
      assertThat(server.await("b-a-o-tbl", "STOP from south").get("detail/remarks"))
          .contains("No position was given", "Ж".repeat(300), "shortened");
      var _ = server.await("b-t-f", "ЖЖЖ");
      var _ = server.await("u-d-f", "FL120-FL140");
      assertThat(status(line).failed()).isZero();

      server.closeOn(event -> event.xml().contains("STOP from south"));
      server.disconnect();
      server.forget();
      assertSucceeded(
          line.north().submit(MessageRequest.Send.toAll(MessageKind.DISTRESS, "Fire", null)));
      line.waitUntil(
          () -> String.valueOf(status(line).problem()).contains("does not show “STOP from south”"),
          "the rejected STOP is set aside and named");
      var _ = server.await("b-a-o-tbl", "DISTRESS from north");
      var _ = server.await("u-d-f", "FL120-FL140");

      server.closeOn(_ -> false);
      Objects.requireNonNull(line.nodes.get(NORTH)).reload(() -> line.config(NORTH));
      var _ = server.await("b-a-o-tbl", "STOP from south");
      line.waitUntil(() -> status(line).problem() == null, "the problem is cleared");
    }
  }

  @Test
  void airTracksBecomeTrafficAndAllOtherInputIsCounted() throws Exception {
    try (FakeTakServer server = new FakeTakServer(folder);
        TwoNodes line = start(server)) {
      TrafficApi traffic = line.north().traffic();
      line.waitUntil(
          () -> traffic.feeds().getFirst().state() == FeedState.RUNNING, "the feed runs");
      Instant now = Instant.now();
      server.send("<event uid='cut'><point");
      server.send("<event uid='huge'>" + "x".repeat(1_100_000) + "</event>");
      server.send(FakeTakServer.airTrack("hotline.north.7", "ECHO", now, 7.0));
      server.send(FakeTakServer.airTrack("ANDROID-77", "Rescue-4", now.minusSeconds(100), 7.5));
      server.send(FakeTakServer.airTrack("ICAO-4B1A2C", "SWR18K", now, 8.5));
      line.waitUntil(() -> traffic.tracks(10).size() == 2, "two tracks appear");

      TrafficViews.Track airliner = traffic.tracks(10).getFirst();
      assertThat(airliner.id()).isEqualTo("4b1a2c");
      assertThat(airliner.geometricFt()).isEqualTo(6_004);
      assertThat(airliner.pressureFt()).isNull();
      assertThat(airliner.speedKnots()).isEqualTo(117);
      TrafficViews.Track slow = traffic.tracks(10).getLast();
      assertThat(slow.callsign()).isEqualTo("RESCUE4");
      assertThat(slow.state()).isEqualTo(TrackState.LIVE);
      assertThat(slow.geometricFt()).isEqualTo(6_004);
      assertThat(slow.tooOldToPredict()).isTrue();
      assertThat(traffic.feeds().getFirst().rejects())
          .containsExactly(
              new TrafficViews.Count("MALFORMED", 1),
              new TrafficViews.Count("OWN_EVENT", 1),
              new TrafficViews.Count("TOO_LONG", 1));
      assertThat(status(line).failed()).isZero();
    }
  }
}
