package hotline.airspace.table;

import hotline.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a heading says about a position, in English, Russian, Turkish or Arabic. */
final class CoordinateHeading {
  /** The meanings of folded words. */
  enum Meaning {
    LATITUDE("lat|latitude|широта|enlemi?|عرض"),
    LONGITUDE("lon|lng|long|longitude|долгота|boylami?|طول"),
    POSITION(
        "pos|position|coord(inate)?s?|location|wkt|координаты|konum|koordinat(lar)?|موقع|احداثيات"),
    GRID("mgrs|utm|grid"),
    DEGREES("deg(ree)?s?|d{1,9}|°|dec|decimal|град(ус\\p{L}*)?|derece|درجه|درجات"),
    MINUTES("min(ute)?s?|m{1,6}|'|мин(ут\\p{L}*)?|dk|dakika|دقيقه|دقايق"),
    SECONDS("sec(ond)?s?|s{1,4}|\"|''|сек(унд\\p{L}*)?|sn|saniye|ثانيه|ثواني?"),
    /** A notation with degrees and minutes in one cell. */
    SEXAGESIMAL("d{1,3}m{1,6}s{0,4}"),
    HEMISPHERE("hem|hemis?|hemisphere|ns|ew|полушарие|yarimkure|كره"),
    /** A word that may announce a hemisphere, but also other things. */
    DIRECTION("dir|direction|ref|indicator|sign|side|cardinal|направление|yon|اتجاه"),
    /** A unit or a datum in which the numbers would be misread. */
    FOREIGN("rad|radians?|ed|nad|osgb|sk|ск|pulkovo|пулково|err|error|accuracy|delta"),
    FILLER("gps|wgs|in|of|is|and|neg(ative)?|positive|minus|[xyшд]|خط|دايره|نصف");

    private final Pattern spellings;

    Meaning(String spellings) {
      this.spellings = Pattern.compile(spellings);
    }
  }

  private static final int LENGTH_MAX = 80;

  /** Matches one or two known heading words, so that other words need not be split. */
  private static final Pattern KNOWN_WORD =
      Pattern.compile(
          Stream.of(Meaning.values())
              .map(it -> it.spellings.pattern())
              .collect(Collectors.joining("|", "(?:", "){1,2}")));

  private static final Pattern VERSION_5_SIGN_REMARK =
      Pattern.compile("(?<!\\p{L})-|-(?![\\p{L}\\d])|neg|minus|отриц");

  private final String folded;
  private final List<String> words;
  private final List<Meaning> meanings = new ArrayList<>();
  private final List<String> unknownWords = new ArrayList<>();

  CoordinateHeading(String text) {
    String plain = text.length() > LENGTH_MAX ? "text" : text;
    folded = Words.fold(plain);
    words = Words.split(plain);
    for (String word : words) {
      List<Meaning> found = meaningsOf(word);
      meanings.addAll(found);
      if (found.isEmpty() && Stream.of(Axis.values()).allMatch(axis -> axis.signOf(word) == 0)) {
        unknownWords.add(word);
      }
    }
  }

  /** Returns the meanings of a word, which may be a compound such as "gpslat" or "latdeg". */
  private static List<Meaning> meaningsOf(String word) {
    if (!KNOWN_WORD.matcher(word).matches()) {
      return List.of();
    }
    Optional<Meaning> whole = meaningOf(word);
    if (whole.isPresent()) {
      return List.of(whole.get());
    }
    for (int at = 2; at < word.length(); at++) {
      Optional<Meaning> first = meaningOf(word.substring(0, at));
      Optional<Meaning> second = first.isEmpty() ? first : meaningOf(word.substring(at));
      if (first.isPresent() && second.isPresent()) {
        return List.of(first.get(), second.get());
      }
    }
    return List.of();
  }

  private static Optional<Meaning> meaningOf(String word) {
    return Stream.of(Meaning.values())
        .filter(it -> it.spellings.matcher(word).matches())
        .findFirst();
  }

