package hotline.node.peer;

import java.io.Closeable;
import java.io.IOException;

/**
 * Carries this node's calls to the other parties' nodes. Every reply is hostile input. Thread-safe;
 * an urgent call never waits behind another kind.
 */
public interface PeerTransport extends Closeable {
  /**
   * Posts {@code body} to a party's node.
   *
   * @throws IOException if the node cannot be reached or did not answer in time; whether it has the
   *     body is then unknown
   */
  PeerEndpoints.PeerReply post(String party, PeerEndpoints.Call call, byte[] body)
      throws IOException;

  /**
   * Reads a file of one of a party's logs: at most {@code bytesMax + 1} bytes, so that one too long
   * is seen as such.
   *
   * @throws IOException as for {@link #post}
   */
  PeerEndpoints.PeerReply file(String party, PeerEndpoints.Log log, String path, int bytesMax)
      throws IOException;

  /** Returns the current measurements of the link to a party, without waiting. */
  default LinkStatus link(String party) {
    return LinkStatus.UNMEASURED;
  }
}
