package hotline.spreadsheet;

import hotline.airspace.typed.InputReader;
import hotline.api.report.ReportTables;
import hotline.api.view.DayReportViews;
import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews;
import hotline.api.view.UrgentProfile;
import hotline.text.Language;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.Nullable;

/**
 * Writes XLSX workbooks: the empty template of a day plan, the export of a party's flights, and the
 * report of a day. Every cell is written as a string, so that no text can be evaluated as a
 * formula.
 */
public final class DayExport {
  private static final String FLIGHT_HEADINGS =
      "ref,call sign,category,date,start (UTC),end (UTC),from,via,to,where,radius,floor,ceiling,"
          + "action";

  static final String ENCLOSING_REMARK = "This row encloses the declared volumes.";

  private DayExport() {}

  /** Returns a workbook that has only the headings. */
  public static byte[] template() {
    return write(List.of(new Sheet("Flights", FLIGHT_HEADINGS, List.of())));
  }

  private record Sheet(String name, List<String> headings, List<List<String>> rows) {
    Sheet(String name, String headings, List<List<String>> rows) {
      this(name, List.of(headings.split(",", -1)), rows);
    }

    int widthOf(int column) {
      int longest =
          rows.stream()
              .mapToInt(row -> column < row.size() ? row.get(column).length() : 0)
              .max()
              .orElse(0);
      return Math.clamp(longest + 2, 16, 100);
    }
  }

  /** Returns a workbook with the summary of a report, and a sheet for each of its tables. */
  public static byte[] report(DayReportViews.DayReport report) {
    var words = new ReportTables(report);
    List<List<String>> summary =
        Stream.of(List.of(words.describeOrigin()), words.summary(), report.gaps())
            .flatMap(List::stream)
            .map(each -> List.of(each.toString()))
            .toList();
    List<Sheet> sheets = new ArrayList<>(List.of(new Sheet("Summary", report.day(), summary)));
    for (ReportTables.ReportTable each : words.tables()) {
      sheets.add(
          new Sheet(
              each.title().toString(),
              each.columns(Language.ENGLISH),
              each.rows().stream()
                  .map(row -> row.stream().map(Object::toString).toList())
                  .toList()));
    }
    return write(sheets);
  }

  /**
   * Returns a workbook that lists flights, their changes of level or time, and their open
   * conflicts.
   *
   * @param day the date whose flights are exported, or null to export all flights
   * @param urgentProfile the other party's profile, which the sheet of conflicts then states
   */
  public static byte[] export(
      List<DeclaredFlight> flights,
      List<FlightViews.Conflict> conflicts,
      @Nullable LocalDate day,
      InputReader input,
      Optional<UrgentProfile> urgentProfile) {
    List<List<String>> rows = new ArrayList<>();
    List<List<String>> others = new ArrayList<>();
    List<List<String>> moves = new ArrayList<>();
    Set<String> usedRefs = new HashSet<>();
    Set<String> entities = new HashSet<>();
    for (DeclaredFlight each : flights) {
      FlightViews.Notice notice = each.notice();
      if (notice == null || (day != null && !day.equals(each.date()))) {
        continue;
      }
      entities.add(each.entity());
      String ref = usedRefs.add(each.date() + each.ref()) ? each.ref() : each.reference();
      each.current(input)
          .ifPresentOrElse(
              row -> rows.add(cells(ref, row, each.isBroad(), each.isEnclosedByItsRow(input))),
              () ->
                  others.add(
                      List.of(
                          each.reference(),
                          each.label(),
                          notice.start() + " / " + notice.end(),
                          notice.band().text())));
      if (each.wasMoved()) {
        String move = PlanViews.describeMove(each.movedFeet(), each.movedSeconds()).toString();
        moves.add(List.of(ref, each.label(), each.reference(), move));
      }
    }
    List<List<String>> open =
        conflicts.stream()
            .filter(each -> entities.contains(each.ownEntity()))
            .map(each ->
                List.of(
                    each.reference(),
                    each.ownReference(),
                    each.otherReference(),
                    each.otherParty(),
                    each.certainty().name(),
                    each.overlapStart() + " / " + each.overlapEnd(),
                    each.toMove()))
            .collect(Collectors.toCollection(ArrayList::new));
    urgentProfile.ifPresent(each -> open.add(List.of(each.sentence().toString())));
    return write(
        List.of(
            new Sheet("Flights", FLIGHT_HEADINGS + ",remark", rows),
            new Sheet("Moves", "ref,call sign,notice,move", moves),
            new Sheet(
                "Conflicts",
                "conflict,our notice,their notice,party,certainty,overlap,must move",
                open),
            new Sheet("Other flights", "notice,call sign,period,levels", others)));
  }

  private static List<String> cells(
      String ref, FlightRow row, boolean isBroad, boolean isEnclosing) {
    List<String> points = row.points();
    boolean hasLegs = row.route() && points.size() > 1;
    return List.of(
        ref,
        row.label(),
        row.category(),
        row.date().toString(),
        time(row.start(), row.date().toString()),
        time(row.end(), row.start().toString().substring(0, 10)),
        hasLegs ? points.getFirst() : "",
        hasLegs ? String.join("; ", points.subList(1, points.size() - 1)) : "",
        hasLegs ? points.getLast() : "",
        hasLegs ? "" : String.join("; ", points),
        row.radius(),
        row.hasSortieText() ? "" : row.floor(),
        row.hasSortieText() ? "" : row.ceiling(),
        isBroad ? RowReader.BROAD_ACTION : "",
        isEnclosing ? ENCLOSING_REMARK : "");
  }

  private static String time(Instant at, String impliedDate) {
    return at.toString()
        .replace(impliedDate + "T", "")
        .replace('T', ' ')
        .replaceFirst("(:00)?Z", "");
  }

  private static byte[] write(List<Sheet> sheets) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Workbook workbook = new Workbook(bytes, "Hotline", "1.0")) {
      for (Sheet sheet : sheets) {
        Worksheet cells = workbook.newWorksheet(sheet.name());
        for (int column = 0; column < sheet.headings().size(); column++) {
          cells.value(0, column, sheet.headings().get(column));
          cells.style(0, column).bold().set();
          cells.width(column, sheet.widthOf(column));
        }
        for (int row = 0; row < sheet.rows().size(); row++) {
          List<String> values = sheet.rows().get(row);
          for (int column = 0; column < values.size(); column++) {
            cells.value(row + 1, column, values.get(column));
            // The text format also prevents a formula when the cell is edited later.
            cells.style(row + 1, column).format("@").set();
          }
        }
        cells.freezePane(0, 1);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a workbook in memory", e);
    }
    return bytes.toByteArray();
  }
}
