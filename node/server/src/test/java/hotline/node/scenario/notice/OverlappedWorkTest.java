package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.ProgressApi.TaskKind;
import hotline.api.request.PlanRequest;
import hotline.api.request.Request;
import hotline.api.view.DisclosureDirection;
import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews.Plan;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Exchanger;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Tests the requests for details and the amendments that are in flight together. */
@GateTest
class OverlappedWorkTest {
  private static final int CONFLICT_COUNT = 10;

  private TwoNodes line;
  private PlannerFixture planner;

  @BeforeEach
  void startLine(@TempDir Path folder, TestInfo test) throws IOException {
    boolean isRace = test.getTestMethod().orElseThrow().isAnnotationPresent(RealTime.class);
    line = (isRace ? TwoNodes.inRealTime(folder) : new TwoNodes(folder)).start().agreeOnTerms();
    planner = new PlannerFixture(line);
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  /** Declares pairs of flights that are far apart. South's flight of each pair has to climb. */
  private void declareConflicts() {
    for (String party : List.of(NORTH, SOUTH)) {
      List<Request> flights = new ArrayList<>();
      for (int i = 0; i < CONFLICT_COUNT; i++) {
        int floor = party.equals(NORTH) ? 100 : 190;
        flights.add(
            planner.blockNotice(party + i, "47.0 N " + 3 * i + ".5 E", floor, 200, 60, 120));
      }
      line.api(party).submitAll(flights).forEach(TwoNodes::assertSucceeded);
      line.awaitAllEntriesConfirmedAtSouth();
    }
  }

  /** Lets North refuse a request for details whenever the supplier returns a refusal. */
  private void refuseDetailsAtNorth(Supplier<Optional<PeerReply>> refusal) {
    line.interceptNorth(honest ->
        new PeerEndpoints() {
          @Override
          public PeerReply post(Call call, byte[] body) {
            return (call == Call.DETAILS ? refusal.get() : Optional.<PeerReply>empty())
                .orElseGet(() -> honest.post(call, body));
          }

          @Override
          public PeerReply serveFile(Log log, String path) {
            return honest.serveFile(log, path);
          }
        });
  }

  private static List<String> digestsOf(LineApi node, DisclosureDirection direction) {
    return node.disclosures().disclosures(1_000).stream()
        .filter(each -> each.direction() == direction)
        .map(FlightViews.Disclosure::requestDigest)
        .sorted()
        .toList();
  }

  @RealTime
  @Test
  void answerIsLoggedAndUsedAlthoughTheRequestBesideItFails() {
    Exchanger<Boolean> meeting = new Exchanger<>();
    AtomicInteger overlappingCalls = new AtomicInteger();
    line.unreachableTargets.put(NORTH + " DETAILS", true);
    declareConflicts();
    refuseDetailsAtNorth(() -> {
      try {
        meeting.exchange(true, 50, TimeUnit.MILLISECONDS);
      } catch (TimeoutException | InterruptedException alone) {
        return Optional.empty();
      }
      return Optional.of(PeerReply.empty(503))
          .filter(_ -> List.of(1, 3, 5).contains(overlappingCalls.incrementAndGet()));
    });
    line.unreachableTargets.clear();

    planner.awaitConflicts(CONFLICT_COUNT);

    assertThat(overlappingCalls).hasPositiveValue();
    line.waitUntil(
        () ->
            digestsOf(line.north(), DisclosureDirection.GIVEN)
                .equals(digestsOf(line.south(), DisclosureDirection.RECEIVED)),
        "both nodes have logged the same answers");
  }

  @Test
  void comparisonShowsItsProgressWhileItWaitsForTheRateLimit() {
    refuseDetailsAtNorth(() -> Optional.of(PeerReply.empty(429)));
    declareConflicts();

    line.waitUntil(
        () ->
            line.south().progress().runningTasks().stream()
                .anyMatch(task ->
                    task.kind() == TaskKind.COMPARING
                        && task.summary().toString().contains("north: 0 of 10 pairs")),
        "the comparison is listed");
    refuseDetailsAtNorth(Optional::empty);

    planner.awaitConflicts(CONFLICT_COUNT);
    line.waitUntil(() -> line.south().progress().runningTasks().isEmpty(), "it is listed no more");
  }

  @Test
  void planSignsOneMoveWhileTheHostIsUnreachableAndAnswersEveryConflictAfterwards() {
    declareConflicts();
    planner.awaitConflicts(CONFLICT_COUNT);
    List<String> messages =
        line.north().conflicts().conflicts(false).stream()
            .map(each -> Objects.requireNonNull(each.messageId()))
            .toList();
    Plan plan = planner.createPlan(line.south(), false);
    for (String call : List.of("STATEMENTS", "BATCH", "NEXT_BATCH")) {
      line.unreachableTargets.put(NORTH + " " + call, true);
    }

    Reply reply = assertSucceeded(line.south().submit(new PlanRequest.Apply(plan.id(), null)));

    assertThat(reply.state()).isEqualTo(Reply.State.QUEUED);
    line.waitUntil(
        () ->
            line.south().progress().runningTasks().stream()
                .anyMatch(task -> task.kind() == TaskKind.PLANNING),
        "the plan is listed as a long task");
    assertThat(line.south().line().outbox().statements())
        .filteredOn(each -> each.kind().equals("NOTICE"))
        .hasSize(1);

    line.unreachableTargets.clear();

    assertThat(planner.awaitPlannerFinished(line.south()).moves())
        .hasSize(CONFLICT_COUNT)
        .allMatch(PlannedMove::applied);
    planner.awaitConflicts(0);
    line.waitUntil(
        () ->
            messages.stream()
                .map(id -> line.north().messages().message(id).orElseThrow().delivery().answer())
                .allMatch("WILCO"::equals),
        "every CONFLICT is answered");
  }
}
