package hotline.node.scenario.casefile;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hotline.api.Reply;
import hotline.api.query.CaseworkApi.Acknowledgement;
import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.query.CaseworkApi.WaitingKind;
import hotline.api.query.CaseworkApi.WaitingStep;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.request.AlertRequest;
import hotline.api.request.BreachRequest;
import hotline.api.request.CaseRequest;
import hotline.api.request.FileRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.request.WaitingItemRequest;
import hotline.api.view.Content;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.casefile.BreachWord;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.ExhibitSort;
import hotline.api.view.casefile.SealedSort;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.FeedKind;
import hotline.node.config.AlertConfig;
import hotline.node.config.ConformanceConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import hotline.record.merkle.Merkle;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests, on two real nodes, opening an incident in one step and the items that wait for a party.
 */
@RatisInGate
class CaseworkTest {
  @TempDir private Path folder;

  private static String submitForId(LineApi api, Request request) {
    return Objects.requireNonNull(assertSucceeded(api.submit(request)).id());
  }

  /** Starts a line on which North has a feed of two aircraft that fly head-on along 7° E. */
  private TwoNodes startLineWithFeed(int speed) throws IOException {
    StringBuilder rows =
        new StringBuilder(
            "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
                + "vertical_rate_fpm\n");
    for (int second = 0; second < 2_400; second++) {
      double degrees = second * 0.00216;
      rows.append(
          String.format(
              Locale.ROOT,
              "%1$d,00000a,NORTH1,%2$.6f,7,30000,466,0,0%n"
                  + "%1$d,00000b,SOUTH1,%3$.6f,7,30200,466,180,0%n",
              second,
              46 + degrees,
              46.5 - degrees));
    }
    Path file = Files.writeString(folder.resolve("near.csv"), rows);
    TwoNodes line = new TwoNodes(folder);
    line.northTrafficConfig =
        new TrafficConfig(
            List.of(new FeedConfig("near", FeedKind.CSV, file.toString(), null, speed, false)),
            TrafficConfig.DEFAULT_MINIMA,
            TrafficConfig.DEFAULT_JITTER_FT,
            TrafficConfig.DEFAULT_LOOK_AHEAD_S,
            ConformanceConfig.DEFAULT,
            AlertConfig.DEFAULT);
    return line.start().agreeOnTerms();
  }

  private static CaseViews.Incident awaitIncidentAtSouth(TwoNodes line, String id, int exhibits) {
    line.waitUntil(
        () ->
            line.south()
                .incidents()
                .incident(id)
                .filter(each -> each.exhibits().size() == exhibits)
                .isPresent(),
        "South has the incident with its exhibits");
    return line.south().incidents().incident(id).orElseThrow();
  }

  @Test
  @GateTest
  void incidentFromAlertHasBothTracksAndTheWarningButRevealsNoAircraft() throws IOException {
    try (TwoNodes line = startLineWithFeed(5)) {
      LineApi north = line.north();
      assertSucceeded(north.submit(new TrafficRequest.RunFeed("near", true)));
      line.waitUntil(
          () -> {
            var stored = north.viewAsOf(Instant.MAX).replay().traffic();
            return stored != null && !stored.alerts().isEmpty();
          },
          "an alert is in the traffic history");
      long alert = north.alerts().alerts(true).getFirst().number();
      String warning = submitForId(north, new AlertRequest.Warn(alert, "duty", ""));
      assertThat(north.casework().incidentForAlert(alert)).isEmpty();

      String id = submitForId(north, new IncidentRequest.OpenFrom(alert, null));

      CaseViews.Incident seen = awaitIncidentAtSouth(line, id, 3);
      assertThat(seen.refers()).containsExactly(warning);
      assertThat(seen.toString()).doesNotContain("NORTH1", "SOUTH1");
      assertThat(Objects.requireNonNull(seen.place()).latNanodegrees())
          .isBetween(46_200_000_000L, 46_300_000_000L);
      assertThat(Objects.requireNonNull(seen.band()).floor()).isEqualTo(29_900);
      for (CaseViews.Exhibit track : seen.exhibits().subList(1, 3)) {
        assertThat(track.sort()).isEqualTo(ExhibitSort.EVIDENCE);
        assertThat(
                line.south().sealedFiles().sealedContent(track.by().id()).map(Content::toByteArray))
            .isEmpty();
        byte[] file =
            north
                .sealedFiles()
                .sealedContent(track.by().id())
                .map(Content::toByteArray)
                .orElseThrow();
        assertThat(Merkle.plain(file).hex()).isEqualTo(track.digest());
        String row = "[-0-9T:.]+Z,46[.0-9]*,7,";
        row += track.equals(seen.exhibits().get(1)) ? "30000,.*,NORTH1" : "30200,.*,SOUTH1";
        String expected = row;
        assertThat(new String(file, StandardCharsets.UTF_8).lines().skip(1))
            .isNotEmpty()
            .allMatch(each -> each.matches(expected));
      }
      assertThat(submitForId(north, new IncidentRequest.OpenFrom(alert, null))).isEqualTo(id);
      assertThat(submitForId(north, new IncidentRequest.OpenFrom(null, warning))).isEqualTo(id);
      assertThat(north.casework().incidentForAlert(alert)).contains(seen.reference());
      assertThat(north.incidents().allIncidents()).hasSize(1);
      assertThat(north.submit(new IncidentRequest.OpenFrom(99L, null)).code())
          .isEqualTo("alert-unknown");
    }
  }

