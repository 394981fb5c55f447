package hotline.line.disclosure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.base.ExtentCodec;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Granularity;
import hotline.line.terms.TermsDefaults;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that extents are rounded outwards, so that they always contain their volumes. */
class ExtentsTest {
  private static final Granularity DEFAULT_GRANULARITY = TermsDefaults.GRANULARITY;

  static LongStream seeds() {
    return Chance.seeds();
  }

  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void extentsContainAllVolumesAndRespectGranularity(long seed) {
    Chance chance = Chance.of(seed);
    List<ExactVolume> volumes = RandomVolumes.randomVolumes(chance, 20);
    Granularity granularity =
        new Granularity(
            (int) chance.between(4, 11),
            (int) chance.between(Cells.COVERING_LEAST, 40),
            chance.between(1, 600_000_000),
            chance.between(1, 1_000_000),
            chance.between(1, 3_000));
    Extents extents = Extents.enclosing(volumes, granularity);
    assertThat(extents.findGranularityViolation(granularity)).isEmpty();
    for (ExactVolume volume : volumes) {
      assertThat(extents.containsVolume(volume)).isTrue();
      assertThat(extents.intersects(volume, 0)).isTrue();
    }
    assertThat(decodeExtents(extents.encoded().encode()).orElseThrow()).isEqualTo(extents);
  }

  /**
   * Checks that the extents of two notices overlap whenever their exact volumes do. Nodes compare
   * extents first, so they would otherwise miss a conflict.
   */
  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void volumesThatOverlapHaveExtentsThatOverlap(long seed) {
    Chance chance = Chance.of(seed);
    List<ExactVolume> firstVolumes = RandomVolumes.randomVolumes(chance, 6);
    List<ExactVolume> secondVolumes = RandomVolumes.randomVolumes(chance, 6);
    long marginFt = chance.between(0, 3_000);
    Extents one = Extents.enclosing(firstVolumes, DEFAULT_GRANULARITY);
    Extents other = Extents.enclosing(secondVolumes, DEFAULT_GRANULARITY);
    for (ExactVolume a : firstVolumes) {
      for (ExactVolume b : secondVolumes) {
        if (a.volume().overlaps(b.volume(), marginFt)) {
          assertThat(one.overlaps(other, marginFt)).isTrue();
          assertThat(one.intersects(b, marginFt)).isTrue();
          assertThat(other.intersects(a, marginFt)).isTrue();
        }
      }
    }
  }

  /**
   * Checks that a one-hour eastbound flight, made of circular volumes of two minutes each, is
   * covered by eight small extents instead of one large extent.
   */
  @Test
  void longFlightIsSplitIntoSeveralExtents() {
    List<ExactVolume> flight = new ArrayList<>();
    for (int i = 0; i < 32; i++) {
      flight.add(
          circularVolume(47_000_000_000L, 2_000_000_000L + i * 400_000_000L, 34_000, i * 120L));
    }
    Extents extents = Extents.enclosing(flight, DEFAULT_GRANULARITY);
    assertThat(extents.list()).hasSize(ExtentCodec.EXTENTS_PER_NOTICE_MAX);
    for (Extent extent : extents.list()) {
      assertThat(extent.times().endUs() - extent.times().startUs())
          .isLessThanOrEqualTo(720_000_000);
    }
    // While the flight is in its first volume, the extents do not cover the position of its last
    // volume.
    assertThat(extents.intersects(circularVolume(47_000_000_000L, 14_400_000_000L, 34_000, 0), 0))
        .isFalse();
    assertThat(extents.intersects(circularVolume(47_000_000_000L, 2_000_000_000L, 34_000, 0), 0))
        .isTrue();
  }

  @Test
  void singleVolumeGivesOneExtentAndDifferentDatumsGiveSeparateExtents() {
    ExactVolume feet = RandomVolumes.randomVolume(Chance.of(1), Datum.STANDARD_PRESSURE);
    ExactVolume metres = RandomVolumes.randomVolume(Chance.of(2), Datum.W84);
    assertThat(Extents.enclosing(List.of(feet), DEFAULT_GRANULARITY).list()).hasSize(1);
    assertThat(Extents.enclosing(List.of(feet, metres, feet, metres), DEFAULT_GRANULARITY).list())
        .extracting(extent -> extent.heights().datum())
        .contains(Datum.W84, Datum.STANDARD_PRESSURE);
  }

  @Test
  void roundingIsClampedAtLimitsOfHeightAndTime() {
    Granularity coarse = new Granularity(10, 32, 7_000_000, 999_983, 4_999);
    for (Datum datum : Datum.values()) {
      ExactVolume largestVolume =
          new ExactVolume(
              new Volume(
                  new Circle(new Position(0, 0), 1_000),
                  new HeightBand(datum, datum.least(), datum.most()),
                  new TimeInterval(0, TimeInterval.MAX_US)),
              null);
      Extents extents = Extents.enclosing(List.of(largestVolume), coarse);
      assertThat(extents.containsVolume(largestVolume)).isTrue();
      assertThat(extents.findGranularityViolation(coarse)).isEmpty();
    }
  }

