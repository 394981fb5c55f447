package hotline.api.request;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests that start or stop a traffic feed, or identify the aircraft that flies a notice. */
public sealed interface TrafficRequest extends Request {
  @Operation(
      path = "/feeds/{name}/run",
      summary = "Start or stop a feed of this node",
      right = Right.MACHINE,
      guests = true)
  record RunFeed(String name, boolean running) implements TrafficRequest {}

  /**
   * Sets the identifiers, such as the call sign, of the aircraft that flies one of this party's
   * notices. They are stored on this node only. If all are null, the notice's label is used as the
   * call sign.
   *
   * @param members the further aircraft of a formation; null keeps the present ones
   */
  @Operation(
      path = "/notices/{notice}/flown-by",
      summary =
          "Set the identifiers of the aircraft that flies one of this party's notices; they stay on"
              + " this node",
      right = Right.SPEAK)
  record FlownBy(
      String notice,
      @Nullable String callsign,
      @Nullable String address,
      @Nullable String squawk,
      @Nullable String track,
      @InForm(lines = true) @Nullable List<String> members)
      implements TrafficRequest {
    /** Creates a request that leaves the other aircraft of the flight's formation unchanged. */
    public FlownBy(
        String notice,
        @Nullable String callsign,
        @Nullable String address,
        @Nullable String squawk,
        @Nullable String track) {
      this(notice, callsign, address, squawk, track, null);
    }
  }
}
