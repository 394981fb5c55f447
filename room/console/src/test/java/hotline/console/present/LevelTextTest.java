package hotline.console.present;

import static hotline.console.Samples.bandInFeet;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.api.view.FlightViews.Band;
import hotline.console.sideview.OutlookProfile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LevelTextTest {
  @ParameterizedTest
  @CsvSource({"-200, GND–FL160", "0, GND–FL160", "400, FL005–160"})
  void meetingThatReachesTheGroundBeginsAtGnd(long floorFeet, String expected) {
    assertThat(OutlookProfile.levelsOf(floorFeet, 16_000, true)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "-1632, 22000, GND–FL220",
    "-1, 18950, GND–FL190",
    "-2000, -150, GND–FL000",
    "0, 5000, FL000–FL050",
    "37599, 38401, FL375–FL385"
  })
  void pressureBandIsRoundedOutwardAndHasNoNegativeLevel(long floor, long ceiling, String text) {
    assertThat(LevelText.flyable(bandInFeet(floor, ceiling))).isEqualTo(text);
  }

  @Test
  void pathThatBeginsBelowFlightLevelZeroBeginsAtTheGround() {
    assertThat(LevelText.nearestLevels(-1_632, 22_000)).isEqualTo("GND–FL220");
  }

  @Test
  void bandAboveTheEllipsoidIsGivenInFeetThatContainItAtEverySeaLevel() {
    // Sea level lies between 110 m below the ellipsoid and 90 m above it.
    Band band = new Band(Datum.W84, 475_000, 1_700_000, "475 m W84–1700 m W84");

    assertThat(LevelText.flyable(band)).isEqualTo("1200 ft AMSL–6000 ft AMSL");
  }
}
