package hotline.api.request;

import java.util.List;

/**
 * Requests that acknowledge a traffic alert, mark it as a nuisance, warn the other parties about
 * it, or state that its aircraft fly together.
 */
public sealed interface AlertRequest extends Request {
  /**
   * Acknowledges traffic alerts, which silences them. Nothing is sent to other parties.
   *
   * @param numbers the numbers of the alerts
   * @param officer the officer who acknowledges them; if empty, the officer on watch at the post
   */
  @Operation(
      path = "/alerts/accept",
      summary = "Acknowledge and silence alerts; nothing is sent to other parties",
      right = Right.URGENT,
      guests = true)
  record Accept(List<Long> numbers, String post, @Acting String officer) implements AlertRequest {}

  /** Marks a traffic alert as a nuisance or, if {@code nuisance} is false, removes that mark. */
  @Operation(
      path = "/alerts/{number}/nuisance",
      summary = "Mark or unmark an alert as a nuisance; nothing is sent to other parties",
      right = Right.SPEAK,
      guests = true)
  record Nuisance(long number, boolean nuisance, String post, @Acting String officer)
      implements AlertRequest {}

  /**
   * Makes one aircraft of an alert a member of the flight of the other, which must be this party's,
   * and acknowledges its alerts against that flight.
   */
  @Operation(
      path = "/alerts/{number}/join",
      summary = "Make the aircraft of an alert members of one flight; nothing is sent",
      right = Right.SPEAK)
  record Join(long number, String post, @Acting String officer) implements AlertRequest {}

  @Operation(
      path = "/alerts/{number}/warn",
      summary = "Send the other parties a WARNING that describes this alert",
      right = Right.RESPOND)
  record Warn(long number, String post, @Acting String officer) implements AlertRequest {}
}
