package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the map in a browser without WebGL: drawing, keyboard control, measuring, filtering and
 * layout.
 */
class MapBrowserTest extends BrowserTest {
  private Page openMap(ColorScheme colours) {
    Page page = openConsole(true, colours);
    page.locator("#chart[data-land=drawn][data-drawn]").waitFor();
    return page;
  }

  @Test
  void mapIsAccessibleAndMakesNoExternalRequests() {
    List<String> requestedUrls = new ArrayList<>();
    for (ColorScheme colours : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
      Page page = openConsole(true, colours);
      page.onRequest(request -> requestedUrls.add(request.url()));
      navigateTo(page, "/");
      page.locator("#chart[data-land=drawn][data-drawn]").waitFor();
      assertAccessible(page, "map " + colours);
      assertThat(page.locator("#map-still").isVisible()).isFalse();
      page.context().close();
    }
    assertThat(requestedUrls).isNotEmpty().allMatch(url -> url.startsWith("http://127.0.0.1:"));
  }

  @Test
  void keysPanTheMapAndDescribeTheCrosshairPosition() {
    Page page = openMap(ColorScheme.DARK);
    page.locator("[data-tool=in]").focus();
    page.keyboard().press("Enter");
    page.locator("#chart").focus();
    page.keyboard().press("Enter");
    String first = page.locator("#map-said").innerText();
    assertThat(first).matches("(?s)N \\d\\d° \\d\\d\\.\\d′ E \\d{3}° \\d\\d\\.\\d′: .*");
    page.keyboard().press("ArrowUp");
    page.waitForFunction(
        "first => { const chart = document.getElementById('chart');"
            + " chart.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));"
            + " return document.getElementById('map-said').innerText !== first; }",
        first);
    assertThat(page.evaluate("document.activeElement.id")).isEqualTo("chart");
  }

  @Test
  void twoPointsAreMeasuredInBothUnits() {
    Page page = openMap(ColorScheme.LIGHT);
    page.locator("[data-tool=measure]").click();
    assertThat(page.locator("[data-tool=measure]").getAttribute("aria-pressed")).isEqualTo("true");
    var box = page.locator("#chart").boundingBox();
    page.mouse().click(box.x + box.width / 2, box.y + box.height / 2);
    page.mouse().click(box.x + box.width / 2 + 120, box.y + box.height / 2);
    assertThat(page.locator("#map-said").innerText())
        .matches("\\d+\\.\\d NM \\(\\d+\\.\\d km\\) at 0[89]\\d° true to N .*");
    page.locator("[data-tool=rings]").click();
    assertThat(page.locator("#map-said").innerText())
        .matches("Range rings of \\d+, \\d+, \\d+, \\d+ NM around N .*");
    page.keyboard().press("Escape");
    assertThat(page.locator("[data-tool=measure]").getAttribute("aria-pressed")).isEqualTo("false");
  }

  @Test
  void levelFilterHidesOtherFlightsAndTracks() {
    line.alerts.clear();
    Page page = openMap(ColorScheme.DARK);
    page.locator("#chart[data-tracked='1'][data-drawn='2']").waitFor();
    page.locator("#map-levels").click();
    page.locator("#map-filter input[name=low]").fill("390");
    assertThat(page.locator("#map-levels").innerText()).contains("≥ FL390");
    page.locator("#chart[data-tracked='0'][data-drawn='0']").waitFor();
    page.locator("#map-filter input[name=low]").fill("250");
    page.locator("#chart[data-tracked='1'][data-drawn='1']").waitFor();
  }

  @Test
  void denseTrafficIsDrawnAsIdentifiableDots() {
    line.alerts.clear();
    line.tracks = Collections.nCopies(500, line.tracks.getFirst());
    Page page = openMap(ColorScheme.DARK);
    page.locator("#chart[data-tracked='500']").waitFor();
    page.evaluate(
        "chart.forDrawing.markMoved();"
            + " chart.forDrawing.map.getView().setCenter(ol.proj.fromLonLat([7.12, 46.912]))");
    page.waitForFunction("() => chart.airPicture.painted().aircraft.length === 500");
    page.locator("#chart").press("Enter");
    assertThat(page.locator("#map-said").innerText()).contains("SWR12AB");
  }

  @Test
  void removedFlightDisappearsFromTheMap() {
    Page page = openMap(ColorScheme.DARK);
    line.notices.clear();
    page.locator("#chart[data-drawn='0']").waitFor();
  }

  @Test
  void mapNeverCoversTheAlarms() {
    for (List<Integer> size : List.of(List.of(1440, 900), List.of(720, 450), List.of(390, 844))) {
      Page page = openMap(ColorScheme.DARK);
      page.setViewportSize(size.get(0), size.get(1));
      navigateTo(page, "/?view=map");
      page.locator("#chart").scrollIntoViewIfNeeded();
      page.locator("[data-tool=rings]").click();
      page.locator("#chart").focus();
      assertThat(
              page.evaluate(
                  "() => { const box = document.getElementById('todo').getBoundingClientRect();"
                      + " const over = document.elementFromPoint(box.x + box.width / 2,"
                      + " Math.max(box.y, 0) + Math.min(box.height, 40) / 2);"
                      + " return !!over.closest('#todo'); }"))
          .as("at " + size)
          .isEqualTo(true);
      page.context().close();
    }
  }

  @Test
  void soundOffWarningStaysVisibleWithALongList() {
    for (List<Integer> size : List.of(List.of(1440, 900), List.of(720, 450), List.of(390, 844))) {
      Page page = openMap(ColorScheme.DARK);
      page.setViewportSize(size.get(0), size.get(1));
      page.locator(".frame[data-sound=off]").waitFor();
      page.evaluate("document.getElementById('todo-list').style.minHeight = '200vh'");
      assertThat(
              page.locator("#sound-off h3")
                  .evaluate(
                      "title => { const box = title.getBoundingClientRect();"
                          + " return title === document.elementFromPoint(box.x + 5, box.y + 5); }"))
          .as("at " + size)
          .isEqualTo(true);
      page.context().close();
    }
  }

  @Test
  void eachModeHasADistinctFrameAndLabel() {
    List<Object> frames = new ArrayList<>();
    for (String mode : List.of("LIVE", "EXERCISE", "TEST")) {
      line.lineMode = mode;
      Page page = openMap(ColorScheme.LIGHT);
      assertThat(page.locator(".mode").allInnerTexts())
          .isEqualTo(mode.equals("LIVE") ? List.of() : List.of(mode));
      frames.add(
          page.locator(".frame")
              .evaluate(
                  "e => getComputedStyle(e).borderTopStyle + getComputedStyle(e).borderTopWidth"));
      assertAccessible(page, mode);
      page.context().close();
    }
    assertThat(frames).doesNotHaveDuplicates();
  }

  @Test
  void staticMapIsShownAndFilteredWithoutScripts() {
    Page page = openConsole(false, ColorScheme.LIGHT);
    assertThat(page.locator("#map-still svg").isVisible()).isTrue();
    assertThat(page.locator("#chart").isVisible()).isFalse();
    page.locator("#map-levels").click();
    page.locator("#map-filter input[name=low]").fill("270");
    clickAndAwaitPage(page.locator("#map-filter button"));
    assertThat(page.locator("#map-count").innerText()).startsWith("Flights drawn: 1 of 5");
  }
}
