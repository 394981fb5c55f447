package hotline.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.spreadsheet.table.Grid;
import hotline.spreadsheet.table.WorkbookReader;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the reading of number formats with what LibreOffice displays. */
@GateTest
class LibreOfficeFormatsTest {
  private static final List<String> PREFIXES = List.of("", "\"FL\"", "\"1\"", "\\0", "[Red]");
  private static final List<String> NUMBERS =
      List.of(
          "General",
          "0",
          "000",
          "#",
          "??0",
          "0.0",
          "0.##",
          "00.000",
          ".00",
          "#,##0",
          "0,",
          "0.0,",
          "00\\:00",
          "0\"0\"0",
          "00\"°\"00.0",
          "0.0\"5\"0",
          "0%",
          "0.0E+00",
          "# ?/?");
  private static final List<String> SUFFIXES =
      List.of(
          "",
          "\"000 ft\"",
          "\":00\"",
          "\\0",
          "\" #0;?\"",
          "\" ft\"_)",
          "\"N\";0.0\"S\"",
          ";\\-0\"0\";\"GND\"",
          ";(0);");
  private static final List<String> VALUES =
      List.of("0", "6", "12", "630", "12000", "0.25", "59.1234", "5930.5", "-4.5");

  private static final Pattern NUMBER_PATTERN = Pattern.compile("\\d+\\.?\\d*|\\.\\d+");

  private record Case(String format, String value) {}

  @Test
  void cellIsReadAsDisplayedOrIsNotTrusted(@TempDir Path folder) throws Exception {
    List<Case> cases = new ArrayList<>();
    for (String prefix : PREFIXES) {
      for (String number : NUMBERS) {
        for (String suffix : SUFFIXES) {
          VALUES.forEach(value -> cases.add(new Case(prefix + number + suffix, value)));
        }
      }
    }
    Path workbook = write(folder.resolve("formats.xlsx"), cases);
    List<String> displayed = display(workbook);
    List<Grid.Row> rows =
        WorkbookReader.read(Files.readAllBytes(workbook), 256 << 20)
            .orElseThrow()
            .getFirst()
            .rows();
    assertThat(rows).hasSameSizeAs(cases).hasSameSizeAs(displayed);

    List<String> misread = new ArrayList<>();
    int trusted = 0;
    for (int i = 0; i < cases.size(); i++) {
      Grid.Cell cell = rows.get(i).cells().firstEntry().getValue();
      if (cell.content() != Grid.Content.UNREADABLE && cell.traits().isEmpty()) {
        trusted++;
        if (!meansTheSame(cell.text(), displayed.get(i))) {
          misread.add("%s: %s, not %s%n".formatted(cases.get(i), cell.text(), displayed.get(i)));
        }
      }
    }
    assertThat(misread).isEmpty();
    assertThat(trusted).isGreaterThan(cases.size() / 3);
  }

  /** Compares two texts apart from spaces, separators of thousands and negligible rounding. */
  private static boolean meansTheSame(String read, String displayed) {
    String shown = displayed.replaceAll("[ ,]", "");
    String text = read.replace(" ", "");
    if (text.equals(shown)) {
      return true;
    }
    List<BigDecimal> first = numbersIn(text);
    List<BigDecimal> second = numbersIn(shown);
    if (first.size() != second.size() || !wordsIn(text).equals(wordsIn(shown))) {
      return false;
    }
    for (int i = 0; i < first.size(); i++) {
      double tolerance = first.get(i).doubleValue() >= 1_000 ? 0.5 : 0.0005;
      if (first.get(i).subtract(second.get(i)).abs().doubleValue() > tolerance) {
        return false;
      }
    }
    return true;
  }

  private static List<BigDecimal> numbersIn(String text) {
    return NUMBER_PATTERN.matcher(text).results().map(n -> new BigDecimal(n.group())).toList();
  }

  private static String wordsIn(String text) {
    return NUMBER_PATTERN.matcher(text).replaceAll("#");
  }

  private static Path write(Path file, List<Case> cases) throws IOException {
    try (OutputStream out = Files.newOutputStream(file);
        Workbook workbook = new Workbook(out, "test", "1.0")) {
      Worksheet sheet = workbook.newWorksheet("Formats");
      sheet.width(0, 60);
      for (int row = 0; row < cases.size(); row++) {
        sheet.value(row, 0, new BigDecimal(cases.get(row).value()));
        sheet.value(row, 1, "end");
        sheet.style(row, 0).format(cases.get(row).format()).set();
      }
    }
    return file;
  }

  /** Returns the first column, as LibreOffice exports it with the option "as shown". */
  private static List<String> display(Path workbook) throws IOException, InterruptedException {
    Path log = workbook.resolveSibling("soffice.log");
    Process office =
        new ProcessBuilder(
                "soffice",
                "-env:UserInstallation=" + workbook.resolveSibling("profile").toUri(),
                "--headless",
                "--convert-to",
                "csv:Text - txt - csv (StarCalc):44,34,76,1,,1033,false,true,true",
                "--outdir",
                workbook.resolveSibling("").toString(),
                workbook.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(office.waitFor(10, TimeUnit.MINUTES)).isTrue();
      assertThat(office.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      office.descendants().forEach(ProcessHandle::destroy);
      office.destroy();
    }
    try (var csv =
        CSVFormat.DEFAULT.parse(Files.newBufferedReader(workbook.resolveSibling("formats.csv")))) {
      return csv.stream().map(row -> row.get(0)).toList();
    }
  }
}
