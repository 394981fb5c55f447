package hotline.api.request;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests that end the watch over aircraft of this party. Each release is logged on this node, and
 * is not sent to other parties.
 */
public sealed interface StripRequest extends Request {
  /**
   * Releases aircraft.
   *
   * @param strips the numbers of their strips
   * @param officer the officer who releases them; if empty, the officer on watch at the post
   */
  @Operation(
      path = "/strips/release",
      summary = "End the watch over aircraft of this party; nothing is sent to other parties",
      right = Right.SPEAK)
  record Release(List<Long> strips, String post, @Acting String officer) implements StripRequest {}

  @Operation(
      path = "/strips/release-expected",
      summary = "Release every aircraft whose loss is expected; nothing is sent to other parties",
      right = Right.SPEAK)
  record ReleaseExpected(String post, @Acting String officer) implements StripRequest {}

  /**
   * Ends a flight and, unless that is refused, releases the given aircraft. One that also flies
   * another active flight stays watched.
   *
   * @param version the expected version of the notice, or null for the newest
   */
  @Operation(
      path = "/notices/{entity}/end-and-release",
      summary = "End one of this party's flights, and release its aircraft",
      right = Right.SPEAK)
  record EndAndRelease(
      String entity,
      @Nullable Integer version,
      List<Long> strips,
      String post,
      @Acting String officer)
      implements StripRequest {}
}
