package hotline.flight;

import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.planner.Displacement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Computes the blocks of a broad sortie, in which each square has only the levels that are flown
 * there. All blocks have one period.
 *
 * <p>Where the aircraft climbs from the ground or descends to it, a block begins at a fixed height
 * below all land. That floor stays where it is in a move, so moved blocks follow from the old
 * blocks alone, and reveal nothing new.
 */
final class SortieBlocks {
  /**
   * The rise for which the squares of a climb from the ground, and of a descent to it, are computed
   * in advance. It is twice the default limit of a move.
   */
  private static final long HEADROOM_FEET = 4_000;

  /**
   * A height below all land, in mm above the ellipsoid. The lowest height of that datum will not
   * do: the record accepts only multiples of the terms' step, and cannot round that height down.
   */
  private static final long GROUND_MM = -1_000_000;

  private static final Comparator<HeightBand> ORDER =
      Comparator.comparing(HeightBand::datum)
          .thenComparingLong(HeightBand::floor)
          .thenComparingLong(HeightBand::ceiling);

  private SortieBlocks() {}

  private static long groundIn(Datum datum) {
    return datum == Datum.W84 ? GROUND_MM : datum.least();
  }

  /** Returns whether a block has a floor that stays where it is in a move. */
  static boolean beginsAtGround(HeightBand band) {
    return band.floor() <= groundIn(band.datum());
  }

  static List<ExactVolume> around(Sortie sortie, TimeInterval period) {
    long marginFeet = sortie.assumptions().datumMarginFeet();
    BinaryOperator<Heights> union = (one, other) -> one.including(other, marginFeet);
    var search = new GridBlocks();
    var squaresByFootprint = new IdentityHashMap<Footprint, Set<Square>>();
    Map<Square, Heights> heightsBySquare = new HashMap<>();
    Set<Square> nearGround = new HashSet<>();
    for (long riseFeet : new long[] {0, HEADROOM_FEET}) {
      Sortie raised = sortie.moved(new Displacement(riseFeet, 0), Long.MIN_VALUE).orElse(sortie);
      List<LevelChanges.Part> parts = new ArrayList<>(raised.parts());
      // A lower sortie climbs for a shorter time, and then needs the buffer of its path there.
      raised.levelVolumes().forEach(each -> parts.add(new LevelChanges.Part(each, false)));
      for (LevelChanges.Part part : parts) {
        Volume volume = part.volume().volume();
        Set<Square> squares =
            squaresByFootprint.computeIfAbsent(
                volume.footprint(), _ -> search.squaresOf(part.volume()));
        Heights heights = Heights.of(volume.heights()).raised(-riseFeet);
        if (riseFeet == 0 || part.reachesGround()) {
          squares.forEach(each -> heightsBySquare.merge(each, heights, union));
        }
        if (part.reachesGround()) {
          nearGround.addAll(squares);
        }
      }
    }
    boolean hasOneBand = sortie.assumptions().hasOneBand();
    Heights overall = heightsBySquare.values().stream().reduce(union).orElseThrow();
    return toBlocks(
        heightsBySquare,
        (square, heights) -> {
          HeightBand band = GridBlocks.roundedOutward((hasOneBand ? overall : heights).toBand());
          return (hasOneBand ? !nearGround.isEmpty() : nearGround.contains(square))
              ? fromGround(band)
              : band;
        },
        period);
  }

  /**
   * Returns blocks that contain some earlier blocks and a route that was changed in flight. Every
   * square gains all heights that any square lacked, so a comparison with the earlier blocks does
   * not show where the aircraft climbs or descends.
   */
  static List<ExactVolume> widened(List<ExactVolume> earlier, FlownRoute route, long marginFeet) {
    TimeInterval period =
        GridBlocks.periodAround(
            Stream.concat(earlier.stream(), route.volumes().stream()).toList(), earlier);
    BinaryOperator<Heights> union = (one, other) -> one.including(other, marginFeet);
    Map<Square, Heights> heightsBySquare = new HashMap<>();
    for (ExactVolume block : earlier) {
      Square.ofRectangle(block.volume().footprint())
          .forEach(
              each -> heightsBySquare.merge(each, Heights.of(block.volume().heights()), union));
    }
    Map<Square, Heights> newSquares = new HashMap<>();
    List<Heights> gains = new ArrayList<>();
    var search = new GridBlocks();
    for (ExactVolume each : route.volumes()) {
      Heights needed = Heights.of(each.volume().heights());
      for (Square square : search.squaresOf(each)) {
        Heights held = heightsBySquare.get(square);
        if (held == null) {
          newSquares.merge(square, needed, union);
          continue;
        }
        Heights all = union.apply(held, needed);
        boolean isConverted = all.datum() != held.datum();
        if (isConverted || all.ceiling() > held.ceiling()) {
          gains.add(new Heights(all.datum(), all.ceiling(), all.ceiling()));
        }
        if (all.floor() < (isConverted ? held.asPressure(marginFeet) : held).floor()) {
          gains.add(new Heights(all.datum(), all.floor(), all.floor()));
        }
      }
    }
    heightsBySquare.putAll(newSquares);
    gains.stream()
        .reduce(union)
        .ifPresent(
            gained -> heightsBySquare.replaceAll((_, heights) -> union.apply(heights, gained)));
    return toBlocks(heightsBySquare, period);
  }

  private static List<ExactVolume> toBlocks(
      Map<Square, Heights> heightsBySquare, TimeInterval period) {
    return toBlocks(
        heightsBySquare,
        (_, heights) -> {
          // A floor below sea level would show the elevation of a field, and grow with each change.
          HeightBand band = GridBlocks.roundedOutward(heights.toBand());
          return band.floor() < 0 ? fromGround(band) : band;
        },
        period);
  }

  private static HeightBand fromGround(HeightBand band) {
    long floor = Math.min(band.floor(), groundIn(band.datum()));
    return new Heights(band.datum(), floor, band.highest()).toBand();
  }

  private static List<ExactVolume> toBlocks(
      Map<Square, Heights> heightsBySquare,
      BiFunction<Square, Heights, HeightBand> bandOf,
      TimeInterval period) {
    SortedMap<HeightBand, Set<Square>> squaresByBand = new TreeMap<>(ORDER);
    heightsBySquare.forEach((square, heights) ->
        squaresByBand
            .computeIfAbsent(bandOf.apply(square, heights), _ -> new HashSet<>())
            .add(square));
    List<ExactVolume> blocks = new ArrayList<>();
    squaresByBand.forEach((band, squares) ->
        Square.toRectangles(squares)
            .forEach(each -> blocks.add(new ExactVolume(new Volume(each, band, period), null))));
    return List.copyOf(blocks);
  }

  /** Returns the blocks after a move, or empty if a height or time would be out of range. */
  static Optional<List<ExactVolume>> moved(List<ExactVolume> blocks, Displacement move) {
    List<ExactVolume> moved = new ArrayList<>();
    for (ExactVolume each : blocks) {
      HeightBand band = each.volume().heights();
      Datum datum = band.datum();
      long change = move.heightChangeIn(datum);
      long floor = beginsAtGround(band) ? band.floor() : band.floor() + change;
      Volume later = each.shifted(move.us(), 0).map(ExactVolume::volume).orElse(null);
      if (later == null || HeightBand.check(datum, floor, band.ceiling() + change).isPresent()) {
        return Optional.empty();
      }
      moved.add(
          new ExactVolume(
              new Volume(
                  later.footprint(),
                  new HeightBand(datum, floor, band.ceiling() + change),
                  later.times()),
              null));
    }
    return Optional.of(moved);
  }
}
