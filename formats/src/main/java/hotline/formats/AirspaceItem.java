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

/** One feature, placemark, NOTAM or airspace of an imported file, populated by its parser. */
public final class AirspaceItem {
  /**
   * The length at which values are truncated. It exceeds any valid input, so a truncated value is
   * never accepted as one.
   */
  private static final int VALUE_LENGTH_MAX = 240;

  private static final int REMARK_LENGTH_MAX = 20_000;
  private static final int STATED_VALUES_MAX = 200;
  private static final long REMARK_TOLERANCE_MM = 100_000;
  private static final Pattern MARKUP_PATTERN =
      Pattern.compile("(?:<[^<>]{0,200}>|&nbsp;|[\\s\\h])++");

  /** Matches what any text with a height, a size or a time contains. */
  private static final Pattern QUANTITY_HINT_PATTERN =
      Pattern.compile("(?i)\\d|UNL|DAY|SUN|SAT|FRI|SR|HJ|HN|NIGHT|UFN|FURTHER");

  private static final Pattern EXTENT_HINT_PATTERN =
      Pattern.compile(
          "\\b(?:WI|WITHIN|AROUND|CORRIDOR|EXTEND\\w*|UMKREIS|RADIO|RAIO|RAGGIO)\\b|РАДИУС|YARIÇAP"
              + "|\\bR ?=|\\d ?NMR|\\d{4} ?[NS]|[NS]\\d{4}|°");
  private static final Pattern TIMESTAMP_PATTERN =
      Pattern.compile(
          "\\d{1,4}[-./]\\d\\d?[-./]\\d{1,4}(?:[T ][\\d:.]+ ?(?:Z|UTC|[-+][\\d:]+)?)?|[\\d:]+ ?(?:Z|UTC)?");
  private static final Pattern METADATA_NAME_PATTERN =
      Pattern.compile("(?i)creat|updat|modif|edit|issue|publi|stamp|revis|airac|version|source");
  private static final Pattern SECOND_PERIOD_NAME_PATTERN =
      Pattern.compile(
          "(?i)(?:start|begin|from|end|until|to|date|time)[_ ]?[2-9]$|backup|reserve|extend");

  public final int lineNumber;
  public final Map<String, String> properties = new HashMap<>();
  public final List<Shape> shapes = new ArrayList<>();
  public final Set<Sentence> notes = new LinkedHashSet<>();

  /** Warnings that prevent the item from being preselected. */
  public final Set<Sentence> warnings = new LinkedHashSet<>();

  /** The reason why the item cannot be declared under any mapping, or null. */
  public @Nullable Sentence error;

  /** The reason why the item reserves no airspace, or null if it does or may. */
  public @Nullable Sentence setAsideReason;

  /** The number of the NOTAM that this item replaces or cancels. */
  public @Nullable String supersededNotamNumber;

  public boolean isCancellation;

  /** Whether the item is a NOTAM, a format that has no field for a category. */
  public boolean isNotam;

  /** The hours within the validity during which the item is active, or null for all of them. */
  public @Nullable Schedule schedule;

  /** Whether the file states that the item has no end. */
  public boolean isOpenEnded;

  /** The heights that the item's free text mentions. */
  final List<StatedHeight> statedHeights = new ArrayList<>();

  /**
   * The quantities in the item's free text that may be heights. They matter only above its ceiling.
   */
  final List<StatedHeight> possibleHeights = new ArrayList<>();

  /** The heights that enclosing folders mention. They matter only if the item states no ceiling. */
  List<StatedHeight> folderHeights = List.of();

  /** The named heights and sizes that are not properties, such as the rows of a table. */
  private final List<Map.Entry<String, String>> otherQuantities = new ArrayList<>();

  /** The values that consist of a date or a timestamp, including the item's own start and end. */
  private final List<String> timestamps = new ArrayList<>();

  /** The dates and times that the item's free text mentions. */
  final List<StatedTime> statedTimes = new ArrayList<>();

  /** The figures that a name or description gives in addition to the item's geometry. */
  private final List<DescribedArea> remarkedAreas = new ArrayList<>();

  public AirspaceItem(int lineNumber) {
    this.lineNumber = lineNumber;
  }

  public void putProperty(String name, String value) {
    properties.put(truncate(name), truncate(value.strip()));
  }

  public static String truncate(String text) {
    return text.substring(0, Math.min(text.length(), VALUE_LENGTH_MAX));
  }

