package hotline.formats.freetext;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Rewrites a whole FAA restriction or navigational warning in the wording of a NOTAM's field E).
 *
 * <p>{@link UnusedGeometry} reports every length and geographical word that no rule has used. This
 * class removes only those that are known not to enlarge the area, such as the ones in a heading.
 * It never removes a position, and whatever it does not recognise remains, and is refused later.
 */
final class NoticeWording {
  private static final Pattern LABELLED_POSITION =
      Pattern.compile("\\bLAT\\.? ?(\\d\\d[- °][\\d .,'\"-]{2,12}[NS])[-, ]{1,3}LONG?\\.? ?");

  private static final Pattern PART_START =
      Pattern.compile("(?<!END )\\bPART (\\d\\d?) OF (\\d\\d?)\\b");

  /** Matches what the FAA inserts between two parts, even in the middle of a list of corners. */
  private static final Pattern PART_SEAM =
      Pattern.compile(
          "(?:\\d{10}-\\w{4,13} )?END PART \\d+ OF \\d+ ?|(?:!?FDC \\d/\\d{4} [A-Z]{3} )?PART \\d+ OF \\d+ ?");

  private static final Pattern FAA_HEADING =
      PlaceholderText.compile(
          "(?:\\b[A-Z]{2}\\.\\. ?)?\\bAIRSPACE (?:#|(?!\\b(?:WI|WITHIN|ALONG)\\b)[\\w ,.'/()-]){1,80}?(?:\\.|, [A-Z]{2})\\. ?TEMPORARY(?: FLI?G?H?T)?(?: RESTRICTIONS?)?");

  private static final Pattern HARMLESS_PHRASE =
      PlaceholderText.compile(
          "\\b(?:COAST ?GUARD|COAST(?:AL)? (?:RADIO|(?:NAV\\w* )?WARNING)|BORDER (?:PATROL|PROTECTION))\\b"
              + "|\\bTHIS AREA ENCOMPASSES(?:[, ]|[RW]-?\\d+[A-Z]?|AND|PORTIONS OF){1,80}+(?=\\.)"
              + "|\\bTOWING [A-Z\\d ]{0,20}#(?= (?:LONG|CABLE|STREAMER|ARRAY|HAWSER))"
              + "|(?<=\\b(?:AN?|AND|BY|FOR|FROM) )#(?= (?:VESSEL|BOAT|BARGE|YACHT)\\b"
              + "(?![- ](?:FREE|SEPARATION|(?:\\w+ )?ZONE|"
              + StatedDistance.SPACING_WORD_REGEX
              + ")))"
              + "|\\bDEPTHS? (?:OF )?#|# DEEP\\b"
              + "|(?<=@) OR THE [A-Z /()]{3,50}\\d{3} DEGREE RADIAL AT #"
              + "|(?<=@) ?\\([A-Z]{2,3} ?\\d{6}(?:\\.\\d)?\\)");

  /** Matches the first word that can belong to the description of an area. */
  private static final Pattern END_OF_HEADING =
      PlaceholderText.compile(
          "@|#|\\b(?:WI|WITHIN|BTN|BETWEEN|ALONG|BOUND\\w*|(?<!NAV )AREAS?|ZONE|AIRSPACE|WATERS|FROM|FM|\\w*LIMIT\\w*|ENCLOS\\w*|JOIN\\w*|ALL|ENTIRE|WHOLE|PROHIBITED|CLOSED|CLSD)\\b");

  /** Matches the name of a region, if its sentence ends with it or goes on to an activity. */
  private static final Pattern REGION =
      Pattern.compile(
          "\\b(?:COAST|(?:NORTH|SOUTH|EAST|WEST|[NS][EW]) OF(?= (?!LINE|LAT|LON|PARALLEL|MERIDIAN)[A-Z]{4}))\\b"
              + "(?=[^.]*\\.|(?!.*\\b(?:AND|OR|PLUS|ALSO)\\b).*\\b(?:EXER|FIRING|GUNNERY|OPERATIONS))");

  private static final String BOUNDED_BY =
      "\\b(?:BOUND(?:ED)?|DELIMITED) BY(?: (?:THE|FLW|FOLLOWING|LINES?|JOINING|POINTS|POSITIONS|PSNS?|COORD\\w*)){0,5}+[: ]{0,3}+";
  private static final String LIST = "@(?:(?:[-,; ]|TO){0,6}+@)++";
  private static final String LABELLED_CORNER = "\\(?\\b([A-Z]|\\d\\d?)(?:[.:)][- ]{0,3}| - | )(@)";
  private static final Pattern CORNER = PlaceholderText.compile(LABELLED_CORNER);

