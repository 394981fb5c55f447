package hotline.node.service.points;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.node.points.ListedPlace;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.text.BadInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the lists in {@code point-lists.txt}. The cases and their results are model-written.
 *
 * <p>A case begins with {@code === title}. The line that begins with {@code >} lists the points
 * that are loaded, and each line that begins with {@code !} gives a part of the notes or of the
 * refusal. The remaining lines are the file.
 */
class PointFileTest {
  private static PointFile read(String text) {
    return PointFile.read(text.getBytes(UTF_8), Instant.EPOCH);
  }

  private static String describe(PointFile file) {
    return file.places().stream().map(PointFileTest::describe).collect(Collectors.joining("; "));
  }

  private static String describe(ListedPlace place) {
    if (place.isStretch()) {
      return place.name();
    }
    Position at = place.positions().getFirst();
    return String.format(
        Locale.ROOT,
        "%s %.3f %.3f",
        place.name(),
        at.latNanodegrees() / 1e9,
        at.lngNanodegrees() / 1e9);
  }

  static Stream<Named<String>> cases() throws IOException {
    try (var in = requireNonNull(PointFileTest.class.getResourceAsStream("point-lists.txt"))) {
      return Stream.of(new String(in.readAllBytes(), UTF_8).split("(?m)^=== ", -1))
          .skip(1)
          .map(text -> Named.of(text.lines().findFirst().orElseThrow(), text));
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void rowIsReadCorrectlyOrNamed(String text) {
    String points = "";
    String notes;
    try {
      PointFile file = read(text.replaceAll("\\A.*\n([>!].*\n)*", ""));
      points = describe(file);
      notes = file.notes().toString();
    } catch (BadInput e) {
      notes = e.sentence().toString();
    }

    List<String> expected =
        text.lines().filter(it -> it.startsWith("! ")).map(it -> it.substring(2)).toList();
    assertThat(points)
        .as("%s%s", text, notes)
        .isEqualTo(text.lines().toList().get(1).substring(1).strip());
    if (expected.isEmpty()) {
      assertThat(notes).as(text).isEmpty();
    } else {
      assertThat(notes).as(text).contains(expected);
    }
  }

  /** A slash separates the lines of a file, and each result gives a mark and an elevation. */
  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          name,lat,lon,elevation (ft)/A,6.7,33.1,1350/B,6.8,33.1,-60 => null 1350; null -60
          name,lat,lon,elev/A,6.7,33.1,1350/B,6.8,33.1,410 m/C,6.9,33.1,FL90 => null null; null 1345; null null
          name;lat;lon;Elev. m/A;6,7;33,1;410,5/B;6,8;33,1;2,345/C;6,9;33,1;9999 => null 1347; null null; null null
          name;lat;lon;alt ft/A;6.7;33.1;1,513/B;6.8;33.1;2 400 => null 1513; null 2400
          название;широта;долгота;превышение, м;аэродром/А;6.7;33.1;100;да/Б;6.8;33.1;;нет => true 328; false null
          name,lat,lon,airfield/A,6.7,33.1,x/B,6.8,33.1,/C,6.9,33.1,? => true null; false null; null null
          airfield,lat,lon/Pibor,6.7,33.1/Yida,6.8,33.1 => null null; null null
          ident,type,latitude_deg,longitude_deg,elevation_ft/A,small_airport,6.7,33.1,11/B,closed,6.8,33.1,/C,VOR-DME,6.9,33.1, => true 11; false null; false null
          name,code,country,lat,lon,elev,style/Home,H,CH,4650.500N,00730.250E,610.0m,2/Meadow,,CH,4641.200N,00745.900E,2000ft,3 => true 2001; true 2001; false 2000
          Home,HOME,CH,4650.500N,00730.250E,610.0m,5,070 => true 2001
          name,lat,lon,style/A,6.7,33.1,2 => null null
          Airstrip,Old Mill,,47.18,7.9,1200/POI,Mast,,46.77,7.22, => true 1200; null null
          """)
  void fileSaysWhichPointsAreAirfields(String file, String expected) {
    assertThat(read(file.replace('/', '\n')).places())
        .map(it -> it.airfield() + " " + it.elevationFt())
        .containsExactly(expected.split("; ", -1));
  }

  @Test
  void waypointOfGpxHasItsElevation() {
    assertThat(
            read("<gpx><wpt lat='6.7' lon='33.1'><ele>410</ele><name>A</name></wpt></gpx>")
                .places())
        .map(ListedPlace::elevationFt)
        .containsExactly(1_345);
  }

  @Test
  void archiveOfKmlIsRead() throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry("doc.kml"));
      zip.write(
          "<kml><Placemark><name>Quarry</name><Point><coordinates>7.61,46.85</coordinates></Point></Placemark></kml>"
              .getBytes(UTF_8));
    }

    assertThat(describe(PointFile.read(bytes.toByteArray(), Instant.EPOCH)))
        .isEqualTo("Quarry 46.850 7.610");
  }

  @Test
  void identifierOfManyRowsYieldsToTheirNamesOrLeavesThemOut() {
    String rows =
        IntStream.range(10, 70)
            .mapToObj(i -> "POI,Peak %d,47.%<d,8.5\n".formatted(i))
            .collect(Collectors.joining());

    assertThat(describe(read("ident,name,lat,lon\n" + rows)))
        .startsWith("Peak 10 47.100 8.500; Peak 11 ");
    PointFile file = read("ident,remark,lat,lon\nWIL,,47.2,7.9\n" + rows);
    assertThat(describe(file)).isEqualTo("WIL 47.200 7.900");
    assertThat(file.notes().toString()).contains("left out: 60. Lines 3 (POI), 4 (POI)", "(+10)");
  }

  @GateTest
  @Test
  void randomLayoutIsReadCorrectly() {
    Chance.seeds()
        .limit(200)
        .forEach(seed -> {
          Chance random = Chance.of(seed);
          String separator = random.pick(List.of(",", ";", "\t", "|"));
          String mark = separator.equals(",") || random.oneIn(2) ? "." : ",";
          List<String> words =
              List.of(
                  random
                      .pick(
                          List.of(
                              "Latitude Longitude min sec North South East West",
                              "Широта Долгота мин сек с.ш. ю.ш. в.д. з.д.",
                              "Enlem Boylam dk sn K G D B",
                              "العرض الطول دقيقة ثانية شمال جنوب شرق غرب"))
                      .split(" ", -1));
          long parts = random.between(0, 2);
          boolean isMerged = random.oneIn(2);
          long hemispheres = random.between(0, 2);
          long[] seconds = {random.between(-300_000, 300_000), random.between(-640_000, 640_000)};
          var headings = new StringBuilder("name");
          var row = new StringBuilder("ALPHA");
          for (int axis : random.oneIn(2) ? List.of(0, 1) : List.of(1, 0)) {
            long size = Math.abs(seconds[axis]);
            String hemisphere = words.get(4 + 2 * axis + (seconds[axis] < 0 ? 1 : 0));
            headings.append('~').append(words.get(axis));
            row.append('~').append(hemispheres == 0 && seconds[axis] < 0 ? "-" : "");
            for (int part = 0; part < parts; part++) {
              headings.append('~').append(isMerged ? "" : words.get(2 + part));
              row.append(part == 0 ? size / 3_600 : size / 60 % 60).append('~');
            }
            double last =
                parts == 0 ? size / 3_600.0 : parts == 1 ? size % 3_600 / 60.0 : size % 60;
            row.append(String.format(Locale.ROOT, "%.6f", last).replace(".", mark));
            row.append(hemispheres == 0 ? "" : (hemispheres == 1 ? " " : "~") + hemisphere);
            headings.append(hemispheres == 2 ? "~" : "");
          }
          String text =
              ((random.oneIn(2) ? "Points~2027\n\n" : "") + headings + "\r\n" + row)
                  .replace("~", separator);

          assertThat(
                  read(text)
                      .places()
                      .getFirst()
                      .positions()
                      .getFirst()
                      .distanceMm(Position.ofDegrees(seconds[0] / 3_600.0, seconds[1] / 3_600.0)))
              .as("seed %d: %s", seed, text)
              .isLessThan(1_000);
        });
  }
}
