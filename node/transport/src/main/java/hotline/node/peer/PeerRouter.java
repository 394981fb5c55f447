package hotline.node.peer;

import java.io.IOException;

/**
 * Chooses how each request of a {@link HttpPeerTransport} reaches a party. Implementations are
 * thread-safe.
 */
public interface PeerRouter {
  /**
   * Sends the request, for example with {@link HttpPeerTransport#sendOverOwnConnections}.
   *
   * @throws IOException as for {@link PeerTransport#post}
   */
  TimedReply send(String party, PeerRequest request) throws IOException;
}
