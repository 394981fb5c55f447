package hotline.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Tests altitudes that a GeoJSON file gives as text instead of as a number. */
class GeoJsonAltitudeTest {
  @Test
  void shortTextIsReadAsANumber() {
    assertThat(pointAt("\"900.5\"").statedHeights)
        .isNotEmpty()
        .isEqualTo(pointAt("900.5").statedHeights);
  }

  @GateTest
  @Test
  void longTextIsRefusedWithoutBeingConverted() {
    AirspaceItem item = pointAt('"' + "1".repeat(20_000) + "x\"");
    assertThat(requireNonNull(item.error).key()).isEqualTo("import.coordinates");
  }

  private static AirspaceItem pointAt(String altitude) {
    String file = "{\"type\":\"Point\",\"coordinates\":[8,47,%s]}".formatted(altitude);
    return AirspaceFile.read(file.getBytes(UTF_8), Long.MAX_VALUE).items().getFirst();
  }
}
