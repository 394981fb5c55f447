package hotline.node.peer;

import java.io.Closeable;
import java.io.IOException;

/**
 * Carries this node's calls to the other parties' nodes. Every reply is untrusted input.
 * Implementations are thread-safe, and never make an urgent call wait behind another kind.
 */
public interface PeerTransport extends Closeable {
  /**
   * Posts {@code body} to a party's node.
   *
   * @throws IOException if the node cannot be reached or does not answer in time, in which case it
   *     may or may not have received the body
   */
  PeerEndpoints.PeerReply post(String party, PeerEndpoints.Call call, byte[] body)
      throws IOException;

  /**
   * Reads a file of one of a party's logs. It returns at most {@code bytesMax + 1} bytes, so that
   * the caller can detect a file that is too long.
   *
   * @throws IOException as for {@link #post}
   */
  PeerEndpoints.PeerReply readFile(String party, PeerEndpoints.Log log, String path, int bytesMax)
      throws IOException;

  /**
   * Offers the first bytes of a tile that is about to be read, so that they need not be downloaded.
   * If the party's tile begins differently, it is still read correctly.
   */
  default void offerTilePrefix(String party, PeerEndpoints.Log log, String path, byte[] prefix) {}

  /** Returns the current measurements of the link to a party, without waiting. */
  default LinkStatus linkStatus(String party) {
    return LinkStatus.UNMEASURED;
  }
}
