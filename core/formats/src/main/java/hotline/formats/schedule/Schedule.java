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
  static final int MINUTES_PER_DAY = 1_440;
  private static final long MICROS_PER_MINUTE = 60_000_000;

  /** The margin around sunrise and sunset, for rounding and differences between almanacs. */
  private static final int SUNRISE_SUNSET_MARGIN_MINUTES = 3;

  /** The daily event from which a time in a schedule is measured. */
  enum TimeOrigin {
    MIDNIGHT,
    SUNRISE,
    SUNSET
  }

  /** A time of day, as an offset in minutes from midnight UTC, sunrise or sunset. */
  record TimeOfDay(TimeOrigin origin, int minutes) {}

  /**
   * A recurring period that begins on every date that {@code days} accepts, and may end on the
   * following day.
   */
  record Rule(Predicate<LocalDate> days, TimeOfDay start, TimeOfDay end) {}

  private final String text;
  private final List<Rule> rules;

  Schedule(String text, List<Rule> rules) {
    this.text = text;
    this.rules = List.copyOf(rules);
  }

  /** Parses field D) of a NOTAM. Returns empty if any part of the text is not understood. */
  public static Optional<Schedule> parse(String text) {
    return ScheduleParser.parse(text);
  }

  /** Returns the text from which this schedule was parsed. */
  public String text() {
    return text;
  }

  /**
   * Returns the active periods that overlap a time window, in chronological order and with adjacent
   * periods merged.
   *
   * @param boundingBoxCorners the corners of the airspace's bounding box, at which the times of
   *     sunrise and sunset are computed
   */
  public List<TimeInterval> periodsOverlapping(
      TimeInterval window, List<Position> boundingBoxCorners) {
    List<TimeInterval> periods = new ArrayList<>();
    long dayUs = MINUTES_PER_DAY * MICROS_PER_MINUTE;
    for (long epochDay = Math.max(2, window.startUs() / dayUs - 2);
        epochDay <= window.endUs() / dayUs + 1;
        epochDay++) {
      for (Rule rule : rules) {
        periodStartingOn(rule, epochDay, boundingBoxCorners).ifPresent(periods::add);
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

  private static Optional<TimeInterval> periodStartingOn(
      Rule rule, long epochDay, List<Position> boundingBoxCorners) {
    long start = toEpochMinute(rule.start(), epochDay, false, boundingBoxCorners);
    // Far from Greenwich, the local date and the UTC date of a sunrise can differ. The schedule may
    // mean either, so the rule applies if it includes either date.
    if (!rule.days().test(LocalDate.ofEpochDay(epochDay))
        && !rule.days().test(LocalDate.ofEpochDay(Math.floorDiv(start, MINUTES_PER_DAY)))) {
      return Optional.empty();
    }
    boolean bothTimesFollowSun =
        rule.start().origin() != TimeOrigin.MIDNIGHT && rule.end().origin() != TimeOrigin.MIDNIGHT;
    long endEpochDay = epochDay - 1;
    if (bothTimesFollowSun) {
      int order = rule.start().origin().compareTo(rule.end().origin());
      boolean sameDay = order < 0 || (order == 0 && rule.start().minutes() < rule.end().minutes());
      endEpochDay = sameDay ? epochDay : epochDay + 1;
    }
    long end = toEpochMinute(rule.end(), endEpochDay, true, boundingBoxCorners);
    while (!bothTimesFollowSun && end <= start) {
      end = toEpochMinute(rule.end(), ++endEpochDay, true, boundingBoxCorners);
    }
    return end <= start || end * MICROS_PER_MINUTE > TimeInterval.MAX_US
        ? Optional.empty()
        : Optional.of(new TimeInterval(start * MICROS_PER_MINUTE, end * MICROS_PER_MINUTE));
  }

  /**
   * Converts a time of day on a given date to minutes since the epoch.
   *
   * @param useLatestSunTime whether to use the latest sunrise or sunset within the area, rather
   *     than the earliest
   */
  private static long toEpochMinute(
      TimeOfDay time, long epochDay, boolean useLatestSunTime, List<Position> boundingBoxCorners) {
    if (time.origin() == TimeOrigin.MIDNIGHT) {
      return epochDay * MINUTES_PER_DAY + time.minutes();
    }
    var event =
        SunEvents.epochMinuteRange(
            time.origin() == TimeOrigin.SUNRISE, epochDay, boundingBoxCorners);
    return time.minutes()
        + (useLatestSunTime
            ? event.getMax() + SUNRISE_SUNSET_MARGIN_MINUTES
            : event.getMin() - SUNRISE_SUNSET_MARGIN_MINUTES);
  }
}
