package hotline.node.service.guidance;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.api.input.AreaWording;
import hotline.text.Languages;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmendmentWordingTest {
  private static final SpokenPlaces PLACES = new SpokenPlaces(AreaWording.COORDINATES);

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
                    isAirborne ? Instant.EPOCH : null,
                    false,
                    PLACES)
                .written()
                .toString())
        .startsWith(verb);
  }

  @Test
  void newEndIsGivenWithTheNewStart() {
    assertThat(
            AmendmentWording.describe(
                    area(100, 120, 10, 30), List.of(area(100, 120, 0, 60)), null, false, PLACES)
                .spoken()
                .toString())
        .isEqualTo("do not enter the area before 0010, leave the area by 0030");
  }

  @Test
  void plannedMoveIsSpelledOutWithoutUrgency() {
    assertThat(
            AmendmentWording.describe(
                    area(210, 210, 0, 60),
                    List.of(area(200, 200, 0, 60)),
                    Instant.EPOCH,
                    false,
                    PLACES)
                .spoken())
        .hasToString("climb to flight level 210");
    assertThat(AmendmentWording.speak("GND", "5000 ft AMSL"))
        .hasToString("block the surface to altitude 5000 feet");
  }

  @Test
  void placesAreSpokenWithoutDecimals() {
    assertThat(PLACES.of("35.4500N 39.8779E")).hasToString("35°27'N 039°53'E");
    assertThat(PLACES.of("Bern to 47.5N 8.25E to LSZR"))
        .hasToString("Bern to 47°30'N 008°15'E to LSZR");
  }

  @Test
  void directionIsKnownAcrossTheTransitionLevel() {
    assertThat(ChangePhrases.directionBetween("FL100", "5000 ft AMSL")).isEqualTo(-1);
    assertThat(ChangePhrases.directionBetween("1500 m AMSL", "FL080-100")).isEqualTo(1);
    assertThat(ChangePhrases.directionBetween("FL080-100", "FL090")).isZero();
    assertThat(ChangePhrases.directionBetween("500 ft AGL", "FL090")).isZero();
  }

  @Test
  void russianBlockIsGrammatical() {
    Sentence climb = ChangePhrases.maintain(1, AmendmentWording.speak("FL260-270"));
    assertThat(Languages.BUILT_IN.get("ru").format(climb))
        .isEqualTo("набирайте и сохраняйте высоту в интервале от эшелона 260 до эшелона 270");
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