  /** Matches corners that each have a label. A label with several positions names an area. */
  private static final Pattern LABELLED_CORNERS =
      PlaceholderText.compile("(?:[-,;.: ]{0,3}" + LABELLED_CORNER + "){3,}+");

  /** Matches the end of a text after which labelled positions are separate sites. */
  private static final Pattern SITES_INTRODUCTION =
      Pattern.compile(
          "\\b(?:IN|AT|ON|OF|AROUND|NEAR|VICINITY|SITES|LOCATIONS|POSITIONS?|PSNS?|ESTABLISHED)$");

  private static final Pattern BOUNDARY_INTRODUCTION =
      PlaceholderText.compile(BOUNDED_BY + "(?=@)");
  private static final Pattern LAST_CORNER_AFTER_AND =
      PlaceholderText.compile("(BOUNDED BY " + LIST + "),? AND (@)(?=\\.|$)");

  /** Matches a last position that lacks its full stop, before words that cannot be a corner. */
  private static final Pattern UNPUNCTUATED_END =
      PlaceholderText.compile(
          "(@)[,=]? (?=\\d\\. ?[A-Z]{3}|(?:FROM |FM )?(?:\\d{6} ?(?:Z|UTC)\\b|\\d{10})|# (?:WIDE )?BERTH"
              + "|(?:CANCEL|CNL|NNNN|IS|(?:WIDE )?BERTH|KEEP CLEAR|NAVIGATION|CAUTION|MARINERS|VESSELS|SHIPS|EFFECTIVE|DLY|DAILY|CREATED|VERTICAL)\\b)");

  private NoticeWording() {}

  /** Rewrites the positions of a text, and joins its parts if none is missing. */
  static String normaliseSpelling(String original) {
    String text = hasAllParts(original) ? PART_SEAM.matcher(original).replaceAll("") : original;
    return LABELLED_POSITION.matcher(text).replaceAll("$1 ");
  }

  private static boolean hasAllParts(String text) {
    List<MatchResult> parts = PART_START.matcher(text).results().toList();
    return !parts.isEmpty()
        && IntStream.range(0, parts.size())
            .allMatch(i -> parts.get(i).group().equals("PART " + (i + 1) + " OF " + parts.size()));
  }

  /** Rewrites the phrases of a text that has the placeholders of {@link PlaceholderText}. */
  static String normalisePhrases(String original) {
    String text = FAA_HEADING.matcher(original).replaceAll("").replaceAll(" +", " ");
    text = withoutRegions(HARMLESS_PHRASE.matcher(text).replaceAll(""));
    text = PlainWording.rewriteNotice(withoutLabels(text));
    text = BOUNDARY_INTRODUCTION.matcher(text).replaceAll("BOUNDED BY ");
    text = LAST_CORNER_AFTER_AND.matcher(text).replaceAll("$1, $2");
    // Once the circle is a marker, OUTSIDE would seem to refer to it.
    text = text.replace("DANGEROUS OUTSIDE WITHIN", "DANGEROUS OUTSIDE IN AREA WITHIN");
    return UNPUNCTUATED_END.matcher(text).replaceAll("$1. ");
  }

  private static String withoutRegions(String text) {
    Matcher end = END_OF_HEADING.matcher(text);
    return end.find()
        ? REGION.matcher(text.substring(0, end.start())).replaceAll("")
            + text.substring(end.start())
        : text;
  }

  /** Removes the labels of corners, unless a gap in them shows that a corner is missing. */
  private static String withoutLabels(String text) {
    return LABELLED_CORNERS
        .matcher(text)
        .replaceAll(list -> {
          List<MatchResult> corners = CORNER.matcher(list.group()).results().toList();
          boolean isComplete =
              IntStream.range(0, corners.size())
                  .allMatch(i ->
                      corners
                          .get(i)
                          .group(1)
                          .matches("0?" + (i + 1) + "|" + (char) Math.min('Z', 'A' + i)));
          boolean areSites =
              SITES_INTRODUCTION.matcher(text.substring(0, list.start())).find()
                  && !PositionList.followsBoundaryIntroduction(text, list.start());
          return isComplete && !areSites
              ? corners.stream()
                  .map(each -> each.group(2))
                  .collect(Collectors.joining(", ", ": ", ""))
              : list.group();
        });
  }
}
