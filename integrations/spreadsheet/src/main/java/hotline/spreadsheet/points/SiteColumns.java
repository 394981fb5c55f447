package hotline.spreadsheet.points;

import static hotline.airspace.table.TableSample.cell;

import hotline.text.Words;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a list that say which points are airfields, and give their elevations. An absent
 * column has the index -1.
 *
 * @param mark a column of yes and no
 * @param isBlankNo whether that column marks some rows, so that its empty cells mean no
 * @param style SeeYou's style
 * @param type a column of words, as OurAirports and Little Navmap have
 * @param unit the unit of an elevation that states none, or the empty string
 */
record SiteColumns(int mark, boolean isBlankNo, int style, int type, int elevation, String unit) {
  private static final String AIRFIELD_WORDS =
      "air ?(field|port|strip|base)|aerodrome|аэродром|аэропорт|havaalani|havalimani|مطار";

  private static final Pattern MARK_HEADING = Pattern.compile("(is )?(" + AIRFIELD_WORDS + ")");
  private static final Pattern STYLE_HEADING = Pattern.compile("style");
  private static final Pattern TYPE_HEADING = Pattern.compile("type|kind|тип|tur|tip|نوع");
  private static final String UNIT =
      "( (in|в))?( (" + Site.FEET + "|" + Site.METRES + "))?( a?msl)?";
  private static final Pattern ELEVATION_HEADING =
      Pattern.compile("(elev(ation)?|превышение|rakim|منسوب)" + UNIT);
  private static final Pattern ALTITUDE_HEADING =
      Pattern.compile("(alt(itude)?|высота|yukseklik|ارتفاع)" + UNIT);

  private static final Pattern YES = Pattern.compile("yes|y|true|x|1|да|evet|نعم");
  private static final Pattern NO = Pattern.compile("no|n|false|0|нет|hayir|لا");
  private static final Pattern AIRFIELD_TYPE =
      Pattern.compile(
          "((small|medium|large) )?("
              + AIRFIELD_WORDS
              + ")|strip|heli(port|pad)|seaplane base|seaport|balloonport");
  private static final Pattern OTHER_TYPE =
      Pattern.compile(
          "closed|(vor|ndb)( ?dme)?|vortac|dme|tacan|beacon|fix|vrp|mountain|peak|obstacle");

  /** SeeYou's airfields have a grass runway, a gliding site or a solid runway. */
  private static final List<String> AIRFIELD_STYLES = List.of("2", "4", "5");

  /** Finds the columns by their headings and the rows below those. */
  static SiteColumns of(List<String> headings, List<List<String>> below) {
    List<String> words = headings.stream().map(SiteColumns::wordsOf).toList();
    int mark = find(words, MARK_HEADING);
    int named = find(words, ELEVATION_HEADING);
    int elevation = named < 0 ? find(words, ALTITUDE_HEADING) : named;
    String unit =
        List.of(cell(words, elevation).split(" ", -1)).stream()
            .filter(it -> it.matches(Site.FEET + "|" + Site.METRES))
            .findFirst()
            // Little Navmap, which has this column, gives feet.
            .orElse(words.contains("magnetic declination") ? "ft" : "");
    boolean isSeeYou =
        below.stream()
            .flatMap(List::stream)
            .anyMatch(HeaderlessFormat.SEEYOU_LATITUDE.asMatchPredicate());
    return new SiteColumns(
        mark,
        below.stream().anyMatch(row -> YES.matcher(Words.fold(cell(row, mark))).matches()),
        isSeeYou ? find(words, STYLE_HEADING) : -1,
        find(words, TYPE_HEADING),
        elevation,
        unit);
  }

  private static String wordsOf(String text) {
    return Words.fold(text).replaceAll("\\P{L}+", " ").strip().replaceFirst("^ال", "");
  }

  private static int find(List<String> headings, Pattern wanted) {
    return IntStream.range(0, headings.size())
        .filter(it -> wanted.matcher(headings.get(it)).matches())
        .findFirst()
        .orElse(-1);
  }

  Site read(List<String> cells) {
    return new Site(isAirfield(cells), Site.elevationFtOf(cell(cells, elevation), unit));
  }

  private @Nullable Boolean isAirfield(List<String> cells) {
    String marked = Words.fold(cell(cells, mark));
    if (YES.matcher(marked).matches()) {
      return true;
    }
    if (NO.matcher(marked).matches() || (marked.isEmpty() && isBlankNo)) {
      return false;
    }
    if (style >= 0 && cell(cells, style).matches("\\d\\d?")) {
      return AIRFIELD_STYLES.contains(cell(cells, style));
    }
    String kind = type < 0 ? "" : wordsOf(cell(cells, type));
    if (AIRFIELD_TYPE.matcher(kind).matches()) {
      return true;
    }
    return OTHER_TYPE.matcher(kind).matches() ? Boolean.FALSE : null;
  }
}
