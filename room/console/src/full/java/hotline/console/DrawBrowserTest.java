package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import org.junit.jupiter.api.Test;

/** Tests that drawing on the map fills in the form, and that typed areas are drawn. */
class DrawBrowserTest extends BrowserTest {
  private Page openFlightForm(ColorScheme colours) {
    Page page = newPage(true, colours);
    page.navigate(server.issuePageLink());
    navigateTo(page, "/notices/new");
    // The view can move until the flights have loaded, which would displace the test's clicks.
    page.locator("#chart[data-land=drawn][data-drawn]").waitFor();
    return page;
  }

  private static void clickAt(Page page, double xFraction, double yFraction) {
    var box = page.locator("#chart").boundingBox();
    page.mouse().move(box.x + box.width * xFraction, box.y + box.height * yFraction);
    page.mouse().down();
    page.mouse().up();
  }

  /**
   * Waits until the form has the drawn corners, because the map handles mouse events
   * asynchronously.
   */
  private static void awaitCorners(Page page, int corners) {
    page.waitForFunction(
        "corners => document.querySelector('textarea[name=where]').value.split('\\n')"
            + ".filter(each => each.trim()).length === corners",
        corners);
  }

  private static String readAreaField(Page page) {
    return page.locator("textarea[name=where]").inputValue();
  }

  @Test
  void drawingACircleFillsInCentreAndRadius() {
    Page page = openFlightForm(ColorScheme.DARK);
    assertAccessible(page, "draw");
    page.locator("#chart").scrollIntoViewIfNeeded();
    page.locator("[data-tool=circle]").click();
    clickAt(page, 0.5, 0.5);
    clickAt(page, 0.6, 0.5);
    awaitCorners(page, 1);
    assertThat(readAreaField(page))
        .matches("\\d+\\.\\d NM around [NS] \\d\\d \\d\\d\\.\\d\\d [EW] \\d{3} \\d\\d\\.\\d\\d");
    page.locator("#chart[data-drafted^='[']").waitFor();
    assertThat(page.locator("[data-tool=circle]").getAttribute("aria-pressed")).isEqualTo("false");
    page.locator("[data-tool=clear]").click();
    awaitCorners(page, 0);
    assertThat(readAreaField(page)).isEmpty();
  }

  @Test
  void drawingAnOutlineFillsInCornersAndRemovesRadius() {
    Page page = openFlightForm(ColorScheme.LIGHT);
    page.locator("[name=where]").fill("5 NM around");
    // The node's response changes the height of the map, and therefore the position of each click.
    page.locator("#check:not([data-old])").waitFor();
    page.locator("#chart").scrollIntoViewIfNeeded();
    page.locator("[data-tool=outline]").click();
    clickAt(page, 0.4, 0.4);
    clickAt(page, 0.6, 0.4);
    clickAt(page, 0.6, 0.6);
    clickAt(page, 0.4, 0.4);
    awaitCorners(page, 3);
    assertThat(readAreaField(page).lines()).hasSize(3);
    page.locator("#chart[data-drafted^='[']").waitFor();
    page.locator("textarea[name=where]").fill("5 NM around 32T MT 49791 60945");
    page.locator("[data-note=where]:has-text('Circle of 5.0 NM')").waitFor();
  }

  @Test
  void formWorksWithoutMapWhenScriptsAreDisabled() {
    Page page = newPage(false, ColorScheme.LIGHT);
    page.navigate(server.issuePageLink());
    navigateTo(page, "/notices/new");
    assertThat(page.locator("#draw-pane").isVisible()).isFalse();
    assertThat(page.locator("textarea[name=where]").isVisible()).isTrue();
  }
}
