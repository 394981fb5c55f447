package hotline.spreadsheet.layout;

import hotline.text.Words;
import java.time.DayOfWeek;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the days on which a row of a weekly schedule flies. */
public final class Weekdays {
  /** The folded names of the days of the week, from Monday. */
  public static final List<String> NAMES =
      List.of(
          "mon(?:day)?|понедельник|пн|pazartesi|الاثنين",
          "tue(?:s|sday)?|вторник|вт|sali|الثلاثاء",
          "wed(?:nesday)?|сред[ау]|ср|carsamba|الاربعاء",
          "thu(?:rs?|rsday)?|четверг|чт|persembe|الخميس",
          "fri(?:day)?|пятниц[ау]|пт|cuma|الجمعه",
          "sat(?:urday)?|суббот[ау]|сб|cumartesi|السبت",
          "sun(?:day)?|воскресенье|pazar|الاحد");

  /** The abbreviations that could be other words outside a column of days. */
  private static final List<String> SHORT_NAMES =
      List.of("mo|pzt", "tu|sal", "we|car", "th|per", "fr|cum", "sa|cmt", "su|вс|paz");

  private static final List<Pattern> DAY_PATTERNS =
      Stream.of(DayOfWeek.values())
          .map(day -> NAMES.get(day.getValue() - 1) + "|" + SHORT_NAMES.get(day.getValue() - 1))
          .map(names -> Pattern.compile("و?(?:" + names + ")s?"))
          .toList();

  private static final Pattern DAILY_PATTERN =
      Pattern.compile("daily|every ?day|ежедневно|her ?gun|يوميا");

  /** The notation of timetables, such as {@code 1.3.5..}, in which 1 is Monday. */
  private static final Pattern DIGITS_PATTERN = Pattern.compile("(?=.)1?2?3?4?5?6?7?");

  private static final int LENGTH_MAX = 100;

  private Weekdays() {}

  /** Returns the days that a text lists, or empty unless every word of it is understood. */
  public static Optional<Set<DayOfWeek>> parse(String text) {
    if (text.length() > LENGTH_MAX) {
      return Optional.empty();
    }
    String folded = Words.fold(text);
    if (DAILY_PATTERN.matcher(folded).matches()) {
      return Optional.of(EnumSet.allOf(DayOfWeek.class));
    }
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    // A dash marks a day without a flight only if each of the seven days has its place.
    String digits =
        folded.replaceAll(folded.length() == 7 && hasPlaces(folded) ? "\\D" : "[ .,_]", "");
    if (DIGITS_PATTERN.matcher(digits).matches()) {
      digits.chars().forEach(digit -> days.add(DayOfWeek.of(digit - '0')));
      return Optional.of(days);
    }

    String list = folded.replace('.', ' ').replaceAll(" *- *| +to +", "-").strip();
    for (String part : list.split("(?:[ ,;/&+،]|(?<= )(?:and|и|ve|و)(?= ))+", -1)) {
      List<Optional<DayOfWeek>> ends = Stream.of(part.split("-", -1)).map(Weekdays::find).toList();
      if (ends.contains(Optional.<DayOfWeek>empty())) {
        return Optional.empty();
      }
      // Two days with a dash are a range, and more are a list.
      DayOfWeek day = ends.getFirst().orElseThrow();
      for (; ends.size() == 2 && day != ends.getLast().orElseThrow(); day = day.plus(1)) {
        days.add(day);
      }
      ends.forEach(each -> days.add(each.orElseThrow()));
    }
    return Optional.of(days);
  }

  private static boolean hasPlaces(String text) {
    return text.matches("[1-][2-][3-][4-][5-][6-][7-]");
  }

  private static Optional<DayOfWeek> find(String word) {
    return Stream.of(DayOfWeek.values())
        .filter(day -> DAY_PATTERNS.get(day.getValue() - 1).matcher(word).matches())
        .findFirst();
  }
}
