package hotline.console.sideview;

import hotline.api.input.DeclaredPath;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews.Band;
import hotline.api.view.FlightViews.Notice;
import hotline.api.view.FlightViews.Volume;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.console.sideview.SideChart.Block;
import hotline.console.sideview.SideChart.Sample;
import hotline.console.sideview.SideChart.Trace;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Draws flights and the ground for a chart that shows the period from start to end. */
record FlightTraces(PageContext page, Instant start, Instant end) {
  static final SuggestedMove NO_MOVE = new SuggestedMove(0, 0);

  /** Returns a flight's known volumes or, if there are none, its coarse extent in the record. */
  Trace trace(String style, String label, Notice flight, SuggestedMove move) {
    return trace(style, label, flight, flight.volumes(), move);
  }

  /** Works like {@link #trace(String, String, Notice, SuggestedMove)} for the given volumes. */
  Trace trace(String style, String label, Notice flight, List<Volume> volumes, SuggestedMove move) {
    List<Block> blocks = new ArrayList<>();
    List<List<Sample>> lines = new ArrayList<>();
    if (volumes.isEmpty()) {
      blocks.add(block(flight.band(), flight.start(), flight.end(), move));
    }
    for (Volume volume : volumes) {
      Block block = block(volume.band(), volume.start(), volume.end(), move);
      if (block.end().isBefore(start) || block.start().isAfter(end)) {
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
    // A block at one level has no height on the chart.
    for (Block each : blocks) {
      if (hasOneLevel(each)) {
        lines.add(
            List.of(
                new Sample(each.start(), each.floorFeet()),
                new Sample(each.end(), each.floorFeet())));
      }
    }
    if (!move.equals(NO_MOVE)) {
      blocks.removeIf(FlightTraces::hasOneLevel);
    }
    return new Trace(style + " " + page.partyStyleCode(flight.party()), label, blocks, lines);
  }

  private static boolean hasOneLevel(Block block) {
    return block.ceilingFeet() - block.floorFeet() <= 1;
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

  private static Block block(Band band, Instant from, Instant to, SuggestedMove move) {
    double offset = move.feet();
    // A floor that is shown as GND must not extend the axis below sea level.
    boolean isGround = band.startsAtGround() || (band.atStandardPressure() && band.floor() < 0);
    double ceiling = band.toFeet(band.ceiling());
    return new Block(
        from.plusSeconds(move.seconds()),
        to.plusSeconds(move.seconds()),
        (isGround && ceiling > 0 ? 0 : band.toFeet(band.floor())) + offset,
        ceiling + offset);
  }

  /**
   * Returns the highest ground under each of this party's volumes in the chart. The result is empty
   * if any terrain is unknown, and for flight levels, which have no fixed relation to the ground.
   */
  Optional<Trace> groundBelow(Notice own) {
    if (own.band().atStandardPressure()) {
      return Optional.empty();
    }
    List<Sample> line = new ArrayList<>();
    for (Volume volume : own.flownVolumes()) {
      if (volume.end().isBefore(start) || volume.start().isAfter(end)) {
        continue;
      }
      OptionalLong feet = page.api().fieldReader().highestGroundFeet(volume);
      if (feet.isEmpty()) {
        return Optional.empty();
      }
      line.add(new Sample(volume.start(), (double) feet.getAsLong()));
      line.add(new Sample(volume.end(), (double) feet.getAsLong()));
    }
    return line.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Trace("ground", Texts.plainText("side.ground"), List.of(), List.of(line)));
  }
}
