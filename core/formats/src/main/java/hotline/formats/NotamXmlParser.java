package hotline.formats;

import hotline.text.BadInput;
import hotline.text.XmlFiles;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Parses a pre-flight information bulletin in the XML format in which the United Kingdom publishes
 * it. A bulletin repeats a NOTAM under each aerodrome that it concerns, but it is imported once.
 */
final class NotamXmlParser {
  static final Pattern DETECTION_PATTERN = Pattern.compile("<(?:Pib|Notam)[\\s>]");

  private static final int DISTINCT_XML_NAMES_MAX = 2_000;
  private static final Pattern WHITESPACE_PATTERN = Pattern.compile("[\\s\\h]+");

  private final ItemLimitedReader reader;
  private final NotamParser notams;
  private final Set<String> seenNames = new HashSet<>();
  private final Set<UUID> seenNotams = new HashSet<>();

  /** The texts of the elements of the current NOTAM, by element name. */
  private final Map<String, String> texts = new HashMap<>();

  private NotamXmlParser(ItemLimitedReader reader, Consumer<AirspaceItem> itemConsumer) {
    this.reader = reader;
    notams = new NotamParser(itemConsumer);
  }

  static void read(ItemLimitedReader reader, Consumer<AirspaceItem> itemConsumer) {
    XmlFiles.parse(reader, new NotamXmlParser(reader, itemConsumer)::readBulletin);
  }

  private void readBulletin(XMLStreamReader xml) throws XMLStreamException {
    StringBuilder text = new StringBuilder();
    int line = 1;
    while (xml.hasNext()) {
      switch (xml.next()) {
        case XMLStreamConstants.DTD -> throw new BadInput("import.doctype");
        case XMLStreamConstants.START_ELEMENT -> {
          text.setLength(0);
          countNames(xml, line);
          if (xml.getLocalName().equals("Notam")) {
            line = xml.getLocation().getLineNumber();
            reader.beginItem(line);
            texts.clear();
          }
        }
        case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> text.append(xml.getText());
        case XMLStreamConstants.END_ELEMENT -> {
          if (xml.getLocalName().equals("Notam")) {
            addNotam(line);
          } else {
            String value = WHITESPACE_PATTERN.matcher(text).replaceAll(" ").strip();
            texts.putIfAbsent(xml.getLocalName(), value.toUpperCase(Locale.ROOT));
            text.setLength(0);
          }
        }
        default -> {}
      }
    }
    notams.markSuperseded();
  }

  /** Limits the names that the XML parser keeps until the end of the file. */
  private void countNames(XMLStreamReader xml, int line) {
    seenNames.add(xml.getLocalName());
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      seenNames.add(xml.getAttributeLocalName(i));
    }
    if (seenNames.size() > DISTINCT_XML_NAMES_MAX) {
      throw new BadInput("import.too-many-names", line, DISTINCT_XML_NAMES_MAX);
    }
  }

  private void addNotam(int line) {
    Map<String, String> fields = new HashMap<>();
    String qLine =
        String.join(
            "/",
            text("FIR"),
            "Q" + text("Code23") + text("Code45"),
            text("Traffic"),
            text("Purpose"),
            text("Scope"),
            digits("Lower", 3),
            digits("Upper", 3),
            text("Coordinates") + digits("Radius", 3));
    fields.put("Q", qLine);
    fields.put("B", text("StartValidity"));
    fields.put("C", text("EndValidity") + (text("Estimation").equals("EST") ? "EST" : ""));
    for (String letter : Set.of("A", "D", "E", "F", "G")) {
      if (!text("Item" + letter).isEmpty()) {
        fields.put(letter, text("Item" + letter));
      }
    }
    String header = (number("") + " NOTAM" + text("Type") + " " + number("Referred")).strip();
    String content = header + qLine + text("StartValidity") + text("ItemD") + text("ItemE");
    if (seenNotams.add(UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8)))) {
      notams.addNotam(header, fields, line);
    }
  }

  private String number(String prefix) {
    return text(prefix + "Number").isEmpty()
        ? ""
        : text(prefix + "Series") + digits(prefix + "Number", 4) + "/" + digits(prefix + "Year", 2);
  }

  private String digits(String name, int count) {
    String value = text(name);
    return value.isEmpty() ? "" : "0".repeat(Math.max(0, count - value.length())) + value;
  }

  private String text(String name) {
    return texts.getOrDefault(name, "");
  }
}
