package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import hotline.api.request.MessageRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the alarm banner, the theme switch and the phone's tab bar. */
class FrameBrowserTest extends BrowserTest {
  /** A script that returns whether an element is in the viewport and nothing covers it. */
  private static final String IS_ON_TOP_SCRIPT =
      """
      element => {
        const box = element.getBoundingClientRect();
        return element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
      }
      """;

  private static void assertInReach(Page page, String selector) {
    assertThat(page.locator(selector).evaluate(IS_ON_TOP_SCRIPT)).as(selector).isEqualTo(true);
  }

  @Test
  void incomingAlarmHasABannerAndTheTitleUntilItIsAcknowledged() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    navigateTo(page, "/messages/new");
    assertThat(page.title()).contains("STOP from South");
    Locator banner = page.locator(".alarm-banner");
    banner.locator("form.accept button").click();
    page.waitForCondition(() -> banner.count() == 0 && !page.title().contains("STOP"));
    assertThat(line.receivedRequests)
        .contains(
            new MessageRequest.Accept(Samples.statementId(94), "ops", "M. Okafor").toString());

    var stopBefore = page.locator(".urgent .stop").boundingBox();
    Locator text = page.locator("textarea[name=text]");
    text.fill("half a sentence");
    line.addMessage(Samples.message(60, "DISTRESS", "south", Samples.NOW, 4, "Engine fire."));
    page.waitForCondition(() -> page.title().contains("DISTRESS from South"));
    assertThat(banner.innerText()).contains("DISTRESS from South", "Engine fire.");
    assertThat(banner.boundingBox().width).isEqualTo(page.viewportSize().width);
    assertThat(text.evaluate("field => field === document.activeElement")).isEqualTo(true);
    assertThat(page.locator(".urgent .stop").boundingBox())
        .usingRecursiveComparison()
        .isEqualTo(stopBefore);
    assertInReach(page, ".urgent .stop");
  }

  @Test
  void chosenThemeIsRememberedAndAppliedBeforeTheBodyIsParsed() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    navigateTo(page, "/settings");
    page.evaluate("document.addEventListener('hotline:theme', () => { window.notified = true; })");
    page.locator("[data-theme-choice=dark]").click();
    assertThat(page.evaluate("window.notified")).isEqualTo(true);

    page.addInitScript(
        "document.addEventListener('hotline:theme', () => { window.early = !document.body; })");
    page.reload();
    assertThat(page.evaluate("window.early")).isEqualTo(true);
    assertThat(page.evaluate("getComputedStyle(document.documentElement).colorScheme"))
        .isEqualTo("dark");
    assertThat(page.locator("[data-theme-choice][aria-pressed=true]").innerText())
        .isEqualTo("Dark");

    page.locator("[data-theme-choice=system]").click();
    assertThat(page.locator("html").getAttribute("data-theme")).isEqualTo("light");
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
    page.locator("html[data-theme=dark]").waitFor();
  }

  @Test
  void phoneHasTheListAndTheMapOneTapAwayAndStopInReach() {
    for (boolean scripts : List.of(true, false)) {
      Page page = openConsole(scripts, ColorScheme.DARK);
      page.setViewportSize(390, 844);
      assertThat(page.locator("main").isVisible()).isFalse();
      clickAndAwaitPage(page.locator(".tab-bar [data-view=map]"));
      page.locator("main").waitFor();
      assertInReach(page, ".urgent .stop");
      clickAndAwaitPage(page.locator(".tab-bar a[href='/menu']"));
      clickAndAwaitPage(page.locator("main a[href='/record']"));
      page.locator("#entries tr").last().scrollIntoViewIfNeeded();
      assertInReach(page, ".urgent .stop");
      assertInReach(page, "#alarm-title");
      page.locator(".tab-bar [data-view=list]").click();
      page.locator("#todo-list [data-pin=danger]").waitFor();
      page.context().close();
    }
  }
}
