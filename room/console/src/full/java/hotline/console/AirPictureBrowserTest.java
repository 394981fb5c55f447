package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews;
import hotline.console.conflict.ConflictText;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the air picture: its labels, the shared selection, the time bar and the layers. */
class AirPictureBrowserTest extends BrowserTest {
  private static final String CONFLICT_KEY =
      "conflict:" + Samples.entityId(412) + "." + Samples.entityId(287);

  private static final String FIND_OVERLAPPING_LABELS_SCRIPT =
      """
      () => {
        const { labels, markers } = chart.airPicture.painted();
        const towns = chart.forDrawing.backdrop.towns.painted();
        const boxes = [...labels, ...markers, ...towns].map(({ box }) => box).filter(Boolean);
        return boxes.filter((a) => boxes.some((b) => a !== b && ol.extent.intersects(a, b)));
      }
      """;

  /** Turns two aircraft around each other, and returns the bearings at which a block misleads. */
  private static final String FIND_MISLEADING_BLOCKS_SCRIPT =
      """
      () => {
        const { map } = chart.forDrawing;
        const { painted, scene } = chart.airPicture;
        const [first, second] = scene().aircraft.filter(({ prominent }) => prominent);
        const [x, y] = map.getView().getCenter();
        const apart = 24 * map.getView().getResolution();
        const distance = ([left, top, right, bottom], [px, py]) =>
          Math.hypot(Math.max(left - px, 0, px - right), Math.max(top - py, 0, py - bottom));
        return [0, 1, 2, 3, 4, 5, 6].filter((bearing) => {
          const point = [x + apart * Math.sin(bearing), y + apart * Math.cos(bearing)];
          Object.assign(first, { point: [x, y], velocity: null });
          Object.assign(second, { point, velocity: null });
          chart.dispatchEvent(new Event("towns")); // Repaints the aircraft.
          const blocks = painted().labels.filter(({ aircraft, full }) => aircraft && full);
          const actual = Math.hypot(...blocks[0].pixel.map((each, i) => each - blocks[1].pixel[i]));
          return Math.round(actual) !== 24 || blocks.some(({ box, pixel }) =>
            blocks.some((other) => distance(box, other.pixel) < distance(box, pixel)));
        });
      }
      """;

  /** Lets the sample conflict have a card, by which the map is framed. */
  @BeforeEach
  void makeTheConflictUrgent() {
    line.nextTakeOffs.put(line.conflicts.getFirst().otherEntity(), Samples.NOW.plusSeconds(300));
  }

  private Page openPicture() {
    Page page = openConsole(true, ColorScheme.DARK);
    page.locator("#chart[data-drawn][data-tracked]").waitFor();
    return page;
  }

  /** Returns 60 aircraft in the sample zone. The first two are those of the sample alert. */
  private static List<TrafficViews.Track> crowdedSky() {
    Random random = new Random(7);
    return IntStream.range(0, 60)
        .mapToObj(i ->
            new TrafficViews.Track(
                i < 2 ? List.of("4b1805", "3c6444").get(i) : "a000" + i,
                "TEST" + i,
                null,
                "tower",
                TrackState.LIVE,
                400,
                46_800_000_000L + random.nextLong(500_000_000L),
                8_000_000_000L + random.nextLong(1_000_000_000L),
                400L,
                30_000 + 1_000 * random.nextInt(10),
                null,
                null,
                440,
                random.nextInt(360),
                0,
                false,
                0,
                0,
                null,
                null,
                null))
        .toList();
  }

  private static void awaitFullBlocks(Page page, String text, int count) {
    page.waitForFunction(
        "([wanted, count]) => chart.airPicture.painted().labels.filter(({ full, lines }) =>"
            + " full && lines.some(({ text }) => text.includes(wanted))).length === count",
        List.of(text, count));
  }

