package hotline.api.query;

import hotline.api.view.BoundaryViews.BoundarySwitch;
import hotline.api.view.BoundaryViews.CrossingCount;
import hotline.api.view.BoundaryViews.EventDraft;
import hotline.api.view.BoundaryViews.LateCrossing;
import hotline.api.view.BoundaryViews.QuestionContext;
import hotline.api.view.BoundaryViews.QuestionDraft;
import hotline.api.view.BoundaryViews.TrackCrossing;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Queries about agreed lines and unknown aircraft. None of them sends anything to another party.
 */
public interface BoundaryApi {
  @Query(
      value = "/crossings/counts",
      urgent = true,
      summary = "The crossings of each agreed line in the last 24 hours")
  List<CrossingCount> crossingCounts();

  @Query(
      value = "/crossings",
      urgent = true,
      summary = "The crossings that the feeds have shown, the newest first")
  List<TrackCrossing> crossings(
      @QueryParameter("Maximum number of results, from 1 to 1,000 (default 100)") int limit);

  @Query(
      value = "/crossings/late",
      summary = "The crossings that other parties have declared at short notice")
  List<LateCrossing> lateCrossings();

  @Query(
      value = "/boundary-switches",
      urgent = true,
      summary = "The warnings for lines and keep-outs that are switched off")
  List<BoundarySwitch> boundarySwitches();

  /**
   * Returns one draft for each other party, or none unless the aircraft is a stranger in this
   * node's feeds.
   */
  @Query(
      value = "/question-drafts",
      summary = "The messages that would ask whether an aircraft is another party's")
  List<QuestionDraft> questionDrafts(@QueryParameter("track:ID or crossing:NUMBER") String about);

  @Query(
      value = "/messages/{id}/own-aircraft",
      summary = "Our aircraft near the position that a question names")
  Optional<QuestionContext> questionContext(String id);

  @Query(
      value = "/event-draft",
      summary = "The incident that would be opened from a crossing or an intrusion")
  Optional<EventDraft> eventDraft(
      @QueryParameter("crossing:NUMBER or proximity:NUMBER") String event);

  /**
   * Returns the IDs of the tracks about which no question is offered. Only the node's own pages use
   * this method.
   */
  Set<String> ownTrackIds();
}
