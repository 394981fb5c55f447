package hotline.console.sideview;

import hotline.console.page.Format;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A chart of levels against time. Its coordinates are percentages of the plot, so that it fits any
 * width while its text keeps its size. If it offers levels to choose from, the heights below them
 * are compressed, so that each level is large enough to be pressed.
 */
public final class SideChart {
  private static final long[] LEVEL_STEPS_FT = {500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000};
  private static final long[] TIME_STEPS_S = {
    60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 21_600, 43_200, 86_400
  };
  private static final int INTERVALS_MAX = 5;
  private static final double LEVEL_MARGIN_FT = 300;
  private static final long SECONDS_PER_DAY = 86_400;

  /** The share of the plot's height that the compressed heights take, in percent. */
  private static final double COMPRESSED_PERCENT = 15;

  /** The room that a name in the plot needs, in percent of the plot. */
  private static final double NAME_WIDTH_PERCENT = 20;

  private static final double NAME_HEIGHT_PERCENT = 9;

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

  /** The name of some nearby airspace, and its place in the plot. */
  public record Name(String style, String text, double x, double y) {}

  /** A level that can be chosen by following a link, and the heights that stand for it. */
  public record Choice(
      String style, String label, String url, double floorFeet, double ceilingFeet) {}

  private final Instant start;
  private final Instant end;
  private final boolean flightLevels;
  private final List<Trace> traces;
  private final List<Trace> nearby;
  private final List<Choice> choices;
  private final long levelStep;
  private final long bottom;
  private final long top;

  /** The height below which the axis is compressed, or the bottom if it is not. */
  private final double knee;

  SideChart(Instant start, Instant end, boolean flightLevels, List<Trace> traces) {
    this(start, end, flightLevels, traces, List.of(), List.of());
  }

  /**
   * Creates a chart whose axis includes all traces and choices.
   *
   * @param nearby other airspace, which is drawn only as far as the axes reach
   * @param choices the levels that can be chosen, lowest first
   */
  SideChart(
      Instant start,
      Instant end,
      boolean flightLevels,
      List<Trace> traces,
      List<Trace> nearby,
      List<Choice> choices) {
    this.start = start;
    this.end = end;
    this.flightLevels = flightLevels;
    this.traces = traces;
    this.nearby = nearby;
    this.choices = choices;
    DoubleSummaryStatistics heights = new DoubleSummaryStatistics();
    for (Trace trace : traces) {
      trace.blocks().forEach(block -> heights.accept(block.floorFeet()));
      trace.blocks().forEach(block -> heights.accept(block.ceilingFeet()));
      trace.lines().forEach(line -> line.forEach(sample -> heights.accept(sample.feet())));
    }
    choices.forEach(choice -> heights.accept(choice.floorFeet()));
    choices.forEach(choice -> heights.accept(choice.ceilingFeet()));
    double lowest = heights.getCount() == 0 ? 0 : heights.getMin();
    // The margin alone does not take the axis below sea level.
    double low = Math.max(lowest - LEVEL_MARGIN_FT, lowest < 0 ? -Double.MAX_VALUE : 0);
    double high = (heights.getCount() == 0 ? 0 : heights.getMax()) + LEVEL_MARGIN_FT;
    double lowestChoice = choices.isEmpty() ? low : choices.getFirst().floorFeet();
    boolean compresses = lowestChoice - low > (high - low) * 2 * COMPRESSED_PERCENT / 100;
    levelStep =
        chooseStep(
            LEVEL_STEPS_FT,
            high - (compresses ? lowestChoice : low),
            choices.isEmpty() ? INTERVALS_MAX - 1 : INTERVALS_MAX + 2);
    bottom = (long) Math.floor(low / levelStep) * levelStep;
    top = (long) Math.ceil(high / levelStep) * levelStep;
    knee = compresses ? lowestChoice : (double) bottom;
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

  public List<Trace> nearby() {
    return nearby;
  }

  public List<Choice> choices() {
    return choices;
  }

  /** Returns the names of the nearby airspace, apart from those that would cover an earlier one. */
  public List<Name> names() {
    List<Name> names = new ArrayList<>();
    for (Trace trace : nearby) {
      trace.blocks().stream()
          .filter(it -> !trace.label().isEmpty() && x(it.end()) > 0 && x(it.start()) < 100)
          .filter(it -> it.ceilingFeet() >= knee && it.floorFeet() <= top)
          .flatMap(it -> placesIn(trace, it))
          .filter(name -> names.stream().noneMatch(other -> covers(name, other)))
          .findFirst()
          .ifPresent(names::add);
    }
    return names;
  }

  /** Returns the places for a name: the middle of a block, and then its two ends. */
  private Stream<Name> placesIn(Trace trace, Block block) {
    double half = NAME_WIDTH_PERCENT / 2;
    double left = Math.clamp(x(block.start()), half, 100 - half);
    double right = Math.clamp(x(block.end()), half, 100 - half);
    double y = (Math.max(0, y(block.ceilingFeet())) + Math.min(100, y(block.floorFeet()))) / 2;
    return Stream.of((left + right) / 2, right, left)
        .map(x -> new Name(trace.style(), trace.label(), x, y));
  }

  private static boolean covers(Name one, Name other) {
    return Math.abs(one.x - other.x) < NAME_WIDTH_PERCENT
        && Math.abs(one.y - other.y) < NAME_HEIGHT_PERCENT;
  }

  /** Returns the position of a height, as an SVG length. */
  public String positionOf(double feet) {
    return percent(y(feet));
  }

  /** Returns the height of a choice in the plot, as an SVG length. */
  public String heightOf(Choice choice) {
    return percent(y(choice.floorFeet()) - y(choice.ceilingFeet()));
  }

  /** Returns the position below which the heights are compressed, or empty if none are. */
  public Optional<String> kneePosition() {
    return knee > bottom ? Optional.of(positionOf(knee)) : Optional.empty();
  }

  public static String percent(double value) {
    return format(value) + "%";
  }

  public List<Tick> levelTicks() {
    List<Tick> ticks = new ArrayList<>();
    for (long feet = bottom; feet <= top; feet += levelStep) {
      if (feet == bottom || feet >= knee) {
        ticks.add(new Tick(positionOf((double) feet), formatLevel((double) feet, flightLevels)));
      }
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

  /** Returns the SVG points of a line, which bends where the compressed heights begin. */
  public String points(List<Sample> line) {
    List<Sample> bent = new ArrayList<>();
    for (Sample next : line) {
      Sample last = bent.isEmpty() ? next : bent.getLast();
      if ((last.feet() - knee) * (next.feet() - knee) < 0) {
        double share = (knee - last.feet()) / (next.feet() - last.feet());
        long millis = next.at().toEpochMilli() - last.at().toEpochMilli();
        bent.add(new Sample(last.at().plusMillis(Math.round(share * millis)), knee));
      }
      bent.add(next);
    }
    return bent.stream()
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

  private double x(Instant at) {
    return 100.0
        * (at.toEpochMilli() - start.toEpochMilli())
        / (end.toEpochMilli() - start.toEpochMilli());
  }

  private double y(double feet) {
    double kneeY = knee > bottom ? 100 - COMPRESSED_PERCENT : 100;
    return feet < knee && knee > bottom
        ? kneeY + COMPRESSED_PERCENT * (knee - feet) / (knee - bottom)
        : kneeY * (top - feet) / (top - knee);
  }

  private static String format(double percent) {
    return String.format(Locale.ROOT, "%.1f", percent);
  }
}
