package hotline.api.query;

import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.TrafficViews;
import java.util.List;
import java.util.Optional;

/** Queries for the alerts of live traffic. */
public interface AlertApi {
  /**
   * Returns a traffic alert with its details and possible avoiding manoeuvres, or empty if the node
   * no longer stores that alert.
   */
  @Query(
      value = "/alerts/{number}",
      urgent = true,
      summary = "One alert in detail, with possible manoeuvres for each side")
  Optional<AlertViews.Detail> alert(long number);

  /**
   * Returns an alert as it was last stored, for as long as the node keeps it. Unlike {@link
   * #alert}, this method reads the disk. Only the node itself and its pages use it.
   */
  Optional<AlertViews.Detail> loggedAlert(long number);

  @Query(
      value = "/alerts/counts",
      urgent = true,
      summary = "Alert counts, including nuisance alerts; the counts persist across restarts")
  AlertViews.Counts alertCounts();

  /**
   * Returns the alerts for predicted and current losses of separation and, if {@code all} is true,
   * for recent past ones. Alerts between one of this party's aircraft and another aircraft come
   * first. Within each group, the latest alert comes first.
   */
  @Query(
      value = "/alerts",
      urgent = true,
      summary =
          "Predicted and current losses of separation; those between own and other aircraft come"
              + " first")
  List<TrafficViews.Alert> alerts(
      @QueryParameter("Include alerts that ended in the last 30 minutes") boolean all);
}
