package hotline.node.scenario.notice;

import static hotline.node.scenario.PlannerFixture.EAST_POSITION;
import static hotline.node.scenario.PlannerFixture.WEST_POSITION;
import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightMoves;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews.FlightLock;
import hotline.api.view.PlanViews.Plan;
import hotline.api.view.PlanViews.PlanState;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.api.view.PlanViews.RemainingConflict;
import hotline.api.view.PlanViews.RemainingReason;
import hotline.line.terms.Limits;
import hotline.line.terms.TermsDefaults;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the planner on two real nodes under the default terms, which have a vertical minimum of
 * 1,000 ft and limit moves to 2,000 ft and 10 minutes.
 */
@GateTest
class PlannerTest {
  @TempDir Path folder;

  @Test
  void plannerRespectsMinimaAndMeasuresMoveLimitsFromOriginalFlightAfterRestart() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture planner = new PlannerFixture(line);
      planner.declareFlight(
          line.north(), planner.blockNotice("N", WEST_POSITION, 100, 200, 60, 120));
      NoticeRequest.Declare entered = planner.blockNotice("S", WEST_POSITION, 180, 220, 60, 120);
      String flight = planner.declareFlight(line.south(), entered);
      planner.awaitConflicts(1);
      String conflictMessageId =
          Objects.requireNonNull(line.south().conflicts().conflicts(false).getFirst().messageId());

      // Moving South's flight up to FL200-240 would touch North's block, and moving it to FL210-250
      // would exceed the limit of 2,000 ft.
      assertThat(line.south().planner().findShift(flight)).isEmpty();
      assertThat(remainingConflictReasons(planner.createPlan(line.south(), false)))
          .containsExactly(RemainingReason.LIMITS);
      Plan wider = planner.createPlan(line.south(), true);
      assertThat(wider.moves())
          .extracting(PlannedMove::verticalFeet, PlannedMove::seconds, PlannedMove::resolves)
          .containsExactly(
              tuple(
                  3_000L,
                  0L,
                  List.of(line.south().conflicts().conflicts(false).getFirst().reference())));
      assertThat(line.findNotice(line.south(), flight).version()).isEqualTo(1);
      assertThat(planner.applyPlan(line.south(), wider).moves()).allMatch(PlannedMove::applied);
      planner.awaitConflicts(0);
      line.waitUntil(
          () ->
              "WILCO"
                  .equals(
                      line.north()
                          .messages()
                          .message(conflictMessageId)
                          .orElseThrow()
                          .delivery()
                          .answer()),
          "the answer WILCO is shown");
      assertThat(line.south().submit(new PlanRequest.Apply(wider.id(), null)).code())
          .isEqualTo("no-moves");

      assertSucceeded(line.south().submit(new PlanRequest.Lock(flight, null, true)));
      line.awaitAllEntriesConfirmedAtSouth();
      line.stop(SOUTH);
      LineApi south = line.start(SOUTH).api();
      line.waitUntil(
          () -> south.notices().notice(flight).filter(n -> n.version() == 2).isPresent(),
          "the restarted node shows the moved flight");
      assertThat(south.planner().locks())
          .extracting(FlightLock::entity, FlightLock::level, FlightLock::time)
          .containsExactly(tuple(flight, false, true));
      assertThat(south.submit(new NoticeRequest.Shift(flight, null, 60L, null)).code())
          .isEqualTo("locked");
      Reply further = south.submit(new NoticeRequest.Shift(flight, 500L, null, null));
      assertThat(further.code()).isEqualTo("shift-not-allowed");
      assertThat(further.sentence()).contains("already been moved 3000 ft up");

