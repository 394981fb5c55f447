package hotline.airspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.geometry.S2CellId;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class VolumeIndexTest {
  private static final long MINUTE_US = 60_000_000L;
  private static final long DATUM_MARGIN_FEET = 3_000;

  static LongStream seeds() {
    return Chance.seeds();
  }

  /**
   * Applies random insertions, replacements and removals, and compares queries with a linear scan.
   */
  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void indexAgreesWithLinearScan(long seed) {
    Chance chance = Chance.of(seed);
    VolumeIndex<Long> index = new VolumeIndex<>();
    Map<Long, List<Extent>> expectedExtents = new TreeMap<>();
    // About one seed in twenty uses enough keys to make the trees three levels deep.
    long keys = chance.oneIn(20) ? 3_000 : chance.between(1, 200);
    for (long i = chance.between(0, keys * 2); i > 0; i--) {
      long key = chance.between(1, keys);
      if (chance.oneIn(3)) {
        assertThat(index.remove(key)).isEqualTo(expectedExtents.remove(key) != null);
      } else {
        List<Extent> extents = new ArrayList<>();
        for (long n = chance.oneIn(4) ? chance.between(1, 5) : 1; n > 0; n--) {
          extents.add(randomExtent(chance));
        }
        index.put(key, extents);
        expectedExtents.put(key, extents);
      }
    }
    assertAgreesWithScan(chance, index, expectedExtents, 8);
    // Remove all keys, to exercise the merging of nodes.
    for (Long key : List.copyOf(expectedExtents.keySet())) {
      assertThat(index.remove(key)).isTrue();
      expectedExtents.remove(key);
      if (chance.oneIn(200)) {
        assertAgreesWithScan(chance, index, expectedExtents, 2);
      }
    }
    assertThat(index.size()).isZero();
    assertThat(index.overlapping(randomExtent(chance), DATUM_MARGIN_FEET)).isEmpty();
  }

  private static void assertAgreesWithScan(
      Chance chance,
      VolumeIndex<Long> index,
      Map<Long, List<Extent>> expectedExtents,
      int queries) {
    assertThat(index.size()).isEqualTo(expectedExtents.size());
    for (int i = 0; i < queries; i++) {
      Extent query = randomExtent(chance);
      List<Long> expected =
          expectedExtents.entrySet().stream()
              .filter(
                  e -> e.getValue().stream().anyMatch(x -> x.overlaps(query, DATUM_MARGIN_FEET)))
              .map(Map.Entry::getKey)
              .toList();
      assertThat(index.overlapping(query, DATUM_MARGIN_FEET)).isEqualTo(expected);
    }
  }

  @Test
  void touchingInTimeOrHeightIsNotOverlapping() {
    Cells here = Cells.of(S2CellId.fromFacePosLevel(2, 0, 10).id());
    VolumeIndex<String> index = new VolumeIndex<>();
    index.put("a", pressureExtent(here, 10_000, 20_000, 10, 20));
    assertThat(index.overlapping(pressureExtent(here, 19_999, 30_000, 19, 30), 0))
        .containsExactly("a");
    assertThat(index.overlapping(pressureExtent(here, 20_000, 30_000, 10, 20), 0)).isEmpty();
    assertThat(index.overlapping(pressureExtent(here, 10_000, 20_000, 20, 30), 0)).isEmpty();
    assertThat(index.extents("a")).hasSize(1);
    assertThat(index.extents("b")).isEmpty();
  }

  @Test
  void datumMarginIsAppliedExactly() {
    Cells here = Cells.of(S2CellId.fromFacePosLevel(2, 0, 10).id());
    VolumeIndex<String> index = new VolumeIndex<>();
    TimeInterval times = new TimeInterval(0, 1);
    // 1,250 ft are 381 m exactly.
    index.put("w84", new Extent(here, new HeightBand(Datum.W84, 381_000, 400_000), times));
    for (long margin : new long[] {0, 1, 250, 3_000}) {
      HeightBand touching = new HeightBand(Datum.STANDARD_PRESSURE, -5_000, 1_250 - margin);
      HeightBand overlapping = new HeightBand(Datum.STANDARD_PRESSURE, -5_000, 1_251 - margin);
      assertThat(index.overlapping(new Extent(here, touching, times), margin)).isEmpty();
      assertThat(index.overlapping(new Extent(here, overlapping, times), margin))
          .containsExactly("w84");
    }
  }

  @Test
  void putRejectsEmptyExtentList() {
    VolumeIndex<String> index = new VolumeIndex<>();
    assertThatThrownBy(() -> index.put("a", List.of())).hasMessageContaining("1 to 1024");
    assertThat(index.size()).isZero();
  }

  private static Extent pressureExtent(
      Cells cells, long floor, long ceiling, long start, long end) {
    return new Extent(
        cells,
        new HeightBand(Datum.STANDARD_PRESSURE, floor, ceiling),
        new TimeInterval(start, end));
  }

  /**
   * Returns a random extent. Most are short and in one area and day, so that many overlap; some
   * last for months.
   */
  static Extent randomExtent(Chance chance) {
    Cells cells = CellsTest.randomCells(chance);
    Datum datum = chance.oneIn(3) ? Datum.W84 : Datum.STANDARD_PRESSURE;
    double unit = datum == Datum.W84 ? 304.8 : 1;
    long floor = Math.round(chance.between(0, 400) * 100 * unit);
    long thickness = Math.round(chance.between(1, 50) * 100 * unit);
    long start = chance.between(0, 2_000) * MINUTE_US;
    long durationUs =
        chance.oneIn(10) ? chance.between(1, 1L << 45) : chance.between(1, 30 * MINUTE_US);
    return new Extent(
        cells,
        new HeightBand(datum, floor, floor + thickness),
        new TimeInterval(start, start + durationUs));
  }
}
