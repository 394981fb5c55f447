package hotline.formats.freetext;

import hotline.airspace.Position;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The area that a free text describes, such as field E) of a NOTAM.
 *
 * <p>Each recognised phrase is converted to circles, corridors or polygons (see {@link Figure}),
 * and is replaced in the text by {@code §}. The figures describe the whole area only if the
 * remaining text contains no position, length or geometric term. Sectors, ellipses and arcs are
 * replaced by the full circles that enclose them. The patterns use the notation of {@link
 * MaskedText}.
 */
public final class DescribedArea {
  /**
   * One part of the area. If the radius is 0, the points are the corners of a polygon. Otherwise,
   * the figure covers everything within that radius of a single point or a polyline.
   */
  public record Figure(List<Position> points, long radiusMm) {}

  private static final String PUNCTUATION = "[-:=,() ]{0,4}+";
  private static final String LINK_WORDS =
      PUNCTUATION
          + "(?:(?:OF|ON|AT|A|THE|FROM|FM|AROUND|CENT(?:RE|ER)(?:E?D)?|PSN|POSITION|POINT|COORDS?"
          + "|WITH|IN|WI|WITHIN|FLW|CIRCLE|SECTOR|BTN|AZM|AZMAG|\\d{3}-\\d{3} ?DEG|DANS|UN|SUR)\\b"
          + PUNCTUATION
          + "){0,8}+";
  private static final String RADIUS_WORD = "\\b(?:RADIUS|RAD|RAYON|RADIO)\\b";
  private static final String RADIUS =
      "(?:# ?(?:OF )?RW(?:[:= ]{1,3}(?:OF )?#)?|RW[:= ]{0,3}(?:OF |DE )?#)"
          .replace("RW", RADIUS_WORD);

  /** Matches an optional remark in brackets, such as a place name. */
  private static final String BRACKETED_REMARK = "(?: ?\\([A-Z\\d .,'/-]{1,60}\\))?+";

  private static final String SEPARATOR =
      BRACKETED_REMARK + "(?:[-,;./() ]|\\b(?:TO|THEN)\\b|\\b\\d\\d?[.)]){0,12}+";
  private static final String POSITION_CHAIN = "@(?:" + SEPARATOR + "@)++";
  private static final String ARC_WORDS =
      "(?:(?:THEN|THENCE|BY|ALONG|FOLLOWING|AN?|THE|ARC|OF|CIRCLE|RADIUS|WITH|UP|TO|ON|AT|ANTI"
          + "|BTN|COUNTER|\\w{0,7}CLOCKWISE|FROM THIS POINT)\\b|[-,:() ]|#){0,40}+";
  private static final Pattern ARC_PATTERN =
      MaskedText.compile(
          "(?<=@)" + ARC_WORDS + "CENT(?:RE|ER)(?:E?D)?" + LINK_WORDS + "@" + ARC_WORDS + "(?=@)");
  private static final Pattern ELLIPSE_PATTERN =
      MaskedText.compile(
          "\\bELLIPSE" + LINK_WORDS + "@" + LINK_WORDS + "AXES(?: DIMENSIONS)? # ?X ?#");
  private static final String EITHER_SIDE = "# (?:ON |TO )?(?:EITHER|EACH|BOTH) SIDES?";
  private static final String WIDTH = "(?:(?:WIDTH|WID)[: ]{1,3}(?:OF )?#|# WIDE)";
  private static final Pattern CORRIDOR_PATTERN =
      MaskedText.compile(
          "(?:"
              + EITHER_SIDE
              + "|"
              + WIDTH
              + "|"
              + RADIUS
              + "|\\bWI(?:THIN)? #(?= OF))"
              + "(?:(?:OF|A|THE|STRAIGHT|CENTRE|CENTER|\\w{0,6}LINE|TRACK|ROUTE|RTE|JOINING|POINTS"
              + "|FLW|FM|FROM|PSN|COORDS?)\\b|[:, ]){0,24}+"
              + POSITION_CHAIN
              + "|"
              + POSITION_CHAIN
              + "[,. ]{0,3}(?:"
              + EITHER_SIDE
              + "(?! OF)|"
              + WIDTH
              + ")");
  private static final Pattern RADIUS_FIRST_PATTERN =
      MaskedText.compile(
          "(?:"
              + RADIUS
              + "|\\b(?:WI|WITHIN|BTN # AND) #(?= (?:OF|FM|FROM|AROUND)))"
              + LINK_WORDS
              + "@");
  private static final Pattern CENTRE_FIRST_PATTERN =
      MaskedText.compile("(?<!@[-, ]{0,3})@" + BRACKETED_REMARK + LINK_WORDS + RADIUS);
  private static final Pattern CHAIN_PATTERN = MaskedText.compile(POSITION_CHAIN);

