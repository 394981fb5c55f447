package hotline.node.scenario.notice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.flight.Tolerances;
import hotline.line.terms.TermsDefaults;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that no part of a flight plan or a GPX file is passed over. */
@GateTest
class WholePlanImportTest {
  private static TwoNodes line;
  private static LocalDate day;

  @BeforeAll
  static void startLine(@TempDir Path folder) throws IOException {
    day = LocalDate.ofInstant(TwoNodes.START, ZoneOffset.UTC).plusDays(2);
    line = new TwoNodes(folder);
    line.tolerances = Tolerances.DEFAULT;
    line.start().agreeOnTerms();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  private static String load(String name) {
    try (var in =
        requireNonNull(WholePlanImportTest.class.getResourceAsStream("imports/plans/" + name))) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String dated(String text) {
    var format = DateTimeFormatter.ofPattern("yyMMdd", Locale.ROOT);
    return text.replace("TOMORROW", day.toString())
        .replace("DAY1", format.format(day))
        .replace("DAY3", format.format(day.plusDays(2)))
        .replace("SOON", "0800");
  }

  private static ImportReview review(String text, String... settings) {
    return reviewOn(line, text, settings);
  }

  private static ImportReview reviewOn(TwoNodes nodes, String text, String... settings) {
    // A line of spaces makes this another file, which has none of the earlier answers.
    String file = dated(text) + "\n" + " ".repeat(Math.floorMod(List.of(settings).hashCode(), 997));
    String id = nodes.north().imports().importFile(file.getBytes(UTF_8)).file();
    List<String> all =
        Stream.concat(
                Stream.of("category-default=transit"),
                Stream.of(settings).map(WholePlanImportTest::dated))
            .toList();
    return nodes.north().imports().reviewImport(new ImportQuery(id, all, null, null));
  }

  /** Describes each item as ticked, or by the keys of its faults and warnings. */
  private static String describe(ImportReview review) {
    return review.items().stream()
        .map(item ->
            requireNonNull(item.row()).preselected()
                ? "ticked"
                : Stream.concat(item.faults().stream(), item.warnings().stream())
                    .map(Sentence::key)
                    .collect(Collectors.joining("+")))
        .collect(Collectors.joining(" "));
  }

  private static String place(ImportReview review) {
    return requireNonNull(review.items().getFirst().row()).place();
  }

  private static Instant at(int hour, int minute) {
    return day.atTime(hour, minute).toInstant(ZoneOffset.UTC);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          block-in-remark.txt              | filed.remark.height |
          levels-in-stayinfo.txt           | filed.remark.height | stay-radius=3 NM
          ordinary-remark.txt              | ticked |
          call-sign-with-space.txt         | ticked filed.field |
          drone-plan-after-flight-plan.txt | ticked filed.other.message |
          plan-then-change.txt             | filed.contradicted filed.other.change |
          plan-then-faulty-delay.txt       | filed.contradicted filed.field |
          site-named-like-an-airport.txt   | filed.unknown-site |
          short-jet-flight.txt             | ticked |
          cruise-climb-plus.txt            | filed.needs-climb-top |
          sortie-with-airport-codes.csv    | ticked | zone=UTC;airports=accept
          skydemon-ground-as-levels.gpx    | gpx.other-level | take-off=TOMORROW 08:00;speed=110 kt;levels=file
          skydemon-ground-as-levels.gpx    | gpx.other-level | take-off=TOMORROW 08:00;speed=110 kt;levels=5500 ft AMSL
          skydemon-ground-as-levels.gpx    | ticked | take-off=TOMORROW 08:00;speed=110 kt;levels=5500-9500 ft AMSL
          drone-below-its-base.gpx         | gpx.relative-elevations+import.base-above | take-off=TOMORROW 08:00;speed=20 kt;levels=file;elevation-4700N00818E=1500 ft
          drone-below-its-base.gpx         | gpx.relative-elevations | take-off=TOMORROW 08:00;speed=20 kt;levels=file
          recording-with-ground-time.gpx   | gpx.other-level | take-off=TOMORROW 08:00;levels=4000 ft AMSL
          recording-with-ground-time.gpx   | gpx.times-differ | take-off=TOMORROW 08:00;levels=6000 ft AMSL;speed=50 kt
          """)
  void fileIsTickedOnlyIfNothingInItIsPassedOver(
      String name, String expected, @Nullable String settings) {
    assertThat(
            describe(
                review(load(name), settings == null ? new String[0] : settings.split(";", -1))))
        .isEqualTo(expected);
  }

  /** The plan leaves at 08:00 for 45 minutes, at FL200. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ticked              | TCAS EQUIPPED OPS 0041000000000 TEL 0791234567
          ticked              | PBN/A1B1C1D1S1 NAV/RNP2 SUR/260B SEL/ABCD CODE/4B1234 RVR/200 PER/C TYP/F100
          ticked              | A320 CREW TRAINING ETOPS 120MIN VIS 10KM RFP/Q1 PERMIT 2026/113
          ticked              | MAINTAIN FL200 OFF BLOCK 0800 CTOT 0810 ETA 0850 ORBIT AT 4650N00930E
          ticked              | NONE-E/0400 P/002 R/VE S/M J/LF D/01 008 C ORANGE A/WHITE
          filed.remark.height | BLOCK 200-280
          filed.remark.height | REQ 200B280
          filed.remark.height | F200F280
          filed.remark.height | REQ BLOCK FL200/FL280
          filed.remark.height | LOW LEVEL 500FT AGL
          filed.remark.height | JUMPS FROM 4000M
          filed.remark.height | ЭШЕЛОН 280
          filed.remark.height | REQ S0850
          filed.remark.place  | ORBIT 20NM AROUND THE LAST POINT
          filed.remark.place  | RADIUS 15
          filed.remark.place  | PHOTO WORK AT 4720N00810E
          filed.remark.time   | CTOT 0835
          filed.remark.time   | ON STATION UNTIL 1130
          filed.remark.time   | HOLD 30 MIN
          filed.remark.time   | DELAY 0+30 AT THE LAST POINT
          filed.remark.time   | ETA 0820
          filed.remark.time   | ALL TIMES LOCAL
          filed.remark.time   | TIMES IN CET
          filed.remark.time   | ВРЕМЯ МЕСТНОЕ
          filed.remark.cancelled | FLIGHT CANCELLED
          filed.remark.cancelled | РЕЙС ОТМЕНЕН
          filed.remark.landing   | TOUCH AND GO AT LSZG
          filed.remark.landing   | LSZG T/G
          filed.remark.name   | PHOTO WORK OVER GRENCHEN
          ticked              | WILL CANCEL IFR IN VMC FUEL TEST AT LSMP ALTN/LSZG
          """)
  void remarkUnticksAPlanOnlyIfItMayContradictIt(String expected, String remark) {
    ImportReview review =
        review(
            load("block-in-remark.txt").replaceFirst("RMK/.*\\)", "RMK/" + remark + " PRIVATE)"));
    assertThat(describe(review)).isEqualTo(expected);
    assertThat(review.toString()).doesNotContain("PRIVATE", remark);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          filed.contradicted | (CNL-HAWK1-LSMP0900-LSMP-DOF/DAY1)
          filed.contradicted | (CNL-HAWK 1-LSMP0800-LSMP-DOF/DAY1)
          filed.contradicted | (DLA-НАWК1-LSMP0900-LSMP-DOF/DAY1)
          filed.contradicted | (DEP-HAWK1-LSMP0830-LSMP-DOF/DAY1)
          filed.contradicted | CNL HAWK1
          filed.contradicted | Please note that this is now at FL280.
          ticked             | (CHG-OTHER-LSMP0800-LSMP-DOF/DAY1-15/N0300F280 DCT)
          ticked             | Best regards
          """)
  void unusableTextUnticksThePlanThatItMayConcernWhereverItStands(String expected, String text) {
    String plan = load("ordinary-remark.txt");
    assertThat(describe(review(plan + "\n" + text))).startsWith(expected + " filed.");
    assertThat(describe(review(text + "\n" + plan))).startsWith("filed.").endsWith(" " + expected);
  }

  @Test
  void localTimeBesideThePlansConcernsAllOfThem() {
    String plan = load("ordinary-remark.txt");
    assertThat(describe(review("All times local\n" + plan + "\n" + plan.replace("HAWK1", "HAWK2"))))
        .isEqualTo("filed.other.text filed.contradicted filed.contradicted");
  }

  @Test
  void planInCyrillicLettersIsRefusedWithItsCause() {
    String plan = load("ordinary-remark.txt");
    assertThatThrownBy(() -> review(plan.replace("FPL", "ФПЛ"))).hasMessageContaining("Cyrillic");
    assertThat(review(plan.replace("LSMP", "УУДД")).items().getFirst().faults().toString())
        .contains("Cyrillic");
  }

  @Test
  void statedTimesAreUsedOrComparedOrListed() {
    String plan = load("eet-with-tailwind.txt");
    ImportReview used = review(plan);
    assertThat(describe(used)).isEqualTo("ticked");
    // The turn is 217.6 NM away. The legs take 82 and 163 minutes.
    assertThat(place(used)).containsSubsequence("159.", "80.");
    assertThat(describe(review(plan.replace("E0122", "E0010"))))
        .isEqualTo("filed.estimates-differ");
    assertThat(describe(review(plan.replace("4800N01200E0122", "4727N00926E0010"))))
        .as("a position half-way along a leg")
        .isEqualTo("filed.estimates-differ");
    ImportItem boundary = review(plan.replace("EET/", "EET/EDMM0030 ")).items().getFirst();
    assertThat(requireNonNull(boundary.row()).preselected()).isTrue();
    assertThat(boundary.notes().toString()).contains("for EDMM are not used");

    assertThat(review(load("date-without-slash.txt")).items().getFirst().from())
        .isEqualTo(at(8, 5).plusSeconds(2 * 86_400));
    assertThat(review(plan.replace("EET/", "TAXI/0020 EET/")).items().getFirst().from())
        .isEqualTo(at(8, 20));
  }

  @Test
  void recordingIsTimedFromItsTakeOffAndKeepsItsHoldWithoutOneOfItsTimes() {
    String[] answers = {"take-off=TOMORROW 08:00", "levels=6000 ft AMSL"};
    String recording = load("recording-with-ground-time.gpx");
    assertThat(review(recording, answers).items().getFirst().until())
        .isBetween(at(8, 26), at(8, 28));
    String hold =
        """
        <trkpt lat="47.2" lon="7.6"><time>2026-05-01T10:15:00Z</time></trkpt>
        <trkpt lat="47.32" lon="7.915"/>
        <trkpt lat="47.44"
        """
            .strip();
    ImportReview held =
        review(recording.replace("<trkpt lat=\"47.44\"", hold).replace("09:52", "10:32"), answers);
    assertThat(describe(held)).isEqualTo("ticked");
    assertThat(place(held)).contains("stay 40 min");
  }

  @Test
  void validFormsThatCannotBeUsedAsTheyStandSayWhatToDo() {
    String plan = load("cruise-climb-plus.txt");
    assertThat(requireNonNull(review(plan).spreadsheet()).questions())
        .map(ImportQuestion::setting)
        .containsExactly("climb-top");
    assertThat(place(review(plan, "climb-top=FL280"))).contains("FL200-FL280");
    assertThat(describe(review(plan.replace("LSMP0800", "AFIL0800")))).isEqualTo("filed.airborne");
    assertThatThrownBy(() -> review(load("adexp.txt"))).hasMessageContaining("ADEXP");
    assertThat(
            describe(
                review(
                    load("site-named-like-an-airport.txt")
                        .replace("LIMA", "15NM NORTH OF 4630N00900E"))))
        .isEqualTo("filed.aerodrome-offset");
  }

  @Test
  void timeForClimbAndApproachDoesNotExcuseAMissingPartOfTheRoute() {
    assertThat(describe(review(load("short-jet-flight.txt").replace("EGPH0056", "EGPH0120"))))
        .isEqualTo("filed.duration-differs");
  }

  @Test
  void airportHasItsElevationAndMustLieBelowItsLeg() {
    String plan = "(FPL-HBABC-VG-C172/L-S/S-LSZB0800-N0110A055 DCT-LSZF0025-DOF/DAY1)";
    ImportItem item = review(plan).items().getFirst();
    TwoNodes.assertSucceeded(line.north().submit(requireNonNull(item.declare())));
    line.waitUntil(() -> !line.north().notices().notices(false).isEmpty(), "the flight is listed");
    assertThat(line.north().notices().notices(false).getFirst().volumes())
        .map(each -> (double) each.band().ceiling() / (each.band().datum().isInFeet() ? 1 : 304.8))
        .allMatch(feet -> feet < 8_000);
    assertThat(describe(review(plan.replace("A055", "A010").replace("HBABC", "HBLOW"))))
        .isEqualTo("import.base-above+import.base-above");
    String sheet = load("sortie-with-airport-codes.csv").replace("FL220", "1000 ft AMSL");
    assertThat(
            review(sheet, "zone=UTC", "airports=accept").items().getFirst().warnings().toString())
        .contains("is higher than the level");
  }

  @Test
  void sortieInASheetIsReadBackOnce() {
    String sheet =
        "label,date,start,route\nONCE,TOMORROW,09:40Z,\"LSMP [take off, 300 kt] to LSZB [FL050, land]\"\n";
    assertThat(review(sheet).items().getFirst().notes())
        .filteredOn(note -> note.toString().contains("must climb at"))
        .hasSize(1);
  }

  @Test
  void sheetAsksOnceAboutDistantAirportsAndNeverOnALineWithoutAnArea(@TempDir Path folder)
      throws IOException {
    String sheet =
        "label,date,start,route\nFAR,TOMORROW,14:40Z,\"EGLL [take off, 300 kt] to EGPH [FL220, land]\"\n";
    assertThat(requireNonNull(review(sheet).spreadsheet()).questions().toString())
        .contains("EGLL", "EGPH");
    assertThat(describe(review(sheet, "airports=accept"))).isEqualTo("ticked");
    try (TwoNodes open = new TwoNodes(folder).start()) {
      var parties = open.defaultTerms().parties();
      var _ =
          open.agreeOnTerms(
              TermsDefaults.firstTerms(
                  TwoNodes.NORTH, parties, List.of("transit"), List.of(), List.of()));
      assertThat(describe(reviewOn(open, sheet))).isEqualTo("ticked");
      assertThatThrownBy(() -> open.north().fieldReader().describeTypedPosition("Sion"))
          .as("a large city is not thereby in the area")
          .hasMessageContaining("places");
    }
  }
}
