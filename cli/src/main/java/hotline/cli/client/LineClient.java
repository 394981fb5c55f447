package hotline.cli.client;

import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * The {@link LineApi} of a remote node, accessed over {@code /line/v1}. Methods throw {@link
 * UnreachableException} if the node does not respond. If the node refuses, a query throws {@link
 * RefusedException}, whereas a request returns the refusal as its reply. Clients are thread-safe.
 */
public interface LineClient extends LineApi, AutoCloseable {
  /**
   * Creates a client for the node at {@code node}. The {@code token} is a scoped token, or the
   * content of {@code DATA/api.token}.
   */
  static LineClient create(URI node, Optional<String> token) {
    return create(node, token, Optional.empty(), _ -> {});
  }

  /**
   * Creates a client that may connect over TLS, and trusts the certificates that {@code tls}
   * trusts.
   *
   * @param releaseListener receives the release of the node, or empty if it announces none, once
   *     the node has proved that it has the token
   */
  static LineClient create(
      URI node,
      Optional<String> token,
      Optional<SSLContext> tls,
      Consumer<Optional<String>> releaseListener) {
    ApiConnection connection = new ApiConnection(node, token, tls, releaseListener);
    return QueryClient.createProxy(
        LineClient.class, connection, Optional.empty(), new RequestClient(connection));
  }

  /** Declares or amends up to 1,000 notices in one request, and returns one reply for each. */
  List<Reply> declareAll(List<NoticeRequest.Declare> flights);

  /** Returns a new one-time link to the node's web page. */
  URI pageLink();

  @Override
  void close();
}
