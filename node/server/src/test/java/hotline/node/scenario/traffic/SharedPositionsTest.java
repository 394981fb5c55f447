package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.ItemKind;
import hotline.api.request.IncidentRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PositionRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.casefile.SealedSort;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PositionViews.ReportedTrack;
import hotline.api.view.traffic.PositionViews.SentFlight;
import hotline.api.view.traffic.PositionViews.SharingState;
import hotline.api.view.traffic.TrafficViews;
import hotline.line.base.EntityId;
import hotline.line.base.RulesVersion;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.PositionBatch;
import hotline.line.evidence.bundle.BundleCheck;
import hotline.line.evidence.bundle.PositionEvidence;
import hotline.line.terms.PositionSharing;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Times;
import hotline.node.base.Micros;
import hotline.node.bundle.Archive;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.casefile.BundleTest;
import hotline.node.scenario.paging.ManualSettings;
import hotline.record.cbor.CborMap;
import hotline.record.merkle.Merkle;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import hotline.testkit.RealTime;
import hotline.testkit.RecordingHttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what a party shares of its positions, and what the receiver makes of them. */
@GateTest
@RatisInGate
class SharedPositionsTest extends SharingScenario {
  @Test
  void aircraftThatOnlyItsPartySeesRaisesAnAlertAndLeaksNowhere() throws IOException {
    try (TwoNodes line = newLine(OURS)) {
      line.start().agreeOnTerms(termsWithSharing(line));
      String ours = ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8.1 E", 30_000);
      String dark = ScriptedFlights.activate(line, line.south(), "DARK", "47 N 8.4 E", 30_000);
      ScriptedFlights.activate(line, line.south(), "DISTANT", "49 N 8 E", 30_000);
      runFeed(line.north());
      runFeed(line.south());
      line.waitUntil(() -> adviceAtNorth(line).isPresent(), "North has an alert with advice");

      assertThat(items(line.north(), ItemKind.REPORTED_ALERT))
          .anySatisfy(item -> {
            assertThat(item.sounds()).isTrue();
            assertThat(item.title().toString())
                .contains("OURS", "(reported by South)", "too close");
          });
      assertThat(String.valueOf(adviceAtNorth(line).orElseThrow().advice()))
          .contains("Advice for our OURS");
      assertThat(line.north().flightAttention().flightCoverage().reported()).isEqualTo(1);
      line.waitUntil(
          () -> !shared(line.south()).links().getFirst().flights().isEmpty(),
          "South lists the flight");
      assertThat(shared(line.south()).links().getFirst().flights())
          .containsExactly(
              new SentFlight(dark, "DARK", line.findNotice(line.south(), ours).reference()));

      assertThat(batchesAtNorth.stream().flatMap(each -> payloadOf(each).reports().stream()))
          .isNotEmpty()
          .allMatch(each -> each.flight().hex().equals(dark));
      assertThat(batchesAtNorth)
          .noneMatch(each ->
              new String(each.bytes(), StandardCharsets.ISO_8859_1)
                  .matches("(?s).*(DARK|4b0002).*"));
      assertThat(shared(line.south()).tracks()).as("North sends nothing").isEmpty();
      // WARNING messages, connectors and map layers read only these queries.
      assertThat(line.north().traffic().tracks(100))
          .extracting(TrafficViews.Track::id)
          .containsExactly("4b0001");
      assertThat(line.north().alerts().alerts(true)).isEmpty();
      assertThat(line.north().proximity().proximityWarnings(true)).noneMatch(each -> each.own());

      assertReplayedAndExported(line);
      assertSucceeded(line.north().submit(new PositionRequest.Receiving(SOUTH, false)));
      assertThat(shared(line.north()).tracks()).isEmpty();
      assertThat(shared(line.north()).alerts()).isEmpty();
      line.waitUntil(
          () -> items(line.north(), ItemKind.POSITIONS_MISSING).size() == 1,
          "the list says that South is ignored");
    }
  }

