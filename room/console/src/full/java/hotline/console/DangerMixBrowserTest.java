package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import com.microsoft.playwright.options.WaitUntilState;
import hotline.api.request.MessageRequest;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what is in view while several aircraft are in danger and a STOP is in effect. */
@GateTest
class DangerMixBrowserTest extends BrowserTest {
  private static final Pattern TOKEN = Pattern.compile("name=\"csrf\" value=\"([^\"]+)");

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
              [...card.querySelectorAll("h3, .left time, .phrase, .to-pilot > p")]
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
          ?.querySelectorAll(".also[data-sounds] > summary") ?? []].some((line) => {
            const { x, y, width, height } = line.getBoundingClientRect();
            return !line.contains(document.elementFromPoint(x + width / 2, y + height / 2));
          })
      """;

  /** Each test stages its own messages. */
  @Override
  void addSampleItems() {}

  static LongStream seeds() {
    return Suite.selectSeeds(4, 60);
  }

  /** Signs in and chooses the language without drawing a page, and returns a blank one. */
  private Page signIn(String language) {
    Page page = newPage(true, ColorScheme.DARK);
    page.setViewportSize(1_366, 768);
    // The backdrop of the map is costly to draw without a graphics card, so it never arrives.
    page.route(Pattern.compile("/(relief|shapes|places)/\\d"), _ -> {});
    String origin = "http://127.0.0.1:" + server.port();
    var options = RequestOptions.create().setHeader("Origin", origin).setMaxRedirects(0);
    page.request().post(server.issuePageLink(), options);
    Matcher token = TOKEN.matcher(page.request().get(origin + "/settings").text());
    assertThat(token.find()).isTrue();
    FormData form = FormData.create().set("csrf", token.group(1)).set("language", language);
    page.request().post(origin + "/act/language", options.setForm(form));
    return page;
  }

  /** Opens a page without waiting for its load event, which the missing backdrop can prevent. */
  private void open(Page page, String path) {
    page.navigate(
        "http://127.0.0.1:" + server.port() + path,
        new Page.NavigateOptions().setWaitUntil(WaitUntilState.DOMCONTENTLOADED));
    page.locator(".frame[data-fresh]").waitFor();
  }

  private static void assertInView(Page page, int phrases, String stage) {
    assertInView(page, phrases, "[data-fresh]", stage);
  }

  /**
   * Checks the screen once it has settled. The list is arranged a frame after its size has changed,
   * and a new button is briefly inert.
   *
   * @param state selects the frame's state, because a busy browser can take the node for silent
   */
  private static void assertInView(Page page, int phrases, String state, String stage) {
    Object faults =
        page.evaluate(
            """
            async ([phrases, state]) => {
              const deadline = performance.now() + 30_000;
              const isSettled = () => document.querySelector(".frame").matches(state)
                  && !document.getAnimations().some((each) => each.animationName === "arrive");
              for (let frames = 0; frames < 4; frames = isSettled() ? frames + 1 : 0) {
                if (performance.now() > deadline) return ["the page does not settle"];
                await new Promise(requestAnimationFrame);
              }
              return (%s)(phrases);
            }
            """
                .formatted(FIND_FAULTS_SCRIPT),
            List.of(phrases, state));
    String pictures = System.getProperty("hotline.pictures");
    if (pictures != null) {
      page.screenshot(new Page.ScreenshotOptions().setPath(Path.of(pictures, stage + ".png")));
    }
    assertThat(faults).as(stage).isEqualTo(List.of());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void stopAndPhrasesAreInViewWhileTheOfficerAcknowledgesEverything(long seed) {
    String language = SampleDangers.LANGUAGES.get(Math.floorMod(seed, 4));
    Page page = signIn(language);
    new SampleDangers(line, language).stageMix(seed);
    open(page, "/?view=map");
    assertThat(page.locator("html").getAttribute("lang")).isEqualTo(language);
    String name = "mix-" + seed + "-" + language;
    assertInView(page, 3, name);

    page.setViewportSize(390, 844);
    assertInView(page, 1, name + "-phone-map");
    page.locator(".tab-bar [data-view=list]").click();
    assertInView(page, 1, name + "-phone");
    // The map takes most of the browser's time, and the list is the same beside every page.
    page.locator(".tab-bar a[href='/menu']").click();
    page.locator("html:not([data-loading]) .frame:not(.home)").waitFor();
    page.setViewportSize(1_366, 768);
    page.locator(".clock").hover();

    Locator sounding = page.locator(".item[data-state=unaccepted], .also[data-sounds]");
    boolean hasCoveredLine = false;
    for (int left = sounding.count(); left > 0; left = sounding.count()) {
      assertInView(page, 3, name + "-left-" + left);
      int before = left;
      // A press that has only brought a line into view makes F2 skip that card for a second.
      boolean hadCoveredLine = hasCoveredLine;
      hasCoveredLine = (Boolean) page.evaluate(HAS_COVERED_LINE_SCRIPT);
      boolean needsFurtherPress = hadCoveredLine || hasCoveredLine;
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
  void phoneKeepsTheStopAndThePhraseInViewBelowTheNoticeOfASilentNode() {
    Page page = signIn("tr");
    new SampleDangers(line, "tr").stageMix(14);
    page.setViewportSize(390, 844);
    open(page, "/menu");
    // From now on, every event of the node seems to be ten seconds old.
    page.evaluate(
        "() => { const now = Date.now; let ms = 0; Date.now = () => now() + (ms += 1e4); }");
    assertInView(page, 1, "[data-stale]", "silent-node");
  }

  @Test
  void wilcoStaysInItsPlaceThroughTheAcknowledgementAndAKeepOut() {
    Page page = signIn("en");
    var dangers = new SampleDangers(line, "en");
    open(page, "/menu");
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
    Page page = signIn("ru");
    var dangers = new SampleDangers(line, "ru");
    line.addMessage(SampleDangers.stop(61, 4));
    dangers.keepOut(false);
    dangers.finding(1, "UNK9", null);
    var _ = dangers.alert(1, MissThreat.CLOSE_PASS, 80, 2);
    dangers.finding(2, "UNK8", null);
    var _ = dangers.alert(3, MissThreat.COLLISION_COURSE, 50, 2);
    page.setViewportSize(390, 768);
    open(page, "/menu");

    var list = page.locator("#todo").boundingBox();
    assertThat(list.y + list.height).isLessThanOrEqualTo(page.locator(".tab-bar").boundingBox().y);
    assertThat(page.locator("#todo .phrase").first().boundingBox())
        .satisfies(box -> assertThat(box.y + box.height).isLessThan(list.y + list.height));
  }

  @Test
  void phoneOffersToAcknowledgeASecondStopOnlyTogetherWithItsText() {
    Page page = signIn("en");
    line.addMessage(SampleDangers.stop(61, 4));
    line.addMessage(Samples.message(62, "DISTRESS", "south", Samples.NOW, 4, "Engine fire"));
    page.setViewportSize(390, 844);
    open(page, "/menu");
    Locator rows = page.locator("#alarm-banner .item");
    assertThat(rows.count()).isEqualTo(2);
    assertThat(rows.last().locator(".accept").isVisible()).isFalse();

    page.evaluate(
        "() => [1, 2].forEach(() => document.dispatchEvent(new KeyboardEvent('keydown', {key: 'F2'})))");
    rows.last().locator(".accept").waitFor();
    assertThat(line.receivedRequests).filteredOn(each -> each.startsWith("Accept[")).hasSize(1);
    assertThat(page.locator("#alarm-banner").innerText())
        .contains("Stop all operations near Bern", "Engine fire");
  }

  @Test
  void lineThatIsOutOfViewKeepsSoundingAfterTheAcknowledgement() {
    Page page = signIn("en");
    var dangers = new SampleDangers(line, "en");
    var _ = dangers.alert(1, MissThreat.COLLISION_COURSE, 40, 2);
    dangers.intruder(1);
    dangers.danger(1, StripViews.Concern.DEVIATION);
    open(page, "/status");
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
