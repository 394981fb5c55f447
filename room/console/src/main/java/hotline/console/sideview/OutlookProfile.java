package hotline.console.sideview;

import hotline.api.query.OutlookApi.FlightOutlook;
import hotline.api.query.OutlookApi.Obstacle;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.api.view.EnteredSortie.Leg;
import hotline.api.view.EnteredSortie.Span;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews.Notice;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.console.present.FlightText;
import hotline.console.present.LevelText;
import hotline.console.present.SortieLegs;
import hotline.console.sideview.MergedOutline.Box;
import hotline.console.sideview.SideChart.Block;
import hotline.console.sideview.SideChart.Sample;
import hotline.console.sideview.SideChart.Tick;
import hotline.console.sideview.SideChart.Trace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The profile of one of this party's flights after the chosen move: its line, one outline of its
 * airspace, and one outline of each thing that it meets. An early or late aircraft is drawn at its
 * real time. An instance is used for a single request.
 */
public final class OutlookProfile {
  /** The margin at each end of the chart is this part of the flight's duration. */
  private static final int MARGIN_DIVISOR = 50;

  /** The axis reaches this much above the flight, which leaves room for its label. */
  private static final double HEADROOM = 1.12;

  /** Sizes in percent of a plot of about 520 by 130 px. A narrow plot shows no labels. */
  private static final double CHARACTER_WIDTH = 1.55;

  private static final double LABEL_HEIGHT = 13;
  private static final double MARK_WIDTH = 4.2;
  private static final double MARK_HEIGHT = 16;
  private static final double TIME_WIDTH = 12;

  /** An SVG path in percent of the plot, and its CSS classes. */
  public record Shape(String style, String path) {}

  /** A text or the number of a conflict, and the position of its centre as SVG lengths. */
  public record Placed(String style, String text, String x, String y) {}

  private final PageContext page;
  private final FlightText flight;
  private final FlightOutlook outlook;
  private final SideChart chart;
  private final List<Shape> shapes = new ArrayList<>();
  private final List<List<Sample>> planLines = new ArrayList<>();
  private final List<Placed> marks = new ArrayList<>();
  private final List<Placed> labels = new ArrayList<>();

  /** The parts of the plot that a label must not cover. */
  private final List<Box> taken = new ArrayList<>();

  public OutlookProfile(
      PageContext page,
      FlightText flight,
      FlightOutlook outlook,
      List<NumberedConflict> conflicts) {
    this.page = page;
    this.flight = flight;
    this.outlook = outlook;
    List<Block> route = SortieProfile.blocksOf(outlook.picture().route());
    List<Block> blocks = SortieProfile.blocksOf(outlook.picture().blocks());
    List<Block> all = Stream.concat(route.stream(), blocks.stream()).toList();
    Instant first = Collections.min(all.stream().map(Block::start).toList());
    Instant last = Collections.max(all.stream().map(Block::end).toList());
    Duration margin = Duration.between(first, last).dividedBy(MARGIN_DIVISOR).plusSeconds(1);
    double highest = all.stream().mapToDouble(Block::ceilingFeet).max().orElseThrow();
    var frame = new Block(first.minus(margin), last.plus(margin), 0, highest * HEADROOM);
    chart =
        new SideChart(
            frame.start(),
            frame.end(),
            usesFlightLevels(flight),
            List.of(new Trace("", "", List.of(frame), List.of())));
    String side = page.partyStyleCode(flight.notice().party());
    var drawing = new FlightTraces(page, frame.start(), frame.end());
    drawing.groundBelow(flight.notice()).stream()
        .flatMap(each -> each.lines().stream())
        .forEach(line -> shapes.add(new Shape("ground", "M" + chart.areaBelow(later(line)) + "Z")));
    shapes.add(new Shape("blocks " + side, MergedOutline.of(chart, blocks).path()));
    shapes.add(new Shape("declared " + side, MergedOutline.of(chart, route).path()));
    List<MergedOutline> outlines = conflicts.stream().map(this::drawObstacle).toList();
    drawLines(drawing, side);
    conflicts.forEach(this::drawMark);
    labelFlight(side);
    for (int i = 0; i < conflicts.size(); i++) {
      labelObstacle(conflicts.get(i), outlines.get(i));
    }
  }

