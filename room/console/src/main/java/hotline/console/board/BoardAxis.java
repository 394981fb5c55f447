package hotline.console.board;

import hotline.api.view.EnteredSortie;
import hotline.console.notice.FlightBoard;
import hotline.console.notice.FlightBoard.Row;
import hotline.console.page.Format;
import hotline.console.sideview.SideChart;
import hotline.console.sideview.SideChart.Tick;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The time axis that all rows of the board share. Its positions are SVG lengths in percent. */
public record BoardAxis(Instant start, Instant end, Instant now) {
  private static final Duration PAST_SHOWN = Duration.ofHours(1);
  private static final Duration LENGTH_MIN = Duration.ofHours(2);
  private static final Duration LENGTH_MAX = Duration.ofHours(24);
  private static final long[] TICK_STEPS_S = {1_800, 3_600, 7_200, 10_800, 21_600};
  private static final int TICKS_MAX = 7;
  private static final double BAR_WIDTH_MIN = 0.6;

  /** The room that a label needs, in percent of the axis. */
  private static final double TICK_ROOM = 5;

  private static final double PERIOD_ROOM = 30;

  /** A period on the axis. */
  public record Bar(String x, String width) {}

  /** The place of the text beside a bar, and the SVG {@code text-anchor} of that text. */
  public record Caption(String x, int dx, String anchor) {}

  /**
   * Returns the axis for the rows in view. It shows up to a day, and of the flights that are under
   * way, only the last hour.
   */
  public static BoardAxis of(FlightBoard board) {
    Instant now = board.page().now();
    List<Row> rows =
        Stream.concat(
                board.own().rows().stream(),
                board.showsOthers() ? board.others().rows().stream() : Stream.empty())
            .toList();
    Instant recent = now.minus(PAST_SHOWN);
    Instant first =
        rows.stream()
            .map(row -> row.flight().end().isBefore(now) ? row.start() : later(row.start(), recent))
            .min(Comparator.naturalOrder())
            .orElse(now);
    Instant last =
        rows.stream().map(row -> row.flight().end()).max(Comparator.naturalOrder()).orElse(now);
    Instant from = later(first, earlier(recent, last.minus(LENGTH_MAX)));
    from = now.isAfter(from.minus(PAST_SHOWN)) ? earlier(from, now) : from;
    Instant to = earlier(later(last, from.plus(LENGTH_MIN)), from.plus(LENGTH_MAX));
    Duration margin = Duration.between(from, to).dividedBy(40);
    return new BoardAxis(from.minus(margin), to.plus(margin), now);
  }

  private static Instant later(Instant one, Instant other) {
    return Collections.max(List.of(one, other));
  }

  private static Instant earlier(Instant one, Instant other) {
    return Collections.min(List.of(one, other));
  }

  public List<Tick> ticks() {
    long seconds = Duration.between(start, end).toSeconds();
    long step =
        LongStream.of(TICK_STEPS_S).filter(it -> seconds <= it * TICKS_MAX).min().orElseThrow();
    return LongStream.iterate(
            Math.ceilDiv(start.getEpochSecond(), step) * step,
            second -> second < end.getEpochSecond(),
            second -> second + step)
        .mapToObj(Instant::ofEpochSecond)
        .filter(at -> x(at) > TICK_ROOM && x(at) < 100 - TICK_ROOM)
        .map(at -> new Tick(position(at), Format.clockTime(at).substring(0, "HH:mm".length())))
        .toList();
  }

  /** Returns the position of the present, or empty if the axis does not include it. */
  public Optional<String> nowPosition() {
    return now.isBefore(start) || now.isAfter(end) ? Optional.empty() : Optional.of(position(now));
  }

  /** Returns the position of an instant, or that of the nearer end of the axis. */
  public String position(Instant at) {
    return SideChart.percent(x(at));
  }

  public Bar barOf(Row row) {
    return bar(row.start(), row.flight().end());
  }

  /** Returns the stays of a sortie, or the whole of a flight that has no route. */
  public List<Bar> staysOf(Row row) {
    Optional<EnteredSortie> sortie = row.flight().sortie();
    if (sortie.isEmpty()) {
      boolean isArea = row.flight().entered().filter(it -> !it.isRoute()).isPresent();
      return isArea ? List.of(barOf(row)) : List.of();
    }
    return sortie.get().legs().stream()
        .filter(leg -> leg.kind() == EnteredSortie.Kind.STAY)
        .map(leg -> bar(leg.span().start(), leg.span().end()))
        .toList();
  }

  /** Returns the periods in which at least one of the flights is in the air. */
  public List<Bar> unionOf(List<Row> rows) {
    List<Bar> bars = new ArrayList<>();
    Instant from = start;
    Instant to = start;
    for (Row row : rows.stream().sorted(Comparator.comparing(Row::start)).toList()) {
      if (row.start().isAfter(end)) {
        break;
      }
      if (row.start().isAfter(to)) {
        if (to.isAfter(from)) {
          bars.add(bar(from, to));
        }
        from = row.start();
      }
      to = later(to, row.flight().end());
    }
    if (to.isAfter(from)) {
      bars.add(bar(from, to));
    }
    return bars;
  }

  /** Returns the positions at which the flights' conflicts begin. */
  public List<String> conflictsOf(List<Row> rows) {
    return marksOf(
        rows,
        row -> row.conflicts().stream().filter(it -> !it.arranged()).map(it -> it.overlapStart()));
  }

  /** Returns the positions at which the arranged conflicts of the flights begin. */
  public List<String> arrangedConflictsOf(List<Row> rows) {
    return marksOf(
        rows,
        row -> row.conflicts().stream().filter(it -> it.arranged()).map(it -> it.overlapStart()));
  }

  /** Returns the positions at which the flights begin to meet other flights of this party. */
  public List<String> meetingsOf(List<Row> rows) {
    return marksOf(rows, row -> row.meetings().stream().map(it -> it.meeting().start()));
  }

  /** Returns the positions at which the flights enter keep-outs. */
  public List<String> keepOutsOf(List<Row> rows) {
    return marksOf(rows, row -> row.keepOutEntries().stream());
  }

  /** Returns each position only once, so that a busy lane stays small. */
  private List<String> marksOf(List<Row> rows, Function<Row, Stream<Instant>> times) {
    return rows.stream()
        .flatMap(row -> times.apply(row).map(at -> later(at, row.start())))
        .map(at -> SideChart.percent(Math.rint(x(at))))
        .distinct()
        .toList();
  }

  /** Places the times of a flight after its bar, or else before it, or else on it. */
  public Caption captionOf(Row row) {
    if (x(row.flight().end()) < 100 - PERIOD_ROOM) {
      return new Caption(position(row.flight().end()), 10, "start");
    }
    return x(row.start()) > PERIOD_ROOM
        ? new Caption(position(row.start()), -10, "end")
        : new Caption("100%", -4, "end");
  }

  private Bar bar(Instant from, Instant to) {
    double left = Math.min(x(from), 100 - BAR_WIDTH_MIN);
    return new Bar(
        SideChart.percent(left), SideChart.percent(Math.max(x(to) - left, BAR_WIDTH_MIN)));
  }

  private double x(Instant at) {
    double share =
        (double) (at.getEpochSecond() - start.getEpochSecond())
            / (end.getEpochSecond() - start.getEpochSecond());
    return Math.clamp(100 * share, 0, 100);
  }
}
