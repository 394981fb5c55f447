package hotline.formats;

import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.TypedDistance;
import hotline.formats.freetext.StatedHeight;
import hotline.formats.freetext.StatedTime;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the free text of a flight plan may say about the flight. A remark is never understood, and
 * never changes a flight. It can name persons, so only these numbers, and words that stand like the
 * name of a place, are taken from it.
 *
 * @param heightsFeet the heights that it mentions
 * @param distanceMm the largest horizontal distance that it mentions, or 0
 * @param positions the coordinates that it mentions
 * @param places the words that may name a place, as in {@code AT LSZG}
 * @param mentionsLanding whether it mentions a landing on the way, such as a touch-and-go
 * @param mayCancel whether it may say that the flight is cancelled or postponed
 * @param hasOtherTime whether it mentions local time, or a time, a date or a duration that the plan
 *     does not have
 */
public record PlanRemarks(
    List<Double> heightsFeet,
    long distanceMm,
    List<Position> positions,
    List<String> places,
    boolean mentionsLanding,
    boolean mayCancel,
    boolean hasOtherTime) {
  private static final int VALUES_MAX = 20;
  private static final long MINUTE_US = TimeUnit.MINUTES.toMicros(1);

  /**
   * Taxiing and the usual margin put a stated take-off or landing this much after the filed one.
   */
  private static final long LATER_MINUTES_MAX = 15;

  /** Levels as field 15 writes them, and the bare numbers of a block such as {@code 200B280}. */
  private static final Pattern FILED_LEVEL =
      Pattern.compile(
          "(?<![A-Z])(?:F[0-6]\\d[05]|A[01]\\d[05]|[SM][01]\\d{3})(?!\\d)(?<![A-Z]\\d{1,3}[SM]\\d{4})");

  private static final Pattern BLOCK =
      Pattern.compile(
          "(?:\\b(?:BLOCK|BLK|ALTRV|LEVELS?|LVLS?|CLIMB|CLB|DESCEND)|ЭШЕЛОН\\p{L}{0,3})\\D{0,15}(\\d{2,3})"
              + "(?:\\D{1,6}(\\d{2,3}))?(?!\\d| ?(?:FT|M|KT|NM))|(?<![A-Z\\d])(?:FL?)?(\\d{2,3})B(?:FL?)?(\\d{2,3})\\b");

  private static final Pattern DISTANCE =
      Pattern.compile(
          "(?<![\\d.,])(?<!VIS |VISIBILITY )(\\d{1,4}(?:[.,]\\d{1,3})?) ?(NM|KM|КМ|MILES?)(?![\\p{L}/])"
              + "|(?:\\b(?:RADIUS|RAD)|РАДИУС\\p{L}{0,2})\\D{0,5}(\\d{1,5}(?:[.,]\\d{1,3})?) ?(NM|KM|КМ|M\\b|М)?");

  private static final String CLOCK = "([01]\\d|2[0-3]):?([0-5]\\d)(?!\\d)";
  private static final Pattern DEPARTURE =
      Pattern.compile(
          "\\b(?:ETD|ATD|EOBT|CTOT|SLOT|DEP(?:ARTURE)?|TAKE[- ]?OFF|TKOF|T/O|DLA|DELAY(?:ED)?(?= TO| UNTIL))"
              + "(?: ?TIME| AT| TO| UNTIL)?[ :/=]{0,3}"
              + CLOCK
              + "(?![NS])");
  private static final Pattern ARRIVAL =
      Pattern.compile("\\b(?:ETA|LDG|LANDING|RTB|RETURN)(?: TIME| AT| BY)?[ :/=]{0,3}" + CLOCK);

  /** A hold or a delay with its duration, which the United States write as {@code D0+30}. */
  private static final Pattern DURATION =
      Pattern.compile(
          "(?<![\\d.])(\\d{1,3}(?:\\.\\d)?) ?(?:(MIN)(?:UTE)?S?|H(?:OU)?RS?|H)\\b|(?<!\\d)(\\d\\d?)\\+([0-5]\\d)\\b");

  private static final Pattern WAITING_WORD =
      Pattern.compile("\\b(?:HOLD|HLD|ORBIT|LOITER|DELAY|DLA|STAY|STOP|ON STATION|AIRWORK|D\\d)");
  private static final Pattern BARE_DATE = Pattern.compile("\\b[2-9]\\d(?:0\\d|1[0-2])[0-3]\\d\\b");

  private static final Pattern LOCAL_TIME =
      Pattern.compile(
          "\\bLOCAL (?:STANDARD |SUMMER )?TIME|\\b(?:TIMES?|EOBT|ETD|ETA)(?: ARE| IS| IN| GIVEN){0,3}[ :]{1,2}(?:LOCAL|LCL|LOC|LT)\\b"
              + "|\\d ?(?:LT|LCL|LOCAL)\\b|\\b(?:CES?T|EES?T|MES?Z|MSK|BST)\\b|\\b(?:UTC|GMT) ?[-+] ?\\d|\\bNOT (?:IN )?UTC"
              + "|ВРЕМЯ (?:МЕСТН|МОСК)|(?:МЕСТН|МОСКОВСК)\\p{L}{0,4} ВРЕМ|(?<!\\p{L})МСК(?!\\p{L})|YEREL SAAT|توقيت (?:ال)?محلي");

  /** To cancel IFR, or a plan after the landing, is a normal part of a flight. */
  private static final Pattern CANCELLATION =
      Pattern.compile(
          "(?<!IFR |WILL |SARTIME )\\b(?:CANCEL|CNL|CNX|CANX|CXL)\\w{0,8}+(?! IFR| SAR)"
              + "|\\b(?:POSTPONE|DISREGARD|SCRUBBED|WITHDRAWN|SUSPENDED|RESCHEDULED|DELAYED|CALLED OFF|NOT FLYING|WILL NOT (?:FLY|OPERATE))"
              + "|ОТМЕН|ПЕРЕНЕС|ПЕРЕНОС|[Iİ]PTAL|ERTELEN|ملغ|إلغاء");

  private static final Pattern LANDING =
      Pattern.compile(
          "\\b(?:(?:TOUCH|STOP)[- ]{0,3}(?:AND|N|&)?[- ]{0,3}GO|TGLS?\\b|T ?[/&] ?G\\b|LOW (?:APPROACH|APCH|PASS)"
              + "|STOP[- ]?OVER|(?:FUEL|TECH|TECHNICAL) STOP|INTERMEDIATE (?:LANDING|LDG|STOP))");

  /** The items of fields 18 and 19 that name persons, or places where the flight does not go. */
  private static final Pattern OTHER_PLACES =
      Pattern.compile(
          "(?<![^ -])(?:DEP|DEST|ALTN|RALT|TALT|RIF|OPR|C) ?/.*?(?= [A-Z][A-Z\\d]{0,9} ?/|$)");

  private static final Pattern NAMED_PLACE =
      Pattern.compile(
          "\\b(?:AT|VIA|OVER|OVERHEAD|OVHD|NEAR|AROUND|ABEAM|ABM|IN|DIVERT(?:ING)? TO) (?=(\\p{L}{3,30})(?!\\p{L}))");

  private static final Pattern INDICATOR = Pattern.compile("\\b[A-Z]{4}\\b");

  /** The times of a plan, with which those of its remarks are compared. */
  record FiledTimes(@Nullable LocalDate day, Duration offBlocks, Duration total, Duration stays) {}

  /**
   * Reads a text in upper case, from which the items with a fixed form have been removed.
   *
   * @param aerodromes the plan's location indicators, whose first letters give their regions
   */
  static PlanRemarks read(String text, FiledTimes times, List<String> aerodromes) {
    String own = OTHER_PLACES.matcher(text).replaceAll(" ");
    Stream<String> places =
        Stream.concat(
            NAMED_PLACE.matcher(own).results().map(each -> each.group(1)),
            INDICATOR
                .matcher(own)
                .results()
                .map(MatchResult::group)
                .filter(
                    word -> aerodromes.stream().anyMatch(it -> it.regionMatches(0, word, 0, 2))));
    return new PlanRemarks(
        heightsIn(text),
        DISTANCE.matcher(text).results().mapToLong(PlanRemarks::mmOf).max().orElse(0),
        FiledRouteParser.positionsIn(text).limit(VALUES_MAX).toList(),
        places.distinct().limit(VALUES_MAX).toList(),
        LANDING.matcher(text).find(),
        CANCELLATION.matcher(text).find(),
        mentionsLocalTime(text) || hasOtherTime(text, times));
  }

  static boolean mentionsLocalTime(String text) {
    return LOCAL_TIME.matcher(text).find();
  }

  /** Returns whether a text that stands beside a plan mentions a height, a distance or a time. */
  static boolean mayDescribeFlight(String text) {
    return !heightsIn(text).isEmpty()
        || Stream.of(DISTANCE, DEPARTURE, ARRIVAL, DURATION).anyMatch(it -> it.matcher(text).find())
        || !StatedTime.findAll(text).isEmpty();
  }

  private static List<Double> heightsIn(String text) {
    return Stream.of(
            Stream.concat(
                    StatedHeight.findAll(text).stream(), StatedHeight.findPossible(text).stream())
                .map(StatedHeight::feet),
            FILED_LEVEL
                .matcher(text)
                .results()
                .map(each -> (double) FiledRouteParser.levelOf(each.group()).feet()),
            BLOCK
                .matcher(text)
                .results()
                .flatMap(
                    each -> Stream.of(1, 2, 3, 4).flatMap(it -> Stream.ofNullable(each.group(it))))
                .map(digits -> 100.0 * Integer.parseInt(digits)))
        .flatMap(each -> each)
        .distinct()
        .limit(VALUES_MAX)
        .toList();
  }

  private static long mmOf(MatchResult distance) {
    int group = distance.group(1) == null ? 3 : 1;
    String unit = distance.group(group + 1);
    double unitMm =
        switch (unit == null ? "NM" : unit) {
          case "KM", "КМ" -> 1e6;
          case "M", "М" -> 1e3;
          default -> TypedDistance.NAUTICAL_MILE_MM;
        };
    return Math.round(unitMm * Double.parseDouble(distance.group(group).replace(',', '.')));
  }

  private static boolean hasOtherTime(String text, FiledTimes times) {
    LocalDate day = times.day() == null ? LocalDate.EPOCH : times.day();
    long startUs = (day.toEpochDay() * 1_440 + times.offBlocks().toMinutes()) * MINUTE_US;
    var flight =
        new TimeInterval(
            startUs, startUs + (times.total().toMinutes() + LATER_MINUTES_MAX) * MINUTE_US);
    return differs(DEPARTURE, text, times.offBlocks())
        || differs(ARRIVAL, text, times.offBlocks().plus(times.total()))
        || (times.day() == null && BARE_DATE.matcher(text).find())
        || (WAITING_WORD.matcher(text).find()
            && DURATION
                .matcher(text)
                .results()
                .anyMatch(it -> minutesOf(it) > (double) times.stays().toMinutes()))
        || StatedTime.findAll(text).stream()
            .anyMatch(it -> !it.coverage().isCoveredBy(flight, startUs));
  }

  private static boolean differs(Pattern clock, String text, Duration filed) {
    return clock
        .matcher(text)
        .results()
        .map(each -> FiledRouteParser.durationOf(each.group(1) + each.group(2)))
        .anyMatch(it -> Math.floorMod(it.minus(filed).toMinutes(), 1_440) > LATER_MINUTES_MAX);
  }

  private static double minutesOf(MatchResult duration) {
    return duration.group(1) == null
        ? 60 * Integer.parseInt(duration.group(3)) + Integer.parseInt(duration.group(4))
        : Double.parseDouble(duration.group(1)) * (duration.group(2) == null ? 60 : 1);
  }
}
