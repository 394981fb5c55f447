package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import hotline.api.view.traffic.AlertCause;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.PredictedMiss;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.api.view.traffic.TrackState;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.api.view.traffic.TrafficViews.Track;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Tests how the map of the watch page shows encounters: its view, labels, colours and trails. */
class EncounterMapBrowserTest extends BrowserTest {
  private static final Instant SKY_TIME =
      Objects.requireNonNull(SampleTraffic.trafficSummary().at());
  private static final double LATITUDE = 46.9;
  private static final double NM_PER_SECOND = 0.1;

  /** Returns the pixels of the two aircraft of a pair and of their trails, if nothing hides any. */
  private static final String VISIBLE_PAIR_SCRIPT =
      """
      (n) => {
        const { x, y } = chart.getBoundingClientRect();
        const pair = chart.airPicture.scene().aircraft.filter(({ name }) => name.endsWith(n));
        const pixels = [...pair, ...pair.flatMap(({ trail = [] }) => trail)]
          .map(({ point }) => chart.forDrawing.map.getPixelFromCoordinate(point));
        const isVisible = ([px, py]) => [-12, 12].every((offset) =>
          chart.contains(document.elementFromPoint(x + px + offset, y + py + offset)));
        return pixels.length >= 12 && pixels.every(isVisible) && pixels;
      }
      """;

  private static final String LABEL_FAULTS_SCRIPT =
      """
      () => {
        const { labels, aircraft } = chart.airPicture.painted();
        const distance = ([left, top, right, bottom], [x, y]) =>
          Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));
        const blocks = labels.filter((label) => label.aircraft);
        const pairOf = (each) => each.aircraft.name.at(-1);
        const cardColour = (label) => getComputedStyle(document.querySelector(
          `#todo li[data-select='alert:${pairOf(label)}']`)).getPropertyValue("--e").trim();
        return [
          ...(blocks.length === 6 ? [] : [`${blocks.length} labels`]),
          ...(new Set(blocks.map(({ colour }) => colour)).size === 2 ? [] : ["not two colours"]),
          ...blocks.filter((label) => label.colour !== cardColour(label)).map(({ id }) => `colour of ${id}`),
          ...blocks.filter((label) => aircraft.some((other) => pairOf(other) !== pairOf(label)
            && distance(label.box, other.pixel) <= distance(label.box, label.pixel)))
            .map(({ id }) => `place of ${id}`),
        ];
      }
      """;

  /** The seconds until the pairs pass, which is negative afterwards. */
  private volatile int secondsToPass = 60;

  private int pairCount = 3;

  @Override
  void addSampleItems() {
    line.alerts.clear();
    line.conflicts.clear();
  }

  /**
   * Returns head-on pairs that lie 30 NM north of each other. The other aircraft of each is 0.55 NM
   * to the north of ours, and 1,500 ft above it.
   */
  private List<Track> tracksAt(long secondsAgo) {
    double apartNm = (secondsToPass + secondsAgo) * NM_PER_SECOND;
    return IntStream.rangeClosed(1, pairCount)
        .boxed()
        .flatMap(n ->
            List.of(
                track("OURS" + n, 30 * (n - 1), -apartNm, 20_000, 90),
                track("OTHER" + n, 30 * (n - 1) + 0.55, apartNm, 21_500, 270))
                .stream())
        .toList();
  }

  private static Track track(String name, double northNm, double eastNm, int feet, int course) {
    long lat = Math.round((LATITUDE + northNm / 60) * 1e9);
    long lng = Math.round((8 + eastNm / 60 / Math.cos(Math.toRadians(LATITUDE))) * 1e9);
    return new Track(
        name,
        name,
        null,
        "tower",
        TrackState.LIVE,
        0,
        lat,
        lng,
        0L,
        feet,
        null,
        null,
        360,
        course,
        0,
        false,
        0,
        0,
        null,
        null,
        null);
  }

  private Alert alert(int n, MissThreat threat, AlertState state, int endedSecondsAgo) {
    boolean isOpen = state != AlertState.PAST;
    Instant pass = SKY_TIME.plusSeconds(secondsToPass + n);
    var miss = isOpen ? new PredictedMiss(threat, pass, 1_018_600, 1_500) : null;
    return new Alert(
        n,
        state,
        new Aircraft("OURS" + n, "OURS" + n, 20_000, true),
        new Aircraft("OTHER" + n, "OTHER" + n, 21_500, false),
        AlertCause.LEVEL_OFF,
        SKY_TIME.minusSeconds(200),
        SKY_TIME.minusSeconds(endedSecondsAgo),
        pass.minusSeconds(20),
        3_704_000,
        900,
        SampleTraffic.alertHandling(isOpen ? "UNACCEPTED" : "ACCEPTED"),
        AlertHeights.PRESSURE,
        isOpen ? pass : null,
        null,
        null,
        new DangerOccurrence("traffic:" + n, null, null, null, null, miss));
  }

