package hotline.airspace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Compares the tables with ICAO Annex 2, Appendix 3, and tests which of them applies. */
class LevelTableTest {
  private static final Minima GENERAL = new Minima(9_260_000, 1_000);
  private static final Minima WIDE = new Minima(9_260_000, 2_000);

  private static List<Long> levels(LevelTable table, boolean isEastbound) {
    return LongStream.rangeClosed(260, 490)
        .filter(each -> table.contains(100 * each) && table.isEastbound(100 * each) == isEastbound)
        .boxed()
        .toList();
  }

  @Test
  void tablesHaveThePublishedLevels() {
    assertThat(levels(LevelTable.WITHOUT_RVSM, true))
        .containsExactly(270L, 290L, 330L, 370L, 410L, 450L, 490L);
    assertThat(levels(LevelTable.WITHOUT_RVSM, false))
        .containsExactly(260L, 280L, 310L, 350L, 390L, 430L, 470L);
    assertThat(levels(LevelTable.WITH_RVSM, true))
        .containsExactly(270L, 290L, 310L, 330L, 350L, 370L, 390L, 410L, 450L, 490L);
    assertThat(levels(LevelTable.WITH_RVSM, false))
        .containsExactly(260L, 280L, 300L, 320L, 340L, 360L, 380L, 400L, 430L, 470L);
  }

  @Test
  void tableFollowsTheGeneralMinimaAndTheZonesOnTheWay() {
    Cells cells = Cells.covering(new Circle(Position.ofDegrees(46, 9), 50_000_000), 9, 16);
    var high =
        AgreedMinima.of(GENERAL, List.of(new AgreedMinima.Zone("", cells, WIDE, 29_000, 60_000)));
    var low = AgreedMinima.of(GENERAL, List.of(new AgreedMinima.Zone("", cells, WIDE, 0, 20_000)));
    assertThat(LevelTable.of(high, _ -> true)).isEqualTo(LevelTable.WITHOUT_RVSM);
    assertThat(LevelTable.of(high, _ -> false)).isEqualTo(LevelTable.WITH_RVSM);
    assertThat(LevelTable.of(low, _ -> true)).isEqualTo(LevelTable.WITH_RVSM);
    assertThat(LevelTable.of(AgreedMinima.of(WIDE, List.of()), _ -> false))
        .isEqualTo(LevelTable.WITHOUT_RVSM);
  }
}
