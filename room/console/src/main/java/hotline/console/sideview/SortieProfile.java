package hotline.console.sideview;

import hotline.alarms.TitleNames;
import hotline.api.view.Certainty;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.api.view.EnteredSortie.Leg;
import hotline.api.view.EnteredSortie.Span;
import hotline.api.view.FlightViews.Band;
import hotline.api.view.FlightViews.Conflict;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.console.sideview.SideChart.Block;
import hotline.console.sideview.SideChart.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Charts the volumes of a sortie, and a line that joins the levels of its legs. */
public final class SortieProfile {
  /** The height to which a band without a ceiling is drawn. */
  private static final long HIGHEST_FEET = 66_000;

  private SortieProfile() {}

  /** Charts a sortie, and marks where its exact conflicts are. */
  public static SideChart of(PageContext page, EnteredSortie sortie, List<Conflict> conflicts) {
    SideChart.Trace own = traceOf(sortie, "sortie", Texts.plainText("sortie.profile.key"));
    Stream<SideChart.Trace> met =
        conflicts.stream()
            .filter(each -> each.certainty() == Certainty.EXACT)
            .map(each -> traceOf(page, each, own.blocks()))
            .filter(each -> !each.blocks().isEmpty());
    return new SideChart(
        Collections.min(own.blocks().stream().map(Block::start).toList()),
        Collections.max(own.blocks().stream().map(Block::end).toList()),
        usesFlightLevels(sortie),
        Stream.concat(met, Stream.of(own)).toList());
  }

  /** Returns the parts of the sortie's airspace within the period and the levels of a conflict. */
  private static SideChart.Trace traceOf(PageContext page, Conflict conflict, List<Block> sortie) {
    Band band = conflict.overlapBand();
    List<Block> overlap =
        sortie.stream()
            .map(each ->
                new Block(
                    Collections.max(List.of(each.start(), conflict.overlapStart())),
                    Collections.min(List.of(each.end(), conflict.overlapEnd())),
                    Math.max(each.floorFeet(), band.toFeet(band.floor())),
                    Math.min(each.ceilingFeet(), band.toFeet(band.ceiling()))))
            .filter(
                each -> each.start().isBefore(each.end()) && each.floorFeet() <= each.ceilingFeet())
            .toList();
    return new SideChart.Trace(
        "in-conflict " + page.partyStyleCode(conflict.otherParty()),
        TitleNames.flightOf(conflict.otherParty(), conflict.otherReference()),
        overlap,
        List.of());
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
