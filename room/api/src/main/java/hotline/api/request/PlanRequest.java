package hotline.api.request;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.api.query.PlanApi;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests to the planner, which resolves a party's conflicts by moving its own flights. */
public sealed interface PlanRequest extends Request {
  /**
   * Starts a new plan that resolves this party's open conflicts, and discards the previous plan.
   * The node sends enquiries to the other parties, but changes no flight. {@link PlanApi#plan}
   * reports the progress and the result.
   *
   * @param twiceAsFar whether flights may be moved twice as far, in level and time, as the terms
   *     normally allow
   * @param moveStays whether the stays of sorties may also be moved sideways, by up to 20 NM
   * @param leaveOut the ids or references of flights that this plan and later ones must not move
   * @param moveHeld whether the flights that were left out of earlier plans may move again
   */
  @Operation(
      path = "/plan",
      summary = "Plan moves that resolve all open conflicts; no flight is changed",
      right = Right.SPEAK)
  record Resolve(
      @Nullable Boolean twiceAsFar,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean moveStays,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> leaveOut,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean moveHeld)
      implements PlanRequest {
    /** Creates a request that changes only levels and times. */
    public Resolve(@Nullable Boolean twiceAsFar) {
      this(twiceAsFar, null);
    }

    /** Creates a request that holds the flights which were left out of earlier plans. */
    public Resolve(@Nullable Boolean twiceAsFar, @Nullable Boolean moveStays) {
      this(twiceAsFar, moveStays, null, null);
    }
  }

  /**
   * Applies the moves that a plan proposes. They are checked together first, and none is applied if
   * they would create a conflict. If applying them takes long, the node replies with the state
   * {@code QUEUED} and continues in the background.
   *
   * @param plan the id of the plan
   * @param notices the ids or references of the flights to move; null applies all remaining moves
   */
  @Operation(
      path = "/plan/{plan}/apply",
      summary = "Apply the moves of a plan, or some of them",
      right = Right.SPEAK)
  record Apply(String plan, @Nullable List<String> notices) implements PlanRequest {}

  /**
   * Answers UNABLE to each CONFLICT message for which the plan found no move. A message is left
   * unanswered if the search for a move was incomplete.
   *
   * @param plan the id of the plan
   */
  @Operation(
      path = "/plan/{plan}/unable",
      summary = "Answer UNABLE for the conflicts that a plan cannot resolve",
      right = Right.SPEAK)
  record Unable(String plan) implements PlanRequest {}

  /**
   * Locks or unlocks the level and the time of one of this party's flights. The planner does not
   * change a value that is locked. Locks are private to this node, and remain when the notice is
   * amended.
   *
   * @param level true to lock the flight's level, false to unlock it, or null for no change
   * @param time true to lock the flight's time, false to unlock it, or null for no change
   * @param stays true to lock the places of its stays, false to unlock them, or null for no change
   */
  @Operation(
      path = "/notices/{entity}/lock",
      summary = "Lock or unlock the level and the time of one of this party's notices",
      right = Right.SPEAK)
  record Lock(
      String entity,
      @Nullable Boolean level,
      @Nullable Boolean time,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean stays)
      implements PlanRequest {
    /** Creates a request that leaves the lock of the stays as it is. */
    public Lock(String entity, @Nullable Boolean level, @Nullable Boolean time) {
      this(entity, level, time, null);
    }
  }
}
