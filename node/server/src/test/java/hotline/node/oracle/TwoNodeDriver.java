package hotline.node.oracle;

import static java.util.Objects.requireNonNull;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.request.Request;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews.Plan;
import hotline.api.view.PlanViews.PlanState;
import hotline.node.scenario.TwoNodes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Operates the nodes of North and South through their public API in the separation tests, and waits
 * for their background work to finish.
 */
record TwoNodeDriver(TwoNodes line) {
  static final List<String> PARTY_NAMES = List.of("north", "south");

  /** The timeout of each wait. It leaves time to plan the 120 sorties of the long suite. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final String MARKER_FLIGHT_LABEL = "MARKER";

  LineApi api(String party) {
    return requireNonNull(line.nodes.get(party)).api();
  }

  /** Submits a request, and waits until both nodes have its statement in their record. */
  void submit(String party, Request request) {
    Reply reply = requireSuccessfulReply(api(party).submit(request), request);
    Long index = reply.index();
    if (index == null) {
      waitUntil("the outbox is empty", () -> api(party).line().outbox().waiting() == 0);
    }
    long size = index == null ? recordSize(party) : index + 1;
    for (String each : PARTY_NAMES) {
      waitUntil(each + " has the statement", () -> recordSize(each) >= size);
    }
  }

  /**
   * Makes the party's node compute a plan that resolves its conflicts, waits for the plan, and
   * returns it.
   */
  Plan createPlan(String party, boolean doublesMoveLimits) {
    Request resolve = new PlanRequest.Resolve(doublesMoveLimits, null, null, /* moveHeld= */ true);
    requireSuccessfulReply(api(party).submit(resolve), resolve);
    Plan plan = awaitPlan(party);
    if (plan.state() != PlanState.READY) {
      throw new AssertionError(party + " has no plan: " + plan.summary());
    }
    return plan;
  }

  /**
   * Applies the moves that a plan contains for the given notices, or all its moves if {@code
   * entities} is null. Waits until the node has finished applying them.
   */
  Reply applyPlan(String party, Plan plan, @Nullable List<String> noticeIds) {
    Reply reply = api(party).submit(new PlanRequest.Apply(plan.id(), noticeIds));
    awaitPlan(party);
    return reply;
  }

  private Plan awaitPlan(String party) {
    waitUntil(
        "the planner has finished",
        () -> !api(party).planner().plan().orElseThrow().state().inProgress());
    return api(party).planner().plan().orElseThrow();
  }

  static Reply requireSuccessfulReply(Reply reply, Request request) {
    if (!reply.done()) {
      throw new AssertionError(reply.sentence() + " in reply to " + request);
    }
    return reply;
  }

  /**
   * Waits until both nodes have compared all declared notices for conflicts. To detect this, each
   * party declares a temporary marker flight, and the two markers conflict. A node processes the
   * record in order, so it has seen all earlier notices once it reports that conflict.
   */
  void awaitConflictComparisons() {
    NoticeRequest.Volume volume =
        new NoticeRequest.Volume(List.of("80 N 0 E"), "1 NM", "FL100", "FL110", "+60", "+60", null);
    for (String party : PARTY_NAMES) {
      submit(
          party,
          NoticeRequest.Declare.builder("transit")
              .label(MARKER_FLIGHT_LABEL)
              .volumes(List.of(volume))
              .build());
    }
    Map<String, String> markers = new HashMap<>();
    for (String party : PARTY_NAMES) {
      String marker = requireNonNull(noticeIdsByLabel(party).get(MARKER_FLIGHT_LABEL));
      markers.put(party, marker);
      waitUntil("the marker flights are in conflict", () -> conflictOf(party, marker).isPresent());
    }
    markers.forEach((party, marker) ->
        submit(party, new NoticeRequest.ChangeState(marker, NoticeStatus.ENDED)));
    markers.forEach((party, marker) -> {
      waitUntil("the marker flights have ended", () -> conflictOf(party, marker).isEmpty());
      waitUntil("no conflict is merely possible", () -> areAllConflictsExact(party));
    });
  }

  private Optional<FlightViews.Conflict> conflictOf(String party, String noticeId) {
    return api(party).conflicts().conflicts(false).stream()
        .filter(conflict -> conflict.ownEntity().equals(noticeId))
        .findFirst();
  }

  private boolean areAllConflictsExact(String party) {
    return api(party).conflicts().conflicts(false).stream()
        .allMatch(conflict -> conflict.certainty() == Certainty.EXACT);
  }

  /** Returns the ids of a party's live notices, keyed by the label of the flight. */
  Map<String, String> noticeIdsByLabel(String party) {
    Map<String, String> noticeIds = new HashMap<>();
    for (FlightViews.Notice notice : api(party).notices().notices(false)) {
      if (notice.own()) {
        noticeIds.put(requireNonNull(notice.label()), notice.entity());
      }
    }
    return noticeIds;
  }

  private long recordSize(String party) {
    return api(party).line().record().size();
  }

  void waitUntil(String description, BooleanSupplier condition) {
    line.waitUntil(condition, description, TIMEOUT);
  }
}
