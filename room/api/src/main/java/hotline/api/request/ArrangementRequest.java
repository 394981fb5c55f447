package hotline.api.request;

import hotline.api.view.ArrangementViews.ArrangementForm;
import org.jspecify.annotations.Nullable;

/** Requests that propose, agree and end an arrangement on how two conflicting flights pass. */
public sealed interface ArrangementRequest extends Request {

  /**
   * Proposes an arrangement. The node chooses its place, band and period, and reads only the fields
   * of the given form. The flight with the higher level stays above, and the one with the earlier
   * time goes first.
   *
   * @param conflict the conflict's name or reference
   */
  @Operation(
      path = "/conflicts/{conflict}/arrangement",
      summary = "Propose how two conflicting flights stay apart",
      right = Right.SPEAK)
  record Propose(
      String conflict,
      ArrangementForm separation,
      @Nullable String ownLevel,
      @Nullable String otherLevel,
      @Nullable String ownTime,
      @Nullable String otherTime,
      @Nullable String words)
      implements ArrangementRequest {}

  /** What an officer can do with a proposal or an arrangement. */
  enum Step {
    AGREE,
    DECLINE,
    END
  }

  /** Agrees to or declines the other party's proposal, or ends an arrangement. */
  @Operation(
      path = "/arrangements/{id}/{step}",
      summary = "Agree to a proposal, decline it, or end an arrangement",
      right = Right.SPEAK)
  record Decide(String id, Step step) implements ArrangementRequest {}
}
