package hotline.api.query;

import hotline.api.view.traffic.ProximityViews;
import hotline.text.Sentence;
import java.util.List;
import java.util.Map;

/** Queries for area proximity warnings. None of this data is sent to another party. */
public interface ProximityApi {
  /**
   * Returns the area proximity warnings that are active, and those that ended without being
   * acknowledged, newest first.
   */
  @Query(
      value = "/proximity",
      urgent = true,
      summary =
          "Warnings for declared volumes that an unrelated aircraft is inside or about to enter")
  List<ProximityViews.Warning> proximityWarnings(
      @QueryParameter("Include acknowledged warnings that ended in the last 30 minutes")
          boolean all);

  /**
   * Returns the flight categories and individual flights for which area proximity warnings are
   * switched off.
   */
  @Query(
      value = "/proximity/exclusions",
      urgent = true,
      summary = "Categories and flights for which the area proximity warning is switched off")
  List<ProximityViews.Exclusion> proximityExclusions();

  /**
   * Returns which flights of other parties each track is inside, by the track's ID. A track that is
   * absent may still be another party's aircraft. Only the node's own pages use this method.
   */
  Map<String, Sentence> surroundingFlights();
}
