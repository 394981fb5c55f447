package hotline.console.board;

import static java.util.Comparator.naturalOrder;

import hotline.console.notice.FlightBoard.Row;
import hotline.console.notice.NoticePage;
import hotline.console.page.Format;
import hotline.console.page.PageContext;
import hotline.console.present.SortieLegs;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** The time axis that the rows of a board share. A position on it is a percentage of its width. */
public record BoardAxis(Instant start, Instant end, Instant now) {
  /** The width that the axis has at least on a desk's screen, by which room for text is judged. */
  static final double WIDTH_PX = 600;

  /** The position at which a bar is cut, which leaves room for its arrow and its time. */
  static final double LAST_POSITION = 89;

  private static final Duration LENGTH = Duration.ofMinutes(210);
  private static final Duration LENGTH_MIN = Duration.ofMinutes(60);
  private static final Duration LENGTH_STEP = Duration.ofMinutes(30);
  private static final Duration LENGTH_MAX = Duration.ofHours(24);
  private static final Duration PAST_SHOWN = Duration.ofMinutes(20);

  /** The room for the time before the first bar. */
  private static final Duration LEAD = Duration.ofMinutes(20);

  /** The part of a flight that is kept on the axis where the whole does not fit. */
  private static final Duration BEGINNING = Duration.ofMinutes(45);

  /** The axis scrolls until this much of the selected flight is visible. */
  private static final Duration SELECTED_SHOWN = Duration.ofHours(2);

  /** The axis moves in these steps, so that the bars stand still between updates of a page. */
  private static final Duration STEP = Duration.ofMinutes(5);

  private static final long[] TICK_STEPS_S = {900, 1_800, 3_600, 7_200, 10_800, 21_600};
  private static final int TICKS_MAX = 7;
  private static final int TICKS_WITHIN_HOURS_MAX = 5;

  /** The room that half of a tick's label needs. */
  private static final double TICK_ROOM = 3.5;

  /** A round time. Its label is empty where it has no room. */
  public record Tick(double position, String label) {}

  /**
   * Returns the axis for a page of rows. If they all fit on less than three and a half hours, it is
   * as short as they allow. Otherwise, with a selection, it spans that time and includes the
   * selected flight. Without one, it is long enough, up to a day, for every row to begin on it.
   */
  public static BoardAxis of(PageContext page, List<Row> rows) {
    Instant now = page.now();
    Instant first = rows.stream().map(row -> firstShown(page, row)).min(naturalOrder()).orElse(now);
    Instant last = rows.stream().map(row -> firstShown(page, row)).max(naturalOrder()).orElse(now);
    Instant ends = rows.stream().map(row -> row.flight().end()).reduce(now, BoardAxis::later);
    for (var each = LENGTH_MIN; each.compareTo(LENGTH) < 0; each = each.plus(LENGTH_STEP)) {
      if (!withPresent(first, now).plus(reachOf(each)).isBefore(ends)) {
        return beginningAt(withPresent(first, now), each, now);
      }
    }
    Optional<Row> selected = rows.stream().filter(Row::isSelected).findFirst();
    if (selected.isPresent()) {
      Instant begins = firstShown(page, selected.get());
      Instant needed =
          earlier(selected.get().flight().end(), begins.plus(SELECTED_SHOWN))
              .minus(reachOf(LENGTH));
      Instant from = later(withPresent(first, now), needed);
      return beginningAt(earlier(from, begins), LENGTH, now);
    }
    // Flights of earlier days do not push the present off the axis.
    Instant to = last.plus(BEGINNING);
    Instant earliest = earlier(now.minus(PAST_SHOWN), to.minus(reachOf(LENGTH_MAX)));
    Instant from = withPresent(later(first, earliest), now);
    Duration length = LENGTH;
    while (length.compareTo(LENGTH_MAX) < 0 && from.plus(reachOf(length)).isBefore(to)) {
      length = length.plus(LENGTH_STEP);
    }
    return beginningAt(from, length, now);
  }

