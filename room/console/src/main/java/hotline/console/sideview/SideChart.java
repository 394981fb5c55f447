package hotline.console.sideview;

import hotline.console.page.Format;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A chart of levels against time. Its coordinates are percentages of the plot, so that it fits any
 * width while its text keeps its size.
 */
public final class SideChart {
  private static final long[] LEVEL_STEPS_FT = {500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000};
  private static final long[] TIME_STEPS_S = {
    60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 21_600, 43_200, 86_400
  };
  private static final int INTERVALS_MAX = 5;
  private static final double LEVEL_MARGIN_FT = 300;
  private static final long SECONDS_PER_DAY = 86_400;

  /** A height at an instant. */
  public record Sample(Instant at, double feet) {}

  /** A band of heights that is occupied for a period. */
  public record Block(Instant start, Instant end, double floorFeet, double ceilingFeet) {}

  /**
   * A flight, a proposed move or the ground.
   *
   * @param style the CSS classes
   */
  public record Trace(String style, String label, List<Block> blocks, List<List<Sample>> lines) {}

  /** A label of an axis, and its position on that axis. */
  public record Tick(String position, String label) {}

  private final Instant start;
  private final Instant end;
  private final boolean flightLevels;
  private final List<Trace> traces;
  private final long levelStep;
  private final long bottom;
  private final long top;

  SideChart(Instant start, Instant end, boolean flightLevels, List<Trace> traces) {
    this.start = start;
    this.end = end;
    this.flightLevels = flightLevels;
    this.traces = traces;
    DoubleSummaryStatistics heights = new DoubleSummaryStatistics();
    for (Trace trace : traces) {
      trace.blocks().forEach(block -> heights.accept(block.floorFeet()));
      trace.blocks().forEach(block -> heights.accept(block.ceilingFeet()));
      trace.lines().forEach(line -> line.forEach(sample -> heights.accept(sample.feet())));
    }
    double lowest = heights.getCount() == 0 ? 0 : heights.getMin();
    // The margin alone does not take the axis below sea level.
    double low = Math.max(lowest - LEVEL_MARGIN_FT, lowest < 0 ? -Double.MAX_VALUE : 0);
    double high = (heights.getCount() == 0 ? 0 : heights.getMax()) + LEVEL_MARGIN_FT;
    levelStep = chooseStep(LEVEL_STEPS_FT, high - low, INTERVALS_MAX - 1);
    bottom = (long) Math.floor(low / levelStep) * levelStep;
    top = (long) Math.ceil(high / levelStep) * levelStep;
  }

  private static long chooseStep(long[] steps, double range, int intervals) {
    long largest = steps[steps.length - 1];
    return LongStream.of(steps)
        .filter(step -> range <= step * intervals)
        .findFirst()
        .orElse((long) Math.ceil(range / intervals / largest) * largest);
  }

  public List<Trace> traces() {
    return traces;
  }

  public static String percent(double value) {
    return format(value) + "%";
  }

  public List<Tick> levelTicks() {
    List<Tick> ticks = new ArrayList<>();
    for (long feet = bottom; feet <= top; feet += levelStep) {
      ticks.add(new Tick(percent(y((double) feet)), formatLevel((double) feet, flightLevels)));
    }
    return ticks;
  }

  static String formatLevel(double feet, boolean flightLevel) {
    return flightLevel && feet >= 0
        ? String.format(Locale.ROOT, "FL%03d", Math.round(feet / 100))
        : Math.round(feet) + " ft";
  }

  public List<Tick> timeTicks() {
    long first = start.getEpochSecond() + 1;
    long step = chooseStep(TIME_STEPS_S, (double) (end.getEpochSecond() - first), INTERVALS_MAX);
    List<Tick> ticks = new ArrayList<>();
    for (long second = Math.ceilDiv(first, step) * step;
        second < end.getEpochSecond();
        second += step) {
      Instant at = Instant.ofEpochSecond(second);
      String label =
          step < SECONDS_PER_DAY
              ? Format.clockTime(at).substring(0, 5)
              : at.toString().substring(5, 10);
      ticks.add(new Tick(percent(x(at)), label));
    }
    return ticks;
  }

  /** Returns the SVG points of a line. */
  public String points(List<Sample> line) {
    return line.stream()
        .map(sample -> format(x(sample.at())) + "," + format(y(sample.feet())))
        .collect(Collectors.joining(" "));
  }

  /** Returns the SVG points of the area between a line and the bottom of the chart. */
  public String areaBelow(List<Sample> line) {
    List<Sample> corners = new ArrayList<>(line);
    corners.add(new Sample(line.getLast().at(), (double) bottom));
    corners.add(new Sample(line.getFirst().at(), (double) bottom));
    return points(corners);
  }

  /** Returns the SVG points of a block's outline. */
  public String outline(Block block) {
    return points(
        List.of(
            new Sample(block.start(), block.floorFeet()),
            new Sample(block.end(), block.floorFeet()),
            new Sample(block.end(), block.ceilingFeet()),
            new Sample(block.start(), block.ceilingFeet())));
  }

  /** Returns the SVG points of a period at all heights. */
  public String period(Instant from, Instant to) {
    return outline(new Block(from, to, bottom, top));
  }

  double x(Instant at) {
    return 100.0
        * (at.toEpochMilli() - start.toEpochMilli())
        / (end.toEpochMilli() - start.toEpochMilli());
  }

  double y(double feet) {
    return 100 * (top - feet) / (top - bottom);
  }

  static String format(double percent) {
    return String.format(Locale.ROOT, "%.1f", percent);
  }
}
