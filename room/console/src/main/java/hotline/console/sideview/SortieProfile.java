package hotline.console.sideview;

import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.api.view.EnteredSortie.Leg;
import hotline.api.view.EnteredSortie.Span;
import hotline.console.sideview.SideChart.Block;
import hotline.console.sideview.SideChart.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Charts the volumes of a sortie, and a line that joins the levels of its legs. */
public final class SortieProfile {
  /** The height to which a band without a ceiling is drawn. */
  private static final long HIGHEST_FEET = 66_000;

  private SortieProfile() {}

  public static SideChart of(EnteredSortie sortie) {
    SideChart.Trace trace = traceOf(sortie, "sortie", "");
    return new SideChart(
        Collections.min(trace.blocks().stream().map(Block::start).toList()),
        Collections.max(trace.blocks().stream().map(Block::end).toList()),
        usesFlightLevels(sortie),
        List.of(trace));
  }

  static SideChart.Trace traceOf(EnteredSortie sortie, String style, String label) {
    return new SideChart.Trace(style, label, blocksOf(sortie.volumes()), List.of(lineOf(sortie)));
  }

  static List<Block> blocksOf(List<Span> spans) {
    return spans.stream()
        .map(it -> new Block(it.start(), it.end(), drawn(it.floorFeet()), drawn(it.ceilingFeet())))
        .toList();
  }

  static boolean usesFlightLevels(EnteredSortie sortie) {
    return sortie.legs().stream()
        .filter(Leg::isAirborne)
        .allMatch(leg -> leg.level().matches("(?i)F.*"));
  }

  private static List<Sample> lineOf(EnteredSortie sortie) {
    Leg previous = sortie.legs().getFirst();
    List<Sample> line = new ArrayList<>();
    line.add(new Sample(previous.span().start(), middleOf(previous.span())));
    for (Leg leg : sortie.legs()) {
      double from = middleOf(previous.span());
      double to = middleOf(leg.span());
      Duration change =
          Duration.ofSeconds(
              Math.round(
                  60
                      * Math.abs(to - from)
                      / (double)
                          (to > from
                              ? sortie.climbFeetPerMinute()
                              : sortie.descentFeetPerMinute())));
      Instant start = leg.span().start();
      // The aircraft arrives at the level of a landing, and at that of a stay after a transit.
      boolean arrives =
          leg.kind() == Kind.LANDING
              || (leg.kind() == Kind.STAY && previous.kind() == Kind.TRANSIT);
      Instant begins = arrives ? start.minus(change) : start;
      Instant ends = arrives ? start : start.plus(change);
      line.add(new Sample(Collections.max(List.of(begins, line.getLast().at())), from));
      line.add(new Sample(Collections.min(List.of(ends, leg.span().end())), to));
      previous = leg;
    }
    line.add(new Sample(previous.span().end(), middleOf(previous.span())));
    return line;
  }

  static double middleOf(Span span) {
    return (drawn(span.floorFeet()) + drawn(span.ceilingFeet())) / 2;
  }

  private static double drawn(long feet) {
    return (double) Math.clamp(feet, 0, HIGHEST_FEET);
  }
}
