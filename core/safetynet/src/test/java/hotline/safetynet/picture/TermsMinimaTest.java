package hotline.safetynet.picture;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Minima;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.line.terms.SeparationTerms;
import hotline.line.terms.Zone;
import hotline.line.terms.ZoneMinima;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which separation minima apply at a given position and altitude. */
class TermsMinimaTest {
  private static final long MM_PER_NM = 1_852_000;
  private static final SeparationTerms SEPARATION_TERMS =
      new SeparationTerms(5 * MM_PER_NM, 1_000, 5 * MM_PER_NM, 1_000, 60_000_000, 2_000);
  private static final List<Zone> ZONES =
      List.of(
          zone("tower", 7, new ZoneMinima(3 * MM_PER_NM, 1_000)),
          zone("range", 8, new ZoneMinima(2 * MM_PER_NM, 3_000)),
          zone("named", 10, null));

  static LongStream seeds() {
    return Chance.seeds();
  }

  /**
   * Returns a zone between 46° N and 47° N that extends one degree on each side of the longitude
   * {@code centreLongitudeDeg}.
   */
  private static Zone zone(String name, int centreLongitudeDeg, @Nullable ZoneMinima minima) {
    List<Position> corners =
        List.of(
            position(46, centreLongitudeDeg - 1),
            position(46, centreLongitudeDeg + 1),
            position(47, centreLongitudeDeg + 1),
            position(47, centreLongitudeDeg - 1));
    return new Zone(name, name, Cells.covering(new Outline(corners), 8, 200), corners, minima);
  }

  private static Position position(double latitudeDeg, double longitudeDeg) {
    return new Position(Math.round(latitudeDeg * 1e9), Math.round(longitudeDeg * 1e9));
  }

  private static Minima minimaAt(
      TermsMinima minima, double latitudeDeg, double longitudeDeg, int altitudeFt) {
    return minima.at(position(latitudeDeg, longitudeDeg), altitudeFt);
  }

  @Test
  void zoneMinimaOverrideTheTermsAndTheLargerAppliesWhereZonesOverlap() {
    TermsMinima termsMinima = TermsMinima.of(SEPARATION_TERMS, ZONES, 200);
    assertThat(minimaAt(termsMinima, 46.5, 6.5, 30_000)).isEqualTo(new Minima(3 * MM_PER_NM, 800));
    assertThat(minimaAt(termsMinima, 46.5, 7.5, 30_000))
        .isEqualTo(new Minima(3 * MM_PER_NM, 2_800));
    assertThat(minimaAt(termsMinima, 46.5, 8.7, 30_000))
        .isEqualTo(new Minima(2 * MM_PER_NM, 2_800));
    assertThat(minimaAt(termsMinima, 46.5, 10.5, 30_000)).isEqualTo(new Minima(5 * MM_PER_NM, 800));
    assertThat(minimaAt(termsMinima, -46.5, 180, 30_000)).isEqualTo(new Minima(5 * MM_PER_NM, 800));
  }

  @Test
  void verticalMinimumIsTwoThousandFeetAboveFlightLevel410() {
    TermsMinima termsMinima = TermsMinima.of(SEPARATION_TERMS, ZONES, 200);
    assertThat(minimaAt(termsMinima, 46.5, 6.5, 41_000)).isEqualTo(new Minima(3 * MM_PER_NM, 800));
    // An aircraft at FL410 needs only the 1,000 ft minimum, even if its reported altitude is
    // slightly too high. The 2,000 ft minimum applies above 41,000 ft plus the 200 ft tolerance.
    assertThat(minimaAt(termsMinima, 46.5, 6.5, 41_025)).isEqualTo(new Minima(3 * MM_PER_NM, 800));
    assertThat(minimaAt(termsMinima, 46.5, 6.5, 41_200)).isEqualTo(new Minima(3 * MM_PER_NM, 800));
    assertThat(minimaAt(termsMinima, 46.5, 6.5, 41_201))
        .isEqualTo(new Minima(3 * MM_PER_NM, 1_800));
    assertThat(
            minimaAt(TermsMinima.of(SEPARATION_TERMS, ZONES, 0), 46.5, 6.5, 41_001).verticalFeet())
        .isEqualTo(2_000);
    assertThat(minimaAt(termsMinima, 46.5, 8.7, 45_000))
        .isEqualTo(new Minima(2 * MM_PER_NM, 2_800));
  }

  @Test
  void altitudeToleranceReducesVerticalMinimumByAtMostHalf() {
    assertThat(minimaAt(TermsMinima.of(SEPARATION_TERMS, List.of(), 0), 0, 0, 0).verticalFeet())
        .isEqualTo(1_000);
    SeparationTerms low = new SeparationTerms(MM_PER_NM, 101, 0, 0, 0, 0);
    assertThat(minimaAt(TermsMinima.of(low, List.of(), 200), 0, 0, 0).verticalFeet()).isEqualTo(51);
    assertThat(minimaAt(TermsMinima.of(Optional.empty(), 200), 0, 0, 45_000))
        .isEqualTo(WatchSettings.DEFAULT_MINIMA);
  }

  /**
   * Checks that the separation minima at any position never exceed {@code largestMinima()}. The
   * search for close pairs of aircraft uses the largest minima, and would otherwise miss some
   * pairs.
   */
  @GateTest
  @ParameterizedTest
  @MethodSource("seeds")
  void localMinimaNeverExceedLargestMinima(long seed) {
    Chance chance = Chance.of(seed);
    TermsMinima termsMinima = TermsMinima.of(SEPARATION_TERMS, ZONES, (int) chance.between(0, 500));
    for (int draw = 0; draw < 50; draw++) {
      Minima local =
          termsMinima.at(
              new Position(
                  chance.between(45_500_000_000L, 47_500_000_000L),
                  chance.between(5_000_000_000L, 11_000_000_000L)),
              (int) chance.between(0, 60_000));
      assertThat(local.horizontalMm())
          .isLessThanOrEqualTo(termsMinima.largestMinima().horizontalMm());
      assertThat(local.verticalFeet())
          .isLessThanOrEqualTo(termsMinima.largestMinima().verticalFeet());
    }
  }
}
