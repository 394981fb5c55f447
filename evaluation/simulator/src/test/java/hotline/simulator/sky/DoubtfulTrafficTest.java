package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.ConformanceState;
import hotline.api.view.ConformanceViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.UnreliableTraffic;
import hotline.simulator.sky.Plot.Sensor;
import hotline.simulator.sky.SimulatedSky.Flight;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what a node does with a doubtful aircraft and with a late feed, apart from its alerts. */
@GateTest
class DoubtfulTrafficTest {
  static final Fix MEETING = new Fix(47, 8, 30_000, 400, 0, 0);
  private static final List<SkyFeed> FEEDS = List.of(SkyFeed.WEB, SkyFeed.RADAR, SkyFeed.SOUTH);

  /** Returns an aircraft that passes a place on the given track at 100 s. */
  static SkyAircraft aircraft(int number, SkyFeed feed, Fix place, int track) {
    var aircraft =
        new SkyAircraft(0xA10000 + number, "TEST" + number, place.withVelocity(400, track), 100);
    aircraft.addSource(feed, Sensor.ADS_B);
    return aircraft;
  }

  static SkyAircraft displacedFrom(int second, SkyAircraft aircraft) {
    aircraft.spoofs.add(
        new SkyAircraft.Spoof(SkyFault.SPOOFED_OFFSET, second, (fix, _) -> fix.moved(90, 80)));
    aircraft.integrityLostS = second;
    return aircraft;
  }

  static SimulatedSky sky(
      List<SkyAircraft> aircraft, Map<String, Object> settings, Flight... flights) {
    var sky = new SimulatedSky(1, FEEDS, aircraft, settings);
    sky.begin(List.of(flights));
    return sky;
  }

  static Flight flight(String party, SkyAircraft aircraft) {
    return new Flight(party, aircraft, aircraft.truthAt(100), 30, true);
  }

  static List<TodoItem> itemsOf(SimulatedSky sky, ItemKind kind) {
    return sky.northsList().stream().filter(each -> each.kind() == kind).toList();
  }

  @Test
  void doubtfulOwnAircraftIsNamedButNeitherReportedNorSeen() {
    SkyAircraft ours = displacedFrom(20, aircraft(1, SkyFeed.WEB, MEETING, 0));
    SkyAircraft jammed = aircraft(2, SkyFeed.WEB, MEETING.moved(270, 100), 0);
    jammed.jammedS = 50;
    Map<String, Object> settings = Map.of("conformance", Map.of("raise", "say"));
    try (var sky =
        sky(List.of(ours, jammed), settings, flight("north", ours), flight("north", jammed))) {
      sky.playUntil(19);
      assertThat(itemsOf(sky, ItemKind.UNRELIABLE_TRAFFIC)).isEmpty();

      sky.playUntil(50);
      TodoItem first = itemsOf(sky, ItemKind.UNRELIABLE_TRAFFIC).getFirst();
      assertThat(first.sounds()).isTrue();
      assertThat(first.title().toString()).isEqualTo("Not reliably checked: TEST1");
      assertThat(sky.north().ownAircraft().conformance())
          .extracting(ConformanceViews.Flight::state, ConformanceViews.Flight::noticeState)
          .contains(tuple(ConformanceState.DOUBTFUL, NoticeStatus.ACTIVATED));
      assertThat(sky.north().flightAttention().flightCoverage().unseenFlights())
          .extracting(each -> each.name())
          .containsExactly("TEST1");

      sky.playUntil(70);
      assertThat(itemsOf(sky, ItemKind.UNRELIABLE_TRAFFIC))
          .singleElement()
          .satisfies(each -> assertThat(each.title().toString()).contains("TEST1", "TEST2"))
          .satisfies(
              each -> assertThat(each.key()).as("a new occurrence").isNotEqualTo(first.key()));
    }
  }

  @Test
  void aircraftThatRadarShowsStaysTrustedWhileItsBroadcastIsFalse() {
    SkyAircraft ours = displacedFrom(20, aircraft(1, SkyFeed.WEB, MEETING, 0));
    ours.addSource(SkyFeed.RADAR, Sensor.MODE_S_RADAR);
    SkyAircraft other = aircraft(2, SkyFeed.WEB, MEETING, 180);
    try (var sky = sky(List.of(ours, other), Map.of(), flight("north", ours))) {
      sky.playUntil(55);

      assertThat(itemsOf(sky, ItemKind.UNRELIABLE_TRAFFIC)).noneMatch(TodoItem::sounds);
      assertThat(sky.north().flightAttention().flightCoverage().notSeen()).isZero();
      TrafficViews.Alert alert = sky.north().alerts().alerts(false).getFirst();
      assertThat(sky.north().alerts().alert(alert.number()).orElseThrow().coordinated())
          .hasSize(2)
          .allMatch(each -> each.advice() != null);
    }
  }

