package hotline.formats;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Splits the text of one NOTAM into its fields Q) and A) to G). */
final class NotamFields {
  /** Matches the letter and bracket that begin a NOTAM field, such as {@code E)}. */
  static final Pattern MARKER_PATTERN = Pattern.compile("(?<![^\\s.])([QA-G])\\)");

  /** The key under which {@link #split} returns any text after field G). */
  static final String TRAILER_KEY = "trailer";

  private static final String LETTER_ORDER = "QABCDEFG";
  private static final Pattern WHITESPACE_PATTERN = Pattern.compile("[\\s\\h]+");
  private static final Pattern HEIGHT_START_PATTERN =
      Pattern.compile("\\s*(?:SFC|GND|UNL|A?MSL|FL? ?\\d|\\d[\\d, ]{0,7}(?:FT|M|F|AMSL|AGL))");

  /** Matches the end of a text that makes the next letter the name of something. */
  private static final Pattern NAMING_WORD_PATTERN =
      Pattern.compile("\\b(?:CLASS|CLASSE|CAT|CATEGORY|TWY|SECTOR|ITEM|ANNEX|APPENDIX)\\s$");

  private static final int NAMING_WORD_CHARS_MAX = 12;

  private NotamFields() {}

  /**
   * Returns the fields by their letters. A letter that is out of order is treated as text, because
   * E) often contains a list with A) and B).
   */
  static Map<String, String> split(String text) {
    List<MatchResult> all = MARKER_PATTERN.matcher(text).results().toList();
    Map<String, Integer> lastStartByLetter = new HashMap<>();
    all.forEach(marker -> lastStartByLetter.put(marker.group(1), marker.start()));
    List<MatchResult> markers = new ArrayList<>();
    int scanned = 0;
    int openBrackets = 0;
    for (MatchResult marker : all) {
      for (; scanned < marker.start(); scanned++) {
        char c = text.charAt(scanned);
        openBrackets = Math.max(0, openBrackets + (c == '(' ? 1 : c == ')' ? -1 : 0));
      }
      boolean recurs = lastStartByLetter.getOrDefault(marker.group(1), 0) > marker.start();
      if (markers.isEmpty()
          || (orderOf(marker) > orderOf(markers.getLast())
              && !isText(text, marker, openBrackets > 0, recurs))) {
        markers.add(marker);
        openBrackets = 0;
      }
    }
    Map<String, String> fields = new HashMap<>();
    for (int i = 0; i < markers.size(); i++) {
      int end = i + 1 < markers.size() ? markers.get(i + 1).start() : text.length();
      put(markers.get(i).group(1), text.substring(markers.get(i).end(), end).strip(), fields);
    }
    return fields;
  }

  private static int orderOf(MatchResult marker) {
    return LETTER_ORDER.indexOf(marker.group(1));
  }

  /** Returns whether a letter belongs to the text, as in "(CLASS G)" or in a list from A) to G). */
  private static boolean isText(
      String text, MatchResult marker, boolean isInBrackets, boolean recurs) {
    if (isInBrackets && recurs) {
      return true;
    }
    if (orderOf(marker) < LETTER_ORDER.indexOf('F')) {
      return false;
    }
    String before =
        text.substring(Math.max(0, marker.start() - NAMING_WORD_CHARS_MAX), marker.start());
    boolean startsHeight =
        HEIGHT_START_PATTERN.matcher(text).region(marker.end(), text.length()).lookingAt();
    return (isInBrackets && NAMING_WORD_PATTERN.matcher(before).find())
        || (!startsHeight && (isInBrackets || recurs));
  }

  private static void put(String letter, String value, Map<String, String> fields) {
    // Field G) may be followed by a closing bracket and by lines that the briefing service adds.
    String[] parts =
        letter.equals("G")
            ? value.split("\\.?[)\n]|\\.$|\\.? +(?=CREATED:|SOURCE:)", 2)
            : new String[] {value};
    fields.put(letter, WHITESPACE_PATTERN.matcher(parts[0]).replaceAll(" "));
    if (parts.length == 2) {
      fields.put(TRAILER_KEY, WHITESPACE_PATTERN.matcher(parts[1]).replaceAll(" ").strip());
    }
  }
}