  private static void assertReplayedAndExported(TwoNodes line) {
    line.waitUntil(
        () ->
            line.north()
                .positions()
                .pastSharedTraffic(line.clock.instant())
                .filter(each -> each.tracks().size() == 1 && !each.alerts().isEmpty())
                .isPresent(),
        "the picture is stored");
    String from = line.clock.instant().minusSeconds(300).toString();
    List<String> lines =
        new String(
                line.north().positions().signedPositions(SOUTH, from, 10),
                StandardCharsets.US_ASCII)
            .lines()
            .toList();
    assertThat(lines.getFirst()).isEqualTo("hotline signed positions 1");
    assertThat(
            Document.parse(Base64.getDecoder().decode(lines.getLast()))
                .orElseThrow()
                .header()
                .from())
        .isEqualTo(SOUTH);
  }

  /** Flies South's aircraft towards a flight of North, which has no feed. */
  private static void warnNorthOfTheAircraft(TwoNodes line) throws IOException {
    line.start().agreeOnTerms(termsWithSharing(line));
    ScriptedFlights.activate(line, line.north(), "BLOCK", "47 N 8.25 E", 30_000);
    ScriptedFlights.activate(line, line.south(), "DARK", "47 N 8.4 E", 30_000);
    runFeed(line.south());
    line.waitUntil(
        () -> !items(line.north(), ItemKind.REPORTED_ALERT).isEmpty(), "North is warned");
  }

  @Test
  @RealTime
  void reportedAlertIsPagedWithoutTheDetailsThatThePagerAsksFor() throws IOException {
    try (RecordingHttpServer pager = new RecordingHttpServer();
        TwoNodes line = withFeeds(TwoNodes.inRealTime(folder))) {
      Files.writeString(
          line.dataFolder(NORTH).resolve("pager.secret"), "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3");
      line.northConnectors =
          ManualSettings.parse(
              """
              [connectors.pager]
              kind = "webhook"
              url = "%s"
              secret-file = "pager.secret"
              after = "0s"
              stop-after = "2s"
              details = true
              """
                  .formatted(pager.url()));
      warnNorthOfTheAircraft(line);
      String alert = "from positions reported by south";
      line.waitUntil(
          () -> pager.requests().stream().anyMatch(each -> each.body().contains(alert)),
          "the alert is paged");

      assertSucceeded(line.south().submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null)));
      line.waitUntil(
          () -> pager.requests().stream().anyMatch(each -> each.body().contains("STOP")),
          "the later STOP is paged");