  @Test
  void labelsDoNotOverlapAndBothAircraftOfAnAlertHaveOne() {
    line.tracks = crowdedSky();
    Page page = openPicture();
    awaitFullBlocks(page, "will be too close", 2);
    page.locator("#chart[data-towns]").waitFor();
    assertThat(page.evaluate(FIND_OVERLAPPING_LABELS_SCRIPT)).isEqualTo(List.of());
    page.locator("[data-tool=out]").click();
    page.evaluate("chart.forDrawing.map.renderSync()");
    awaitFullBlocks(page, "will be too close", 2);
    assertThat(page.evaluate(FIND_OVERLAPPING_LABELS_SCRIPT)).isEqualTo(List.of());

    page.route("**/tracks.json", route -> route.fulfill(new Route.FulfillOptions().setBody("")));
    page.locator("[data-time=stale] #map-banner").waitFor();
    assertThat(
            page.evaluate(
                "chart.airPicture.scene().aircraft.some((each) => each.state === 'LIVE')"))
        .isEqualTo(false);
  }

  @Test
  void dataBlockIsNearerToItsOwnAircraftThanToTheOtherOfTheAlert() {
    line.tracks = crowdedSky().subList(0, 2);
    Page page = openPicture();
    awaitFullBlocks(page, "will be too close", 2);

    assertThat(page.evaluate(FIND_MISLEADING_BLOCKS_SCRIPT)).isEqualTo(List.of());
  }

  @Test
  void otherAircraftAreLabelledOnlyWhereThereIsRoom() {
    String countLabels =
        "chart.airPicture.painted().labels.filter(({ aircraft, full }) => aircraft && !full"
            + " && !aircraft.own).length";
    line.alerts.clear();
    line.tracks = crowdedSky();
    Page page = openPicture();
    page.waitForFunction("() => chart.airPicture.painted().aircraft.length > 40");
    assertThat((Integer) page.evaluate(countLabels)).isLessThan(15);
    page.evaluate(
        """
        () => {
          const center = chart.airPicture.scene().aircraft.find(({ name }) => name === "TEST30").point;
          chart.forDrawing.markMoved();
          chart.forDrawing.map.getView().animate({ center, zoom: 13, duration: 0 });
        }
        """);
    page.waitForFunction(
        "() => chart.airPicture.painted().labels.some(({ lines }) => lines[0].text === 'TEST30')");
  }

  @Test
  void flightsWithoutRoomAreCounted() {
    var band = Samples.bandInFeet(10_000, 12_000);
    line.notices.add(
        Samples.notice(
            "S-0289", "south", "survey", null, band, "14:10:00", "15:00:00", List.of(), 0));
    Page page = openPicture();
    page.waitForFunction("() => chart.airPicture.scene().shapes.some(({ named }) => named)");
    assertThat(page.locator("#map-omitted").isHidden()).isTrue();

    page.route(
        "**/map.json*",
        route -> {
          var response = route.fetch();
          String body = response.text().replace("\"alwaysDrawn\":true,", "");
          route.fulfill(new Route.FulfillOptions().setResponse(response).setBody(body));
        });
    navigateTo(page, "/");

    page.locator("#map-omitted:has-text('not drawn: 1')").waitFor();
  }

  @Test
  void selectionIsSharedByTheTimeBarAndTheMap() {
    Page page = openPicture();
    page.locator(".time-mark[data-select='" + CONFLICT_KEY + "']").click();
    page.waitForFunction(
        "() => chart.airPicture.shapes().filter(({ style }) => style === 'selected').length === 3");
    assertThat(page.evaluate("chart.airPicture.scene().dimmed")).isEqualTo(true);
    assertThat(page.locator(".frame").getAttribute("data-selection")).isEqualTo(CONFLICT_KEY);
    page.keyboard().press("Escape");
    page.waitForFunction("() => !chart.airPicture.scene().dimmed");

    // The centre of the circle of N-0415 is far from everything else.
    page.evaluate(
        "chart.forDrawing.markMoved();"
            + " chart.forDrawing.map.getView().setCenter(ol.proj.fromLonLat([7.9, 46.9]))");
    page.locator("#chart").press("Enter");
    page.locator("[data-selection='flight:" + Samples.entityId(415) + "'] .time-period").waitFor();
    assertThat(page.locator("#map-said").innerText()).contains("N-0415");
  }

  @Test
  void selectedFlightShowsItsConflictEvenIfThatIsNotImminent() {
    var distant = SampleConflicts.create(61, "S-61");
    line.conflicts.add(distant);
    Page page = openPicture();
    String markerOf = "chart.airPicture.scene().markers.some(({ key }) => key === 'KEY')";
    String hasMarker = markerOf.replace("KEY", ConflictText.selectionKey(distant));
    assertThat(page.evaluate(markerOf.replace("KEY", CONFLICT_KEY)))
        .as("a conflict with a card")
        .isEqualTo(true);
    assertThat(page.evaluate(hasMarker)).isEqualTo(false);

    page.evaluate("key => hotline.selection.set(key)", "flight:" + Samples.entityId(412));

    page.waitForFunction("() => " + hasMarker);
  }