  @Test
  void extentFinerThanGranularityIsDetected() {
    Extents rounded =
        Extents.enclosing(List.of(RandomVolumes.randomVolume(Chance.of(3))), DEFAULT_GRANULARITY);
    Extent extent = rounded.list().getFirst();
    HeightBand heights = extent.heights();
    TimeInterval times = extent.times();
    HeightBand finer = new HeightBand(heights.datum(), heights.floor() + 1, heights.ceiling());
    TimeInterval shorter = new TimeInterval(times.startUs(), times.endUs() - 1);
    Cells small = Cells.covering(new Circle(new Position(0, 0), 1_000), 13, 8);
    for (Extent tooFine :
        List.of(
            new Extent(extent.cells(), finer, times),
            new Extent(extent.cells(), heights, shorter),
            new Extent(small, heights, times))) {
      assertThat(
              new Extents(List.of(extent, tooFine)).findGranularityViolation(DEFAULT_GRANULARITY))
          .isPresent();
    }
  }

  @Test
  void volumeOutsideExtentsIsNotReportedAsContained() {
    ExactVolume inside = circularVolume(47_000_000_000L, 8_000_000_000L, 34_000, 0);
    Extents extents = Extents.enclosing(List.of(inside), DEFAULT_GRANULARITY);
    assertThat(
            extents.containsVolume(circularVolume(47_000_000_000L, 8_000_000_000L, 34_000, 3_600)))
        .isFalse();
    assertThat(extents.containsVolume(circularVolume(47_000_000_000L, 8_000_000_000L, 38_000, 0)))
        .isFalse();
    assertThat(extents.containsVolume(circularVolume(47_500_000_000L, 8_000_000_000L, 34_000, 0)))
        .isFalse();
  }

  @Test
  void cellCountAtLevelCountsAllDescendantsOfLargerCells() {
    HeightBand heights = new HeightBand(Datum.STANDARD_PRESSURE, 0, 1_000);
    TimeInterval times = new TimeInterval(0, 60_000_000);
    long face = 1L << 60; // The level 0 S2 cell that covers the first cube face.
    Extents globe = new Extents(List.of(new Extent(Cells.of(face), heights, times)));
    assertThat(globe.cellCountAtLevel(0)).isEqualTo(1);
    assertThat(globe.cellCountAtLevel(10)).isEqualTo(1L << 20);
    Cells fine = Cells.covering(new Circle(new Position(0, 0), 1_000), 10, 8);
    assertThat(new Extents(List.of(new Extent(fine, heights, times))).cellCountAtLevel(10))
        .isEqualTo(fine.count());
  }

  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void corruptedBytesAreRejectedOrReencodeIdentically(long seed) {
    Chance chance = Chance.of(seed);
    byte[] bytes =
        Extents.enclosing(RandomVolumes.randomVolumes(chance, 3), DEFAULT_GRANULARITY)
            .encoded()
            .encode();
    for (int i = 0; i < 50; i++) {
      byte[] changed = bytes.clone();
      changed[(int) chance.between(0, changed.length - 1)] = chance.bytes(1)[0];
      if (decodeExtents(changed) instanceof Decoded.Value<Extents>(Extents extents)) {
        assertThat(extents.encoded().encode()).isEqualTo(changed);
      }
    }
  }

  @Test
  void emptyOrOversizedExtentListIsRejected() {
    Extent one =
        Extents.enclosing(List.of(RandomVolumes.randomVolume(Chance.of(4))), DEFAULT_GRANULARITY)
            .list()
            .getFirst();
    assertThatIllegalArgumentException().isThrownBy(() -> new Extents(List.of()));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Extents(java.util.Collections.nCopies(9, one)));
  }

  private static Decoded<Extents> decodeExtents(byte[] bytes) {
    return CborReader.read(bytes, 1 << 16).then(value -> Field.decode(value, Extents::read));
  }

  private static ExactVolume circularVolume(
      long latitudeNanodeg, long longitudeNanodeg, long floorFt, long startOffsetS) {
    long startUs = RandomVolumes.START_OF_2026_US + startOffsetS * 1_000_000;
    return new ExactVolume(
        new Volume(
            new Circle(new Position(latitudeNanodeg, longitudeNanodeg), 5_000_000),
            new HeightBand(Datum.STANDARD_PRESSURE, floorFt, floorFt + 1_000),
            new TimeInterval(startUs, startUs + 120_000_000)),
        null);
  }
}
