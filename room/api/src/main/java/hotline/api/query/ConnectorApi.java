package hotline.api.query;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries for the connectors, which send to this party's other systems, such as pagers. */
public interface ConnectorApi {
  /** Returns the status of each connector, in the order of the settings file. */
  @Query(value = "/connectors", summary = "The connectors and their health", urgent = true)
  List<ConnectorStatus> connectorStatuses();

  /** Whether a connector can reach its destination. */
  enum ConnectorState {
    /** The connector has not finished its first attempt. */
    STARTING,
    /** The connector's latest attempt succeeded, and was made recently. */
    WORKING,
    /** The latest attempt failed, or no attempt has succeeded recently. */
    FAILING
  }

  /**
   * The status of one connector. The counts begin when the connector starts.
   *
   * @param destination the destination's host and port, which contain no secret
   * @param problem what is wrong and what to do; null unless the connector is failing
   * @param contactAgeMs the time since the last successful contact; null if there has been none
   * @param lastSent when a message was last sent; null if none has been
   * @param failed the number of failed attempts
   * @param dropped the number of messages that were discarded without being delivered
   * @param activity a summary of the shapes and emergencies that a TAK connector has sent; null for
   *     other connectors
   */
  record ConnectorStatus(
      String name,
      String kind,
      String destination,
      ConnectorState state,
      @Nullable Sentence problem,
      @Nullable Long contactAgeMs,
      @Nullable Instant lastSent,
      long sent,
      long failed,
      long dropped,
      @Nullable Sentence activity) {}
}
