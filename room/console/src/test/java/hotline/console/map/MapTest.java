package hotline.console.map;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.api.query.Past;
import hotline.api.view.FlightStage;
import hotline.api.view.FlightViews;
import hotline.api.view.traffic.FlightCoverage;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import hotline.console.Samples;
import hotline.console.page.Assets;
import hotline.console.page.PageContext;
import hotline.console.page.ScreenState;
import hotline.testkit.GateTest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that everything on the map is also in the tables, and that the height and time filters
 * work.
 */
@GateTest
class MapTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  private JsonNode fetchJson(String address) {
    return JsonMapper.builder()
        .build()
        .readTree(new String(screen.getPage(address).body(), StandardCharsets.UTF_8));
  }

  private static List<String> namesIn(JsonNode list) {
    return list.valueStream().map(one -> one.get("name").asString()).toList();
  }

  @Test
  void everythingOnTheMapIsAlsoInTheTables() {
    JsonNode mapData = fetchJson("/map.json");
    String page = screen.fetchHtml("/flights");
    assertThat(namesIn(mapData.get("notices"))).hasSize(line.notices.size());
    assertThat(namesIn(mapData.at("/terms/lines"))).containsExactly("rhine");
    for (JsonNode flight : mapData.get("notices")) {
      assertThat(page).contains(">" + flight.get("name").asString() + "</bdi>");
    }
    for (String list : List.of("conflicts", "terms/zones", "terms/lines", "terms/points")) {
      assertThat(namesIn(mapData.at("/" + list))).as(list).isNotEmpty();
      namesIn(mapData.at("/" + list))
          .forEach(name -> assertThat(page).as(list).contains("<bdi dir=\"ltr\">" + name));
    }
  }

  @Test
  void aircraftOnTheMapAreAlsoOnTheTrafficPage() {
    assertThat(screen.fetchHtml("/")).contains("data-tracks=\"/tracks.json\"");
    JsonNode tracks = fetchJson("/tracks.json").get("tracks");
    assertThat(namesIn(tracks)).containsExactly("SWR12AB"); // The other aircraft have no position.
    assertThat(fetchJson("/tracks.json").at("/alerts/0/state").asString()).isEqualTo("PREDICTED");
    assertThat(screen.fetchHtml("/traffic")).contains("<bdi dir=\"ltr\">SWR12AB");
    assertThat(screen.fetchHtml("/?at=10:00Z"))
        .as("no traffic is stored for that time")
        .doesNotContain("data-tracks");
  }

  @Test
  void unseenFlightIsMarkedOnTheMapAndNamedInTheList() {
    String entity = fetchJson("/map.json").at("/notices/0/key").asString().replace("flight:", "");
    assertThat(fetchJson("/map.json").at("/notices/0").has("unseen")).isFalse();
    var flight =
        new FlightCoverage.ExpectedFlight(
            entity, "GHOST", "south", false, FlightCoverage.FlightSighting.NOT_SEEN);
    line.flightCoverage = new FlightCoverage(3, 1, 0, 0, List.of(flight));
    assertThat(fetchJson("/map.json").at("/notices/0/unseen").asString()).isEqualTo("not seen");
    assertThat(screen.fetchHtml("/todo")).contains("Active flights not seen", "GHOST");
  }

  @Test
  void reportedAircraftNamesItsSourceOnTheMapAndTheTrafficPage() {
    var track =
        new PositionViews.ReportedTrack(
            "south", "00ab", "N-DARK1", false, trackSilentFor370Seconds("south"));
    line.sharedTraffic =
        new PositionViews.SharedTraffic(Samples.NOW, List.of(), List.of(track), List.of(), null, 0);
    assertThat(fetchJson("/tracks.json").at("/tracks/1/report/party").asString())
        .isEqualTo("South");
    assertThat(screen.fetchHtml("/traffic"))
        .contains("Do not pass them on", ">DARK1<", "not checked");
  }

  @Test
  void trackIsLostFromTheLimitOfItsOwnFeed() {
    List<TrafficViews.Track> tracks =
        Stream.of("tower", "radar", "removed").map(MapTest::trackSilentFor370Seconds).toList();
    TrackData data =
        TrackData.of(
            new Past.Traffic(Samples.NOW, tracks, List.of()), line.traffic().feeds(), Samples.NOW);
    assertThat(data.tracks())
        .extracting(TrackData.AircraftMarker::lostForMs)
        .containsExactly(310_000L, 10_000L, 310_000L);
  }

  private static TrafficViews.Track trackSilentFor370Seconds(String feed) {
    return new TrafficViews.Track(
        feed,
        null,
        null,
        feed,
        TrackState.LOST,
        370_000,
        1L,
        1L,
        370_000L,
        null,
        null,
        null,
        null,
        null,
        null,
        false,
        0,
        0,
        null,
        null,
        null);
  }

  @Test
  void warningLeavesTheMapWhenItIsAnsweredButAStopDoesNot() {
    line.addMessage(Samples.message(7, "WARNING", "north", Samples.NOW, 6, null));
    line.addMessage(Samples.message(8, "WARNING", "north", Samples.NOW, 7, null));
    line.addMessage(Samples.message(9, "STOP", "north", Samples.NOW, 7, null));
    String answered = "message:" + Samples.statementId(8);

    assertThat(fetchJson("/map.json").get("messages").toString())
        .contains(Samples.statementId(7), Samples.statementId(9))
        .doesNotContain(answered);
    assertThat(screen.fetchHtml("/terms")).contains("id=\"chart\"").doesNotContain("data-map=");
  }

  @Test
  void staticMapAndFilterFormWorkWithoutScripts() {
    String page = screen.fetchHtml("/?low=250&high=600&when=0");
    assertThat(page)
        .contains("<svg viewBox=\"0 0 960 400\"", "class=\"agreed\"", "Map: 2 flights")
        .contains("name=\"low\" min=\"0\" max=\"600\" step=\"10\" value=\"250\"")
        .contains("<noscript><button class=\"btn\">Apply</button></noscript>");
    assertThat(screen.fetchHtml("/?low=x&high=-1&when=99999999999")).contains("min=\"0\"");
  }

  @Test
  void w84HeightsAreWidenedByMarginInsteadOfConverted() {
    FlightViews.Band low = new FlightViews.Band(Datum.W84, 0, 900_000, "0–900 m W84");
    assertThat(MapFilter.lowestPressureAltitudeFt(low)).isEqualTo(-3_000);
    assertThat(MapFilter.highestPressureAltitudeFt(low)).isEqualTo(2_953 + 3_000);
    assertThat(MapFilter.highestPressureAltitudeFt(Samples.bandInFeet(19_000, 26_000)))
        .isEqualTo(26_000);
  }

  @Test
  void timeFilterShowsOnlyFlightsActiveAtThatInstant() {
    List<String> at = List.of("0", "1", "5", "145");
    List<Long> drawn =
        at.stream()
            .map(step -> {
              MapFilter filter = filterForTimeStep(step);
              return line.notices.stream()
                  .filter(one -> filter.matches(one, Samples.NOW))
                  .filter(one ->
                      filter
                          .selectedInstant(Samples.NOW)
                          .map(when -> !one.start().isAfter(when) && one.end().isAfter(when))
                          .orElse(true))
                  .count();
            })
            .toList();
    // One flight is active now, three in twenty minutes, and none in twelve hours.
    assertThat(drawn).containsExactly((long) line.notices.size(), 1L, 3L, 0L);
    assertThat(filterForTimeStep("5").selectedInstant(Samples.NOW))
        .isEqualTo(Optional.of(Samples.todayAt("14:22:31")));
  }

  private MapFilter filterForTimeStep(String step) {
    return MapFilter.read(
        PageContext.forPresent(
            line,
            new hotline.api.page.Pages.Request(
                "GET", "/", Map.of("when", List.of(step)), Map.of(), "t", Map.of()),
            null,
            new ScreenState()));
  }

  @Test
  void hiddenCharactersAreMadeVisibleInMapData() {
    String untrusted = "</script><img src=x>\u202e\u2067\u0000";
    line.notices.add(
        Samples.notice(
            "N-0099",
            "north",
            "rescue",
            untrusted,
            Samples.bandInFeet(0, 100),
            "14:10:00",
            "14:20:00",
            List.of(),
            0));
    String words =
        fetchJson("/map.json")
            .get("notices")
            .valueStream()
            .filter(one -> one.get("words").asString().contains("N-0099"))
            .map(one -> one.get("name").asString())
            .findFirst()
            .orElseThrow();
    assertThat(words).contains("⟦U+202E⟧⟦U+2067⟧⟦U+0000⟧").doesNotContain("\u202e", "\u0000");
  }

  @Test
  void coarseCellsAreSentOnlyForTheNextMinutesAndTheSelection() {
    assertThat(flightsWithCells("/map.json")).containsExactly("South S-0287");
    assertThat(flightsWithCells("/map.json?select=flight:" + Samples.entityId(288)))
        .contains("South S-0288");
    assertThat(flightsWithCells("/map.json?cells=all&ahead=60")).containsExactly("South S-0288");
    assertThat(flightsWithCells("/map.json?cells=x&ahead=-1&select=flight:/"))
        .containsExactly("South S-0287");
  }

  private List<String> flightsWithCells(String address) {
    return fetchJson(address)
        .get("notices")
        .valueStream()
        .filter(flight -> !flight.get("cells").isEmpty())
        .map(flight -> flight.get("name").asString())
        .toList();
  }

  @Test
  void roomGoesToTheFlightsThatStartSoonest() {
    FlightViews.Notice sample = line.notices().notice("N-0412").orElseThrow();
    line.notices.clear();
    for (int i = 30; i > 0; i--) {
      line.notices.add(startingAt(sample, i, Samples.NOW.plusSeconds(20L * i)));
    }

    assertThat(
            fetchJson("/map.json")
                .get("notices")
                .valueStream()
                .filter(flight -> flight.path("alwaysDrawn").asBoolean(false))
                .peek(flight -> assertThat(flight.get("volumes")).hasSameSizeAs(sample.volumes()))
                .map(flight -> flight.get("start").asLong()))
        .hasSize(MapDetail.ALWAYS_DRAWN_MAX)
        .allMatch(start ->
            start <= Samples.NOW.plusSeconds(20L * MapDetail.ALWAYS_DRAWN_MAX).toEpochMilli());
  }

  private static FlightViews.Notice startingAt(
      FlightViews.Notice flight, int number, Instant start) {
    return new FlightViews.Notice(
        Samples.entityId(number),
        flight.reference(),
        flight.party(),
        true,
        1,
        flight.state(),
        flight.category(),
        flight.label(),
        flight.band(),
        start,
        flight.end(),
        flight.startsInSeconds(),
        false,
        List.of(),
        flight.volumes(),
        flight.cellTokens(),
        0,
        List.of(),
        flight.delivery(),
        flight.mode(),
        List.of(),
        List.of(),
        null,
        null,
        FlightStage.ON_GROUND);
  }

  @Test
  void replayedPageLoadsTheMapOfThatInstant() {
    JsonNode then = fetchJson("/map.json?at=14:00Z");
    assertThat(then.get("past").asBoolean()).isTrue();
    assertThat(screen.fetchHtml("/?at=14:00Z")).contains("data-map=\"/map.json?at=");
  }

  @Test
  void homePageWithAllItsScriptsAndStylesStaysUnder360KibCompressed() throws Exception {
    Assets assets = new Assets();
    String page = screen.fetchHtml("/");
    List<String> paths =
        Pattern.compile(" (?:src|href)=\"(/assets/[^\"]+)\"")
            .matcher(page)
            .results()
            .map(match -> match.group(1))
            .distinct()
            .toList();
    assertThat(paths).anyMatch(path -> path.endsWith("/ol.js"));
    long size = gzippedSize(page.getBytes(StandardCharsets.UTF_8));
    for (String path : paths) {
      size += gzippedSize(assets.findResponse(path).orElseThrow().body());
    }
    assertThat(size).isLessThan(360 * 1024);
  }

  private static long gzippedSize(byte[] bytes) throws Exception {
    var out = new java.io.ByteArrayOutputStream();
    try (var gzip = new java.util.zip.GZIPOutputStream(out)) {
      gzip.write(bytes);
    }
    return out.size();
  }
}
