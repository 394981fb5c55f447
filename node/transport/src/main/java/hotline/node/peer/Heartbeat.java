package hotline.node.peer;

import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.record.tiles.TileSource;
import java.io.ByteArrayOutputStream;

/**
 * The heartbeat between nodes: an urgent call with an empty body. A caller that sends {@code
 * Prefer: return=minimal} gets an answer without a body, which carries the called node's {@link
 * #recordStateDigest} instead.
 */
public final class Heartbeat {
  /** The name of the request header with which a client states its preferences (RFC 7240). */
  public static final String PREFER_HEADER = "Prefer";

  /** The value of {@link #PREFER_HEADER} that requests a heartbeat reply without a body. */
  public static final String PREFER_MINIMAL_VALUE = "return=minimal";

  /** The response header that carries the {@link #recordStateDigest}. */
  public static final String RECORD_VERSION_HEADER = "Record-Version";

  private Heartbeat() {}

  /** Returns whether a call is a heartbeat. */
  public static boolean isHeartbeat(Call call, byte[] body) {
    return call == Call.URGENT && body.length == 0;
  }

  /**
   * Returns a short digest that changes whenever a node's record changes, so that an idle follower
   * need not poll the node. The digest covers both checkpoints with their cosignatures, and whether
   * the sequencer accepts statements.
   */
  public static String recordStateDigest(PeerEndpoints node) {
    ByteArrayOutputStream state = new ByteArrayOutputStream();
    for (Log log : Log.values()) {
      state.writeBytes(node.serveFile(log, TileSource.CHECKPOINT).body());
    }
    state.write(node.post(Call.STATEMENTS, new byte[0]).status());
    return FileRange.shortDigest(state.toByteArray());
  }
}
