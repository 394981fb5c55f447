package hotline.node.scenario;

import static hotline.node.scenario.TwoNodes.assertSucceeded;

import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews.Plan;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * A fixture that declares flights and runs the planner on a line of two nodes. Each flight consists
 * of one block, and is identified by its label.
 */
public final class PlannerFixture {
  public static final String WEST_POSITION = "47.0 N 6.0 E";
  public static final String EAST_POSITION = "47.0 N 9.0 E";

  private final TwoNodes line;
  private final Instant baseTime;

  public PlannerFixture(TwoNodes line) {
    this.line = line;
    baseTime = line.clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  /**
   * Returns a request that declares a circular block with a radius of 10 NM. Its floor and ceiling
   * are flight levels, and its start and end are in minutes after the creation of this fixture.
   */
  public NoticeRequest.Declare blockNotice(
      String label,
      String position,
      int floorLevel,
      int ceilingLevel,
      int startMinutes,
      int endMinutes) {
    var volume =
        new NoticeRequest.Volume(
            List.of(position),
            "10 NM",
            "FL" + floorLevel,
            "FL" + ceilingLevel,
            baseTime.plus(startMinutes, ChronoUnit.MINUTES).toString(),
            baseTime.plus(endMinutes, ChronoUnit.MINUTES).toString(),
            null);
    return NoticeRequest.Declare.builder("transit").label(label).volumes(List.of(volume)).build();
  }

  /**
   * Declares a flight, waits until both nodes have recorded it, and returns the entity id of its
   * notice.
   */
  public String declareFlight(LineApi partyApi, NoticeRequest.Declare flight) {
    int before = partyApi.notices().notices(false).size();
    assertSucceeded(partyApi.submit(flight));
    line.waitUntil(
        () ->
            line.north().notices().notices(false).size() > before
                && line.south().notices().notices(false).size() > before,
        "both nodes have the flight");
    return partyApi.notices().notices(false).stream()
        .filter(each -> each.own() && String.valueOf(flight.label()).equals(each.label()))
        .findFirst()
        .orElseThrow()
        .entity();
  }

  /**
   * Waits until both nodes show exactly {@code count} conflicts, each with its CONFLICT message.
   */
  public void awaitConflicts(int count) {
    for (LineApi partyApi : List.of(line.north(), line.south())) {
      line.waitUntil(
          () -> {
            List<FlightViews.Conflict> open = partyApi.conflicts().conflicts(false);
            return open.size() == count
                && open.stream()
                    .allMatch(each ->
                        each.certainty() == Certainty.EXACT
                            && each.messageId() != null
                            && partyApi.messages().message(each.messageId()).isPresent());
          },
          count + " conflicts");
    }
  }

  public Plan createPlan(LineApi partyApi, boolean doublesMoveLimits) {
    assertSucceeded(partyApi.submit(new PlanRequest.Resolve(doublesMoveLimits)));
    return awaitPlannerFinished(partyApi);
  }

  public Plan awaitPlannerFinished(LineApi partyApi) {
    line.waitUntil(
        () -> !partyApi.planner().plan().orElseThrow().state().inProgress(),
        "the planner has finished");
    return partyApi.planner().plan().orElseThrow();
  }

  /**
   * Applies the plan's moves for the given flights, or all its moves if no flight is given. Waits
   * for the planner to finish and returns the updated plan.
   */
  public Plan applyPlan(LineApi partyApi, Plan plan, String... entityIds) {
    assertSucceeded(
        partyApi.submit(
            new PlanRequest.Apply(plan.id(), entityIds.length == 0 ? null : List.of(entityIds))));
    return awaitPlannerFinished(partyApi);
  }
}
