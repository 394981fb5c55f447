package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.WaitForSelectorState;
import hotline.api.query.TakeOffApi.TakeOff;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.query.TakeOffApi.TakeOffStage;
import hotline.text.Sentence;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what stays in view, and in its place, while the to-do list is crowded and changes. */
class ListLayoutBrowserTest extends BrowserTest {
  private Page page;

  @BeforeEach
  void openPage() {
    page = openConsole(true, ColorScheme.DARK);
    page.setViewportSize(1_366, 768);
    navigateTo(page, "/status");
  }

  private Locator receive(int number, String kind, String text) {
    line.addMessage(Samples.message(number, kind, "south", Samples.NOW, 4, text));
    Locator item = page.locator("#todo .item[data-key*='" + Samples.statementId(number) + "']");
    item.waitFor();
    return item;
  }

  private void assertUncovered(String selector) {
    assertThat(page.locator(selector).all())
        .as(selector)
        .isNotEmpty()
        .allMatch(each ->
            each.evaluate(
                    """
                    element => {
                      const { x, y, width, height } = element.getBoundingClientRect();
                      return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
                    }
                    """)
                .equals(true));
  }

  private void showFiveAnswersOfReady() {
    for (int i = 0; i < 5; i++) {
      var answer =
          new TakeOffAnswer(
              i,
              Samples.NOW,
              TakeOffResult.WAIT,
              Sentence.verbatim("Wait " + i),
              List.of(),
              List.of(),
              List.of());
      line.takeOffs.add(
          new TakeOff(
              Samples.entityId(i), "RLF" + i, 1, false, Samples.NOW, TakeOffStage.CHECKED, answer));
    }
    line.notifyChange();
    page.locator("#ready-answers a:text-is('RLF4: Wait 4')").waitFor();
  }

  @Test
  void answersOfReadyNeitherDisplaceNorFoldAnUnansweredWarning() {
    line.alerts.clear();
    Locator warning = receive(61, "WARNING", "Missile test now.");
    showFiveAnswersOfReady();
    warning.locator(".accept button").click();
    page.locator(".clock").hover();
    page.locator("#todo [data-key^=WARNING]:not([data-state=unaccepted])").waitFor();

    assertThat(
            page.locator(
                    "#todo .item:has(.take-off-answer) ~ :is([data-state=unaccepted], [data-key^=WARNING])")
                .count())
        .isZero();
    assertUncovered("#todo .todo-cards > :is([data-key^=WARNING], [data-state=unaccepted]) h3");

    // This window has room for the WARNING and the alarms, but not for the answers as well.
    page.setViewportSize(1_366, 1_050);
    page.locator("#todo [data-key^=WARNING]:not([data-folded])").waitFor();
    assertUncovered("#todo [data-key^=WARNING] .answer");
  }

  @Test
  void newPageOpensWithTheListAtItsTop() {
    line.alerts.clear();
    showFiveAnswersOfReady();
    page.locator("#todo").evaluate("list => list.scrollTo(0, 200)");
    assertThat(page.locator("#todo").evaluate("list => list.scrollTop")).isEqualTo(200);

    page.evaluate("hotline.open('/flights')");
    page.locator("table.board").first().waitFor();
    assertThat(page.locator("#todo").evaluate("list => list.scrollTop")).isEqualTo(0);
  }

  @Test
  void longTextsAndScrollingHideNeitherThePhraseNorTheStop() {
    // A long text leaves the banner when it is acknowledged.
    line.addMessage(
        Samples.message(60, "DISTRESS", "south", Samples.NOW, 6, "Engine failure. ".repeat(100)));
    page.locator("#todo [data-key^=DISTRESS] h3").click();
    receive(61, "WARNING", "Missile test. ".repeat(100));
    for (int top : new int[] {9_999, 0}) {
      page.locator("#todo").evaluate("(list, top) => list.scrollTo(0, top)", top);
      assertUncovered("#todo [data-pin=danger] .phrase");
      assertUncovered(":is(#todo [data-pin=stop], .alarm-banner) h3");
    }
  }

  @Test
  void everyAnswerOfReadyStaysOpenAndItsResultInViewBehindDangers() {
    receive(61, "WARNING", "Missile test. ".repeat(100));
    showFiveAnswersOfReady();

    assertThat(page.locator("#todo .item:not([data-folded]) .take-off-answer").count())
        .isEqualTo(5);
    for (int i = 0; i < 5; i++) {
      String repeated = "#ready-answers a:text-is('RLF%d: Wait %d')".formatted(i, i);
      assertUncovered(page.locator(repeated).count() > 0 ? repeated : "[data-flight=RLF" + i + "]");
    }
    assertUncovered("#todo [data-pin=danger] .phrase");
    assertAccessible(page, "a list with answers");

    line.takeOffs.clear();
    line.notifyChange();
    page.waitForFunction("() => !document.querySelector('#ready-answers a')");
  }

  @Test
  void runningTimersKeepTheirUnits() {
    page.evaluate("document.querySelectorAll('time.runs').forEach(each => each.textContent = '')");
    page.waitForFunction(
        "() => [...document.querySelectorAll('time.runs')].every(each => each.textContent)");

    assertThat(page.locator("#todo time.runs").allTextContents())
        .anyMatch(each -> each.matches("in \\d+ min"))
        .allMatch(each -> each.matches("(in |\\+)?(\\d+ h )?\\d+ (s|min)"));
  }

  @Test
  void rowOpensOnAPress() {
    Locator offer = page.locator("#todo .item[data-key^=offer]");
    assertThat(offer.locator(".accept").isVisible()).isFalse();
    offer.locator("h3").click();
    offer.locator(".accept button").click(new Locator.ClickOptions().setTrial(true));
    assertUncovered("#todo [data-pin=danger] .phrase");
    assertAccessible(page, "a list with rows");
  }

  @Test
  void buttonStaysUnderThePointerWhileItemsAboveItComeAndGo() {
    page.locator("#todo .item[data-key^=offer] h3").click();
    page.locator(".clock").hover();
    // The pointer counts as aiming for as long as the test takes.
    page.evaluate(
        "() => { const set = setTimeout; window.setTimeout = (run, ms, ...rest) => ms === 4000 ? 0 : set(run, ms, ...rest); }");
    Locator button = page.locator("#todo .item[data-key^=offer] .accept button");
    button.hover();
    double top = button.boundingBox().y;

    receive(61, "WARNING", "Missile test now.");
    assertThat(button.boundingBox().y).isBetween(top - 2, top + 2);
    line.alerts.clear();
    line.notifyChange();
    page.waitForFunction("() => !document.querySelector('[data-encounter]')");
    assertThat(button.boundingBox().y).isBetween(top - 2, top + 2);
  }

  @Test
  void warningOfAnUnansweredRequestEndsWhenTheNodeAnswersAgain() {
    page.route("**/flights", Route::abort);
    page.evaluate("hotline.open('/flights')");
    assertThat(page.locator("#told").innerText()).contains("NO ANSWER");
    page.locator("#told")
        .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));

    page.evaluate("hotline.open('/flights', new URLSearchParams())");
    page.locator("#told:has-text('may not have been sent')").waitFor();
    browserErrors.removeIf(each -> each.contains("ERR_FAILED"));
  }
}
