package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the small maps of a flight, a message and an incident. */
class MapFigureBrowserTest extends BrowserTest {
  private static final String FIGURE = "document.querySelector('map-figure .chart').figure";
  private static final String FLIGHT_PATH = "/notices/" + Samples.entityId(412);

  private static void awaitBackdrop(Page page) {
    page.locator("map-figure .chart[data-land=drawn][data-towns]").first().waitFor();
  }

  @Test
  void flightStopAndIncidentAreShownOnTheBackdrop() {
    Page page = openConsole(true, ColorScheme.DARK);
    String stopPath = "/messages/" + SampleMessages.incomingStop().id();
    for (String path : List.of(FLIGHT_PATH, stopPath)) {
      navigateTo(page, path);
      awaitBackdrop(page);
      page.waitForFunction("() => " + FIGURE + ".painted().labels.length > 0");
      page.waitForFunction("() => " + FIGURE + ".base.backdrop.towns.painted().length > 0");
      assertThat(page.locator("map-figure > .map").first().isVisible()).as(path).isFalse();
      assertAccessible(page, path);
    }
    navigateTo(page, stopPath);
    awaitBackdrop(page);
    page.waitForFunction("() => " + FIGURE + ".painted().markers[0]?.marker.symbol === 'stop'");
    navigateTo(page, "/incidents/I-KQWM");
    page.locator("track-map .chart[data-land=drawn][data-towns]").waitFor();
    assertThat(page.locator("track-map > .map").isVisible()).isFalse();
    assertAccessible(page, "/incidents/I-KQWM");
  }

  @Test
  void mapIsLoadedOnDemandAndKeepsItsViewThroughALiveUpdate() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    navigateTo(page, "/settings");
    assertThat(page.evaluate("'ol' in window")).isEqualTo(false);
    page.evaluate("path => hotline.open(path)", FLIGHT_PATH);
    awaitBackdrop(page);
    page.evaluate("window.first = " + FIGURE + "; window.firstOl = ol; 0");

    String zoom = FIGURE + ".base.map.getView().getZoom()";
    Object fitted = page.evaluate(zoom);
    page.locator("map-figure .chart").press("+");
    page.waitForFunction("fitted => " + zoom + " > fitted", fitted);
    page.waitForFunction("() => " + FIGURE + ".painted().markers.length > 0");
    line.conflicts.clear();
    page.waitForFunction("() => " + FIGURE + ".painted().markers.length === 0");
    assertThat(page.evaluate("first === " + FIGURE)).isEqualTo(true);
    assertThat(page.evaluate("fitted => " + zoom + " > fitted", fitted)).isEqualTo(true);

    page.evaluate("hotline.open('/')");
    page.locator("#chart[data-land=drawn][data-drawn]").waitFor();
    assertThat(page.evaluate("firstOl === ol")).isEqualTo(true);
  }

  @Test
  void townsThatTheOfficerHasSwitchedOffAreAbsentFromEveryMap() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    page.locator("summary:text-is('Layers')").click();
    page.locator("#map-layers [name=towns]").uncheck();
    navigateTo(page, FLIGHT_PATH);
    awaitBackdrop(page);
    assertThat(
            page.evaluate(
                FIGURE + ".base.backdrop.towns.painted().some((each) => each.place.isTown)"))
        .isEqualTo(false);
  }

  @Test
  void staticDrawingIsShownWithoutScripts() {
    Page page = openConsole(false, ColorScheme.LIGHT);
    navigateTo(page, FLIGHT_PATH);
    assertThat(page.locator("map-figure > .map svg").isVisible()).isTrue();
    assertThat(page.locator("map-figure .chart").isVisible()).isFalse();
  }
}
