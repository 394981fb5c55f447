package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import org.junit.jupiter.api.Test;

/**
 * Tests the check of a notice before it is sent: while it is typed, or by a button if scripts are
 * disabled.
 */
class CheckBrowserTest extends BrowserTest {
  private Page openFlightForm(boolean scripts, ColorScheme colours) {
    Page page = newPage(scripts, colours);
    page.navigate(server.issuePageLink());
    navigateTo(page, "/notices/new");
    return page;
  }

  private static void fillFlightForm(Page page) {
    page.locator("[name=where]").fill("5 NM around N 47 30.0 E 008 20.0");
    page.locator("[name=levels]").fill("FL180-200");
    page.locator("main [name=when]").fill("14:07-14:50");
  }

  @Test
  void checksInputWhileTypingAndKeepsFocus() {
    Page page = openFlightForm(true, ColorScheme.DARK);
    fillFlightForm(page);
    page.locator("#check:not([data-old]) #seen").waitFor();
    assertThat(page.locator("#check").innerText()).contains("1 conflict", "1 possible", "Late");
    assertThat(page.evaluate("document.activeElement.name")).isEqualTo("when");
    assertThat(line.receivedRequests).noneMatch(call -> call.startsWith("Declare["));
    assertAccessible(page, "check");
  }

  @Test
  void oneMapShowsTheOtherFlightsAndNoFieldCoversTheButton() {
    Page page = openFlightForm(true, ColorScheme.LIGHT);
    page.setViewportSize(1_366, 768);
    fillFlightForm(page);
    page.locator("#check:not([data-old]) #seen").waitFor();
    // This flight begins at 15:00, so the map of the present does not show it.
    page.waitForFunction(
        "() => chart.airPicture.scene().shapes.some(({ flight }) =>"
            + " flight.levels.includes('15:00'))");
    assertThat(page.locator("main :is(.chart, .map):visible").count()).isOne();
    assertThat(line.receivedRequests).noneMatch(call -> call.matches("(?i)(declare|check).*"));

    String coverScript =
        """
        (field) => {
          const button = document.querySelector(".send-bar .go");
          field.focus();
          field.closest(".content").scrollBy(0, field.getBoundingClientRect().y - button.getBoundingClientRect().y);
          const { x, y } = button.getBoundingClientRect();
          return document.elementFromPoint(x + 20, y + 10) !== button;
        }
        """;
    assertThat(page.locator("[name=members]").evaluate(coverScript)).isEqualTo(false);
  }

  /** The user must not mistake an earlier result for that of the current input. */
  @Test
  void marksResultAsOutdatedWhenInputChanges() {
    Page page = openFlightForm(true, ColorScheme.DARK);
    fillFlightForm(page);
    page.locator("#check:not([data-old]) #seen").waitFor();
    String atOnce =
        """
        field => {
          field.value = "";
          field.dispatchEvent(new Event("input", { bubbles: true }));
          return document.getElementById("check").innerText;
        }
        """;
    assertThat(page.locator("[name=levels]").evaluate(atOnce).toString())
        .startsWith("Not checked yet");
    page.locator("#check:not(:has(#seen))").waitFor();
    page.locator("[name=levels]").fill("FL180-200");
    page.locator("#check:not([data-old]) #seen").waitFor();
    assertThat(page.locator("#check-said").innerText()).contains("1 conflict", "1 possible");
  }

  @Test
  void checkButtonWorksWithoutScriptsAndKeepsInput() {
    Page page = openFlightForm(false, ColorScheme.LIGHT);
    fillFlightForm(page);
    clickAndAwaitPage(page.locator("button[value=check]"));
    assertThat(page.locator("#seen").isVisible()).isTrue();
    assertThat(page.locator("#flight input[name=levels]").inputValue()).isEqualTo("FL180-200");
    assertThat(page.locator("textarea[name=where]").inputValue()).contains("N 47 30.0");
    assertThat(line.receivedRequests).noneMatch(call -> call.startsWith("Declare["));
  }
}
