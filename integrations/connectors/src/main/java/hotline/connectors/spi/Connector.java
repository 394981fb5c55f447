package hotline.connectors.spi;

import hotline.text.Sentence;

/**
 * A connection to one destination. A connector works on dedicated threads, and reports each success
 * and failure to its {@link ConnectorHealth}.
 *
 * <p>Implementations are thread-safe.
 */
public interface Connector extends AutoCloseable {
  /** Starts the connector's threads. This method must not wait for the network. */
  void start();

  /**
   * Sends a test message to the destination, and waits a bounded time for the result. The caller
   * records the result in the {@link ConnectorHealth}.
   *
   * @return a message for the user that describes what was sent and what the destination has
   *     confirmed
   */
  Sentence sendTestMessage() throws ConnectorException;

  /**
   * Called when a reload has left the connector's settings unchanged. The administrator may have
   * corrected a problem at the destination, so the connector retries what it has postponed. This
   * method must not block.
   */
  void retryNow();

  /** Stops the connector. This method must return within about two seconds. */
  @Override
  void close();
}
