package hotline.node.api;

import java.util.List;
import java.util.Optional;

/** Queries on own aircraft and their notices. Other parties see only a NOTICE-STATE. */
public interface ConformanceApi {
  /** Own notices that are flown, or may be, those first whose state an officer should change. */
  @Query(
      value = "/conformance",
      shows = "Own notices that are flown, or may be, and how their aircraft keep to them")
  List<ConformanceViews.Flight> conformance();

  /** The saved identifiers of an own notice's aircraft; empty if there are none. */
  @Query(
      value = "/notices/{notice}/flown-by",
      shows = "The identifiers of an own notice's aircraft")
  Optional<ConformanceViews.FlownBy> aircraft(String notice);
}