  /** Matches a remark that locates the area relative to a named place: (3NM N OF BERN). */
  private static final Pattern RELATIVE_LOCATION_PATTERN =
      MaskedText.compile(
          "\\((?:[A-Z]+, )?# (?:[NSEW]{1,3}|NORTH|SOUTH|EAST|WEST)(?: OF)?"
              + " (?:[A-Z][A-Z ,'-]{1,40}|[A-Z\\d]{3,4})\\)");

  /** Matches the text after a list of positions if it indicates that no further corner follows. */
  private static final Pattern OUTLINE_END_PATTERN =
      Pattern.compile(
          BRACKETED_REMARK
              + "(?:[-, ]*+(?:BACK )?TO (?:THE )?(?:POINT OF|START|BEGINNING|ORIGIN)"
              + "| ?(?:\\.(?! ?THEN)|\\)?$|\\^|(?:SFC|GND)\\b))");

  /**
   * Matches the text before a list of positions if it indicates that the list is not a complete
   * outline, but the continuation of one, a route or a set of separate sites.
   */
  private static final Pattern NON_OUTLINE_PREFIX_PATTERN =
      Pattern.compile(
          "(?:- ?|\\b(?:TO|THEN) |\\b(?:ROUTE|RTE|TRACK|CORRIDOR|LINE)\\b[^.]*"
              + "|(?<!AREA |AS |BOUNDED )\\b(?:AT|FM|FROM|VIA|SITES|LOCATIONS|ROUTING|PATH)"
              + "(?: (?:THE|FLW|FOLLOWING|PSNS?|POSITIONS?|POINTS|COORDS?)){0,4}[: ]*)$");

  /** Matches fragments that resemble a position or a length, but could not be parsed as one. */
  private static final Pattern UNREADABLE_PATTERN =
      MaskedText.compile(
          // The first clause exempts the designators of areas, such as D098E.
          "(?!(?<=[DRP])\\d{3}[NSEW]\\b)\\d{3}[.,\\d]{0,9} ?[NSEW](?![A-Z])|\\b[NSEW]\\d{4,}+(?!/)|\\d ?° ?\\d|\\d[NS] ?\\d{4}"
              + "|\\d\\.\\d+ ?[NS][ ,/]{0,2}\\d{1,3}\\.\\d"
              + "|§[-,/ ]{0,3}[\\dO]{5}|[\\dO]{5}[A-Z]?[-,/ ]{0,3}§|\\b\\d{6} \\d{7}\\b"
              + "|\\b\\d\\d\\.\\d{3,}[ ,;/]{1,3}-?\\d{1,3}\\.\\d{3}|\\b\\d\\d[C-X] ?[A-Z]{2} ?\\d{4}"
              + "|(?<![A-Z])(?:NM|KM|MILES?|SM|MN|YARDS?)\\b|\\d[OIL] ?(?:NM|KM|M)\\b|\\d\\.? \\d?#");

  private static final Pattern SIZE_WORD_PATTERN =
      Pattern.compile(
          "\\b(?:RADIUS|RAYON|DIAMETER|ARC|\\w*CLOCKWISE|ELLIPSE|SIDES?|BUFFER|WID|WIDE|WIDTH)\\b");
  private static final String NAMED_AREA = "(?:CTR|TMA|ATZ|[A-Z-]{1,5}\\d{1,4}[A-Z]?)\\b";

