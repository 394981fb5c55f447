package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import hotline.api.request.MessageRequest;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.testkit.GateTest;
import hotline.testkit.RotatingTest;
import hotline.testkit.Suite;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what is in view while several aircraft are in danger and a STOP is in effect. */
@GateTest
class DangerMixBrowserTest extends BrowserTest {
  /** Returns what is wrong with the screen, given the number of phrases that must be in view. */
  private static final String FIND_FAULTS_SCRIPT =
      """
      (phrasesInView) => {
        const all = (selector) => [...document.querySelectorAll(selector)];
        const isWhollyInView = (element) => {
          const range = new Range();
          range.selectNodeContents(element);
          const lines = [...range.getClientRects()].filter((box) => box.width > 2);
          return lines.length > 0 && lines.every((box) => [box.top + 4, box.bottom - 4].every((y) =>
              element.contains(document.elementFromPoint(box.x + box.width / 2, y))));
        };
        const stops = all(".item[data-key^=STOP-south]");
        const cards = all("#todo .item:has(.phrase)");
        const needed = [
          ...stops.map((stop) => stop.querySelector("h3")),
          ...all("#alarm-banner .item:first-child .answer button"),
          ...cards.slice(0, phrasesInView).flatMap((card) =>
              [...card.querySelectorAll("h3, .left time, .phrase, .caution")]
                  .filter((each) => !each.closest("details"))),
        ];
        const callSigns = all("#todo .item h3").flatMap((each) => each.textContent.match(/NOR\\d/g) ?? []);
        return [
          ...(stops.length === 1 ? [] : [`the STOP appears ${stops.length} times`]),
          ...(cards.length >= 3 ? [] : ["a phrase is missing"]),
          ...(new Set(callSigns).size === callSigns.length ? [] : [`cards: ${callSigns}`]),
          ...all(".alarm-banner").filter((row) => row.offsetWidth < innerWidth).map(() => "narrow"),
          ...needed.filter((each) => !isWhollyInView(each)).map((each) => `hidden: ${each.textContent}`),
        ];
      }
      """;

  /** Tests whether the next alarm has a line out of view, which a press only brings into view. */
  private static final String HAS_COVERED_LINE_SCRIPT =
      """
      () => [...document.querySelector(".item[data-state=unaccepted]:not([data-folded])")
          .querySelectorAll(".also[data-sounds] > summary")].some((line) => {
            const { x, y, width, height } = line.getBoundingClientRect();
            return !line.contains(document.elementFromPoint(x + width / 2, y + height / 2));
          })
      """;

  @BeforeEach
  void startWithoutAnyMessage() throws Exception {
    server.close();
    line = new FakeLine();
    server = SamplePageServer.startServer(line, folder, 0);
  }

  static LongStream seeds() {
    return Suite.selectSeeds(4, 60);
  }

  private Page openWatchPage(String language) {
    Page page = newPage(true, ColorScheme.DARK);
    page.setViewportSize(1_366, 768);
    page.navigate(server.issuePageLink());
    navigateTo(page, "/settings");
    page.locator("main button[name=language][value=" + language + "]").click();
    page.locator("html[lang=" + language + "] #told").waitFor();
    return page;
  }

  private static void assertInView(Page page, int phrases, String stage) {
    // The list is arranged a frame after its size has changed, and a new button is briefly inert.
    page.evaluate(
        """
        async () => {
          for (let i = 0; i < 4; i++) await new Promise(requestAnimationFrame);
          await Promise.allSettled(document.getAnimations()
              .filter((each) => each.animationName === "arrive").map((each) => each.finished));
        }
        """);
    Object faults = page.evaluate(FIND_FAULTS_SCRIPT, phrases);
    String pictures = System.getProperty("hotline.pictures");
    if (pictures != null) {
      page.screenshot(new Page.ScreenshotOptions().setPath(Path.of(pictures, stage + ".png")));
    }
    assertThat(faults).as(stage).isEqualTo(List.of());
  }

  @RotatingTest
  @ParameterizedTest
  @MethodSource("seeds")
  void stopAndPhrasesAreInViewWhileTheOfficerAcknowledgesEverything(long seed) {
    String language = SampleDangers.LANGUAGES.get(Math.floorMod(seed, 4));
    Page page = openWatchPage(language);
    new SampleDangers(line, language).stageMix(seed);
    navigateTo(page, "/?view=map");
    page.locator(".frame[data-fresh]").waitFor();
    String name = "mix-" + seed + "-" + language;
    assertInView(page, 3, name);

    page.setViewportSize(390, 844);
    assertInView(page, 1, name + "-phone-map");
    page.locator(".tab-bar [data-view=list]").click();
    assertInView(page, 1, name + "-phone");
    page.setViewportSize(1_366, 768);
    // The map takes most of the browser's time, and the list is the same beside every page.
    navigateTo(page, "/menu");
    page.locator(".clock").hover();
    page.locator(".frame[data-fresh]").waitFor();

    Locator sounding = page.locator(".item[data-state=unaccepted], .also[data-sounds]");
    for (int left = sounding.count(); left > 0; left = sounding.count()) {
      assertInView(page, 3, name + "-left-" + left);
      int before = left;
      boolean needsFurtherPress = (Boolean) page.evaluate(HAS_COVERED_LINE_SCRIPT);
      pressF2(page);
      page.waitForCondition(() -> {
        boolean isDone = sounding.count() < before;
        if (!isDone && needsFurtherPress) {
          pressF2(page);
        }
        return isDone;
      });
    }
    assertInView(page, 3, name + "-acknowledged");
  }

