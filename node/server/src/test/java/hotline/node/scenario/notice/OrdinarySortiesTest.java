package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static hotline.node.scenario.notice.SortiePilot.amsl;
import static hotline.node.scenario.notice.SortiePilot.fl;
import static hotline.node.scenario.notice.SortiePilot.place;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.Certainty;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightMoves;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.flight.SortieBuilder;
import hotline.flight.Tolerances;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Terms;
import hotline.node.details.DetailLoop;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.notice.SortiePilot.Level;
import hotline.node.succession.CarryOver;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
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

/** Plans and flies ordinary sorties on two real nodes, which have no terrain files. */
@LongTest
class OrdinarySortiesTest {
  private static TwoNodes line;
  private static int flightCount;

  private final Instant now = line.clock.instant().truncatedTo(ChronoUnit.MINUTES);
  private final Instant later = now.plusSeconds(7_200);

  @BeforeAll
  static void startLine(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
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

  private static SortiePilot helicopter() {
    return new SortiePilot(1_465, 500, "1465 ft")
        .to(20, 5, amsl(4_000), 120)
        .land(2_200, true, 15)
        .to(25, 25, amsl(5_500), 110)
        .stay(amsl(3_500), 20, 2)
        .to(0, 0, amsl(4_500), 120)
        .land(1_465, true, 0);
  }

  private static SortiePilot drone() {
    return new SortiePilot(1_465, 300, "1465 ft, rate 300 ft/min")
        .to(60, 0, fl(100), 80)
        .stay(fl(120), 120, 5)
        .to(0, 0, fl(110), 80)
        .land(1_465, true, 0);
  }

  private static SortiePilot transport() {
    return new SortiePilot(1_465, 1_000, "1465 ft")
        .to(30, 10, fl(210), 220)
        .to(170, 20, fl(210), 290)
        .to(200, 40, amsl(6_000), 220)
        .to(205, 50, amsl(4_000), 160)
        .land(1_900, true, 0);
  }

  private static SortiePilot fighters() {
    return new SortiePilot(1_465, 4_000, "1465 ft, rate 4000 ft/min, width 4 NM")
        .to(50, 0, fl(280), 420)
        .to(90, 30, fl(280), 480)
        .stay(new Level("FL200-FL300", 28_000, true), 25, 15)
        .to(0, 0, fl(240), 420)
        .land(1_465, true, 0);
  }

  static Stream<Named<SortiePilot>> fourAircraft() {
    return Stream.of(
        named("helicopter", helicopter()), named("drone", drone()),
        named("transport", transport()), named("fighters", fighters()));
  }

  static Stream<Named<SortiePilot>> otherSorties() {
    return Stream.of(
        named(
            "air test above the base",
            new SortiePilot(1_465, 500, "1465 ft, rate 500 ft/min")
                .stay(fl(80), 45, 5)
                .land(1_465, true, 0)),
        named(
            "drone with two stays above each other",
            new SortiePilot(1_465, 500, "1465 ft")
                .to(30, 0, amsl(7_000), 90)
                .stay(amsl(7_000), 30, 4)
                .stay(fl(130), 40, 4)
                .to(0, 0, fl(90), 90)
                .land(1_465, true, 0)),
        named(
            "hop that never reaches its level",
            new SortiePilot(1_465, 1_000, "1465 ft").to(35, 0, fl(150), 240).land(1_400, true, 0)),
        named(
            "transport that drops low and climbs again",
            new SortiePilot(1_465, 1_000, "")
                .to(80, 0, fl(150), 250)
                .to(130, 0, amsl(3_000), 200)
                .to(140, 5, amsl(3_000), 130)
                .to(0, 0, fl(160), 250)
                .land(1_465, false, 0)),
        named(
            "transport that stops and holds",
            new SortiePilot(1_465, 1_000, "1465 ft")
                .to(120, 0, fl(170), 260)
                .land(600, true, 45)
                .to(10, 0, fl(180), 260)
                .stay(fl(70), 10, 5)
                .to(0, 0, amsl(4_000), 160)
                .land(1_465, true, 0)),
        named(
            "fighters with an entry point inside their orbit",
            new SortiePilot(1_465, 4_000, "1465 ft, rate 4000 ft/min")
                .to(90, 0, fl(300), 400)
                .to(95, 0, fl(300), 300)
                .stay(fl(150), 20, 25)
                .to(0, 0, fl(250), 400)
                .land(1_465, true, 0)),
        named(
            "helicopter that leaves a mountain base of unknown elevation",
            new SortiePilot(-10, 5_600, 500, "").to(30, 0, amsl(4_000), 120).land(1_400, true, 0)),
        named(
            "helicopter that stops at a hut of unknown elevation",
            new SortiePilot(1_465, 500, "1465 ft")
                .to(40, 0, amsl(9_000), 120)
                .land(8_200, false, 10)
                .to(0, 0, amsl(5_000), 120)
                .land(1_465, true, 0)));
  }

  @ParameterizedTest
  @MethodSource({"fourAircraft", "otherSorties"})
  void exactSortieContainsItsAircraft(SortiePilot pilot) {
    assertContained(pilot, declare(line.north(), request(pilot.text(), later)), later, 0);
  }

  @ParameterizedTest
  @MethodSource("fourAircraft")
  void broadSortieContainsItsAircraftAfterAMoveAndARetiming(SortiePilot pilot) {
    FlightViews.Notice flight =
        declare(line.north(), request(pilot.text(), later).toBuilder().broad(true).build());
    assertContained(pilot, flight, later, 0);
    flight = change(flight, new NoticeRequest.Shift(flight.entity(), 2_000L, 120L, null));
    assertContained(pilot, flight, later.plusSeconds(120), 2_000);
    flight = change(flight, new NoticeRequest.Retime(flight.entity(), 1_200, null));
    assertContained(pilot, flight, later.plusSeconds(1_320), 2_000);
    assertThat(flight.broad()).isNotNull();
  }

  @ParameterizedTest
  @MethodSource("fourAircraft")
  void movedSortieCanBeAmendedAndRepeatedFromItsText(SortiePilot pilot) {
    FlightViews.Notice flight = declare(line.north(), request(pilot.text(), later));
    flight = change(flight, new NoticeRequest.Shift(flight.entity(), 1_000L, -60L, null));
    assertContained(pilot, flight, later.minusSeconds(60), 1_000);
    EnteredFlight entered = entered(flight).orElseThrow();
    flight =
        change(
            flight,
            request(entered.where(), entered.start()).toBuilder().entity(flight.entity()).build());
    assertContained(pilot, flight, later.minusSeconds(60), 1_000);
    Instant tomorrow = later.plusSeconds(86_400);
    assertContained(
        pilot, declare(line.north(), request(entered.where(), tomorrow)), tomorrow, 1_000);
  }

  @ParameterizedTest
  @CsvSource({
    "drone, 100, 2000",
    "transport, 8, 2000",
    "transport, 26, 1000",
    "fighters, 20, 2000",
    "helicopter, 15, 1000"
  })
  void sortieThatIsMovedInFlightContainsItsAircraft(String aircraft, int minutes, long feet) {
    SortiePilot pilot =
        fourAircraft()
            .filter(each -> each.getName().equals(aircraft))
            .findAny()
            .orElseThrow()
            .getPayload();
    Instant start =
        line.clock.instant().truncatedTo(ChronoUnit.SECONDS).minusSeconds(60L * minutes);
    FlightViews.Notice flight = activate(declare(line.north(), request(pilot.text(), start)));
    flight = change(flight, new NoticeRequest.Shift(flight.entity(), feet, 0L, null, null, true));

    for (boolean isBrisk : List.of(false, true)) {
      List<SortiePilot.Fix> remaining =
          pilot.fly(isBrisk, 0, feet, 60 * minutes + 55).stream()
              .filter(each -> each.second() > 60 * minutes + 30)
              .toList();
      assertThat(SortiePilot.outside(remaining, start, flight.volumes())).isEmpty();
    }
  }

  @Test
  void stayCanBeExtendedInFlight() {
    Instant start = now.minusSeconds(6_000);
    FlightViews.Notice flight = activate(declare(line.north(), request(drone().text(), start)));
    EnteredFlight before = entered(flight).orElseThrow();
    flight =
        change(
            flight,
            request(before.where().replace("120 min", "150 min"), start).toBuilder()
                .entity(flight.entity())
                .build());
    assertThat(entered(flight).orElseThrow().end()).isEqualTo(before.end().plusSeconds(1_800));
  }

  @Test
  void exactSortieKeepsItsLegsWhenItsVolumesAreRestatedAsBroad() {
    FlightViews.Notice flight = declare(line.north(), request(drone().text(), later));
    flight =
        change(
            flight,
            CarryOver.OpenFlight.declarationOf(flight).toBuilder()
                .entity(flight.entity())
                .broad(true)
                .build());
    assertThat(entered(flight).map(EnteredFlight::sortie)).isPresent();
  }

  @Test
  void broadSortieKeepsItsLegsWhenItIsMadeExact() {
    FlightViews.Notice flight =
        declare(line.north(), request(fighters().text(), later).toBuilder().broad(true).build());
    flight = change(flight, new NoticeRequest.MakeExact(flight.entity(), null, null));
    assertThat(entered(flight).map(EnteredFlight::sortie)).isPresent();
    assertContained(fighters(), flight, later, 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void proposedMoveClearsAnOrbitAndKeepsTheSortieWhole(boolean broad) {
    declare(
        line.south(),
        request(place(60, 0) + " [FL120, stay 20 min, 3 NM]", later.plusSeconds(6_000)));
    FlightViews.Notice flight =
        declare(line.north(), request(drone().text(), later).toBuilder().broad(broad).build());
    awaitConflict();
    if (broad) {
      line.awaitAllEntriesConfirmedAtSouth();
      assertThat(line.findNotice(line.south(), flight.entity()).volumes())
          .allMatch(each -> each.path() == null && each.radiusMm() == null);
    }
    FlightMoves moves = line.north().planner().findMoves(flight.entity());
    if (!broad) {
      assertThat(moves.moves()).as("%s", moves).isNotEmpty();
    }
    for (FlightMoves.SuggestedMove move : moves.moves().stream().limit(1).toList()) {
      flight =
          change(
              flight,
              new NoticeRequest.Shift(
                  flight.entity(), move.feet(), move.seconds(), null, null, true));
      assertContained(drone(), flight, later.plusSeconds(move.seconds()), move.feet());
      line.waitUntil(() -> line.north().conflicts().conflicts(false).isEmpty(), "it is resolved");
    }
  }

  @ParameterizedTest
  @CsvSource({"FL190, true", "FL200, false", "FL210, true"})
  void transitAtTheNextLevelIsClearOfAnOrbitAtOneLevel(String level, boolean isClear) {
    declare(line.south(), request(place(30, 0) + " [FL200, stay 40 min, 10 NM]", later));
    assertThat(isFree(transit(0, level, ""))).isEqualTo(isClear);
  }

  @ParameterizedTest
  @CsvSource({"FL190", "FL210"})
  void transitAtTheNextLevelIsClearOfACorner(String level) {
    declare(
        line.south(),
        request(
            "%s [FL200, 420 kt] to %s to %s".formatted(place(30, 40), place(30, 0), place(70, 0)),
            later));
    assertThat(isFree(transit(0, level, ""))).isTrue();
  }

  /** The wide flight may be 5 NM from its centre line, and so 1 NM from the other aircraft. */
  @ParameterizedTest
  @CsvSource({"FL400, FL400, false", "FL400, FL390, true", "FL430, FL440, false"})
  void widthCountsAtEveryLevel(String wide, String other, boolean isClear) {
    declare(line.south(), transit(0, wide, ", width 10 NM"));
    assertThat(isFree(transit(6, other, ""))).isEqualTo(isClear);
  }

  /** The aircraft may come within 2 NM of each other, and need 2,000 ft above FL410. */
  @ParameterizedTest
  @CsvSource({"FL380, FL400, true", "FL430, FL440, false"})
  void twoWideFlightsKeepTheLargerVerticalMinimum(String one, String other, boolean isClear) {
    declare(line.south(), transit(0, one, ", width 10 NM"));
    assertThat(isFree(transit(12, other, ", width 10 NM"))).isEqualTo(isClear);
  }

  @Test
  void broadSortieAboveSeaLevelCanBeDeclared() {
    String text =
        "%s [take off 1465 ft, 120 kt] to %s [4000 ft AMSL, land 1400 ft]"
            .formatted(place(0, 0), place(30, 0));
    assertThat(declare(line.north(), request(text, later).toBuilder().broad(true).build()).broad())
        .isNotNull();
  }

  @Test
  void conflictWithinTheWidthOfAFormationSounds() {
    declare(line.south(), transit(0, "FL250", ", width 14 NM"));
    declare(line.north(), transit(6, "FL250", ""));
    FlightViews.Conflict conflict = awaitConflict();
    assertThat(List.of(conflict.marginsOnly(), conflict.quiet()))
        .as("the other aircraft flies inside the declared width")
        .containsOnly(false);
  }

  /** A node uses this result as soon as it knows all volumes of the other flight. */
  @Test
  void conflictWithinTheWidthIsNotAMatterOfMargins() throws IOException {
    Terms terms = line.defaultTerms();
    var flight = new NoticeRef(new EntityId(new byte[EntityId.LENGTH_BYTES]), 1);
    assertThat(
            DetailLoop.findConflict(
                    flight,
                    corridor(0, 14, terms),
                    new NoticeRef(flight.entity(), 2),
                    corridor(6, 0, terms),
                    terms)
                .orElseThrow()
                .marginsOnly())
        .as("the other aircraft flies inside the declared width")
        .isFalse();
  }

  private List<ExactVolume> corridor(int north, long widthNm, Terms terms) {
    long startUs = later.toEpochMilli() * 1_000;
    return new SortieBuilder(
            BandReader.withoutTerrain(InputReader.at(startUs)),
            SortieBuilder.Clauses.of(terms),
            new SortieBuilder.Options(
                1_000, new Tolerances(widthNm * 1_852_000, Tolerances.NONE.margin(), 0), false),
            SortiePilot.position(0, north),
            startUs)
        .flyTo(1, SortiePilot.position(60, north), SortieBuilder.Level.of("FL250"), 300)
        .build("")
        .volumes();
  }

  @Test
  void conflictWithinTheMarginInTimeSounds() {
    declare(
        line.south(),
        request(
            "%s [FL250, 300 kt, margin 5 min] to %s".formatted(place(30, -50), place(30, 30)),
            later));
    declare(line.north(), transit(0, "FL250", ""));
    assertThat(awaitConflict().quiet()).isFalse();
  }

  private NoticeRequest.Declare transit(int north, String level, String details) {
    return request(
        "%s [airborne, %s, 300 kt%s] to %s"
            .formatted(place(0, north), level, details, place(60, north)),
        later);
  }

  private static boolean isFree(NoticeRequest.Declare request) {
    return line.north().flightChecks().checkFlight(request).free();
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

  private static FlightViews.Notice change(FlightViews.Notice flight, NoticeRequest request) {
    assertSucceeded(line.north().submit(request));
    line.waitUntil(
        () -> line.findNotice(line.north(), flight.entity()).version() > flight.version(),
        "it is amended");
    return line.findNotice(line.north(), flight.entity());
  }
}