  /** Matches leftover text that suggests that the recognised figures are not the whole area. */
  private static final Pattern LEFTOVER_GEOMETRY_PATTERN =
      MaskedText.compile(
          "@|#|"
              + SIZE_WORD_PATTERN.pattern()
              + "|\\b(?:ALONG|BORDER|BDRY|BOUNDARY|COAST\\w*|FRONTI\\w*|PART \\d+ OF|EXTEND\\w*)\\b"
              + "|\\b(?:NORTH|SOUTH|EAST|WEST|[NS]?[EW]|[NS]) OF\\b"
              + "|\\b(?:EXC|EXCEPT|EXCL|EXCLUDING|OUTSIDE|BEYOND(?! VISUAL))\\b[^.§]{0,80}§"
              + "|§[,. ]{0,3}(?:AND|PLUS|OR)\\b(?! (?:WILL|IS|ARE|UP TO)\\b|[^.]{0,60}§)"
              + "|\\b(?:DRIFT\\w*|MOVING|SURROUNDING|ADJACENT|(?:ADDITIONAL|ADDN) (?:AREA|AIRSPACE))"
              + "|\\bTRANSIT\\w* (?:TO|FM|FROM|BTN|FLT|FLIGHT|ROUTE|RTE|CORRIDOR)"
              + "|\\b(?:ENTIRE|WHOLE|THROUGHOUT)\\b[^.]{0,30}\\b(?:FIR|UIR|TERRITORY|CTR|TMA)\\b"
              // Russian positions and lengths are recognised, but the words between them are not.
              + "|\\p{IsCyrillic}{3}"
              + "|\\bNAMED,? (?:AND|PLUS|AS WELL AS) (?:(?:WI|WITHIN|IN|AN?|THE|AREA|BOUNDED|BY)[: ]{1,2}){0,6}§"
                  .replace("NAMED", NAMED_AREA)
              + "|§.{0,200}\\b(?:ALSO|ADDITIONALLY|AS WELL AS|INCL|INCLUDING) (?:\\w+ ){0,3}"
              + NAMED_AREA);

  /** Matches the designator of a published area, such as LS-D12, but not a NOTAM's number. */
  private static final Pattern DESIGNATOR_PATTERN =
      Pattern.compile(
          "\\b(?:[A-Z]{2}-?)?((?:[DRP]|TRA|TSA|CBA)[- ]?\\d{1,4}[A-Z]?)\\b(?![/.,]\\d)");

  private static final Pattern CONTROLLED_AIRSPACE_PATTERN =
      Pattern.compile("\\b(?:CTR|TMA|CTA)\\b");

  /** Matches a boundary that follows a border, coast, river or road, and so has no coordinates. */
  private static final Pattern FEATURE_BOUNDARY_PATTERN =
      MaskedText.compile(
          "\\bALONG\\b|\\b(?:BORDER|BDRY|BOUNDARY|FRONTI\\w*|COASTLINE|SHORELINE)\\b"
              + "(?! (?:FORCE|GUARD|POLICE|PATROL))"
              + "|@[^.(]{0,40}\\b(?:RIVER|COAST|SHORE|ROAD|HIGHWAY|MOTORWAY|RAILWAY)\\b");

  /**
   * Matches a phrase such as {@code WITHIN THE BOUNDARY OF} before a position. There it introduces
   * a list of corners, and does not refer to a national border.
   */
  private static final Pattern OUTLINE_HEADING_PATTERN =
      MaskedText.compile("\\b(?:WI|WITHIN) (?:THE )?(?:BOUNDARY|BDRY)(?: OF)?(?=[: ]{1,2}@)");

  private static final int QUOTED_CHARS_BEFORE = 12;
  private static final int QUOTED_CHARS_AFTER = 30;

  private final MaskedText masked;
  private final List<Figure> figures = new ArrayList<>();
  private String remainder;
  private boolean enlarged;

  /** Parses the area in a text, which must be in upper case with single spaces between words. */
  public static DescribedArea of(String text) {
    MaskedText masked = new MaskedText(text);
    DescribedArea area = new DescribedArea(masked, RADIUS_FIRST_PATTERN, CENTRE_FIRST_PATTERN);
    if (area.uninterpretedPart().isEmpty()) {
      return area;
    }
    DescribedArea other = new DescribedArea(masked, CENTRE_FIRST_PATTERN, RADIUS_FIRST_PATTERN);
    return other.uninterpretedPart().isEmpty() ? other : area;
  }

