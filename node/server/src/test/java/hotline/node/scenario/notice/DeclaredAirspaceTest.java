package hotline.node.scenario.notice;

import static hotline.node.scenario.PlannerFixture.EAST_POSITION;
import static hotline.node.scenario.PlannerFixture.WEST_POSITION;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.input.FieldReader;
import hotline.api.query.FlightAttentionApi.OutOfTimeFlight;
import hotline.api.query.FlightCheck;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews.Plan;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.api.view.SequencerState;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.line.terms.ZoneMinima;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.record.statement.Mode;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests which airspace a flight occupies, and when. The zone around 47 N 8 E has a horizontal
 * minimum of 10 NM.
 */
@GateTest
class DeclaredAirspaceTest {
  private TwoNodes line;
  private PlannerFixture planner;

  @BeforeEach
  void startLine(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start();
    Terms terms = line.defaultTerms();
    Zone zone = terms.zones().getFirst();
    var minima = new ZoneMinima(10 * 1_852_000, 1_000);
    line.agreeOnTerms(
        terms
            .toDraft()
            .set(
                Zone.CLAUSE,
                List.of(new Zone(zone.zone(), zone.title(), zone.cells(), zone.outline(), minima)))
            .build());
    planner = new PlannerFixture(line);
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  private void changeState(LineApi party, String flight, NoticeStatus state) {
    assertSucceeded(party.submit(new NoticeRequest.ChangeState(flight, state)));
    for (LineApi each : List.of(line.north(), line.south())) {
      line.waitUntil(() -> line.findNotice(each, flight).state() == state, "the state is recorded");
    }
  }

  @Test
  void conflictsUseAndNameTheMinimaOfZonesAndHighLevels() {
    planner.declareFlight(
        line.north(), planner.blockNotice("N1", WEST_POSITION, 420, 430, 60, 120));
    planner.declareFlight(
        line.south(), planner.blockNotice("S1", WEST_POSITION, 440, 450, 60, 120));
    planner.declareFlight(
        line.north(), planner.blockNotice("N2", "46.78 N 8 E", 100, 110, 70, 120));
    planner.declareFlight(
        line.south(), planner.blockNotice("S2", "47.22 N 8 E", 100, 110, 70, 120));
    planner.awaitConflicts(2);
    for (LineApi party : List.of(line.north(), line.south())) {
      assertThat(party.conflicts().conflicts(false))
          .extracting(each -> requireNonNull(each.minima()).text().toString())
          .satisfiesExactly(
              high -> assertThat(high).matches("5(.0)? NM or 2,?000 ft, above FL410"),
              zone -> assertThat(zone).matches("10(.0)? NM or 1,?000 ft, in the zone West"));
    }
    Plan plan = planner.applyPlan(line.south(), planner.createPlan(line.south(), false));
    assertThat(plan.moves()).hasSize(2);
    planner.awaitConflicts(0);
  }

  @Test
  void typedEdgeAlongAParallelContainsThatParallelAndDoesNotGrowAgain() {
    var box = outline("BOX", List.of("68 N 10 E", "68 N 30 E", "70 N 30 E", "70 N 10 E"));
    String flight = planner.declareFlight(line.north(), box);
    var inside =
        new NoticeRequest.Volume(
            List.of("68.05 N 20 E"), "1 NM", "FL100", "FL110", "+60", "+120", null);
    assertThat(
            line.south()
                .flightChecks()
                .checkFlight(
                    NoticeRequest.Declare.builder("transit")
                        .label("IN")
                        .volumes(List.of(inside))
                        .build())
                .free())
        .isFalse();
    assertThat(line.north().flightChecks().checkFlight(box).preview().route())
        .contains("long edges");
    List<String> enlarged =
        FieldReader.toExactRequestVolume(line.findNotice(line.north(), flight).volumes().getFirst())
            .outline();
    assertThat(enlarged).hasSizeGreaterThan(4);
    assertThat(
            line.north().flightChecks().checkFlight(outline("AGAIN", enlarged)).preview().route())
        .isNull();
  }

  private static NoticeRequest.Declare outline(String label, List<String> corners) {
    var volume = new NoticeRequest.Volume(corners, null, "FL100", "FL110", "+60", "+120", null);
    return NoticeRequest.Declare.builder("transit").label(label).volumes(List.of(volume)).build();
  }

  @Test
  void flightActivatedEarlyHoldsItsFirstAirspaceForAnHour() {
    String early =
        planner.declareFlight(
            line.south(), planner.blockNotice("EARLY", WEST_POSITION, 200, 220, 120, 150));
    String taxiing =
        planner.declareFlight(
            line.south(), planner.blockNotice("TAXI", EAST_POSITION, 200, 220, 10, 150));
    changeState(line.south(), early, NoticeStatus.ACTIVATED);
    changeState(line.south(), taxiing, NoticeStatus.ACTIVATED);
    assertThat(outOfTime(line.south())).extracting(OutOfTimeFlight::entity).containsExactly(early);
    assertThat(outOfTime(line.north())).isEmpty();

    var draft = planner.blockNotice("THERE", WEST_POSITION, 200, 220, 0, 90);
    FlightCheck check = line.north().flightChecks().checkFlight(draft);
    assertThat(check.free()).isFalse();
    assertThat(check.summary()).contains("outside its declared time").doesNotContain("is clear");
    assertThat(check.preview().conflicts())
        .extracting(FlightViews.Conflict::certainty)
        .containsExactly(Certainty.POSSIBLE);
    String below =
        planner.declareFlight(
            line.north(), planner.blockNotice("BELOW", WEST_POSITION, 170, 180, 5, 30));
    assertThat(
            line.north()
                .submit(new NoticeRequest.Shift(below, 2_000L, null, null, null, true))
                .code())
        .isEqualTo("move-not-allowed");

    planner.declareFlight(line.north(), draft);
    for (LineApi party : List.of(line.north(), line.south())) {
      assertThat(outOfTime(party)).singleElement().matches(each -> each.early() && each.urgent());
      awaitSoundingItems(party, ItemKind.OUT_OF_TIME_FLIGHT, 1);
    }
    line.advanceClockMinutes(61);
    assertThat(outOfTime(line.north()))
        .singleElement()
        .matches(each -> each.heldUntil() == null && !each.urgent());
    awaitSoundingItems(line.north(), ItemKind.OUT_OF_TIME_FLIGHT, 0);
    assertThat(line.north().conflicts().conflicts(true)).isEmpty();
  }

  @Test
  void flightThatIsNotEndedHoldsItsLastAirspaceUntilItIsEnded() {
    String late =
        planner.declareFlight(
            line.south(), planner.blockNotice("LATE", WEST_POSITION, 200, 220, 0, 2));
    changeState(line.south(), late, NoticeStatus.ACTIVATED);
    planner.declareFlight(
        line.north(), planner.blockNotice("NEXT", WEST_POSITION, 200, 220, 2, 30));
    assertThat(outOfTime(line.south())).isEmpty();
    line.advanceClockMinutes(4);
    assertThat(outOfTime(line.north()))
        .singleElement()
        .matches(each -> !each.early() && each.urgent() && each.nearby().equals(List.of("NEXT")));
    assertThat(outOfTime(line.south()).getFirst().nearby())
        .singleElement()
        .asString()
        .startsWith("N-");
    assertSucceeded(line.south().submit(new NoticeRequest.ChangeState(late, NoticeStatus.ENDED)));
    line.waitUntil(() -> outOfTime(line.north()).isEmpty(), "the flight has ended");
  }

  private void awaitSoundingItems(LineApi party, ItemKind kind, int count) {
    line.waitUntil(
        () ->
            party.todo().todoItems().stream()
                    .filter(each -> each.kind() == kind && each.sounding())
                    .count()
                == count,
        count + " items of the kind " + kind + " sound");
  }

  private static List<OutOfTimeFlight> outOfTime(LineApi party) {
    return party.flightAttention().outOfTimeFlights();
  }

  @Test
  void checkOfAnExerciseMentionsLiveFlights() throws IOException {
    String live =
        planner.declareFlight(
            line.north(), planner.blockNotice("LIVE", WEST_POSITION, 200, 220, 0, 60));
    line.awaitAllEntriesConfirmedAtSouth();
    line.stop(SOUTH);
    line.southMode = Mode.EXERCISE;
    line.start(SOUTH);
    line.waitUntil(
        () ->
            line.south().line().record().sequencer() == SequencerState.REACHED
                && line.south().line().troubles().stream()
                    .noneMatch(each -> each.code().startsWith("not-reachable")),
        "south has restarted");
    assertThat(
            line.south()
                .flightChecks()
                .checkFlight(planner.blockNotice("DRILL", WEST_POSITION, 200, 220, 0, 60))
                .summary())
        .contains(line.findNotice(line.north(), live).reference())
        .doesNotContain("is clear");
    assertThat(
            line.south()
                .flightChecks()
                .checkFlight(planner.blockNotice("AWAY", EAST_POSITION, 200, 220, 0, 60))
                .summary())
        .contains("is clear");
  }

  private static NoticeRequest.Declare route(String label, String from, String to, String start) {
    return NoticeRequest.Declare.builder("transit")
        .label(label)
        .route(
            new NoticeRequest.Route(List.of(from, to), "FL300", null, null, start, null, "480 kt"))
        .build();
  }

  /** Two aircraft in trail, 100 s or 13 NM apart. They keep 5 NM even if they gain 30 s. */
  @Test
  void conflictOfMarginsIsQuietUntilAFlightDeviatesOrAPartyIsUnable() {
    var start = line.clock.instant().plusSeconds(300);
    String first =
        planner.declareFlight(
            line.north(), route("LEAD", "40 N 8 E", "41 N 8 E", start.toString()));
    planner.declareFlight(
        line.south(), route("TRAIL", "40 N 8 E", "41 N 8 E", start.plusSeconds(100).toString()));
    planner.awaitConflicts(1);
    awaitQuiet(true);
    changeState(line.north(), first, NoticeStatus.NONCONFORMING);
    awaitQuiet(false);
    changeState(line.north(), first, NoticeStatus.ACTIVATED);
    awaitQuiet(true);
    String message =
        requireNonNull(line.south().conflicts().conflicts(false).getFirst().messageId());
    assertSucceeded(
        line.south().submit(new MessageRequest.Answer(message, AnswerWord.UNABLE, null)));
    awaitQuiet(false);

    planner.declareFlight(
        line.south(), route("CLOSE", "40 N 8 E", "41 N 8 E", start.minusSeconds(60).toString()));
    planner.awaitConflicts(2);
    assertThat(line.north().conflicts().conflicts(false))
        .extracting(FlightViews.Conflict::marginsOnly)
        .containsExactlyInAnyOrder(true, false);
  }

  private void awaitQuiet(boolean quiet) {
    for (LineApi party : List.of(line.north(), line.south())) {
      line.waitUntil(
          () -> party.conflicts().conflicts(false).getFirst().quiet() == quiet,
          "the conflict is " + (quiet ? "quiet" : "not quiet"));
      awaitSoundingItems(party, ItemKind.CONFLICT, quiet ? 0 : 1);
    }
  }

  private NoticeRequest.Declare areas(String label, int floor, int ceiling, String... places) {
    List<NoticeRequest.Volume> volumes = new ArrayList<>();
    for (String place : places) {
      volumes.addAll(planner.blockNotice(label, place, floor, ceiling, 60, 180).volumes());
    }
    return NoticeRequest.Declare.builder("transit").label(label).volumes(volumes).build();
  }

  /** In each pair, one flight can only climb to the other's level, and the other only descend. */
  @Test
  void planSurvivesARestartAndNamesTheFlightsThatItLeftTogether() throws IOException {
    for (String lat : List.of("30 N ", "32 N ")) {
      planner.declareFlight(line.north(), areas("X" + lat.strip(), 160, 210, lat + "1 E"));
      planner.declareFlight(line.north(), areas("Y" + lat.strip(), 215, 260, lat + "2 E"));
      planner.declareFlight(
          line.south(), areas("A" + lat.strip(), 200, 205, lat + "0 E", lat + "1 E"));
      planner.declareFlight(
          line.south(), areas("B" + lat.strip(), 220, 225, lat + "0 E", lat + "2 E"));
    }
    planner.awaitConflicts(4);
    Plan plan = planner.createPlan(line.south(), false);
    assertThat(plan.moves()).hasSize(4);
    AtomicBoolean isCut = cutSubmissionsAfterTheFirstAmendment();
    line.south().submit(new PlanRequest.Apply(plan.id(), null));
    line.waitUntil(
        () -> line.south().line().outbox().waiting() > 0 && appliedMoves() == 1,
        "the second move waits");
    line.stop(SOUTH);
    line.start(SOUTH);

    assertThat(line.south().planner().plan().orElseThrow().summary()).contains("node stopped");
    assertThat(appliedMoves()).isEqualTo(1);
    assertThat(line.south().planner().ownConflicts())
        .singleElement()
        .satisfies(each ->
            assertThat(List.of(each.firstName().charAt(0), each.secondName().charAt(0)))
                .containsExactlyInAnyOrder('A', 'B'));
    awaitSoundingItems(line.south(), ItemKind.OWN_CONFLICT, 1);
    isCut.set(false);
    line.waitUntil(() -> line.south().line().outbox().waiting() == 0, "the outbox is empty");
    assertThat(planner.applyPlan(line.south(), plan).moves())
        .hasSize(4)
        .allMatch(PlannedMove::applied);
    planner.awaitConflicts(0);
    assertThat(line.south().planner().ownConflicts()).isEmpty();
    line.stop(SOUTH);
    line.start(SOUTH);
    assertThat(line.south().planner().plan()).isEmpty();
  }

  @Test
  void flightsThatAlreadyOverlappedAndMovedTogetherAreNotBlamedOnThePlan() {
    planner.declareFlight(line.north(), areas("X", 150, 210, "30 N 1 E"));
    planner.declareFlight(line.south(), areas("A", 200, 205, "30 N 0 E", "30 N 1 E"));
    planner.declareFlight(line.south(), areas("B", 203, 230, "30 N 0 E", "30 N 1 E"));
    planner.awaitConflicts(2);
    Plan plan = planner.createPlan(line.south(), false);
    assertThat(plan.moves()).hasSize(2).anyMatch(move -> !move.requires().isEmpty());

    assertThat(planner.applyPlan(line.south(), plan).moves()).allMatch(PlannedMove::applied);

    planner.awaitConflicts(0);
    assertThat(line.south().planner().ownConflicts()).isEmpty();
  }

  private long appliedMoves() {
    return line.south().planner().plan().orElseThrow().moves().stream()
        .filter(PlannedMove::applied)
        .count();
  }

  /** Makes the host unavailable for submissions while the returned flag is set. */
  private AtomicBoolean cutSubmissionsAfterTheFirstAmendment() {
    AtomicBoolean isCut = new AtomicBoolean(true);
    line.interceptNorth(honest ->
        new PeerEndpoints() {
          @Override
          public PeerReply post(Call call, byte[] body) {
            boolean isRefused =
                List.of(Call.STATEMENTS, Call.BATCH, Call.NEXT_BATCH).contains(call)
                    && isCut.get()
                    && line.north().notices().notices(false).stream()
                        .anyMatch(each -> each.version() > 1);
            return isRefused ? PeerReply.empty(503) : honest.post(call, body);
          }

          @Override
          public PeerReply serveFile(Log log, String path) {
            return honest.serveFile(log, path);
          }
        });
    return isCut;
  }
}
