package hotline.formats;

import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedTime;
import hotline.formats.freetext.DescribedArea;
import hotline.formats.freetext.StatedHeight;
import hotline.formats.freetext.StatedTime;
import hotline.formats.schedule.Schedule;
import hotline.text.BadInput;
import hotline.text.DisclosureWords;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One GeoJSON feature, KML placemark, NOTAM or OpenAir airspace of an imported file.
 *
 * <p>The parser fills in the geometry and the properties, from which the node builds a flight. The
 * item also collects the heights, sizes and times that its names and descriptions mention. The
 * {@code check} methods compare these values with the flight, and return a warning if the flight
 * may cover less airspace or time than the text describes.
 */
public final class AirspaceItem {
  /**
   * The length at which property names and values are truncated. No valid height, time or distance
   * is this long, so a truncated value cannot be mistaken for a valid one.
   */
  private static final int PROPERTY_CHARS_MAX = 240;

  private static final int FREE_TEXT_CHARS_MAX = 20_000;

  /** The number of collected heights, sizes and times above which no further text is scanned. */
  private static final int VALUES_FROM_FREE_TEXT_MAX = 200;

  /** The amount by which a radius in a description may exceed the geometry without a warning. */
  private static final long SIZE_COMPARISON_TOLERANCE_MM = 100_000;

  private static final Pattern HTML_OR_WHITESPACE_PATTERN =
      Pattern.compile("(?:<[^<>]{0,200}>|&nbsp;|[\\s\\h])++");

  /**
   * Matches a digit or keyword that may belong to a height, a size or a time. Text without a match
   * is not scanned further.
   */
  private static final Pattern HEIGHT_SIZE_OR_TIME_HINT_PATTERN =
      Pattern.compile("(?i)\\d|UNL|DAY|SUN|SAT|FRI|SR|HJ|HN|NIGHT|UFN|FURTHER");

  /** Matches words and coordinates that suggest that a text describes a horizontal area. */
  private static final Pattern AREA_DESCRIPTION_HINT_PATTERN =
      Pattern.compile(
          "\\b(?:WI|WITHIN|AROUND|CORRIDOR|EXTEND\\w*|UMKREIS|RADIO|RAIO|RAGGIO)\\b|РАДИУС|YARIÇAP"
              + "|\\bR ?=|\\d ?NMR|\\d{4} ?[NS]|[NS]\\d{4}|°");

  private static final Pattern TIMESTAMP_PATTERN =
      Pattern.compile(
          "\\d{1,4}[-./]\\d\\d?[-./]\\d{1,4}(?:[T ][\\d:.]+ ?(?:Z|UTC|[-+][\\d:]+)?)?|[\\d:]+ ?(?:Z|UTC)?");
  private static final Pattern METADATA_PROPERTY_NAME_PATTERN =
      Pattern.compile("(?i)creat|updat|modif|edit|issue|publi|stamp|revis|airac|version|source");

  /** Matches the names of properties that give an additional period, such as {@code start_2}. */
  private static final Pattern EXTRA_PERIOD_PROPERTY_NAME_PATTERN =
      Pattern.compile(
          "(?i)(?:start|begin|from|end|until|to|date|time)[_ ]?[2-9]$|backup|reserve|extend");

  /** The line of the imported file at which this item begins. */
  public final int lineNumber;

  public final Map<String, String> properties = new HashMap<>();
  public final List<Shape> shapes = new ArrayList<>();

  /** Informational messages for the officer, such as how the geometry was adjusted on import. */
  public final Set<Sentence> notes = new LinkedHashSet<>();

  /**
   * Warnings for the officer who reviews the import. An item with a warning is not selected by
   * default for declaration as a flight.
   */
  public final Set<Sentence> warnings = new LinkedHashSet<>();

  /**
   * The error that prevents this item from being declared as a flight, or null if there is none.
   * Changing the mapping of properties to fields does not resolve such an error.
   */
  public @Nullable Sentence error;