  /** Returns the legs that an outlook describes, before its chosen move. */
  public static Optional<EnteredSortie> sortieOf(FlightText flight, FlightOutlook outlook) {
    return Optional.ofNullable(outlook.picture().changed()).or(flight::sortie);
  }

  /** Returns whether all of a flight's airborne heights are flight levels. */
  public static boolean usesFlightLevels(FlightText flight) {
    return flight
        .sortie()
        .map(SortieProfile::usesFlightLevels)
        .orElseGet(() ->
            flight.notice().flownVolumes().stream().allMatch(it -> it.band().atStandardPressure()));
  }

  /**
   * Returns heights as the levels, in steps of 500 ft, that lie within them or nearest to them.
   * Flight levels that reach down to zero begin at {@code GND}.
   */
  public static String levelsOf(long floorFeet, long ceilingFeet, boolean asFlightLevels) {
    long low = 500 * Math.ceilDiv(Math.max(0, floorFeet), 500);
    long high = 500 * Math.floorDiv(ceilingFeet, 500);
    if (low > high) {
      low = high = 500 * Math.round((floorFeet + ceilingFeet) / 1_000.0);
    }
    if (asFlightLevels) {
      double floor = floorFeet <= 0 && high > 0 ? -500 : (double) low;
      return LevelText.nearestLevels(floor, (double) high).replaceFirst("(\\d)–FL", "$1–");
    }
    return (low == high ? "" : low + "–") + high + " ft";
  }

  private long shiftSeconds() {
    return outlook.chosen().move().seconds() + outlook.picture().delaySeconds();
  }

  private List<Sample> later(List<Sample> line) {
    return line.stream()
        .map(it -> new Sample(it.at().plusSeconds(shiftSeconds()), it.feet()))
        .toList();
  }

  private MergedOutline drawObstacle(NumberedConflict conflict) {
    var outline = MergedOutline.of(chart, SortieProfile.blocksOf(conflict.obstacle().outline()));
    shapes.add(new Shape("met " + styleOf(conflict.obstacle()), outline.path()));
    taken.addAll(outline.columns());
    return outline;
  }

  private String styleOf(Obstacle obstacle) {
    return switch (obstacle.kind()) {
      case OTHER_FLIGHT -> page.partyStyleCode(obstacle.party());
      case OWN_FLIGHT -> "ours";
      case KEEP_OUT -> "closed";
    };
  }

  /** Draws the plan. What has been flown is grey, and keeps its level whatever the choice. */
  private void drawLines(FlightTraces drawing, String side) {
    long feet = outlook.chosen().move().feet();
    double nowX = now().isPresent() ? chart.x(page.now()) : -1;
    for (List<Sample> line : linesAt(drawing, 0)) {
      if (nowX >= 0) {
        shapes.add(new Shape("plan flown", pathOf(between(line, -1, nowX))));
      }
      if (feet != 0) {
        shapes.add(new Shape("plan former", pathOf(between(line, nowX, 101))));
      }
    }
    for (List<Sample> line : linesAt(drawing, feet)) {
      planLines.add(line);
      shapes.add(new Shape("plan " + side, pathOf(between(line, nowX, 101))));
      for (double x = 0; x < 100; x += 2) {
        between(line, x, x + 2).stream().reduce(Box::including).ifPresent(taken::add);
      }
    }
  }

  private List<List<Sample>> linesAt(FlightTraces drawing, long feet) {
    Notice own = flight.notice();
    return sortieOf(flight, outlook)
        .map(sortie -> SortieProfile.traceOf(raised(sortie, feet), "", "").lines())
        .map(lines -> lines.stream().map(this::later).toList())
        .orElseGet(() ->
            drawing
                .trace("", "", own, own.flownVolumes(), new SuggestedMove(feet, shiftSeconds()))
                .lines());
  }

