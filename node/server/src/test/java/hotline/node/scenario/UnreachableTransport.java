package hotline.node.scenario;

import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import java.io.IOException;

/**
 * A transport for tests that reaches no other node: every request fails with an {@link
 * IOException}.
 */
public final class UnreachableTransport implements PeerTransport {
  @Override
  public PeerEndpoints.PeerReply post(String party, PeerEndpoints.Call call, byte[] body)
      throws IOException {
    throw new IOException("no way to " + party);
  }

  @Override
  public PeerEndpoints.PeerReply readFile(
      String party, PeerEndpoints.Log log, String path, int bytesMax) throws IOException {
    throw new IOException("no way to " + party);
  }

  @Override
  public void close() {}
}
