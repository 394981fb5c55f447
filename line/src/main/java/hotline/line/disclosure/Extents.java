package hotline.line.disclosure;

import hotline.airspace.CellSets;
import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.ProtectedVolume;
import hotline.airspace.TimeInterval;
import hotline.line.base.ExtentCodec;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Granularity;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The public form of a notice: a few extents, rounded outward, that contain all its volumes.
 *
 * @param list 1 to {@link ExtentCodec#COUNT_MAX}
 */
public record Extents(List<Extent> list) {
  /** Refuses none and too many. */
  public Extents {
    list = List.copyOf(list);
    if (list.isEmpty() || list.size() > ExtentCodec.COUNT_MAX) {
      throw new IllegalArgumentException(
          "give 1 to " + ExtentCodec.COUNT_MAX + " extents, not " + list.size());
    }
  }

  /** The extents around volumes, no finer than the terms allow; see {@link Grouping}. */
  public static Extents around(List<ExactVolume> volumes, Granularity granularity) {
    return new Extents(
        Grouping.of(volumes, granularity, ExtentCodec.COUNT_MAX).stream()
            .map(group -> Rounding.outward(group, granularity))
            .toList());
  }

  /**
   * Returns the extents that every declaration in conflict with these volumes enters: the volumes
   * widened by the minima, and no finer than the terms allow.
   */
  public static Extents withinMinima(
      List<ExactVolume> volumes, Minima minima, Granularity granularity) {
    return new Extents(
        Grouping.of(volumes, granularity, ExtentCodec.COUNT_MAX).stream()
            .map(group ->
                ProtectedVolume.reach(
                    group.stream().map(exact -> exact.protectedBy(minima)).toList(),
                    granularity.cellLevelMax(),
                    granularity.cellsMax()))
            .map(reach -> Rounding.outward(reach, granularity))
            .toList());
  }

  /**
   * Returns these extents widened by the minima. The result is wider than that of {@link
   * #withinMinima}, and serves where the exact volumes are not available.
   */
  public Extents widenedBy(Minima minima, Granularity granularity) {
    List<Extent> wider = new ArrayList<>();
    for (Extent each : list) {
      Cells cells =
          CellSets.widened(
              each.cells(),
              minima.horizontalMm(),
              granularity.cellLevelMax(),
              granularity.cellsMax());
      wider.add(new Extent(cells, each.heights(), each.times()));
    }
    return new Extents(wider).underShifts(minima.verticalFeet(), 0, granularity);
  }

  /** Returns extents that hold these when moved by up to {@code feet} and {@code us} either way. */
  public Extents underShifts(long feet, long us, Granularity granularity) {
    List<Extent> wider = new ArrayList<>();
    for (Extent each : list) {
      Datum datum = each.heights().datum();
      long units = datum.isInFeet() ? feet : Math.ceilDiv(feet * Datum.TENTHS_OF_MM_PER_FOOT, 10);
      HeightBand heights =
          new HeightBand(
              datum,
              Math.max(datum.least(), each.heights().floor() - units),
              Math.min(datum.most(), each.heights().ceiling() + units));
      wider.add(
          Rounding.outward(
              new Extent(each.cells(), heights, each.times().widenedBy(us)), granularity));
    }
    return new Extents(wider);
  }

  /**
   * Whether volumes inside the two may overlap.
   *
   * @param datumMarginFeet the terms' margin, used where the height datums differ
   */
  public boolean overlaps(Extents other, long datumMarginFeet) {
    return list.stream()
        .anyMatch(one -> other.list.stream().anyMatch(two -> one.overlaps(two, datumMarginFeet)));
  }

  /**
   * Whether the volume or its path reaches into one of the extents: strictly in height and time; in
   * the plane, within a metre of a cell counts as in it.
   *
   * @param datumMarginFeet the terms' margin, used where the height datums differ
   */
  public boolean meets(ExactVolume exact, long datumMarginFeet) {
    return list.stream()
        .anyMatch(extent ->
            extent.times().overlaps(exact.occupiedTimes())
                && extent.heights().overlaps(exact.volume().heights(), datumMarginFeet)
                && (extent.cells().meets(exact.volume().footprint())
                    || exact.strayingPath().filter(extent.cells()::areCrossedBy).isPresent()));
  }

  /**
   * Whether one of the extents holds the whole volume. An issuer's volumes must each lie in one: an
   * opened volume that does not is evidence that its notice hid it.
   */
  public boolean hold(ExactVolume exact) {
    return list.stream()
        .anyMatch(extent ->
            extent.times().startUs() <= exact.volume().times().startUs()
                && extent.times().endUs() >= exact.volume().times().endUs()
                && holds(extent.heights(), exact.volume().heights())
                && extent.cells().hold(exact.volume().footprint()));
  }

  static boolean holds(HeightBand outer, HeightBand inner) {
    return outer.datum() == inner.datum()
        && outer.floor() <= inner.floor()
        && outer.ceiling() >= inner.ceiling();
  }

  /** From the earliest start to the latest end. */
  public TimeInterval times() {
    return new TimeInterval(
        list.stream().mapToLong(extent -> extent.times().startUs()).min().orElseThrow(),
        list.stream().mapToLong(extent -> extent.times().endUs()).max().orElseThrow());
  }

  /**
   * How much of the globe they speak of, counted in cells of {@code level}: a coarser cell counts
   * as all the cells inside it, a finer one as one; a cell of two extents counts twice.
   */
  public long cellsOfLevel(int level) {
    return list.stream()
        .flatMapToLong(extent ->
            IntStream.range(0, extent.cells().count())
                .mapToLong(extent.cells()::id)
                .map(id -> 1L << (2 * Math.max(0, level - Cells.level(id)))))
        .sum();
  }

  /** A fault if an extent is finer than the terms allow, or not rounded to their steps. */
  public Optional<String> check(Granularity granularity) {
    return list.stream()
        .map(extent -> Rounding.check(extent, granularity))
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** {@code extents} of docs/format.md §5. */
  public CborArray encoded() {
    return CborArray.of(list, ExtentCodec::encode);
  }

  /** Reads hostile extents: well formed, not yet held to any terms ({@link #check}). */
  public static Extents read(Field field) {
    return new Extents(field.list(1, ExtentCodec.COUNT_MAX, ExtentCodec::read));
  }
}
