package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.airspace.conformance.Tolerance;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.request.TrafficRequest;
import hotline.api.view.ConformanceState;
import hotline.api.view.ConformanceViews;
import hotline.api.view.MatchedBy;
import hotline.api.view.NoticeStatus;
import hotline.api.view.Views;
import hotline.api.view.traffic.FeedKind;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Times;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.Canary;
import hotline.node.scenario.CanaryScanner;
import hotline.node.scenario.ThreeNodes;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.LiveFolder;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests an aircraft of North that leaves the volumes of its notice. South learns that the flight is
 * nonconforming, but receives its position only if the terms require telemetry.
 */
@GateTest
class OwnTrafficTest {
  private static final String ICAO_ADDRESS = "4b9a17";
  private static final int FLIGHT_DURATION_S = 240;

  /**
   * The number of seconds at the start of the flight whose positions the leak check searches for.
   * The test ends before the feed has replayed that many.
   */
  private static final int LEAK_CHECK_DURATION_S = 30;

  @TempDir private Path folder;

  private final ByteArrayOutputStream bytesSentByNorth = new ByteArrayOutputStream();

  /**
   * Returns the aircraft's position at the given second. It flies north at 300 kt, and leaves a
   * circle of 1 NM around 47 N 8 E within seconds.
   */
  private static Position positionAt(int second) {
    return TwoNodes.position(47.0101357 + second * 0.0013889, 8.0024681);
  }

  private TrafficConfig writeTrafficConfig(ConformanceConfig.ReportingMode reportingMode)
      throws IOException {
    StringBuilder rows =
        new StringBuilder(
            "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
                + "vertical_rate_fpm\n");
    for (int second = 0; second < FLIGHT_DURATION_S; second++) {
      rows.append(
          String.format(
              Locale.ROOT,
              "%d,%s,TEST01,%.7f,%.7f,31437,300,0,0%n",
              second,
              ICAO_ADDRESS,
              positionAt(second).latNanodegrees() * 1e-9,
              positionAt(second).lngNanodegrees() * 1e-9));
    }
    Path file = Files.writeString(folder.resolve("flight.csv"), rows);
    return new TrafficConfig(
        List.of(new FeedConfig("own", FeedKind.CSV, file.toString(), null, 1, false)),
        TrafficConfig.DEFAULT_MINIMA,
        TrafficConfig.DEFAULT_JITTER_FT,
        TrafficConfig.DEFAULT_LOOK_AHEAD_S,
        new ConformanceConfig(reportingMode, new Tolerance(1_000, 10, 1_000_000), 1, 60));
  }

  private synchronized void captureBytesSentByNorth(byte[] bytes) {
    bytesSentByNorth.writeBytes(bytes);
  }

  /**
   * Wraps a node's endpoints to capture everything that North sends, whether as a request or as a
   * reply.
   */
  private PeerEndpoints withCaptureOfBytesFromNorth(
      PeerEndpoints delegate, boolean isCalledByNorth) {
    return new PeerEndpoints() {
      @Override
      public PeerReply post(Call call, byte[] body) {
        if (isCalledByNorth) {
          captureBytesSentByNorth(body);
        }
        return captureReply(delegate.post(call, body));
      }

      @Override
      public PeerReply serveFile(Log log, String path) {
        return captureReply(delegate.serveFile(log, path));
      }

      private PeerReply captureReply(PeerReply answer) {
        if (!isCalledByNorth) {
          captureBytesSentByNorth(answer.body());
        }
        return answer;
      }
    };
  }

