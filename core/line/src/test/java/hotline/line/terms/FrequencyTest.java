package hotline.line.terms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrequencyTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "121.5 MHz",
        "121,500mhz",
        "121.5000 MHz",
        "121 500 kHz",
        "121.500 kHz",
        "121,5 МГц"
      })
  void frequencyIsParsedDespiteAmbiguousDecimalSeparator(String frequencyText) {
    assertThat(SheetText.parseFrequency("guard = " + frequencyText).kilohertz()).isEqualTo(121_500);
  }

  @ParameterizedTest
  @ValueSource(strings = {"121.5", "121.5 kHz", "121.5001 MHz", "0,121 MHz", "1.215 MHz"})
  void invalidFrequenciesAreRefused(String frequencyText) {
    assertThatThrownBy(() -> SheetText.parseFrequency("guard = " + frequencyText))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void formattedFrequenciesParseToSameValue() {
    for (long kilohertz = 2_000; kilohertz <= 400_000; kilohertz += 199) {
      Frequency frequency = new Frequency("guard", kilohertz);
      assertThat(SheetText.parseFrequency(SheetText.formatFrequency(frequency)))
          .isEqualTo(frequency);
    }
  }
}
