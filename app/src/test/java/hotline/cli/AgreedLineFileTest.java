package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.formats.SimplifiedLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drafts terms whose agreed line comes from a file, or has too many points. */
class AgreedLineFileTest {
  @TempDir private Path temp;

  @BeforeEach
  void exchangePartyFiles() {
    Cli.runSuccessfully(
        "party export --disclosure exact --party south --data",
        temp.resolve("south"),
        "--out",
        temp.resolve("south.party"));
    Cli.runSuccessfully(
        "party add --disclosure exact --party north --data",
        temp.resolve("north"),
        temp.resolve("south.party"));
  }

  /** Formats the longitude and latitude of 500 points that meander eastwards. */
  private static String river(String format, String separator) {
    return IntStream.range(0, 500)
        .mapToObj(
            i -> String.format(Locale.ROOT, format, 38 + i / 500.0, 35 + Math.sin(i / 10.0) / 50))
        .collect(Collectors.joining(separator));
  }

  private Cli.CommandResult draft(Object positions) {
    return Cli.run(
        "terms draft --category transit --data",
        temp.resolve("north"),
        "--out",
        temp.resolve("terms"),
        "--point",
        Cli.singleArgument("ford=Ford=35 N 38.5 E"),
        "--add",
        Cli.singleArgument(
            "lines=river = River = line = " + positions + " = left south = right north"));
  }

  private Path geoJson(String... lines) throws IOException {
    return Files.writeString(
        temp.resolve("river.geojson"),
        "{\"type\":\"MultiLineString\",\"coordinates\":[[" + String.join("],[", lines) + "]]}");
  }

  @Test
  void longLineIsSimplifiedAlikeFromEachSource() throws IOException {
    String shown = draft(geoJson(river("[%.5f,%.5f]", ","))).out();
    Path kml =
        Files.writeString(
            temp.resolve("river.kml"),
            "<kml><Placemark><LineString><coordinates>"
                + river("%.5f,%.5f,0", " ")
                + "</coordinates></LineString></Placemark></kml>");

    assertThat(shown)
        .contains("64 of its 500 points", "left side (party: south) lies to the north");
    assertThat(draft(kml).out()).isEqualTo(shown);
    assertThat(draft(river("%2$.5f N %1$.5f E", ";")).out()).isEqualTo(shown);
  }

  @Test
  void deviationIsThatOfTheFarthestOmittedPoint() {
    List<Position> line =
        List.of(
            Position.ofDegrees(0, 3),
            Position.ofDegrees(0.01, 2),
            Position.ofDegrees(0, 1),
            Position.ofDegrees(1, 1));

    SimplifiedLine simplified = SimplifiedLine.of(line, 3);

    assertThat(simplified.points()).containsExactly(line.get(0), line.get(2), line.get(3));
    // A hundredth of a degree of latitude measures 1,105.7 m at the equator.
    assertThat(simplified.deviationMm()).isBetween(1_105_000L, 1_107_000L);
  }

  @Test
  void severalLinesAndExchangedCoordinatesAreRefused() throws IOException {
    assertThat(draft(geoJson("[38,35],[39,35]", "[38,36],[39,36]")).err())
        .contains("several lines");
    assertThat(draft("38.1, 35.1; 39.1, 35.1").err()).contains("longitude first");
    assertThat(draft("35.1, 38.1; 35.1, 39.1").code()).isZero();
  }
}