  /**
   * The reason why the item is excluded from the import as reserving no airspace, for example
   * because it is a NOTAM that deactivates an area. It is null if the item may reserve airspace.
   */
  public @Nullable Sentence setAsideReason;

  /** The number of the NOTAM that this item replaces or cancels. */
  public @Nullable String supersededNotamNumber;

  /** Whether the item is a NOTAMC, which cancels an earlier NOTAM. */
  public boolean isCancellation;

  /**
   * Whether the item is a NOTAM. NOTAMs state no flight category, so a default category is used.
   */
  public boolean isNotam;

  /** The item's recurring active hours, or null if it is active from its start to its end. */
  public @Nullable Schedule schedule;

  /** Whether the file states that the item has no end time, as in a permanent NOTAM. */
  public boolean isOpenEnded;

  /** Whether the end is an estimate, so that the item lasts until it is cancelled or replaced. */
  public boolean isEndEstimated;

  /** The lowest altitude of the item's KML lines, in metres, or null if they have none. */
  public @Nullable Long lowestFlownAltitudeM;

  /** A name or description of the item, or of what contains it, that mentions "broad". */
  @Nullable String textThatMentionsBroad;

  /** The heights that the item's free text mentions. */
  final List<StatedHeight> statedHeights = new ArrayList<>();

  /**
   * The quantities in the item's free text that may or may not be heights. They cause a warning
   * only if they may exceed the flight's ceiling.
   */
  final List<StatedHeight> possibleHeights = new ArrayList<>();

  /**
   * The highest height in the names and descriptions of the enclosing KML folders, if any. It is
   * checked only if the flight's ceiling is taken from the altitudes of the item's coordinates.
   */
  List<StatedHeight> kmlFolderHeights = List.of();

  /**
   * Name-value pairs that may be heights or sizes but cannot be mapped to a field of the flight,
   * such as the rows of an HTML table in a description.
   */
  private final List<Map.Entry<String, String>> unmappedHeightsAndSizes = new ArrayList<>();

  /** The values that consist of a date or a timestamp, including the item's own start and end. */
  private final List<String> timestampValues = new ArrayList<>();

  /** The dates and times that the item's free text mentions. */
  final List<StatedTime> statedTimes = new ArrayList<>();

  /** The areas that the item's names and descriptions describe in words. */
  private final List<DescribedArea> areasInFreeText = new ArrayList<>();

  public AirspaceItem(int lineNumber) {
    this.lineNumber = lineNumber;
  }

  public void putProperty(String name, String value) {
    properties.put(truncate(name), truncate(value.strip()));
  }

  /** Truncates a text to the maximum length of a property name or value. */
  public static String truncate(String text) {
    return text.substring(0, Math.min(text.length(), PROPERTY_CHARS_MAX));
  }

  /** Returns a copy of this item. A parser makes one copy for each period of activity. */
  AirspaceItem copy() {
    AirspaceItem copy = new AirspaceItem(lineNumber);
    copy.properties.putAll(properties);
    copy.shapes.addAll(shapes);
    copy.notes.addAll(notes);
    copy.warnings.addAll(warnings);
    copy.statedHeights.addAll(statedHeights);
    copy.possibleHeights.addAll(possibleHeights);
    copy.unmappedHeightsAndSizes.addAll(unmappedHeightsAndSizes);
    copy.timestampValues.addAll(timestampValues);
    copy.statedTimes.addAll(statedTimes);
    copy.areasInFreeText.addAll(areasInFreeText);
    copy.textThatMentionsBroad = textThatMentionsBroad;
    copy.error = error;
    return copy;
  }

  /**
   * Collects the heights, sizes and times in a property's value, for the {@code check} methods.
   * Timestamps that are metadata, such as a creation date, are ignored.
   */
  void scanPropertyValue(String name, String value) {
    if (!TIMESTAMP_PATTERN.matcher(value).matches()
        || EXTRA_PERIOD_PROPERTY_NAME_PATTERN.matcher(name).find()) {
      scanFreeText(value);
    } else if (value.matches("\\d+[-./].*")
        && !METADATA_PROPERTY_NAME_PATTERN.matcher(name).find()
        && checkScanLimits(value)) {
      timestampValues.add(truncate(value));
    }
  }

