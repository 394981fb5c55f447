package hotline.formats;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.LineNumberReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses one airspace of an OpenAir file, from its first AC or AN line to the start of the next
 * airspace.
 */
final class OpenAirParser {
  private static final long FULL_TURN_MILLIDEGREES = 360_000;
  private static final long ARC_STEP_MILLIDEGREES = 3_000;

  /**
   * The largest distance between an arc and the straight segments that approximate it, as a
   * fraction of the arc's radius.
   */
  private static final double CHORD_ERROR_PER_RADIUS =
      1 - Math.cos(Math.toRadians(ARC_STEP_MILLIDEGREES / 2_000.0));

  /** Matches the arguments of a DB command: the start and end positions of an arc. */
  private static final Pattern ARC_END_POINTS_PATTERN =
      Pattern.compile("(?i)(\\d.+?[EW]|[NS].+?(?=[ ,]+[NS]))[\\s,]+(.+)");

  /** Matches a seconds value of 60 in a coordinate, as in {@code 46:30:60 N}. */
  private static final Pattern ARC_SECONDS_ROUNDED_TO_60_PATTERN =
      Pattern.compile("(:\\d\\d?):60(?:\\.0+)?(?![\\d.,])");

  private static final Pattern NAME_AFTER_POSITION_PATTERN =
      Pattern.compile("(?i)(?<=\\d ?[EW])\\s+(?![NSEW])[A-Z]\\w*$");
  private static final Pattern WHITESPACE_PATTERN = Pattern.compile("[\\s\\h]+");

  /** Matches a height such as {@code 2150mSL}, which may mean metres or feet above sea level. */
  private static final Pattern AMBIGUOUS_MSL_HEIGHT_PATTERN = Pattern.compile("([\\d.,]+) ?mSL");

  /** Matches an OpenAir comment that only disables a geometry, variable or label command. */
  private static final Pattern COMMENTED_OUT_GEOMETRY_PATTERN =
      Pattern.compile("[*# ]+(?:D[PABCY]|V|AT) .*");

  private static final int ACTIVATION_PERIODS_MAX = 400;

  private final AirspaceItem item;
  private final List<Position> polygonCorners = new ArrayList<>();
  private final List<String> activationPeriods = new ArrayList<>();
  private final List<Position> airwayPoints = new ArrayList<>();

  /**
   * The comment lines since the previous command. They are analysed only if another command of this
   * airspace follows, because trailing comments may describe the next airspace.
   */
  private final List<String> pendingComments = new ArrayList<>();

  private @Nullable Position arcCentre;
  private boolean arcCentreSetInThisAirspace;
  private boolean arcsRunClockwise = true;
  private double boundaryErrorM;
  private long airwayWidthMm;

  private OpenAirParser(int lineNumber, @Nullable Position inheritedArcCentre) {
    this.arcCentre = inheritedArcCentre;
    this.item = new AirspaceItem(lineNumber);
  }

