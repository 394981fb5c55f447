package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.notice.FlownLine.place;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.api.view.EnteredSortie.Leg;
import hotline.api.view.EnteredSortie.Span;
import hotline.api.view.FlightViews;
import hotline.flight.Tolerances;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which tolerances and which ends a route gets, and that a stored flight keeps them. */
@GateTest
class TolerancesTest {
  private static FlownLine line;

  @BeforeAll
  static void startLine(@TempDir Path folder) throws IOException {
    line = new FlownLine(folder);
    setDefaults(Tolerances.DEFAULT);
    line.beginSituation();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  /** The places are 60 NM apart, which takes 20 minutes at 180 kt. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A [180 kt] to B [FL100]                                           | 120 | 300
          A [180 kt] to B [FL100] to C                                      | 120 | 480
          A [180 kt] to B [FL100, stay 60 min, 5 NM] to C                   | 120 | 480
          A [take off 0 ft, 180 kt] to B [FL040, land 0 ft, stay 30 min] to C | 120 | 300
          A [9 kt] to B [FL100]                                             | 120 | 3600
          A [180 kt, margin 5 min] to B [FL100] to C                        | 300 | 300
          A [180 kt, margin 1 min + 5 %] to B [FL100]                       | 60  | 120
          A [180 kt, width 0 NM, margin 30 s] to B [FL100]                  | 30  | 30
          """)
  void marginGrowsOnTheLegsSinceTheLastTakeOff(String route, long earlyS, long lateS) {
    EnteredFlight flight = read(route);
    List<Span> volumes = legsOf(flight).volumes();

    Instant first = volumes.stream().map(Span::start).min(Comparator.naturalOrder()).orElseThrow();
    Instant last = volumes.stream().map(Span::end).max(Comparator.naturalOrder()).orElseThrow();
    assertThat(Duration.between(first, flight.start())).hasSeconds(earlyS);
    assertThat(Duration.between(flight.end(), last).toSeconds()).isCloseTo(lateS, within(2L));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          199 kt                  | 5000 ft AMSL      | 1000
          200 kt                  | 5000 ft AMSL      | 0
          120 kt                  | FL050             | 0
          120 kt                  | 4000-5000 ft AMSL | 0
          120 kt, vertical 300 ft | 5000 ft AMSL      | 300
          300 kt, vertical 300 ft | 5000 ft AMSL      | 300
          """)
  void onlyASingleAltitudeOfASlowAircraftHasAVerticalDefault(
      String items, String level, long feet) {
    String speed = items.split(",", -1)[0];
    Span bare = firstVolume("A [%s, vertical 0 ft] to B [%s]".formatted(speed, level));
    Span volume = firstVolume("A [%s] to B [%s]".formatted(items, level));

    assertThat(bare.floorFeet() - volume.floorFeet()).isCloseTo(feet, within(4L));
    assertThat(volume.ceilingFeet() - bare.ceilingFeet()).isCloseTo(feet, within(4L));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LSZB [250 kt] to LSGG, CH [FL150]                      | TAKE_OFF | LANDING
          LSZB [250 kt, airborne] to LSGG, CH [FL150]            | TRANSIT  | LANDING
          LSZB [250 kt] to LSGG, CH [FL150, airborne]            | TAKE_OFF | TRANSIT
          LSZB [250 kt] to LSGG, CH [FL150, stay 10 min, 5 NM]   | TAKE_OFF | LANDING
          LSZB [250 kt] to 46.3N 8.0E [FL150]                | TAKE_OFF | TRANSIT
          LSZB [FL150, stay 10 min, 5 NM]                    | STAY     | STAY
          """)
  void endAtAnAirportIsOnTheGroundUnlessItIsAirborne(String route, Kind first, Kind last) {
    EnteredFlight flight = read(route);

    assertThat(legsOf(flight).legs().getFirst().kind()).isEqualTo(first);
    assertThat(legsOf(flight).legs().getLast().kind()).isEqualTo(last);
    assertThat(legsOf(read(flight.where())).volumes()).isEqualTo(legsOf(flight).volumes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LSZB [250 kt, take off, airborne] to LSGG, CH [FL150] | airborne
          A [250 kt] to B [FL150, airborne] to C            | airborne
          A [250 kt, margin 61 min] to B [FL150]            | up to 60 min
          A [250 kt, margin 2 min + 51 %] to B [FL150]      | up to 50 %
          A [250 kt, width 101 NM] to B [FL150]             | up to 100 NM
          """)
  void impossibleFigureIsRefused(String route, String reason) {
    assertThatThrownBy(() -> read(route)).hasMessageContaining(reason);
  }

  @Test
  void routeWithoutBracketsBetweenAirportsClimbsFromTheGround() {
    var route =
        new NoticeRequest.Route(
            List.of("LSZB to LSGG, CH"), "FL200", null, null, start(), null, "250 kt");

    List<Span> volumes = legsOf(line.api(NORTH).notices().readSortie(route, false)).volumes();

    assertThat(volumes.getFirst().floorFeet()).isLessThan(1_675);
    assertThat(volumes.getLast().floorFeet()).isLessThan(1_411);
  }

  @Test
  void shortLegTakesNoAirspaceDuringAStop() {
    EnteredSortie sortie =
        legsOf(
            read(
                "A [take off 0 ft, 400 kt, margin 1 min] to B [FL250, land 0 ft, stay 30 min]"
                    + " to C [FL250, land 0 ft]"));

    Leg stop = sortie.legs().get(2);
    assertThat(stop.kind()).isEqualTo(Kind.LANDING);
    assertThat(sortie.volumes())
        .noneMatch(each ->
            each.start().isBefore(stop.span().end().minusSeconds(60))
                && each.end().isAfter(stop.span().start().plusSeconds(60)));
  }

  @Test
  void arrivalOfARouteWithSeveralLegsIsKeptToASecond() {
    for (int minutes = 20; minutes < 60; minutes++) {
      Instant arrival = line.at(3_600 + 60 * minutes);
      List<String> points = List.of(place(0, 0), place(17, 23), place(41, 29), place(73, 61));
      var route =
          new NoticeRequest.Route(points, "FL200", null, null, start(), arrival.toString(), null);

      assertThat(line.api(NORTH).notices().readSortie(route, false).end())
          .isBetween(arrival, arrival.plusSeconds(1));
    }
  }

  @Test
  void amendmentKeepsTheTolerancesAfterTheDefaultsHaveChanged() throws IOException {
    String wide = line.declare(NORTH, plain("WIDE", null, "5000 ft AMSL"));
    List<FlightViews.Volume> wideVolumes = volumesOf(wide);
    setDefaults(Tolerances.NONE);
    var _ = line.press(NORTH, plain("WIDE", wide, "5000 ft AMSL"));
    String precise = line.declare(NORTH, plain("PRECISE", null, "5000 ft AMSL"));
    List<FlightViews.Volume> preciseVolumes = volumesOf(precise);
    setDefaults(Tolerances.DEFAULT);
    var _ = line.press(NORTH, plain("PRECISE", precise, "5000 ft AMSL"));

    assertThat(wideVolumes).isNotEqualTo(preciseVolumes);
    assertThat(volumesOf(wide)).isEqualTo(wideVolumes);
    assertThat(volumesOf(precise)).isEqualTo(preciseVolumes);
  }

  @Test
  void fastFlightKeepsTheVerticalToleranceThatItStated() {
    Function<String, NoticeRequest.Route> route =
        items ->
            new NoticeRequest.Route(
                List.of(place(0, 0) + items, place(0, 60)),
                "9000 ft AMSL",
                null,
                null,
                start(),
                null,
                "300 kt");
    var request = NoticeRequest.Declare.builder("transit").label("FAST");
    String flight = line.declare(NORTH, request.route(route.apply(" [vertical 600 ft]")).build());
    List<FlightViews.Volume> stated = volumesOf(flight);

    var _ = line.press(NORTH, request.entity(flight).route(route.apply("")).build());

    assertThat(volumesOf(flight)).isEqualTo(stated);
  }

  private static void setDefaults(Tolerances defaults) throws IOException {
    line.pair.tolerances = defaults;
    line.restart(NORTH);
  }

  private static NoticeRequest.Declare plain(String label, @Nullable String entity, String level) {
    List<String> points = List.of(place(0, 0), place(0, 60));
    return NoticeRequest.Declare.builder("transit")
        .entity(entity)
        .label(label)
        .route(new NoticeRequest.Route(points, level, null, null, start(), null, "120 kt"))
        .build();
  }

  private static List<FlightViews.Volume> volumesOf(String flight) {
    return line.api(NORTH).notices().notice(flight).orElseThrow().volumes();
  }

  private static String start() {
    return line.at(3_600).toString();
  }

  private static EnteredFlight read(String route) {
    String text =
        route
            .replaceAll("\\bA\\b", place(0, 0))
            .replaceAll("\\bB\\b", place(0, 60))
            .replaceAll("\\bC\\b", place(0, 120));
    return line.api(NORTH)
        .notices()
        .readSortie(
            new NoticeRequest.Route(List.of(text), null, null, null, start(), null, null), false);
  }

  private static Span firstVolume(String route) {
    return legsOf(read(route)).volumes().getFirst();
  }

  private static EnteredSortie legsOf(EnteredFlight flight) {
    return requireNonNull(flight.sortie());
  }
}
