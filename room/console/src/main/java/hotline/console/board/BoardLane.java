package hotline.console.board;

import static hotline.console.board.BoardAxis.LAST_POSITION;

import hotline.api.view.EnteredSortie;
import hotline.console.notice.FlightBoard.Row;
import hotline.console.present.FlightText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lays out one flight on a {@link BoardAxis}: its bars, the marks of its conflicts, and the times
 * and the remark beside them. Positions are percentages of the axis.
 *
 * @param stays the periods that are drawn thick
 * @param hasLeft whether the part before the present has been flown, and is therefore grey
 * @param showsTimes whether the start and the end are written beside the bar
 */
public record BoardLane(
    BoardAxis axis,
    Period flight,
    List<Period> stays,
    boolean hasLeft,
    List<LaneMarks.Mark> marks,
    boolean showsTimes) {
  private static final double BAR_WIDTH_MIN = 0.6;

  /** The room that a time beside a bar needs, and the widest average character of a remark. */
  private static final int TIME_PX = 56;

  private static final int CHARACTER_PX = 9;
  private static final int GAP_PX = 13;

  /** A period of a flight. */
  public record Period(Instant start, Instant end) {
    Period shifted(long seconds) {
      return new Period(start.plusSeconds(seconds), end.plusSeconds(seconds));
    }
  }

  /** A rectangle on the axis. */
  public record Bar(double x, double width, boolean isStay, boolean isPast) {}

  /** A text that begins or ends some pixels from a position. */
  public record Caption(String text, double x, int dx) {
    /** Returns the SVG {@code text-anchor}. */
    public String anchor() {
      return dx < 0 ? "end" : "start";
    }
  }

  /** Lays out a row whose conflicts have no numbers. */
  public static BoardLane of(BoardAxis axis, Row row) {
    return of(axis, row, false);
  }

  /** Lays out a row of the board. */
  public static BoardLane of(BoardAxis axis, Row row, boolean isNumbered) {
    return new BoardLane(
        axis,
        new Period(row.start(), row.flight().end()),
        staysOf(row.flight()),
        row.hasLeft(),
        LaneMarks.of(axis, row.start(), row.obstacles(), isNumbered),
        row.isSelected());
  }

  /** Returns the stays of a sortie, or the whole of a flight that has no route. */
  static List<Period> staysOf(FlightText flight) {
    if (flight.entered().filter(it -> !it.isRoute()).isPresent()) {
      return List.of(new Period(flight.start(), flight.end()));
    }
    return flight.sortie().stream()
        .flatMap(sortie -> sortie.legs().stream())
        .filter(leg -> leg.kind() == EnteredSortie.Kind.STAY)
        .map(leg -> new Period(leg.span().start(), leg.span().end()))
        .toList();
  }

  public List<Bar> bars() {
    List<Bar> bars = new ArrayList<>();
    addBars(bars, flight, false);
    stays.forEach(stay -> addBars(bars, stay, true));
    return bars;
  }

  private void addBars(List<Bar> bars, Period period, boolean isStay) {
    barOf(period, isStay)
        .ifPresent(bar -> {
          bars.add(bar);
          double flown = Math.min(axis.x(axis.now()) - bar.x, bar.width);
          if (hasLeft && flown > 0) {
            bars.add(new Bar(bar.x, flown, isStay, true));
          }
        });
  }

  /** Returns the part of a period that is on the axis. */
  public Optional<Bar> barOf(Period period, boolean isStay) {
    double from = Math.max(0, axis.x(period.start));
    double to = Math.min(LAST_POSITION, axis.x(period.end));
    return to < from
        ? Optional.empty()
        : Optional.of(new Bar(from, Math.max(to - from, BAR_WIDTH_MIN), isStay, false));
  }

  /** Returns the position of the arrow of a flight that ends after the axis. */
  public Optional<Double> arrow() {
    return endsLater() ? Optional.of(LAST_POSITION) : Optional.empty();
  }

  private boolean endsLater() {
    return axis.x(flight.end) > LAST_POSITION;
  }

  /** Returns the times beside the bar. A time that the axis does not reach is always written. */
  public List<Caption> times() {
    List<Caption> times = new ArrayList<>();
    boolean startsLater = axis.x(flight.start) > LAST_POSITION;
    if (startsLater || (showsTimes && toPixels(left()) >= TIME_PX)) {
      times.add(new Caption(axis.describe(flight.start), left(), -GAP_PX));
    }
    if (showsEnd()) {
      times.add(new Caption(axis.describe(flight.end), right(), GAP_PX));
    }
    return times;
  }

  private boolean showsEnd() {
    return showsTimes || endsLater() || axis.x(flight.end) < 0;
  }

  /** Places a remark after the bar or else before it, or returns empty if neither has room. */
  public Optional<Caption> place(String remark) {
    int needed = remark.length() * CHARACTER_PX;
    int after = GAP_PX + (showsEnd() ? TIME_PX : 0);
    if (toPixels(100 - right()) >= after + needed) {
      return Optional.of(new Caption(remark, right(), after));
    }
    int before = GAP_PX + (showsTimes || axis.x(flight.start) > LAST_POSITION ? TIME_PX : 0);
    return toPixels(left()) >= before + needed
        ? Optional.of(new Caption(remark, left(), -before))
        : Optional.empty();
  }

  /** Returns the position at which the bar and its marks begin. */
  private double left() {
    return marks.stream()
        .mapToDouble(LaneMarks.Mark::left)
        .reduce(Math.clamp(axis.x(flight.start), 0, LAST_POSITION), Math::min);
  }

  private double right() {
    return marks.stream()
        .mapToDouble(LaneMarks.Mark::right)
        .reduce(Math.clamp(axis.x(flight.end), 0, LAST_POSITION), Math::max);
  }

  private static double toPixels(double percent) {
    return percent / 100 * BoardAxis.WIDTH_PX;
  }
}
