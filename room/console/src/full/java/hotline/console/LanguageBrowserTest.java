package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import hotline.text.Languages;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the pages in other languages in a browser. */
class LanguageBrowserTest extends BrowserTest {
  private static final String STOP_MESSAGE_PATH = "/messages/" + Samples.statementId(94);

  /**
   * A script that finds each time, position, band and signed number that is not drawn left to
   * right.
   */
  private static final String FIND_REVERSED_VALUES_SCRIPT =
      """
      () => {
        const value = /(\\d\\d:\\d\\d–)?\\d\\d:\\d\\d(:\\d\\d)?Z|[\\d°.']+[NS] [\\d°.']+[EW]|FL\\d+–FL\\d+|[+−]\\d[\\d:]*|\\d{4}-\\d\\d-\\d\\d/g;
        const turned = [];
        const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
        for (let node; (node = texts.nextNode()); ) {
          for (const found of node.data.matchAll(value)) {
            const boxes = [...found[0]].map((_, i) => {
              const range = new Range();
              range.setStart(node, found.index + i);
              range.setEnd(node, found.index + i + 1);
              return range.getBoundingClientRect();
            }).filter((box) => box.width > 0);
            if (boxes.some((box, i) => i > 0 && box.top === boxes[i - 1].top && box.left < boxes[i - 1].left)) {
              turned.push(node.parentElement.outerHTML);
            }
          }
        }
        return turned;
      }
      """;

  private Page openInLanguage(boolean scripts, String language) {
    Page page = openConsole(scripts, ColorScheme.LIGHT);
    navigateTo(page, "/watch");
    page.locator("main button[name=language][value=" + language + "]").click();
    page.waitForSelector("html[lang=" + language + "] #told");
    return page;
  }

  @Test
  void arabicIsRightToLeftExceptForNumbersTimesAndPositions() {
    SamplePageServer.setUpScene(line, "suspended");
    Page page = openInLanguage(true, "ar");
    List<Object> reversed = new ArrayList<>();
    for (String path :
        List.of(
            "/",
            STOP_MESSAGE_PATH,
            "/messages",
            "/flights",
            "/notices/N-0412",
            "/notices/new",
            "/status",
            "/terms",
            "/traffic",
            "/encounters",
            "/incidents/I-KQWM",
            "/record",
            "/replay",
            "/paper/" + Samples.statementId(91))) {
      navigateTo(page, path);
      assertThat(page.locator("main").evaluate("e => getComputedStyle(e).direction"))
          .isEqualTo("rtl");
      assertThat(page.locator("body").innerText()).containsOnlyOnce("unreviewed translation");
      reversed.addAll((List<?>) page.evaluate(FIND_REVERSED_VALUES_SCRIPT));
    }
    assertThat(reversed).isEmpty();
    page.evaluate("document.body.append('قرب 14:20–14:50Z')");
    assertThat((List<?>) page.evaluate(FIND_REVERSED_VALUES_SCRIPT))
        .as("the script detects a time without direction marks")
        .hasSize(1);
  }

  @Test
  void languageCanBeChosenBeforeTheSessionAndOutlastsIt() {
    Page page = newPage(false, ColorScheme.LIGHT);
    navigateTo(page, "/");
    page.locator("button[value=ru]").click();
    page.waitForSelector("html[lang=ru]");
    page.navigate(server.issuePageLink());
    navigateTo(page, "/watch");
    page.locator("html[lang=ru] main button[value=ar]").click();
    page.waitForSelector("html[lang=ar]");
    page.navigate(server.issuePageLink());
    assertThat(page.locator("html").getAttribute("lang")).isEqualTo("ar");
  }

  @Test
  void formFromEarlierSessionIsRefusedInTheOfficersLanguage() {
    Page page = openInLanguage(false, "ru");
    page.context().newPage().navigate(server.issuePageLink());
    clickAndAwaitPage(page.locator("main button[value=ar]"));
    assertThat(page.locator("html[lang=ru] #told[role=alert]").innerText())
        .contains(Languages.BUILT_IN.get("ru").text("access.old-form"));
  }

  @Test
  void pagesAreAccessibleInEveryLanguage() {
    for (String language : Languages.BUILT_IN.codes().stream().skip(1).toList()) {
      Page page = openInLanguage(true, language);
      for (String path : List.of("/", STOP_MESSAGE_PATH, "/notices/N-0412", "/watch")) {
        navigateTo(page, path);
        assertAccessible(page, path + " " + language);
      }
      page.setViewportSize(320, 640);
      navigateTo(page, STOP_MESSAGE_PATH);
      assertThat(horizontalOverflow(page)).as(language).isEqualTo(0);
      page.context().close();
    }
  }
}
