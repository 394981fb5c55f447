package hotline.node.service.common;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.api.view.FlightViews;
import hotline.node.message.PlaceText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlaceTextTest {
  @ParameterizedTest
  @CsvSource({
    "STANDARD_PRESSURE, -6000, 25000, GND–FL250",
    "STANDARD_PRESSURE, 10000, 500000, FL100–UNL",
    "STANDARD_PRESSURE, -5999, 8250, -5999 ft STD–8250 ft STD",
    "W84, -2000000, 1049000, GND–1049 m W84",
    "W84, -6000, 500000, -6 m W84–500 m W84",
    "W84, 0, 150000000, 0 m W84–UNL"
  })
  void bandNamesTheLimitsOfItsDatumAndKeepsTheirNumbers(
      Datum datum, long floor, long ceiling, String text) {
    assertThat(PlaceText.describeBand(new HeightBand(datum, floor, ceiling)))
        .isEqualTo(new FlightViews.Band(datum, floor, ceiling, text));
  }
}