  boolean has(Meaning meaning) {
    return meanings.contains(meaning);
  }

  /** Returns whether the heading names this axis, and not the other. */
  boolean names(Axis axis) {
    return has(Meaning.valueOf(axis.name())) && !has(Meaning.valueOf(axis.other().name()));
  }

  private boolean namesAnAxis() {
    return has(Meaning.LATITUDE) || has(Meaning.LONGITUDE);
  }

  boolean isEmpty() {
    return words.isEmpty();
  }

  /** Returns whether the heading has words, and all of them concern positions. */
  boolean isUnderstood() {
    return !isEmpty() && unknownWords.isEmpty();
  }

  List<String> unknownWords() {
    return unknownWords;
  }

  /**
   * Returns whether the column holds whole positions, as one with the heading "MGRS" does. One
   * whose heading may put the longitude first does not count.
   */
  boolean namesPosition() {
    int latitude = meanings.indexOf(Meaning.LATITUDE);
    return isUnderstood()
        && !has(Meaning.FOREIGN)
        && !words.contains("x")
        && (namesAnAxis()
            ? latitude >= 0 && latitude < meanings.indexOf(Meaning.LONGITUDE)
            : has(Meaning.POSITION) || has(Meaning.GRID));
  }

  /** Returns whether the heading names minutes or seconds without the degrees. */
  boolean namesFraction() {
    return (has(Meaning.MINUTES) || has(Meaning.SECONDS))
        && !has(Meaning.DEGREES)
        && !has(Meaning.SEXAGESIMAL)
        && !namesHemispheres(Axis.LATITUDE)
        && (namesAnAxis() || isUnderstood());
  }

  /** Returns whether the column can hold the degrees. In "Lat (S)", the letter means south. */
  boolean namesDegrees(Axis axis) {
    return names(axis)
        && !has(Meaning.FOREIGN)
        && !has(Meaning.DIRECTION)
        && (!namesFraction() || (hasSign(axis, -1) && !has(Meaning.MINUTES)));
  }

  /** Returns whether a decimal number under this heading may have minutes after its point. */
  boolean announcesMinutes() {
    return has(Meaning.MINUTES) || has(Meaning.SEXAGESIMAL);
  }

  /** Returns whether the heading belongs to the hemispheres of one axis, as "N/S" does. */
  boolean namesHemispheres(Axis axis) {
    boolean hasBoth =
        words.contains(axis == Axis.LATITUDE ? "ns" : "ew")
            || words.contains(axis == Axis.LATITUDE ? "northsouth" : "eastwest")
            || (hasSign(axis, 1) && hasSign(axis, -1));
    return names(axis)
        ? hasBoth || has(Meaning.HEMISPHERE) || has(Meaning.DIRECTION)
        : hasBoth && !namesAnAxis();
  }

  private boolean hasSign(Axis axis, int sign) {
    return words.stream().anyMatch(word -> axis.signOf(word) == sign);
  }

  /** Returns whether a number has the digits of a format in the heading, such as DDMMSS. */
  boolean describesDigitsOf(String number) {
    return words.stream()
        .filter(word -> word.matches("d{2,3}mm(ss)?"))
        .anyMatch(word -> number.matches("\\d{" + word.length() + "}(\\.\\d+)?"));
  }

  /** Returns the sign as in {@link TableSample#asInVersion5}. The result must never change. */
  HeadingSign signInVersion5(Axis axis) {
    boolean isLabel =
        (words.contains("g") || words.contains("b"))
            && !folded.matches(".*(enlem|boylam).*\\(°?[gb]\\).*");
    boolean isNegative =
        hasSign(axis, -1)
            && !hasSign(axis, 1)
            && !isLabel
            && !(has(Meaning.MINUTES) && words.contains("s"))
            && !VERSION_5_SIGN_REMARK.matcher(folded).find();
    return HeadingSign.REVERSAL.matcher(folded).find()
        ? HeadingSign.REVERSED
        : isNegative ? HeadingSign.NEGATIVE : HeadingSign.USUAL;
  }
}