  private DescribedArea(MaskedText masked, Pattern firstCircle, Pattern secondCircle) {
    this.masked = masked;
    remainder = RELATIVE_LOCATION_PATTERN.matcher(masked.text).replaceAll("");
    remainder = OUTLINE_HEADING_PATTERN.matcher(remainder).replaceAll("WI");
    remainder = ARC_PATTERN.matcher(remainder).replaceAll(this::replaceArcByChord);
    consume(ELLIPSE_PATTERN, this::addEllipse);
    consume(CORRIDOR_PATTERN, this::addCorridor);
    consume(firstCircle, this::addCircle);
    consume(secondCircle, this::addCircle);
    boolean isOnlyChain = CHAIN_PATTERN.matcher(remainder).results().count() == 1;
    remainder = CHAIN_PATTERN.matcher(remainder).replaceAll(each -> addPolygons(each, isOnlyChain));
  }

  private void consume(Pattern pattern, Consumer<String> addFigures) {
    remainder =
        pattern
            .matcher(remainder)
            .replaceAll(match -> {
              addFigures.accept(match.group());
              return replacementOf(match.group());
            });
  }

  /**
   * Returns the marker that replaces a recognised phrase. If a remark in the phrase mentions a
   * border, a coast or an arc, the marker contains {@code ALONG}, so that the text still counts as
   * not fully understood.
   */
  private static String replacementOf(String phrase) {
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
    Position centre = masked.positionsIn(arc.group()).getFirst();
    List<Long> radiiMm = new ArrayList<>(masked.lengthsMmIn(arc.group()));
    masked
        .positionsIn(remainder.substring(arc.start() - 1, arc.end() + 1))
        .forEach(end -> radiiMm.add(centre.distanceMm(end)));
    figures.add(new Figure(List.of(centre), Math.max(1, Collections.max(radiiMm))));
    enlarged = true;
    return " - ";
  }

  private void addEllipse(String phrase) {
    figures.add(new Figure(masked.positionsIn(phrase), Math.ceilDiv(longestMm(phrase), 2)));
    enlarged = true;
  }

  private void addCircle(String phrase) {
    figures.add(new Figure(masked.positionsIn(phrase), longestMm(phrase)));
    enlarged |= phrase.contains("DEG");
  }

  /**
   * Adds a corridor. A stated width is applied in full to each side of the centre line, because
   * NOTAMs use "width" for both the total width and the half-width.
   */
  private void addCorridor(String phrase) {
    List<Position> points = masked.positionsIn(phrase);
    figures.add(new Figure(points, longestMm(phrase)));
    boolean isLine = phrase.matches(".*(SIDE|LINE|TRACK|ROUTE|RTE|WID).*");
    if (points.stream().distinct().count() > 2
        && (!isLine || points.getFirst().equals(points.getLast()))) {
      figures.add(new Figure(points, 0));
    }
  }

  private long longestMm(String phrase) {
    return Collections.max(masked.lengthsMmIn(phrase));
  }

  /**
   * Adds the polygons that a list of positions describes, and returns the list's replacement text.
   * Each polygon must end at its first corner, unless the text has only one such list and nothing
   * suggests a further corner.
   */
  private String addPolygons(MatchResult chain, boolean isOnlyChain) {
    List<Position> points = masked.positionsIn(chain.group());
    List<Figure> polygons = new ArrayList<>();
    for (int from = 0; from < points.size(); ) {
      int repeat = points.subList(from + 1, points.size()).indexOf(points.get(from));
      List<Position> corners = points.subList(from, repeat < 0 ? points.size() : from + repeat + 2);
      if (corners.stream().distinct().count() < 3
          || (repeat < 0 && !(from == 0 && isOnlyChain && isCompleteOutline(chain)))) {
        return Matcher.quoteReplacement(chain.group());
      }
      polygons.add(new Figure(corners, 0));
      from += corners.size();
    }
    figures.addAll(polygons);
    return replacementOf(chain.group());
  }

