package hotline.formats;

import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The contents of an imported airspace file, as one {@link AirspaceItem} for each feature,
 * placemark, NOTAM or airspace. The node later maps each item's properties to the fields of a
 * flight.
 *
 * <p>An instance is populated by {@link #read}, and is read-only afterwards. An error in one item
 * affects only that item, whereas an error in the file's structure rejects the whole file.
 */
public final class AirspaceFile {
  static final int ITEMS_PER_FILE_MAX = 250_000;
  private static final int DISTINCT_PROPERTY_NAMES_MAX = 500;
  private static final int ZIP_ENTRIES_MAX = 10_000;

  /**
   * The maximum compression ratio of an imported ZIP archive. Repetitive text compresses about 100
   * to 1, and a ZIP bomb about 1,000 to 1.
   */
  private static final int COMPRESSION_RATIO_MAX = 300;

  private static final long UNZIPPED_BYTES_MAX = 256L << 20;
  static final Pattern NOTAM_DETECTION_PATTERN =
      Pattern.compile("\\bNOTAM[NRC]\\b|НОТАМ[НРЦ]|(?<!\\S)[QЩ]\\)");
  private static final Pattern OPENAIR_DETECTION_PATTERN = Pattern.compile("(?mi)^\\h*AC\\h");

  /** Matches the name of an archive's entry that may hold airspace, but is not read. */
  private static final Pattern UNREAD_ENTRY_PATTERN =
      Pattern.compile(".*\\.(kmz|geojson|gpx|plan|waypoints|fpl|flightplan|lnmpln|igc)");

  private final List<AirspaceItem> items = new ArrayList<>();
  private final Set<String> propertyNames = new TreeSet<>();
  private final long heapBytesMax;
  private long estimatedHeapBytes;
  private String formatName = "";

  private AirspaceFile(long heapBytesMax) {
    this.heapBytesMax = heapBytesMax;
  }

  /**
   * Parses a file, detecting its format from its content. A text must be in UTF-8, or have a byte
   * order mark.
   *
   * @param heapBytesMax the maximum heap that the items may use, in bytes
   * @throws BadInput if the file is malformed, too large or contains no items
   */
  public static AirspaceFile read(byte[] bytes, long heapBytesMax) {
    UnsupportedFormats.rejectByMagicNumber(bytes);
    AirspaceFile file = new AirspaceFile(heapBytesMax);
    try {
      if (isZip(bytes)) {
        file.readZip(bytes);
      } else {
        file.detectFormatAndParse(new ItemLimitedReader(bytes));
      }
    } catch (IOException e) {
      throw new BadInput("import.zip-damaged");
    }
    if (file.items.isEmpty()) {
      throw new BadInput("import.no-items");
    }
    Waypoints.warnIfWithoutLegs(file.items);
    return file;
  }

  static boolean isZip(byte[] bytes) {
    return bytes.length > 2 && bytes[0] == 'P' && bytes[1] == 'K' && bytes[2] < '\t';
  }

  private void detectFormatAndParse(ItemLimitedReader reader) throws IOException {
    String textStart = reader.peekFirstChunk().stripLeading();
    UnsupportedFormats.rejectByText(textStart);
    if (textStart.startsWith("{")
        || textStart.startsWith("[")
        || textStart.matches("(?s)//[^{]*+\\{.*")) {
      formatName = "GeoJSON";
      GeoJsonParser.read(reader, this::addItem)
          .ifPresent(text -> items.forEach(item -> item.textThatMentionsBroad = text));
    } else if (textStart.startsWith("<")
        && !textStart.contains("<kml")
        && NotamXmlParser.DETECTION_PATTERN.matcher(textStart).find()) {
      formatName = "NOTAM";
      NotamXmlParser.read(reader, this::addItem);
    } else if (textStart.startsWith("<")) {
      formatName = "KML";
      KmlParser.read(reader, this::addItem);
    } else if (OPENAIR_DETECTION_PATTERN.matcher(textStart).find()
        && (textStart.contains("\nAL ") || !NOTAM_DETECTION_PATTERN.matcher(textStart).find())) {
      formatName = "OpenAir";
      OpenAirParser.read(reader, this::addItem);
    } else if (NOTAM_DETECTION_PATTERN.matcher(textStart).find()
        || NotamParser.US_DOMESTIC_NOTAM_PATTERN.matcher(textStart).find()) {
      formatName = "NOTAM";
      NotamParser.read(reader, this::addItem);
    } else {
      throw new BadInput("import.no-items");
    }
  }

  /**
   * Reads every KML file in an archive. Nothing is written to disk, so entry names need no
   * validation.
   */
  private void readZip(byte[] bytes) throws IOException {
    long remainingBytes = Math.min(UNZIPPED_BYTES_MAX, (long) bytes.length * COMPRESSION_RATIO_MAX);
    try (var zip =
        new ZipInputStream(new ByteArrayInputStream(bytes), StandardCharsets.ISO_8859_1)) {
      int entryCount = 0;
      boolean hasShapefile = false;
      String unreadName = null;
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        String name = entry.getName().toLowerCase(Locale.ROOT);
        hasShapefile |= name.endsWith(".shp");
        UnsupportedFormats.rejectByEntryName(name);
        boolean isContent = !name.startsWith("__macosx/");
        if (isContent && UNREAD_ENTRY_PATTERN.matcher(name).matches()) {
          unreadName = AirspaceItem.truncate(entry.getName());
        } else if (isContent && name.endsWith(".kml")) {
          ItemLimitedReader reader = ItemLimitedReader.ofEntry(zip, remainingBytes);
          detectFormatAndParse(reader);
          remainingBytes = reader.remainingByteAllowance();
        }
        remainingBytes -= zip.skip(remainingBytes + 1);
        if (remainingBytes < 0 || ++entryCount > ZIP_ENTRIES_MAX) {
          throw new BadInput("import.zip-too-large");
        }
      }
      if (hasShapefile && items.isEmpty()) {
        throw new BadInput("import.unsupported.shapefile");
      }
      if (unreadName != null) {
        Sentence unread = Sentence.of("import.zip-unread", unreadName);
        if (items.isEmpty()) {
          throw new BadInput(unread);
        }
        items.forEach(item -> item.warnings.add(unread));
      }
    } catch (IllegalArgumentException e) {
      // ZipInputStream throws IllegalArgumentException for an entry name that is not valid UTF-8.
      throw e instanceof BadInput ? e : new BadInput("import.zip-damaged");
    }
  }

  private void addItem(AirspaceItem item) {
    if (items.size() == ITEMS_PER_FILE_MAX) {
      throw new BadInput("import.too-many-items", ITEMS_PER_FILE_MAX);
    }
    // The text of a NOTAM says whether its line is a corridor or a boundary.
    if (!item.isNotam && ClosedLines.anyIn(item.shapes)) {
      item.warnings.add(Sentence.of("import.closed-line"));
    }
    estimatedHeapBytes += item.estimateHeapBytes();
    if (estimatedHeapBytes > heapBytesMax) {
      throw new BadInput("import.too-little-memory", item.lineNumber);
    }
    propertyNames.addAll(item.properties.keySet());
    item.shapes.forEach(shape -> propertyNames.addAll(shape.properties().keySet()));
    if (propertyNames.size() > DISTINCT_PROPERTY_NAMES_MAX) {
      throw new BadInput("import.too-many-names", item.lineNumber, DISTINCT_PROPERTY_NAMES_MAX);
    }
    items.add(item);
  }

  public List<AirspaceItem> items() {
    return items;
  }

  /** Returns the sorted names of the properties that occur in any item or shape of the file. */
  public Set<String> propertyNames() {
    return propertyNames;
  }

  public String formatName() {
    return formatName;
  }

  /** Returns the estimated heap usage of the items, in bytes. */
  public long estimatedHeapBytes() {
    return estimatedHeapBytes;
  }
}