  @Test
  void alertOfDoubtfulAircraftHasNoManoeuvreAndNoAutomaticWarning() {
    SkyAircraft ours = aircraft(1, SkyFeed.WEB, MEETING, 0);
    SkyAircraft other = aircraft(2, SkyFeed.WEB, MEETING, 180);
    ours.spoofs.add(
        new SkyAircraft.Spoof(
            SkyFault.SPOOFED_OFFSET,
            SkyAircraft.ALWAYS,
            (fix, t) -> t < 10 ? fix.moved(90, 60) : fix));
    ours.integrityLostS = 10;
    Map<String, Object> settings = Map.of("alerts", Map.of("warn", "automatic"));
    try (var sky = sky(List.of(ours, other), settings, flight("north", ours))) {
      sky.playUntil(60);

      TrafficViews.Alert alert = sky.north().alerts().alerts(false).getFirst();
      var detail = sky.north().alerts().alert(alert.number()).orElseThrow();
      assertThat(alert.first().doubt()).isNotNull();
      assertThat(alert.life().warned()).isNull();
      assertThat(detail.advice()).noneMatch(each -> each.aircraft().equals("a10001"));
      assertThat(detail.coordinated())
          .noneMatch(each -> each.aircraft().equals("a10001") && each.advice() != null);
      assertThat(detail.warning().text()).containsOnlyOnce("(position doubtful)");
    }
  }

  @Test
  void doubtfulAircraftIsLeftOutOfAnIncompleteBatch() {
    SkyAircraft spoofed = displacedFrom(20, aircraft(1, SkyFeed.SOUTH, MEETING, 0));
    SkyAircraft honest = aircraft(2, SkyFeed.SOUTH, MEETING.moved(270, 100), 0);
    try (var sky =
        sky(
            List.of(spoofed, honest),
            Map.of(),
            flight("south", spoofed),
            flight("south", honest))) {
      sky.playUntil(45);

      PositionViews.SharedTraffic shared = sky.north().positions().sharedTraffic();
      assertThat(shared.links())
          .extracting(each -> each.state().name())
          .containsExactly("INCOMPLETE");
      assertThat(shared.tracks())
          .allMatch(each -> each.track().lngNanodegrees() < 8_100_000_000L, "no false position")
          .filteredOn(PositionViews.ReportedTrack::checked)
          .extracting(each -> sky.aircraftOf(each.entity()))
          .containsExactly(honest);
    }
  }

  @Test
  void sharedAircraftThatOnlyALateFeedShowsHasNoAlertAgainstItself() {
    var late = new SkyFeed("north", "late", FeedFormat.SBS, 30, 0);
    SkyAircraft shared = aircraft(1, SkyFeed.SOUTH, MEETING, 0);
    shared.addSource(late, Sensor.ADS_B);
    try (var sky = new SimulatedSky(1, List.of(late, SkyFeed.SOUTH), List.of(shared), Map.of())) {
      sky.begin(List.of(flight("south", shared)));
      sky.playUntil(30);

      assertThat(sky.north().positions().sharedTraffic().tracks()).hasSize(1);
      assertThat(sky.north().positions().sharedTraffic().alerts()).isEmpty();
    }
  }

  @Test
  void aircraftThatJumpToOnePointCauseOneSilentItem() {
    List<SkyAircraft> aircraft =
        List.of(1, 2, 3, 4).stream()
            .map(each -> aircraft(each, SkyFeed.WEB, MEETING.moved(90 * each, 100), 0))
            .toList();
    for (SkyAircraft each : aircraft) {
      each.spoofs.add(
          new SkyAircraft.Spoof(
              SkyFault.SPOOFED_CIRCLE,
              20,
              (_, t) -> MEETING.moved(1.2 * t, 0.8).withVelocity(60, 1.2 * t + 90)));
    }
    try (var sky = sky(aircraft, Map.of())) {
      sky.playUntil(50);

      assertThat(sky.north().alerts().alerts(true)).isEmpty();
      TodoItem item = itemsOf(sky, ItemKind.UNRELIABLE_TRAFFIC).getFirst();
      assertThat(item.sounds()).isFalse();
      assertThat(item.title().toString()).isEqualTo("Tracks with a doubtful position: 4");
      assertThat(item.subjectAs(UnreliableTraffic.class).areas())
          .extracting(UnreliableTraffic.DoubtfulArea::tracks)
          .containsExactly(4);
    }
  }

  @Test
  void lateFeedIsNamedWithItsDelayButAWrongClockIsNot() {
    var late = new SkyFeed("north", "late", FeedFormat.SBS, 90, 0);
    var alone = new SkyFeed("north", "alone", FeedFormat.AIRCRAFT_JSON, 45, 0);
    var behind = new SkyFeed("north", "behind", FeedFormat.CAT021, 0, -90);
    var localTime = new SkyFeed("north", "local", FeedFormat.SBS, 0, -3_600);
    SkyAircraft common = aircraft(1, SkyFeed.WEB, MEETING, 0);
    common.addSource(late, Sensor.ADS_B);
    common.addSource(behind, Sensor.ADS_B);
    List<SkyAircraft> aircraft =
        List.of(
            common,
            aircraft(2, alone, MEETING.moved(90, 100), 0),
            aircraft(3, localTime, MEETING.moved(270, 100), 0));
    try (var sky =
        new SimulatedSky(
            1, List.of(SkyFeed.WEB, late, alone, behind, localTime), aircraft, Map.of())) {
      sky.begin(List.of());
      sky.playUntil(30);

      assertThat(sky.north().traffic().feeds())
          .filteredOn(each -> each.trouble() != null)
          .extracting(each -> each.name() + ": " + each.trouble())
          .satisfiesExactlyInAnyOrder(
              each -> assertThat(each).startsWith("late: Its reports arrive 90 s late."),
              each ->
                  assertThat(each).startsWith("alone: Its reports are 45 s late, or its clock"));
      assertThat(sky.north().traffic().tracks(10))
          .extracting(TrafficViews.Track::id, each -> each.delayMs() != null)
          .containsExactly(tuple("a10001", false), tuple("a10002", true), tuple("a10003", false));
    }
  }
}
