package hotline.node.scenario.notice;

import static hotline.api.view.SpreadsheetViews.RowChange.CANCELLED;
import static hotline.api.view.SpreadsheetViews.RowChange.CHANGED;
import static hotline.api.view.SpreadsheetViews.RowChange.INVALID;
import static hotline.api.view.SpreadsheetViews.RowChange.NEW;
import static hotline.api.view.SpreadsheetViews.RowChange.UNCHANGED;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Position;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.flight.Tolerances;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.LiveFolder;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports ICAO messages and GPX files on real nodes. Each test has its own call signs. */
@GateTest
class FlightPlanImportTest {
  private static final String PLAN =
      """
      (FPL-%s-VG-C172/L-S/S-LSZB%s
      -N0110F065 DCT 4711N00754E/N0110F085 DCT ZRH DCT-LSZR0050-DOF/TODAY)
      """;

  private static TwoNodes line;
  private static Path folder;
  private static LocalDate day;

  @BeforeAll
  static void startLine(@TempDir Path temporary) throws IOException {
    folder = temporary;
    day = LocalDate.ofInstant(TwoNodes.START, ZoneOffset.UTC).plusDays(2);
    line = new TwoNodes(folder);
    line.tolerances = Tolerances.DEFAULT;
    line.start().agreeOnTerms();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  private static ImportReview review(String text, String... settings) {
    var format = DateTimeFormatter.ofPattern("yyMMdd", Locale.ROOT);
    String dated =
        text.replace("TODAY", format.format(day)).replace("MORROW", format.format(day.plusDays(1)));
    String id = line.north().imports().importFile(dated.getBytes(UTF_8)).file();
    List<String> all =
        Stream.concat(Stream.of("category-default=transit"), Stream.of(settings)).toList();
    return line.north().imports().reviewImport(new ImportQuery(id, all, null, null));
  }

  private static List<RowChange> changes(ImportReview review) {
    return review.items().stream().map(item -> requireNonNull(item.row()).change()).toList();
  }

  private static List<String> questions(ImportReview review) {
    return requireNonNull(review.spreadsheet()).questions().stream()
        .map(ImportQuestion::setting)
        .toList();
  }

  private static Optional<FlightViews.Notice> find(String label) {
    return line.north().notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .findFirst();
  }

  private static EnteredFlight entered(String label) {
    FlightViews.Notice flight = find(label).orElseThrow();
    return line.north().notices().enteredFlight(flight.entity(), flight.version()).orElseThrow();
  }

  private static void declare(ImportReview review) {
    List<String> keys = requireNonNull(review.spreadsheet()).preselected();
    assertThat(keys).as("%s", review.items()).isNotEmpty();
    assertSucceeded(line.north().submit(new NoticeRequest.DeclareImported(review.file(), keys)));
    line.waitUntil(() -> line.north().line().outbox().waiting() == 0, "the outbox is empty");
  }

  private static Instant at(int hour, int minute) {
    return day.atTime(hour, minute).toInstant(ZoneOffset.UTC);
  }

  @Test
  void planHasThePartysTolerancesUnlessOthersAreSet() {
    String plan = PLAN.formatted("USUAL", "1030");

    assertThat(notationOf(review(plan))).contains("width 10 NM, margin 2 min + 15 %");
    assertThat(notationOf(review(plan, "width=0 NM", "margin=0")))
        .contains("width 0 NM, margin 0 min");
    assertThat(notationOf(review(plan, "width=", "margin=5 min + 10 %")))
        .contains("width 10 NM, margin 5 min + 10 %");
    assertThat(notationOf(review(plan))).as("a saved setting").contains("margin 5 min + 10 %");
    assertThat(notationOf(review(plan, "margin="))).contains("margin 2 min + 15 %");
  }

  private static String notationOf(ImportReview review) {
    return requireNonNull(requireNonNull(review.items().getFirst().declare()).route())
        .points()
        .getFirst();
  }

  @Test
  void planIsDeclaredOnceAndIsDelayedPastMidnightAndCancelled() {
    String plan = PLAN.formatted("LIFE", "2330");
    declare(review(plan, "disclosure=broad"));
    assertThat(entered("LIFE").start()).isEqualTo(at(23, 35));
    assertThat(entered("LIFE").end())
        .isBetween(at(23, 59).plusSeconds(1_550), at(23, 59).plusSeconds(1_570));
    assertThat(changes(review("FF LSZBZPZX\n" + plan))).containsExactly(UNCHANGED);

    String entity = find("LIFE").orElseThrow().entity();
    assertSucceeded(line.north().submit(new NoticeRequest.Shift(entity, 2_000L, 0L, null)));
    String delay = "(DLA-LIFE-LSZB0020-LSZR-DOF/TODAY)";
    declare(review(delay, "disclosure=exact"));
    assertThat(entered("LIFE").start()).isEqualTo(at(0, 25).plusSeconds(86_400));
    assertThat(entered("LIFE").levels()).containsExactly("FL085", "FL105");
    assertThat(find("LIFE").orElseThrow().broad()).isNotNull();
    assertThat(changes(review(delay))).containsExactly(UNCHANGED);
    assertThat(requireNonNull(review(plan).spreadsheet()).preselected()).isEmpty();

    assertThat(changes(review("(CNL-LIFE-LSZB2330-LSZR-DOF/TODAY)"))).containsExactly(INVALID);
    String cancellation = "(CNL-LIFE-LSZB0020-LSZR-DOF/MORROW)";
    assertThat(changes(review(cancellation))).containsExactly(CANCELLED);
    declare(review(cancellation));
    assertThat(find("LIFE")).isEmpty();
    assertThat(changes(review(cancellation))).containsExactly(UNCHANGED);
    assertThat(requireNonNull(review(plan).spreadsheet()).preselected()).isEmpty();
  }

  @Test
  void messagesOfOneFileApplyInOrderAndNeedExactlyOneFlight() {
    String file =
        PLAN.formatted("TWICE", "0600")
            + "(DLA-TWICE-LSZB0630-LSZR-0)\n"
            + PLAN.formatted("TWICE", "1400");
    assertThat(changes(review(file))).containsExactly(UNCHANGED, NEW, NEW);
    assertThat(review(file).items().get(1).from()).isEqualTo(at(6, 35));
    declare(review(file));
    assertThat(requireNonNull(review(file).spreadsheet()).preselected()).isEmpty();
    assertThat(changes(review(PLAN.formatted("TWICE", "0600")))).containsExactly(UNCHANGED);
    assertThat(changes(review(PLAN.formatted("TWICE", "1400").replace("F085", "F095"))))
        .containsExactly(CHANGED);
    assertThat(
            review(
                    """
                    (DLA-TWICE-LSZB1430-LSZR-DOF/TODAY)
                    (CNL-OTHER-LSZB1400-LSZR-DOF/TODAY)
                    (ARR-TWICE-LSZB-LSZR0720)
                    (CNL-TWICE-LSZB1400-LSZR-DOF/TODAY)
                    """)
                .items())
        .map(item -> item.faults().isEmpty() ? "" : item.faults().getFirst().key())
        .containsExactly("filed.several-matches", "filed.no-match", "filed.other.arrival", "");
  }

  @Test
  void unknownNamesAreAskedForAndNothingAboutPersonsIsStored() throws IOException {
    String plan =
        """
        (FPL-HAWK1-VM-2PC7/L-S/S-ZZZZ0900-N0150VFR DCT WIL G5 BERN DCT-LSZB0025
        -DEP/PRIVATE STRIP 4720N00810E DOF/TODAY RMK/PRIVATE-E/0300 P/002 C/PRIVATE)
        """;
    ImportReview first = review(plan);
    assertThat(questions(first))
        .containsExactly("vfr-levels", "point-WIL", "airway-WIL-G5-BERN", "point-BERN");
    assertThat(first.items().getFirst().faults().toString()).contains("WIL", "G5", "BERN");
    assertThatThrownBy(() -> review(plan, "point-WIL=WIL")).hasMessageContaining("beacon");
    ImportReview answered =
        review(
            plan,
            "vfr-levels=4000-6000 ft AMSL",
            "point-WIL=4711N00754E",
            "airway-WIL-G5-BERN=47.2N 7.6E",
            "point-BERN=Bern, CH",
            "formation-HAWK1=HAWK2");
    assertThat(requireNonNull(answered.items().getFirst().declare()).members())
        .containsExactly("HAWK2");
    declare(answered);
    assertThat(entered("HAWK1").where()).contains("47.1833N 7.9000E", "47.2000N 7.6000E");
    assertThat(first.toString() + answered).doesNotContain("PRIVATE");
    assertThat(questions(review(plan + "\n"))).as("another file").contains("point-WIL");
    LiveFolder.contents(folder)
        .forEach((file, bytes) ->
            assertThat(new String(bytes, ISO_8859_1).contains("PRIVATE STRIP"))
                .as("%s", file)
                .isFalse());
  }

  @Test
  void beaconInATypedRouteOrASheetIsNotTakenForATown() {
    for (String route :
        List.of("LSZB DCT WIL DCT LSZR", "LSZB [take off] DCT WIL [FL100] DCT LSZR [land]")) {
      assertThat(submitRoute(route)).contains("“WIL” may be a fix or a beacon");
      assertThat(submitRoute(route.replace("DCT", "to"))).doesNotContain("beacon");
      String sheet =
          "category,date,start (UTC),end (UTC),level,route\ntransit,%s,0500,0530,FL100,%s\n"
              .formatted(day, route);
      String id = line.north().imports().importFile(sheet.getBytes(UTF_8)).file();
      assertThat(line.north().imports().reviewImport(new ImportQuery(id, null, null, null)).items())
          .first()
          .asString()
          .contains("beacon");
    }
    for (String route : List.of("Zurich DCT Geneva", "ZRH DCT WIL, CH DCT LSZR")) {
      var request =
          new NoticeRequest.Route(List.of(route), "FL100", null, null, "+60", null, "200 kt");
      assertThat(
              line.north()
                  .noticePreviews()
                  .preview(NoticeRequest.Declare.builder("transit").route(request).build())
                  .route())
          .isNotNull();
    }
  }

  private static String submitRoute(String route) {
    var request =
        new NoticeRequest.Route(List.of(route), "FL100", null, null, "+60", null, "200 kt");
    return line.north()
        .submit(NoticeRequest.Declare.builder("transit").route(request).build())
        .sentence()
        .toString();
  }

  @Test
  void gpxAsksForWhatItLacksAndIsDeclaredOnce() {
    String gpx =
        """
        <gpx><wpt lat="47.3" lon="8.1"><ele>400</ele></wpt><wpt lat="47.4" lon="8.4"><ele>450</ele>
        </wpt><wpt lat="47.3" lon="8.7"><ele>500</ele></wpt></gpx>
        """;
    assertThat(questions(review(gpx))).containsExactly("take-off", "speed", "levels");
    declare(review(gpx, "take-off=+300", "speed=90 kt", "levels=FL080", "call-sign=GPX1"));
    assertThat(entered("GPX1").levels()).containsExactly("FL080");
    assertThat(changes(review(gpx))).containsExactly(UNCHANGED);
    ImportReview again = review(gpx + " ", "take-off=+305", "speed=90 kt", "levels=FL080");
    assertThat(again.items().getFirst().warnings().toString()).contains("declared already");
  }

  @Test
  void declaredTrackContainsEveryPointAtItsTimeAndElevation() {
    List<SortiePilot.Fix> fixes =
        new SortiePilot(1_465, 500, "")
            .to(25, 10, SortiePilot.amsl(6_000), 110)
            .stay(SortiePilot.amsl(4_000), 25, 1)
            .to(30, -10, SortiePilot.amsl(7_500), 130)
            .land(2_200, true, 15)
            .to(0, 0, SortiePilot.amsl(5_000), 100)
            .land(1_465, true, 0)
            .fly(false, 0, 0, 0);
    var gpx = new StringBuilder("<gpx><trk><trkseg>");
    for (SortiePilot.Fix fix : fixes) {
      gpx.append(
          "<trkpt lat='%s' lon='%s'><ele>%s</ele><time>%s</time></trkpt>"
              .formatted(
                  (double) fix.at().latNanodegrees() / 1e9,
                  (double) fix.at().lngNanodegrees() / 1e9,
                  fix.altitudeFeet() * 0.3048,
                  at(10, 0).plusSeconds(fix.second())));
    }
    String file = gpx + "</trkseg></trk></gpx>";
    assertThat(questions(review(file))).containsExactly("levels");
    ImportItem item =
        review(file, "levels=file", "call-sign=TRACK", "disclosure=exact").items().getFirst();
    assertThat(SortiePilot.outside(fixes, at(10, 0), volumesOf(item))).isEmpty();
  }

  private static List<FlightViews.Volume> volumesOf(ImportItem item) {
    assertThat(item.faults()).isEmpty();
    assertSucceeded(line.north().submit(requireNonNull(item.declare())));
    line.waitUntil(() -> find(item.label()).isPresent(), "the flight is listed");
    FlightViews.Notice flight = find(item.label()).orElseThrow();
    assertSucceeded(
        line.north().submit(new NoticeRequest.ChangeState(flight.entity(), NoticeStatus.ENDED)));
    return flight.volumes();
  }

  @Test
  @LongTest
  void sortieThatIsWrittenAsAPlanAndImportedContainsTheOriginal() {
    for (int seed = 0; seed < Integer.getInteger("seeds", 25); seed++) {
      var random = new Random(seed);
      int rate = 500 * (1 + random.nextInt(6));
      int radius = 2 + random.nextInt(12);
      int legCount = 2 + random.nextInt(3);
      int stayAfter = random.nextInt(legCount - 1);
      var pilot = new SortiePilot(1_465, rate, "");
      List<String> route = new ArrayList<>();
      Position from = SortiePilot.position(0, 0);
      double minutes = 0;
      for (int leg = 0; leg < legCount; leg++) {
        double east = 50 * (leg + 1) + 20 * random.nextDouble();
        double north = 80 * random.nextDouble() - 40;
        int knots = 120 + random.nextInt(200);
        int level = 50 + 10 * random.nextInt(12);
        pilot.to(east, north, SortiePilot.fl(level), knots);
        Position to = SortiePilot.position(east, north);
        route.add(cruise(leg == 0 ? "" : icao(from) + "/", knots, level) + " DCT");
        minutes += 60.0 * (double) from.distanceMm(to) / 1_852_000 / knots;
        if (leg == stayAfter) {
          int stay = 10 + random.nextInt(50);
          int stayLevel = 50 + 10 * random.nextInt(12);
          pilot.stay(SortiePilot.fl(stayLevel), stay, radius);
          route.add(cruise(icao(to) + "/", knots, stayLevel) + " STAY1/00" + stay);
          minutes += stay;
        }
        from = to;
      }
      pilot.land(1_465, true, 0);
      String plan =
          String.format(
              Locale.ROOT,
              "(FPL-ANY%d-IM-PC21/L-S/S-ZZZZ1155-%s-ZZZZ%02d%02d-DEP/%s DEST/%s DOF/TODAY)",
              seed,
              String.join(" ", route),
              Math.round(minutes) / 60,
              Math.round(minutes) % 60,
              icao(SortiePilot.position(0, 0)),
              icao(from));
      ImportItem item =
          review(
                  plan,
                  "stay-radius=" + radius + " NM",
                  "rate=" + rate + " ft/min",
                  "disclosure=exact")
              .items()
              .getFirst();
      List<FlightViews.Volume> volumes = volumesOf(item);
      for (boolean isBrisk : List.of(false, true)) {
        assertThat(SortiePilot.outside(pilot.fly(isBrisk, 0, 0, 0), at(12, 0), volumes))
            .as("seed %d, brisk %s: %s", seed, isBrisk, plan)
            .isEmpty();
      }
      assertThat(SortiePilot.outside(pilot.fly(false, 0, 0, 0), at(12, 45), volumes))
          .as("a flight that is 45 minutes late")
          .isPresent();
    }
  }

  private static String cruise(String point, int knots, int level) {
    return String.format(Locale.ROOT, "%sN%04dF%03d", point, knots, level);
  }

  private static String icao(Position position) {
    long lat = Math.round((double) position.latNanodegrees() * 60e-9);
    long lng = Math.round((double) position.lngNanodegrees() * 60e-9);
    return String.format(Locale.ROOT, "%02d%02dN%03d%02dE", lat / 60, lat % 60, lng / 60, lng % 60);
  }
}