  private static EnteredSortie raised(EnteredSortie sortie, long feet) {
    List<Leg> legs = new ArrayList<>();
    for (Leg leg : sortie.legs()) {
      Span span = moved(leg.span(), leg.isAirborne() ? feet : 0, 0);
      legs.add(new Leg(leg.row(), leg.kind(), leg.place(), leg.level(), leg.detail(), span));
    }
    return new EnteredSortie(
        sortie.origin(),
        legs,
        sortie.volumes(),
        sortie.stays(),
        sortie.slowestFeetPerMinute(),
        sortie.climbFeetPerMinute(),
        sortie.descentFeetPerMinute(),
        sortie.readBack());
  }

  private static Span moved(Span span, long feet, long seconds) {
    return new Span(
        span.start().plusSeconds(seconds),
        span.end().plusSeconds(seconds),
        span.floorFeet() + feet,
        span.ceilingFeet() + feet);
  }

  /** Returns the points of the part of a line between two positions, as boxes without a size. */
  private List<Box> between(List<Sample> line, double left, double right) {
    List<Box> points = new ArrayList<>();
    for (int i = 1; i < line.size(); i++) {
      double fromX = chart.x(line.get(i - 1).at());
      double toX = chart.x(line.get(i).at());
      double fromY = chart.y(line.get(i - 1).feet());
      double toY = chart.y(line.get(i).feet());
      if (toX >= left && fromX <= right) {
        double slope = toX > fromX ? (toY - fromY) / (toX - fromX) : 0;
        double start = Math.max(fromX, left);
        double end = Math.min(toX, right);
        points.add(Box.around(start, fromY + slope * (start - fromX), 0, 0));
        points.add(Box.around(end, toY - slope * (toX - end), 0, 0));
      }
    }
    return points;
  }

  private static String pathOf(List<Box> points) {
    StringBuilder path = new StringBuilder();
    for (Box each : points) {
      path.append(path.isEmpty() ? 'M' : ' ');
      path.append(SideChart.format(each.left())).append(',').append(SideChart.format(each.top()));
    }
    return path.toString();
  }

  /** Places a number on the line, early in its conflict, and moves it aside if another is there. */
  private void drawMark(NumberedConflict conflict) {
    Box period = boxOf(conflict.obstacle().periods().getFirst());
    double x = Math.min(period.middleX(), period.left() + MARK_WIDTH);
    double step = x > 70 ? -1 : 1;
    Box box = markAt(x, period);
    List<Box> earlier = taken.subList(taken.size() - marks.size(), taken.size());
    while (box.left() > 0 && box.right() < 100 && earlier.stream().anyMatch(box::overlaps)) {
      box = markAt(box.middleX() + step, period);
    }
    marks.add(place(conflict.style(), String.valueOf(conflict.number()), box));
  }

  private Box markAt(double x, Box period) {
    double y =
        planLines.stream()
            .flatMap(line -> between(line, x, x).stream())
            .map(point -> Math.clamp(point.top(), period.top(), period.bottom()))
            .findFirst()
            .orElse(period.middleY());
    return Box.around(x, y, MARK_WIDTH, MARK_HEIGHT);
  }

  private Box boxOf(Span span) {
    return MergedOutline.boxOf(chart, SortieProfile.blocksOf(List.of(span)).getFirst());
  }

  private Placed place(String style, String text, Box box) {
    taken.add(box);
    return new Placed(
        style, text, SideChart.percent(box.middleX()), SideChart.percent(box.middleY()));
  }

  private void labelFlight(String side) {
    Span main = moved(outlook.main(), outlook.chosen().move().feet(), shiftSeconds());
    Instant middle =
        outlook.main().start().plus(Duration.between(main.start(), main.end()).dividedBy(2));
    Optional<Leg> leg =
        legs().filter(it -> it.isAirborne() && !it.span().end().isBefore(middle)).findFirst();
    String levels =
        outlook.chosen().move().feet() == 0 && leg.isPresent() && !usesFlightLevels(flight)
            ? leg.get().level()
            : levelsOf(main.floorFeet(), main.ceilingFeet(), usesFlightLevels(flight));
    boolean isOrbit = leg.filter(it -> it.kind() == Kind.STAY).isPresent();
    label(side, isOrbit ? Texts.plainText("board.label.orbit", levels) : levels, boxOf(main), -1);
  }

