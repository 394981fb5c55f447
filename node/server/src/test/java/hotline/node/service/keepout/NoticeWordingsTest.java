package hotline.node.service.keepout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Footprint;
import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.api.request.KeepOutRequest.KeepOutVolume;
import hotline.line.message.KeepOutArea;
import hotline.line.message.KeepOutText;
import hotline.node.service.message.KeepOutGeometry;
import hotline.testkit.GateTest;
import hotline.text.BadInput;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Pastes each line of {@code notices.txt} as a keep-out. A line has the expected result, a vertical
 * bar, and the notice with a tilde for each line break.
 *
 * <p>The result is {@code refused} or {@code signed} with a part of the message, {@code covers}
 * with latitudes and longitudes, or {@code triangle} for exactly the polygon of the abbreviations.
 */
class NoticeWordingsTest {
  private static final String TRIANGLE =
      "the polygon 34.5N 33E - 34.5N 33.166666667E - 34.333333333N 33.083333333E,";

  static List<String> cases() throws IOException {
    try (var in = requireNonNull(NoticeWordingsTest.class.getResourceAsStream("notices.txt"))) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.contains(" | "))
          .toList();
    }
  }

  /** Returns the keep-out that a receiver reads from the signed text. */
  static KeepOutArea send(String notice, String radius) {
    String text =
        notice
            .replace("$ABC", "$A, $B, $C")
            .replace("$abc", "$a - $b - $c")
            .replace("$A", "34-30N 033-00E")
            .replace("$B", "34-30N 033-10E")
            .replace("$C", "34-20N 033-05E")
            .replace("$a", "343000N0330000E")
            .replace("$b", "343000N0331000E")
            .replace("$c", "342000N0330500E");
    Map<String, Object> fields =
        Map.of(
            "outline",
            List.of(text.split("~", -1)),
            "radius",
            radius,
            "ceiling",
            "FL200",
            "end",
            "40 min");
    KeepOutArea area =
        KeepOutParser.parse(
                JsonMapper.shared().convertValue(fields, KeepOutVolume.class),
                BandReader.withoutTerrain(
                    new InputReader(1_930_000_000_000_000L, List.of(), 1_000)))
            .area();
    return KeepOutText.parse(textOf(area)).orElseThrow().area();
  }

  private static String textOf(KeepOutArea area) {
    return KeepOutText.format(area, Optional.empty());
  }

  @GateTest
  @ParameterizedTest
  @MethodSource("cases")
  void noticeIsUnderstoodCompletelyOrRefused(String line) {
    String[] parts = line.split(" \\| ", 2);
    String[] expected = parts[0].split(" ", 2);
    switch (expected[0]) {
      case "refused" ->
          assertThatThrownBy(() -> send(parts[1], ""), "%s", line)
              .isInstanceOf(BadInput.class)
              .hasMessageContaining(expected[1]);
      case "signed" -> assertThat(textOf(send(parts[1], ""))).contains("out of " + expected[1]);
      case "triangle" -> assertThat(textOf(send(parts[1], ""))).contains(TRIANGLE);
      default -> assertCovers(send(parts[1], ""), expected[1]);
    }
  }

  @Test
  void typedRadiusIsAMarginAroundAPastedPolygonOrTrack() {
    assertCovers(send("FIRING IN AREA BOUND BY $ABC.", "1 NM"), "34.51 33.08 34.44 33.08");
    assertThat(textOf(send("TOWING ALONG TRACKLINE JOINING $ABC.", "5 NM")))
        .contains("5 NM each side of");
    assertThat(textOf(send("$a-$b-$c", "5 NM"))).contains("5 NM each side of");
    assertThatThrownBy(() -> send("FIRING WITHIN 2 MILES OF $A.", "5 NM"))
        .hasMessageContaining("two different radii");
  }

  @Test
  void typedDistancesAreNotReadLikeThoseOfANotice() {
    assertThat(textOf(send("within 3 m of $A", ""))).contains("of 3 m around");
    assertThat(textOf(send("3M AROUND $A", ""))).contains("of 3 m around");
    assertThat(textOf(send("2 NM each side of 34N 24E - 34N 32E", "")))
        .contains("of 2 NM each side");
  }

  private static void assertCovers(KeepOutArea area, String coordinates) {
    List<Footprint> footprints = KeepOutGeometry.footprintsOf(area);
    String[] degrees = coordinates.split(" ", -1);
    for (int i = 0; i < degrees.length; i += 2) {
      Position point =
          Position.ofDegrees(Double.parseDouble(degrees[i]), Double.parseDouble(degrees[i + 1]));
      assertThat(footprints.stream().anyMatch(each -> each.contains(point)))
          .as("%s in %s", point, textOf(area))
          .isTrue();
    }
  }
}
