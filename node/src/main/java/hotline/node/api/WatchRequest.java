package hotline.node.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests on the watch at a post of this party. */
public sealed interface WatchRequest extends Request {
  /**
   * Takes the watch.
   *
   * @param read whether the officer has read the open items. After a handover, {@code false} is
   *     refused. Null is accepted, because clients of release 0.1.0 do not send this member.
   */
  @Operation(
      path = "/watch/{post}/take",
      does = "Take the watch at a post of this party",
      right = Right.WATCH)
  record Take(String post, @Acting String officer, @Nullable Boolean read) implements WatchRequest {
    /** Creates a request that does not state whether the open items were read. */
    public Take(String post, String officer) {
      this(post, officer, null);
    }
  }

  @Operation(
      path = "/watch/{post}/handover",
      does = "Hand the watch over; the other officer then takes it",
      right = Right.WATCH)
  record HandOver(String post, String toOfficer, List<String> openItems) implements WatchRequest {}

  /**
   * Alarms sound at this post now: said every few seconds by each page or system that sounds them.
   */
  @Operation(
      path = "/watch/{post}/sounding",
      does = "Say every 5 s that alarms sound at this post; when that ends, the others are told",
      right = Right.URGENT)
  record Sounding(String post) implements WatchRequest {}
}
