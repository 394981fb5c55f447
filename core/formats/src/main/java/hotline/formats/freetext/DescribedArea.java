package hotline.formats.freetext;

import hotline.airspace.Position;
import hotline.formats.regex.RegexTemplate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The area that a free text describes, such as field E) of a NOTAM.
 *
 * <p>Each recognised phrase is converted to circles, corridors or polygons (see {@link Figure}),
 * and is replaced in the text by the marker {@code §}. The figures describe the whole area only if
 * the remaining text contains no position, length or geometric term. Sectors, ellipses and arcs are
 * replaced by the full circles that enclose them.
 *
 * <p>In the regular expressions of this class, an at sign matches a position, {@code #} a
 * horizontal length, and an escaped caret a height. See {@link PlaceholderText}.
 */
public final class DescribedArea {
  /**
   * One part of the area. If the radius is 0, the points are the corners of a polygon. Otherwise,
   * the figure covers everything within that radius of a single point or a polyline.
   */
  public record Figure(List<Position> points, long radiusMm) {}

  /**
   * An arc between two corners of a polygon.
   *
   * @param radiiMm its stated radius, if any, and the distance of each end from the centre
   * @param turn 1 if it runs clockwise, -1 if it runs anticlockwise, and 0 if that is not stated
   */
  public record Arc(Position from, Position centre, Position to, List<Long> radiiMm, int turn) {}

  private static final Pattern RETURN_TO_ORIGIN_PATTERN =
      PlaceholderText.compile(
          "(@)(.*?)(?:BACK )?\\bTO (?:THE )?(?:POINT OF )?(?:ORIGIN|BEGINNING|START(?:ING)?)(?: POINT)?\\b");

  private static final String OPTIONAL_PUNCTUATION_REGEX = "[-:=,() ]{0,4}+";

  /**
   * Matches the words that connect the centre of a circle or an ellipse to the rest of its
   * description, such as {@code CENTRED ON PSN}.
   */
  private static final String WORDS_AROUND_CIRCLE_CENTRE_REGEX =
      OPTIONAL_PUNCTUATION_REGEX
          + "(?:(?:OF|ON|AT|A|THE|FROM|FM|AROUND|CENT(?:RE|ER)(?:E?D)?|PSN|POSITION|POINT|COORDS?"
          + "|WITH|IN|WI|WITHIN|FLW|CIRCLE|SECTOR|BTN|AZM|AZMAG|\\d{3}-\\d{3} ?DEG|DANS|UN|SUR)\\b"
          + OPTIONAL_PUNCTUATION_REGEX
          + "){0,8}+";

  private static final String RADIUS_KEYWORD_REGEX = "\\b(?:RADIUS|RAD|RAYON|RADIO)\\b";

  /** Matches a radius with its length, such as {@code 5NM RADIUS} or {@code RADIUS OF 5NM}. */
  private static final String RADIUS_PHRASE_REGEX =
      RegexTemplate.expand(
          "(?:# ?(?:OF )?{radius}(?:[:= ]{1,3}(?:OF )?#)?|{radius}[:= ]{0,3}(?:OF |DE )?#)",
          Map.of("radius", RADIUS_KEYWORD_REGEX));

  /** Matches an optional remark in brackets, such as a place name. */
  private static final String OPTIONAL_BRACKETED_REMARK_REGEX =
      "(?: ?\\([A-Z\\d .,'/-]{1,60}\\))?+";

  /** Matches the text between two positions in a list, such as a dash or {@code THEN}. */
  private static final String POSITION_SEPARATOR_REGEX =
      OPTIONAL_BRACKETED_REMARK_REGEX + "(?:[-,;./() ]|\\b(?:TO|THEN)\\b|\\b\\d\\d?[.)]){0,12}+";

  private static final String POSITION_LIST_REGEX = "@(?:" + POSITION_SEPARATOR_REGEX + "@)++";
  private static final String ARC_DESCRIPTION_WORDS_REGEX =
      "(?:(?:THEN|THENCE|BY|VIA|ALONG|FOLLOWING|AN?|THE|ARC|OF|CIRCLE|RADIUS|WITH|UP|TO|ON|AT|ANTI"
          + "|BTN|COUNTER|\\w{0,7}CLOCKWISE|FROM THIS POINT)\\b|[-,:() ]|#){0,40}+";

  /** Matches an arc between two corners, such as {@code THEN CLOCKWISE ARC CENTRED ON ...}. */
  private static final Pattern ARC_DESCRIPTION_PATTERN =
      PlaceholderText.compile(
          "(?<=@)"
              + ARC_DESCRIPTION_WORDS_REGEX
              + "CENT(?:RE|ER)(?:E?D)?"
              + WORDS_AROUND_CIRCLE_CENTRE_REGEX
              + "@"
              + ARC_DESCRIPTION_WORDS_REGEX
              + "(?=@)");

  private static final Pattern ELLIPSE_DESCRIPTION_PATTERN =
      PlaceholderText.compile(
          "\\bELLIPSE"
              + WORDS_AROUND_CIRCLE_CENTRE_REGEX
              + "@"
              + WORDS_AROUND_CIRCLE_CENTRE_REGEX
              + "AXES(?: DIMENSIONS)? # ?X ?#");

  /** Matches the half-width of a corridor, such as {@code 2NM EITHER SIDE}. */
  private static final String DISTANCE_ON_EITHER_SIDE_REGEX =
      "# (?:ON |TO )?(?:EITHER|EACH|BOTH) SIDES?";

  private static final String CORRIDOR_WIDTH_REGEX = "(?:(?:WIDTH|WID)[: ]{1,3}(?:OF )?#|# WIDE)";
  private static final Pattern CORRIDOR_DESCRIPTION_PATTERN =
      PlaceholderText.compile(
          "(?:"
              + DISTANCE_ON_EITHER_SIDE_REGEX
              + "|"
              + CORRIDOR_WIDTH_REGEX
              + "|"
              + RADIUS_PHRASE_REGEX
              + "|\\bWI(?:THIN)? #(?= OF))"
              + "(?:(?:OF|A|THE|STRAIGHT|CENTRE|CENTER|\\w{0,6}LINE|TRACK|ROUTE|RTE|JOINING|POINTS"
              + "|FLW|FM|FROM|PSN|COORDS?)\\b|[:, ]){0,24}+"
              + POSITION_LIST_REGEX
              + "|"
              + POSITION_LIST_REGEX
              + "[,. ]{0,3}(?:"
              + DISTANCE_ON_EITHER_SIDE_REGEX
              + "(?! OF)|"
              + CORRIDOR_WIDTH_REGEX
              + ")");
  private static final Pattern CIRCLE_WITH_RADIUS_FIRST_PATTERN =
      PlaceholderText.compile(
          "(?:"
              + RADIUS_PHRASE_REGEX
              + "|\\b(?:WI|WITHIN|BTN # AND) #(?= (?:OF|FM|FROM|AROUND)))"
              + WORDS_AROUND_CIRCLE_CENTRE_REGEX
              + "@");
  private static final Pattern CIRCLE_WITH_CENTRE_FIRST_PATTERN =
      PlaceholderText.compile(
          "(?<!@[-, ]{0,3})@"
              + OPTIONAL_BRACKETED_REMARK_REGEX
              + WORDS_AROUND_CIRCLE_CENTRE_REGEX
              + RADIUS_PHRASE_REGEX);
  private static final Pattern POSITION_LIST_PATTERN = PlaceholderText.compile(POSITION_LIST_REGEX);

  /** Matches a remark that locates the area relative to a named place: (3NM N OF BERN). */
  private static final Pattern DISTANCE_FROM_NAMED_PLACE_PATTERN =
      PlaceholderText.compile(
          "\\((?:[A-Z]+, |APP?RO?X\\.? )?# (?:[NSEW]{1,3}|NORTH|SOUTH|EAST|WEST)(?: OF)?"
              + " (?![^)]{0,60}\\b(?:AND|TO|RADIUS|ALONG|BORDER)\\b)"
              + "(?:[A-Z][\\p{IsLatin} ,'./-]{1,60}|[A-Z\\d]{3,4})\\)");

  /**
   * Matches text that ends a list of polygon corners, such as a full stop or {@code TO POINT OF
   * ORIGIN}.
   */
  private static final Pattern TEXT_AFTER_LAST_CORNER_PATTERN =
      Pattern.compile(
          OPTIONAL_BRACKETED_REMARK_REGEX
              + "(?:[-, ]*+(?:BACK )?TO (?:THE )?(?:POINT OF|START|BEGINNING|ORIGIN)"
              + "| ?(?:\\.(?! ?THEN)|\\)?$|\\^|(?:SFC|GND)\\b))");

  /**
   * Matches words such as {@code ROUTE}, {@code SITES} or {@code THEN} before a list of positions.
   * They indicate that the list is a route, a set of separate sites or only part of a polygon.
   */
  private static final Pattern TEXT_BEFORE_ROUTE_OR_SITES_PATTERN =
      Pattern.compile(
          "(?:- ?|\\b(?:TO|THEN) |\\b(?:ROUTE|RTE|TRACK|CORRIDOR|LINE)\\b[^.]*"
              + "|(?<!AREA |AS |BOUNDED )\\b(?:AT|FM|FROM|VIA|SITES|LOCATIONS|ROUTING|PATH)"
              + "(?: (?:THE|FLW|FOLLOWING|PSNS?|POSITIONS?|POINTS|COORDS?)){0,4}[: ]*)$");

  /** Matches fragments that resemble a position or a length, but could not be parsed as one. */
  private static final Pattern MALFORMED_POSITION_OR_LENGTH_PATTERN =
      PlaceholderText.compile(
          // The negative lookahead prevents an area designator, such as D098E, from being mistaken
          // for a longitude.
          "(?!(?<=[DRP])\\d{3}[NSEW]\\b)\\d{3}[.,\\d]{0,9} ?[NSEW](?![A-Z])|\\b[NSEW]\\d{4,}+(?!/)|\\d ?° ?\\d|\\d[NS] ?\\d{4}"
              + "|\\d\\.\\d+ ?[NS][ ,/]{0,2}\\d{1,3}\\.\\d"
              + "|§[-,/ ]{0,3}[\\dO]{5}|[\\dO]{5}[A-Z]?[-,/ ]{0,3}§|\\b\\d{6} \\d{7}\\b"
              + "|\\b\\d\\d\\.\\d{3,}[ ,;/]{1,3}-?\\d{1,3}\\.\\d{3}|\\b\\d\\d[C-X] ?[A-Z]{2} ?\\d{4}"
              + "|(?<![A-Z])(?:NM|KM|MILES?|SM|MN|YARDS?)\\b|\\d[OIL] ?(?:NM|KM|M)\\b|\\d\\.? \\d?#");

  private static final Pattern AREA_SIZE_KEYWORD_PATTERN =
      Pattern.compile(
          "\\b(?:RADIUS|RAYON|DIAMETER|ARC|\\w*CLOCKWISE|ELLIPSE|SIDES?|BUFFER|WID|WIDE|WIDTH)\\b");
  private static final String PUBLISHED_AREA_NAME_REGEX =
      "(?:CTR|TMA|ATZ|[A-Z-]{1,5}\\d{1,4}[A-Z]?)\\b";

  /**
   * Matches positions, lengths and words such as {@code BORDER} that remain in the text after
   * parsing. They suggest that the area is larger than the circles, corridors and polygons found.
   */
  private static final Pattern UNPARSED_GEOMETRY_HINT_PATTERN =
      PlaceholderText.compile(
          "@|#|"
              + AREA_SIZE_KEYWORD_PATTERN.pattern()
              + "|\\b(?:ALONG|BORDER|BDRY|BOUNDARY|COAST\\w*|FRONTI\\w*|PART \\d+ OF|EXTEND\\w*)\\b"
              + "|\\b(?:NORTH|SOUTH|EAST|WEST|[NS]?[EW]|[NS]) OF\\b"
              + "|\\b(?:EXC|EXCEPT|EXCL|EXCLUDING|OUTSIDE|BEYOND(?! VISUAL))\\b[^.§]{0,80}§"
              + "|§[,. ]{0,3}(?:AND|PLUS|OR)\\b(?! (?:WILL|IS|ARE|UP TO)\\b|[^.]{0,60}§)"
              + "|\\b(?:DRIFT\\w*|MOVING|SURROUNDING|ADJACENT|(?:ADDITIONAL|ADDN) (?:AREA|AIRSPACE))"
              + "|\\bTRANSIT\\w* (?:TO|FM|FROM|BTN|FLT|FLIGHT|ROUTE|RTE|CORRIDOR)"
              + "|\\b(?:ENTIRE|WHOLE|THROUGHOUT)\\b[^.]{0,30}\\b(?:FIR|UIR|TERRITORY|CTR|TMA)\\b"
              // Any Cyrillic word counts as unparsed, because the parser understands Russian
              // positions and lengths but not the words that connect them.
              + "|\\p{IsCyrillic}{3}"
              + "|\\b"
              + PUBLISHED_AREA_NAME_REGEX
              + ",? (?:AND|PLUS|AS WELL AS) (?:(?:WI|WITHIN|IN|AN?|THE|AREA|BOUNDED|BY)[: ]{1,2}){0,6}§"
              + "|§.{0,200}\\b(?:ALSO|ADDITIONALLY|AS WELL AS|INCL|INCLUDING) (?:\\w+ ){0,3}"
              + PUBLISHED_AREA_NAME_REGEX);

  /** Matches the designator of a published area, such as LS-D12, but not a NOTAM's number. */
  private static final Pattern AREA_DESIGNATOR_PATTERN =
      Pattern.compile(
          "\\b(?:[A-Z]{2}-?)?((?:[DRP]|TRA|TSA|CBA)[- ]?\\d{1,4}[A-Z]?)\\b(?![/.,]\\d)");

  private static final Pattern CONTROLLED_AIRSPACE_PATTERN =
      Pattern.compile("\\b(?:CTR|TMA|CTA)\\b");

  /** Matches a boundary that follows a border, coast, river or road, and so has no coordinates. */
  private static final Pattern BOUNDARY_ALONG_MAP_FEATURE_PATTERN =
      PlaceholderText.compile(
          "\\bALONG\\b|\\b(?:BORDER|BDRY|BOUNDARY|FRONTI\\w*|COASTLINE|SHORELINE)\\b"
              + "(?! (?:FORCE|GUARD|POLICE|PATROL))"
              + "|@[^.(]{0,40}\\b(?:RIVER|COAST|SHORE|ROAD|HIGHWAY|MOTORWAY|RAILWAY)\\b");

  /**
   * Matches a phrase such as {@code WITHIN THE BOUNDARY OF} directly before a position. In this
   * phrase, "boundary" introduces a list of corners and does not mean a national border.
   */
  private static final Pattern WITHIN_BOUNDARY_PHRASE_PATTERN =
      PlaceholderText.compile("\\b(?:WI|WITHIN) (?:THE )?(?:BOUNDARY|BDRY)(?: OF)?(?=[: ]{1,2}@)");

  /**
   * The minimum number of characters that a warning quotes before the problematic text. The excerpt
   * is extended back to the start of a word.
   */
  private static final int EXCERPT_CHARS_BEFORE_MATCH = 12;

  /**
   * The number of characters that a warning quotes after the problematic text. It is also the
   * maximum number quoted before that text.
   */
  private static final int EXCERPT_CHARS_AFTER_MATCH = 30;

  private final PlaceholderText placeholderText;
  private final List<Figure> figures = new ArrayList<>();

  /** The description, in which each phrase parsed so far has been replaced by a marker. */
  private String unparsedText;

  private boolean enlargedToFullCircle;

  private final boolean tracesOutline;
  private final List<Arc> arcs = new ArrayList<>();

  /** Parses the area in a text, which must be in upper case with single spaces between words. */
  public static DescribedArea of(String text) {
    return parse(text, false);
  }

  /**
   * Parses a text like {@link #of}, for a caller that needs a single outline. Arcs are returned by
   * {@link #arcs} instead of as circles, and a corridor along a closed line excludes the inside.
   */
  public static DescribedArea ofOutline(String text) {
    return parse(NoticeWording.normaliseSpelling(text), true);
  }

  private static DescribedArea parse(String text, boolean tracesOutline) {
    PlaceholderText placeholderText = new PlaceholderText(text);
    DescribedArea area =
        new DescribedArea(
            placeholderText,
            CIRCLE_WITH_RADIUS_FIRST_PATTERN,
            CIRCLE_WITH_CENTRE_FIRST_PATTERN,
            tracesOutline);
    if (area.uninterpretedPart().isEmpty()) {
      return area;
    }
    DescribedArea alternative =
        new DescribedArea(
            placeholderText,
            CIRCLE_WITH_CENTRE_FIRST_PATTERN,
            CIRCLE_WITH_RADIUS_FIRST_PATTERN,
            tracesOutline);
    return alternative.uninterpretedPart().isEmpty() ? alternative : area;
  }

  private DescribedArea(
      PlaceholderText placeholderText,
      Pattern firstCirclePattern,
      Pattern secondCirclePattern,
      boolean tracesOutline) {
    this.tracesOutline = tracesOutline;
    this.placeholderText = placeholderText;
    unparsedText = DISTANCE_FROM_NAMED_PLACE_PATTERN.matcher(placeholderText.text).replaceAll("");
    unparsedText = WITHIN_BOUNDARY_PHRASE_PATTERN.matcher(unparsedText).replaceAll("WI");
    if (tracesOutline) {
      unparsedText = NoticeWording.normalisePhrases(unparsedText);
      unparsedText = RETURN_TO_ORIGIN_PATTERN.matcher(unparsedText).replaceAll("$1$2TO $1");
    }
    unparsedText =
        ARC_DESCRIPTION_PATTERN.matcher(unparsedText).replaceAll(this::replaceArcByChord);
    extractFigures(ELLIPSE_DESCRIPTION_PATTERN, this::addEllipse);
    extractFigures(CORRIDOR_DESCRIPTION_PATTERN, this::addCorridor);
    extractFigures(firstCirclePattern, this::addCircle);
    extractFigures(secondCirclePattern, this::addCircle);
    boolean isOnlyList = POSITION_LIST_PATTERN.matcher(unparsedText).results().count() == 1;
    unparsedText =
        POSITION_LIST_PATTERN
            .matcher(unparsedText)
            .replaceAll(each -> extractPolygons(each, isOnlyList));
  }

  /** Passes each phrase that matches a pattern to {@code addFigures}, and marks it as parsed. */
  private void extractFigures(Pattern pattern, Consumer<String> addFigures) {
    unparsedText =
        pattern
            .matcher(unparsedText)
            .replaceAll(match -> {
              addFigures.accept(match.group());
              return parsedPhraseMarkerFor(match.group());
            });
  }

  /**
   * Returns the text that replaces a parsed phrase, normally the marker {@code §}. If a bracketed
   * remark in the phrase mentions a border, a coast or an arc, the result includes the word {@code
   * ALONG}, so that {@link #uninterpretedPart} reports the description as not fully understood.
   */
  private static String parsedPhraseMarkerFor(String phrase) {
    return phrase.matches(".*\\([A-Z ]*\\b(ALONG|BORDER|BDRY|BOUNDARY|COAST|ARC|VIA)\\b.*")
        ? "§ ALONG §"
        : "§";
  }

  /**
   * Replaces an arc by a straight edge, and adds the arc's full circle as a separate figure. The
   * area then contains the arc, whether it runs clockwise or anticlockwise.
   */
  private String replaceArcByChord(MatchResult arc) {
    if (!arc.group().matches(".*(\\bARC|CLOCKWISE)\\b.*")) {
      return Matcher.quoteReplacement(arc.group());
    }
    Position centre = placeholderText.positionsIn(arc.group()).getFirst();
    List<Long> radiiMm = new ArrayList<>(placeholderText.lengthsMmIn(arc.group()));
    List<Position> points =
        placeholderText.positionsIn(unparsedText.substring(arc.start() - 1, arc.end() + 1));
    radiiMm.add(centre.distanceMm(points.getFirst()));
    radiiMm.add(centre.distanceMm(points.getLast()));
    if (tracesOutline) {
      int turn =
          arc.group().matches(".*(ANTI|COUNTER).*")
              ? -1
              : arc.group().matches(".*\\bCLOCKWISE.*") ? 1 : 0;
      arcs.add(new Arc(points.getFirst(), centre, points.getLast(), radiiMm, turn));
    } else {
      figures.add(new Figure(List.of(centre), Math.max(1, Collections.max(radiiMm))));
      enlargedToFullCircle = true;
    }
    return " - ";
  }

  private void addEllipse(String phrase) {
    figures.add(
        new Figure(
            placeholderText.positionsIn(phrase), Math.ceilDiv(longestLengthMmIn(phrase), 2)));
    enlargedToFullCircle = true;
  }

  private void addCircle(String phrase) {
    figures.add(new Figure(placeholderText.positionsIn(phrase), longestLengthMmIn(phrase)));
    enlargedToFullCircle |= phrase.contains("DEG");
  }

  /**
   * Adds a corridor. A stated width is applied in full to each side of the centre line, because
   * NOTAMs use "width" for both the total width and the half-width.
   */
  private void addCorridor(String phrase) {
    List<Position> points = placeholderText.positionsIn(phrase);
    figures.add(new Figure(points, longestLengthMmIn(phrase)));
    boolean isLine = phrase.matches(".*(SIDE|LINE|TRACK|ROUTE|RTE|WID).*");
    if (points.stream().distinct().count() > 2
        && (!isLine || (!tracesOutline && points.getFirst().equals(points.getLast())))) {
      figures.add(new Figure(points, 0));
    }
  }

  private long longestLengthMmIn(String phrase) {
    return Collections.max(placeholderText.lengthsMmIn(phrase));
  }

  /**
   * Adds the polygons that a list of positions describes. Each polygon must end by repeating its
   * first corner, unless the description has only one list and nothing suggests a further corner.
   *
   * @return the marker for a parsed phrase, or the list itself if it does not describe polygons
   */
  private String extractPolygons(MatchResult positionList, boolean isOnlyList) {
    List<Position> points = placeholderText.positionsIn(positionList.group());
    // A ring may repeat its first corner, and then still say TO POINT OF ORIGIN.
    if (points.getLast().equals(points.get(points.size() - 2))) {
      points = points.subList(0, points.size() - 1);
    }
    List<Figure> polygons = new ArrayList<>();
    for (int from = 0; from < points.size(); ) {
      int closingOffset = points.subList(from + 1, points.size()).indexOf(points.get(from));
      List<Position> corners =
          points.subList(from, closingOffset < 0 ? points.size() : from + closingOffset + 2);
      if (corners.stream().distinct().count() + arcs.size() < 3
          || (closingOffset < 0
              && !(from == 0 && isOnlyList && listsAllPolygonCorners(positionList)))) {
        return Matcher.quoteReplacement(positionList.group());
      }
      polygons.add(new Figure(corners, 0));
      from += corners.size();
    }
    figures.addAll(polygons);
    return parsedPhraseMarkerFor(positionList.group());
  }

  private boolean listsAllPolygonCorners(MatchResult positionList) {
    // If some positions are followed by a full stop, semicolon or bracket and others are not, the
    // list may describe several areas.
    long terminatorCount =
        positionList.group().chars().filter(c -> c == '.' || c == ';' || c == ')').count();
    return (terminatorCount == 0
            || terminatorCount == placeholderText.positionsIn(positionList.group()).size() - 1)
        && TEXT_AFTER_LAST_CORNER_PATTERN
            .matcher(unparsedText.substring(positionList.end()))
            .lookingAt()
        && !TEXT_BEFORE_ROUTE_OR_SITES_PATTERN
            .matcher(unparsedText.substring(0, positionList.start()))
            .find();
  }

  /** Returns whether an upper-case text contains a word such as RADIUS, WIDTH or BUFFER. */
  public static boolean mentionsSize(String text) {
    return AREA_SIZE_KEYWORD_PATTERN.matcher(text).find();
  }

  /** Returns the description with normalised spelling, and with an ellipsis for each height. */
  public String text() {
    return placeholderText.expandPlaceholders(placeholderText.text);
  }

  /** Returns the longest horizontal length in the description, or 0 if it contains none. */
  public long longestLengthMm() {
    return placeholderText.lengthsMmIn(placeholderText.text).stream()
        .mapToLong(mm -> mm)
        .max()
        .orElse(0);
  }

  /** Returns the circles, corridors and polygons that were recognised in the description. */
  public List<Figure> figures() {
    // A notice may repeat its area for each of its periods.
    return tracesOutline ? figures.stream().distinct().toList() : figures;
  }

  /** Returns the arcs that {@link #ofOutline} has found. The figures have straight edges there. */
  public List<Arc> arcs() {
    return arcs;
  }

  /**
   * Returns the text with {@code §} in place of each figure, and a caret in place of each height.
   */
  public String remainder() {
    return unparsedText;
  }

  /** Returns all positions in the description, including those that belong to no parsed shape. */
  public List<Position> positions() {
    return placeholderText.positionsIn(placeholderText.text);
  }

  /** Returns whether a sector, an ellipse or an arc was replaced by its full circle. */
  public boolean isEnlarged() {
    return enlargedToFullCircle;
  }

  /**
   * Returns an excerpt of the text that may describe part of the area but was not converted to a
   * circle, corridor or polygon. Returns empty if the text was fully understood.
   */
  public Optional<String> uninterpretedPart() {
    return findExcerpt(UNPARSED_GEOMETRY_HINT_PATTERN)
        .or(this::unreadablePart)
        .or(() ->
            countAreaDesignators() > figures.size()
                ? findExcerpt(AREA_DESIGNATOR_PATTERN)
                : Optional.empty());
  }

  private long countAreaDesignators() {
    return AREA_DESIGNATOR_PATTERN
        .matcher(unparsedText)
        .results()
        .map(each -> each.group(1))
        .distinct()
        .count();
  }

  /** Returns whether the text refers to a published area by name, such as LS-D12 or a CTR. */
  public boolean namesPublishedArea() {
    return countAreaDesignators() > 0 || namesControlledAirspace();
  }

  /** Returns whether the text names a control zone or a control area. */
  public boolean namesControlledAirspace() {
    return CONTROLLED_AIRSPACE_PATTERN.matcher(unparsedText).find();
  }

  /** Returns an excerpt in which the boundary follows a border, a coast or a similar feature. */
  public Optional<String> featureBoundaryPart() {
    return findExcerpt(BOUNDARY_ALONG_MAP_FEATURE_PATTERN);
  }

  /**
   * Returns an excerpt that contains a malformed position or size, if there is one. The extent of
   * the area cannot be estimated from such a text.
   */
  public Optional<String> unreadablePart() {
    return findExcerpt(MALFORMED_POSITION_OR_LENGTH_PATTERN)
        .or(() ->
            placeholderText.lengthsMmIn(unparsedText).isEmpty()
                ? findExcerpt(AREA_SIZE_KEYWORD_PATTERN)
                : Optional.empty());
  }

  /** Returns the first match of a pattern in the unparsed text, with some context for a warning. */
  private Optional<String> findExcerpt(Pattern pattern) {
    Matcher match = pattern.matcher(unparsedText);
    if (!match.find()) {
      return Optional.empty();
    }
    int from = unparsedText.lastIndexOf(' ', match.start() - EXCERPT_CHARS_BEFORE_MATCH) + 1;
    int to = Math.min(unparsedText.length(), match.end() + EXCERPT_CHARS_AFTER_MATCH);
    return Optional.of(
        placeholderText.expandPlaceholders(
            unparsedText.substring(Math.max(from, match.start() - EXCERPT_CHARS_AFTER_MATCH), to)));
  }

  /**
   * Returns a conservative estimate of how far the described area extends from {@code centre}. A
   * position that belongs to no {@link Figure} is treated as the centre of a circle with the
   * largest radius of any figure. Every length that belongs to no figure is added to the result.
   */
  public long reachMm(Position centre) {
    long largestRadiusMm = figures.stream().mapToLong(Figure::radiusMm).max().orElse(0);
    long reachMm = 0;
    for (Figure figure : figures) {
      for (Position point : figure.points()) {
        reachMm = Math.max(reachMm, centre.distanceMm(point) + figure.radiusMm());
      }
    }
    for (Position unusedPosition : placeholderText.positionsIn(unparsedText)) {
      reachMm = Math.max(reachMm, centre.distanceMm(unusedPosition) + largestRadiusMm);
    }
    return reachMm + placeholderText.lengthsMmIn(unparsedText).stream().mapToLong(mm -> mm).sum();
  }
}
