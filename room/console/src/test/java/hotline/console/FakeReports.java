package hotline.console;

import hotline.api.query.ImportApi;
import hotline.api.query.ReportApi;
import hotline.api.view.DayReportViews.ConflictOutcome;
import hotline.api.view.DayReportViews.DayReport;
import hotline.api.view.DayReportViews.ReportedConflict;
import hotline.api.view.DayReportViews.ReportedFlight;
import hotline.api.view.DayReportViews.ReportedFlightState;
import hotline.api.view.DayReportViews.ReportedPlan;
import hotline.api.view.DayReportViews.ReportedRestriction;
import hotline.api.view.DayReportViews.RestrictionKind;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** Supplies a report with rows in every table. */
final class FakeReports implements ReportApi {
  @Override
  public DayReport dayReport(String day) {
    Instant now = Samples.NOW;
    Instant later = now.plusSeconds(600);
    Sentence place = Sentence.verbatim("LSME");
    return new DayReport(
        "north",
        LocalDate.ofInstant(now, ZoneOffset.UTC).toString(),
        now,
        List.of(Sentence.of("report.gap.routes", 1)),
        List.of(
            new ReportedFlight(
                "ab",
                "NOR2",
                "transit",
                true,
                new ReportedPlan(now, later, place, "FL200"),
                new ReportedPlan(later, later.plusSeconds(600), place, "FL220"),
                ReportedFlightState.FLOWN,
                later,
                later,
                later)),
        List.of(
            new ReportedConflict(
                "K472",
                "NOR2",
                "F4VTB",
                now,
                later,
                place,
                ConflictOutcome.OWN_AMENDED,
                now,
                null)),
        3_600,
        new FakeEncounters().encounterLog("", "", "", false, "", 0, 10).encounters(),
        List.of(
            new ReportedRestriction(RestrictionKind.STOP, "south", now, null, place, List.of())));
  }

  @Override
  public byte[] exportReport(String day) {
    return new byte[0];
  }

  @Override
  public ImportApi.ImportedFile repeatFlights(RepeatQuery query) {
    throw new BadInput("repeat.bad-date");
  }
}
