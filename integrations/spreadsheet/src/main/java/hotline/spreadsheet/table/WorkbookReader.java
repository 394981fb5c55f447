package hotline.spreadsheet.table;

import static hotline.spreadsheet.table.WorkbookParts.attribute;
import static hotline.spreadsheet.table.WorkbookParts.forEachInside;
import static hotline.spreadsheet.table.WorkbookParts.isTrue;

import hotline.spreadsheet.table.WorkbookParts.Relationship;
import hotline.spreadsheet.table.WorkbookParts.RichText;
import hotline.text.BadInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;

/** Reads the sheets of an Office Open XML workbook (.xlsx), in one pass over each of its files. */
public final class WorkbookReader {
  private static final String USUAL_WORKBOOK_PATH = "xl/workbook.xml";

  /**
   * The calculation ID that the libraries XlsxWriter and openpyxl write. They always ask for a
   * recalculation, but never keep an old result: a result is either 0, absent, or supplied by the
   * program that wrote the file.
   */
  private static final String LIBRARY_CALCULATION_ID = "124519";

  private static final int SHEET_NAME_LENGTH_MAX = 80;

  /** The formatting of a cell, as far as it affects the meaning. */
  record Style(CellFormat format, boolean struck) {}

  /** What all sheets of a workbook share. */
  record Shared(
      List<RichText> strings,
      List<Style> styles,
      boolean uses1904Epoch,
      boolean hasPlaceholderResults,
      boolean hasStaleResults) {}

  private record SheetEntry(String name, boolean hidden, String relationshipId) {}

  private final WorkbookParts parts;
  private final Grid.Budget budget;
  private final List<SheetEntry> entries = new ArrayList<>();
  private final List<RichText> strings = new ArrayList<>();
  private final List<Style> styles = new ArrayList<>();
  private final List<Boolean> struckFonts = new ArrayList<>();
  private final Map<Integer, CellFormat> formats = new HashMap<>();
  private boolean isWorkbook;
  private boolean uses1904Epoch;
  private boolean hasPlaceholderResults;
  private boolean hasStaleResults;

  private WorkbookReader(ZipFile zip, long fileBytes, long heapBytesMax) {
    budget = new Grid.Budget(heapBytesMax);
    parts = new WorkbookParts(zip, fileBytes, heapBytesMax, budget);
  }

  /**
   * Returns the sheets, or empty if the file is not a workbook.
   *
   * @throws BadInput if it is a workbook that is damaged, too large or of another kind
   */
  public static Optional<List<Grid>> read(byte[] bytes, long heapBytesMax) {
    if (bytes.length < 4 || bytes[0] != 'P' || bytes[1] != 'K' || bytes[2] != 3) {
      return Optional.empty();
    }
    WorkbookReader reader = null;
    try (ZipFile zip =
        ZipFile.builder().setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes)).get()) {
      reader = new WorkbookReader(zip, bytes.length, heapBytesMax);
      return reader.readIfWorkbook();
    } catch (BadInput e) {
      throw e;
    } catch (IOException | XMLStreamException | RuntimeException e) {
      // Malformed numbers, indexes and archives cause many kinds of unchecked exception.
      if (reader != null && reader.isWorkbook) {
        throw WorkbookParts.damaged();
      }
      return Optional.empty();
    }
  }

  private Optional<List<Grid>> readIfWorkbook() throws IOException, XMLStreamException {
    isWorkbook = parts.exists(USUAL_WORKBOOK_PATH);
    String path =
        parts.relationshipsOf("").values().stream()
            .filter(each -> each.type().equals("officeDocument"))
            .map(Relationship::path)
            .findFirst()
            .orElse(USUAL_WORKBOOK_PATH);
    if (path.endsWith(".bin") || parts.exists("xl/workbook.bin") || parts.exists("content.xml")) {
      throw WorkbookParts.damaged();
    }
    if (isWorkbook || parts.exists(path)) {
      parts.parse(path, this::readWorkbookElement);
    }
    return isWorkbook ? Optional.of(readSheets(path)) : Optional.empty();
  }

  private List<Grid> readSheets(String workbookPath) throws IOException, XMLStreamException {
    Map<String, Relationship> relationships = parts.relationshipsOf(workbookPath);
    for (Relationship each : relationships.values()) {
      if (each.type().equals("sharedStrings")) {
        parts.parse(each.path(), this::readStringElement);
      } else if (each.type().equals("styles")) {
        parts.parse(each.path(), this::readStyleElement);
      }
    }
    var shared = new Shared(strings, styles, uses1904Epoch, hasPlaceholderResults, hasStaleResults);
    List<Grid> sheets = new ArrayList<>();
    for (SheetEntry entry : entries) {
      Relationship target = relationships.get(entry.relationshipId());
      if (target != null && target.type().equals("worksheet")) {
        sheets.add(
            new SheetReader(shared, budget)
                .read(parts, target.path(), entry.name(), entry.hidden()));
      }
    }
    return sheets;
  }

  private void readWorkbookElement(String name, XMLStreamReader xml) {
    switch (name) {
      case "workbook" -> isWorkbook = true;
      case "workbookPr" -> uses1904Epoch |= isTrue(xml, "date1904");
      case "calcPr" -> {
        hasPlaceholderResults = isTrue(xml, "fullCalcOnLoad");
        hasStaleResults =
            attribute(xml, "calcMode").equals("manual")
                || (hasPlaceholderResults
                    && !attribute(xml, "calcId").equals(LIBRARY_CALCULATION_ID));
      }
      case "sheet" -> {
        String title = attribute(xml, "name");
        if (title.length() > SHEET_NAME_LENGTH_MAX) {
          throw WorkbookParts.damaged();
        }
        budget.charge(1_000);
        boolean hidden = attribute(xml, "state").matches("hidden|veryHidden");
        entries.add(new SheetEntry(title, hidden, attribute(xml, "id")));
      }
      default -> {}
    }
  }

  private void readStringElement(String name, XMLStreamReader xml) throws XMLStreamException {
    if (name.equals("si")) {
      RichText string = WorkbookParts.readRichText(xml);
      budget.charge(70L + string.text().length());
      strings.add(string);
    }
  }

  private void readStyleElement(String section, XMLStreamReader element) throws XMLStreamException {
    switch (section) {
      case "numFmts" -> forEachInside(element, (_, xml) -> addFormat(xml));
      case "fonts" -> forEachInside(element, this::readFontElement);
      case "cellXfs" -> forEachInside(element, this::readCellStyleElement);
      default -> {}
    }
  }

  private void addFormat(XMLStreamReader xml) {
    String code = attribute(xml, "formatCode");
    budget.charge(2_000 + 80L * code.length());
    formats.put(number(xml, "numFmtId"), new CellFormat(code));
  }

  private void readFontElement(String name, XMLStreamReader xml) {
    if (name.equals("font")) {
      budget.charge(8);
      struckFonts.add(false);
    } else if (name.equals("strike")) {
      struckFonts.set(struckFonts.size() - 1, WorkbookParts.isOn(xml));
    }
  }

  private void readCellStyleElement(String name, XMLStreamReader xml) {
    if (name.equals("xf")) {
      budget.charge(100);
      int font = number(xml, "fontId");
      styles.add(
          new Style(
              formats.computeIfAbsent(number(xml, "numFmtId"), CellFormat::builtIn),
              font < struckFonts.size() && struckFonts.get(font)));
    }
  }

  private static int number(XMLStreamReader xml, String name) {
    String value = attribute(xml, name);
    return value.isEmpty() ? 0 : Integer.parseInt(value);
  }
}