  /**
   * Collects a name-value pair for the {@code check} methods if its name suggests a height or a
   * size. The pair is not added to {@link #properties}.
   */
  void collectIfHeightOrSize(String name, String value) {
    if (HeightAndSizeProperties.suggestsHeightOrSize(name) && checkScanLimits(value)) {
      unmappedHeightsAndSizes.add(Map.entry(truncate(name), truncate(value.strip())));
    }
  }

  /**
   * Returns whether a text is short enough to be scanned and the item has room for more collected
   * values. If a limit is exceeded, adds a warning unless the item already has one.
   */
  private boolean checkScanLimits(String text) {
    int count =
        Stream.of(
                statedHeights,
                possibleHeights,
                unmappedHeightsAndSizes,
                statedTimes,
                timestampValues,
                areasInFreeText)
            .mapToInt(List::size)
            .sum();
    boolean hasRoom = text.length() <= FREE_TEXT_CHARS_MAX && count <= VALUES_FROM_FREE_TEXT_MAX;
    if (!hasRoom && warnings.isEmpty()) {
      warnings.add(Sentence.of("import.not-understood", truncate(text)));
    }
    return hasRoom;
  }

  private List<Map.Entry<String, String>> allNameValuePairs() {
    return Stream.concat(properties.entrySet().stream(), unmappedHeightsAndSizes.stream()).toList();
  }

  /** Collects the heights, sizes and times in free text, for the {@code check} methods. */
  void scanFreeText(String text) {
    if (textThatMentionsBroad == null && DisclosureWords.mentionsBroad(text)) {
      textThatMentionsBroad = truncate(text);
    }
    if (!HEIGHT_SIZE_OR_TIME_HINT_PATTERN.matcher(text).find()) {
      return;
    }
    String plain =
        HTML_OR_WHITESPACE_PATTERN.matcher(text).replaceAll(" ").toUpperCase(Locale.ROOT);
    if (!checkScanLimits(plain)) {
      return;
    }
    statedHeights.addAll(StatedHeight.findAll(plain));
    possibleHeights.addAll(StatedHeight.findPossible(plain));
    statedTimes.addAll(StatedTime.findAll(plain));
    if (DescribedArea.mentionsSize(plain) || AREA_DESCRIPTION_HINT_PATTERN.matcher(plain).find()) {
      areasInFreeText.add(DescribedArea.of(plain));
    }
  }

  /** Returns whether a ceiling was taken from the altitudes of the item's KML coordinates. */
  public boolean isDrawnCeiling(String ceiling) {
    return ceiling.equals(properties.get("altitude.top"));
  }

  /** Returns a warning if the item mentions a height that may lie outside the floor and ceiling. */
  public Optional<Sentence> checkStatedHeights(String floor, String ceiling) {
    StatedHeight floorHeight = StatedHeight.ofLimit(floor).orElse(null);
    StatedHeight ceilingHeight = StatedHeight.ofLimit(ceiling).orElse(null);
    // A number without a unit may be in feet, metres or flight levels. If any of these
    // interpretations equals the floor or the ceiling, the property is assumed to repeat that
    // limit.
    Stream<StatedHeight> propertyHeights =
        HeightAndSizeProperties.findHeightInterpretations(allNameValuePairs()).stream()
            .filter(interpretations ->
                interpretations.stream()
                    .noneMatch(each ->
                        equalsVerticalLimit(each, floorHeight)
                            || equalsVerticalLimit(each, ceilingHeight)))
            .flatMap(List::stream);
    Stream<StatedHeight> possibleCeilings =
        Stream.concat(
            possibleHeights.stream(),
            isDrawnCeiling(ceiling) ? kmlFolderHeights.stream() : Stream.empty());
    return Stream.concat(statedHeights.stream(), propertyHeights)
        .filter(stated ->
            (floorHeight != null
                    && mayLieBelowFloor(stated, floorHeight)
                    && !equalsVerticalLimit(stated, ceilingHeight))
                || (ceilingHeight != null && mayExceedCeiling(stated, floorHeight, ceilingHeight)))
        .findFirst()
        .or(() ->
            possibleCeilings
                .filter(each ->
                    ceilingHeight != null && mayExceedCeiling(each, floorHeight, ceilingHeight))
                .findFirst())
        .map(stated -> Sentence.of("import.other-height", stated.text(), floor, ceiling));
  }

