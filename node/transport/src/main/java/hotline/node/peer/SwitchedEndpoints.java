package hotline.node.peer;

import java.time.Instant;
import java.util.function.Function;

/**
 * Forwards each call of another node to the current endpoints. The node switches them when it opens
 * or closes its record, while the servers that hold this object keep running.
 *
 * <p>This class is thread-safe.
 */
public final class SwitchedEndpoints implements PeerEndpoints {
  private final Function<byte[], PeerReply> voiceHandler;
  private volatile PeerEndpoints currentEndpoints;

  /**
   * Creates the endpoints.
   *
   * @param voiceHandler handles {@link Call#VOICE}, whichever endpoints are current
   */
  public SwitchedEndpoints(PeerEndpoints initial, Function<byte[], PeerReply> voiceHandler) {
    currentEndpoints = initial;
    this.voiceHandler = voiceHandler;
  }

  /**
   * Forwards all later calls to {@code newEndpoints}. Calls in progress finish on the previous
   * endpoints.
   */
  public void switchTo(PeerEndpoints newEndpoints) {
    currentEndpoints = newEndpoints;
  }

  @Override
  public void onPeerTime(String party, Instant peerTime) {
    currentEndpoints.onPeerTime(party, peerTime);
  }

  @Override
  public void onCallOverLimit(String party, Call call) {
    currentEndpoints.onCallOverLimit(party, call);
  }

  @Override
  public PeerReply post(Call call, byte[] body) {
    return call == Call.VOICE ? voiceHandler.apply(body) : currentEndpoints.post(call, body);
  }

  @Override
  public PeerReply serveFile(Log log, String path) {
    return currentEndpoints.serveFile(log, path);
  }

  @Override
  public PeerReply serveFileToRemoved(String name, Log log, String path) {
    return currentEndpoints.serveFileToRemoved(name, log, path);
  }
}
