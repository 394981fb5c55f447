package hotline.api.input;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.text.Sentence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that exact values are shown as they were typed, and are never rounded. */
class FamiliarNotationTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "25000 ft STD|FL250",
        "25050 ft STD|25050 ft STD",
        "-1000 ft STD|-1000 ft STD",
        "3 NM around 35.083333333N 38.5E|3 NM around 35°05.0'N 038°30.0'E",
        "35.083611111 S 038.500000000 W|35°05'01\"S 038°30'00\"W",
        "35.083333334N 38.5E|35.083333334N 38.5E",
        "46.5 N 7 E|46.5 N 7 E"
      })
  void valueIsRewrittenOnlyIfItStaysExact(String exact, String expected) {
    assertThat(FamiliarNotation.of(exact)).isEqualTo(expected);
  }

  @Test
  void bothLimitsOfABandKeepAUnit() {
    assertThat(FamiliarNotation.of(Sentence.of("clause.heights", "1050", "25000 ft STD")))
        .hasToString("1050 ft STD to FL250");
  }
}