  /**
   * Returns the difference within which a height counts as equal to a floor or ceiling. It allows
   * for rounding in conversions between feet and metres.
   */
  private static double heightToleranceFeet(StatedHeight limit) {
    return Math.clamp(limit.feet() / 50, 10, 100);
  }

  private static boolean equalsVerticalLimit(StatedHeight stated, @Nullable StatedHeight limit) {
    return limit != null
        && (limit.aboveGround() || !stated.aboveGround())
        && Math.min(stated.feet(), limit.feet()) + heightToleranceFeet(limit)
            >= Math.max(stated.feet(), limit.feet());
  }

  private static boolean mayLieBelowFloor(StatedHeight stated, StatedHeight floor) {
    // The ground elevation is unknown here, so any altitude may lie below an AGL floor.
    return stated.feet() <= floor.feet() - heightToleranceFeet(floor)
        || (floor.aboveGround() && floor.feet() > 0 && !stated.aboveGround());
  }

  /** Returns a warning if the item's text mentions a time that may lie outside its validity. */
  public Optional<Sentence> checkStatedTimes(TimeInterval validity, long nowUs) {
    return statedTimes.stream()
        .filter(stated -> !stated.coverage().isCoveredBy(validity, nowUs))
        .findFirst()
        .map(stated -> Sentence.of("import.other-time", stated.text()));
  }

  /**
   * Returns a warning if a property holds a future date or timestamp outside the item's validity
   * period. This detects, for example, an end time in a property that is not mapped to the flight's
   * end.
   *
   * @param startAndEnd the concatenated texts from which the start and end of the validity period
   *     were parsed
   */
  public Optional<Sentence> checkTimestamps(TimeInterval validity, long nowUs, String startAndEnd) {
    return timestampValues.stream()
        .filter(value ->
            !startAndEnd.contains(value) && !isPastOrWithinValidity(value, validity, nowUs))
        .findFirst()
        .map(value -> Sentence.of("import.other-time", value));
  }

  private static boolean isPastOrWithinValidity(
      String timestamp, TimeInterval validity, long nowUs) {
    return TypedTime.read(timestamp, nowUs)
        .asOptional()
        .map(us -> us <= nowUs || (validity.startUs() <= us && us <= validity.endUs()))
        .orElseGet(() ->
            StatedTime.findAll(timestamp.split("[T ]", 2)[0]).stream()
                .allMatch(date -> date.coverage().isCoveredBy(validity, nowUs)));
  }

  private static boolean mayExceedCeiling(
      StatedHeight stated, @Nullable StatedHeight floor, StatedHeight ceiling) {
    if (Double.isInfinite(ceiling.feet())) {
      return false;
    }
    // The ground elevation is unknown here, so any AGL height may exceed a ceiling that is an
    // altitude or a flight level.
    boolean isFloor = floor != null && floor.aboveGround() && stated.feet() <= floor.feet();
    return stated.feet() >= ceiling.feet() + heightToleranceFeet(ceiling)
        || (stated.aboveGround() && !ceiling.aboveGround() && stated.feet() > 0 && !isFloor);
  }

