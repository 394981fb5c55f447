package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the pages for incidents, breaches, cases and terms in a browser, with and without scripts.
 */
class DisputeBrowserTest extends BrowserTest {
  @Test
  void disputePagesAreAccessibleWhenEmptyAndWhenFull() {
    for (boolean empty : List.of(true, false)) {
      if (empty) {
        line.incidents.clear();
        line.breaches.clear();
        line.cases.clear();
        line.unattachedExhibits.clear();
        line.thirdParties.clear();
        line.relays.clear();
      } else {
        line.incidents.add(SampleDisputes.incident());
        line.breaches.addAll(SampleDisputes.breaches());
        line.cases.add(SampleCases.workingGroupCase());
        line.thirdParties.addAll(SampleCases.thirdParties("by radio"));
        line.relays.addAll(SampleCases.relays("by radio"));
        line.endedTerms.add(SampleChannel.vetoedTerms("Too thin."));
      }
      for (boolean scripts : List.of(true, false)) {
        Page page = openConsole(scripts, ColorScheme.LIGHT);
        for (String path :
            List.of("/incidents", "/group", "/breaches", "/third", "/terms", "/replay")) {
          navigateTo(page, path);
          assertThat(page.locator("#main").count()).as(path).isEqualTo(1);
          if (scripts) { // axe-core needs scripts
            assertAccessible(page, path + (empty ? " empty" : " full"));
          }
        }
        page.context().close();
      }
    }
  }

  @Test
  void termsAreDraftedClauseByClauseWithoutScripts() {
    for (boolean scripts : List.of(false, true)) {
      Page page = openConsole(scripts, ColorScheme.LIGHT);
      navigateTo(page, "/terms");
      clickAndAwaitPage(page.locator("a[href='/terms/draft']"));
      page.locator("input[name=c-reply-by]").fill("soon");
      clickAndAwaitPage(page.locator("button:has-text('Show what changes')"));
      assertThat(page.locator(".clause.p2").innerText()).contains("Give a time: 30 s.");
      if (scripts) {
        assertAccessible(page, "an invalid clause");
      }
      page.locator("input[name=c-reply-by]").fill("2 min");
      clickAndAwaitPage(page.locator("button:has-text('Show what changes')"));
      assertThat(page.locator("main").innerText()).contains("1 clause changes.");
      if (scripts) {
        assertAccessible(page, "the preview of changes");
      }
      line.receivedRequests.clear();
      clickAndAwaitPage(page.locator("button:has-text('Sign and propose')"));
      assertThat(page.locator("#told").innerText()).contains("Recorded; not confirmed yet.");
      assertThat(line.receivedRequests).anyMatch(call -> call.contains("hash=bead01"));
      page.context().close();
      browserErrors.removeIf(each -> each.contains("422")); // the invalid form was redisplayed
    }
  }

  @Test
  void everyFieldOfExpandedFormsHasALabel() {
    Page page = openConsole(false, ColorScheme.DARK);
    for (String path :
        List.of("/incidents", "/incidents/I-KQWM", "/group/W-TRBD", "/breaches", "/status")) {
      navigateTo(page, path);
      for (Locator summary : page.locator("summary").all()) {
        if (summary.evaluate("e => e.parentElement.open").equals(false)) {
          summary.click();
        }
      }
      page.locator("details[open] input, details[open] textarea, details[open] select")
          .all()
          .forEach(field ->
              assertThat(
                      field.evaluate(
                          "e => e.type === 'hidden' || e.labels.length > 0 || !!e.ariaLabel"))
                  .as(path)
                  .isEqualTo(true));
    }
  }

  @Test
  void pagesFitPhoneWidthAndUseAtLeast13PixelText() {
    Page page = openConsole(false, ColorScheme.LIGHT);
    page.setViewportSize(390, 844);
    String small = "all => all.filter(e => parseFloat(getComputedStyle(e).fontSize) < 13).length";
    for (String path :
        List.of("/paper", "/incidents/I-KQWM", "/breaches", "/record", "/traffic?at=14:00")) {
      navigateTo(page, path);
      assertThat(page.locator("main *").evaluateAll(small)).as(path).isEqualTo(0);
      assertThat(page.evaluate("document.documentElement.scrollWidth")).as(path).isEqualTo(390);
    }
    page.context().close();
  }

  @Test
  void evidenceAssessmentAndReplayDoNotNeedScripts() {
    Page page = openConsole(false, ColorScheme.LIGHT);
    navigateTo(page, "/incidents/I-KQWM");
    Locator row = page.locator("#e-" + Samples.statementId(230));
    row.locator("summary").last().focus();
    page.keyboard().press("Enter");
    page.keyboard().press("Tab");
    page.keyboard().press("ArrowDown");
    assertThat(row.locator("input[value=DISPUTES]").isChecked()).isTrue();
    page.keyboard().press("Tab");
    page.keyboard().type("the time base is off");
    page.keyboard().press("Enter");
    page.waitForURL("**said=*");
    assertThat(page.locator("#told").innerText()).contains("Recorded; not confirmed yet.");
    assertThat(line.receivedRequests)
        .contains(
            "Assess[item="
                + Samples.statementId(230)
                + ", word=DISPUTES, reason=the time base is off]");
    assertThat(page.url()).contains("/incidents/I-KQWM");

    navigateTo(page, "/?at=14:00Z");
    assertThat(page.locator("#replay").innerText()).contains("You cannot act in a replay.");
    clickAndAwaitPage(page.locator("a:has-text('− 10 min')"));
    assertThat(page.locator("#replay").innerText()).contains("13:50:00Z");
    clickAndAwaitPage(page.locator("a:has-text('Back to now')"));
    assertThat(page.locator("#replay").count()).isZero();
  }
}
