package hotline.connectors.paging;

/**
 * Sends a page again without its details if the receiver refuses it permanently. The details
 * contain text from another party, which must not be able to suppress a page by provoking a spam
 * filter or a web application firewall.
 */
record DetailsFallbackChannel(PagerChannel delegate, PagerText text) implements PagerChannel {
  @Override
  public void send(PagerMessage message) throws DeliveryFailure {
    try {
      delegate.send(message);
    } catch (DeliveryFailure failure) {
      if (failure.reason() != DeliveryFailure.Reason.REFUSED || text.details(message).isEmpty()) {
        throw failure;
      }
      delegate.send(message.withoutDetails());
    }
  }

  @Override
  public void probe() throws DeliveryFailure {
    delegate.probe();
  }

  @Override
  public void close() {
    delegate.close();
  }
}
