package hotline.formats.freetext;

import hotline.airspace.Circle;
import hotline.airspace.typed.TypedNumber;
import hotline.formats.regex.RegexTemplate;
import hotline.text.Sentence;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A number with a unit of length in free text. Notices use more units than a form accepts, and
 * their authors cannot be asked what they meant, so {@link #ambiguity} reports a second reading.
 *
 * @param number the digits and separators, as they were written
 */
record StatedDistance(String text, String number, StatedDistance.Unit unit, NoticeKind kind) {
  /** A unit of length. A mile is nautical, and thus larger, unless the text says otherwise. */
  enum Unit {
    NAUTICAL_MILE("NM|(?:NAUT(?:ICAL|\\.)?[- ]|SEA |N\\.? ?)?MILES?|MI(?![-.]?\\d)|MLS", 1_852_000),
    STATUTE_MILE("STATUTE[- ]MILES?|SM", 1_611_240),
    KILOMETRE("(?:KM|KILOMET(?:RE|ER)S?)(?!/H)", 1_000_000),
    CABLE(
        "CABLES|CBLS?|CABLE(?![- ]?(?:OP|LAY|SHIP|VESSEL|BARGE|REPAIR|WORK|SURVEY|ROUTE|MAINT"
            + "|INS|BURI|RECOVER|CAR))",
        185_200),
    METRE("MET(?:RE|ER)S?", 1_000),
    BARE_M("M(?!/[A-Z])", 1_000),
    YARD("YARDS?|YR?DS?", 914.4),
    FOOT("FT", 304.8);

    private final Pattern spellings;
    private final double mm;

    Unit(String spellings, double mm) {
      this.spellings = Pattern.compile(spellings);
      this.mm = mm;
    }
  }

  static final String UNIT_REGEX =
      Stream.of(Unit.values())
          .map(unit -> unit.spellings.pattern())
          .collect(Collectors.joining("|"));

  private static final List<String> NUMBER_WORDS =
      List.of(
          ("ONE TWO THREE FOUR FIVE SIX SEVEN EIGHT NINE TEN ELEVEN TWELVE THIRTEEN FOURTEEN"
                  + " FIFTEEN SIXTEEN SEVENTEEN EIGHTEEN NINETEEN TWENTY THIRTY FORTY FIFTY SIXTY"
                  + " SEVENTY EIGHTY NINETY")
              .split(" ", -1));

  /** Matches a word that is a number, or a part of one. */
  static final String NUMBER_WORD_REGEX =
      String.join("|", NUMBER_WORDS)
          + "|ZERO|(?:HUNDRED|THOUSAND|DOZEN|QUARTER|TENTH)S?|HALF|COUPLE|FEW|SEVERAL";

  /** Matches a whole number in words before a unit, so that its last word is never read alone. */
  private static final Pattern NUMBER_IN_WORDS =
      RegexTemplate.compile(
          "\\b(?:\\d{1,6} (?:POINT|DECIMAL) |(?:POINT|DECIMAL) )?{word}"
              + "(?:[- ]{1,3}(?:{word}|AND|A|POINT|DECIMAL)\\b){0,12}(?=[- ](?:{unit}|FEET|FOOT)\\b)",
          Map.of("word", NUMBER_WORD_REGEX, "unit", UNIT_REGEX));

  /**
   * Matches the number of cables that a ship handles, or that begins a statement about cables in
   * the water. It is no distance.
   */
  private static final Pattern CABLE_COUNT =
      RegexTemplate.compile(
          "(\\b(?:(?:TOW|LAY|REPAIR|INSTALL|RECOVER)\\w*(?: OF| ON| TO)?|WORKS? ON) "
              + "|(?:^|\\. |\\b(?:WITH|{month}) |\\d\\d )(?=\\d+ CABLES? (?:ARE |WILL BE )?"
              + "(?:MARKED|LAID|DEPLOYED|BURIED)(?:\\.|$| (?:BY|WITH|IN|ON|AT)\\b)))"
              + "\\d\\d? (?=CABLES?\\b)",
          Map.of("month", StatedTime.MONTH_ABBREVIATION_REGEX));

  /**
   * Matches a distance, but not the end of a longer or damaged number. The first of two axes, as in
   * {@code 30X8KM}, has the second one's unit.
   */
  static final Pattern PATTERN =
      RegexTemplate.compile(
          "(?<![\\d.,*_])(?<!\\d/)(?<!\\d[A-WYZ])(?<!\\d POINT |\\d DECIMAL )"
              + "((?<!(?:{month}|CH) |/)[1-9]\\d?[ ']\\d{3}|\\d{1,6}(?:[.,]\\d{1,4})?|(?<= )\\.\\d{1,3})"
              + "(?:(?: |-(?=\\w\\w))?({unit})\\b|(?= ?X ?[\\d.,]{1,8} ?({unit})\\b))",
          Map.of("unit", UNIT_REGEX, "month", StatedTime.MONTH_ABBREVIATION_REGEX));

  /** Matches digits whose separator can group thousands. */
  private static final Pattern GROUPED_NUMBER = Pattern.compile("[1-9]\\d{0,2}[., ']\\d{3}");

  /** Matches those of them that are ambiguous in miles or kilometres, unlike {@code 1.852}. */
  private static final Pattern AMBIGUOUS_NUMBER = Pattern.compile("\\d+[, ']\\d+|\\d\\.\\d\\d0");

  /** Matches a word that asks for a horizontal distance. */
  static final String SPACING_WORD_REGEX =
      "BERTH|(?<!VERTICAL )CLEARANCE|CPA|(?<!VERTICAL )DIST(?:ANCE)?|MARGIN|BUFFER|STAND[- ]?OFF"
          + "|(?:SAFETY|SECURITY|EXCLUSION|PROTECTION) (?:ZONE|PERIMETER|LIMIT)";

  private static final Pattern SPACING_BEFORE =
      RegexTemplate.compile(
          "\\b(?:{spacing}(?:(?: OF)? UP TO)?|CLEAR|CLR|AWAY|CLOSER|NEARER|WI|WITHIN|LATERAL(?:LY)?|HORIZONTAL(?:LY)?"
              + "|AVOID(?: \\w+){0,3} BY)"
              + "(?:[-:= ]|\\b(?:OF|AT|LEAST|NOT?|LESS|THAN|MIN|MINIMUM|MNM|BY|IS|A|REQ\\w*)\\b)*+$",
          Map.of("spacing", SPACING_WORD_REGEX));
  private static final Pattern SPACING_AFTER =
      RegexTemplate.compile(
          " (?:WIDE |SAFE(?:TY)? |MINIMUM )?(?:{spacing}|(?:CLEAR|CLR)(?! OF CLO?U?D)|AWAY|OFF|ALL A?ROUND|BEYOND(?! VIS)|OUTSIDE|LATERAL(?:LY)?"
              + "|HORIZONTAL(?:LY)?)\\b(?! LIMITS)",
          Map.of("spacing", SPACING_WORD_REGEX));

  private static final Pattern HEIGHT_RANGE_BEFORE =
      Pattern.compile("\\b(?:SFC|GND|SURFACE) ?(?:[-/]|(?:UP )?TO) ?$");
  private static final Pattern HEIGHT_REFERENCE_AFTER =
      Pattern.compile(" ?\\(?(?:" + StatedHeight.HEIGHT_REFERENCE_REGEX + ")\\b");
  private static final Pattern VERTICAL_WORD =
      Pattern.compile(
          "\\b(?:HEIGHTS?|HGT|ALT|ALTITUDES?|ELEV\\w*|CEILING|LEVELS?|SFC|SURFACE|GND|UP ?TO|ABOVE"
              + "|ABV|BELOW|BLW|VERTICAL\\w*|UPPER|APOGEE|ORDINATE|MSL|FLYING|AIRSPACE)\\b"
              + "|\\b(?:TO |0-|MAX(?:IMUM)? |(?:AIRCRAFT|TARGETS?)(?: OPERATING)? AT )\\^");

  /** The number of characters on each side of a distance that can show its direction. */
  private static final int CONTEXT_CHARS = 50;

  /** Replaces each number of one word before a unit by digits. A longer one remains unreadable. */
  static String withDigits(String text) {
    String replaced =
        NUMBER_IN_WORDS
            .matcher(text)
            .replaceAll(words -> {
              int rank = NUMBER_WORDS.indexOf(words.group()) + 1;
              return rank == 0 ? "$0" : String.valueOf(rank <= 20 ? rank : 10 * (rank - 18));
            });
    return CABLE_COUNT.matcher(replaced).replaceAll("$1");
  }

  /** Converts a match of {@link #PATTERN}. */
  static StatedDistance of(MatchResult match, NoticeKind kind) {
    String spelling = match.group(match.group(2) == null ? 3 : 2);
    // Outside aviation, SM also stands for sea miles.
    Unit unit =
        spelling.equals("SM") && kind != NoticeKind.AERONAUTICAL
            ? Unit.NAUTICAL_MILE
            : Stream.of(Unit.values())
                .filter(each -> each.spellings.matcher(spelling).matches())
                .findFirst()
                .orElseThrow();
    return new StatedDistance(match.group(), match.group(1), unit, kind);
  }

  /**
   * Returns whether the words around this distance show that it is horizontal, although it may look
   * like a height. In a navigational warning, feet are horizontal unless a word says otherwise.
   */
  boolean isHorizontalAt(String whole, int start) {
    int end = start + text.length();
    String before = whole.substring(Math.max(0, start - CONTEXT_CHARS), start);
    String after = whole.substring(end, Math.min(whole.length(), end + CONTEXT_CHARS));
    if (HEIGHT_RANGE_BEFORE.matcher(before).find()
        || HEIGHT_REFERENCE_AFTER.matcher(after).lookingAt()) {
      return false;
    }
    Matcher sentence =
        VERTICAL_WORD.matcher(
            before.replaceFirst(".*(?<!ALT|HGT)\\. ", "") + "^" + after.replaceFirst("\\. .*", ""));
    return SPACING_BEFORE.matcher(before).find()
        || SPACING_AFTER.matcher(after).lookingAt()
        || (unit == Unit.FOOT && kind == NoticeKind.MARITIME && !sentence.find());
  }

  /** Returns the length. Of two readings of the number, it is the larger one that is possible. */
  long mm() {
    long groupedMm = Math.round(asGrouped().doubleValue() * unit.mm);
    boolean isGrouped =
        unit.mm <= Unit.METRE.mm
            ? GROUPED_NUMBER.matcher(number).matches()
            : hasAmbiguousNumber() && groupedMm <= Circle.RADIUS_MAX_MM;
    return isGrouped ? groupedMm : Math.round(asUngrouped().doubleValue() * unit.mm);
  }

  /** Returns whether this distance is shorter than a whole number of its unit. */
  boolean isBelow(String digits) {
    return mm() < Math.round(Integer.parseInt(digits) * unit.mm);
  }

  /** Returns whether the unit is one in which no height is given. */
  boolean hasHorizontalUnit() {
    return unit.mm > Unit.METRE.mm;
  }

  /**
   * Returns whether this is another distance in a different unit. They may differ by 3 %, or by up
   * to 12 % if that is due to the rounding of this one, as in {@code 500M (0.3NM)}.
   */
  boolean isConversionOf(StatedDistance other) {
    double roundingMm = unit.mm * asUngrouped().ulp().doubleValue() / 2;
    return unit.mm != other.unit.mm
        && Math.abs(mm() - other.mm())
            <= Math.clamp(roundingMm, 0.03 * other.mm(), 0.12 * other.mm());
  }

  private boolean hasAmbiguousNumber() {
    return unit.mm > Unit.METRE.mm
        && GROUPED_NUMBER.matcher(number).matches()
        && AMBIGUOUS_NUMBER.matcher(number).matches();
  }

  private BigDecimal asGrouped() {
    return new BigDecimal(number.replaceAll("\\D", ""));
  }

  /** Reads a separator as a decimal mark, or a space as the end of another number. */
  private BigDecimal asUngrouped() {
    return new BigDecimal(number.replaceFirst(".*[ ']", "").replace(',', '.'));
  }

  /**
   * Returns a message with both readings, if there are two. A bare M means metres in a NOTAM,
   * unless no airspace is that small. Elsewhere, it does so only if no notice means that many
   * miles.
   */
  Optional<Sentence> ambiguity(boolean isBerth) {
    long metresMin = kind == NoticeKind.AERONAUTICAL ? 10 : isBerth ? 100 : 500;
    if (unit == Unit.BARE_M && mm() < 1_000 * metresMin) {
      String value = TypedNumber.write(asUngrouped());
      return Optional.of(
          Sentence.of("input.number-ambiguous", text, value + " NM", value + " metres"));
    }
    String rest = text.substring(number.length());
    return hasAmbiguousNumber()
        ? Optional.of(
            Sentence.of(
                "input.number-ambiguous",
                text,
                TypedNumber.write(asGrouped()) + rest,
                TypedNumber.write(asUngrouped()) + rest))
        : Optional.empty();
  }
}
