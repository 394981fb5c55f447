package hotline.api.query;

import hotline.api.RefusedException;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.FlightMoves;
import hotline.api.view.PlanViews;
import java.util.List;
import java.util.Optional;

/**
 * Queries for the planner's results. {@link PlanRequest} has the requests that control the planner.
 */
public interface PlanApi {
  /**
   * Returns the latest plan for resolving this party's conflicts, which may still be in progress.
   * Returns empty if no plan has been made since the node started.
   */
  @Query(
      value = "/plan",
      summary = "The latest plan, with its progress, its moves and the remaining conflicts")
  Optional<PlanViews.Plan> plan();

  /** Returns the pairs of this party's flights that a partly applied plan has left in conflict. */
  @Query(
      value = "/own-conflicts",
      summary = "This party's flights that a plan has left in conflict")
  List<PlanViews.OwnConflict> ownConflicts();

  /**
   * Returns this party's live flights whose level or time is locked, so that the planner may not
   * change it.
   */
  @Query(value = "/locks", summary = "This party's notices whose level or time is locked")
  List<PlanViews.FlightLock> locks();

  /**
   * Finds the least costly change of level or time that resolves all conflicts of one of this
   * party's flights. The move stays within the limits in the terms, and creates no conflict with
   * this party's other flights. It changes both level and time only if neither is enough alone.
   * This method sends enquiries to the other parties.
   *
   * @return the move, or empty if no allowed move resolves the conflicts
   * @throws RefusedException if this party has no such notice, if the flight's locks forbid every
   *     move, or if the nearby flights could not be obtained; in the last two cases, a suitable
   *     move may still exist
   */
  Optional<NoticeRequest.Shift> findShift(String entity);

  /**
   * Searches like {@link #findShift}, but returns up to three alternatives in different directions.
   * A search that cannot be completed is reported in the result.
   *
   * @throws RefusedException if this party has no such notice
   */
  FlightMoves findMoves(String entity);

  /**
   * Returns the latest result of {@link #findMoves} for a flight, without sending any enquiry.
   * Returns empty if the result is more than two minutes old, or the flight has been amended since.
   */
  @Query(value = "/notices/{id}/moves", summary = "The latest result of a search for moves")
  Optional<FlightMoves> recentMoves(String id);
}
