package hotline.connectors.paging;

/**
 * Delivers messages in the protocol of one kind of receiver. Each method returns or fails within a
 * bounded time.
 *
 * <p>Implementations are thread-safe.
 */
interface PagerChannel extends AutoCloseable {
  /** Makes one attempt to deliver a message to the receiver. */
  void send(PagerMessage message) throws DeliveryFailure;

  /** Checks that the receiver accepts a connection, without sending it a message. */
  void probe() throws DeliveryFailure;

  /** Releases the channel's connections without waiting for attempts in progress. */
  @Override
  default void close() {}

  /** The validated settings of a paging receiver, from which a channel to it can be opened. */
  interface Receiver {
    ReceiverEndpoint endpoint();

    PagerChannel open(PagerText text);
  }
}
