package hotline.node.api;

import org.jspecify.annotations.Nullable;

/** Requests on the feeds and the tracks of live traffic. */
public sealed interface TrafficRequest extends Request {
  @Operation(
      path = "/feeds/{name}/run",
      does = "Start or stop a feed of this node",
      right = Right.MACHINE,
      guests = true)
  record RunFeed(String name, boolean running) implements TrafficRequest {}

  /**
   * Sets, in this node alone, the identifiers of a notice's aircraft. All null: the label counts.
   */
  @Operation(
      path = "/notices/{notice}/flown-by",
      does = "Keep the identifiers of an own notice's aircraft, in this node alone",
      right = Right.SPEAK)
  record FlownBy(
      String notice,
      @Nullable String callsign,
      @Nullable String address,
      @Nullable String squawk,
      @Nullable String track)
      implements TrafficRequest {}
}
