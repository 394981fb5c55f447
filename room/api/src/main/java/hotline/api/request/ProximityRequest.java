package hotline.api.request;

import org.jspecify.annotations.Nullable;

/**
 * Requests that acknowledge area proximity warnings, or switch them on and off. They affect only
 * this node.
 */
public sealed interface ProximityRequest extends Request {
  /**
   * Acknowledges an area proximity warning.
   *
   * @param revision the revision of the warning that the officer saw; null for the current one
   * @param officer the officer who acknowledges the warning; if empty, the officer on watch at the
   *     post
   */
  @Operation(
      path = "/proximity/{number}/accept",
      summary = "Acknowledge an area proximity warning, so that it stops sounding",
      right = Right.URGENT)
  record Acknowledge(long number, @Nullable Integer revision, String post, @Acting String officer)
      implements ProximityRequest {}

  /**
   * Switches area proximity warnings on or off, either for one flight or for all of this party's
   * flights in one category. Exactly one of {@code category} and {@code notice} must be given.
   *
   * @param notice the id of a live notice of any party
   * @param officer the officer who makes the change; if empty, the officer on watch at the post
   */
  @Operation(
      path = "/proximity/switch",
      summary = "Switch the area proximity warning on or off for a category or a flight",
      right = Right.SPEAK)
  record Switch(
      @Nullable String category,
      @Nullable String notice,
      boolean on,
      String post,
      @Acting String officer)
      implements ProximityRequest {}
}
