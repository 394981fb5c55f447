package hotline.spreadsheet.table;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import hotline.text.BadInput;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * Parses the XML files in the archive of a workbook, and limits their uncompressed size. Elements
 * are identified by their local names, so Strict and Transitional Open XML are read alike. This
 * class is not thread-safe.
 */
final class WorkbookParts {
  private static final int COMPRESSION_RATIO_MAX = 300;
  private static final Pattern ESCAPE_PATTERN = Pattern.compile("_x(\\p{XDigit}{4})_");

  /** Receives each start tag of a file, and may consume the element. */
  interface ElementHandler {
    void accept(String name, XMLStreamReader xml) throws XMLStreamException;
  }

  /** A reference from one file of the archive to another. */
  record Relationship(String type, String path) {}

  /** The text of a string, and whether one of its runs is struck through. */
  record RichText(String text, boolean struck) {}

  private final ZipFile zip;
  private final Grid.Budget budget;
  private final XMLInputFactory factory = new InputFactoryImpl();
  private final Set<String> parsedPaths = new HashSet<>();
  private final Map<String, ZipArchiveEntry> entriesByPath = new HashMap<>();

  /** The paths of several files. Another program might display a different one of them. */
  private final Set<String> ambiguousPaths = new HashSet<>();

  private long bytesLeft;

  WorkbookParts(ZipFile zip, long fileBytes, long heapBytesMax, Grid.Budget budget) {
    this.zip = zip;
    this.budget = budget;
    bytesLeft = Math.min(heapBytesMax / 2, fileBytes * COMPRESSION_RATIO_MAX);
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    zip.getEntries()
        .asIterator()
        .forEachRemaining(each -> {
          if (entriesByPath.putIfAbsent(resolve("", each.getName()), each) != null) {
            ambiguousPaths.add(resolve("", each.getName()));
          }
        });
  }

  /** Parses a file. It must exist, and must not have been parsed before. */
  void parse(String path, ElementHandler handler) throws IOException, XMLStreamException {
    ZipArchiveEntry entry = entriesByPath.get(path);
    if (entry == null || ambiguousPaths.contains(path) || !parsedPaths.add(path)) {
      throw damaged();
    }
    try (InputStream in = zip.getInputStream(entry)) {
      XMLStreamReader xml = factory.createXMLStreamReader(new LimitedStream(in));
      while (xml.hasNext()) {
        if (xml.next() == XMLStreamConstants.START_ELEMENT) {
          handler.accept(xml.getLocalName(), xml);
        }
      }
    }
  }

  /** Returns the relationships of a file, or for the empty path those of the archive, by ID. */
  Map<String, Relationship> relationshipsOf(String path) throws IOException, XMLStreamException {
    String folder = path.substring(0, path.lastIndexOf('/') + 1);
    String list = folder + "_rels/" + path.substring(folder.length()) + ".rels";
    Map<String, Relationship> relationships = new HashMap<>();
    if (exists(list)) {
      parse(
          list,
          (name, xml) -> {
            if (name.equals("Relationship")) {
              String type = attribute(xml, "Type");
              String target = attribute(xml, "Target");
              budget.charge(200 + 2L * (folder.length() + target.length()));
              relationships.put(
                  attribute(xml, "Id"),
                  new Relationship(
                      type.substring(type.lastIndexOf('/') + 1), resolve(folder, target)));
            }
          });
    }
    return relationships;
  }

  boolean exists(String path) {
    return entriesByPath.containsKey(path);
  }

  /**
   * Resolves a reference against a folder, and returns the path in the form in which paths are
   * compared: in lower case, and without escapes, dot segments and a leading slash.
   */
  private static String resolve(String folder, String reference) {
    String target = decode(reference).replace('\\', '/').toLowerCase(Locale.ROOT);
    Deque<String> segments = new ArrayDeque<>();
    for (String each : (target.startsWith("/") ? target : folder + target).split("/", -1)) {
      if (each.equals("..")) {
        segments.pollLast();
      } else if (!each.isEmpty() && !each.equals(".")) {
        segments.addLast(each);
      }
    }
    return String.join("/", segments);
  }

  private static String decode(String reference) {
    try {
      return URLDecoder.decode(reference.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      // The percent sign does not begin an escape, and so is part of the name.
      return reference;
    }
  }

  /** Passes each element inside the current one to a handler, and consumes the current one. */
  static void forEachInside(XMLStreamReader xml, ElementHandler handler) throws XMLStreamException {
    String outer = xml.getLocalName();
    for (int event = xml.next();
        event != XMLStreamConstants.END_ELEMENT || !xml.getLocalName().equals(outer);
        event = xml.next()) {
      if (event == XMLStreamConstants.START_ELEMENT) {
        if (xml.getLocalName().equals(outer)) {
          throw damaged();
        }
        handler.accept(xml.getLocalName(), xml);
      }
    }
  }

  /** Consumes an element that holds a string, and omits its phonetic guide. */
  static RichText readRichText(XMLStreamReader element) throws XMLStreamException {
    StringBuilder text = new StringBuilder();
    Set<String> formatting = new HashSet<>();
    forEachInside(
        element,
        (name, xml) -> {
          switch (name) {
            case "t" -> text.append(xml.getElementText());
            case "rPh" -> forEachInside(xml, (_, _) -> {});
            case "strike" -> formatting.add(isOn(xml) ? name : "");
            default -> {}
          }
        });
    return new RichText(unescape(text.toString()), formatting.contains("strike"));
  }

  /** Decodes characters that are written as {@code _x000A_}, and removes carriage returns. */
  static String unescape(String text) {
    return !text.contains("_x")
        ? text
        : ESCAPE_PATTERN
            .matcher(text.replace("_x000D_", ""))
            .replaceAll(each ->
                Matcher.quoteReplacement(Character.toString(Integer.parseInt(each.group(1), 16))));
  }

  static String attribute(XMLStreamReader xml, String name) {
    return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
  }

  static boolean isTrue(XMLStreamReader xml, String name) {
    String value = attribute(xml, name);
    return value.equals("1") || value.equals("true");
  }

  /** Returns whether a font property, such as {@code <strike/>}, is switched on. */
  static boolean isOn(XMLStreamReader xml) {
    return attribute(xml, "val").isEmpty() || isTrue(xml, "val");
  }

  static BadInput damaged() {
    return new BadInput("spreadsheet.damaged");
  }

  /** Counts the uncompressed bytes of all files against one limit. */
  private final class LimitedStream extends InputStream {
    private final InputStream in;

    LimitedStream(InputStream in) {
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int count = in.read(buffer, offset, length);
      bytesLeft -= Math.max(0, count);
      if (bytesLeft < 0) {
        throw new BadInput("spreadsheet.too-large", Grid.ROWS_MAX);
      }
      return count;
    }
  }
}
