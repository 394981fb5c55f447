package hotline.api.query;

import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.UnreliableTraffic;
import java.util.List;

/**
 * Queries on live traffic. The data is local to this node: it is neither recorded on the line nor
 * sent to other parties.
 */
public interface TrafficApi {
  /** Returns the node's surveillance feeds, in the order in which they are configured. */
  @Query(value = "/feeds", urgent = true, summary = "The feeds of live traffic and their health")
  List<TrafficViews.Feed> feeds();

  @Query(value = "/traffic", urgent = true, summary = "Summary counts of the live traffic")
  TrafficViews.Sky trafficSummary();

  /** Returns the aircraft whose positions are doubtful, and this party's that have none. */
  @Query(
      value = "/unreliable-traffic",
      urgent = true,
      summary = "The aircraft that are not reliably checked")
  UnreliableTraffic unreliableTraffic();

  /**
   * Returns at most {@code limit} aircraft tracks: live ones first, then coasting and lost ones. If
   * there are more tracks than that, those involved in an alert are included in preference to the
   * others.
   */
  @Query(
      value = "/tracks",
      urgent = true,
      summary = "One track for each aircraft, merged from all feeds; live tracks come first")
  List<TrafficViews.Track> tracks(
      @QueryParameter(
              value = "Maximum number of results, from 1 to 10,000 (default 1,000)",
              max = 10_000,
              defaultValue = 1_000)
          int limit);

  /** Returns this party's aircraft that report an emergency. */
  @Query(value = "/emergencies", urgent = true, summary = "Our aircraft that report an emergency")
  List<TrafficViews.Track> ownEmergencies();

  /** Returns the backstop's recent findings. Clients learn of them through the to-do list. */
  List<BackstopFinding> backstopFindings();
}
