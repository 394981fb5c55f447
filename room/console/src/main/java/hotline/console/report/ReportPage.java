package hotline.console.report;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.DayReportViews.DayReport;
import hotline.api.view.SpreadsheetViews;
import hotline.console.page.FormResult;
import hotline.console.page.PageContext;
import hotline.console.page.RouteResult;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The report of the day that a request names, which by default is today.
 *
 * @param report null if there is a problem, or if only the frame of the page is wanted
 */
public record ReportPage(@Nullable DayReport report, @Nullable Sentence problem) {
  public static final String PATH = "/report";
  public static final String WORKBOOK_PATH = "/report.xlsx";
  public static final String REPEAT_PATH = "/report/repeat";

  /** Serves the live updates of the frame, which would otherwise make the report every time. */
  public static final String FRAME_URL = PATH + "?frame=only";

  public static ReportPage of(PageContext page) {
    if (!page.request().queryParameter("frame").isEmpty()) {
      return new ReportPage(null, null);
    }
    try {
      return new ReportPage(page.api().reports().dayReport(dayOf(page)), null);
    } catch (BadInput e) {
      return new ReportPage(null, e.sentence());
    } catch (RefusedException e) {
      return new ReportPage(null, e.reply().sentence());
    }
  }

  private static String dayOf(PageContext page) {
    return page.submittedValue("day").isBlank() ? "today" : page.submittedValue("day");
  }

  /** Returns the report as a workbook, or the reason why it cannot be made. */
  public static RouteResult export(PageContext page) {
    try {
      return new RouteResult.Download(
          SpreadsheetViews.WORKBOOK_MEDIA_TYPE, page.api().reports().exportReport(dayOf(page)));
    } catch (BadInput e) {
      return new RouteResult.RefusedDownload(
          PATH, FormResult.refused(RefusalCodes.NOT_UNDERSTOOD, e.sentence()));
    } catch (RefusedException e) {
      return new RouteResult.RefusedDownload(PATH, FormResult.of(e.reply()));
    }
  }

  /** Returns the address of the form that repeats flights, with one of them ticked. */
  public static String repeatUrl(String entity, Instant start) {
    return REPEAT_PATH + "?day=" + LocalDate.ofInstant(start, ZoneOffset.UTC) + "&flight=" + entity;
  }

  public static boolean isTicked(PageContext page, String entity) {
    return page.request().form().getOrDefault("flight", List.of()).contains(entity)
        || page.request().queryParameter("flight").equals(entity);
  }

  /** Returns tomorrow or, for a later report, the day after it. */
  public static LocalDate usualDateOfCopies(DayReport report) {
    LocalDate today = LocalDate.ofInstant(report.made(), ZoneOffset.UTC);
    return Collections.max(List.of(today, LocalDate.parse(report.day()))).plusDays(1);
  }

  public static Instant startOf(DayReport report) {
    return LocalDate.parse(report.day()).atStartOfDay(ZoneOffset.UTC).toInstant();
  }
}