  private static void pressF2(Page page) {
    page.evaluate("sessionStorage.removeItem('hotline.pressed')");
    page.keyboard().press("F2");
  }

  @Test
  void wilcoStaysInItsPlaceThroughTheAcknowledgementAndAKeepOut() {
    Page page = openWatchPage("en");
    var dangers = new SampleDangers(line, "en");
    line.addMessage(SampleDangers.stop(61, 4));
    Locator wilco = page.locator("#alarm-banner [data-key^=STOP] [value=WILCO]");
    var place = wilco.boundingBox();

    page.keyboard().press("F2");
    page.locator("#alarm-banner [data-state=accepted]").waitFor();
    dangers.keepOut(false);
    page.locator(".alarm-banner[data-key^=keep-out]").waitFor();
    assertThat(wilco.boundingBox()).usingRecursiveComparison().isEqualTo(place);
    assertAccessible(page, "two rows of the banner");
    wilco.click();
    page.waitForCondition(() -> wilco.count() == 0);
    assertThat(line.receivedRequests)
        .filteredOn(each -> each.startsWith(MessageRequest.Answer.class.getSimpleName() + "["))
        .singleElement()
        .asString()
        .contains(Samples.statementId(61), "WILCO");
  }

  @Test
  void listLeavesTheTabsOfAShortPhoneFreeUnderATallBanner() {
    Page page = openWatchPage("ru");
    var dangers = new SampleDangers(line, "ru");
    line.addMessage(SampleDangers.stop(61, 4));
    dangers.keepOut(false);
    dangers.finding(1, "UNK9", null);
    var _ = dangers.alert(1, MissThreat.CLOSE_PASS, 80, 2);
    dangers.finding(2, "UNK8", null);
    var _ = dangers.alert(3, MissThreat.COLLISION_COURSE, 50, 2);
    page.setViewportSize(390, 768);
    navigateTo(page, "/menu");
    page.locator(".frame[data-fresh]").waitFor();

    var list = page.locator("#todo").boundingBox();
    assertThat(list.y + list.height).isLessThanOrEqualTo(page.locator(".tab-bar").boundingBox().y);
    assertThat(page.locator("#todo .phrase").first().boundingBox())
        .satisfies(box -> assertThat(box.y + box.height).isLessThan(list.y + list.height));
  }

  @Test
  void phoneOffersToAcknowledgeASecondStopOnlyTogetherWithItsText() {
    Page page = openWatchPage("en");
    line.addMessage(SampleDangers.stop(61, 4));
    line.addMessage(Samples.message(62, "DISTRESS", "south", Samples.NOW, 4, "Engine fire"));
    page.setViewportSize(390, 844);
    navigateTo(page, "/menu");
    Locator rows = page.locator("#alarm-banner .item");
    assertThat(rows.count()).isEqualTo(2);
    assertThat(rows.last().locator(".accept").isVisible()).isFalse();

    rows.first().locator(".accept button").click();
    rows.last().locator(".accept").waitFor();
    assertThat(page.locator("#alarm-banner").innerText())
        .contains("Stop all operations near Bern", "Engine fire");
  }

  @Test
  void lineThatIsOutOfViewKeepsSoundingAfterTheAcknowledgement() {
    Page page = openWatchPage("en");
    var dangers = new SampleDangers(line, "en");
    var _ = dangers.alert(1, MissThreat.COLLISION_COURSE, 40, 2);
    dangers.intruder(1);
    dangers.danger(1, StripViews.Concern.DEVIATION);
    navigateTo(page, "/status");
    assertAccessible(page, "a card with lines");
    page.setViewportSize(1_366, 400);
    page.waitForFunction(
        "() => parseFloat(document.querySelector('[data-pin]').style.maxHeight) < 230");

    page.keyboard().press("F2");
    page.waitForCondition(() ->
        line.todo().todoItems().stream()
            .noneMatch(each -> "traffic:101".equals(each.key()) && each.sounding()));
    assertThat(line.todo().todoItems())
        .filteredOn(each -> "aircraft-DEVIATION:1.1".equals(each.key()))
        .singleElement()
        .matches(each -> each.sounding());
  }
}
