package hotline.node.peer;

import hotline.api.RefusalCodes;
import java.time.Instant;
import java.util.regex.Pattern;

/**
 * The calls that other nodes can make, independent of the transport. The web server exposes them as
 * {@code /peer/v1} and limits the size of each body before reading it. Bodies are authenticated by
 * their own signatures. Implementations are thread-safe.
 */
public interface PeerEndpoints {
  /**
   * Matches the path {@code state/N} in the outcome log, at which a node serves the digest of its
   * line state after N entries.
   */
  Pattern STATE_DIGEST_PATH_PATTERN = Pattern.compile("state/([1-9][0-9]{0,17})");

  /**
   * Reports the time on {@code party}'s clock at which it sent a call. This method is invoked just
   * before that call is handled.
   */
  default void onPeerTime(String party, Instant peerTime) {}

  /** Reports that a party's call was not handled, because it was too large or too frequent. */
  default void onCallOverLimit(String party, Call call) {}

  /** Handles one POST. The body is untrusted and has at most {@link Call#bodyBytesMax} bytes. */
  PeerReply post(Call call, byte[] body);

  /**
   * Serves a checkpoint or a tile for {@code GET /peer/v1/record/…} or {@code …/outcomes/…}.
   *
   * @param path the path within the log, which is {@code checkpoint}, {@code tile/…} or {@link
   *     #STATE_DIGEST_PATH_PATTERN}; it contains only lower-case letters, digits, dots and single
   *     slashes, and never {@code ..}
   */
  PeerReply serveFile(Log log, String path);

  /**
   * Works like {@link #serveFile} for a former party or observer, to which the logs end at the
   * checkpoint that confirms its removal. Only the host knows that checkpoint, so every other node
   * refuses.
   */
  default PeerReply serveFileToRemoved(String name, Log log, String path) {
    return PeerProblems.problem(
        403, RefusalCodes.WRONG_PARTY, "The terms no longer name you. Only the host serves you.");
  }

  /** The calls of {@code /peer/v1}, with the largest body that each accepts. */
  enum Call {
    /**
     * Submits a statement to the host's sequencer. The reply is the host's promise to record it.
     */
    STATEMENTS("statements", 16_384),
    /** Delivers an urgent statement directly from one node to another. */
    URGENT("urgent", 16_384),
    /**
     * Delivers a routine status change, question or answer directly to another node, before the
     * host has recorded it.
     */
    DIRECT("direct", 16_384),
    /**
     * Asks the called node to cosign a checkpoint of the record or of the outcome log, using the
     * C2SP witness protocol.
     */
    ADD_CHECKPOINT("add-checkpoint", 65_536),
    /** A request for the exact volumes of notices. */
    DETAILS("details", 65_536),
    /** Reports the position of an aircraft that has deviated from its notice. */
    TELEMETRY("telemetry", 1_024),
    /** Delivers a batch of the positions that the terms provide for. */
    POSITIONS("positions", 8_192),
    /** Delivers the next part of a party's audio stream in a voice call. */
    VOICE("voice", 16_640),
    /**
     * Submits a {@link StatementBatch} to the host's sequencer. The reply is a single promise for
     * the whole batch.
     */
    BATCH("batch", StatementBatch.BATCH_BYTES_MAX),
    /** Submits a batch whose preceding batch has not been answered yet. */
    NEXT_BATCH("next-batch", StatementBatch.BATCH_BYTES_MAX),
    /** Delivers the next part of a sealed file that the caller's party has handed over. */
    EVIDENCE("evidence", 9_216);

    private final String path;
    private final int bodyBytesMax;

    Call(String path, int bodyBytesMax) {
      this.path = path;
      this.bodyBytesMax = bodyBytesMax;
    }

    /** Returns the last segment of the call's URL. */
    public String path() {
      return path;
    }

    /** Returns the maximum size of the body in bytes. */
    public int bodyBytesMax() {
      return bodyBytesMax;
    }
  }

  /** The two logs of a line. */
  enum Log {
    /** The record, which is the log of statements. */
    RECORD,
    /**
     * The outcome log, which holds the result of applying the rules to each entry of the record.
     */
    OUTCOMES
  }

  /** The answer to a call. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  record PeerReply(int status, String mediaType, byte[] body) {
    private static final byte[] EMPTY_BODY = {};

    /** Returns a reply without a body. */
    public static PeerReply empty(int status) {
      return new PeerReply(status, "text/plain", EMPTY_BODY);
    }

    /** Returns a reply whose body is a COSE document. */
    public static PeerReply cose(int status, byte[] body) {
      return new PeerReply(status, "application/cose", body);
    }
  }
}
