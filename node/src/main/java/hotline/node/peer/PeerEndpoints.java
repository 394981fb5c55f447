package hotline.node.peer;

import java.time.Instant;
import java.util.regex.Pattern;

/**
 * The calls that other nodes can make, independent of the transport. Thread-safe. The web mounts it
 * as {@code /peer/v1}; bodies are bounded before they are read, and authenticate themselves.
 */
public interface PeerEndpoints {
  /** The path, below the outcomes, of the digest of the state after so many entries. */
  Pattern STATE = Pattern.compile("state/([1-9][0-9]{0,17})");

  /** The call that follows left {@code party}'s node at {@code theirs}, by its own clock. */
  default void clock(String party, Instant theirs) {}

  /** Answers one POST; {@code body} is at most {@link Call#bodyMax} bytes and otherwise hostile. */
  PeerReply post(Call call, byte[] body);

  /**
   * Answers {@code GET /peer/v1/record/…} and {@code …/outcomes/…}: a checkpoint or a tile.
   *
   * @param path below the log's root, {@code checkpoint}, {@code tile/…} or {@link #STATE}: only
   *     lower-case letters, digits, dots and single slashes, never {@code ..}
   */
  PeerReply file(Log log, String path);

  /** The calls of {@code /peer/v1}, with the largest body that each accepts. */
  enum Call {
    /** A statement for the sequencer; answered with a promise. */
    STATEMENTS("statements", 16_384),
    /** A statement of the urgent lane, node to node. */
    URGENT("urgent", 16_384),
    /** A status change, question or answer of the routine lane that is not yet recorded. */
    DIRECT("direct", 16_384),
    /** The C2SP witness call, for both logs. */
    ADD_CHECKPOINT("add-checkpoint", 65_536),
    /** A detail request; answered with a detail answer. */
    DETAILS("details", 65_536),
    /** Where an aircraft is that does not fly as declared. */
    TELEMETRY("telemetry", 1_024),
    /** A {@link StatementBatch}; answered with one promise. */
    BATCH("batch", StatementBatch.BYTES_MAX),
    /** A batch that continues a call still in flight. An empty body probes for support. */
    NEXT_BATCH("next-batch", StatementBatch.BYTES_MAX);

    private final String path;
    private final int bodyMax;

    Call(String path, int bodyMax) {
      this.path = path;
      this.bodyMax = bodyMax;
    }

    /** The last part of its address. */
    public String path() {
      return path;
    }

    /** The largest body, in bytes. */
    public int bodyMax() {
      return bodyMax;
    }
  }

  /** The two logs of a line. */
  enum Log {
    /** The log of statements. */
    RECORD,
    /** The log of their outcomes. */
    OUTCOMES
  }

  /** The answer to a call. */
  @SuppressWarnings("ArrayRecordComponent") // carried once, never compared
  record PeerReply(int status, String mediaType, byte[] body) {
    private static final byte[] NOTHING = {};

    /** A status alone. */
    public static PeerReply empty(int status) {
      return new PeerReply(status, "text/plain", NOTHING);
    }

    /** Bytes of a COSE document. */
    public static PeerReply cose(int status, byte[] body) {
      return new PeerReply(status, "application/cose", body);
    }
  }
}
