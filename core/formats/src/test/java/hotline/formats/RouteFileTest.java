package hotline.formats;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Position;
import hotline.testkit.GateTest;
import hotline.text.BadInput;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the parsers of flight plans and GPX files. The sample files are model-written, and have the
 * word PRIVATE wherever a person could be named. Their forms follow ICAO Doc 4444, Little Navmap's
 * GPX writer (atools, {@code gpxio.cpp}), and the output of SimBrief, SkyDemon and Garmin BaseCamp
 * as other programs' tests quote it.
 */
class RouteFileTest {
  private static final String PLAN =
      "(FPL-HBABC-VG-C172/L-S/S-LSZB0800-N0110A055 DCT WIL DCT-LSZF0030-DOF/270304)";

  private static String load(String name) throws IOException {
    try (var in = requireNonNull(RouteFileTest.class.getResourceAsStream("files/" + name))) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static RouteFile read(String text) {
    return RouteFile.read(text.getBytes(UTF_8), 64 << 20).orElseThrow();
  }

  /** Returns the error of a message, or its steps. An airway stands in angle brackets. */
  private static String describe(AtsMessage message) {
    if (message.error() != null) {
      return message.error().key() + message.error().values();
    }
    return requireNonNull(message.plan()).steps().stream()
        .map(step ->
            (step.role() == FiledPlan.Step.Role.AIRWAY ? "<" + step.name() + ">" : step.name())
                + (step.stay().isZero() ? "" : "+" + step.stay().toMinutes()))
        .collect(joining(" "));
  }

  @Test
  void planOfAnAirlineKeepsItsAirwaysAndItsChangeOfLevel() throws IOException {
    AtsMessage message = read(load("plan-simbrief.txt")).messages().getFirst();
    assertThat(describe(message))
        .isEqualTo("LSZH <VEBIT4W> VEBIT <T50> ROTOS <Z669> ULMES BENOT LSGG");
    assertThat(message.line()).isEqualTo(6);
    assertThat(requireNonNull(message.plan()).steps())
        .map(step -> step.cruise().levels().getFirst().feet() / 100)
        .containsExactly(180L, 180L, 180L, 180L, 200L, 200L, 200L, 200L, 200L);
  }

  @Test
  void formationIsReadInEveryLayoutAndEncoding() throws IOException {
    String text = load("plan-aftn.txt");
    AtsMessage message = read(text).messages().getFirst();
    FiledPlan plan = requireNonNull(message.plan());
    assertThat(describe(message))
        .isEqualTo("0452N03136E 0510N03140E+20 0510N03140E 05N032E 0612N03133E");
    assertThat(List.of(message.callSign(), message.day() + "", message.offBlocks() + ""))
        .containsExactly("RLF21", "2027-03-04", "PT23H30M");
    assertThat(plan.aircraftCount()).isEqualTo(2);
    assertThat(plan.steps().get(1).position()).isEqualTo(Position.ofDegrees(31 / 6.0, 95 / 3.0));
    assertThat(Math.round(plan.steps().getFirst().cruise().knots())).isEqualTo(108);
    for (String variant :
        List.of(
            text.replace("\n", " "),
            text.replace("\n", "\r\r\n"),
            text.replace("\n", "\n> "),
            text.replace("-", "\n– "),
            text.replace(' ', (char) 0xa0),
            text.toLowerCase(Locale.ROOT))) {
      assertThat(read(variant).messages()).map(AtsMessage::plan).as(variant).containsExactly(plan);
    }
    assertThat(RouteFile.read(text.getBytes(UTF_16), 1 << 20)).contains(read(text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DCT WIL DCT | WIL UL607 KPT IFR DCT ZH502 DCT | LSZB WIL <UL607> KPT ZH502 LSZF
          DCT WIL DCT | WIL180017 C/47N008E/M082F290F350 | LSZB WIL180017 47N008E LSZF
          DOF/        | DLE/WIL0015 DOF/      | LSZB WIL+15 WIL LSZF
          DOF/        | DLE/KPT0015 DOF/      | filed.delay-point[]
          WIL DCT     | WIL STAY1/0020 DCT    | filed.stay[STAY1/0020]
          WIL DCT     | WIL T                 | filed.truncated[]
          WIL         | 9510N00800E           | filed.element[9510N00800E]
          WIL         | WIL/N0110             | filed.element[WIL/N0110]
          N0110A055   | N0000A055             | filed.field[15]
          LSZB0800    | LSZB0860              | filed.field[13]
          LSZB0800    | ZZZZ0800              | filed.aerodrome[]
          270304      | 270230                | filed.item[DOF]
          270304)     | 270304 DOF/270305)    | filed.item[DOF]
          270304)     | 2703                  | filed.cut-off[]
          (FPL        | (CHG                  | filed.other.change[CHG]
          (FPL        | (RQP                  | filed.other.message[RQP]
          """)
  void partOfAPlanIsReadOrRefusesOnlyItsMessage(String original, String changed, String expected) {
    assertThat(read(PLAN.replace(original, changed) + "\n" + PLAN).messages())
        .map(RouteFileTest::describe)
        .containsExactly(expected, "LSZB WIL LSZF");
  }

  @ParameterizedTest
  @ValueSource(strings = {"(FPL A/B 123-HBXYZ", "(FPLA/B123 -HBXYZ", "(FРL-HBXYZ", "FPL-HBXYZ"})
  void unusualBeginningOfAPlanIsRead(String start) {
    assertThat(read(PLAN + "\n" + PLAN.replace("(FPL-HBABC", start)).messages())
        .map(AtsMessage::callSign)
        .containsExactly("HBABC", "HBXYZ");
  }

  /**
   * Inserts pieces of messages, address lines and prose between two plans. Each plan must be read
   * as it is alone, and an insertion with a word of its own must be listed.
   */
  @Test
  void noInsertedTextMakesAPlanOrItselfVanish() {
    String last = PLAN.replace("HBABC", "HBXYZ");
    List<String> pieces =
        List.of(
            "(",
            ")",
            "-",
            "\n",
            "\n\n",
            " ",
            "/",
            "(FPL-",
            "FPL-",
            "(SHR-ZZZZZ-",
            "(XYZ-",
            "(ФПЛ-",
            "(DLA-AB-",
            "HAWK 2-IM-",
            "LSZB0800-",
            "RMK/",
            "\nNNNN\n",
            "\nFF LSZBZPZX\n",
            "> ",
            "\"",
            "WORD",
            PLAN.substring(1, 40));
    var random = new Random(Long.getLong("seed", 1));
    for (int i = 0; i < 3_000; i++) {
      String inserted =
          random.ints(random.nextInt(8), 0, pieces.size()).mapToObj(pieces::get).collect(joining());
      List<AtsMessage> messages = read(PLAN + inserted + last).messages();
      assertThat(List.of(messages.getFirst(), messages.getLast()))
          .as(inserted)
          .map(each -> each.callSign() + " " + describe(each))
          .containsExactly("HBABC LSZB WIL LSZF", "HBXYZ LSZB WIL LSZF");
      assertThat(messages.size())
          .as(inserted)
          .isGreaterThanOrEqualTo(
              inserted.matches("(?s).*(WORD|RMK|-[A-Z]).*") && !inserted.contains("NNNN") ? 3 : 2);
    }
  }

  @Test
  void damagedPlanBetweenTwoOthersIsAlwaysListed() {
    for (int at = 0; at < PLAN.length(); at++) {
      for (String damage : List.of("", " ", "Ж", "(", ")", "\n")) {
        String damaged = PLAN.substring(0, at) + damage + PLAN.substring(at + 1);
        for (String first : List.of(PLAN, PLAN.substring(1, PLAN.length() - 1))) {
          List<AtsMessage> messages = read(first + "\n" + damaged + "\n" + PLAN).messages();
          assertThat(messages.size() > 2 || messages.getFirst().error() != null)
              .as(damaged)
              .isTrue();
        }
      }
    }
  }

  @Test
  void planBelowANotamIsListedAsUnread() throws IOException {
    byte[] text = (load("notam-centre-zero.txt") + "\n" + PLAN).getBytes(UTF_8);
    assertThat(AirspaceFile.read(text, 1 << 20).items())
        .anyMatch(item -> String.valueOf(item.error).contains("Import it separately"));
  }

  @Test
  void machNumberIsConvertedAtItsLevel() {
    FiledPlan plan = read(PLAN.replace("N0110A055", "M082F390")).messages().getFirst().plan();
    assertThat(Math.round(requireNonNull(plan).steps().getFirst().cruise().knots())).isEqualTo(470);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "A0101/31 NOTAMN\nE) FILE AS FOLLOWS\n",
        "call sign,date,remark\nHBABC,2027-03-04,",
        "call sign\tremark\nHBABC\t",
        "<kml><description>\n",
        "{\"remark\": \""
      })
  void planThatAnotherFormatQuotesIsNotRead(String before) {
    assertThat(RouteFile.read((before + PLAN).getBytes(UTF_8), 1 << 20)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"route-skydemon.gpx", "route-little-navmap.gpx", "route-basecamp.gpx"})
  void routeOfEachProgramHasTheSamePoints(String name) throws IOException {
    GpxPath route = read("\n" + load(name)).paths().getFirst();
    assertThat(route.points())
        .map(GpxPath.Point::position)
        .containsExactly(
            Position.ofDegrees(46.912222, 7.499167),
            Position.ofDegrees(47.178333, 7.905833),
            Position.ofDegrees(47.443333, 8.233611));
    assertThat(GpxTimes.fromTakeOff(route)).isEmpty();
  }

  @Test
  void faultyOrOversizedInputIsRefused() throws IOException {
    String gpx = load("route-skydemon.gpx");
    assertThat(read(gpx.replace("47.178333", "47,178333")).paths().getFirst().error())
        .asString()
        .startsWith("Line 7");
    assertThatThrownBy(() -> read(gpx.replace("<gpx ", "<!DOCTYPE gpx [<!ENTITY a 'b'>]><gpx ")))
        .hasMessageContaining("DOCTYPE");
    assertThatThrownBy(() -> RouteFile.read(gpx.getBytes(UTF_8), 300))
        .hasMessageContaining("too little memory");
    assertThatThrownBy(() -> RouteFile.read(PLAN.getBytes(UTF_8), 300))
        .hasMessageContaining("too little memory");
    assertThatThrownBy(() -> read("(CNL-AB-".repeat(10_001))).hasMessageContaining("more than");
  }

  @GateTest
  @ParameterizedTest
  @ValueSource(strings = {"plan-aftn.txt", "route-basecamp.gpx", "route-little-navmap.gpx"})
  void damagedFileIsReadOrRefusedWithoutQuotingAPerson(String name) throws IOException {
    String text = load(name);
    var random = new Random(1);
    int readCount = 0;
    for (int i = 0; i < 1_500; i++) {
      var damaged = new StringBuilder(text);
      int at = random.nextInt(text.length());
      if (random.nextBoolean()) {
        damaged.delete(at, at + 1 + random.nextInt(3));
      } else {
        damaged.insert(at, "-()/ \n<>\"09E".charAt(random.nextInt(12)));
      }
      try {
        var file = RouteFile.read(damaged.toString().getBytes(UTF_8), 1 << 20);
        // The name of an aerodrome is needed only if its coordinates are damaged.
        assertThat(file.toString().replace("PRIVATE STRIP", ""))
            .as("%s", damaged)
            .doesNotContain("PRIVATE", "555");
        readCount += file.isPresent() ? 1 : 0;
      } catch (BadInput e) {
        assertThat(e.getMessage()).doesNotContain("PRIVATE");
      }
    }
    assertThat(readCount).isGreaterThan(300);
  }

  @Test
  void simplifiedTrackIsWithinItsDeviationOfEveryPointAtThatTime() {
    for (int seed = 0; seed < 30; seed++) {
      var random = new Random(seed);
      List<GpxPath.Point> points = new ArrayList<>();
      Position at = Position.ofDegrees(random.nextInt(150) - 75, seed % 3 == 0 ? 179.9 : 8);
      long bearing = 0;
      long turn = 0;
      long stepMm = 0;
      for (int second = 0; second < 400 * (seed + 1); second += 10) {
        if (second % 200 == 0) {
          turn = random.nextInt(3) * (random.nextInt(30_000) - 15_000L);
          stepMm = random.nextInt(4) == 0 ? 10_000 : random.nextInt(1_500_000);
        }
        points.add(new GpxPath.Point(at, null, Instant.ofEpochSecond(second)));
        bearing = Math.floorMod(bearing + turn, 360_000);
        at = at.toward(bearing, stepMm);
      }
      var track =
          SimplifiedTrack.atRecordedTimes(new GpxPath(1, "trk", points, 1, List.of(), null));
      assertThat(track.legs()).hasSizeLessThanOrEqualTo(SimplifiedTrack.LEGS_MAX);
      assertThat(track.deviationMm()).isLessThan(seed < 3 ? 800_000 : 10_000_000);
      for (int i = 0; i < points.size(); i++) {
        assertThat(positionAt(track, 10.0 * i).distanceMm(points.get(i).position()))
            .as("seed %d, point %d", seed, i)
            .isLessThan(track.deviationMm() + 20_000);
      }
    }
  }

  /** Flies the legs along geodesics, at their speeds. */
  private static Position positionAt(SimplifiedTrack track, double second) {
    Position from = track.origin();
    double remaining = second;
    for (SimplifiedTrack.Leg leg : track.legs()) {
      if (remaining <= leg.seconds()) {
        long mm = Math.round(leg.knots() * 1_852_000 * remaining / 3_600);
        return mm == 0 ? from : from.toward(from.initialBearingMillidegrees(leg.to()), mm);
      }
      remaining -= leg.seconds();
      from = leg.to();
    }
    return from;
  }
}
