package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.FrameLocator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import hotline.testkit.InBrowser;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the demo's guide page in a browser, as far as the first steps of the story. */
@InBrowser
class DemoBrowserTest {
  private static final String LINK_PREFIX = "Open both duty rooms:  ";
  private static final int TIMEOUT_MS = 90_000;

  @Test
  void pageFramesBothRoomsAndSendsF8ToTheMarkedOne() throws Exception {
    Process demo = NodeSubprocess.hotlineProcessBuilder("demo").redirectErrorStream(true).start();
    try (Playwright playwright = OfficerBrowser.createPlaywright();
        Browser browser =
            OfficerBrowser.launchChromium(
                playwright,
                "--use-fake-device-for-media-stream",
                "--use-fake-ui-for-media-stream")) {
      Page page = browser.newPage(new Browser.NewPageOptions().setViewportSize(1_440, 900));
      page.setDefaultTimeout(TIMEOUT_MS);
      page.navigate(readLink(demo));
      FrameLocator north = page.frameLocator("[data-party=north] iframe");
      FrameLocator south = page.frameLocator("[data-party=south] iframe");
      north.locator(".frame[data-fresh]").waitFor();
      south.locator(".frame[data-fresh]").waitFor();
      assertThat(north.locator("#todo").innerText())
          .doesNotContain("never been tested", "No traffic feed", "The sound is off");

      callTheOtherRoom(north, south);

      page.click("#start");
      page.click("#pause");
      page.locator("#title:has-text('Two declared flights conflict')").waitFor();
      north.locator(".frame[data-selection^='conflict:']").waitFor();
      page.locator("#next[aria-disabled=false]").click();
      north.locator(".frame[data-selection^='flight:']").waitFor();

      page.click("[data-party=south] .keys");
      page.locator("[data-party=south] .keys[aria-pressed=true]").waitFor();
      page.focus("#pause");
      page.keyboard().press("F8");
      north.locator("#todo .item:has-text('STOP from South')").first().waitFor();
    } finally {
      demo.destroy();
      int _ = demo.waitFor();
    }
  }

  /** The room that answers is muted, because both rooms share one microphone and loudspeaker. */
  private static void callTheOtherRoom(FrameLocator north, FrameLocator south) {
    north.locator(".call-key").click();
    south.locator("[data-call-action=answer]").click();
    north.locator("[data-connection=open]:not([data-muted], [data-unheard])").waitFor();
    south.locator("[data-connection=open][data-muted]").waitFor();
    north.locator("#todo [data-call-action=hang-up]").click();
    south.locator("#todo .call[data-state=ended]").waitFor();
  }

  private static String readLink(Process demo) throws IOException {
    BufferedReader output = demo.inputReader(StandardCharsets.UTF_8);
    List<String> lines = new ArrayList<>();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(LINK_PREFIX)) {
        return line.substring(LINK_PREFIX.length());
      }
      lines.add(line);
    }
    throw new AssertionError(String.join("\n", lines));
  }
}
