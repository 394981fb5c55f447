package hotline.node.peer;

import java.io.IOException;
import javax.net.ssl.SSLContext;

/** The TLS of calls to other parties. Thread-safe. */
public interface PeerTls {
  /**
   * The context for calls to {@code party}: it shows this node's certificate and takes that party's
   * alone. Another object as soon as new connections are to be made: when the party's authority is
   * another, and long before a certificate ends that was shown on the old ones.
   *
   * @throws IOException if no authority of the party is known
   */
  SSLContext context(String party) throws IOException;

  /**
   * The party does not take the certificate that was shown on a connection made with {@code
   * context}; the next context is another.
   */
  void outlived(String party, SSLContext context);

  /** A call to {@code party} came to nothing; whether TLS is at fault is in {@code why}. */
  void failed(String party, IOException why);

  /** A call to {@code party} was answered. */
  void answered(String party);
}
