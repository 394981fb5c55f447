package hotline.demo.replay;

import static hotline.cli.print.QuantityText.formatCount;

import hotline.cli.print.Output;
import hotline.cli.print.Table;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/** The findings of a replay, and their printed forms. */
record ReplayReport(
    FindingSpool sounds, FindingSpool silent, FindingSpool doubts, FindingSpool unchecked) {
  /**
   * What was played.
   *
   * @param rejects the input that was not used, by reason
   * @param notes whatever limits the meaning of the result
   */
  record Played(
      List<String> formats,
      double seconds,
      long reports,
      long tracks,
      Map<String, Long> rejects,
      List<String> notes) {}

  void printJson(Played played, PrintWriter out) throws IOException {
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("recording", played);
    result.put("sounds", sounds.read());
    result.put("silent", silent.read());
    result.put("doubts", doubts.read());
    result.put("unchecked", unchecked.read());
    JsonMapper.shared()
        .writerWithDefaultPrettyPrinter()
        .without(StreamWriteFeature.AUTO_CLOSE_TARGET)
        .writeValue(out, result);
    out.println();
  }

  void printText(Played played, boolean countSilent, PrintWriter out) throws IOException {
    Output output = new Output(out, false);
    Table totals = new Table("RECORDING", String.join(", ", played.formats()));
    totals.addRow("duration", formatDuration(played.seconds()));
    totals.addRow("reports", formatCount(played.reports()));
    totals.addRow("tracks", formatCount(played.tracks()));
    played
        .rejects()
        .forEach((reason, count) ->
            totals.addRow(
                "not used: " + Sentence.displayNameOf("feed.reason", reason), formatCount(count)));
    // The most important part comes last, where it stays on the screen.
    printSection("not checked", unchecked, output, totals);
    printSection("doubtful", doubts, output, totals);
    if (countSilent) {
      addTotals("listed in silence", silent, totals);
    } else {
      printSection("listed in silence", silent, output, totals);
    }
    printSection("would have sounded", sounds, output, totals);
    output.printTable(totals, "");
    played.notes().forEach(output::printLine);
  }

  private static void addTotals(String title, FindingSpool findings, Table totals) {
    if (findings.countsByCause().isEmpty()) {
      totals.addRow(title, "0");
    }
    findings
        .countsByCause()
        .forEach(
            (cause, count) -> totals.addRow(title + ": " + toWords(cause), formatCount(count)));
  }

  private static void printSection(String title, FindingSpool findings, Output output, Table totals)
      throws IOException {
    addTotals(title, findings, totals);
    if (findings.countsByCause().isEmpty()) {
      return;
    }
    output.printLine(title.toUpperCase(Locale.ROOT));
    findings
        .read()
        .forEachRemaining(each -> {
          String length =
              each.seconds() == null ? "" : String.format(Locale.ROOT, "%5.0f s  ", each.seconds());
          output.printLine(
              each.time()
                  + "  "
                  + length
                  + each.words()
                  + (each.ours() ? " [ours]" : "")
                  + (each.distances() == null ? "" : " (" + each.distances() + ")"));
        });
    output.printLine("");
  }

  static String toWords(String cause) {
    return cause.toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  static String formatDuration(double seconds) {
    Duration time = Duration.ofSeconds((long) seconds);
    return String.format(
        Locale.ROOT, "%02d:%02d:%02d", time.toHours(), time.toMinutesPart(), time.toSecondsPart());
  }
}
