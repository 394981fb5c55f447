package hotline.console.sideview;

import hotline.api.input.DeclaredPath;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews.Band;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.FlightViews.Notice;
import hotline.api.view.FlightViews.Volume;
import hotline.api.view.PlanViews;
import hotline.console.conflict.ConflictText;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.console.present.FlightText;
import hotline.console.sideview.SideChart.Block;
import hotline.console.sideview.SideChart.Sample;
import hotline.console.sideview.SideChart.Trace;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Draws and describes the two flights of a conflict, and the moves of this party's flight. */
public record ConflictProfile(PageContext page, Conflict conflict, Notice own, Notice other) {
  private static final Duration MARGIN_MIN = Duration.ofMinutes(4);
  private static final SuggestedMove NO_MOVE = new SuggestedMove(0, 0);

  /** Returns the profile of a conflict, or null if one of its flights is not known. */
  public static @Nullable ConflictProfile of(PageContext page, Conflict conflict) {
    Notice own = page.findNotice(conflict.ownEntity()).orElse(null);
    Notice other = page.findNotice(conflict.otherEntity()).orElse(null);
    return own == null || other == null ? null : new ConflictProfile(page, conflict, own, other);
  }

  public String ownName() {
    return FlightText.nameOf(own);
  }

  /** Returns the chart, which includes this party's flight after {@code proposal}, if any. */
  public SideChart chart(@Nullable SuggestedMove proposal) {
    String party = Format.party(other.party());
    String ownStyle = page.partyStyleCode(own.party());
    List<Trace> traces = new ArrayList<>();
    traces.add(trace("own " + ownStyle, ownName(), own, NO_MOVE));
    traces.add(
        trace(
            "other " + page.partyStyleCode(other.party()),
            Texts.plainText(
                other.volumes().isEmpty() ? "side.approximate" : "side.disclosed", party),
            other,
            NO_MOVE));
    if (proposal != null) {
      traces.add(trace("proposed " + ownStyle, describe(proposal).toPlainText(), own, proposal));
    }
    List<Sample> ground = groundLine();
    if (!ground.isEmpty()) {
      traces.add(new Trace("ground", Texts.plainText("side.ground"), List.of(), List.of(ground)));
    }
    return new SideChart(start(), end(), own.band().atStandardPressure(), traces);
  }

  /**
   * Returns the highest ground under each of this party's volumes in the chart. The result is empty
   * if any terrain is unknown, and for flight levels, which have no fixed relation to the ground.
   */
  private List<Sample> groundLine() {
    if (own.band().atStandardPressure()) {
      return List.of();
    }
    List<Sample> line = new ArrayList<>();
    for (Volume volume : own.flownVolumes()) {
      if (volume.end().isBefore(start()) || volume.start().isAfter(end())) {
        continue;
      }
      OptionalLong feet = page.api().fieldReader().highestGroundFeet(volume);
      if (feet.isEmpty()) {
        return List.of();
      }
      line.add(new Sample(volume.start(), (double) feet.getAsLong()));
      line.add(new Sample(volume.end(), (double) feet.getAsLong()));
    }
    return line;
  }

  private Duration margin() {
    Duration half = Duration.between(conflict.overlapStart(), conflict.overlapEnd()).dividedBy(2);
    return half.compareTo(MARGIN_MIN) > 0 ? half : MARGIN_MIN;
  }

  private Instant start() {
    Instant earliest = conflict.overlapStart().minus(margin());
    return (earliest.isAfter(page.now()) ? earliest : page.now()).truncatedTo(ChronoUnit.MINUTES);
  }

  private Instant end() {
    return conflict.overlapEnd().plus(margin());
  }

  /** Returns a flight's known volumes or, if there are none, its coarse extent in the record. */
  private Trace trace(String style, String label, Notice flight, SuggestedMove move) {
    List<Block> blocks = new ArrayList<>();
    List<List<Sample>> lines = new ArrayList<>();
    if (flight.volumes().isEmpty()) {
      blocks.add(block(flight.band(), flight.start(), flight.end(), move));
    }
    for (Volume volume : flight.volumes()) {
      Block block = block(volume.band(), volume.start(), volume.end(), move);
      if (block.end().isBefore(start()) || block.start().isAfter(end())) {
        continue;
      }
      double offset = move.feet();
      List<Sample> line =
          DeclaredPath.of(volume).stream()
              .map(point ->
                  new Sample(point.at().plusSeconds(move.seconds()), point.feet() + offset))
              .toList();
      if (!line.isEmpty()) {
        lines.add(line);
      }
      if (line.isEmpty() || move.equals(NO_MOVE)) {
        addMerging(blocks, block);
      }
    }
    return new Trace(style, label, blocks, lines);
  }

  /** Joins consecutive blocks at the same levels, so that a route is drawn as one band. */
  private static void addMerging(List<Block> blocks, Block next) {
    Block last = blocks.isEmpty() ? null : blocks.getLast();
    if (last != null
        && last.floorFeet() == next.floorFeet()
        && last.ceilingFeet() == next.ceilingFeet()
        && !next.start().isBefore(last.start())
        && !next.start().isAfter(last.end())
        && next.end().isAfter(last.end())) {
      blocks.set(
          blocks.size() - 1,
          new Block(last.start(), next.end(), last.floorFeet(), last.ceilingFeet()));
    } else {
      blocks.add(next);
    }
  }

  private Block block(Band band, Instant from, Instant to, SuggestedMove move) {
    double offset = move.feet();
    return new Block(
        from.plusSeconds(move.seconds()),
        to.plusSeconds(move.seconds()),
        band.toFeet(band.floor()) + offset,
        band.toFeet(band.ceiling()) + offset);
  }

  /** Describes a move as an instruction. A flight at one constant level is given its new level. */
  public Html describe(SuggestedMove move) {
    if (move.seconds() != 0) {
      return page.text("side.move", PlanViews.describeMove(move.feet(), move.seconds()));
    }
    List<Double> levels =
        own.flownVolumes().stream().allMatch(volume -> volume.path() != null)
            ? own.flownVolumes().stream()
                .flatMap(volume -> DeclaredPath.of(volume).stream())
                .map(DeclaredPath.Point::feet)
                .distinct()
                .limit(2)
                .toList()
            : List.of();
    if (levels.size() == 1 && own.band().atStandardPressure()) {
      String level = SideChart.formatLevel(levels.getFirst() + move.feet(), true);
      return page.text(move.feet() < 0 ? "side.descend-to" : "side.climb-to", level);
    }
    return page.text("side.move", PlanViews.describeMove(move.feet(), 0));
  }

  /** Returns the text equivalent of the chart. */
  public Html description() {
    return page.text(
        "side.conflict.description",
        ownName(),
        FlightText.of(page, own).levels(),
        Format.party(other.party()),
        new ConflictText(page, conflict).levels(),
        Format.periodHtml(conflict.overlapStart(), conflict.overlapEnd(), page.now()));
  }

  public boolean mixesHeightReferences() {
    return own.band().atStandardPressure() != other.band().atStandardPressure();
  }
}
