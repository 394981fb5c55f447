package hotline.formats;

import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.formats.freetext.DescribedArea;
import hotline.formats.freetext.StatedHeight;
import hotline.formats.freetext.StatedTime;
import hotline.formats.schedule.Schedule;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.LineNumberReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses NOTAMs in the ICAO format: a number, the type N, R or C, and the fields Q) and A) to G).
 */
final class NotamParser {
  /** Matches a number, and the mark of a part that may follow it, as in {@code U0101/31A02}. */
  private static final String NOTAM_NUMBER_REGEX = "([A-ZА-Я]\\d{1,4}/\\d{2,4})(?:[A-ZА-Я]\\d\\d)?";

  private static final Pattern PART_NUMBER_PATTERN =
      Pattern.compile("^\\S*\\d/\\d{2,4}[A-ZА-Я]\\d\\d\\b");

  /**
   * Matches a header such as {@code A0002/31 NOTAMR A0001/31}. The groups are the NOTAM's number
   * (1), its type (2), and the number that it replaces or cancels (3). A header without a type has
   * its number in group 4.
   */
  private static final Pattern NOTAM_HEADER_PATTERN =
      Pattern.compile(
          "(?:"
              + NOTAM_NUMBER_REGEX
              + " ?)?NOTAM([NRC])\\b(?: "
              + NOTAM_NUMBER_REGEX
              + ")?|^\\(?(?:NOTAM |[A-Z]{4}-)?"
              + NOTAM_NUMBER_REGEX
              + "(?:$| Q\\))");

  static final Pattern US_DOMESTIC_NOTAM_PATTERN =
      Pattern.compile("![A-Z0-9]{3,4} \\d{1,2}/\\d{3,4}\\b");
  private static final Pattern FIRST_FIELD_START_PATTERN =
      Pattern.compile("Q\\)|DU: ?\\d|A\\) ?[A-Z]{4}(?: [A-Z]{4})*+(?:$| B\\))");

  private static final Pattern LAST_LINE_PATTERN =
      Pattern.compile("\\bG\\)|\\)$|^(?:CREATED|SOURCE):");

  private static final int NOTAM_CHARS_MAX = 20_000;
  private static final Pattern WHITESPACE_PATTERN = Pattern.compile("[\\s\\h]+");

  /**
   * Matches a NOTAM's Q line (qualifier line). The groups are the Q code (1), the lower and upper
   * limits in hundreds of feet (2 and 3), the centre (4) and the radius in nautical miles (5).
   */
  private static final Pattern Q_LINE_PATTERN =
      Pattern.compile(
          "[A-Z]{4}/(Q[A-Z]{4})/\\w*/\\w*/\\w*/(\\d{3})/(\\d{3})/?(?:(\\d{4}[NS]\\d{5}[EW])(\\d{3})?)?");

  private static final Pattern ABOVE_GROUND_HEIGHT_PATTERN =
      Pattern.compile("(?:\\d|FT|M) ?(?:AGL|ASFC)\\b");
  private static final Pattern MEAN_SEA_LEVEL_PATTERN = Pattern.compile("MSL\\b");

  /**
   * Matches a flight level or an altitude. Heights above ground are excluded, because they cannot
   * be compared with the levels of the Q line without the ground elevation.
   */
  private static final Pattern FLIGHT_LEVEL_OR_ALTITUDE_PATTERN =
      Pattern.compile("FL ?(\\d{1,3})|\\d{1,5} ?(?:FT|M) ?A?MSL");

  /** Matches a ceiling in field E), such as {@code FM FL100 TO FL320} or {@code SFC-FL320}. */
  private static final Pattern CEILING_IN_TEXT_PATTERN =
      Pattern.compile("(?:\\bTO|-) ?FL ?(\\d{3})\\b");

  /**
   * The smallest difference at which two values for the same floor or ceiling cause a warning. It
   * equals the spacing of cruising levels; a smaller difference is treated as rounding.
   */
  private static final int HEIGHT_MISMATCH_THRESHOLD_FEET = 1_000;

  /** Matches words in field E) that may denote active hours outside the schedule in field D). */
  private static final Pattern SCHEDULE_KEYWORD_PATTERN =
      Pattern.compile(
          "\\b(?:MON|TUE|WED|THU|FRI|SAT|SUN|SR|SS|HJ|HN|H24|WEEKENDS?|NIGHTS?|NGT|OTHER TIMES"
              + "|OUTSIDE (?:OF )?(?:THESE|THE|THIS) (?:HR|HOURS|TIMES?))\\b");

