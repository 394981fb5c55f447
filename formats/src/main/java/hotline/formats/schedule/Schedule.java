package hotline.formats.schedule;

import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The recurring hours during which an imported item is active, in UTC. If the schedule's text is
 * ambiguous, the resulting periods cover every interpretation.
 */
public final class Schedule {
  static final int DAY_MINUTES = 1_440;
  private static final long MINUTE_US = 60_000_000;

  /** The margin around sunrise and sunset, for rounding and differences between almanacs. */
  private static final int SUN_MARGIN_MINUTES = 3;

  enum Origin {
    MIDNIGHT,
    SUNRISE,
    SUNSET
  }

  /** A time of day, as an offset in minutes from midnight UTC, sunrise or sunset. */
  record TimeOfDay(Origin origin, int minutes) {}

  /** A period that begins on each of the given days. It may end on the next day. */
  record Rule(Predicate<LocalDate> days, TimeOfDay start, TimeOfDay end) {}

  private final List<Rule> rules;

  Schedule(List<Rule> rules) {
    this.rules = List.copyOf(rules);
  }

  /** Parses field D) of a NOTAM. Returns empty if any part of the text is not understood. */
  public static Optional<Schedule> parse(String text) {
    return ScheduleParser.parse(text);
  }

  /**
   * Returns the periods that overlap a window, in order, with adjacent periods merged.
   *
   * @param extremes the outermost points of the area, for sunrise and sunset
   */
  public List<TimeInterval> periodsOverlapping(TimeInterval window, List<Position> extremes) {
    List<TimeInterval> periods = new ArrayList<>();
    long dayUs = DAY_MINUTES * MINUTE_US;
    for (long day = Math.max(2, window.startUs() / dayUs - 2);
        day <= window.endUs() / dayUs + 1;
        day++) {
      for (Rule rule : rules) {
        periodOn(rule, day, extremes).ifPresent(periods::add);
      }
    }
    periods.sort(Comparator.comparingLong(TimeInterval::startUs));
    List<TimeInterval> merged = new ArrayList<>();
    for (TimeInterval period : periods) {
      if (merged.isEmpty() || merged.getLast().endUs() < period.startUs()) {
        merged.add(period);
      } else {
        TimeInterval last = merged.removeLast();
        merged.add(new TimeInterval(last.startUs(), Math.max(last.endUs(), period.endUs())));
      }
    }
    return merged.stream().filter(window::overlaps).toList();
  }

  /** Returns the estimated heap usage, in bytes. */
  public long estimateHeapBytes() {
    return 400L * rules.size();
  }

  private static Optional<TimeInterval> periodOn(Rule rule, long day, List<Position> extremes) {
    long start = minuteOf(rule.start(), day, false, extremes);
    // Far from Greenwich, the local date and the UTC date of a sunrise can differ. The schedule may
    // mean either, so the rule applies if it includes either date.
    if (!rule.days().test(LocalDate.ofEpochDay(day))
        && !rule.days().test(LocalDate.ofEpochDay(Math.floorDiv(start, DAY_MINUTES)))) {
      return Optional.empty();
    }
    boolean solar =
        rule.start().origin() != Origin.MIDNIGHT && rule.end().origin() != Origin.MIDNIGHT;
    long endDay = day - 1;
    if (solar) {
      int order = rule.start().origin().compareTo(rule.end().origin());
      boolean sameDay = order < 0 || (order == 0 && rule.start().minutes() < rule.end().minutes());
      endDay = sameDay ? day : day + 1;
    }
    long end = minuteOf(rule.end(), endDay, true, extremes);
    while (!solar && end <= start) {
      end = minuteOf(rule.end(), ++endDay, true, extremes);
    }
    return end <= start || end * MINUTE_US > TimeInterval.MAX_US
        ? Optional.empty()
        : Optional.of(new TimeInterval(start * MINUTE_US, end * MINUTE_US));
  }

  private static long minuteOf(TimeOfDay time, long day, boolean latest, List<Position> extremes) {
    if (time.origin() == Origin.MIDNIGHT) {
      return day * DAY_MINUTES + time.minutes();
    }
    var event = SunEvents.minutes(time.origin() == Origin.SUNRISE, day, extremes);
    return time.minutes()
        + (latest ? event.getMax() + SUN_MARGIN_MINUTES : event.getMin() - SUN_MARGIN_MINUTES);
  }
}