  @Test
  @GateTest
  void loggedAlertCanBeMarkedAndOpensAnIncidentAfterARestart() throws IOException {
    try (TwoNodes line = startLineWithFeed(20)) {
      assertSucceeded(line.north().submit(new TrafficRequest.RunFeed("near", true)));
      line.waitUntil(
          () ->
              line.north()
                  .alerts()
                  .loggedAlert(1)
                  .filter(each -> each.alert().state() == AlertState.PAST)
                  .isPresent(),
          "the end of the alert is stored");
      line.stop(NORTH);
      line.start(NORTH);
      line.runFor(Duration.ofSeconds(1));
      LineApi north = line.north();
      assertThat(north.alerts().alert(1)).isEmpty();

      for (boolean isMarked : List.of(true, false)) {
        assertSucceeded(north.submit(new AlertRequest.Nuisance(1, isMarked, "duty", "Ann")));
        assertThat(
                north.encounters().encounterLog("", "", "", false, "", 0, 9).totals().nuisances())
            .isEqualTo(isMarked ? 1 : 0);
      }
      assertThat(north.submit(new AlertRequest.Nuisance(2, true, "duty", "Ann")).code())
          .isEqualTo("alert-unknown");

      String id = submitForId(north, new IncidentRequest.OpenFrom(1L, null));
      CaseViews.Incident incident = awaitIncidentAtSouth(line, id, 3);
      assertThat(north.casework().incidentForAlert(1)).contains(incident.reference());
      assertThat(submitForId(north, new IncidentRequest.OpenFrom(1L, null))).isEqualTo(id);
    }
  }