  private boolean isCompleteOutline(MatchResult chain) {
    // If only some positions are followed by a full stop, the list may describe several areas.
    long stops = chain.group().chars().filter(c -> c == '.' || c == ';' || c == ')').count();
    return (stops == 0 || stops == masked.positionsIn(chain.group()).size() - 1)
        && OUTLINE_END_PATTERN.matcher(remainder.substring(chain.end())).lookingAt()
        && !NON_OUTLINE_PREFIX_PATTERN.matcher(remainder.substring(0, chain.start())).find();
  }

  /** Returns whether an upper-case text contains a word such as RADIUS, WIDTH or BUFFER. */
  public static boolean mentionsSize(String text) {
    return SIZE_WORD_PATTERN.matcher(text).find();
  }

  public String text() {
    return masked.restore(masked.text);
  }

  public long longestLengthMm() {
    return masked.lengthsMmIn(masked.text).stream().mapToLong(mm -> mm).max().orElse(0);
  }

  public List<Figure> figures() {
    return figures;
  }

  /** Returns all positions in the text, whether or not they belong to a figure. */
  public List<Position> positions() {
    return masked.positionsIn(masked.text);
  }

  /** Returns whether a sector, an ellipse or an arc was replaced by its full circle. */
  public boolean isEnlarged() {
    return enlarged;
  }

  /**
   * Returns an excerpt of the text that may describe part of the area but was not converted to a
   * figure, or empty if the text was fully understood.
   */
  public Optional<String> uninterpretedPart() {
    return findExcerpt(LEFTOVER_GEOMETRY_PATTERN)
        .or(this::unreadablePart)
        .or(() ->
            countDesignators() > figures.size()
                ? findExcerpt(DESIGNATOR_PATTERN)
                : Optional.empty());
  }

  private long countDesignators() {
    return DESIGNATOR_PATTERN
        .matcher(remainder)
        .results()
        .map(each -> each.group(1))
        .distinct()
        .count();
  }

  /** Returns whether the text refers to a published area by name, such as LS-D12 or a CTR. */
  public boolean namesPublishedArea() {
    return countDesignators() > 0 || namesControlledAirspace();
  }

  /** Returns whether the text names a control zone or a control area. */
  public boolean namesControlledAirspace() {
    return CONTROLLED_AIRSPACE_PATTERN.matcher(remainder).find();
  }

  /** Returns an excerpt in which the boundary follows a border, a coast or a similar feature. */
  public Optional<String> featureBoundaryPart() {
    return findExcerpt(FEATURE_BOUNDARY_PATTERN);
  }

  /**
   * Returns an excerpt that contains a malformed position or size, if there is one. The extent of
   * the area cannot be estimated from such a text.
   */
  public Optional<String> unreadablePart() {
    return findExcerpt(UNREADABLE_PATTERN)
        .or(() ->
            masked.lengthsMmIn(remainder).isEmpty()
                ? findExcerpt(SIZE_WORD_PATTERN)
                : Optional.empty());
  }

  private Optional<String> findExcerpt(Pattern pattern) {
    Matcher part = pattern.matcher(remainder);
    if (!part.find()) {
      return Optional.empty();
    }
    int from = remainder.lastIndexOf(' ', part.start() - QUOTED_CHARS_BEFORE) + 1;
    int to = Math.min(remainder.length(), part.end() + QUOTED_CHARS_AFTER);
    return Optional.of(
        masked.restore(remainder.substring(Math.max(from, part.start() - QUOTED_CHARS_AFTER), to)));
  }

  /**
   * Returns a conservative estimate of how far the described area extends from {@code centre}. A
   * position that belongs to no figure is treated as the centre of a circle with the largest radius
   * of any figure. Every length that belongs to no figure is added to the result.
   */
  public long reachMm(Position centre) {
    long largestRadiusMm = figures.stream().mapToLong(Figure::radiusMm).max().orElse(0);
    long reachMm = 0;
    for (Figure figure : figures) {
      for (Position point : figure.points()) {
        reachMm = Math.max(reachMm, centre.distanceMm(point) + figure.radiusMm());
      }
    }
    for (Position stray : masked.positionsIn(remainder)) {
      reachMm = Math.max(reachMm, centre.distanceMm(stray) + largestRadiusMm);
    }
    return reachMm + masked.lengthsMmIn(remainder).stream().mapToLong(mm -> mm).sum();
  }
}
