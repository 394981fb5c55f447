package hotline.traffic.area;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.traffic.report.Place;
import hotline.traffic.track.LostContact;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Situation;
import hotline.traffic.watch.Situation.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AreaWatchTest {
  private static final long START_US = 1_700_000_000_000_000L;
  private static final long SECOND_US = 1_000_000;
  private static final Position CENTRE = Position.ofDegrees(47, 8);
  private static final HeightBand HEIGHT_BAND =
      new HeightBand(Datum.STANDARD_PRESSURE, 20_000, 22_000);
  private static final Volume CIRCULAR_VOLUME = volume(new Circle(CENTRE, 5_000_000), 0, 3_600);

  private final AreaWatch watch = new AreaWatch();

  private static Volume volume(Footprint footprint, long fromS, long untilS) {
    return new Volume(
        footprint,
        HEIGHT_BAND,
        new TimeInterval(START_US + fromS * SECOND_US, START_US + untilS * SECOND_US));
  }

  private static ProtectedArea ownArea(String id, Volume volume, String... members) {
    return new ProtectedArea(id, true, List.of(volume), List.of(), Set.of(members), true);
  }

  private static AircraftState aircraftState(
      String id, Position at, double pressureFt, double degrees, double mps, double climbFps) {
    return new AircraftState(
        id,
        at.latNanodegrees() * 1e-9,
        at.lngNanodegrees() * 1e-9,
        pressureFt,
        Double.NaN,
        mps * Math.sin(Math.toRadians(degrees)),
        mps * Math.cos(Math.toRadians(degrees)),
        climbFps);
  }

  /**
   * Returns an aircraft that flies north at 200 m/s, the given number of metres north of the
   * centre.
   */
  private static AircraftState northboundAircraft(String id, long metres) {
    Position at = CENTRE.toward(metres < 0 ? 180_000 : 0, 1_000 * Math.abs(metres));
    return aircraftState(id, at, 21_000, 0, 200, 0);
  }

  /**
   * Updates the watch and returns its warnings. Only the track with the ID "own" belongs to this
   * party.
   */
  private List<AreaWarning> updateAndGetWarnings(
      int second, List<ProtectedArea> areas, AircraftState... aircraft) {
    watch.update(
        new AreaWatch.Observation(
            START_US + second * SECOND_US, List.of(aircraft), Set.of("own"), Set.of()),
        areas,
        3_000);
    return watch.warnings();
  }

  /** Updates the watch with one aircraft whose track has the given state. */
  private AreaWarning updateWithTrack(
      int second, long metres, Track.State state, boolean onGround) {
    long nowUs = START_US + second * SECOND_US;
    var track =
        new Track(
            "a",
            null,
            null,
            "mast",
            state,
            nowUs,
            new Place(0, 0),
            nowUs,
            21_000,
            null,
            null,
            onGround ? 10_000 : null,
            null,
            null,
            onGround,
            0,
            0);
    boolean isChecked = state == Track.State.LIVE && !onGround;
    watch.update(
        new AreaWatch.Observation(
            nowUs,
            isChecked ? List.of(northboundAircraft("a", metres)) : List.of(),
            Set.of(),
            Set.of(),
            List.of(track)),
        List.of(ownArea("area", CIRCULAR_VOLUME)),
        3_000);
    return watch.warnings().getFirst();
  }

  @Test
  void intruderThatIsLostNeedsANewAcknowledgementUntilItIsSeenOutside() {
    int revision = updateWithTrack(0, 0, Track.State.LIVE, false).revision();
    assertThat(updateWithTrack(30, 0, Track.State.COASTING, false).state())
        .isEqualTo(Situation.State.CURRENT);
    AreaWarning lost = updateWithTrack(61, 0, Track.State.LOST, false);
    assertThat(lost.state()).isEqualTo(Situation.State.PAST);
    assertThat(lost.lostContact()).isNotNull().returns("mast", LostContact::source);
    assertThat(lost.revision()).isEqualTo(revision + 1);
    assertThat(updateWithTrack(900, 0, Track.State.LOST, false)).isEqualTo(lost);
    assertThat(updateWithTrack(1_000, 20_000, Track.State.LIVE, false).lostContact()).isNull();
  }

  @Test
  void intruderThatLandsIsNotLost() {
    var _ = updateWithTrack(0, 0, Track.State.LIVE, false);
    var _ = updateWithTrack(1, 0, Track.State.LIVE, true);
    assertThat(updateWithTrack(70, 0, Track.State.LOST, true))
        .returns(Situation.State.PAST, AreaWarning::state)
        .returns(null, AreaWarning::lostContact);
  }

  private static Footprint randomFootprint(Chance chance, Position centre) {
    if (chance.oneIn(3)) {
      return new Circle(centre, chance.between(300_000, 9_000_000));
    }
    List<Position> corners = new ArrayList<>();
    for (long bearing = 0; bearing < 340_000; bearing += chance.between(20_000, 100_000)) {
      corners.add(centre.toward(bearing, chance.between(300_000, 12_000_000)));
    }
    return new Outline(corners);
  }

  /**
   * Computes the expected result independently, by following the geodesic and testing the exact
   * footprint.
   */
  private static boolean isInside(
      Volume volume, Position from, long bearing, AircraftState state, double seconds) {
    double feet = state.pressureFt() + state.climbFps() * seconds;
    long timeUs = START_US + Math.round(seconds * 1e6);
    double mps = Math.hypot(state.eastMps(), state.northMps());
    return feet >= 20_000
        && feet <= 22_000
        && timeUs >= volume.times().startUs()
        && timeUs < volume.times().endUs()
        && volume.footprint().contains(from.toward(bearing, Math.round(1_000 * mps * seconds)));
  }

  @GateTest
  @Test
  void predictedEntryMatchesGeodesicFlight() {
    List<Position> sites =
        List.of(CENTRE, Position.ofDegrees(-17, 180), Position.ofDegrees(89.95, 30));
    int[] entered = {0};
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          List<ProtectedArea> areas = new ArrayList<>();
          for (Position site : sites) {
            long fromS = chance.between(-60, 30);
            Volume volume = volume(randomFootprint(chance, site), fromS, fromS + 100);
            areas.add(ownArea(Integer.toString(areas.size()), volume));
          }
          for (int i = 0; i < 12; i++) {
            Position from =
                sites.get(i % 3).toward(chance.between(0, 359_999), chance.between(0, 12_000_000));
            long bearing = chance.between(0, 359_999);
            AircraftState aircraft =
                aircraftState(
                    "a",
                    from,
                    (double) chance.between(19_500, 22_500),
                    bearing / 1_000.0,
                    chance.oneIn(8) ? 0 : (double) chance.between(30, 300),
                    chance.oneIn(2) ? 0 : (double) chance.between(-40, 40));
            entered[0] +=
                checkWarningAgainstGeodesic(areas, areas.get(i % 3), from, bearing, aircraft)
                    ? 1
                    : 0;
          }
        });
    assertThat(entered[0]).isPositive();
  }

  private static boolean checkWarningAgainstGeodesic(
      List<ProtectedArea> areas,
      ProtectedArea area,
      Position from,
      long bearing,
      AircraftState aircraft) {
    AreaWatch fresh = new AreaWatch();
    fresh.update(
        new AreaWatch.Observation(START_US, List.of(aircraft), Set.of(), Set.of()), areas, 3_000);
    Volume volume = area.volumes().getFirst();
    List<AreaWarning> warnings = fresh.warnings();
    double entryS = 60.2;
    if (!warnings.isEmpty()) {
      assertThat(warnings).singleElement().returns(area.id(), AreaWarning::area);
      entryS = (warnings.getFirst().intrusions().getFirst().entryUs() - START_US) / 1e6;
      double mps = Math.hypot(aircraft.eastMps(), aircraft.northMps());
      Position entry = from.toward(bearing, Math.round(1_000 * mps * entryS));
      assertThat(volume.footprint().distanceMm(entry)).as("mm outside at entry").isLessThan(1_000);
      assertThat(aircraft.pressureFt() + aircraft.climbFps() * entryS)
          .isBetween(19_999.0, 22_001.0);
      assertThat(START_US + Math.round(entryS * 1e6))
          .isBetween(volume.times().startUs(), volume.times().endUs());
    }
    for (int step = 0; step * 0.25 < entryS - 0.25; step++) {
      assertThat(isInside(volume, from, bearing, aircraft, step * 0.25))
          .as("inside after %s s, before the warning's entry", step * 0.25)
          .isFalse();
    }
    return !warnings.isEmpty();
  }

  @Test
  void transitRaisesOneWarningFromAMinuteBeforeEntryUntilAfterExit() {
    List<String> stateChanges = new ArrayList<>();
    for (int second = 0; second < 200; second++) {
      for (AreaWarning each :
          updateAndGetWarnings(
              second,
              List.of(ownArea("a", CIRCULAR_VOLUME)),
              northboundAircraft("x", -19_100 + 200L * second))) {
        String now = each.number() + " " + each.state() + " " + each.revision();
        if (stateChanges.isEmpty() || !stateChanges.getLast().startsWith(now)) {
          stateChanges.add(now + " at " + second);
        }
      }
    }
    assertThat(stateChanges)
        .containsExactly("1 PREDICTED 1 at 11", "1 CURRENT 2 at 71", "1 PAST 2 at 126");
    assertThat(updateAndGetWarnings(2_000, List.of())).isEmpty();
  }

  @Test
  void secondIntruderIncrementsRevisionOfSameWarning() {
    List<ProtectedArea> areas = List.of(ownArea("a", CIRCULAR_VOLUME));
    assertThat(updateAndGetWarnings(0, areas, northboundAircraft("x", 0)).getFirst().revision())
        .isEqualTo(1);
    assertThat(
            updateAndGetWarnings(
                1, areas, northboundAircraft("x", 200), northboundAircraft("y", -9_000)))
        .singleElement()
        .returns(2, AreaWarning::revision)
        .returns(State.CURRENT, AreaWarning::state)
        .returns(2, each -> each.intrusions().size());
  }

  @Test
  void silentTrackKeepsItsWarning() {
    List<ProtectedArea> areas = List.of(ownArea("a", CIRCULAR_VOLUME));
    var _ = updateAndGetWarnings(0, areas, northboundAircraft("x", 0));
    for (int second = 1; second < 45; second++) {
      watch.update(
          new AreaWatch.Observation(
              START_US + second * SECOND_US, List.of(), Set.of(), Set.of("x")),
          areas,
          0);
    }
    assertThat(watch.warnings().getFirst().state()).isEqualTo(State.CURRENT);
    assertThat(updateAndGetWarnings(55, areas).getFirst().state()).isEqualTo(State.PAST);
  }

  @Test
  void identifyingTheAircraftOrDisablingTheAreaRemovesTheWarning() {
    assertThat(
            updateAndGetWarnings(
                0, List.of(ownArea("a", CIRCULAR_VOLUME)), northboundAircraft("own", 0)))
        .hasSize(1);
    assertThat(
            updateAndGetWarnings(
                1, List.of(ownArea("a", CIRCULAR_VOLUME, "own")), northboundAircraft("own", 0)))
        .isEmpty();
    assertThat(
            updateAndGetWarnings(
                2, List.of(ownArea("a", CIRCULAR_VOLUME, "own")), northboundAircraft("x", 0)))
        .hasSize(1);
    var off = new ProtectedArea("a", true, List.of(CIRCULAR_VOLUME), List.of(), Set.of(), false);
    assertThat(updateAndGetWarnings(3, List.of(off), northboundAircraft("x", 0))).isEmpty();
  }

  @Test
  void ownAircraftIntrudesOnAnotherOwnAreaOnlyOutsideItsPlan() {
    ProtectedArea plan = ownArea("plan", volume(new Circle(CENTRE, 2_000_000), 0, 600), "own");
    AreaWarning warning =
        updateAndGetWarnings(
                0, List.of(plan, ownArea("other", CIRCULAR_VOLUME)), northboundAircraft("own", 0))
            .getFirst();
    assertThat(warning.state()).isEqualTo(State.PREDICTED);
    assertThat(warning.intrusions().getFirst().entryUs())
        .isCloseTo(START_US + 10 * SECOND_US, within(10_000L));
  }

  @Test
  void foreignAreaWarnsOnlyAboutOwnAircraft() {
    Extent extent =
        new Extent(
            Cells.covering(CIRCULAR_VOLUME.footprint(), 10, 32),
            HEIGHT_BAND,
            CIRCULAR_VOLUME.times());
    var coarse = new ProtectedArea("f", false, List.of(), List.of(extent), Set.of(), true);
    var exact =
        new ProtectedArea("f", false, List.of(CIRCULAR_VOLUME), List.of(extent), Set.of(), true);
    ProtectedArea plan = ownArea("plan", volume(new Circle(CENTRE, 50_000_000), 0, 600), "own");
    assertThat(updateAndGetWarnings(0, List.of(exact), northboundAircraft("x", 0))).isEmpty();
    assertThat(updateAndGetWarnings(1, List.of(plan, coarse), northboundAircraft("own", 0)))
        .isEmpty();
    assertThat(
            updateAndGetWarnings(2, List.of(coarse), northboundAircraft("own", 0))
                .getFirst()
                .intrusions())
        .singleElement()
        .returns(false, Intrusion::exact);
    AreaWarning warning =
        updateAndGetWarnings(3, List.of(plan, exact), northboundAircraft("own", 0)).getFirst();
    assertThat(warning.revision()).isEqualTo(2);
    assertThat(warning.intrusions()).singleElement().returns(true, Intrusion::exact);
  }

  @Test
  void undisclosedForeignAreaWarnsEvenAboutAircraftFollowingItsPlan() {
    Extent extent =
        new Extent(
            Cells.covering(CIRCULAR_VOLUME.footprint(), 10, 32),
            HEIGHT_BAND,
            CIRCULAR_VOLUME.times());
    var silent = new ProtectedArea("f", false, List.of(), List.of(extent), Set.of(), true, true);
    ProtectedArea plan = ownArea("plan", volume(new Circle(CENTRE, 50_000_000), 0, 600), "own");
    assertThat(
            updateAndGetWarnings(0, List.of(plan, silent), northboundAircraft("own", 0))
                .getFirst()
                .intrusions())
        .singleElement()
        .returns(false, Intrusion::exact);
  }

  @ParameterizedTest
  @CsvSource({
    // The columns are the band's datum, the pressure altitude, the geometric height, whether a
    // warning is expected, and whether it uses the datum margin.
    "STANDARD_PRESSURE, 22000, NaN, true, false",
    "STANDARD_PRESSURE, 22025, 21000, false, false",
    "STANDARD_PRESSURE, NaN, 25000, true, true",
    "STANDARD_PRESSURE, NaN, 25025, false, false",
    "W84, NaN, 20000, true, false",
    "W84, 21000, 19975, false, false",
    "W84, 17000, NaN, true, true"
  })
  void heightCheckUsesDatumMarginOnlyIfMatchingHeightIsMissing(
      Datum datum, double pressureFt, double geometricFt, boolean warns, boolean margin) {
    HeightBand band =
        datum == Datum.W84 ? new HeightBand(datum, 6_096_000, 6_705_600) : HEIGHT_BAND;
    ProtectedArea area =
        ownArea("a", new Volume(CIRCULAR_VOLUME.footprint(), band, CIRCULAR_VOLUME.times()));
    var aircraft = new AircraftState("x", 47, 8, pressureFt, geometricFt, 0, 0, 0);
    assertThat(updateAndGetWarnings(0, List.of(area), aircraft))
        .extracting(each -> each.intrusions().getFirst().datumsDiffer())
        .isEqualTo(warns ? List.of(margin) : List.of());
  }

  @Test
  void piecesOfARouteFormOneArea() {
    Circle next = new Circle(CENTRE.toward(0, 8_000_000), 5_000_000);
    Circle far = new Circle(CENTRE.toward(0, 80_000_000), 5_000_000);
    List<Volume> volumes =
        List.of(
            volume(CIRCULAR_VOLUME.footprint(), 0, 150),
            volume(next, 90, 270),
            volume(far, 210, 390),
            volume(far, 210, 400));
    assertThat(ProtectedArea.group(volumes)).extracting(List::size).containsExactly(2, 1, 1);
  }

  @Test
  void checksThousandsOfAreasAndAircraftCompletely() {
    List<ProtectedArea> areas = new ArrayList<>();
    List<AircraftState> aircraft = new ArrayList<>();
    for (int i = 0; i < 5_000; i++) {
      int row = i / 100;
      Position site = Position.ofDegrees(30 + 0.5 * row, 0.5 * (i % 100));
      areas.add(ownArea("a" + i, volume(new Circle(site, 5_000_000), 0, 600), "x" + i));
      aircraft.add(aircraftState("x" + i, site, 21_000, 0, 200, 0));
      aircraft.add(aircraftState("y" + i, site, i % 10 == 0 ? 21_000 : 30_000, 0, 200, 0));
    }
    assertThat(updateAndGetWarnings(0, areas, aircraft.toArray(AircraftState[]::new))).hasSize(500);
    assertThat(watch.isComplete()).isTrue();
  }

  @Test
  void floodOfForeignAreasIsReportedAndDoesNotDisplaceOwnWarning() {
    List<ProtectedArea> areas = new ArrayList<>(List.of(ownArea("z", CIRCULAR_VOLUME)));
    for (int i = 0; i <= AreaWatch.WARNINGS_MAX; i++) {
      areas.add(
          new ProtectedArea("f" + i, false, List.of(CIRCULAR_VOLUME), List.of(), Set.of(), true));
    }
    assertThat(updateAndGetWarnings(0, areas, northboundAircraft("own", 0)))
        .hasSize(AreaWatch.WARNINGS_MAX + 1)
        .extracting(AreaWarning::area)
        .contains("z");
    assertThat(watch.isComplete()).isFalse();
  }
}
