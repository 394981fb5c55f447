package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests urgent actions whose request, or its response, is lost at a proxy. */
class ProxyErrorBrowserTest extends BrowserTest {
  /**
   * Answers the first POST of each action with status 502, either before or after it has reached
   * the node. The page's clock stands still, so that a slow machine cannot use up the retry period.
   */
  private static final String FAILING_PROXY_SCRIPT =
      """
      (reachesNode) => {
        const [realFetch, failed, now] = [fetch, new Set(), performance.now()];
        performance.now = () => now;
        window.fetch = async (address, options) => {
          if (options?.method !== "POST" || failed.has(address)) return realFetch(address, options);
          failed.add(address);
          if (reachesNode) await realFetch(address, options);
          return new Response("Bad Gateway", { status: 502 });
        };
      }
      """;

  private long countRequests(String prefix) {
    return line.receivedRequests.stream().filter(each -> each.startsWith(prefix)).count();
  }

  @Test
  void stopIsRepeatedUnderTheSameNameAndSentOnce() {
    for (boolean reachesNode : List.of(false, true)) {
      line.receivedRequests.clear();
      Page page = openConsole(true, ColorScheme.LIGHT);
      navigateTo(page, "/messages");
      page.evaluate(FAILING_PROXY_SCRIPT, reachesNode);
      page.keyboard().press("F8");

      page.locator("h1:has-text('Your STOP')").waitFor();
      assertThat(page.locator("#unsent-STOP").isVisible()).isFalse();
      assertThat(countRequests("Send[kind=STOP")).isOne();
      page.context().close();
    }
  }

  @Test
  void acknowledgementIsRepeated() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    navigateTo(page, "/messages");
    page.evaluate(FAILING_PROXY_SCRIPT, false);
    page.keyboard().press("F2");

    page.locator(".item.p1[data-state=accepted]").waitFor();
    assertThat(countRequests("Accept[")).isOne();
  }
}
