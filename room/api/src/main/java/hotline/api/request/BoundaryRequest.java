package hotline.api.request;

import hotline.api.view.BoundaryViews.BoundaryWatch;
import org.jspecify.annotations.Nullable;

/** Requests about agreed lines and about other aircraft in this party's keep-outs. */
public sealed interface BoundaryRequest extends Request {
  /**
   * Switches a warning or a sound for the flight, keep-out or line that {@code subject} identifies.
   */
  @Operation(
      path = "/boundary-switches",
      summary = "Switch a warning for a line or a keep-out on or off",
      right = Right.SPEAK)
  record SwitchWatch(
      BoundaryWatch watch, String subject, boolean on, String post, @Acting String officer)
      implements BoundaryRequest {}

  /**
   * Signs the draft of an incident, unless its text has changed. {@code flight} is one of its
   * choices.
   */
  @Operation(
      path = "/incidents/from-event",
      summary = "Open an incident from a crossing or an intrusion",
      right = Right.REPORT)
  record OpenFromEvent(String event, String version, @Nullable String flight)
      implements BoundaryRequest {}
}