      assertThat(pager.requests())
          .filteredOn(each -> each.body().contains(alert))
          .singleElement()
          .satisfies(
              each -> assertThat(each.body()).doesNotContain("Detail", "details", "BLOCK", "DARK"));
    }
  }

  @Test
  void nodeWithoutAFeedIsWarnedOfAnAircraftInItsAirspace() throws IOException {
    try (TwoNodes line = newLine()) {
      warnNorthOfTheAircraft(line);
      assertThat(items(line.north(), ItemKind.REPORTED_ALERT).getFirst().title().toString())
          .contains("reported by South", "airspace of our flight BLOCK");

      line.unreachableTargets.put(NORTH + " POSITIONS", true);
      awaitState(line, line.north(), SharingState.INTERRUPTED);
      awaitState(line, line.south(), SharingState.INTERRUPTED);
      assertThat(items(line.north(), ItemKind.POSITIONS_MISSING))
          .extracting(item -> item.title().toString())
          .containsExactly("Positions from South: not arriving");
    }
  }

  @Test
  void suspensionAndTheSupervisorStopTheSending() throws IOException {
    try (TwoNodes line = newLine()) {
      line.start().agreeOnTerms(termsWithSharing(line));
      ScriptedFlights.activate(line, line.north(), "BLOCK", "47 N 8.25 E", 30_000);
      ScriptedFlights.activate(line, line.south(), "DARK", "47 N 8.4 E", 30_000);
      runFeed(line.south());
      line.waitUntil(() -> !shared(line.north()).tracks().isEmpty(), "North has the position");

      assertSucceeded(line.south().submit(new PositionRequest.Sending(NORTH, false)));
      awaitState(line, line.north(), SharingState.WITHHELD);
      line.stop(SOUTH);
      batchesAtNorth.clear();
      line.start(SOUTH);
      runFeed(line.south());
      line.waitUntil(() -> batchesAtNorth.size() >= 3, "the restarted node has sent batches");
      assertThat(batchesAtNorth)
          .extracting(SharedPositionsTest::payloadOf)
          .containsOnly(new PositionBatch(PositionBatch.Status.WITHHELD, List.of()));

      assertSucceeded(line.south().submit(new PositionRequest.Sending(NORTH, true)));
      awaitState(line, line.north(), SharingState.RUNNING);
      assertSucceeded(
          line.north()
              .submit(new StatusRequest.State(PartyState.SUSPENDED, null, null, "suspended")));
      awaitState(line, line.south(), SharingState.PAUSED);
      awaitState(line, line.north(), SharingState.PAUSED);
      assertThat(shared(line.south()).links().getFirst().flights()).isEmpty();
    }
  }

  /** South's node is stopped, and the test signs batches with its key. */
  @Test
  void falseReportsLeaveTheOwnAlertInPlaceAndBadBatchesAreCounted() throws IOException {
    try (TwoNodes line = newLine(OURS, DARK)) {
      line.start().agreeOnTerms(termsWithSharing(line));
      String ours = ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8.1 E", 30_000);
      String dark = ScriptedFlights.activate(line, line.south(), "DARK", "47 N 8.4 E", 30_000);
      runFeed(line.north());
      line.waitUntil(
          () -> !line.north().alerts().alerts(false).isEmpty() && !batchesAtNorth.isEmpty(),
          "North has its own alert");
      long number = line.north().alerts().alerts(false).getFirst().number();
      line.stop(SOUTH);

      // South claims that both aircraft are far away.
      CborMap lie =
          PositionBatch.CODEC.encode(
              new PositionBatch(
                  PositionBatch.Status.COMPLETE, List.of(farAway(dark), farAway(ours))));
      line.waitUntil(() -> post(line, signedBySouth(line, lie)) == 204, "the batch is accepted");
      line.waitUntil(
          () -> !shared(line.north()).tracks().isEmpty(), "North shows the false position");
      assertThat(shared(line.north()).tracks())
          .extracting(ReportedTrack::entity)
          .containsExactly(dark);
      assertThat(line.north().alerts().alerts(false))
          .singleElement()
          .matches(each -> each.number() == number && each.state() != AlertState.PAST);
      assertThat(line.north().traffic().tracks(100))
          .hasSize(2)
          .allMatch(each -> each.source().equals("own"));

      long skipped = shared(line.north()).links().getFirst().skipped();
      byte[] forged = signedBySouth(line, lie);
      forged[forged.length - 1] ^= 1;
      assertThat(post(line, forged)).isEqualTo(403);
      assertThat(post(line, new byte[200])).isEqualTo(422);
      assertThat(post(line, new byte[PeerEndpoints.Call.POSITIONS.bodyBytesMax() + 1]))
          .isEqualTo(413);
      assertThat(post(line, batchesAtNorth.getFirst().bytes())).isEqualTo(409);
      assertThat(post(line, signedBySouth(line, CborMap.builder().put(1, 9).build())))
          .isEqualTo(422);
      assertThat(shared(line.north()).unattributed()).isEqualTo(2);
      assertThat(shared(line.north()).links().getFirst().skipped()).isEqualTo(skipped + 2);
      line.peerEndpoints(NORTH).onCallOverLimit(SOUTH, PeerEndpoints.Call.POSITIONS);
      line.peerEndpoints(NORTH).onCallOverLimit(SOUTH, PeerEndpoints.Call.DETAILS);
      assertThat(shared(line.north()).links().getFirst().skipped()).isEqualTo(skipped + 3);
    }
  }

  @Test
  void bundleVerifierChecksTheAttachedReports() throws Exception {
    try (TwoNodes line = newLine()) {
      line.start().agreeOnTerms(termsWithSharing(line));
      ScriptedFlights.activate(line, line.north(), "BLOCK", "47 N 8.25 E", 30_000);
      ScriptedFlights.activate(line, line.south(), "DARK", "47 N 8.4 E", 30_000);
      line.waitUntil(() -> batchesAtNorth.size() >= 3, "South has sent three batches");
      byte[] forged = batchesAtNorth.get(2).bytes();
      forged[forged.length - 1] ^= 1;
      byte[] file =
          PositionEvidence.write(
              List.of(batchesAtNorth.get(0).bytes(), batchesAtNorth.get(1).bytes(), forged));

      var open =
          new IncidentRequest.Open(
              "Near pass",
              BundleTest.isoTimeMinutesFromNow(-2),
              BundleTest.isoTimeMinutesFromNow(-1),
              "47 N 8 E",
              null,
              null,
              "Too close.",
              List.of());
      String incident = Objects.requireNonNull(assertSucceeded(line.north().submit(open)).id());
      assertSucceeded(
          line.north()
              .submit(
                  new IncidentRequest.Seal(
                      SealedSort.TRACK,
                      "South's reports",
                      Merkle.plain(file).hex(),
                      file.length,
                      null,
                      null,
                      incident)));
      line.waitUntil(
          () -> line.north().submit(new IncidentRequest.KeepSealed(file)).done(),
          "the file is stored");
      line.awaitAllEntriesConfirmedAtSouth();
      line.waitUntil(
          () ->
              checkBundle(line, incident)
                  .filter(result -> result.held().toString().contains("position reports"))
                  .isPresent(),
          "the bundle contains the file");

      BundleCheck.Result result = checkBundle(line, incident).orElseThrow();
      assertThat(result.fault()).isNull();
      assertThat(result.held())
          .anyMatch(each -> each.matches("2 position reports .* signed by south"));
      assertThat(result.open()).anyMatch(each -> each.matches("1 position reports .* damaged.*"));
    }
  }

  private static Optional<BundleCheck.Result> checkBundle(TwoNodes line, String incident) {
    return BundleTest.tryExportBundle(line.north(), incident, true)
        .map(bytes -> {
          try {
            return new BundleCheck(Archive.unpack(bytes), Map.of()).run();
          } catch (Archive.InvalidBundleException e) {
            throw new AssertionError(e);
          }
        });
  }

  private static PositionBatch.Report farAway(String entity) {
    return new PositionBatch.Report(
        new EntityId(HexFormat.of().parseHex(entity)),
        0,
        1_000_000,
        1_000_000,
        Optional.of(5_000),
        Optional.empty(),
        Optional.of(0),
        Optional.of(300),
        Optional.of(0));
  }

  private byte[] signedBySouth(TwoNodes line, CborMap payload) {
    Document.Header real = batchesAtNorth.getFirst().header();
    Document.Header header =
        new Document.Header(
            real.line(),
            SOUTH,
            real.node(),
            NORTH,
            DocumentType.POSITIONS,
            real.nonce(),
            Micros.fromInstant(line.clock.instant()));
    try {
      return Document.sign(
              PartyKeys.openOrGenerate(line.dataFolder(SOUTH).resolve("keys"), line.random).node(),
              header,
              payload)
          .bytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int post(TwoNodes line, byte[] body) {
    return line.peerEndpoints(NORTH).post(PeerEndpoints.Call.POSITIONS, body).status();
  }

  @Test
  void telemetryOfADeviatingFlightRaisesAnAlertWithoutTheClause() throws IOException {
    try (TwoNodes line = newLine(OURS)) {
      Times usual = TermsDefaults.TIMES;
      Times times =
          new Times(
              usual.replyByUs(),
              usual.acceptByUs(),
              usual.lineCheckEveryUs(),
              usual.noticeLeadUs(),
              1_000_000);
      line.start().agreeOnTerms(line.defaultTerms().toDraft().set(Times.CLAUSE, times).build());
      ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8 E", 30_000);
      String dark = ScriptedFlights.activate(line, line.south(), "DARK", "48 N 9 E", 30_000);
      runFeed(line.north());
      runFeed(line.south());
      assertSucceeded(
          line.south().submit(new NoticeRequest.ChangeState(dark, NoticeStatus.NONCONFORMING)));
      line.waitUntil(() -> adviceAtNorth(line).isPresent(), "North has an alert");
      assertThat(adviceAtNorth(line).orElseThrow().entity()).isEqualTo(dark);
      assertThat(batchesAtNorth).isEmpty();
    }
  }

  @Test
  void clauseIsRefusedWithAnExplanationUnderOlderRules() throws IOException {
    try (TwoNodes line = new TwoNodes(folder, RulesVersion.TWO)) {
      line.start().agreeOnTerms();
      Terms next =
          line.defaultTerms()
              .draftSuccessor()
              .set(PositionSharing.CLAUSE, termsWithSharing(line).get(PositionSharing.CLAUSE))
              .build();
      Reply reply = line.north().submit(new TermsRequest.Propose(next.encode()));
      assertThat(reply.done()).isFalse();
      assertThat(reply.sentence().toString()).contains("need version 3 of the rules");
      assertThat(String.valueOf(shared(line.south()).unavailable()))
          .contains("need version 3 of the rules");
    }
  }
}
