package hotline.api.request;

import hotline.api.view.casefile.RelayState;
import org.jspecify.annotations.Nullable;

/** Requests that report whether a third party can be reached, and what was relayed to it. */
public sealed interface ThirdPartyRequest extends Request {
  @Operation(
      path = "/third-parties/{name}/reach",
      summary = "Report whether this party can reach a third party",
      right = Right.SPEAK)
  record Reach(String name, boolean can, String words) implements ThirdPartyRequest {}

  /**
   * Reports the result of relaying a message or a notice to a third party. A message is identified
   * by its id, and a notice by its id or reference.
   */
  @Operation(
      path = "/relays",
      summary = "Report the result of relaying a message or a notice to a third party",
      right = Right.SPEAK)
  record Relay(
      @Nullable String message, @Nullable String notice, String to, RelayState state, String words)
      implements ThirdPartyRequest {}
}
