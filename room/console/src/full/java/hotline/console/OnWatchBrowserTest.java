package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what keeps an officer on watch within reach of the alarms and of the main buttons. */
class OnWatchBrowserTest extends BrowserTest {
  @Test
  void pageOnWatchAsksBeforeItIsClosed() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    List<String> dialogs = new ArrayList<>();
    page.onDialog(dialog -> {
      dialogs.add(dialog.type());
      dialog.dismiss();
    });
    clickAndAwaitPage(page.locator("#handover"));
    assertThat(page.locator("form[id^=hand-over]").first().innerText()).contains("Line open");
    assertThat(dialogs).isEmpty();

    page.close(new Page.CloseOptions().setRunBeforeUnload(true));
    page.waitForCondition(() -> !dialogs.isEmpty());
    assertThat(dialogs).containsExactly("beforeunload");
  }

  @Test
  void onlyAHiddenPageNotifiesAndItRevealsNothing() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    Object events =
        page.evaluate(
            """
            () => {
              const events = [];
              window.Notification = class {
                static permission = 'granted';
                constructor(title, { body }) { events.push(title + ': ' + body); }
                close() { events.push('closed'); }
              };
              for (const value of ['visible', 'hidden', 'hidden', 'visible']) {
                events.push(value);
                Object.defineProperty(document, 'visibilityState', { value, configurable: true });
                document.dispatchEvent(new Event('visibilitychange'));
              }
              return events;
            }
            """);
    assertThat(events)
        .isEqualTo(
            List.of(
                "visible",
                "hidden",
                "Hotline alarm: Open the page now.",
                "hidden",
                "visible",
                "closed"));
  }

  @Test
  void sendAndDeclareAreInViewOnALaptop() {
    Page page = openConsole(true, ColorScheme.LIGHT);
    page.setViewportSize(1366, 650);
    for (String path : List.of("/notices/new", "/keep-out", "/messages/new")) {
      navigateTo(page, path);
      var box = page.locator("main form .btn.go").boundingBox();
      assertThat(box.y + box.height).as(path).isLessThanOrEqualTo(650);
    }
  }
}
