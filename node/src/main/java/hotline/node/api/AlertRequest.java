package hotline.node.api;

import java.util.List;

/** Requests on the alerts of live traffic. */
public sealed interface AlertRequest extends Request {
  /**
   * A person has seen these alerts: they stop sounding. Said to nobody.
   *
   * @param officer empty: the officer on watch at this post
   */
  @Operation(
      path = "/alerts/accept",
      does = "A person has seen these alerts: they stop sounding; said to nobody",
      right = Right.URGENT,
      guests = true)
  record Accept(List<Long> numbers, String post, @Acting String officer) implements AlertRequest {}

  @Operation(
      path = "/alerts/{number}/nuisance",
      does = "Mark an alert as a nuisance, or take that back; said to nobody",
      right = Right.SPEAK,
      guests = true)
  record Nuisance(long number, boolean nuisance, String post, @Acting String officer)
      implements AlertRequest {}

  @Operation(
      path = "/alerts/{number}/warn",
      does = "Send a WARNING of this alert to the other parties, in its own words",
      right = Right.SPEAK)
  record Warn(long number, String post, @Acting String officer) implements AlertRequest {}
}