  /** Returns the time from the first bar of an axis to the position at which bars are cut. */
  private static Duration reachOf(Duration length) {
    return length.multipliedBy((long) LAST_POSITION).dividedBy(100).minus(LEAD).minus(STEP);
  }

  /** Returns an axis of three and a half hours for flights of which the first begins at a time. */
  static BoardAxis from(Instant first, Instant now) {
    return beginningAt(later(first, now.minus(PAST_SHOWN)), LENGTH, now);
  }

  /** Returns whether the beginning of a flight that starts at a time is on the axis. */
  boolean hasRoomFor(Instant begins) {
    return x(begins.plus(BEGINNING)) <= LAST_POSITION;
  }

  private static BoardAxis beginningAt(Instant first, Duration length, Instant now) {
    long second = first.minus(LEAD).getEpochSecond();
    Instant start = Instant.ofEpochSecond(second - Math.floorMod(second, STEP.toSeconds()));
    return new BoardAxis(start, start.plus(length), now);
  }

  /** Returns the start of a flight, but for one that is not over, at most the recent past. */
  private static Instant firstShown(PageContext page, Row row) {
    return NoticePage.isOver(page, row.notice())
        ? row.start()
        : later(row.start(), page.now().minus(PAST_SHOWN));
  }

  /** Returns the present instead of a time that follows it within an hour. */
  private static Instant withPresent(Instant first, Instant now) {
    return now.isAfter(first.minus(1, ChronoUnit.HOURS)) ? earlier(first, now) : first;
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }

  /** Returns the ticks. The first of each day other than today is labelled with its date. */
  public List<Tick> ticks() {
    long seconds = Duration.between(start, end).toSeconds();
    long step =
        LongStream.of(TICK_STEPS_S)
            .filter(it -> seconds <= it * (it < 3_600 ? TICKS_WITHIN_HOURS_MAX : TICKS_MAX))
            .min()
            .orElseThrow();
    return LongStream.iterate(
            Math.ceilDiv(start.getEpochSecond(), step) * step,
            second -> second < end.getEpochSecond(),
            second -> second + step)
        .mapToObj(Instant::ofEpochSecond)
        .map(at -> new Tick(x(at), labelOf(at, at.minusSeconds(step))))
        .toList();
  }

  private String labelOf(Instant tick, Instant previous) {
    if (!hasRoomForLabel(tick)) {
      return "";
    }
    boolean isFirstOfDay = !isSameDay(previous, tick) || !hasRoomForLabel(previous);
    return (isFirstOfDay && !isSameDay(tick, now) ? dayOf(tick) + " " : "")
        + SortieLegs.minuteOf(tick);
  }

  private boolean hasRoomForLabel(Instant tick) {
    double x = x(tick);
    double room = isSameDay(tick, now) ? TICK_ROOM : 2.5 * TICK_ROOM;
    return x >= room && x <= 100 - room;
  }

  /** Formats the label at the end of a bar: a time, or a date if it is over 12 h off the axis. */
  String describe(Instant at) {
    Duration near = Duration.ofHours(12);
    boolean isNear = at.isAfter(start.minus(near)) && at.isBefore(end.plus(near));
    return isNear || isSameDay(at, now) ? SortieLegs.minuteOf(at) : dayOf(at);
  }

  /** Returns the date of a time that is not today, as in {@code 23 Dec}. */
  private String dayOf(Instant at) {
    return Format.timeToTheMinute(at, now).replaceFirst(" \\S+$", "");
  }

  private static boolean isSameDay(Instant one, Instant other) {
    return one.truncatedTo(ChronoUnit.DAYS).equals(other.truncatedTo(ChronoUnit.DAYS));
  }

  public boolean includesNow() {
    return !now.isBefore(start) && !now.isAfter(end);
  }

  /** Returns the position of an instant, which may be outside the range of 0 to 100. */
  public double x(Instant at) {
    return 100.0
        * (at.getEpochSecond() - start.getEpochSecond())
        / (end.getEpochSecond() - start.getEpochSecond());
  }
}
