package hotline.api.query;

import hotline.api.view.traffic.PositionViews;
import java.time.Instant;
import java.util.Optional;

/**
 * Queries for the positions that the parties share. No connector and no named token may read them,
 * because another party has sent them to this party alone.
 */
public interface PositionApi {
  /**
   * Returns what is being sent and received, and the alerts that rest on the received positions.
   */
  @Query(
      value = "/positions",
      urgent = true,
      summary = "Positions that are shared with and by other parties")
  PositionViews.SharedTraffic sharedTraffic();

  /**
   * Returns the signed reports that arrived in a period of at most an hour, as a file of evidence.
   */
  @Query(
      value = "/positions/evidence/{party}/{from}",
      summary = "The signed position reports of one party, as a file for an incident",
      media = "text/plain")
  byte[] signedPositions(
      String party,
      String from,
      @QueryParameter(
              value = "The length of the period in minutes, from 1 to 60 (default 10)",
              max = 60,
              defaultValue = 10)
          int minutes);

  /** Returns the received positions and their alerts at a past instant, if any were stored. */
  Optional<PositionViews.SharedTraffic> pastSharedTraffic(Instant at);
}
