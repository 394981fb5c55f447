package hotline.connectors.paging;

import hotline.connectors.paging.DeliveryFailure.Reason;
import hotline.connectors.paging.HttpReceiver.Login;
import hotline.connectors.spi.SettingsTable;
import hotline.text.Sentence;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP proxy through which a pager reaches its receiver. The proxy only opens a tunnel, so TLS
 * still protects the page from the node to the receiver, and the proxy resolves the receiver's
 * name.
 */
record OutboundProxy(String host, int port, @Nullable Login login) {
  private static final int PROXY_AUTHENTICATION_REQUIRED = 407;

  static Optional<OutboundProxy> parse(SettingsTable table) {
    Optional<String> url = table.string("proxy");
    Optional<Login> login = Login.parse(table, "proxy-");
    if (url.isEmpty() && login.isEmpty()) {
      return Optional.empty();
    }
    try {
      URI uri = new URI(url.orElse("").replaceFirst("/$", ""));
      if (uri.toString().equals("http://" + uri.getHost() + ":" + uri.getPort())
          && uri.getPort() > 0
          && uri.getPort() <= 65_535) {
        return Optional.of(new OutboundProxy(uri.getHost(), uri.getPort(), login.orElse(null)));
      }
    } catch (URISyntaxException _) {
      // A malformed address is reported below, with the same message as a missing port.
    }
    throw SettingsTable.invalid(
        "proxy",
        "give a URL like \"http://proxy.example.org:3128\", and put any credentials into"
            + " proxy-username and proxy-password");
  }

  /** Connects a socket to the proxy, and has the proxy extend the connection to the receiver. */
  void openTunnel(Socket socket, ReceiverEndpoint receiver) throws DeliveryFailure {
    Map<String, String> headers = new LinkedHashMap<>(Map.of("Host", receiver.hostAndPort()));
    if (login != null) {
      headers.put("Proxy-Authorization", login.basicAuthorization());
    }
    String proxy = host + ":" + port;
    int status;
    try {
      // The mail library verifies a certificate against the name of the socket's address.
      InetAddress address =
          InetAddress.getByAddress(receiver.host(), InetAddress.getByName(host).getAddress());
      socket.connect(
          new InetSocketAddress(address, port), (int) ReceiverEndpoint.CONNECT_TIMEOUT.toMillis());
      status =
          HttpExchange.send(socket, "CONNECT", receiver.hostAndPort(), headers, new byte[0])
              .status();
    } catch (IOException _) {
      throw new DeliveryFailure(
          Reason.UNREACHABLE, Sentence.of("paging.problem.unreachable", proxy));
    }
    if (status / 100 != 2) {
      throw new DeliveryFailure(
          status == PROXY_AUTHENTICATION_REQUIRED ? Reason.ACCESS_DENIED : Reason.UNREACHABLE,
          Sentence.of("paging.problem.proxy", proxy, receiver.hostAndPort(), "HTTP " + status));
    }
  }
}
