package hotline.console.sideview;

import hotline.api.query.OutlookApi.FlightOutlook;
import hotline.api.query.OutlookApi.Nearby;
import hotline.api.query.OutlookApi.Prospect;
import hotline.api.view.EnteredSortie.Span;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews.Notice;
import hotline.api.view.PlanViews;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.console.present.FlightText;
import hotline.console.present.LevelText;
import hotline.console.sideview.SideChart.Block;
import hotline.console.sideview.SideChart.Choice;
import hotline.console.sideview.SideChart.Trace;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Draws the whole of one of this party's flights, with what is near it and the chosen move. */
public record OutlookProfile(PageContext page, FlightText flight, FlightOutlook outlook) {
  /** The margin at each end of the chart is this part of the flight's duration. */
  private static final int MARGIN_DIVISOR = 20;

  private static final double ALL_HEIGHTS_FEET = 100_000;

  /** Returns the chart, in which each level links to the address that {@code urlOf} gives. */
  public SideChart chart(Function<SuggestedMove, String> urlOf) {
    Notice own = flight.notice();
    SuggestedMove move = outlook.chosen().move();
    // The blocks of a broad flight can conflict before its take-off and after its landing.
    boolean isBroad = own.broad() != null;
    Instant first = isBroad ? own.start() : flight.start();
    Instant last = isBroad ? own.end() : flight.end();
    Duration margin = Duration.between(first, last).dividedBy(MARGIN_DIVISOR).plusMinutes(1);
    Instant start = first.plusSeconds(Math.min(0, move.seconds())).minus(margin);
    Instant end = last.plusSeconds(Math.max(0, move.seconds())).plus(margin);
    FlightTraces drawing = new FlightTraces(page, start, end);
    String colour = page.partyStyleCode(own.party());
    List<Trace> traces = new ArrayList<>();
    if (!move.equals(FlightTraces.NO_MOVE)) {
      traces.add(
          new Trace(
              "proposed " + colour, "", SortieProfile.blocksOf(outlook.outline()), List.of()));
    }
    traces.add(
        flight
            .sortie()
            .map(sortie -> SortieProfile.traceOf(sortie, "sortie " + colour, ""))
            .orElseGet(
                () -> drawing.trace("own", "", own, own.flownVolumes(), FlightTraces.NO_MOVE)));
    if (isBroad) {
      traces.add(drawing.trace("blocks " + colour, "", own, FlightTraces.NO_MOVE));
    }
    drawing
        .groundBelow(own)
        .ifPresent(it -> traces.add(new Trace(it.style(), "", it.blocks(), it.lines())));
    List<Trace> nearby = new ArrayList<>(outlook.nearby().stream().map(this::traceOf).toList());
    nearby.add(
        new Trace(
            "overlap",
            "",
            outlook.conflicts().stream()
                .map(it -> new Block(it.start(), it.end(), -ALL_HEIGHTS_FEET, ALL_HEIGHTS_FEET))
                .toList(),
            List.of()));
    return new SideChart(start, end, usesFlightLevels(), traces, nearby, choices(urlOf));
  }

  private Trace traceOf(Nearby nearby) {
    return new Trace(
        styleOf(nearby.kind()) + " " + page.partyStyleCode(nearby.party()),
        Texts.language().format(nearby.name()),
        SortieProfile.blocksOf(nearby.spans()),
        List.of());
  }

  /** Returns the CSS class of a finding, or of a kind of nearby airspace. */
  public static String styleOf(Enum<?> value) {
    return "is-" + value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private List<Choice> choices(Function<SuggestedMove, String> urlOf) {
    List<Prospect> levels = outlook.levels();
    if (levels.size() < 2) {
      return List.of();
    }
    long stepFeet = Long.MAX_VALUE;
    for (int i = 1; i < levels.size(); i++) {
      stepFeet = Math.min(stepFeet, levels.get(i).move().feet() - levels.get(i - 1).move().feet());
    }
    List<Choice> choices = new ArrayList<>();
    for (Prospect each : levels) {
      double feet = SortieProfile.middleOf(outlook.main()) + each.move().feet();
      boolean isChosen = each.move().equals(outlook.chosen().move());
      choices.add(
          new Choice(
              styleOf(each.finding()) + (isChosen ? " chosen" : ""),
              describe(levelAfter(each.move()), each),
              urlOf.apply(each.move()),
              feet - stepFeet / 2.0,
              feet + stepFeet / 2.0));
    }
    return choices;
  }

  /** Returns a time or a level together with what is known about it. */
  public static String describe(String value, Prospect prospect) {
    return Texts.plainText(
        "board.prospect", value, Sentence.displayNameOf("board.finding", prospect.finding()));
  }

  /**
   * Returns the level of the flight's longest part after a move. Heights that are not flight levels
   * have been converted, so only their change is given.
   */
  public String levelAfter(SuggestedMove move) {
    Span main = outlook.main();
    if (!usesFlightLevels()) {
      return Texts.language().format(PlanViews.describeMove(move.feet(), 0));
    }
    return LevelText.nearestLevels(
        (double) (main.floorFeet() + move.feet()), (double) (main.ceilingFeet() + move.feet()));
  }

  private boolean usesFlightLevels() {
    return flight
        .sortie()
        .map(SortieProfile::usesFlightLevels)
        .orElseGet(() ->
            flight.notice().flownVolumes().stream().allMatch(it -> it.band().atStandardPressure()));
  }
}
