package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that navigation stays within one document, so that the browser never drops a key press. */
class NavigationBrowserTest extends BrowserTest {
  @Test
  void accessibilityCheckDetectsAButtonWithoutAName() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    page.evaluate("document.body.append(document.createElement('button'))");
    assertThatThrownBy(() -> assertAccessible(page, "planted")).hasMessageContaining("button-name");
  }

  @Test
  void linksFormsAndHistoryStayInOneDocument() {
    Page page = openConsole(true, ColorScheme.DARK);
    page.evaluate("window.same = true");
    clickAndAwaitPage(page.locator(".bar a[href='/notices/new']"));
    page.locator("#chart[data-land=drawn]").waitFor();
    clickAndAwaitPage(page.locator(".tabs a[href='/messages']"));
    clickAndAwaitPage(page.locator("main button[value=TEXT]"));
    clickAndAwaitPage(page.locator("main button:text-is('Send')"));
    assertThat(page.title()).contains("Your Text");
    page.evaluate("history.go(-4)");
    page.locator(".home #chart[data-land=drawn]").waitFor();
    assertThat(page.evaluate("window.same")).isEqualTo(true);
    assertThat(line.receivedRequests).filteredOn(call -> call.startsWith("Send[")).hasSize(1);
  }

  @Test
  void noTextIsSmallerThanThirteenPixels() {
    Page page = openConsole(true, ColorScheme.DARK);
    String sizes =
        "all => Math.min(...all.filter(each => each.checkVisibility()).map(each =>"
            + " parseFloat(getComputedStyle(each).fontSize)))";
    for (String path :
        List.of("/", "/flights", "/messages", "/messages/" + Samples.statementId(94))) {
      navigateTo(page, path);
      assertThat(page.locator("body :not(svg *)").evaluateAll(sizes)).as(path).isEqualTo(13);
    }
  }
}
