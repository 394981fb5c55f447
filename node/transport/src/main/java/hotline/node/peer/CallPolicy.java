package hotline.node.peer;

import hotline.node.peer.PeerEndpoints.Call;
import java.time.Duration;

/**
 * The priority, time limit and media type that {@link HttpPeerTransport} uses for one kind of peer
 * call.
 *
 * @param processing how long the called node may take to answer. The call's timeout is this
 *     duration plus the transmission time on the link.
 */
public record CallPolicy(Priority priority, Duration processing, String mediaType) {
  private static final String COSE_MEDIA_TYPE = "application/cose";
  private static final String CBOR_MEDIA_TYPE = "application/cbor";

  /** The policy for downloading a file of the record or of the outcome log. */
  static final CallPolicy LOG_FILE_POLICY = of(Priority.ROUTINE, 10, "");

  /**
   * The class of a peer call, which determines the connections that it uses and whether it waits
   * for other calls.
   */
  public enum Priority {
    /**
     * The call uses connections that are reserved for urgent calls, and never waits for another
     * call.
     */
    URGENT,
    /**
     * The call uses the routine connections. The called node may delay its reply for a long time.
     */
    ROUTINE,
    /**
     * The call uses the routine connections, and first waits for room in the {@link BulkWindow}.
     */
    BULK,
    /**
     * The call is a poll that fetches the other party's urgent calls to this node. It uses separate
     * connections.
     */
    URGENT_POLL,
    /**
     * The call is a poll that fetches the other party's non-urgent calls to this node. It uses
     * separate connections.
     */
    ROUTINE_POLL
  }

  static CallPolicy of(Call call) {
    return switch (call) {
      case URGENT -> of(Priority.URGENT, 2, COSE_MEDIA_TYPE);
      case TELEMETRY, POSITIONS -> of(Priority.ROUTINE, 2, COSE_MEDIA_TYPE);
      case VOICE -> of(Priority.ROUTINE, 2, "application/octet-stream");
      case DETAILS, DIRECT -> of(Priority.ROUTINE, 5, COSE_MEDIA_TYPE);
      case STATEMENTS, EVIDENCE -> of(Priority.BULK, 5, COSE_MEDIA_TYPE);
      case BATCH, NEXT_BATCH -> of(Priority.BULK, 5, CBOR_MEDIA_TYPE);
      // A follower may have to fetch and check many entries before it cosigns.
      case ADD_CHECKPOINT -> of(Priority.ROUTINE, 20, "text/plain; charset=utf-8");
    };
  }

  private static CallPolicy of(Priority priority, int processingSeconds, String mediaType) {
    return new CallPolicy(priority, Duration.ofSeconds(processingSeconds), mediaType);
  }
}