  @Test
  void timeBarShowsTheFutureAndThePastUntilANewAlarmArrives() {
    Page page = openPicture();
    var slider = page.locator("#time-bar input");
    slider.fill("1200");
    page.locator("[data-time=future] #chart[data-drawn='3'][data-tracked='0']").waitFor();
    assertThat(page.locator("#map-banner").innerText()).contains("NOT LIVE", "flights at 14:2");
    page.locator("#map-banner button").click();
    page.locator("[data-time=live] #chart[data-tracked='1']").waitFor();

    slider.press("PageDown");
    page.locator("#map-banner:has-text('Tracks as of 13:5')").waitFor();
    Object paused = page.evaluate("chart.airPicture.clock.instant()");
    page.locator("[data-time=play]").click();
    page.waitForFunction("paused => chart.airPicture.clock.instant() > paused", paused);
    page.locator("[data-time=play]").click();
    assertThat(page.evaluate("chart.airPicture.clock.isPlaying()")).isEqualTo(false);

    line.addMessage(Samples.message(120, "DISTRESS", "south", Samples.NOW, 4, "Engine fire."));
    page.locator("[data-time=live] #map-said:has-text('A new alarm')").waitFor();
  }

  @Test
  void positionsInAWarningAreLabelledAndLayersAreRemembered() {
    String text = "One is at 47°00.0'N 008°20.0'E, FL380. The other is at 47°05.0'N 008°40.0'E.";
    line.addMessage(Samples.message(121, "WARNING", "south", Samples.NOW, 4, text));
    Page page = openPicture();
    awaitFullBlocks(page, "Reported 14:02:31Z", 2);

    String showsCells =
        "chart.airPicture?.shapes().some(({ style, named }) => style === 'cells' && !named)";
    assertThat(page.evaluate(showsCells)).isEqualTo(false);
    page.locator("summary:text-is('Layers')").click();
    page.locator("#map-layers [name=cells]").check();
    navigateTo(page, "/");
    page.waitForFunction("() => window.chart && " + showsCells);
  }

  @Test
  void viewSurvivesAnotherTabAndTheSkyIsMarkedUntilItsTrafficHasArrived() {
    String readView =
        "JSON.stringify(chart.forDrawing.map.getView().calculateExtent().map(Math.round))";
    Page page = openPicture();
    page.evaluate("chart.forDrawing.markMoved(); chart.forDrawing.map.getView().setCenter([0, 0])");
    page.waitForFunction("() => sessionStorage.getItem('hotline.map-view')?.includes('[0,0]')");
    Object chosen = page.evaluate(readView);

    clickAndAwaitPage(page.locator("#tabs a[href='/flights']"));
    page.route(
        "**/tracks.json", route -> route.fulfill(new Route.FulfillOptions().setBody("null")));
    clickAndAwaitPage(page.locator("#tabs a[href='/']"));
    page.locator("[data-time=loading] #chart[data-drawn]").waitFor();
    assertThat(page.locator("#map-banner").innerText()).contains("Loading");

    page.unroute("**/tracks.json");
    page.locator("[data-time=live] #chart[data-tracked]").waitFor();
    assertThat(page.evaluate(readView)).as("the open alert is not new").isEqualTo(chosen);
  }

  @Test
  void newAlertIsBroughtIntoView() {
    line.alerts.clear();
    line.tracks = crowdedSky().subList(0, 2);
    Page page = openPicture();
    page.evaluate("chart.forDrawing.markMoved(); chart.forDrawing.map.getView().setCenter([0, 0])");
    page.waitForFunction("() => chart.airPicture.painted().aircraft.length === 0");

    line.alerts.add(SampleTraffic.alert(8, "PREDICTED", "UNACCEPTED"));
    line.notifyChange();

    awaitFullBlocks(page, "will be too close", 2);
    assertThat(page.evaluate("hotline.selection.get()")).isNull();
  }
}
