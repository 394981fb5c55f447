package hotline.api.view.casefile;

import hotline.text.Sentence;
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

  /**
   * The track in an evidence file, or the reason why it cannot be drawn.
   *
   * @param callSign the call sign; empty if the file states none, or none that can be displayed
   * @param aircraft the sensors' name for the aircraft; empty like the call sign
   * @param points at least two positions in order of time, or none if the track cannot be drawn
   * @param fault why the track cannot be drawn, or which rows are left out; null if all were read
   */
  public record TrackReading(
      String callSign, String aircraft, List<TrackPosition> points, @Nullable Sentence fault) {}

  /** A position of a track, with its pressure altitude if the file states one. */
  public record TrackPosition(
      Instant at, long latNanodegrees, long lngNanodegrees, @Nullable Double feet) {}

  /**
   * A file that this party has sealed and stores, but has not handed over.
   *
   * @param id the id of the statement that sealed it
   */
  public record WithheldFile(String id, String title) {}

  /** The withheld files of an incident, in the order of their seals. */
  public record WithheldFiles(List<WithheldFile> files) {}

  /** Why the receiving node accepts no more of a file. */
  public enum TransferObstacle {
    /** Its disk is nearly full, or cannot be written. The sender keeps trying. */
    DISK,
    /** It already stores as much from the sender as it will. The sender has given up. */
    QUOTA
  }

  /** How far a transfer has come. */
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
    /** The other node does not know the call. */
    UNSUPPORTED,
    REFUSED,
    /** An officer of this party has stopped the transfer. */
    CANCELLED,
    /** This node has received the file, but its copy no longer matches the seal. */
    DAMAGED
  }

  /**
   * The transfer of a sealed file to or from another party.
   *
   * @param bytesSent how much the receiver says that it has
   * @param since when the transfer reached its state
   * @param incoming whether the other party is the sender
   * @param obstacle what holds the transfer up or has ended it; null if nothing is known to
   */
  public record EvidenceTransfer(
      String party,
      String digest,
      long bytes,
      long bytesSent,
      TransferState state,
      Instant since,
      boolean incoming,
      @Nullable TransferObstacle obstacle) {}
}
