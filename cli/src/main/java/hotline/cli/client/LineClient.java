package hotline.cli.client;

import hotline.node.api.LineApi;
import hotline.node.api.RefusedException;
import java.net.URI;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * {@link LineApi} of a node elsewhere, over {@code /line/v1}. Thread-safe. Throws {@link
 * UnreachableException} when the node does not answer and {@link RefusedException} when it answers
 * that it will not; a request's result is a reply in both cases.
 */
public interface LineClient extends LineApi, AutoCloseable {
  /**
   * The API of the node at {@code node}; {@code token} is the content of {@code DATA/api.token}.
   */
  static LineClient of(URI node, Optional<String> token) {
    return of(node, token, Optional.empty());
  }

  /** The same, over TLS: {@code tls} says whom to believe. */
  static LineClient of(URI node, Optional<String> token, Optional<SSLContext> tls) {
    ApiConnection wire = new ApiConnection(node, token, tls);
    return QueryClient.at(LineClient.class, wire, Optional.empty(), new RequestClient(wire));
  }

  /** A new address that opens the page once. */
  URI pageLink();

  @Override
  void close();
}
