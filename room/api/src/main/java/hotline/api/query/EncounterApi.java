package hotline.api.query;

import hotline.api.view.traffic.EncounterViews;
import hotline.api.view.traffic.EncounterViews.EncounterLog;

/**
 * Queries of the log of encounters. An empty parameter has its default, and an invalid one causes
 * {@code BadInput}. A log that cannot be read causes a {@code RefusedException}.
 */
public interface EncounterApi {
  String FROM =
      "The first day or instant in UTC, such as 2027-03-04 (default: 30 days before the end)";
  String TO = "The last day, or the instant at which the period ends (default: now)";
  String KIND = "Only this kind: alert, area, reported-alert, reported-area, crossing or backstop";
  String OWN = "Only what concerns this party's aircraft or airspace";
  String CELL = "Only the cluster that has this cell";

  @Query(
      value = "/encounters",
      summary = "The dangers and crossings of a period, with totals and clusters")
  EncounterLog encounterLog(
      @QueryParameter(FROM) String from,
      @QueryParameter(TO) String to,
      @QueryParameter(KIND) String kind,
      @QueryParameter(OWN) boolean own,
      @QueryParameter(CELL) String cell,
      @QueryParameter(
              value = "How many of the newest to skip (default 0)",
              min = 0,
              max = 1_000_000,
              defaultValue = 0)
          int offset,
      @QueryParameter("Maximum number of results, from 1 to 1,000 (default 100)") int limit);

  @Query(
      value = "/encounters/csv",
      summary = "The dangers and crossings of a period, as a table",
      media = EncounterViews.CSV_MEDIA_TYPE)
  byte[] exportEncounters(
      @QueryParameter(FROM) String from,
      @QueryParameter(TO) String to,
      @QueryParameter(KIND) String kind,
      @QueryParameter(OWN) boolean own,
      @QueryParameter(CELL) String cell);
}