  /**
   * Returns a warning if a name, description or other property gives a larger area than the
   * geometry.
   *
   * @param radiusMm the radius that is applied to the item's points and lines
   */
  public Optional<Sentence> checkRemarkedSize(long radiusMm) {
    if (areasInFreeText.isEmpty()
        && HeightAndSizeProperties.findLargerSize(allNameValuePairs(), radiusMm, 0).isEmpty()) {
      return Optional.empty();
    }
    List<Position> points = shapes.stream().flatMap(each -> each.positions().stream()).toList();
    long spanMm = points.stream().mapToLong(points.getFirst()::distanceMm).max().orElse(0);
    // A polygon may approximate a circle. Its radius is then half its span, plus a small allowance
    // because the corners need not lie exactly opposite each other.
    boolean isPolygon = shapes.getFirst().kind() == Shape.Kind.RING;
    long sizeMm = SIZE_COMPARISON_TOLERANCE_MM + (isPolygon ? spanMm * 51 / 100 : radiusMm);
    return areasInFreeText.stream()
        .filter(area ->
            area.longestLengthMm() > sizeMm
                || (isPolygon && area.longestLengthMm() > 0 && area.text().contains("BUFFER"))
                || area.positions().stream()
                    .anyMatch(at -> points.getFirst().distanceMm(at) > spanMm + sizeMm))
        .findFirst()
        .map(DescribedArea::text)
        .or(() -> HeightAndSizeProperties.findLargerSize(allNameValuePairs(), radiusMm, sizeMm))
        .map(text -> Sentence.of("import.other-size", truncate(text)));
  }

  /** Returns the four corners of the bounding box of the item's shapes. */
  public List<Position> extremePoints() {
    double firstLng = shapes.getFirst().lngLat()[0];
    var lats = new DoubleSummaryStatistics();
    var lngs = new DoubleSummaryStatistics();
    for (Shape shape : shapes) {
      long radiusMm =
          shape.properties().containsKey("radius")
              ? TypedDistance.mm(shape.properties().getOrDefault("radius", ""))
              : 0;
      for (Position point : shape.positions()) {
        for (long bearing = 0; bearing < (radiusMm == 0 ? 1 : 360_000); bearing += 45_000) {
          Position edge = point.toward(bearing, radiusMm);
          lats.accept(edge.latNanodegrees() / 1e9);
          lngs.accept(firstLng + Math.IEEEremainder(edge.lngNanodegrees() / 1e9 - firstLng, 360));
        }
      }
    }
    return List.of(
        Position.ofDegrees(lats.getMin(), lngs.getMin()),
        Position.ofDegrees(lats.getMin(), lngs.getMax()),
        Position.ofDegrees(lats.getMax(), lngs.getMin()),
        Position.ofDegrees(lats.getMax(), lngs.getMax()));
  }

  /**
   * Runs one parsing step. If the step throws {@link BadInput}, the message becomes the item's
   * error, unless the item already has one.
   */
  public void runParsingStep(Runnable step) {
    try {
      step.run();
    } catch (BadInput e) {
      error = error == null ? e.sentence() : error;
    }
  }

  /** Returns the estimated heap usage, in bytes. */
  public long estimateHeapBytes() {
    return 670
        + 100L * (statedHeights.size() + possibleHeights.size() + timestampValues.size())
        + 300L * unmappedHeightsAndSizes.size()
        + statedTimes.stream().mapToLong(time -> 160 + time.text().length()).sum()
        + (schedule == null ? 0 : schedule.estimateHeapBytes())
        + areasInFreeText.stream().mapToLong(area -> 400 + 16L * area.text().length()).sum()
        + estimateHeapBytes(properties)
        + shapes.stream()
            .mapToLong(
                shape -> 80 + 8L * shape.lngLat().length + estimateHeapBytes(shape.properties()))
            .sum();
  }

  private static long estimateHeapBytes(Map<String, String> properties) {
    return properties.entrySet().stream()
        .mapToLong(each -> 80 + each.getKey().length() + each.getValue().length())
        .sum();
  }
}
