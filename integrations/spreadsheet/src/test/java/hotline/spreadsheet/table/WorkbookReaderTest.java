package hotline.spreadsheet.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.GateTest;
import hotline.text.BadInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reading of minimal workbooks, which use the namespaces of Strict Open XML. */
@GateTest
class WorkbookReaderTest {
  private static final String DIGITS = "1".repeat(2_000);
  private static final String STRICT = "http://purl.oclc.org/ooxml/officeDocument/relationships";

  /** Reads a workbook whose style 1 has the given format, and whose style 2 is struck through. */
  private static Grid read(String sheet, String format, String calculation) throws IOException {
    String relationship = "<Relationship Id='%s' Type='" + STRICT + "/%1$s' Target='%s'/>";
    Map<String, String> parts =
        Map.of(
            "xl/workbook.xml",
            "<workbook xmlns:r='%s'><sheet name='Plan' r:id='worksheet'/><calcPr %s/></workbook>"
                .formatted(STRICT, calculation),
            "xl/_rels/workbook.xml.rels",
            "<Relationships>%s%s</Relationships>"
                .formatted(
                    relationship.formatted("worksheet", "sheets/1.xml"),
                    relationship.formatted("styles", "/xl/styles.xml")),
            "xl/styles.xml",
            "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='%s'/></numFmts>"
                    .formatted(format)
                + "<fonts><font><strike val='0'/></font><font><strike/></font></fonts>"
                + "<cellXfs><xf/><xf numFmtId='164'/><xf fontId='1'/></cellXfs></styleSheet>",
            "xl/sheets/1.xml",
            "<worksheet xmlns='http://purl.oclc.org/ooxml/spreadsheetml/main'>"
                + sheet
                + "</worksheet>",
            "xl/sheets/_rels/1.xml.rels",
            "<Relationships>"
                + relationship.formatted("comments", "../notes.xml")
                + "</Relationships>",
            "xl/notes.xml",
            "<comments><comment ref='B1'><text><t>late</t></text></comment></comments>");
    return WorkbookReader.read(zip(parts), 64 << 20).orElseThrow().getFirst();
  }

