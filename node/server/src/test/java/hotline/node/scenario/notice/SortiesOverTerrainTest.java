package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static hotline.node.scenario.notice.PlateauSorties.PLAIN;
import static hotline.node.scenario.notice.PlateauSorties.PLATEAU;
import static hotline.node.scenario.notice.PlateauSorties.agl;
import static hotline.node.scenario.notice.PlateauSorties.drone;
import static hotline.node.scenario.notice.PlateauSorties.fighters;
import static hotline.node.scenario.notice.PlateauSorties.helicopter;
import static hotline.node.scenario.notice.PlateauSorties.takeOff;
import static hotline.node.scenario.notice.PlateauSorties.transport;
import static hotline.node.scenario.notice.SortiePilot.amsl;
import static hotline.node.scenario.notice.SortiePilot.fl;
import static hotline.node.scenario.notice.SortiePilot.place;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import hotline.api.input.SortieText;
import hotline.api.query.FlightCheck;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.LineApi;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.request.Request;
import hotline.api.view.Certainty;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightObstacle;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews;
import hotline.api.view.SpreadsheetViews;
import hotline.node.config.TerrainConfig;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.notice.SortiePilot.Level;
import hotline.testkit.DtedWriter;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plans and flies ordinary sorties on two real nodes. The terrain is a plain at 1,640 ft, with a
 * plateau at 6,560 ft between 24 and 45 NM east of the base.
 */
@LongTest
class SortiesOverTerrainTest {
  private static TwoNodes line;
  private static int flightCount;

  private final Instant later =
      line.clock.instant().truncatedTo(ChronoUnit.MINUTES).plusSeconds(7_200);

