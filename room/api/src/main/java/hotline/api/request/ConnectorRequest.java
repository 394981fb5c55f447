package hotline.api.request;

/** Requests that concern the connectors of this node. They send nothing to other parties. */
public sealed interface ConnectorRequest extends Request {
  /** Sends a test message through a connector, and waits for its destination to accept it. */
  @Operation(
      path = "/connectors/{name}/test",
      summary = "Send a test message through a connector",
      right = Right.TEST_CONNECTORS,
      guests = true)
  record Test(String name) implements ConnectorRequest {}
}