  /** Telemetry is sent only if the terms require it, and only while the notice is NONCONFORMING. */
  @Test
  void telemetryIsSentWhileTheFlightIsNonconforming() throws IOException {
    TwoNodes line = new TwoNodes(folder);
    line.northTrafficConfig = writeTrafficConfig(ConformanceConfig.ReportingMode.PROPOSE);
    try (line) {
      line.start()
          .agreeOnTerms(
              line.defaultTerms().toDraft().set(Times.CLAUSE, timesWithTelemetry()).build());
      String entity = flyOutsideNotice(line);
      assertThat(line.findNotice(line.south(), entity).seen()).isNull();
      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(entity, NoticeStatus.NONCONFORMING)));
      line.waitUntil(
          () -> line.findNotice(line.south(), entity).seen() != null,
          "South receives the position");
      ConformanceViews.Seen seen =
          Objects.requireNonNull(line.findNotice(line.south(), entity).seen());
      assertThat(seen.words()).contains("from Zurich", "FL314", "track 360", "300 kt");
      assertThat(seen.place().lngNanodegrees()).isEqualTo(positionAt(0).lngNanodegrees());
      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(entity, NoticeStatus.ACTIVATED)));
      line.waitUntil(
          () -> line.findNotice(line.south(), entity).seen() == null,
          "South no longer shows the position");
    }
  }

  private static Times timesWithTelemetry() {
    Times defaults = TermsDefaults.TIMES;
    return new Times(
        defaults.replyByUs(),
        defaults.acceptByUs(),
        defaults.lineCheckEveryUs(),
        defaults.noticeLeadUs(),
        1_000_000);
  }

  /**
   * Each recipient replies only after both recipients have received the telemetry, so the test
   * would block if North sent it to one party at a time.
   */
  @Test
  @LongTest
  @RealTime
  void slowRecipientDoesNotDelayTelemetryToOthers() throws IOException {
    CountDownLatch bothReceivedLatch = new CountDownLatch(2);
    try (ThreeNodes line =
        ThreeNodes.inRealTime(
            folder,
            writeTrafficConfig(ConformanceConfig.ReportingMode.SAY),
            timesWithTelemetry())) {
      line.endpointInterceptorsByParty.put(
          SOUTH, honest -> withBlockedTelemetryCalls(honest, bothReceivedLatch));
      line.endpointInterceptorsByParty.put(
          ThreeNodes.EAST, honest -> withBlockedTelemetryCalls(honest, bothReceivedLatch));
      LineApi north = line.api(ThreeNodes.NORTH);
      try {
        assertSucceeded(
            north.submit(TwoNodes.circleNotice(Instant.now(), "47 N 8 E", "1 NM", 30_000)));
        assertSucceeded(
            north.submit(
                new NoticeRequest.ChangeState(
                    north.notices().notices(false).getFirst().entity(), NoticeStatus.ACTIVATED)));
        assertSucceeded(north.submit(new TrafficRequest.RunFeed("own", true)));
        line.waitUntil(
            () -> bothReceivedLatch.getCount() == 0, "both parties receive the position");
      } finally {
        bothReceivedLatch.countDown();
        bothReceivedLatch.countDown();
      }
    }
  }

  private static PeerEndpoints withBlockedTelemetryCalls(
      PeerEndpoints honest, CountDownLatch bothReceivedLatch) {
    return new PeerEndpoints() {
      @Override
      public PeerReply post(Call call, byte[] body) {
        if (call == Call.TELEMETRY) {
          bothReceivedLatch.countDown();
          try {
            bothReceivedLatch.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        }
        return honest.post(call, body);
      }

      @Override
      public PeerReply serveFile(Log log, String path) {
        return honest.serveFile(log, path);
      }
    };
  }

  private TwoNodes startLine(ConformanceConfig.ReportingMode reportingMode) throws IOException {
    TwoNodes line = new TwoNodes(folder);
    line.northTrafficConfig = writeTrafficConfig(reportingMode);
    line.interceptSouth(south -> withCaptureOfBytesFromNorth(south, true));
    line.interceptNorth(north -> withCaptureOfBytesFromNorth(north, false));
    return line.start().agreeOnTerms();
  }

  private static ConformanceViews.Flight firstFlightConformance(TwoNodes line) {
    return line.north().ownAircraft().conformance().getFirst();
  }

  private static String flyOutsideNotice(TwoNodes line) {
    assertSucceeded(line.north().submit(line.circleNotice("47 N 8 E", "1 NM", 30_000, 0)));
    line.waitUntil(() -> !line.south().notices().notices(false).isEmpty(), "south has the notice");
    String entity = line.north().notices().notices(false).getFirst().entity();
    assertSucceeded(
        line.north().submit(new NoticeRequest.ChangeState(entity, NoticeStatus.ACTIVATED)));
    assertSucceeded(line.north().submit(new TrafficRequest.RunFeed("own", true)));
    line.waitUntil(
        () ->
            !line.north().ownAircraft().conformance().isEmpty()
                && firstFlightConformance(line).state() == ConformanceState.OUTSIDE,
        "the aircraft is outside its notice");
    return entity;
  }

  private void assertNoTrackDataLeaked(TwoNodes line) throws IOException {
    List<Canary> canaries = new ArrayList<>();
    for (int second = 0; second < LEAK_CHECK_DURATION_S; second++) {
      canaries.addAll(Canary.forCoordinates("second " + second, positionAt(second)));
      canaries.add(Canary.forCoordinatePair("second " + second, positionAt(second)));
    }
    canaries.add(Canary.forText("call sign", "TEST01"));
    canaries.add(Canary.forText("address", ICAO_ADDRESS));
    CanaryScanner scanner = new CanaryScanner(canaries);
    CanaryScanner.ScanResult found = new CanaryScanner.ScanResult();
    byte[] sentBytes;
    synchronized (this) {
      sentBytes = bytesSentByNorth.toByteArray();
    }
    assertThat(sentBytes.length).isGreaterThan(1_000);
    Path file = Files.write(folder.resolve("sent"), sentBytes);
    scanner.scan(file, "sent", found);
    LiveFolder.contents(line.dataFolder(SOUTH))
        .forEach((each, bytes) -> scanner.scan(bytes, each.toString(), found));
    assertThat(found.canaryNames()).as(found.toString()).isEmpty();
    CanaryScanner.ScanResult control = new CanaryScanner.ScanResult();
    scanner.scan(folder.resolve("flight.csv"), "flight.csv", control);
    assertThat(control.canaryNames()).contains("call sign", "address", "second 9 latitude");
  }

  @Test
  void automaticModeReportsNonconformanceWithoutRevealingThePosition() throws IOException {
    try (TwoNodes line = startLine(ConformanceConfig.ReportingMode.SAY)) {
      String entity = flyOutsideNotice(line);
      line.waitUntil(
          () -> line.findNotice(line.south(), entity).state() == NoticeStatus.NONCONFORMING,
          "South sees that the flight is nonconforming");
      ConformanceViews.Flight flight = firstFlightConformance(line);
      assertThat(flight.matchedBy()).isEqualTo(MatchedBy.CALLSIGN);
      assertThat(flight.outsideMm()).isPositive();
      assertThat(flight.words()).contains("The aircraft is outside its declared airspace by");
      assertNoTrackDataLeaked(line);
      assertThat(line.south().ownAircraft().conformance()).isEmpty();
      assertThat(
              line.south()
                  .submit(new NoticeRequest.ChangeState(entity, NoticeStatus.ACTIVATED))
                  .code())
          .isEqualTo("not-owner");
    }
  }

  @Test
  @LongTest
  void proposeModeLeavesTheStateChangeToTheOfficer() throws IOException {
    try (TwoNodes line = startLine(ConformanceConfig.ReportingMode.PROPOSE)) {
      String entity = flyOutsideNotice(line);
      line.waitUntil(
          () -> firstFlightConformance(line).proposal() == NoticeStatus.NONCONFORMING,
          "the state change is proposed");
      assertThat(line.findNotice(line.south(), entity).state()).isEqualTo(NoticeStatus.ACTIVATED);
      line.waitUntil(
          () ->
              line.north().line().troubles().stream()
                  .map(Views.Trouble::code)
                  .anyMatch("conformance"::equals),
          "the warning is raised");
      line.waitUntil(
          () ->
              line.north().todo().todoItems().stream()
                  .anyMatch(
                      item -> item.kind() == ItemKind.OWN_AIRCRAFT_OFF_PLAN && item.sounding()),
          "the item sounds");
      assertSucceeded(
          line.north()
              .submit(
                  new NoticeRequest.ChangeState(
                      entity,
                      RequestEnumParser.parse(
                          NoticeStatus.class,
                          String.valueOf(firstFlightConformance(line).proposal())))));
      line.waitUntil(
          () -> line.findNotice(line.south(), entity).state() == NoticeStatus.NONCONFORMING,
          "South sees that the flight is nonconforming");
      var otherAircraft = new TrafficRequest.FlownBy(entity, null, "00000a", null, null);
      assertThat(line.south().submit(otherAircraft).code()).isEqualTo("not-owner");
      assertThat(
              line.north()
                  .submit(new TrafficRequest.FlownBy(entity, null, null, "7000", null))
                  .code())
          .isEqualTo("not-understood");
      assertSucceeded(line.north().submit(otherAircraft));
      line.waitUntil(
          () -> firstFlightConformance(line).state() == ConformanceState.NO_TRACK,
          "no track matches the new address");
      assertSucceeded(
          line.north().submit(new TrafficRequest.FlownBy(entity, null, null, null, ICAO_ADDRESS)));
      line.waitUntil(
          () -> firstFlightConformance(line).matchedBy() == MatchedBy.HAND,
          "the track is matched manually");
      assertNoTrackDataLeaked(line);
    }
  }
}
