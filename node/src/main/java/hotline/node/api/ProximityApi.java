package hotline.node.api;

import java.util.List;

/** Queries on the area proximity warning. Nothing here is sent to another party. */
public interface ProximityApi {
  /**
   * Returns the warnings that apply now and the past ones that nobody has acknowledged, the newest
   * first.
   */
  @Query(
      value = "/proximity",
      shows = "Declared volumes that an aircraft which does not belong there is in or entering")
  List<ProximityViews.Warning> proximityWarnings(
      @QueryParameter("also past warnings that were acknowledged, for half an hour") boolean all);

  /** Returns the categories and flights for which the warning is switched off. */
  @Query(
      value = "/proximity/exclusions",
      shows = "Categories and flights for which the area proximity warning is switched off")
  List<ProximityViews.Exclusion> proximityExclusions();
}
