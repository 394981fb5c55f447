package hotline.formats.freetext;

import hotline.formats.regex.RegexTemplate;
import hotline.text.BadInput;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites the everyday wordings of a keep-out, such as {@code KEEP 5 NM CLEAR OF} and {@code 10NM
 * (18.5KM)}, in the forms that its readers know. Pasted notices and typed text share these rules.
 * They never remove a place, and remove a distance only if another one says the same.
 */
public final class PlainWording {
  private static final String VERB_REGEX = "(?:KEEP|STAY|REMAIN)(?: ALL AIRCRAFT)?";
  private static final String ORDER_REGEX =
      "(?:"
          + VERB_REGEX
          + "[- ](?:OUT|CLEAR|CLR|AWAY)(?: OF| FROM)?|AVOID|DO NOT (?:FLY|ENTER)|NO[- ]FLY ZONE):?";

  /** The phrases that ask for a distance from a place. */
  private static final List<String> CLEARANCES =
      List.of(
          "\\b(?:{order}|"
              + VERB_REGEX
              + ") {least}(?<distance>{distance}) (?:(?:CLEAR|CLR) OF|(?:AWAY )?FROM|OFF) (?<place>{place})",
          "\\b{order} {least}(?<distance>{distance}) AROUND (?<place>{place})",
          "\\b{order} (?<place>{place}) BY {least}(?<distance>{distance})");

  private static final String TYPED_DISTANCE_REGEX = "[\\d.,]{1,12} ?(?:NAUTICAL )?\\p{L}{1,10}";

  private static final List<Pattern> NOTICE_CLEARANCES =
      CLEARANCES.stream().map(each -> PlaceholderText.compile(expand(each, "#", "@"))).toList();
  private static final List<Pattern> TYPED_CLEARANCES =
      CLEARANCES.stream()
          .map(each -> Pattern.compile("^" + expand(each, TYPED_DISTANCE_REGEX, ".+") + "$"))
          .toList();
  private static final String CIRCLE = "WITHIN ${distance} OF ${place}";

  private static final Pattern LEADING_ORDER = Pattern.compile("^(?:" + ORDER_REGEX + "\\s){1,2}");
  private static final Pattern TRAILING_RADIUS =
      Pattern.compile("^(?<place>.+?),? (?<distance>" + TYPED_DISTANCE_REGEX + ") RADIUS$");

  /**
   * Matches a distance with a second one in brackets or after a slash, unless an earlier number
   * shares its unit.
   */
  private static final Pattern CONVERSION =
      RegexTemplate.compile(
          "(?<!\\d ?(?:X|-|AND|OR|TO) ?)(?<first>{distance})(?<word> RADIUS)? ?(?:\\((?:APP?RO?X\\.? )?(?<bracketed>{distance})\\)|/ ?(?<slashed>{distance}))",
          Map.of("distance", StatedDistance.PATTERN.pattern()));

  private PlainWording() {}

  private static String expand(String phrase, String distance, String place) {
    return RegexTemplate.expand(
        phrase,
        Map.of(
            "order", ORDER_REGEX,
            "least", "(?:AT LEAST |A MINIMUM OF )?",
            "distance", distance,
            "place", place));
  }

  /**
   * Rewrites a typed area, or returns empty if no rule applies to it.
   *
   * @throws BadInput if two distances disagree
   */
  public static Optional<String> rewriteTyped(String typed) {
    String original = typed.toUpperCase(Locale.ROOT).replaceFirst("[.!]$", "");
    String text = toCircles(withoutConversions(original), TYPED_CLEARANCES);
    text =
        TRAILING_RADIUS.matcher(LEADING_ORDER.matcher(text).replaceFirst("")).replaceFirst(CIRCLE);
    return text.equals(original) ? Optional.empty() : Optional.of(text);
  }

  /** Rewrites a text that has the placeholders of {@link PlaceholderText}. */
  static String rewriteNotice(String text) {
    return toCircles(text, NOTICE_CLEARANCES);
  }

  private static String toCircles(String original, List<Pattern> clearances) {
    String text = original;
    for (Pattern each : clearances) {
      text = each.matcher(text).replaceAll(CIRCLE);
    }
    return text;
  }

  /**
   * Replaces each distance that an upper-case text gives in two units by the larger value.
   *
   * @throws BadInput if two distances in miles or kilometres disagree
   */
  public static String withoutConversions(String text) {
    return CONVERSION
        .matcher(text)
        .replaceAll(pair -> Matcher.quoteReplacement(chooseLarger(pair)));
  }

  private static String chooseLarger(MatchResult pair) {
    boolean isBracketed = pair.group("bracketed") != null;
    StatedDistance first = parse(pair.group("first"));
    StatedDistance second = parse(pair.group(isBracketed ? "bracketed" : "slashed"));
    if (second.isConversionOf(first)) {
      return (second.mm() > first.mm() ? second : first).text()
          + (pair.group("word") == null ? "" : pair.group("word"));
    }
    // A value in metres or feet may be a height. If it is not, it remains as unused geometry.
    if (isBracketed && first.hasHorizontalUnit() && second.hasHorizontalUnit()) {
      throw new BadInput("input.number-ambiguous", pair.group(), first.text(), second.text());
    }
    return pair.group();
  }

  private static StatedDistance parse(String distance) {
    // The space allows a number that begins with its decimal point.
    MatchResult match =
        StatedDistance.PATTERN.matcher(" " + distance).results().findFirst().orElseThrow();
    return StatedDistance.of(match, NoticeKind.AERONAUTICAL);
  }
}
