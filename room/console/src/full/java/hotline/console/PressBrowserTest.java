package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a press reaches the button that the officer chose, while the list changes. */
class PressBrowserTest extends BrowserTest {
  private Page page;
  private Locator wilco;

  @BeforeEach
  void openPage() {
    page = openConsole(true, ColorScheme.DARK);
    navigateTo(page, "/status");
    // Updates would undo the changes that these tests make, but do not find the banner by this id.
    page.evaluate("document.getElementById('alarm-banner').id = 'frozen'");
    wilco = page.locator(".alarm-banner button[value=WILCO]").first();
    wilco.hover();
  }

  private void changeDuringPress(String script) {
    page.mouse().down();
    wilco.evaluate(script);
    page.mouse().up();
  }

  /** Returns the answers that were sent before a STOP, which marks the end of the test's input. */
  private List<String> sentAnswers() {
    page.keyboard().press("F8");
    page.waitForURL("**/messages/**");
    return line.receivedRequests.stream().filter(each -> each.startsWith("Answer[")).toList();
  }

  private void assertWilcoIsSentOnce() {
    page.waitForCondition(
        () -> line.receivedRequests.stream().anyMatch(each -> each.startsWith("Answer[")));
    assertThat(sentAnswers()).singleElement().asString().contains("WILCO");
  }

  @Test
  void clickReachesAButtonThatHasMovedAway() {
    changeDuringPress("button => button.form.before(button.form.nextElementSibling)");

    assertWilcoIsSentOnce();
  }

  @Test
  void clickReachesAButtonWhoseCardWasReplaced() {
    changeDuringPress(
        "button => button.closest('li').replaceWith(button.closest('li').cloneNode(true))");

    assertWilcoIsSentOnce();
  }

  @Test
  void clickIsDroppedIfTheButtonHasBecomeAnother() {
    changeDuringPress("button => { button.value = 'UNABLE'; }");

    assertThat(sentAnswers()).isEmpty();
  }

  @Test
  void movingAwayCancelsAPress() {
    page.mouse().down();
    page.locator(".clock").hover();
    page.mouse().up();

    assertThat(sentAnswers()).isEmpty();
  }

  @Test
  void buttonKeepsTheFocusWhenTheCardAboveItGoes() {
    wilco.focus();
    wilco.evaluate(
        """
        (button) => {
          const card = button.closest("li");
          const above = card.cloneNode();
          above.dataset.key = "above";
          card.before(above, "\\n");
          document.getElementById("frozen").id = "alarm-banner";
        }
        """);
    line.notifyChange();
    page.waitForFunction("() => !document.querySelector('[data-key=above]')");
    page.keyboard().press("Enter");

    assertWilcoIsSentOnce();
  }
}
