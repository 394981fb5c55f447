package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import hotline.traffic.track.Tracks;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests alerts for aircraft with geometric heights. Two aircraft approach head-on from 60 km apart,
 * and come within 5 NM after about 106 s.
 */
class GeometricHeightTest {
  private static final long START_US = 1_700_000_000_000_000L;
  private static final long LAT_STEP_NANODEGREES = 2_158_000L;

  private final Tracks tracks = new Tracks();
  private final LiveWatch watch = new LiveWatch(new Minima(9_260_000, 800), 120);

  private void feedReport(
      int aircraft, int second, @Nullable Integer pressureFt, @Nullable Integer geometricFt) {
    long north =
        aircraft == 1
            ? second * LAT_STEP_NANODEGREES
            : 540_000_000L - second * LAT_STEP_NANODEGREES;
    TargetReport.Builder report =
        new TargetReport.Builder(START_US + second * 1_000_000L)
            .aircraft(aircraft)
            .place(new Place(46_000_000_000L + north, 7_000_000_000L))
            .motion(466, aircraft == 1 ? 0 : 180)
            .climbFpm(0);
    if (pressureFt != null) {
      report.pressureFt(pressureFt);
    }
    if (geometricFt != null) {
      report.geometricFt(geometricFt);
    }
    tracks.hear("f", report.build());
  }

  private void updateWatch(int second) {
    long nowUs = START_US + second * 1_000_000L;
    watch.update(nowUs, tracks.at(nowUs), _ -> false);
  }

  @ParameterizedTest
  @CsvSource({
    // The columns are the pressure and geometric heights of each aircraft, the datum margin, and
    // the expected height basis, which is empty if no alert is expected.
    ", 30000, , 30500, 3000, GEOMETRIC",
    ", 30000, , 31000, 3000, ",
    ", 31500, 30000, 31400, 3000, GEOMETRIC",
    "30000, 34000, , 34100, 0, GEOMETRIC",
    ", 30000, 30000, 31500, 3000, ",
    ", 33500, 30000, , 3000, MIXED",
    "33500, , , 30000, 3000, MIXED",
    ", 34000, 30000, , 3000, ",
    ", 31500, 30000, , 500, ",
    "30000, 31000, 30000, 33000, 3000, PRESSURE",
    "30000, 31000, 31000, 31000, 3000, "
  })
  void alertUsesBestHeightTypeThatBothAircraftReport(
      @Nullable Integer onePressure,
      @Nullable Integer oneGeometric,
      @Nullable Integer otherPressure,
      @Nullable Integer otherGeometric,
      long marginFt,
      @Nullable HeightBasis expected) {
    watch.setDatumMarginFt(marginFt);
    for (int second = 0; second < 120; second++) {
      feedReport(1, second, onePressure, oneGeometric);
      feedReport(2, second, otherPressure, otherGeometric);
      updateWatch(second);
      if (second == 45 || second == 119) {
        assertThat(watch.watched()).isEqualTo(2);
        assertThat(watch.situations())
            .extracting(Situation::heights)
            .isEqualTo(expected == null ? List.of() : List.of(expected));
      }
    }
    assertThat(watch.situations()).allMatch(each -> each.state() == Situation.State.CURRENT);
  }

  @Test
  void alertContinuesWhenThePressureHeightFails() {
    for (int second = 0; second < 100; second++) {
      feedReport(1, second, second < 50 ? 30_000 : null, 31_200);
      feedReport(2, second, 30_000, 31_300);
      updateWatch(second);
      if (second > 45) {
        assertThat(watch.situations())
            .singleElement()
            .returns(Situation.State.PREDICTED, Situation::state)
            .returns(1L, Situation::number);
      }
    }
    assertThat(watch.situations().getFirst().heights()).isEqualTo(HeightBasis.GEOMETRIC);
    assertThat(watch.scene().approach("000001", "000002").orElseThrow().verticalFt())
        .isEqualTo(100);
  }

  @ParameterizedTest
  @CsvSource({"31500, SOLVES", ", NONE"})
  void adviceComparesHeightsAsTheAlertDoes(@Nullable Integer geometricFt, Advice.Effect ofClimb) {
    for (int second = 0; second < 40; second++) {
      feedReport(1, second, null, 31_500);
      feedReport(2, second, 30_000, geometricFt);
      updateWatch(second);
    }
    List<Advice> advice = watch.scene().advice("000001", "000002");
    assertThat(advice)
        .filteredOn(each -> each.manoeuvre() == Manoeuvre.CLIMB)
        .singleElement()
        .returns("000002", Advice::aircraft)
        .returns(ofClimb, Advice::effect);
    assertThat(advice)
        .filteredOn(each -> each.manoeuvre() == Manoeuvre.MAINTAIN)
        .extracting(Advice::effect)
        .containsExactly(Advice.Effect.NONE, Advice.Effect.NONE);
  }
}