  /** Returns a copy, to which a parser adds the times of one period. */
  AirspaceItem copy() {
    AirspaceItem copy = new AirspaceItem(lineNumber);
    copy.properties.putAll(properties);
    copy.shapes.addAll(shapes);
    copy.notes.addAll(notes);
    copy.warnings.addAll(warnings);
    copy.statedHeights.addAll(statedHeights);
    copy.possibleHeights.addAll(possibleHeights);
    copy.otherQuantities.addAll(otherQuantities);
    copy.timestamps.addAll(timestamps);
    copy.statedTimes.addAll(statedTimes);
    copy.remarkedAreas.addAll(remarkedAreas);
    copy.error = error;
    return copy;
  }

  /** Retains the heights, sizes and times in the value of a property, unless it is metadata. */
  void readProperty(String name, String value) {
    if (!TIMESTAMP_PATTERN.matcher(value).matches()
        || SECOND_PERIOD_NAME_PATTERN.matcher(name).find()) {
      readRemark(value);
    } else if (value.matches("\\d+[-./].*")
        && !METADATA_NAME_PATTERN.matcher(name).find()
        && hasRoomFor(value)) {
      timestamps.add(truncate(value));
    }
  }

  /** Retains a value that is not a property, if its name suggests a height or a size. */
  void readOtherQuantity(String name, String value) {
    if (NamedQuantities.suggestsQuantity(name) && hasRoomFor(value)) {
      otherQuantities.add(Map.entry(truncate(name), truncate(value.strip())));
    }
  }

  /** Returns whether the values of a further text can be retained, and adds a warning if not. */
  private boolean hasRoomFor(String text) {
    int count =
        Stream.of(
                statedHeights,
                possibleHeights,
                otherQuantities,
                statedTimes,
                timestamps,
                remarkedAreas)
            .mapToInt(List::size)
            .sum();
    boolean hasRoom = text.length() <= REMARK_LENGTH_MAX && count <= STATED_VALUES_MAX;
    if (!hasRoom && warnings.isEmpty()) {
      warnings.add(Sentence.of("import.not-understood", truncate(text)));
    }
    return hasRoom;
  }

  private List<Map.Entry<String, String>> namedValues() {
    return Stream.concat(properties.entrySet().stream(), otherQuantities.stream()).toList();
  }

  /** Retains the heights, sizes and times in a free text, to compare them with the result. */
  void readRemark(String text) {
    if (!QUANTITY_HINT_PATTERN.matcher(text).find()) {
      return;
    }
    String plain = MARKUP_PATTERN.matcher(text).replaceAll(" ").toUpperCase(Locale.ROOT);
    if (!hasRoomFor(plain)) {
      return;
    }
    statedHeights.addAll(StatedHeight.findAll(plain));
    possibleHeights.addAll(StatedHeight.findPossible(plain));
    statedTimes.addAll(StatedTime.findAll(plain));
    if (DescribedArea.mentionsSize(plain) || EXTENT_HINT_PATTERN.matcher(plain).find()) {
      remarkedAreas.add(DescribedArea.of(plain));
    }
  }

  /** Returns a warning for a height in the item's text that may lie outside the given limits. */
  public Optional<Sentence> checkStatedHeights(String floor, String ceiling) {
    StatedHeight low = StatedHeight.ofLimit(floor).orElse(null);
    StatedHeight high = StatedHeight.ofLimit(ceiling).orElse(null);
    // A property that has the floor or the ceiling among its readings is taken to repeat it.
    Stream<StatedHeight> ofOtherProperties =
        NamedQuantities.heights(namedValues()).stream()
            .filter(readings ->
                readings.stream().noneMatch(each -> repeats(each, low) || repeats(each, high)))
            .flatMap(List::stream);
    boolean isDrawnCeiling = ceiling.equals(properties.get("altitude.top"));
    Stream<StatedHeight> possibleCeilings =
        Stream.concat(
            possibleHeights.stream(), isDrawnCeiling ? folderHeights.stream() : Stream.empty());
    return Stream.concat(statedHeights.stream(), ofOtherProperties)
        .filter(stated ->
            (low != null && mayLieBelow(stated, low) && !repeats(stated, high))
                || (high != null && mayExceed(stated, low, high)))
        .findFirst()
        .or(() ->
            possibleCeilings.filter(each -> high != null && mayExceed(each, low, high)).findFirst())
        .map(stated -> Sentence.of("import.other-height", stated.text(), floor, ceiling));
  }

  /** Returns the difference up to which a height is the limit itself, rounded in another unit. */
  private static double toleranceFeet(StatedHeight limit) {
    return Math.clamp(limit.feet() / 50, 10, 100);
  }

