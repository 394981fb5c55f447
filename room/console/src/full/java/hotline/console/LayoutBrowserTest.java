package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that no elements of a STOP's page overlap at common screen sizes. */
class LayoutBrowserTest extends BrowserTest {
  private static final List<Integer> VIEWPORT_WIDTHS_PX = List.of(390, 1200, 1280, 1440, 1920);

  /**
   * A script that finds the labels and times of a delivery step that touch those of another step.
   */
  private static final String FIND_OVERLAPPING_TEXT_SCRIPT =
      """
      steps => {
        const box = (text) => {
          const range = document.createRange();
          range.selectNodeContents(text);
          return range.getBoundingClientRect();
        };
        const touch = (a, b) =>
            a.left - 2 < b.right && b.left - 2 < a.right && a.top < b.bottom && b.top < a.bottom;
        return steps
            .filter((a) => steps.some((b) => a.parentNode !== b.parentNode && touch(box(a), box(b))))
            .map((text) => text.textContent);
      }
      """;

  private Page openStopPage() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    navigateTo(page, "/messages/" + Samples.statementId(94));
    page.locator(".frame[data-sound=off]").waitFor();
    return page;
  }

  @Test
  void deliveryStepsDoNotOverlap() {
    Page page = openStopPage();
    var texts = page.locator(".track li > :not(.hide):visible");
    for (int width : VIEWPORT_WIDTHS_PX) {
      page.setViewportSize(width, 720);
      assertThat(texts.count()).isEqualTo(14);
      assertThat(texts.evaluateAll(FIND_OVERLAPPING_TEXT_SCRIPT))
          .as("at " + width)
          .isEqualTo(List.of());
    }
  }

  @Test
  void soundNoticeDoesNotCoverTheTodoList() {
    Page page = openStopPage();
    for (int width : List.of(1440, 390)) {
      page.setViewportSize(width, 844);
      var list = page.locator("#todo").boundingBox();
      assertThat(list.y + list.height)
          .as("at " + width)
          .isLessThanOrEqualTo(page.locator("#sound-off").boundingBox().y + 0.1);
    }
  }

  @Test
  void partiesStandSideBySideDespiteLongNames() {
    Object tops =
        openStopPage()
            .locator(".masthead .party")
            .evaluateAll(
                """
                parties => {
                  parties.forEach((each) => each.querySelector(".on-watch").append(" and a duty officer"));
                  return new Set(parties.map((each) => each.getBoundingClientRect().top)).size;
                }
                """);
    assertThat(tops).isEqualTo(1);
  }

  @Test
  void statusLineDoesNotCoverTheTodoList() {
    Page page = openStopPage();
    page.setViewportSize(1280, 720);
    var list = page.locator("#todo").boundingBox();
    var status = page.locator(".status-line").boundingBox();
    assertThat(list.y + list.height).isLessThanOrEqualTo(status.y + 0.1);
    assertThat(status.y + status.height).isLessThanOrEqualTo(720.1);
  }
}
