package hotline.node.api;

import java.util.List;
import java.util.Optional;

/** Queries on the alerts of live traffic. */
public interface AlertApi {
  /** One alert with its details and possible manoeuvres; none if it is long past. */
  @Query(
      value = "/alerts/{number}",
      shows = "One alert in detail, with possible manoeuvres for each side")
  Optional<AlertViews.Detail> alert(long number);

  @Query(
      value = "/alerts/counts",
      shows = "How many alerts there were, over restarts, and how many were a nuisance")
  AlertViews.Counts alertCounts();

  /**
   * Pairs that will be, or are, too near to each other; {@code all}: and those that were. First
   * those of which one is this party's own and the other is not, each time latest first.
   */
  @Query(
      value = "/alerts",
      shows = "Pairs that will be, or are, too near to each other; own against others' first")
  List<TrafficViews.Alert> alerts(
      @QueryParameter("also those that are past, for half an hour") boolean all);
}
