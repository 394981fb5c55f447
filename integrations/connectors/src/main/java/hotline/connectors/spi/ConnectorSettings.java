package hotline.connectors.spi;

/**
 * The validated settings of one connector, including the contents of the files that they name.
 *
 * <p>Implementations must override {@code equals}, because a reload restarts only the connectors
 * whose settings have changed. Their {@code toString} must not reveal a secret.
 */
public interface ConnectorSettings {
  /**
   * Returns the destination's host and port, for display. The path of a URL is omitted, because it
   * can contain a secret.
   */
  String destination();

  /** Creates the connector without starting it. */
  Connector create(ConnectorContext context);
}
