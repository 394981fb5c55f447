package hotline.api.query;

import hotline.api.view.ConformanceViews;
import hotline.api.view.StripViews;
import java.util.List;
import java.util.Optional;

/**
 * Queries that report whether this party's aircraft are flying inside their declared volumes. The
 * results are private: other parties see only the changes of notice state that this party reports.
 */
public interface ConformanceApi {
  /**
   * Returns this party's flights that are, or may be, in progress, and whether each aircraft is
   * inside its declared volumes. Flights for which an officer should report a new notice state come
   * first.
   */
  @Query(
      value = "/conformance",
      urgent = true,
      summary = "This party's current flights, and whether each aircraft conforms to its notice")
  List<ConformanceViews.Flight> conformance();

  /** Returns those of the current flights that have several aircraft. */
  @Query(
      value = "/formations",
      urgent = true,
      summary =
          "This party's current flights with several aircraft, and whether they have split up")
  List<ConformanceViews.Formation> formations();

  /**
   * Returns the saved identifiers of the aircraft that flies one of this party's notices, or empty
   * if there are none.
   */
  @Query(
      value = "/notices/{notice}/flown-by",
      summary = "The identifiers of the aircraft that flies one of this party's notices")
  Optional<ConformanceViews.FlownBy> aircraftIdentifiers(String notice);

  /** Returns the strip of each of this party's aircraft, beginning with those that are not seen. */
  @Query(
      value = "/strips",
      urgent = true,
      summary = "This party's aircraft, each from take-off to landing")
  List<StripViews.AircraftStrip> strips();

  @Query(value = "/strips/releases", summary = "The latest releases of this party's aircraft")
  List<StripViews.StripRelease> stripReleases();

  /**
   * Returns the aircraft of a flight that would stay watched after its end. Only the node's own
   * pages use this method.
   */
  List<StripViews.AircraftStrip> watchedAircraftOf(String flight);

  /** Returns what the to-do list shows of the strips. Only the node's own list uses this method. */
  StripViews.Attention stripsNeedingAttention();
}
