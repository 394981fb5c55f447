package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.query.CaseworkApi.WaitingKind;
import hotline.api.query.CaseworkApi.WaitingStep;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Tests adding evidence, the items that wait for a party, and drawing on a draft of the terms. */
class CaseworkBrowserTest extends BrowserTest {
  /** The seal of the text "abc", whose digest is the first example of FIPS 180. */
  private static final String SEAL_OF_ABC =
      "Seal[sort=FILE, title=radar.log,"
          + " sha256=ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad, bytes=3,"
          + " from=null, to=null, incident=I-KQWM]";

  @Test
  void droppedFileIsSealedAndStored() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    navigateTo(page, "/incidents/I-KQWM");
    page.evaluate(
        """
        () => {
          const dataTransfer = new DataTransfer();
          dataTransfer.items.add(new File(['abc'], 'radar.log'));
          const drop = new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true });
          document.querySelector('main').dispatchEvent(drop);
        }
        """);
    clickAndAwaitPage(page.locator("#evidence button.big"));
    page.locator("#told").waitFor();
    assertThat(line.receivedRequests).containsSubsequence(SEAL_OF_ABC, "KeepSealed 3");
  }

  @Test
  void chosenFileIsSealedWithoutScripts() {
    Page page = openConsole(false, ColorScheme.LIGHT);
    navigateTo(page, "/incidents/I-KQWM");
    byte[] content = "abc".getBytes(StandardCharsets.UTF_8);
    page.locator("#evidence [name=file]")
        .setInputFiles(new FilePayload("a", "text/plain", content));
    page.locator("#evidence [name=title]").fill("radar.log");
    page.locator("#evidence button.big").click();
    page.locator("#told").waitFor();
    assertThat(line.receivedRequests).containsSubsequence(SEAL_OF_ABC, "KeepSealed 3");
  }

  @Test
  void waitingItemNamesItsSubjectAndCanBeMarkedAsSeen() {
    String id = Samples.statementId(7);
    line.casework.waitingItems.add(
        new WaitingItem(
            id,
            WaitingKind.INCIDENT,
            "south",
            "I-KQWM",
            "Near pass",
            null,
            false,
            WaitingStep.ANSWER));
    Page page = openConsole(false, ColorScheme.LIGHT);
    navigateTo(page, "/incidents");
    Locator item = page.locator("#todo [data-key='casework-incident:" + id + "']");
    assertThat(item.innerText()).contains("South has opened incident I-KQWM", "Near pass");
    assertThat(page.locator("#tabs a[href='/incidents'] .badge").innerText()).isEqualTo("1");
    item.locator("button").click();
    page.locator("#told").waitFor();
    assertThat(line.receivedRequests).contains("MarkSeen[id=" + id + "]");
  }

  @Test
  void zoneDrawnOnTheMapIsProposed() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    navigateTo(page, "/terms/draft");
    // The map ignores clicks until it has been drawn.
    page.locator("#chart[data-land=drawn]").waitFor();
    page.locator("[data-tool=zone]").click();
    Locator chart = page.locator("#chart");
    for (int[] corner : new int[][] {{100, 100}, {250, 100}, {250, 220}, {100, 100}}) {
      chart.click(new Locator.ClickOptions().setPosition(corner[0], corner[1]));
    }
    page.locator("#chart[data-shapes='1']").waitFor();
    page.locator(".term-row[open] [name=r-zones-title]").fill("Lake Thun");
    clickAndAwaitPage(page.getByText("Show what changes"));
    clickAndAwaitPage(page.locator("button[value=propose]"));
    String corner = "[0-9.]+ [NS] [0-9.]+ [EW]";
    assertThat(line.receivedRequests)
        .anyMatch(each ->
            each.matches(
                ".*east = East = 46 N 8 E; 46 N 9 E; 47 N 9 E, lake-thun = Lake Thun = (%s; ){2}%s].*"
                    .formatted(corner, corner)));
  }

  /**
   * Shows the page as the node renders it, after a script has changed the document {@code fresh}.
   */
  private static void update(Page page, String change) {
    page.evaluate(
        """
        async () => {
          const base = document.querySelector('script[data-stream]').src;
          const live = await import(new URL('live-regions.js', base));
          const fresh = hotline.parse(await (await fetch(location.href)).text());
          %s;
          live.showUpdate(fresh.documentElement.outerHTML, Infinity);
        }
        """
            .formatted(change));
  }

  @Test
  void typedTextSurvivesUpdatesAndTheEndOfItsForm() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    navigateTo(page, "/incidents/I-KQWM");
    Locator fold = page.locator("#incident-summary details[data-key$='/findings']");
    fold.locator("summary").click();
    fold.locator("textarea").fill("Both crews");

    update(page, "fresh.getElementById('incident-summary').id = 'rebuilt'");
    page.locator("#rebuilt").waitFor();
    page.keyboard().type(" complied.");
    assertThat(page.locator("[action$='/findings'] textarea").inputValue())
        .isEqualTo("Both crews complied.");

    update(page, "fresh.getElementById('incident-summary').remove()");
    assertThat(page.locator(".unsent-text").innerText()).contains("Both crews complied.");
  }

  @Test
  void termsThatReplaceThoseOnThePageAreSignedOnlyAfterAConfirmation() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    navigateTo(page, "/terms");
    Locator form = page.locator("form:has([data-if-replaced])");
    assertThat(form.evaluate("form => form.matches(':valid')")).isEqualTo(true);

    update(page, "fresh.querySelector('form:has([data-if-replaced]) [name=form]').value = 'other'");
    assertThat(form.evaluate("form => form.matches(':valid')")).isEqualTo(false);
    form.locator("[type=checkbox]").check();
    clickAndAwaitPage(form.locator("button"));
    assertThat(line.receivedRequests).anyMatch(each -> each.contains("SIGN"));
  }
}
