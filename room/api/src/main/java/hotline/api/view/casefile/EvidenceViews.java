package hotline.api.view.casefile;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Query results about the tracks that a party can attach, and the files that cross the line. */
public final class EvidenceViews {
  /** The number of a party's tracks that an incident's map shows, and that one request attaches. */
  public static final int TRACKS_PER_PARTY_MAX = 8;

  /** The size of the largest file that is sent over the line, as the specification fixes it. */
  public static final int TRANSFER_BYTES_MAX = 4 << 20;

  private EvidenceViews() {}

  /**
   * What this node's own feeds recorded around an incident.
   *
   * @param aircraft the aircraft of an alert first, and then the nearest
   * @param omitted the number of further aircraft
   */
  public record RecordedTraffic(
      Instant from, Instant to, List<RecordedAircraft> aircraft, int omitted) {}

  /**
   * An aircraft whose track can be attached to an incident.
   *
   * @param csv the file that would be sealed
   */
  public record RecordedAircraft(String id, @Nullable String callsign, String csv) {}

  /** How far a transfer has come. In the last four states, the file must travel separately. */
  public enum TransferState {
    /** The file is being sent, or waits for the record or for the other node. */
    SENDING,
    /** The other party has signed a receipt. */
    DELIVERED,
    /** This node has received the file. */
    RECEIVED,
    TOO_LARGE,
    /** This node does not store the file, or its copy is damaged. */
    NOT_STORED,
    /** The other node does not know the call, as releases up to 0.7.0 do not. */
    UNSUPPORTED,
    REFUSED
  }

  /**
   * The transfer of a sealed file to or from another party.
   *
   * @param bytesSent how much the receiver says that it has
   * @param since when the transfer reached its state
   */
  public record EvidenceTransfer(
      String party,
      String digest,
      long bytes,
      long bytesSent,
      TransferState state,
      Instant since) {}
}