  /** Matches the {@code CREATED:} timestamp that a briefing service appends to a NOTAM. */
  private static final Pattern CREATION_TIME_PATTERN =
      Pattern.compile("\\bCREATED: ?\\d\\d? [A-Z]{3} \\d{4}(?: [\\d:]{5,8})?");

  /**
   * Matches the layout of French NOTAM briefings, in which the validity period ({@code DU: ... AU:
   * ...}) and field A) precede the Q line.
   */
  private static final Pattern FRENCH_BRIEFING_LAYOUT_PATTERN =
      Pattern.compile(
          "\nDU: ?(\\d\\d) (\\d\\d) (\\d{4}) (\\S+) AU: ?(?:(\\d\\d) (\\d\\d) (\\d{4}) )?(.+)\n"
              + "(A\\).+)\n(Q\\).+)");

  /**
   * The highest upper limit in the Q line, in hundreds of feet, that is read as a height above
   * ground if the text names no height reference.
   */
  private static final int ASSUMED_AGL_HUNDREDS_OF_FEET_MAX = 20;

  private final Consumer<AirspaceItem> itemConsumer;

  /** The NOTAMs by country and number, since each country has its own numbering. */
  private final Map<String, List<AirspaceItem>> itemsByCountryAndNotamNumber = new HashMap<>();

  /**
   * For each NOTAM that the file replaces or cancels, the line number at which the superseding
   * NOTAM begins. The key is the country and number of the old NOTAM.
   */
  private final Map<String, Integer> supersedingLineNumberByNotam = new HashMap<>();

  NotamParser(Consumer<AirspaceItem> itemConsumer) {
    this.itemConsumer = itemConsumer;
  }

