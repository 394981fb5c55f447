package hotline.api.query;

import hotline.api.view.DayReportViews.DayReport;
import hotline.api.view.SpreadsheetViews;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports one day of this party, and copies its flights to another date. Nothing is sent to another
 * party. A day is a date in UTC, or {@code yesterday}, {@code today} or {@code tomorrow}. Any other
 * text causes {@code BadInput}.
 */
public interface ReportApi {
  @Query(
      value = "/report/{day}",
      summary = "This party's flights, conflicts, alerts and restrictions of a day")
  DayReport dayReport(String day);

  @Query(
      value = "/report/{day}/workbook",
      summary = "The report of a day, as a workbook",
      media = SpreadsheetViews.WORKBOOK_MEDIA_TYPE)
  byte[] exportReport(String day);

  /** Holds copies of flights like an imported file, so that they can be reviewed and declared. */
  @Query(
      value = "/import/repeat",
      summary = "Copy the flights of a day to another date for review, without declaring anything")
  ImportApi.ImportedFile repeatFlights(RepeatQuery query);

  /**
   * Selects the flights to repeat.
   *
   * @param day the day whose report lists them
   * @param on the date of the copies
   * @param flights their ids, references or call signs; null or empty for the whole day
   */
  record RepeatQuery(String day, String on, @Nullable List<String> flights) {}
}