  @BeforeAll
  static void startLine(@TempDir Path folder) throws IOException {
    Path tiles = folder.resolve("dted");
    for (int south = 46; south <= 47; south++) {
      for (int west = 4; west <= 9; west++) {
        boolean hasPlateau = west == 7;
        DtedWriter.write(
            tiles, south, west, (column, _) -> hasPlateau && column >= 60 ? 2_000 : 500);
      }
    }
    line = new TwoNodes(folder);
    line.terrainConfig = new TerrainConfig(tiles, 100);
    line.start().agreeOnTerms();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  @AfterEach
  void endFlights() {
    List<LineApi> both = List.of(line.north(), line.south());
    for (LineApi api : both) {
      api.notices().notices(false).stream()
          .filter(FlightViews.Notice::own)
          .forEach(each ->
              assertSucceeded(
                  api.submit(new NoticeRequest.ChangeState(each.entity(), NoticeStatus.ENDED))));
    }
    line.waitUntil(
        () ->
            line.north().notices().notices(false).isEmpty()
                && line.south().notices().notices(false).stream()
                    .noneMatch(FlightViews.Notice::own),
        "all have ended");
  }

  static Stream<Named<SortiePilot>> fourAircraft() {
    return Stream.of(
        named("helicopter", helicopter()), named("drone", drone()),
        named("transport", transport()), named("fighters", fighters()));
  }

  @ParameterizedTest
  @MethodSource("fourAircraft")
  void exactSortieIsContainedAfterAMoveAndARepeat(SortiePilot pilot) {
    FlightViews.Notice flight = declare(line.north(), request(pilot.text(), later));
    assertContained(pilot, flight, later, 0);
    flight = change(flight, new NoticeRequest.Shift(flight.entity(), 2_000L, 0L, null));
    assertContained(pilot, flight, later, 2_000);
    Instant tomorrow = later.plusSeconds(86_400);
    String text = entered(flight).orElseThrow().where();
    assertContained(pilot, declare(line.north(), request(text, tomorrow)), tomorrow, 2_000);
  }

  @ParameterizedTest
  @MethodSource("fourAircraft")
  void broadSortieStaysBroadAndContainedWhenItIsAmended(SortiePilot pilot) {
    FlightViews.Notice flight =
        declare(line.north(), request(pilot.text(), later).toBuilder().broad(true).build());
    assertContained(pilot, flight, later, 0);
    flight = change(flight, new NoticeRequest.Shift(flight.entity(), 1_000L, 0L, null));
    assertContained(pilot, flight, later, 1_000);
    Instant start = later.plusSeconds(1_500);
    String text = entered(flight).orElseThrow().where();
    flight = change(flight, request(text, start).toBuilder().entity(flight.entity()).build());
    assertThat(flight.broad()).isNotNull();
    assertContained(pilot, flight, start, 1_000);
  }

  static Stream<Named<SortiePilot>> changesOverThePlateau() {
    return Stream.of(
        named(
            "helicopter descends behind the plateau",
            takeOff(500)
                .to(43, 0, amsl(9_000), 120)
                .to(90, 0, agl(500, PLAIN), 120)
                .land(PLAIN, false, 0)),
        named(
            "transport descends behind the plateau",
            takeOff(1_000)
                .to(43, 0, fl(120), 200)
                .to(110, 0, agl(500, PLAIN), 200)
                .land(PLAIN, false, 0)),
        named(
            "drone climbs to a stay above the plateau",
            takeOff(500).to(34, 0, amsl(4_000), 90).stay(agl(3_000, PLATEAU), 30, 3)),
        named(
            "helicopter descends to a stay behind the plateau",
            takeOff(500).to(66, 0, amsl(11_000), 120).stay(agl(2_000, PLAIN), 20, 2)),
        named(
            "helicopter climbs from low flight to a stay at a flight level",
            takeOff(1_000).to(43, 0, agl(500, PLAIN), 120).stay(fl(150), 20, 2)),
        named(
            "helicopter stops on the plateau",
            takeOff(500)
                .to(35, 0, amsl(8_500), 100)
                .land(PLATEAU, false, 15)
                .to(0, 0, amsl(8_500), 100)
                .land(PLAIN, false, 0)));
  }

  @ParameterizedTest
  @MethodSource("changesOverThePlateau")
  void changeAtTheSlowestRateIsContainedOverUnevenGround(SortiePilot pilot) {
    assertSlowPilotContained(pilot);
  }

  @Test
  void climbToAStayBetweenAnAltitudeAndAFlightLevelIsContained() {
    assertSlowPilotContained(
        takeOff(500)
            .to(-70, 0, fl(60), 120)
            .stay(new Level("9000 ft AMSL-FL130", 9_000, false), 30, 3));
  }

  @Test
  void climbToTheMiddleOfTheBandOfAStayIsContained() {
    assertSlowPilotContained(
        takeOff(500).to(-90, 0, fl(80), 120).stay(new Level("FL100-FL160", 13_000, true), 30, 3));
  }

  @Test
  void broadDescentBehindThePlateauIsContained() {
    SortiePilot pilot = takeOff(500).to(43, 0, amsl(12_000), 120).to(110, 0, agl(500, PLAIN), 120);
    FlightViews.Notice flight =
        declare(line.north(), request(pilot.text(), later).toBuilder().broad(true).build());
    assertThat(SortiePilot.outside(pilot.fly(false, 0, 0, 0), later, flight.volumes())).isEmpty();
  }

  private void assertSlowPilotContained(SortiePilot pilot) {
    FlightViews.Notice flight = declare(line.north(), request(pilot.text(), later));
    assertThat(SortiePilot.outside(pilot.fly(false, 0, 0, 0), later, flight.volumes())).isEmpty();
  }

  /** The second leg, and its climb, begin 20 minutes after the take-off. */
  @ParameterizedTest
  @CsvSource({"600, 2000", "1170, 2000", "1170, 1000", "1400, 2000"})
  void sortieThatIsRaisedInFlightIsContainedInItsNextClimb(int seconds, long feet) {
    SortiePilot pilot = takeOff(500).to(-40, 0, fl(60), 120).to(-115, 0, fl(140), 120);
    Instant start = line.clock.instant().truncatedTo(ChronoUnit.SECONDS).minusSeconds(seconds);
    FlightViews.Notice flight = activate(declare(line.north(), request(pilot.text(), start)));
    flight = change(flight, new NoticeRequest.Shift(flight.entity(), feet, 0L, null, null, true));
    assertRemainderContained(pilot, flight, start, seconds, feet);
  }

  @Test
  void amendmentKeepsTheWayToALevelThatWasJustGiven() {
    SortiePilot pilot = takeOff(500).to(-30, 0, fl(80), 120).stay(fl(80), 60, 4);
    Instant start = line.clock.instant().truncatedTo(ChronoUnit.SECONDS).minusSeconds(2_400);
    FlightViews.Notice flight = activate(declare(line.north(), request(pilot.text(), start)));
    flight = change(flight, new NoticeRequest.Shift(flight.entity(), 2_000L, 0L, null, null, true));
    assertRemainderContained(pilot, flight, start, 2_400, 2_000);
    String longer = entered(flight).orElseThrow().where().replace("60 min", "80 min");
    flight = change(flight, request(longer, start).toBuilder().entity(flight.entity()).build());
    assertRemainderContained(pilot, flight, start, 2_400, 2_000);
  }

  private static void assertRemainderContained(
      SortiePilot pilot, FlightViews.Notice flight, Instant start, int movedAtS, long feet) {
    List<SortiePilot.Fix> remaining =
        pilot.fly(false, 0, feet, movedAtS + 55).stream()
            .filter(each -> each.second() > movedAtS + 30)
            .toList();
    assertThat(SortiePilot.outside(remaining, start, flight.volumes())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void alternativeOfTheCheckIsFreeAndContainsItsAircraft(boolean broad) {
    declare(
        line.south(),
        request(place(-50, 0) + " [FL90, stay 6 min, 3 NM]", later.plusSeconds(4_200)));
    SortiePilot pilot =
        takeOff(500)
            .to(-50, 0, fl(90), 100)
            .stay(fl(90), 45, 4)
            .to(0, 0, agl(3_000, PLAIN), 100)
            .land(PLAIN, false, 0);
    FlightCheck check =
        line.north()
            .flightChecks()
            .checkFlight(request(pilot.text(), later).toBuilder().broad(broad).build());
    assertThat(check.free()).isFalse();
    FlightCheck.FreeAlternative alternative = check.alternative();
    assertThat(alternative != null || broad).as("%s", check.summary()).isTrue();
    if (alternative != null) {
      assertThat(line.north().flightChecks().checkFlight(alternative.notice()).free()).isTrue();
      FlightViews.Notice flight = declare(line.north(), alternative.notice());
      assertThat(flight.broad() != null).isEqualTo(broad);
      assertContained(pilot, flight, alternative.start(), alternative.verticalFeet());
    }
  }

  @Test
  void planClearsATransportAndKeepsItsLegs() {
    declare(
        line.south(),
        request(place(-60, -30) + " [FL130, stay 30 min, 3 NM]", later.plusSeconds(1_800)));
    FlightViews.Notice flight = declare(line.north(), request(transport().text(), later));
    awaitConflict();
    assertSucceeded(line.north().submit(new PlanRequest.Resolve(false)));
    line.waitUntil(
        () -> !line.north().planner().plan().orElseThrow().state().inProgress(),
        "the plan is ready");
    PlanViews.Plan plan = line.north().planner().plan().orElseThrow();
    for (PlanViews.PlannedMove move : plan.moves()) {
      flight = change(flight, new PlanRequest.Apply(plan.id(), null));
      assertContained(transport(), flight, later.plusSeconds(move.seconds()), move.verticalFeet());
      line.waitUntil(() -> line.north().conflicts().conflicts(false).isEmpty(), "it is resolved");
    }
    assertThat(plan.moves().size() + plan.remaining().size()).isEqualTo(1);
    assertThat(entered(flight).map(EnteredFlight::sortie)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 1"})
  void everyWayRoundAKeepOutIsClearWhenItIsEntered(boolean broad, int day) {
    Instant start = later.plusSeconds(86_400L * day + 21_600);
    var area =
        new KeepOutRequest.KeepOutVolume(
            List.of(place(-30, -15)),
            "2 NM",
            "GND",
            "4000 ft AMSL",
            start.toString(),
            start.plusSeconds(3_600).toString(),
            null);
    String id =
        String.valueOf(
            assertSucceeded(line.south().submit(new KeepOutRequest.SendKeepOut(area, null))).id());
    line.waitUntil(
        () ->
            line.north().keepOuts().keepOutsInEffect().stream()
                .anyMatch(each -> each.id().equals(id)),
        "North has the keep-out");
    NoticeRequest.Declare request =
        request(helicopter().text(), start).toBuilder().broad(broad).build();
    List<FlightObstacle.Choice> choices =
        line.north().flightChecks().checkFlight(request).preview().obstacles().getFirst().choices();
    assertThat(choices).isNotEmpty();
    for (FlightObstacle.Choice each : choices) {
      String text =
          SortieText.parse(List.of(helicopter().text())).raised(each.verticalFeet()).write();
      NoticeRequest.Declare changed =
          request(text, start.plusSeconds(each.seconds())).toBuilder().broad(broad).build();
      assertThat(line.north().flightChecks().checkFlight(changed).preview().obstacles())
          .as("%s", each)
          .isEmpty();
    }
  }

  /** The same sortie with {@code [FL100]} after its first place is refused. */
  @Test
  void levelOutsideTheTextIsDeclaredAtTheStartOrRefused() {
    var route =
        new NoticeRequest.Route(
            List.of("%s to %s [FL200, 250 kt]".formatted(place(0, 0), place(-80, 0))),
            "FL100",
            null,
            null,
            later.toString(),
            null,
            null);
    NoticeRequest.Declare request = request("", later).toBuilder().route(route).build();
    if (line.north().submit(request).done()) {
      line.waitUntil(() -> find(line.north(), request).isPresent(), "it is listed");
      var first = new SortiePilot.Fix(0, SortiePilot.position(0, 0), 10_000, 10_000);
      assertThat(
              SortiePilot.outside(
                  List.of(first), later, find(line.north(), request).orElseThrow().volumes()))
          .isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'15 min, 1 NM', '15 min, 2 NM', exact",
    "300 ft AGL, 400 ft AGL, exact",
    "rate 500, rate 400, broad"
  })
  void sheetNoticesAChangeInsideTheBrackets(String before, String after, String disclosure) {
    String label = "SHEET" + ++flightCount;
    String sheet =
        "ref,call sign,category,date,start (UTC),route\n%s,%s,transit,%s,06:30,\"%s\"\n"
            .formatted(
                label,
                label,
                LocalDate.ofInstant(TwoNodes.START, ZoneOffset.UTC).plusDays(4 + flightCount % 3),
                helicopter().text());
    ImportReview review = review(sheet.getBytes(UTF_8), "disclosure=" + disclosure);
    assertSucceeded(
        line.north()
            .submit(
                new NoticeRequest.DeclareImported(
                    review.file(), requireNonNull(review.spreadsheet()).preselected())));
    line.waitUntil(() -> !line.north().notices().notices(false).isEmpty(), "it is listed");
    assertThat(changeOf(review(sheet.getBytes(UTF_8))))
        .isEqualTo(SpreadsheetViews.RowChange.UNCHANGED);
    ImportReview changed = review(sheet.replace(before, after).getBytes(UTF_8));
    assertThat(changeOf(changed))
        .isNotIn(SpreadsheetViews.RowChange.UNCHANGED, SpreadsheetViews.RowChange.NEW);
    FlightViews.Notice flight =
        change(
            line.north().notices().notices(false).getFirst(),
            new NoticeRequest.DeclareImported(
                changed.file(), requireNonNull(changed.spreadsheet()).preselected()));
    assertThat(flight.broad() != null).isEqualTo(disclosure.equals("broad"));
    assertThat(entered(flight).orElseThrow().where()).contains(after.replace(", ", ", radius "));
  }

  private static ImportReview review(byte[] file, String... settings) {
    String id = line.north().imports().importFile(file).file();
    return line.north().imports().reviewImport(new ImportQuery(id, List.of(settings), null, null));
  }

  private static SpreadsheetViews.RowChange changeOf(ImportReview review) {
    assertThat(review.items().getFirst().faults()).isEmpty();
    return requireNonNull(review.items().getFirst().row()).change();
  }

  private static FlightViews.Conflict awaitConflict() {
    line.waitUntil(
        () ->
            line.north().conflicts().conflicts(false).stream()
                .anyMatch(each -> each.certainty() == Certainty.EXACT),
        "North knows the conflict");
    return line.north().conflicts().conflicts(false).getFirst();
  }

  private static void assertContained(
      SortiePilot pilot, FlightViews.Notice flight, Instant start, long raisedFeet) {
    for (boolean isBrisk : List.of(false, true)) {
      List<SortiePilot.Fix> fixes = pilot.fly(isBrisk, isBrisk ? -600 : 600, raisedFeet, 0);
      assertThat(
              SortiePilot.outside(fixes, start.plusSeconds(isBrisk ? -20 : 20), flight.volumes()))
          .as("brisk: %s", isBrisk)
          .isEmpty();
    }
  }

  private static NoticeRequest.Declare request(String text, Instant start) {
    return NoticeRequest.Declare.builder("transit")
        .label("TEST" + ++flightCount)
        .route(
            new NoticeRequest.Route(List.of(text), null, null, null, start.toString(), null, null))
        .build();
  }

  private static Optional<EnteredFlight> entered(FlightViews.Notice flight) {
    return line.north().notices().enteredFlight(flight.entity(), flight.version());
  }

  private static FlightViews.Notice declare(LineApi api, NoticeRequest.Declare request) {
    assertSucceeded(api.submit(request));
    line.waitUntil(
        () ->
            find(api, request)
                .flatMap(each -> line.north().notices().notice(each.entity()))
                .isPresent(),
        "North lists the flight");
    return find(api, request).orElseThrow();
  }

  private static Optional<FlightViews.Notice> find(LineApi api, NoticeRequest.Declare request) {
    return api.notices().notices(false).stream()
        .filter(each -> each.label() != null && each.label().equals(request.label()))
        .findAny();
  }

  private static FlightViews.Notice activate(FlightViews.Notice flight) {
    assertSucceeded(
        line.north()
            .submit(new NoticeRequest.ChangeState(flight.entity(), NoticeStatus.ACTIVATED)));
    line.waitUntil(
        () -> line.findNotice(line.north(), flight.entity()).state() == NoticeStatus.ACTIVATED,
        "it is activated");
    return flight;
  }

  private static FlightViews.Notice change(FlightViews.Notice flight, Request request) {
    assertSucceeded(line.north().submit(request));
    line.waitUntil(
        () -> line.findNotice(line.north(), flight.entity()).version() > flight.version(),
        "it is amended");
    return line.findNotice(line.north(), flight.entity());
  }
}
