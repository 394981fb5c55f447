package hotline.cli.notice;

import hotline.api.report.ReportTables;
import hotline.api.view.DayReportViews.DayReport;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.Table;
import hotline.text.Language;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code hotline report} command, which prints or saves the report of a day. */
@Command(
    name = "report",
    description = "Shows this party's flights, conflicts, alerts and STOPs of one day.",
    footer = "hotline report --data north --day yesterday --out report.xlsx")
public final class ReportCommand implements Callable<Integer> {
  static final String DAY_FORMS = "a date in UTC such as 2027-03-04, yesterday, today or tomorrow";

  @Mixin private NodeOptions node;

  @Option(
      names = "--day",
      paramLabel = "DAY",
      description = "The day: " + DAY_FORMS + " (default: today).")
  private String day = "today";

  @Option(names = "--out", paramLabel = "FILE", description = "Create this workbook instead.")
  private @Nullable Path out;

  @Override
  public Integer call() {
    Path file = out;
    return file == null
        ? node.queryAndPrint(line -> line.reports().dayReport(day), ReportCommand::print)
        : node.withClient(line -> node.writeNewFile(file, line.reports().exportReport(day)));
  }

  private static void print(Output output, DayReport report) {
    var words = new ReportTables(report);
    output.printLine(report.day() + ". " + words.describeOrigin());
    words.summary().forEach(each -> output.printLine(each.toString()));
    report.gaps().forEach(each -> output.printLine(each.toString()));

    for (ReportTables.ReportTable each : words.tables()) {
      var table =
          new Table(
              each.columns(Language.ENGLISH).stream()
                  .map(heading -> heading.toUpperCase(Locale.ROOT))
                  .toArray(String[]::new));
      each.rows()
          .forEach(row -> table.addRow(row.stream().map(Object::toString).toArray(String[]::new)));
      output.printLine("");
      output.printLine(each.title().toString());
      output.printTable(table, "None.");
    }
  }
}