      var again = planner.blockNotice("S", WEST_POSITION, 210, 250, 60, 120).volumes();
      assertSucceeded(
          south.submit(
              NoticeRequest.Declare.builder("transit")
                  .entity(flight)
                  .label("S")
                  .volumes(again)
                  .build()));
      line.waitUntil(
          () -> line.findNotice(south, flight).version() == 3, "the flight is declared again");
      assertSucceeded(south.submit(new NoticeRequest.Shift(flight, 500L, null, null)));
    }
  }

  @Test
  void moveThatWasLeftOutIsProposedAgainOnlyOnRequest() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture planner = new PlannerFixture(line);
      LineApi north = line.north();
      List<String> flights = new ArrayList<>();
      for (int start : List.of(60, 180, 300)) {
        planner.declareFlight(
            line.south(),
            planner.blockNotice("S" + start, WEST_POSITION, 200, 210, start, start + 60));
        flights.add(
            planner.declareFlight(
                north,
                planner.blockNotice("N" + start, WEST_POSITION, 200, 210, start, start + 60)));
      }
      planner.awaitConflicts(3);
      assertSucceeded(
          north.submit(new PlanRequest.Resolve(false, false, flights.subList(0, 1), null)));
      Plan first = planner.awaitPlannerFinished(north);
      assertThat(first.moves()).extracting(PlannedMove::entity).isEqualTo(flights.subList(1, 3));
      var _ = planner.applyPlan(north, first, flights.get(2));
      planner.awaitConflicts(2);

      Plan second = planner.createPlan(north, true);
      assertThat(second.moves()).isEmpty();
      assertThat(second.held()).containsExactlyInAnyOrderElementsOf(flights.subList(0, 2));
      assertThat(second.remaining())
          .hasSize(2)
          .allMatch(it -> it.why().key().equals("plan.why.held"));
      assertThat(north.planner().findShift(flights.getFirst())).isPresent();

      assertSucceeded(north.submit(new PlanRequest.Resolve(false, false, null, true)));
      assertThat(planner.awaitPlannerFinished(north).moves()).hasSize(2);
    }
  }

  @Test
  void plannerAvoidsOwnFlightsAndValidatesSelectedMovesTogether() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture planner = new PlannerFixture(line);
      LineApi north = line.north();
      planner.declareFlight(
          line.south(), planner.blockNotice("S1", WEST_POSITION, 200, 210, 60, 120));
      String first =
          planner.declareFlight(north, planner.blockNotice("N1", WEST_POSITION, 200, 210, 60, 120));
      String above =
          planner.declareFlight(north, planner.blockNotice("N2", WEST_POSITION, 230, 240, 60, 120));
      planner.awaitConflicts(1);
      NoticeRequest.Shift down = north.planner().findShift(first).orElseThrow();
      assertThat(down.verticalFeet()).isEqualTo(-2_000L);
      assertThat(north.planner().recentMoves(first)).isEmpty();
      assertThat(north.planner().findMoves(first).moves())
          .containsExactly(new FlightMoves.SuggestedMove(-2_000, 0));
      assertThat(north.planner().findMoves(above).moves()).hasSize(1);
      assertThat(north.planner().recentMoves(first)).isPresent();

      // South declares a flight at the level that North's planner found, before North's officer
      // applies the move.
      planner.declareFlight(
          line.south(), planner.blockNotice("S2", WEST_POSITION, 150, 180, 60, 120));
      assertThat(north.submit(down).code()).isEqualTo("move-conflicts");
      assertThat(north.planner().findShift(first)).isEmpty();

      Plan plan = planner.createPlan(north, false);
      assertThat(plan.moves())
          .extracting(PlannedMove::entity, PlannedMove::verticalFeet)
          .containsExactlyInAnyOrder(tuple(first, 2_000L), tuple(above, 1_000L));
      Reply partialReply = north.submit(new PlanRequest.Apply(plan.id(), List.of(first)));
      assertThat(partialReply.code()).isEqualTo("move-conflicts");
      assertThat(partialReply.sentence())
          .contains("your flight " + line.findNotice(north, above).label());
      assertThat(north.planner().plan().orElseThrow().leftOut()).containsExactly(above);
      assertThat(north.submit(new PlanRequest.Apply(plan.id(), List.of("N-NOSUCH"))).code())
          .isEqualTo("move-unknown");
      assertThat(north.submit(new PlanRequest.Apply("P-0", null)).code()).isEqualTo("plan-unknown");
      assertThat(north.notices().notices(false)).allMatch(each -> each.version() == 1);

      assertThat(planner.applyPlan(north, plan, above).moves())
          .filteredOn(PlannedMove::applied)
          .hasSize(1);
      assertThat(line.findNotice(north, first).version()).isEqualTo(1);
      assertThat(planner.applyPlan(north, plan).moves()).allMatch(PlannedMove::applied);
      planner.awaitConflicts(0);
    }
  }

  @Test
  void moveIsRecheckedAfterBeingRefusedAsStale() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture planner = new PlannerFixture(line);
      planner.declareFlight(
          line.north(), planner.blockNotice("N1", WEST_POSITION, 100, 200, 60, 120));
      String flight =
          planner.declareFlight(
              line.south(), planner.blockNotice("S", WEST_POSITION, 190, 200, 60, 120));
      planner.awaitConflicts(1);
      Plan plan = planner.createPlan(line.south(), false);
      assertThat(plan.moves()).extracting(PlannedMove::verticalFeet).containsExactly(2_000L);

      // South signs its move without having seen North's new flight at the target level.
      line.unreachableTargets.put(NORTH + " FILES", true);
      assertSucceeded(
          line.north().submit(planner.blockNotice("N2", WEST_POSITION, 215, 230, 60, 120)));
      Reply reply = line.south().submit(new PlanRequest.Apply(plan.id(), null));
      assertThat(reply.state()).isEqualTo(Reply.State.QUEUED);
      assertThat(line.south().submit(new PlanRequest.Resolve(false)).code()).isEqualTo("plan-busy");
      line.unreachableTargets.clear();

      Plan stopped = planner.awaitPlannerFinished(line.south());
      assertThat(stopped.moves()).noneMatch(PlannedMove::applied);
      assertThat(stopped.summary()).contains("not applied", "would now create a conflict");
      assertThat(line.findNotice(line.north(), flight).version()).isEqualTo(1);
    }
  }

  @Test
  void remainingConflictIsExplainedByLockActiveFlightOrUnreachablePeer() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture planner = new PlannerFixture(line);
      LineApi south = line.south();
      planner.declareFlight(
          line.north(), planner.blockNotice("N", WEST_POSITION, 100, 300, 30, 65));
      String flight =
          planner.declareFlight(south, planner.blockNotice("S", WEST_POSITION, 190, 200, 60, 120));
      planner.awaitConflicts(1);

      line.unreachableTargets.put(NORTH + " DETAILS", true);
      Plan failed = planner.createPlan(south, false);
      assertThat(failed.state()).isEqualTo(PlanState.FAILED);
      assertThat(failed.summary()).contains("did not finish", NORTH);
      assertThat(south.submit(new PlanRequest.Unable(failed.id())).done()).isFalse();
      line.unreachableTargets.clear();
      assertThat(planner.createPlan(south, false).moves())
          .extracting(PlannedMove::seconds)
          .containsExactly(600L);

      assertSucceeded(south.submit(new PlanRequest.Lock(flight, false, true)));
      assertThat(remainingConflictReasons(planner.createPlan(south, false)))
          .containsExactly(RemainingReason.LOCKED);
      assertThatExceptionOfType(RefusedException.class)
          .isThrownBy(() -> south.planner().findShift(flight))
          .withMessageContaining("leave no free move");

      assertSucceeded(south.submit(new PlanRequest.Lock(flight, false, false)));
      Plan beforeTakeOff = planner.createPlan(south, false);
      assertSucceeded(south.submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED)));
      line.waitUntil(
          () -> line.findNotice(south, flight).state() == NoticeStatus.ACTIVATED,
          "the flight is activated");
      assertThat(south.submit(new PlanRequest.Apply(beforeTakeOff.id(), null)).code())
          .isEqualTo("move-not-allowed");
      assertThat(remainingConflictReasons(planner.createPlan(south, false)))
          .containsExactly(RemainingReason.UNDER_WAY);
    }
  }

  @Test
  void unableAnswerOffersMoveToOtherPartyAndSecondUnableMakesConflictUnresolvable()
      throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture planner = new PlannerFixture(line);
      LineApi north = line.north();
      LineApi south = line.south();
      String earlier =
          planner.declareFlight(north, planner.blockNotice("N1", WEST_POSITION, 190, 200, 60, 120));
      String locked =
          planner.declareFlight(south, planner.blockNotice("S1", WEST_POSITION, 190, 200, 60, 120));
      planner.declareFlight(north, planner.blockNotice("N2", EAST_POSITION, 100, 300, 70, 120));
      planner.declareFlight(south, planner.blockNotice("S2", EAST_POSITION, 100, 300, 70, 120));
      assertSucceeded(south.submit(new PlanRequest.Lock(locked, true, true)));
      planner.awaitConflicts(2);

      assertSucceeded(south.submit(new PlanRequest.Unable(planner.createPlan(south, false).id())));
      line.waitUntil(
          () ->
              north.conflicts().conflicts(false).stream()
                  .allMatch(each -> each.counterMessageId() != null),
          "north is asked to move instead");
      assertThat(north.conflicts().conflicts(false))
          .extracting(
              Conflict::state,
              Conflict::toMove,
              Conflict::offersMoveToThisParty,
              Conflict::unresolvable)
          .containsOnly(tuple(ConflictState.UNABLE, SOUTH, true, false));

      Plan plan = planner.applyPlan(north, planner.createPlan(north, false));
      assertThat(plan.moves()).extracting(PlannedMove::entity).containsExactly(earlier);
      planner.awaitConflicts(1);
      assertThat(south.conflicts().conflicts(false)).noneMatch(Conflict::unresolvable);
      assertSucceeded(north.submit(new PlanRequest.Unable(plan.id())));
      for (LineApi party : List.of(north, south)) {
        line.waitUntil(
            () -> party.conflicts().conflicts(false).getFirst().unresolvable(),
            "the conflict is unresolvable");
      }
    }
  }

  @Test
  void conflictIsShownWhenBothPartiesMoveToSameLevel() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      PlannerFixture planner = new PlannerFixture(line);
      String north =
          planner.declareFlight(
              line.north(), planner.blockNotice("N", WEST_POSITION, 0, 10, 60, 120));
      String south =
          planner.declareFlight(
              line.south(), planner.blockNotice("S", WEST_POSITION, 0, 10, 60, 120));
      planner.awaitConflicts(1);
      Plan northPlan = planner.createPlan(line.north(), false);
      Plan southPlan = planner.createPlan(line.south(), false);
      planner.applyPlan(line.north(), northPlan);
      planner.awaitConflicts(0);

      // Both flights are at the lowest level, so both plans move them up to the same level. South's
      // plan is now refused, and making the same move manually creates a conflict.
      assertThat(line.south().submit(new PlanRequest.Apply(southPlan.id(), null)).code())
          .isEqualTo("move-conflicts");
      assertSucceeded(line.south().submit(new NoticeRequest.Shift(south, 2_000L, null, null)));
      planner.awaitConflicts(1);
      assertThat(line.north().conflicts().conflicts(false).getFirst().ownEntity()).isEqualTo(north);
    }
  }

  @Test
  void plannerWaitsAtEnquiryRateLimitAndReusesEarlierAnswers() throws Exception {
    try (TwoNodes line = new TwoNodes(folder)) {
      Limits defaults = TermsDefaults.LIMITS;
      Limits onePerMinute =
          new Limits(
              defaults.volumesPerNotice(),
              defaults.noticeDurationUs(),
              defaults.enquiryCells(),
              defaults.enquiryDurationUs(),
              1);
      line.start()
          .agreeOnTerms(line.defaultTerms().toDraft().set(Limits.CLAUSE, onePerMinute).build());
      PlannerFixture planner = new PlannerFixture(line);
      LineApi south = line.south();
      for (String place : List.of(WEST_POSITION, EAST_POSITION)) {
        planner.declareFlight(line.north(), planner.blockNotice(place, place, 100, 200, 60, 120));
        planner.declareFlight(south, planner.blockNotice(place, place, 190, 200, 60, 120));
      }
      planner.awaitConflicts(2);

      assertSucceeded(south.submit(new PlanRequest.Resolve(false)));
      line.waitUntil(
          () -> south.planner().plan().orElseThrow().state() == PlanState.WAITING,
          "the planner is waiting");
      assertThat(south.planner().plan().orElseThrow().summary())
          .contains("Waiting for north", "of 2");
      // Conflict detection shares the planner's limit of one enquiry per minute.
      line.runFor(Duration.ofMinutes(3));
      line.waitUntil(
          () -> south.planner().plan().orElseThrow().state() == PlanState.READY,
          "the plan is ready");

      // Creating and applying another plan must reuse North's earlier answers, so it works while
      // North cannot be asked.
      line.unreachableTargets.put(NORTH + " DETAILS", true);
      Plan again = planner.createPlan(south, false);
      assertThat(planner.applyPlan(south, again).moves()).hasSize(2).allMatch(PlannedMove::applied);
    }
  }

  private static List<RemainingReason> remainingConflictReasons(Plan plan) {
    assertThat(plan.moves()).isEmpty();
    return plan.remaining().stream().map(RemainingConflict::reason).toList();
  }
}