  @Test
  @GateTest
  void stopOpensOneIncidentEvenIfRepeatedWhileTheHostIsNotRecording() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String stop =
          submitForId(line.north(), MessageRequest.Send.toAll(MessageKind.STOP, null, null));
      line.waitUntil(() -> line.south().messages().message(stop).isPresent(), "the STOP arrives");
      submitForId(line.south(), new MessageRequest.Accept(stop, "duty", "Jo South"));
      line.waitUntil(
          () -> !line.north().casework().acknowledgements(stop).isEmpty(), "it is acknowledged");
      assertThat(line.north().casework().acknowledgements(stop))
          .extracting(Acknowledgement::party, Acknowledgement::officer)
          .containsExactly(tuple(SOUTH, "Jo South (duty)"));
      String lifting = submitForId(line.north(), new MessageRequest.Lift(stop));
      line.waitUntil(() -> line.south().messages().message(lifting).isPresent(), "it is lifted");
      assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));

      Reply first = line.south().submit(new IncidentRequest.OpenFrom(null, stop));
      assertThat(first.state()).isEqualTo(Reply.State.QUEUED);
      String id = Objects.requireNonNull(first.id());
      assertThat(submitForId(line.south(), new IncidentRequest.OpenFrom(null, stop))).isEqualTo(id);
      byte[] file = {1, 2, 3};
      String digest = Merkle.plain(file).hex();
      submitForId(
          line.south(),
          new IncidentRequest.Seal(SealedSort.FILE, "Log", digest, 3, null, null, id));
      assertSucceeded(line.south().submit(new IncidentRequest.KeepSealed(file)));
      assertThat(line.south().casework().storedFile(digest).orElseThrow().bytes()).isEqualTo(3);

      assertSucceeded(line.north().submit(new RecordRequest.Sequencer(true)));
      CaseViews.Incident incident = awaitIncidentAtSouth(line, id, 2);
      assertThat(incident.title()).startsWith("STOP from north at ");
      assertThat(incident.refers()).containsExactly(stop, lifting);
      assertThat(submitForId(line.south(), new IncidentRequest.OpenFrom(null, stop))).isEqualTo(id);
      assertThat(line.south().incidents().allIncidents()).hasSize(1);
      assertThat(line.south().submit(new IncidentRequest.OpenFrom(1L, stop)).done()).isFalse();
      assertThat(line.south().submit(new IncidentRequest.OpenFrom(null, id)).done()).isFalse();
    }
  }

  @Test
  @GateTest
  void itemsWaitAcrossARestartUntilTheyAreAnswered() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      String from = "2026-01-22T10:00Z";
      String to = "2026-01-22T10:10Z";
      String breach =
          submitForId(
              north,
              new BreachRequest.Claim(
                  SOUTH, 15, null, null, from, to, null, null, null, null, "Late."));
      String incident =
          submitForId(
              north,
              new IncidentRequest.Open("Pass", from, to, null, null, null, "Close.", List.of()));
      String file =
          submitForId(north, new CaseRequest.Open("Buffers", List.of("East"), List.of(), "chair"));
      var clause = new TermsRequest.SheetClause("reply-by", List.of("2 min"));
      submitForId(north, new TermsRequest.Sheet(null, List.of(clause), null, null));
      String offer = submitForId(line.south(), new StatusRequest.Offer(null, "Both.", 600));
      line.waitUntil(() -> !north.restorationOffers().offers().isEmpty(), "North has the offer");
      submitForId(north, new StatusRequest.Decide(offer, StatusRequest.Verb.ACCEPT, null));
      line.waitUntil(() -> line.south().casework().waitingItems().size() == 5, "five items wait");
      assertThat(line.south().casework().waitingItems())
          .allMatch(item -> item.party().equals(NORTH) && !item.seen())
          .extracting(WaitingItem::kind)
          .containsExactly(
              WaitingKind.BREACH,
              WaitingKind.INCIDENT,
              WaitingKind.CASE,
              WaitingKind.TERMS,
              WaitingKind.OFFER_ACCEPTED);
      assertThat(north.casework().waitingItems()).isEmpty();

      assertSucceeded(line.south().submit(new WaitingItemRequest.MarkSeen(breach)));
      assertSucceeded(line.south().submit(new WaitingItemRequest.MarkSeen(offer)));
      assertThat(line.south().submit(new WaitingItemRequest.MarkSeen("00")).done()).isFalse();
      line.stop(SOUTH);
      line.start(SOUTH);
      LineApi south = line.south();
      List<WaitingItem> items = south.casework().waitingItems();
      assertThat(items).extracting(WaitingItem::seen).containsExactly(true, false, false, false);

      submitForId(south, new BreachRequest.Answer(breach, BreachWord.NO_COMMENT, null, null));
      submitForId(south, new IncidentRequest.Account(incident, "Not close."));
      submitForId(south, new CaseRequest.Position(file, 1, "Wider.", "envoy"));
      submitForId(south, new TermsRequest.Decide(items.getLast().id(), TermsRequest.Verb.SIGN, ""));
      line.waitUntil(() -> south.casework().waitingItems().isEmpty(), "nothing waits");
    }
  }

  @Test
  @GateTest
  void incidentFromAlertNamesOurFlightAndNoDistantMessage() throws IOException {
    try (TwoNodes line = startLineWithFeed(5)) {
      LineApi north = line.north();
      var area =
          new NoticeRequest.Volume(
              List.of("46.2 N 7 E"),
              "30 NM",
              "FL290",
              "FL310",
              TwoNodes.START.toString(),
              TwoNodes.START.plusSeconds(3_600).toString(),
              null);
      submitForId(
          north,
          NoticeRequest.Declare.builder("transit").label("NORTH1").volumes(List.of(area)).build());
      FlightViews.Notice flight = north.notices().notices(false).getFirst();
      submitForId(north, new NoticeRequest.ChangeState(flight.entity(), NoticeStatus.ACTIVATED));
      submitForId(
          north, new MessageRequest.Stop(null, null, null, "48.2 N 7 E", null, null, null, null));
      String near =
          submitForId(
              north,
              new MessageRequest.Stop(null, null, null, "46.3 N 7 E", null, null, null, null));
      assertSucceeded(north.submit(new TrafficRequest.RunFeed("near", true)));
      line.waitUntil(
          () -> north.alerts().alerts(true).stream().anyMatch(each -> each.first().own()),
          "an alert for our aircraft");

      String id =
          submitForId(
              north,
              new IncidentRequest.OpenFrom(north.alerts().alerts(true).getFirst().number(), null));

      line.waitUntil(
          () -> line.south().incidents().incident(id).isPresent(), "South has the incident");
      assertThat(line.south().incidents().incident(id).orElseThrow().refers())
          .containsExactlyInAnyOrder(flight.reference(), near);
    }
  }

  private static void awaitSteps(TwoNodes line, LineApi party, WaitingStep... steps) {
    line.waitUntil(
        () ->
            party.casework().waitingItems().stream()
                .map(WaitingItem::step)
                .toList()
                .equals(List.of(steps)),
        "the waiting steps are " + List.of(steps));
  }

  private static void seeOutcome(TwoNodes line, WaitingStep outcome) {
    awaitSteps(line, line.north(), outcome);
    assertThat(line.north().todo().todoItems())
        .filteredOn(each -> each.kind() == ItemKind.CASEWORK)
        .singleElement()
        .matches(each -> !each.sounding());
    assertSucceeded(
        line.north()
            .submit(
                new WaitingItemRequest.MarkSeen(
                    line.north().casework().waitingItems().getFirst().id())));
    awaitSteps(line, line.north());
  }

  @Test
  @GateTest
  void everyProposalAwaitsItsAnswerAndItsAuthorLearnsTheOutcome() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      LineApi south = line.south();
      String from = "2026-01-22T10:00Z";
      String to = "2026-01-22T10:10Z";
      String incident =
          submitForId(
              north,
              new IncidentRequest.Open("Pass", from, to, null, null, null, "Close.", List.of()));
      awaitSteps(line, south, WaitingStep.ANSWER);
      submitForId(south, new IncidentRequest.Account(incident, "Not close."));

      seeOutcome(line, WaitingStep.ANSWERED);
      String fact = submitForId(north, new FileRequest.Fact(incident, "1 NM.", List.of()));
      awaitSteps(line, south, WaitingStep.FACT);
      submitForId(south, new FileRequest.Veto(fact, "All", "It was 3 NM.", null));
      seeOutcome(line, WaitingStep.VETOED);

      String finding =
          submitForId(north, new IncidentRequest.Finding(incident, "No risk.", List.of()));
      awaitSteps(line, south, WaitingStep.FINDING);
      submitForId(south, new FileRequest.Agree(finding, "Some risk.", null));
      seeOutcome(line, WaitingStep.DISSENTED);

      String later = TwoNodes.START.plusSeconds(3_600).toString();
      String task =
          submitForId(north, new FileRequest.Due(incident, SOUTH, "Brief the crews.", later));
      awaitSteps(line, south, WaitingStep.TASK);
      submitForId(south, new FileRequest.Done(task, "Briefed."));
      seeOutcome(line, WaitingStep.DONE);

      submitForId(north, new IncidentRequest.Finding(incident, "Unsigned.", List.of()));
      submitForId(north, new FileRequest.Close(incident, "", null));
      awaitSteps(line, south, WaitingStep.FINDING, WaitingStep.CLOSING);
      submitForId(south, new FileRequest.Close(incident, "", null));
      seeOutcome(line, WaitingStep.UNSIGNED);

      String breach =
          submitForId(
              north,
              new BreachRequest.Claim(
                  SOUTH, 15, null, null, from, to, null, null, null, null, "Late."));
      awaitSteps(line, south, WaitingStep.ANSWER);
      submitForId(south, new BreachRequest.Answer(breach, BreachWord.NEEDS_TIME, later, null));
      awaitSteps(line, south, WaitingStep.PROMISED_ANSWER);
      seeOutcome(line, WaitingStep.ANSWERED);
      submitForId(south, new BreachRequest.Answer(breach, BreachWord.DISPUTES, null, "On time."));
      seeOutcome(line, WaitingStep.DISPUTED);

      for (TermsRequest.Verb verb : List.of(TermsRequest.Verb.REFUSE, TermsRequest.Verb.SIGN)) {
        boolean signs = verb == TermsRequest.Verb.SIGN;
        awaitSteps(line, south);
        var clause = new TermsRequest.SheetClause("reply-by", List.of(signs ? "2 min" : "3 min"));
        submitForId(north, new TermsRequest.Sheet(null, List.of(clause), null, null));
        awaitSteps(line, south, WaitingStep.ANSWER);
        submitForId(
            south,
            new TermsRequest.Decide(
                south.casework().waitingItems().getFirst().id(), verb, signs ? "" : "Too slow."));
        seeOutcome(line, signs ? WaitingStep.AGREED : WaitingStep.VETOED);
      }
    }
  }
}
