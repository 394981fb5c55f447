package hotline.node.service.guidance;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmendmentWordingTest {
  @ParameterizedTest
  @CsvSource({
    "100, 300, 120, 200, true, fly at",
    "100, 300, 80, 200, true, fly at",
    "100, 120, 130, 150, true, climb to",
    "130, 150, 100, 120, true, descend to",
    "200, 200, 205, 205, true, climb to",
    "200, 200, 210, 210, false, fly at",
    "100, 300, 200, 200, true, fly at"
  })
  void directionIsGivenOnlyIfItHoldsWhereverTheAircraftIs(
      int oldLow, int oldHigh, int low, int high, boolean isAirborne, String verb) {
    assertThat(
            AmendmentWording.describe(
                    area(low, high, 0, 60),
                    List.of(area(oldLow, oldHigh, 0, 60)),
                    isAirborne ? Instant.EPOCH : null)
                .written()
                .toString())
        .startsWith(verb);
  }

  @Test
  void newEndIsGivenWithTheNewStart() {
    assertThat(
            AmendmentWording.describe(area(100, 120, 10, 30), List.of(area(100, 120, 0, 60)), null)
                .spoken()
                .toString())
        .isEqualTo("enter the area not before 0010, leave the area by 0030");
  }

  @Test
  void plannedMoveIsSpelledOutWithoutUrgency() {
    assertThat(
            AmendmentWording.describe(
                    area(210, 210, 0, 60), List.of(area(200, 200, 0, 60)), Instant.EPOCH)
                .spoken())
        .hasToString("climb and maintain flight level 210");
    assertThat(AmendmentWording.speak("GND", "5000 ft AMSL"))
        .hasToString("block the surface through altitude 5000 feet");
  }

  private static AmendmentWording.Version area(
      int low, int high, long startMinute, long endMinute) {
    long bufferFt = low == high ? 500 : 0;
    return new AmendmentWording.Version(
        Stream.of("FL" + low, "FL" + high).distinct().toList(),
        new HeightBand(Datum.STANDARD_PRESSURE, low * 100L - bufferFt, high * 100L + bufferFt),
        Instant.ofEpochSecond(60 * startMinute),
        Instant.ofEpochSecond(60 * endMinute),
        false,
        "area",
        List.of(),
        "");
  }
}
