package hotline.api.input;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.typed.InputReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeightReadBackTest {
  private final FieldReader fields = new FieldReader(new InputReader(0, List.of(), 1_000), _ -> {});

  @Test
  void groundAndNoLimitAreNotReadBackAsNumbers() {
    assertThat(fields.describeBand("GND", "FL250")).hasToString("GND to FL250.");
    assertThat(fields.describeBand("FL100", "UNL")).hasToString("FL100 to UNL.");
  }

  @Test
  void convertedHeightsAreFirstRepeatedAsTyped() {
    assertThat(fields.describeBand("GND", "5000 ft AMSL").toString())
        .startsWith("GND to 5000 ft AMSL. Checked as: GND to ");
  }
}