  private static boolean repeats(StatedHeight stated, @Nullable StatedHeight limit) {
    return limit != null
        && (limit.aboveGround() || !stated.aboveGround())
        && Math.min(stated.feet(), limit.feet()) + toleranceFeet(limit)
            >= Math.max(stated.feet(), limit.feet());
  }

  private static boolean mayLieBelow(StatedHeight stated, StatedHeight floor) {
    // Without terrain, an altitude cannot be shown to lie above a height above ground.
    return stated.feet() <= floor.feet() - toleranceFeet(floor)
        || (floor.aboveGround() && floor.feet() > 0 && !stated.aboveGround());
  }

  /** Returns a warning for a time in the item's text that may lie outside its validity. */
  public Optional<Sentence> checkStatedTimes(TimeInterval validity, long nowUs) {
    return statedTimes.stream()
        .filter(stated -> !stated.coverage().isCoveredBy(validity, nowUs))
        .findFirst()
        .map(stated -> Sentence.of("import.other-time", stated.text()));
  }

  /**
   * Returns a warning for a future date or timestamp among the item's values that lies outside its
   * validity, such as an end under a name that the mapping does not know.
   *
   * @param startAndEnd the texts from which the validity was read
   */
  public Optional<Sentence> checkTimestamps(TimeInterval validity, long nowUs, String startAndEnd) {
    return timestamps.stream()
        .filter(value -> !startAndEnd.contains(value) && !isCovered(value, validity, nowUs))
        .findFirst()
        .map(value -> Sentence.of("import.other-time", value));
  }

  private static boolean isCovered(String timestamp, TimeInterval validity, long nowUs) {
    return TypedTime.read(timestamp, nowUs)
        .asOptional()
        .map(us -> us <= nowUs || (validity.startUs() <= us && us <= validity.endUs()))
        .orElseGet(() ->
            StatedTime.findAll(timestamp.split("[T ]", 2)[0]).stream()
                .allMatch(date -> date.coverage().isCoveredBy(validity, nowUs)));
  }

  private static boolean mayExceed(
      StatedHeight stated, @Nullable StatedHeight floor, StatedHeight ceiling) {
    if (Double.isInfinite(ceiling.feet())) {
      return false;
    }
    // Without terrain, a height above ground cannot be shown to lie below an altitude.
    boolean isFloor = floor != null && floor.aboveGround() && stated.feet() <= floor.feet();
    return stated.feet() >= ceiling.feet() + toleranceFeet(ceiling)
        || (stated.aboveGround() && !ceiling.aboveGround() && stated.feet() > 0 && !isFloor);
  }

  /**
   * Returns a warning if a name, description or other property gives a larger area than the
   * geometry.
   *
   * @param radiusMm the radius that is applied to the item's points and lines
   */
  public Optional<Sentence> checkRemarkedSize(long radiusMm) {
    if (remarkedAreas.isEmpty()
        && NamedQuantities.findLargerSize(namedValues(), radiusMm, 0).isEmpty()) {
      return Optional.empty();
    }
    List<Position> points = shapes.stream().flatMap(each -> each.positions().stream()).toList();
    long spanMm = points.stream().mapToLong(points.getFirst()::distanceMm).max().orElse(0);
    // A circle that is drawn as a polygon spans twice its radius, less the error of its chords.
    boolean isPolygon = shapes.getFirst().kind() == Shape.Kind.RING;
    long sizeMm = REMARK_TOLERANCE_MM + (isPolygon ? spanMm * 51 / 100 : radiusMm);
    return remarkedAreas.stream()
        .filter(area ->
            area.longestLengthMm() > sizeMm
                || (isPolygon && area.longestLengthMm() > 0 && area.text().contains("BUFFER"))
                || area.positions().stream()
                    .anyMatch(at -> points.getFirst().distanceMm(at) > spanMm + sizeMm))
        .findFirst()
        .map(DescribedArea::text)
        .or(() -> NamedQuantities.findLargerSize(namedValues(), radiusMm, sizeMm))
        .map(text -> Sentence.of("import.other-size", truncate(text)));
  }

  /** Returns the corners of a box around the item's shapes. */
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

  /** Runs one parsing step, and records its error if it is the item's first. */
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
        + 100L * (statedHeights.size() + possibleHeights.size() + timestamps.size())
        + 300L * otherQuantities.size()
        + statedTimes.stream().mapToLong(time -> 160 + time.text().length()).sum()
        + (schedule == null ? 0 : schedule.estimateHeapBytes())
        + remarkedAreas.stream().mapToLong(area -> 400 + 16L * area.text().length()).sum()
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