  private void labelObstacle(NumberedConflict conflict, MergedOutline outline) {
    Obstacle obstacle = conflict.obstacle();
    label(styleOf(obstacle), Texts.language().format(obstacle.name()), outline.widest(), 1);
  }

  /**
   * Writes a label next to a shape, or omits it if no side is free.
   *
   * @param side 1 to prefer the side below the shape, and -1 for the side above it
   */
  private void label(String style, String text, Box shape, int side) {
    double width = Math.min(100, CHARACTER_WIDTH * text.length());
    double reach = (shape.bottom() - shape.top() + LABEL_HEIGHT) / 2 + 1;
    double aside = (shape.right() - shape.left() + width + MARK_WIDTH) / 2;
    Stream.concat(
            Stream.of(reach, reach + 6, -reach, -reach - 6)
                .flatMap(down ->
                    Stream.of(0.0, width / 2, -width / 2)
                        .map(right -> new double[] {right, side * down})),
            Stream.of(aside, -aside).map(right -> new double[] {right, 0}))
        .map(by ->
            Box.around(
                Math.clamp(shape.middleX() + by[0], width / 2, 100 - width / 2),
                shape.middleY() + by[1],
                width,
                LABEL_HEIGHT))
        .filter(box -> box.top() > -LABEL_HEIGHT / 2 && box.bottom() < 100)
        .filter(box -> taken.stream().noneMatch(box::overlaps))
        .findFirst()
        .ifPresent(box -> labels.add(place(style, text, box)));
  }

  private Stream<Leg> legs() {
    return sortieOf(flight, outlook).stream().flatMap(each -> each.legs().stream());
  }

  public List<Shape> shapes() {
    return shapes.stream().filter(each -> !each.path().isEmpty()).toList();
  }

  public List<Placed> marks() {
    return marks;
  }

  public List<Placed> labels() {
    return labels;
  }

  /** Returns the ticks of the heights, without the lowest, which is the axis of the times. */
  public List<Tick> levelTicks() {
    return chart.levelTicks().stream().skip(1).toList();
  }

  /** Returns the present, if the flight has started and the chart contains it. */
  public Optional<Tick> now() {
    double x = chart.x(page.now());
    return outlook.times().isEmpty() && x >= 0 && x <= 100
        ? Optional.of(new Tick(SideChart.percent(x), SortieLegs.minuteOf(page.now())))
        : Optional.empty();
  }

  /**
   * Returns the times at which the flight, its stays and its conflicts begin or end, if they fit.
   */
  public List<Tick> timeTicks() {
    List<Leg> legs = legs().toList();
    Stream<Instant> planned =
        Stream.concat(
                legs.isEmpty()
                    ? Stream.of(flight.start(), flight.end())
                    : Stream.of(legs.getFirst().span().start(), legs.getLast().span().end()),
                legs()
                    .filter(each -> each.kind() != Kind.TRANSIT)
                    .flatMap(each -> Stream.of(each.span().start(), each.span().end())))
            .map(each -> each.plusSeconds(shiftSeconds()));
    Stream<Instant> met =
        outlook.picture().obstacles().stream().map(each -> each.periods().getFirst().start());
    List<Double> used = new ArrayList<>(now().map(_ -> chart.x(page.now())).stream().toList());
    List<Tick> ticks = new ArrayList<>();
    for (Instant at : Stream.concat(planned, met).toList()) {
      double x = chart.x(at);
      if (x >= 0 && x <= 100 && used.stream().allMatch(it -> Math.abs(it - x) > TIME_WIDTH)) {
        used.add(x);
        ticks.add(new Tick(SideChart.percent(x), SortieLegs.minuteOf(at)));
      }
    }
    return ticks;
  }
}