  /** Opens the watch page on a laptop. The stored pictures are those of {@link #tracksAt}. */
  private Page openWatch() {
    line.tracks = tracksAt(0);
    Page page = newPage(true, ColorScheme.LIGHT);
    page.setViewportSize(1_366, 768);
    page.route(Pattern.compile("tracks\\.json\\?at="), this::serveStoredPicture);
    page.navigate(server.issuePageLink());
    page.locator("#chart[data-drawn][data-tracked]").waitFor();
    return page;
  }

  private void serveStoredPicture(Route route) {
    Instant at = Instant.parse(route.request().url().split("at=", 2)[1]);
    var tracks =
        tracksAt(Duration.between(at, Samples.NOW).toSeconds()).stream()
            .map(each ->
                Map.of(
                    "id", each.id(),
                    "lat", each.latNanodegrees(),
                    "lng", each.lngNanodegrees(),
                    "feet", each.pressureFt(),
                    "ageMs", 0))
            .toList();
    String body =
        JsonMapper.shared()
            .writeValueAsString(Map.of("taken", at.toEpochMilli(), "tracks", tracks));
    route.fulfill(new Route.FulfillOptions().setBody(body));
  }

  private static void awaitPair(Page page, int n, int apartMinPx) {
    page.waitForFunction(
        "([n, apart]) => { const pixels = (%s)(n); return pixels && Math.abs(pixels[0][0] - pixels[1][0]) >= apart; }"
            .formatted(VISIBLE_PAIR_SCRIPT),
        List.of(n, apartMinPx));
  }

  private static void awaitLabel(Page page, String text) {
    page.waitForFunction(
        "text => chart.airPicture.painted().labels.some(({ lines }) =>"
            + " lines[0].text.includes(text))",
        text);
  }

  @Test
  void threeDangersAreInViewInTheColoursOfTheirCardsAndASelectedOneFillsTheMap() {
    line.addMessage(SampleMessages.incomingStop());
    line.alerts.add(alert(1, MissThreat.COLLISION_COURSE, AlertState.PREDICTED, 0));
    line.alerts.add(alert(2, MissThreat.COLLISION_COURSE, AlertState.PREDICTED, 0));
    line.alerts.add(alert(3, MissThreat.CLOSE_PASS, AlertState.PREDICTED, 0));
    Page page = openWatch();
    IntStream.rangeClosed(1, 3).forEach(n -> awaitPair(page, n, 0));
    page.evaluate("chart.forDrawing.map.renderSync()");
    assertThat(page.evaluate(LABEL_FAULTS_SCRIPT)).isEqualTo(List.of());
    assertThat(page.locator("#map-legend").isVisible()).isFalse();

    page.locator("#todo li[data-select='alert:2'] h3").click();
    page.locator("#side-view svg").first().waitFor();
    awaitPair(page, 2, 120);
  }

  @Test
  void mapFollowsTheWorstDangerUntilTheOfficerMovesIt() {
    pairCount = 1;
    line.alerts.add(alert(1, MissThreat.COLLISION_COURSE, AlertState.PREDICTED, 0));
    Page page = openWatch();
    awaitPair(page, 1, 120);

    line.tracks = List.of(track("OURS1", 80, -6, 20_000, 90), track("OTHER1", 80, 6, 21_500, 270));
    page.waitForFunction("() => chart.airPicture.scene().aircraft[0].point[1] > 6.1e6");
    awaitPair(page, 1, 0);

    page.locator("[data-tool=in]").click();
    Object chosen = page.evaluate("String(chart.forDrawing.map.getView().getCenter())");
    line.tracks = List.of(track("OURS1", -200, -6, 20_000, 90), track("OTHER1", -200, 6, 0, 270));
    page.waitForFunction("() => chart.airPicture.scene().aircraft[0].point[1] < 5.5e6");
    assertThat(page.evaluate("String(chart.forDrawing.map.getView().getCenter())"))
        .isEqualTo(chosen);
  }

  @Test
  void endedEncounterShowsItsTrailsAndTheDistanceAtWhichTheAircraftPassed() {
    pairCount = 1;
    secondsToPass = -20;
    line.alerts.add(alert(1, MissThreat.COLLISION_COURSE, AlertState.PAST, 30));
    Page page = openWatch();
    awaitLabel(page, "Passed 0.5 NM / 1500 ft apart");
    awaitPair(page, 1, 60);

    // If the alert lasted beyond the closest point, the node has measured it.
    line.alerts.set(0, alert(1, MissThreat.COLLISION_COURSE, AlertState.PAST, 5));
    awaitLabel(page, "Passed 2.0 NM / 900 ft apart");

    Object close = page.evaluate("chart.forDrawing.map.getView().getResolution()");
    line.alerts.set(0, alert(1, MissThreat.COLLISION_COURSE, AlertState.PAST, 91));
    page.waitForFunction(
        "close => !chart.airPicture.scene().encounters.length"
            + " && chart.forDrawing.map.getView().getResolution() > close",
        close);
  }
}
