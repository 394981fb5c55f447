package hotline.node.peer;

import java.io.IOException;
import javax.net.ssl.SSLContext;

/** Provides the TLS contexts for calls to other parties. Implementations are thread-safe. */
public interface PeerTls {
  /**
   * Returns the TLS context for calls to {@code party}. It presents this node's certificate and
   * accepts only that party's certificates. A different instance is returned when new connections
   * should be opened: after the party's certificate authority has changed, and well before the
   * certificate of the old connections expires.
   *
   * @throws IOException if the party's certificate authority is not known
   */
  SSLContext context(String party) throws IOException;

  /**
   * Discards {@code context}, because the party no longer accepts the certificate of a connection
   * that was opened with it.
   */
  void invalidate(String party, SSLContext context);

  /** Reports that a call to {@code party} failed, whether or not TLS was the cause. */
  void onFailure(String party, IOException failure);

  /** Reports that a call to {@code party} was answered. */
  void onSuccess(String party);
}
