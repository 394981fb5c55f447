package hotline.cli.notice;

import hotline.api.Reply;
import hotline.api.query.ImportApi;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.ReportApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PointRequest;
import hotline.api.view.BroadViews.FlightCounts;
import hotline.api.view.SpreadsheetViews;
import hotline.cli.client.LineClient;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.command.ProgressTicker;
import hotline.cli.print.Output;
import hotline.text.Sentence;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hotline notice import} command, which reads a file of airspace and shows its items as
 * draft notices.
 */
abstract class ImportCommand extends NoticeTransferCommands {
  /** The JSON output: all items of a file, and the path of the web page that draws them. */
  record ImportResult(String page, List<ImportApi.ImportSetting> mapping, List<ImportItem> items) {}

  @Command(
      name = "import",
      description = {
        "Lists the items of a spreadsheet, a flight plan (ICAO or GPX) or an airspace file.",
        "Airspace can be in GeoJSON, KML, KMZ, NOTAM or OpenAir.",
        "It declares nothing without --declare. The web page shows the items on a map."
      },
      footer = "hotline notice import --data north --map category-default=transit zones.kml")
  int importFile(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "FILE") Path file,
      @Option(
              names = "--map",
              paramLabel = "SETTING=VALUE",
              description =
                  "How to map the file to notices, such as floor=PROPERTY or start-default=+20. The"
                      + " node remembers it (docs/guide/import.md).")
          @Nullable List<String> mapping,
      @Option(
              names = "--find",
              paramLabel = "TEXT",
              description = "List only the items that contain this text.")
          @Nullable String find,
      @Option(
              names = "--horizon",
              paramLabel = "DURATION",
              description =
                  "How far ahead to list the periods of schedules and long validities, such as 3d."
                      + " By default, the first 7 days of each item are listed.")
          @Nullable String horizon,
      @Option(
              names = "--declare",
              description = "For a spreadsheet or a flight plan: declare the preselected items.")
          boolean declare,
      @Option(
              names = "--remember",
              description =
                  "For a flight plan: add the given points and stretches to your party's list.")
          boolean remember,
      @Option(
              names = "--tick",
              paramLabel = "ITEM",
              split = ",",
              description = "With --declare: also carry out the items with these numbers.")
          @Nullable List<Integer> ticked) {
    requireDeclare(node, declare, ticked);
    List<String> settings = new ArrayList<>(mapping == null ? List.of() : mapping);
    if (horizon != null) {
      settings.add(ImportApi.HORIZON_SETTING_NAME + "=" + horizon);
    }
    byte[] bytes = node.readFile(file, ImportApi.IMPORT_BYTES_MAX);
    return node.withClient(line -> {
      var query = new ImportQuery(line.imports().importFile(bytes).file(), settings, find, null);
      return review(node, line, query, remember, declare, ticked);
    });
  }

  @Command(
      description = {
        "Lists copies of a day's flights on another date, as they were first planned.",
        "It declares nothing without --declare."
      },
      footer = "hotline notice repeat --data north --day yesterday --on tomorrow --declare")
  int repeat(
      @Mixin NodeOptions node,
      @Parameters(
              paramLabel = "FLIGHT",
              arity = "0..*",
              description = "The call signs or references (default: the whole day).")
          @Nullable List<String> flights,
      @Option(
              names = "--day",
              paramLabel = "DAY",
              defaultValue = "today",
              description = "The day to copy: " + ReportCommand.DAY_FORMS + " (default: today).")
          String day,
      @Option(
              names = "--on",
              paramLabel = "DAY",
              defaultValue = "tomorrow",
              description = "The date of the copies (default: tomorrow).")
          String on,
      @Option(names = "--declare", description = "Declare the preselected copies.") boolean declare,
      @Option(
              names = "--tick",
              paramLabel = "ITEM",
              split = ",",
              description = "With --declare: also declare the items with these numbers.")
          @Nullable List<Integer> ticked) {
    requireDeclare(node, declare, ticked);
    return node.withClient(line -> {
      String id = line.reports().repeatFlights(new ReportApi.RepeatQuery(day, on, flights)).file();
      var query = new ImportQuery(id, null, null, null);
      return review(node, line, query, /* remember= */ false, declare, ticked);
    });
  }

  private static void requireDeclare(
      NodeOptions node, boolean declare, @Nullable List<Integer> ticked) {
    if (ticked != null && !declare) {
      throw node.usageError("--tick selects items to declare. Add --declare.");
    }
  }

  /** Prints the review of a file, declares its selected items, and returns the exit code. */
  private static int review(
      NodeOptions node,
      LineClient line,
      ImportQuery query,
      boolean remember,
      boolean declare,
      @Nullable List<Integer> ticked) {
    String id = query.file();
    ImportReview review = line.imports().reviewImport(query);
    if (remember) {
      Reply saved = line.submit(new PointRequest.Remember(id, null));
      if (!saved.done()) {
        return node.printRefusal(saved.code(), saved.sentence().toString());
      }
      node.printUnlessJson(output -> output.printLine(saved.sentence().toString()));
    }
    List<ImportItem> items = new ArrayList<>(review.items());
    AtomicInteger reviewed = new AtomicInteger(items.size());
    try (ProgressTicker _ =
        node.showProgress(() -> "Reviewing the file: " + reviewed + " items done.")) {
      while (review.next() != null) {
        review =
            line.imports().reviewImport(new ImportQuery(id, null, query.find(), review.next()));
        items.addAll(review.items());
        reviewed.set(items.size());
      }
    }
    if (review.spreadsheet() != null) {
      List<String> keys = selectKeys(node, items, ticked == null ? List.of() : ticked);
      boolean isAnswered = review.spreadsheet().questions().isEmpty();
      List<ImportItem> selected = items.stream().filter(item -> keys.contains(item.key())).toList();
      List<Reply> replies = declare && isAnswered ? declareRows(node, line, id, keys) : List.of();
      node.print(
          new SpreadsheetResult(
              "/notices/import?id=" + id, review.mapping(), items, review.spreadsheet(), replies),
          (output, result) -> printRows(output, result, selected));
      boolean isLeftOut =
          declare
              && items.stream()
                  .anyMatch(item -> item.declare() != null && !keys.contains(item.key()));
      return isAnswered
              && !isLeftOut
              && replies.stream().allMatch(Reply::done)
              && items.stream().allMatch(item -> item.faults().isEmpty())
          ? ExitCode.SUCCESS
          : ExitCode.REFUSED;
    }
    if (declare) {
      throw node.usageError(
          "--declare works only for spreadsheets and flight plans. Declare on the web page.");
    }
    node.print(
        new ImportResult("/notices/import?id=" + id, review.mapping(), items),
        ImportCommand::printItems);
    return items.stream().allMatch(item -> item.setAside() || item.faults().isEmpty())
        ? ExitCode.SUCCESS
        : ExitCode.REFUSED;
  }

  @Command(
      name = "export",
      description = "Writes this party's flights, moves and open conflicts to a workbook.",
      footer = "hotline notice export --data north --day 2027-03-04 --out plan.xlsx")
  int exportDay(
      @Mixin NodeOptions node,
      @Option(
              names = "--out",
              required = true,
              paramLabel = "FILE",
              description = "The workbook to create.")
          Path out,
      @Option(
              names = "--day",
              paramLabel = "DATE",
              defaultValue = "all",
              description = "The date, such as 2027-03-04 (default: all).")
          String day,
      @Option(names = "--template", description = "Write only the headings.") boolean template) {
    return node.withClient(line ->
        node.writeNewFile(
            out, template ? line.imports().spreadsheetTemplate() : line.imports().exportDay(day)));
  }

  /** The JSON output for a spreadsheet. The items describe the state before any declaration. */
  record SpreadsheetResult(
      String page,
      List<ImportApi.ImportSetting> mapping,
      List<ImportItem> items,
      SpreadsheetViews.SpreadsheetSummary spreadsheet,
      List<Reply> replies) {}

  private static List<String> selectKeys(
      NodeOptions node, List<ImportItem> items, List<Integer> ticked) {
    if (!items.stream().map(ImportItem::number).toList().containsAll(ticked)) {
      throw node.usageError("--tick names an item that the review does not list.");
    }
    return items.stream()
        .filter(item ->
            ticked.contains(item.number()) || (item.row() != null && item.row().preselected()))
        .map(ImportItem::key)
        .toList();
  }

  /** Declares the rows one page at a time, so that no request runs into the client's timeout. */
  private static List<Reply> declareRows(
      NodeOptions node, LineClient line, String file, List<String> keys) {
    List<Reply> replies = new ArrayList<>();
    AtomicInteger done = new AtomicInteger();
    try (ProgressTicker _ =
        node.showProgress(
            () -> Sentence.of("progress.declaring", done.get(), keys.size()).toString())) {
      for (int i = 0; i < keys.size(); i += SpreadsheetViews.ROWS_PER_PAGE) {
        int end = Math.min(keys.size(), i + SpreadsheetViews.ROWS_PER_PAGE);
        replies.add(line.submit(new NoticeRequest.DeclareImported(file, keys.subList(i, end))));
        done.set(end);
      }
    }
    return replies;
  }

  /** Prints how many of the selected flights are exact and broad, and what each kind discloses. */
  private static void printDisclosure(Output output, List<ImportItem> selected) {
    FlightCounts counts = ImportItem.countFlights(selected);
    output.printLine(
        "%s %d. %s"
            .formatted(
                Sentence.of("broad.ticked.exact"),
                counts.exact(),
                Sentence.of("broad.obtains.exact")));
    output.printLine(
        "%s %d. %s"
            .formatted(
                Sentence.of("broad.ticked.broad"),
                counts.broad(),
                Sentence.of("broad.obtains.broad")));
  }

  private static String disclosureSuffix(ImportItem item) {
    if (item.declare() == null) {
      return "";
    }
    return Boolean.TRUE.equals(item.declare().broad()) ? ", broad" : ", exact";
  }

  private static void printRows(
      Output output, SpreadsheetResult result, List<ImportItem> selected) {
    for (ImportItem item : result.items()) {
      SpreadsheetViews.SpreadsheetRow row = item.row();
      if (row != null) {
        output.printLine(
            "item %s, %s: %s %s".formatted(item.number(), row.cell(), row.change(), item.label()));
        if (item.from() != null) {
          output.printLine(
              "  %s, %s, %s to %s%s"
                  .formatted(
                      row.place(),
                      item.heights(),
                      item.from(),
                      item.until(),
                      disclosureSuffix(item)));
        }
        item.faults().forEach(fault -> output.printLine("  refused: " + fault));
        item.warnings().forEach(warning -> output.printLine("  warning: " + warning));
        if (!row.preselected() && (item.declare() != null || item.end() != null)) {
          output.printLine("  carried out only with --declare --tick " + item.number());
        }
        row.conflicts()
            .forEach(each -> output.printLine("  may conflict with " + each.otherReference()));
        item.notes().forEach(note -> output.printLine("  " + note));
      }
    }
    result.spreadsheet().notes().forEach(note -> output.printLine(note.toString()));
    for (SpreadsheetViews.ImportQuestion each : result.spreadsheet().questions()) {
      String choices = each.choices().isEmpty() ? "VALUE" : String.join("|", each.choices());
      output.printLine(each.question() + " Answer with --map " + each.setting() + "=" + choices);
      for (int i = 0; i < each.previews().size(); i++) {
        output.printLine(
            "  "
                + Sentence.of(
                    "import.encoding-choice", each.choices().get(i), each.previews().get(i)));
      }
    }
    printDisclosure(output, selected);
    result.replies().forEach(reply -> output.printLine(reply.sentence().toString()));
    output.printLine(
        result.replies().isEmpty()
            ? "Nothing is declared. Use --declare, or the page " + result.page()
            : "To resolve conflicts, run: hotline conflict resolve --apply");
  }

  private static void printItems(Output output, ImportResult imported) {
    for (ImportApi.ImportSetting setting : imported.mapping()) {
      String value =
          setting.value().isEmpty() ? String.join(", else ", setting.usual()) : setting.value();
      if (!value.isEmpty()) {
        output.printLine("mapping " + setting.name() + "=" + value);
      }
    }
    for (ImportItem item : imported.items()) {
      output.printLine("item " + item.number() + ", line " + item.line() + ": " + item.label());
      if (item.setAside()) {
        output.printLine("  " + item.warnings().getFirst());
        continue;
      }
      if (item.declare() != null) {
        output.printLine(
            "  %s, at %s, %s, %s to %s%s"
                .formatted(
                    item.declare().category(),
                    item.declare().volumes().getFirst().outline().getFirst(),
                    item.heights(),
                    item.from(),
                    item.until(),
                    disclosureSuffix(item)));
      }
      item.faults().forEach(fault -> output.printLine("  refused: " + fault));
      item.warnings().forEach(warning -> output.printLine("  warning: " + warning));
      item.notes().forEach(note -> output.printLine("  " + note));
    }
    long setAside = imported.items().stream().filter(ImportItem::setAside).count();
    if (setAside > 0) {
      output.printLine("Items set aside, because they reserve no airspace: " + setAside + ".");
    }
    output.printLine(
        "Nothing is declared. Check the map and declare on the page " + imported.page());
  }
}
