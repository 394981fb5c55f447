package hotline.line.disclosure;

import hotline.airspace.AgreedMinima;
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
 * @param list 1 to {@link ExtentCodec#EXTENTS_PER_NOTICE_MAX} extents
 */
public record Extents(List<Extent> list) {
  /** Rejects a list that is empty or too long. */
  public Extents {
    list = List.copyOf(list);
    if (list.isEmpty() || list.size() > ExtentCodec.EXTENTS_PER_NOTICE_MAX) {
      throw new IllegalArgumentException(
          "there must be 1 to "
              + ExtentCodec.EXTENTS_PER_NOTICE_MAX
              + " extents, not "
              + list.size());
    }
  }

  /**
   * Returns extents that contain the given volumes and are no more precise than the terms allow.
   * See {@link VolumeGrouping}.
   */
  public static Extents enclosing(List<ExactVolume> volumes, Granularity granularity) {
    return new Extents(
        VolumeGrouping.partition(volumes, granularity, ExtentCodec.EXTENTS_PER_NOTICE_MAX).stream()
            .map(group -> Rounding.roundOutward(group, granularity))
            .toList());
  }

  /**
   * Returns extents that contain the given volumes and lie within these extents, or empty if some
   * volume lies within none of them. Each has the cells of the extent that it lies within.
   */
  public Optional<Extents> narrowedTo(List<ExactVolume> volumes, Granularity granularity) {
    List<ExactVolume> remaining = new ArrayList<>(volumes);
    List<Extent> narrowed = new ArrayList<>();
    for (Extent outer : list) {
      Extents single = new Extents(List.of(outer));
      List<ExactVolume> group = remaining.stream().filter(single::containsVolume).toList();
      if (!group.isEmpty()) {
        Extent tight = Rounding.roundOutward(group, granularity);
        narrowed.add(new Extent(outer.cells(), tight.heights(), tight.times()));
        remaining.removeAll(group);
      }
    }
    return remaining.isEmpty() ? Optional.of(new Extents(narrowed)) : Optional.empty();
  }

  /**
   * Returns extents that contain the given volumes widened by the separation minima, so that they
   * intersect every flight that conflicts with those volumes. The extents are no finer than the
   * terms allow.
   */
  public static Extents enclosingWithMinima(
      List<ExactVolume> volumes, AgreedMinima minima, Granularity granularity) {
    return enclosingWithMinima(volumes, minima, 0, granularity);
  }

  /**
   * Returns the same extents as {@link #enclosingWithMinima(List, AgreedMinima, Granularity)}, but
   * with the minima that can apply after a climb by up to {@code climbFt}.
   */
  public static Extents enclosingWithMinima(
      List<ExactVolume> volumes, AgreedMinima minima, long climbFt, Granularity granularity) {
    return new Extents(
        VolumeGrouping.partition(volumes, granularity, ExtentCodec.EXTENTS_PER_NOTICE_MAX).stream()
            .map(group ->
                ProtectedVolume.conflictSearchExtent(
                    group.stream()
                        .map(exact -> exact.under(minima))
                        .map(each -> each.protectedBy(each.largestMinima(climbFt)))
                        .toList(),
                    granularity.cellLevelMax(),
                    granularity.cellsMax()))
            .map(searchExtent -> Rounding.roundOutward(searchExtent, granularity))
            .toList());
  }

  /**
   * Returns these extents widened by the separation minima. Use this method when the exact volumes
   * are not available; {@link #enclosingWithMinima} gives a tighter result when they are.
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
    return new Extents(wider).widenedForShifts(minima.verticalFeet(), 0, granularity);
  }

  /**
   * Returns these extents, enlarged so that they still contain a flight that is moved by up to
   * {@code heightShiftFt} feet and {@code timeShiftUs} microseconds in either direction.
   */
  public Extents widenedForShifts(long heightShiftFt, long timeShiftUs, Granularity granularity) {
    List<Extent> wider = new ArrayList<>();
    for (Extent each : list) {
      Datum datum = each.heights().datum();
      long shiftInDatumUnits =
          datum.isInFeet()
              ? heightShiftFt
              : Math.ceilDiv(heightShiftFt * Datum.TENTHS_OF_MM_PER_FOOT, 10);
      HeightBand heights =
          new HeightBand(
              datum,
              Math.max(datum.least(), each.heights().floor() - shiftInDatumUnits),
              Math.min(datum.most(), each.heights().ceiling() + shiftInDatumUnits));
      wider.add(
          Rounding.roundOutward(
              new Extent(each.cells(), heights, each.times().widenedBy(timeShiftUs)), granularity));
    }
    return new Extents(wider);
  }

  /**
   * Returns whether any of these extents overlaps any of the other extents. If none does, the exact
   * volumes inside them cannot overlap either.
   *
   * @param datumMarginFeet the terms' margin, used where the height datums differ
   */
  public boolean overlaps(Extents other, long datumMarginFeet) {
    return list.stream()
        .anyMatch(extent ->
            other.list.stream()
                .anyMatch(otherExtent -> extent.overlaps(otherExtent, datumMarginFeet)));
  }

  /**
   * Returns whether the volume or its path intersects one of the extents. Heights and times must
   * overlap strictly; horizontally, anything within a metre of a cell counts as inside it.
   *
   * @param datumMarginFeet the terms' margin, used where the height datums differ
   */
  public boolean intersects(ExactVolume exact, long datumMarginFeet) {
    return list.stream()
        .anyMatch(extent ->
            extent.times().overlaps(exact.occupiedTimes())
                && extent.heights().overlaps(exact.volume().heights(), datumMarginFeet)
                && (extent.cells().meets(exact.volume().footprint())
                    || exact
                        .pathOutsideFootprint()
                        .filter(extent.cells()::areCrossedBy)
                        .isPresent()));
  }

  /**
   * Returns whether one of these extents contains the whole of the given volume. Every volume of a
   * notice must lie within one of its extents, so a disclosed volume outside them proves that the
   * notice was false.
   */
  public boolean containsVolume(ExactVolume exact) {
    return list.stream()
        .anyMatch(extent ->
            extent.times().startUs() <= exact.volume().times().startUs()
                && extent.times().endUs() >= exact.volume().times().endUs()
                && containsBand(extent.heights(), exact.volume().heights())
                && extent.cells().hold(exact.volume().footprint()));
  }

  static boolean containsBand(HeightBand outer, HeightBand inner) {
    return outer.datum() == inner.datum()
        && outer.floor() <= inner.floor()
        && outer.ceiling() >= inner.ceiling();
  }

  /** Returns the interval from the earliest start to the latest end of the extents. */
  public TimeInterval times() {
    return new TimeInterval(
        list.stream().mapToLong(extent -> extent.times().startUs()).min().orElseThrow(),
        list.stream().mapToLong(extent -> extent.times().endUs()).max().orElseThrow());
  }

  /**
   * Returns the area of the extents, measured in cells of the given level. A coarser cell counts as
   * all the cells inside it, a finer cell counts as one, and a cell that occurs in two extents
   * counts twice.
   */
  public long cellCountAtLevel(int level) {
    return list.stream()
        .flatMapToLong(extent ->
            IntStream.range(0, extent.cells().count())
                .mapToLong(extent.cells()::id)
                .map(id -> 1L << (2 * Math.max(0, level - Cells.level(id)))))
        .sum();
  }

  /**
   * Returns an error message if an extent is more precise than the terms allow, or if its heights
   * or times are not multiples of the steps that the terms set.
   */
  public Optional<String> findGranularityViolation(Granularity granularity) {
    return list.stream()
        .map(extent -> Rounding.findGranularityViolation(extent, granularity))
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** Encodes these extents as the {@code extents} array defined in spec/format.md §5. */
  public CborArray encoded() {
    return CborArray.of(list, ExtentCodec::encode);
  }

  /**
   * Decodes untrusted extents. Use {@link #findGranularityViolation} to validate them against the
   * terms.
   */
  public static Extents read(Field field) {
    return new Extents(field.list(1, ExtentCodec.EXTENTS_PER_NOTICE_MAX, ExtentCodec::read));
  }
}
