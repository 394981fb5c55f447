package hotline.connectors.spi;

import hotline.text.Sentence;

/**
 * A connection to one destination. A connector works on threads of its own, and reports each
 * success and failure to its {@link ConnectorHealth}.
 *
 * <p>Implementations are thread-safe.
 */
public interface Connector extends AutoCloseable {
  /** Starts the connector's threads. This method must not wait for the network. */
  void start();

  /**
   * Sends a message that is marked as a test, and waits a bounded time for the result. The caller
   * records the result in the connector's health.
   *
   * @return a description of what was sent, which claims no more than the destination confirmed
   */
  Sentence test() throws ConnectorException;

  /** Stops the connector. This method must return within about two seconds. */
  @Override
  void close();
}