  static void read(ItemLimitedReader reader, Consumer<AirspaceItem> itemConsumer)
      throws IOException {
    LineNumberReader lines = new LineNumberReader(reader);
    OpenAirParser airspace = null;
    Set<String> seenHeaderCommands = new HashSet<>();
    boolean inTerrainDrawing = false;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String content = line.split(line.startsWith("#") ? "#" : "\\*", 2)[0];
      String[] words = WHITESPACE_PATTERN.matcher(content).replaceAll(" ").strip().split(" ", 2);
      String command = words[0].toUpperCase(Locale.ROOT);
      boolean isHeaderCommand = command.equals("AC") || command.equals("AN");
      // The commands TO and TC begin a drawing of terrain, whose points belong to no airspace.
      inTerrainDrawing =
          command.equals("TO") || command.equals("TC") || (inTerrainDrawing && !isHeaderCommand);
      if (isHeaderCommand && (!seenHeaderCommands.add(command) || airspace == null)) {
        seenHeaderCommands.retainAll(Set.of(command));
        if (airspace != null) {
          airspace.buildItems().forEach(itemConsumer);
        }
        airspace =
            new OpenAirParser(
                lines.getLineNumber(),
                airspace == null || airspace.item.error != null ? null : airspace.arcCentre);
        reader.beginItem(lines.getLineNumber());
      }
      if (airspace != null && airspace.item.error == null && !inTerrainDrawing) {
        airspace.readComment(command, line.substring(content.length()));
        try {
          airspace.applyCommand(command, words.length == 2 ? AirspaceItem.truncate(words[1]) : "");
        } catch (BadInput e) {
          airspace.item.error = Sentence.of("import.at-line", lines.getLineNumber(), e.sentence());
        }
      }
    }
    if (airspace != null) {
      airspace.buildItems().forEach(itemConsumer);
    }
  }

  /** Collects the comments within an airspace, which may mention other heights or times. */
  private void readComment(String command, String comment) {
    if (command.isEmpty() && !comment.matches("\\*A[HLA]2? .*")) {
      if (!comment.isEmpty() && !COMMENTED_OUT_GEOMETRY_PATTERN.matcher(comment).matches()) {
        pendingComments.add(comment);
      }
      return;
    }
    if (!command.isEmpty()) {
      pendingComments.forEach(item::scanFreeText);
      pendingComments.clear();
    }
    if (command.isEmpty() || command.matches("A[CNHLA]")) {
      item.scanFreeText(comment);
    }
  }

  private void applyCommand(String command, String value) {
    switch (command) {
      case "AC", "AY" -> putPropertyOnce(command, value);
      case "AN" -> {
        putPropertyOnce(command, value);
        item.scanFreeText(value);
      }
      case "AL" -> putPropertyOnce(command, normaliseHeight(value));
      // A ceiling of up to three digits, such as 95, may be a flight level, so no unit is added.
      case "AH" ->
          putPropertyOnce(command, value.matches("\\d{1,3}") ? value : normaliseCeiling(value));
      case "AA" -> addActivationPeriod(value);
      case "V" -> assignVariable(value.toUpperCase(Locale.ROOT).split(" *= *", 2));
      case "DP" ->
          polygonCorners.add(
              parsePosition(NAME_AFTER_POSITION_PATTERN.matcher(value).replaceFirst("")));
      case "DY" -> airwayPoints.add(parsePosition(value));
      case "DC" -> item.shapes.add(Shape.circle(requireArcCentre(), parseNauticalMilesAsMm(value)));
      case "DA" -> addArcByAngles(value.split(",", -1));
      case "DB" -> addArcByEndpoints(ARC_END_POINTS_PATTERN.matcher(value));
      case "", "AT", "AF", "AG", "AI", "AR", "AX", "SP", "SB" -> {}
      default -> throw invalidLineError();
    }
    Shape.requireCornerCountWithinLimit(polygonCorners.size() + airwayPoints.size());
  }

  /**
   * Sets a property that may occur only once in an airspace. A repetition is an error, because it
   * means that the AC line that should begin the next airspace is missing.
   */
  private void putPropertyOnce(String command, String value) {
    if (item.properties.containsKey(command)) {
      throw invalidLineError();
    }
    item.putProperty(command, value);
  }

  /** Normalises a ceiling. If it may be in metres or feet, assumes metres and adds a warning. */
  private String normaliseCeiling(String value) {
    Matcher metres = AMBIGUOUS_MSL_HEIGHT_PATTERN.matcher(value);
    if (metres.matches()) {
      item.warnings.add(Sentence.of("import.metres-or-feet", value));
      return metres.group(1) + " M AMSL";
    }
    return normaliseHeight(value.replaceFirst("(?i)^(\\d{1,3}) ?STD$", "FL$1"));
  }

  /** Normalises a height, applying the format's defaults of feet and mean sea level. */
  private static String normaliseHeight(String value) {
    return value
        .toUpperCase(Locale.ROOT)
        .replaceFirst("^UNL(?:IM|TD|IMITED)?(?: (?:FT?|M|A?MSL|STD))*$", "UNL")
        .replaceFirst("^0 ?(FT?|M)?$", "GND")
        .replaceFirst("^A?MSL$", "0 AMSL")
        .replaceFirst("^([\\d.,]+) ?(A?MSL|AGL|A?GND|A?SFC|ALT|STD|QNH|)$", "$1 FT $2")
        .replaceFirst("^([\\d.,]+ ?(?:FT?|M)) ?$", "$1 AMSL");
  }

  private void addActivationPeriod(String value) {
    if (activationPeriods.size() == ACTIVATION_PERIODS_MAX) {
      throw invalidLineError();
    }
    activationPeriods.add(value);
  }

  /**
   * Returns a copy of the airspace for one activation period, given as {@code START/END}. Either
   * part may be {@code NONE}, which leaves that side of the period open.
   */
  private AirspaceItem itemForPeriod(String period) {
    String[] ends = period.replace("NONE", "").split("/", 2);
    String start = ends[0].strip();
    String end = ends.length == 2 ? ends[1].strip() : "";
    AirspaceItem copy = item.copy();
    copy.putProperty("start", start.isEmpty() && !end.isEmpty() ? "now" : start);
    copy.putProperty("end", end);
    copy.isOpenEnded = !start.isEmpty() && period.endsWith("NONE");
    return copy;
  }

  private void assignVariable(String[] assignment) {
    String value = assignment[assignment.length - 1];
    switch (assignment[0]) {
      case "X" -> {
        arcCentre = parsePosition(value);
        arcCentreSetInThisAirspace = true;
      }
      case "W" -> {
        airwayWidthMm = Math.max(airwayWidthMm, parseNauticalMilesAsMm(value));
        item.putProperty("radius", TypedDistance.write(airwayWidthMm / 2));
      }
      case "Z" -> {}
      case String name when name.equals("D") && value.matches("[-+]") ->
          arcsRunClockwise = value.equals("+");
      default -> throw invalidLineError();
    }
  }

  private void addArcByAngles(String[] values) {
    if (values.length != 3) {
      throw invalidLineError();
    }
    long mm = parseNauticalMilesAsMm(values[0]);
    addArc(
        Math.round(1_000 * parseNumber(values[1])),
        Math.round(1_000 * parseNumber(values[2])),
        mm,
        mm);
  }

  private void addArcByEndpoints(Matcher endPoints) {
    if (!endPoints.matches()) {
      throw invalidLineError();
    }
    Position from = parsePosition(endPoints.group(1));
    Position to = parsePosition(endPoints.group(2));
    Position centre = requireArcCentre();
    addArc(
        centre.initialBearingMillidegrees(from),
        centre.initialBearingMillidegrees(to),
        centre.distanceMm(from),
        centre.distanceMm(to));
  }

  /**
   * Adds the corners that approximate an arc between two bearings. The end points may lie at
   * different distances from the centre because their coordinates are rounded. That difference is
   * added to {@link Shape#boundaryErrorM}.
   */
  private void addArc(
      long fromMillidegrees, long toMillidegrees, long startRadiusMm, long endRadiusMm) {
    int direction = arcsRunClockwise ? 1 : -1;
    long sweep =
        Math.floorMod(direction * (toMillidegrees - fromMillidegrees) - 1, FULL_TURN_MILLIDEGREES)
            + 1;
    long steps = Math.ceilDiv(sweep, ARC_STEP_MILLIDEGREES);
    for (long i = 0; i <= steps; i++) {
      polygonCorners.add(
          requireArcCentre()
              .toward(
                  fromMillidegrees + direction * sweep * i / steps,
                  startRadiusMm + (endRadiusMm - startRadiusMm) * i / steps));
    }
    boundaryErrorM =
        Math.max(
            boundaryErrorM,
            (CHORD_ERROR_PER_RADIUS * (double) startRadiusMm
                    + (double) Math.abs(endRadiusMm - startRadiusMm))
                / 1_000);
  }

  /**
   * Parses a position, allowing for converters that round seconds up to 60 without carrying the
   * minute.
   */
  private static Position parsePosition(String text) {
    return TypedPosition.position(
        ARC_SECONDS_ROUNDED_TO_60_PATTERN.matcher(text).replaceAll("$1:59.9999999"));
  }

  /**
   * Returns the centre for arcs and circles. OpenAir lets an airspace inherit the centre of the
   * previous one, but that cannot be distinguished from a forgotten {@code V X=} line, so using an
   * inherited centre adds a warning.
   */
  private Position requireArcCentre() {
    if (arcCentre == null) {
      throw new BadInput("import.no-centre");
    }
    if (!arcCentreSetInThisAirspace) {
      item.warnings.add(Sentence.of("import.earlier-centre"));
    }
    return arcCentre;
  }

  private static long parseNauticalMilesAsMm(String value) {
    if (parseNumber(value) <= 0) {
      throw invalidLineError();
    }
    return Math.round(parseNumber(value) * TypedDistance.NAUTICAL_MILE_MM);
  }

  /** Parses a number. The format has no thousands separator, so 1.852 is unambiguous. */
  private static double parseNumber(String value) {
    if (!value.strip().matches("-?(\\d{1,3}|\\d{0,3}[.,]\\d+)")) {
      throw invalidLineError();
    }
    return Double.parseDouble(value.replace(',', '.'));
  }

  private static BadInput invalidLineError() {
    return new BadInput("import.openair-line");
  }

  private List<AirspaceItem> buildItems() {
    if (!polygonCorners.isEmpty()) {
      item.runParsingStep(
          () -> item.shapes.add(Shape.of(Shape.Kind.RING, polygonCorners, boundaryErrorM)));
    }
    if (!airwayPoints.isEmpty()) {
      item.runParsingStep(() -> item.shapes.add(Shape.of(Shape.Kind.LINE, airwayPoints, 0)));
    }
    return activationPeriods.isEmpty()
        ? List.of(item)
        : activationPeriods.stream().map(this::itemForPeriod).toList();
  }
}
