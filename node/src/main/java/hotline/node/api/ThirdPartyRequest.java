package hotline.node.api;

import org.jspecify.annotations.Nullable;

/** Requests on third parties. */
public sealed interface ThirdPartyRequest extends Request {
  @Operation(
      path = "/third-parties/{name}/reach",
      does = "Say whether this party can reach a third party",
      right = Right.SPEAK)
  record Reach(String name, boolean can, String words) implements ThirdPartyRequest {}

  /** Reports the result of handing on a message (id) or a notice (id or reference). */
  @Operation(
      path = "/relays",
      does = "Report the result of handing on a message or a notice",
      right = Right.SPEAK)
  record Relay(
      @Nullable String message, @Nullable String notice, String to, RelayState state, String words)
      implements ThirdPartyRequest {}
}
