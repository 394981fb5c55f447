package hotline.spreadsheet.table;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import hotline.text.BadInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * Checks that a workbook is safe to read with the fastexcel library. That library does not limit
 * the uncompressed size, and allocates memory in proportion to the highest column and the highest
 * shared-string index in the file. This class uses the same ZIP and XML parsers as the library, so
 * that both see the same content.
 */
final class WorkbookScan {
  private static final int COMPRESSION_RATIO_MAX = 300;
  private static final long CELL_VISITS_MAX = 500_000_000;

  /** The library converts a number in a time that grows with the square of its length. */
  private static final int NUMBER_LENGTH_MAX = 400;

  private static final Set<String> TEXT_CELL_TYPES = Set.of("str", "inlineStr");

  private long sharedStringCount;
  private long highestStringIndex = -1;
  private long rows;
  private long cells;
  private long arrayFormulas;
  private long columnCountUpperBound;
  private boolean hasUncomputedFormula;

  private WorkbookScan() {}

  static WorkbookScan of(ZipFile zip, long fileBytes, long heapBytesMax) throws IOException {
    WorkbookScan scan = new WorkbookScan();
    long bytesLeft = Math.min(heapBytesMax / 2, fileBytes * COMPRESSION_RATIO_MAX);
    byte[] buffer = new byte[8_192];
    for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
      try (InputStream in = zip.getInputStream(entry)) {
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
          bytesLeft -= count;
          requireWithinLimit(bytesLeft >= 0);
        }
      }
      try (InputStream in = zip.getInputStream(entry)) {
        scan.scanPart(in);
      } catch (XMLStreamException e) {
        // Ignore entries that are not valid XML, such as pictures. If fastexcel needs the entry, it
        // fails at the same position, and so never reads unchecked content.
      }
    }
    requireWithinLimit(
        scan.rows * scan.columnCountUpperBound + scan.arrayFormulas * scan.cells
            <= CELL_VISITS_MAX);
    requireUndamaged(scan.highestStringIndex < scan.sharedStringCount);
    return scan;
  }

  private static void requireUndamaged(boolean condition) {
    if (!condition) {
      throw new BadInput("spreadsheet.damaged");
    }
  }

  private static void requireWithinLimit(boolean condition) {
    if (!condition) {
      throw new BadInput("spreadsheet.too-large", Grid.ROWS_MAX);
    }
  }

  /** Returns whether any formula has no stored result. fastexcel reads such a cell as empty. */
  boolean hasUncomputedFormula() {
    return hasUncomputedFormula;
  }

  private void scanPart(InputStream in) throws XMLStreamException {
    XMLInputFactory factory = new InputFactoryImpl();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    XMLStreamReader xml = factory.createXMLStreamReader(in);
    String type = "";
    boolean awaitsResult = false;
    boolean isInCell = false;
    while (xml.hasNext()) {
      int event = xml.next();
      if (event == XMLStreamConstants.END_ELEMENT && xml.getLocalName().equals("c")) {
        hasUncomputedFormula |= awaitsResult;
        awaitsResult = false;
        isInCell = false;
      } else if (event == XMLStreamConstants.START_ELEMENT) {
        switch (xml.getLocalName()) {
          case "si" -> sharedStringCount++;
          case "row" -> rows++;
          case "c" -> {
            // The library would read the value of a nested cell with the type of the outer one.
            requireUndamaged(!isInCell);
            isInCell = true;
            type = attribute(xml, "t");
            countCell(attribute(xml, "r"));
          }
          case "f" -> {
            awaitsResult = !type.equals("str");
            arrayFormulas += attribute(xml, "t").equals("array") ? 1 : 0;
          }
          case "v" -> {
            String value = readValue(xml);
            requireUndamaged(
                !isInCell || TEXT_CELL_TYPES.contains(type) || value.length() <= NUMBER_LENGTH_MAX);
            awaitsResult &= value.isEmpty();
            if (type.equals("s") && !value.isEmpty()) {
              highestStringIndex = Math.max(highestStringIndex, Integer.parseInt(value));
            }
          }
          default -> {}
        }
      }
    }
  }

  private static String readValue(XMLStreamReader xml) {
    try {
      return xml.getElementText();
    } catch (XMLStreamException e) {
      throw new BadInput("spreadsheet.damaged");
    }
  }

  private void countCell(String address) {
    cells++;
    long letters = address.chars().filter(Character::isLetter).count();
    requireWithinLimit(letters <= 3);
    columnCountUpperBound = Math.max(columnCountUpperBound, (long) Math.pow(26, (double) letters));
  }

  private static String attribute(XMLStreamReader xml, String name) {
    return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
  }
}