  static void read(ItemLimitedReader reader, Consumer<AirspaceItem> itemConsumer)
      throws IOException {
    NotamParser parser = new NotamParser(itemConsumer);
    LineNumberReader lines = new LineNumberReader(reader);
    StringBuilder notam = new StringBuilder();
    int firstLineNumber = 0;
    boolean hasFields = true;
    boolean hasEnded = false;
    // A line with a NOTAM number starts a new NOTAM only if the next line begins with a field,
    // because the text in field E) may cite other NOTAMs by number.
    String pendingHeader = "";
    int pendingHeaderLine = 0;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String normalisedLine =
          CyrillicNotams.toIcao(
              WHITESPACE_PATTERN.matcher(line).replaceAll(" ").strip().toUpperCase(Locale.ROOT));
      // A flight plan that directly continues field E) is an example in the NOTAM's text.
      boolean followsNotam = hasEnded;
      hasEnded = normalisedLine.isEmpty() || LAST_LINE_PATTERN.matcher(normalisedLine).find();
      if (normalisedLine.isEmpty()) {
        continue;
      }
      if (followsNotam
          && normalisedLine.startsWith("(")
          && AtsText.findFirst(normalisedLine) == 0) {
        var message = new AirspaceItem(lines.getLineNumber());
        message.error = Sentence.of("filed.among-notams");
        itemConsumer.accept(message);
      }
      Matcher header = NOTAM_HEADER_PATTERN.matcher(normalisedLine);
      boolean hasHeader = header.find();
      boolean startsNotam =
          hasHeader
              && ((header.group(2) != null && header.start() < 3)
                  || normalisedLine.contains(" Q)"));
      boolean followsPendingHeader =
          !pendingHeader.isEmpty() && FIRST_FIELD_START_PATTERN.matcher(normalisedLine).lookingAt();
      if (startsNotam
          || US_DOMESTIC_NOTAM_PATTERN.matcher(normalisedLine).lookingAt()
          || (hasFields
              && (followsPendingHeader
                  || (normalisedLine.startsWith("Q)") && !isFrenchLayoutBeforeQLine(notam))))) {
        parser.parseNotam(notam.toString(), firstLineNumber);
        notam.setLength(0);
        firstLineNumber = followsPendingHeader ? pendingHeaderLine : lines.getLineNumber();
        notam.append(followsPendingHeader ? pendingHeader : "");
        hasFields = false;
        reader.beginItem(firstLineNumber);
      }
      pendingHeader = hasHeader && !startsNotam ? normalisedLine + "\n" : "";
      pendingHeaderLine = lines.getLineNumber();
      hasFields |=
          NotamFields.MARKER_PATTERN.matcher(normalisedLine).find()
              || US_DOMESTIC_NOTAM_PATTERN.matcher(normalisedLine).lookingAt();
      notam.append(normalisedLine).append('\n');
    }
    parser.parseNotam(notam.toString(), firstLineNumber);
    parser.markSuperseded();
  }

  /** Refuses every part of each NOTAM that another one in the file replaces or cancels. */
  void markSuperseded() {
    supersedingLineNumberByNotam.forEach((number, line) ->
        itemsByCountryAndNotamNumber
            .getOrDefault(number, List.of())
            .forEach(old -> old.error = Sentence.of("import.superseded", line)));
  }

  private static boolean isFrenchLayoutBeforeQLine(StringBuilder notam) {
    return notam.indexOf("\nDU:") >= 0 && notam.indexOf("Q)") < 0 && notam.indexOf("E)") < 0;
  }

  private static String convertFrenchLayoutToIcao(String text) {
    return FRENCH_BRIEFING_LAYOUT_PATTERN
        .matcher(text)
        .replaceFirst(match ->
            "\n$10\n$9 B) $3-$2-$1 $4 C) " + (match.group(5) == null ? "$8" : "$7-$6-$5 $8"));
  }

  /**
   * Parses one NOTAM, and passes the result to the item consumer.
   *
   * @param lineNumber the NOTAM's first line in the file, or 0 for any text before the first NOTAM
   */
  private void parseNotam(String text, int lineNumber) {
    Map<String, String> fields =
        NotamFields.split(
            convertFrenchLayoutToIcao(CREATION_TIME_PATTERN.matcher(text).replaceAll("")));
    if (lineNumber != 0 || !fields.isEmpty()) {
      addNotam(text, fields, lineNumber);
    }
  }

  /**
   * Converts a NOTAM to an item, and passes it to the item consumer.
   *
   * @param text the whole NOTAM, or only its header
   */
  void addNotam(String text, Map<String, String> fields, int lineNumber) {
    AirspaceItem item = new AirspaceItem(Math.max(1, lineNumber));
    item.isNotam = true;
    String country =
        (fields.getOrDefault("Q", fields.getOrDefault("A", "")) + "  ").substring(0, 2);
    Matcher header = NOTAM_HEADER_PATTERN.matcher(text.lines().findFirst().orElse(""));
    if (header.find()) {
      String number = Objects.requireNonNullElse(header.group(header.group(4) == null ? 1 : 4), "");
      item.putProperty("number", number);
      itemsByCountryAndNotamNumber
          .computeIfAbsent(country + number, _ -> new ArrayList<>())
          .add(item);
      if (PART_NUMBER_PATTERN.matcher(header.group()).find()) {
        item.warnings.add(Sentence.of("import.notam-partial"));
      }
      item.isCancellation = "C".equals(header.group(2));
      if (item.isCancellation || "R".equals(header.group(2))) {
        item.supersededNotamNumber = Objects.requireNonNullElse(header.group(3), "?");
        supersedingLineNumberByNotam.put(country + item.supersededNotamNumber, item.lineNumber);
      }
    }
    if (US_DOMESTIC_NOTAM_PATTERN.matcher(text).lookingAt()) {
      item.error = Sentence.of("import.notam-domestic");
    } else if (text.length() > NOTAM_CHARS_MAX
        || fields.values().stream().mapToInt(String::length).sum() > NOTAM_CHARS_MAX
        || NotamFields.MARKER_PATTERN
                .matcher(text)
                .results()
                .filter(each -> each.group(1).equals("Q"))
                .count()
            > 1) {
      item.error = Sentence.of("import.notams-joined");
    } else if (!item.isCancellation) {
      item.runParsingStep(() -> populateItem(fields, item));
    }
    itemConsumer.accept(item);
  }

  private static void populateItem(Map<String, String> fields, AirspaceItem item) {
    String end = fields.getOrDefault("C", "");
    item.putProperty("B)", toIsoTime(fields.getOrDefault("B", "").replace("WIE", "now")));
    item.putProperty("C)", toIsoTime(end.replaceFirst("EST|PERM|UFN", "")));
    item.isOpenEnded = end.matches("PERM|UFN");
    item.isEndEstimated = end.endsWith("EST");
    if (item.isOpenEnded || item.isEndEstimated) {
      item.notes.add(Sentence.of("import.note.open-end", AirspaceItem.truncate(end)));
    }
    String text = fields.getOrDefault("E", "");
    String trailer = fields.getOrDefault(NotamFields.TRAILER_KEY, "");
    item.statedTimes.addAll(StatedTime.findAll(text));
    readUnstructuredText(trailer, item);
    if (!fields.getOrDefault("D", "").isEmpty()) {
      addSchedule(fields.getOrDefault("D", ""), text + " " + trailer, item);
    }
    item.putProperty("F)", normaliseVerticalLimit(fields.getOrDefault("F", "")));
    item.putProperty("G)", normaliseVerticalLimit(fields.getOrDefault("G", "")));
    Matcher qLine = Q_LINE_PATTERN.matcher(fields.getOrDefault("Q", "").replace(" ", ""));
    String scope = qLine.matches() ? qLine.group().split("/", -1)[4] : "";
    if (qLine.matches()) {
      NotamRelevance.classify(qLine.group(1), scope, text, item);
      item.putProperty("Q) lower", interpretQLineFloor(qLine.group(2), text));
      item.putProperty("Q) upper", interpretQLineCeiling(qLine.group(3), text));
      warnIfLevelContradictsLimit(qLine.group(2), fields.getOrDefault("F", ""), item);
      warnIfLevelContradictsLimit(qLine.group(3), fields.getOrDefault("G", ""), item);
    } else if (fields.containsKey("Q")) {
      item.warnings.add(
          Sentence.of("import.not-understood", AirspaceItem.truncate("Q) " + fields.get("Q"))));
    } else {
      NotamRelevance.classifyWithoutQCode(text, item);
    }
    addStatedHeights(text, item);
    String ceiling = fields.getOrDefault("G", qLine.matches() ? "FL" + qLine.group(3) : "");
    CEILING_IN_TEXT_PATTERN
        .matcher(text)
        .results()
        .map(each -> each.group(1))
        .max(Comparator.naturalOrder())
        .filter(_ -> !ceiling.equals("FL999"))
        .ifPresent(highest -> warnIfLevelContradictsLimit(highest, ceiling, item));
    NotamArea.addShapes(
        text,
        qLineHasCircle(qLine)
            ? new NotamArea.QLineCircle(
                TypedPosition.position(qLine.group(4)),
                TypedDistance.mm(qLine.group(5) + " NM"),
                scope.contains("A"))
            : null,
        item);
    if (fields.getOrDefault("A", "").contains("PART ")) {
      item.warnings.add(Sentence.of("import.notam-partial"));
    }
  }

  /**
   * Collects the heights and times in free text outside field E), and adds a warning if the text
   * may describe an area.
   */
  private static void readUnstructuredText(String text, AirspaceItem item) {
    item.statedHeights.addAll(StatedHeight.findAll(text));
    item.possibleHeights.addAll(StatedHeight.findPossible(text));
    item.statedTimes.addAll(StatedTime.findAll(text));
    DescribedArea area = DescribedArea.of(text);
    if (!area.figures().isEmpty() || area.unused().excerpt().isPresent()) {
      item.warnings.add(Sentence.of("import.not-understood", AirspaceItem.truncate(text)));
    }
  }

  /**
   * Sets the item's schedule from field D). If that field is not understood, or the free text
   * mentions other times, no schedule is set and the whole validity period is declared.
   */
  private static void addSchedule(String schedule, String freeText, AirspaceItem item) {
    boolean hasOtherTimes =
        !Stream.concat(
                item.statedTimes.stream().map(StatedTime::text),
                SCHEDULE_KEYWORD_PATTERN.matcher(freeText).results().map(MatchResult::group))
            .allMatch(schedule::contains);
    Optional<Schedule> parsed = Schedule.parse(schedule);
    if (parsed.isEmpty()) {
      readUnstructuredText(schedule, item);
    }
    item.schedule = hasOtherTimes ? null : parsed.orElse(null);
    item.notes.add(
        Sentence.of(
            item.schedule == null ? "import.note.schedule" : "import.note.period-of",
            AirspaceItem.truncate(schedule)));
  }

  /**
   * Collects the heights in a NOTAM's field E), so that they can be checked against the flight's
   * floor and ceiling. If the floor is the surface, AGL heights lower than the ceiling in field G)
   * are skipped, because the NOTAM office has already added the ground elevation to that ceiling.
   */
  private static void addStatedHeights(String fieldE, AirspaceItem item) {
    double ceilingFeet =
        StatedHeight.ofLimit(item.properties.getOrDefault("G)", ""))
            .map(StatedHeight::feet)
            .orElse(0.0);
    boolean fromSurface = item.properties.getOrDefault("F)", "").matches("SFC|GND");
    StatedHeight.findAll(fieldE).stream()
        .filter(each -> !(fromSurface && each.aboveGround() && each.feet() < ceilingFeet))
        .forEach(item.statedHeights::add);
    item.possibleHeights.addAll(StatedHeight.findPossible(fieldE));
  }

  static String normaliseVerticalLimit(String limit) {
    return limit
        .replaceFirst("^A?MSL$", "0 FT AMSL")
        .replaceFirst("^([1-9]\\d?),(\\d{3} ?FT)", "$1$2");
  }

  /**
   * Adds a warning if a flight level from the Q line or field E) differs from the NOTAM's floor or
   * ceiling. The flight levels 000 and 999 mean "unspecified", and are ignored.
   */
  private static void warnIfLevelContradictsLimit(
      String flightLevel, String floorOrCeiling, AirspaceItem item) {
    Matcher height = FLIGHT_LEVEL_OR_ALTITUDE_PATTERN.matcher(floorOrCeiling.strip());
    if (flightLevel.equals("000") || flightLevel.equals("999") || !height.matches()) {
      return;
    }
    int feet =
        height.group(1) != null
            ? 100 * Integer.parseInt(height.group(1))
            : (int) StatedHeight.ofLimit(height.group()).orElseThrow().feet();
    if (Math.abs(100 * Integer.parseInt(flightLevel) - feet) >= HEIGHT_MISMATCH_THRESHOLD_FEET) {
      item.warnings.add(Sentence.of("import.notam-heights", "FL" + flightLevel, height.group()));
    }
  }

  /**
   * Converts the lower limit of the Q line to a floor. NOTAM offices also enter AMSL and AGL
   * heights there as if they were flight levels, so the lowest interpretation that is consistent
   * with field E) is used.
   */
  private static String interpretQLineFloor(String hundredsOfFeet, String fieldE) {
    if (hundredsOfFeet.equals("000")) {
      return "GND";
    }
    return ABOVE_GROUND_HEIGHT_PATTERN.matcher(fieldE).find()
            || MEAN_SEA_LEVEL_PATTERN.matcher(fieldE).find()
        ? 100 * Integer.parseInt(hundredsOfFeet) + " ft AMSL"
        : "FL" + hundredsOfFeet;
  }

  /**
   * Converts the upper limit of the Q line to a ceiling, using the highest interpretation that is
   * consistent with field E).
   */
  private static String interpretQLineCeiling(String hundredsOfFeet, String fieldE) {
    int level = Integer.parseInt(hundredsOfFeet);
    if (level == 999) {
      return "UNL";
    }
    boolean aboveSea = MEAN_SEA_LEVEL_PATTERN.matcher(fieldE).find();
    if (ABOVE_GROUND_HEIGHT_PATTERN.matcher(fieldE).find()
        || (!aboveSea && level <= ASSUMED_AGL_HUNDREDS_OF_FEET_MAX)) {
      return 100 * level + " ft AGL";
    }
    return aboveSea ? 100 * level + " ft AMSL" : "FL" + hundredsOfFeet;
  }

  static String toIsoTime(String text) {
    return text.strip()
        .replaceFirst("^(\\d\\d) ?(\\d\\d) ?(\\d\\d) ?(\\d\\d)(\\d\\d)$", "20$1-$2-$3T$4:$5Z");
  }

  /**
   * Returns whether the Q line gives a circle. The radius 999 denotes a whole flight information
   * region, and offices enter a centre at 0° N 0° E if they have none.
   */
  private static boolean qLineHasCircle(Matcher qLine) {
    return qLine.matches()
        && qLine.group(5) != null
        && !qLine.group(5).equals("999")
        && !qLine.group(4).matches("0+[NS]0+[EW]");
  }
}
