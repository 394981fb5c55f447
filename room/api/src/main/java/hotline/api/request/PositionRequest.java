package hotline.api.request;

/** Requests that switch the sharing of positions with one party. They affect only this node. */
public sealed interface PositionRequest extends Request {
  String party();

  /** Stops or resumes the sending of positions, including telemetry. The other party is told. */
  @Operation(
      path = "/positions/sending",
      summary = "Stop or resume sending positions to a party",
      right = Right.DECIDE)
  record Sending(String party, boolean on) implements PositionRequest {}

  /** Ignores a party's positions, or uses them again. The other party is not told. */
  @Operation(
      path = "/positions/receiving",
      summary = "Ignore the positions of a party, or use them again",
      right = Right.DECIDE)
  record Receiving(String party, boolean on) implements PositionRequest {}
}