  private static byte[] zip(Map<String, String> parts) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(bytes)) {
      for (var part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          <c s='1'><v>0.3125</v></c> | hh:mm" MEZ" | `` | 07:30 MEZ TEXT []
          <c s='1'><v>0.3125</v></c> | "UTC+3 "h:mm\\ "hrs" | `` | 07:30 UTC+3 TEXT []
          <c s='1'><v>0.3125</v></c> | hhmm\\L | `` | 07:30 L TEXT []
          <c s='1'><v>0.3125</v></c> | [$-F400]h:mm:ss\\ AM/PM | `` | 07:30 TEXT []
          <c s='1'><v>1.3125</v></c> | hh:mm | `` | 31:30 TEXT [HIDDEN_DAY]
          <c s='1'><v>1.3125</v></c> | [h]:mm | `` | 31:30 TEXT []
          <c s='1'><v>46450.3125</v></c> | hh:mm | `` | 2027-03-04 07:30 TEXT []
          <c s='1'><v>630</v></c> | hh:mm | `` | 630 UNREADABLE []
          <c s='1' t='d'><v>2027-03-04T07:30:00</v></c> | d/m/y h:mm | `` | 2027-03-04 07:30 TEXT []
          <c s='1' t='str'><v>07:30</v></c> | @" LT" | `` | 07:30 LT TEXT []
          <c s='2'><v>5</v></c> | 0 | `` | 5 NUMBER [STRUCK]
          <c t='inlineStr'><is><r><rPr><strike/></rPr><t>5</t></r><r><t>6</t></r></is></c> | 0 | `` | 56 TEXT [STRUCK]
          <c><f>B1</f><v>5</v></c> | 0 | `` | 5 NUMBER []
          <c><f>B1</f></c> | 0 | `` | = UNREADABLE []
          <c><f>B1</f><v>0</v></c> | 0 | fullCalcOnLoad='1' | = UNREADABLE []
          <c><f>B1</f><v>5</v></c> | 0 | fullCalcOnLoad='1' | 5 NUMBER [STALE]
          <c><f>B1</f><v>5</v></c> | 0 | calcMode='manual' | 5 NUMBER [STALE]
          """)
  void cellKeepsWhatAffectsItsMeaning(
      String xml, String format, String calculation, String expected) throws IOException {
    Grid grid = read("<row>" + xml + "</row>", format, calculation);
    Grid.Cell cell = grid.rows().getFirst().cells().firstEntry().getValue();
    assertThat(cell.text() + " " + cell.content() + " " + cell.traits()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "xl/workbook2.xml, xl/_rels/workbook2.xml.rels, worksheets/a.xml, xl/worksheets/a.xml",
    "xl/workbook.xml, xl/_rels/workbook.xml.rels, ./worksheets/../a.xml, xl/a.xml",
    "xl/workbook.xml, XL/_rels/Workbook.xml.rels, Sheets/A.xml, xl/sheets/a.XML",
    "book.xml, _rels/book.xml.rels, day%20plan.xml, day plan.xml",
    "a/b/book.xml, a/b/_rels/book.xml.rels, ../../c\\d.xml, c/d.xml"
  })
  void partsAreFoundByTheirRelationships(String book, String list, String target, String sheet)
      throws IOException {
    byte[] file =
        zip(
            Map.of(
                "_rels/.rels",
                relationships("officeDocument", "/" + book),
                book,
                "<workbook><sheet name='Plan' id='r'/></workbook>",
                list,
                relationships("worksheet", target),
                sheet,
                "<worksheet><row><c><v>7</v></c></row></worksheet>"));
    Grid grid = WorkbookReader.read(file, 64 << 20).orElseThrow().getFirst();
    assertThat(grid.rows().getFirst().cells().firstEntry().getValue().text()).isEqualTo("7");
  }

  @Test
  void otherOfficeDocumentIsNotAWorkbook() throws IOException {
    String root = relationships("officeDocument", "word/document.xml");
    byte[] file = zip(Map.of("_rels/.rels", root, "word/document.xml", "<document/>"));
    assertThat(WorkbookReader.read(file, 64 << 20)).isEmpty();
  }

  @Test
  void partsWhoseNamesDifferOnlyInCaseAreRefused() throws IOException {
    byte[] file = zip(Map.of("xl/workbook.xml", "<workbook/>", "xl/Workbook.xml", "<workbook/>"));
    assertThatThrownBy(() -> WorkbookReader.read(file, 64 << 20)).hasMessageContaining("damaged");
  }

  private static String relationships(String type, String target) {
    return "<Relationships><Relationship Id='r' Type='%s/%s' Target='%s'/></Relationships>"
        .formatted(STRICT, type, target);
  }

  @Test
  void mergesHiddenColumnsAndCommentsAreKept() throws IOException {
    String row = "<row><c><v>1</v></c><c><v>%s</v></c></row>";
    Grid grid =
        read(
            "<col min='2' max='9' width='0'/>"
                + row.formatted("5")
                + row.formatted("6")
                + "<mergeCell ref='B1:XFD1048576'/>",
            "0",
            "");
    assertThat(grid.hiddenColumns()).containsExactly(1);
    assertThat(grid.rows())
        .map(each -> each.cells().lastEntry().getValue().text())
        .containsExactly("5", "5");
    assertThat(grid.rows().getFirst().comments()).isEqualTo(Map.of(1, "late"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<c r='A1'><v>%s</v></c>",
        "<c r='A1' t='n'><f>B1</f><v>%s</v></c>",
        "<c r='A1'><c t='str'><v>%s</v></c></c>",
        "<c t='s'><v>2000000000</v></c>",
        "<c r='ZZZZ1'><v>1</v></c>",
        "<c r='A1'><v>1</v></c><c r='A1'><v>2</v></c>"
      })
  void malformedCellIsRefused(String cell) {
    assertThatThrownBy(() -> read("<row>" + cell.replace("%s", DIGITS) + "</row>", "0", ""))
        .isInstanceOfSatisfying(
            BadInput.class, e -> assertThat(e.sentence().key()).isEqualTo("spreadsheet.damaged"));
  }

  @Test
  void longTextAndOrdinaryNumberAreAccepted() throws IOException {
    String text = "<c t='str'><f>B1</f><v>" + DIGITS + "</v></c>";
    String number = "<c><v>-1.2345678901234567E-300</v></c>";
    assertThat(read("<row>" + text + number + "</row>", "0", "").rows().getFirst().cells())
        .hasSize(2);
  }

  @Test
  void workbookThatUnpacksToTooMuchIsRefused() {
    assertThatThrownBy(() -> read("<row/>".repeat(1_000_000), "0", ""))
        .hasMessageContaining("too large");
  }
}
