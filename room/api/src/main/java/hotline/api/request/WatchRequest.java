package hotline.api.request;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests that take or hand over the watch at one of this party's posts, or report that its alarms
 * are audible.
 */
public sealed interface WatchRequest extends Request {
  /**
   * Makes an officer responsible for the watch at a post.
   *
   * @param read whether the officer has read the list of items that still need attention. After a
   *     handover, the request is refused if this is false. It may be omitted.
   */
  @Operation(
      path = "/watch/{post}/take",
      summary = "Take the watch at a post of this party",
      right = Right.WATCH)
  record Take(String post, @Acting String officer, @Nullable Boolean read) implements WatchRequest {
    /**
     * Creates a request to take the watch that does not state whether the officer has read the
     * outstanding items.
     */
    public Take(String post, String officer) {
      this(post, officer, null);
    }
  }

  /**
   * Begins a handover, which is complete when the other officer takes the watch.
   *
   * @param note a note for that officer, or null. It stays on this node, and is not sent to other
   *     parties.
   */
  @Operation(
      path = "/watch/{post}/handover",
      summary = "Hand over the watch to another officer, who must then take it",
      right = Right.WATCH)
  record HandOver(String post, String toOfficer, List<String> openItems, @Nullable String note)
      implements WatchRequest {
    /** The greatest length of a note, in characters. */
    public static final int NOTE_LENGTH_MAX = 2_000;

    /** Creates a handover without a note. */
    public HandOver(String post, String toOfficer, List<String> openItems) {
      this(post, toOfficer, openItems, null);
    }
  }

  /**
   * Reports that alarms are audible at this post. Each page or system that can sound alarms sends
   * this heartbeat every few seconds.
   */
  @Operation(
      path = "/watch/{post}/sounding",
      summary =
          "Report that alarms are audible at this post; if this report is not repeated every 5 s,"
              + " the other parties are notified",
      right = Right.URGENT)
  record Sounding(String post) implements WatchRequest {}
}
