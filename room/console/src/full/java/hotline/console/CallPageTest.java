package hotline.console;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.Fallback;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The base class of the browser tests of calls. Its pages have a synthetic microphone. */
abstract class CallPageTest extends BrowserTest {
  /**
   * Replaces the microphone with a tone. {@code microphones} lists every track that was opened, and
   * {@code microphoneError} makes opening one fail.
   */
  private static final String MICROPHONE_SCRIPT =
      """
      window.microphones = [];
      navigator.mediaDevices.getUserMedia = async ({ audio }) => {
        if (window.microphoneError) throw new DOMException("", microphoneError);
        const context = new AudioContext();
        const [tone, output] = [context.createOscillator(), context.createMediaStreamDestination()];
        tone.connect(output);
        tone.start();
        microphones.push(Object.assign(output.stream.getAudioTracks()[0], { requested: audio }));
        return output.stream;
      };
      navigator.mediaDevices.enumerateDevices = async () => [{ kind: "audioinput", deviceId: "headset", label: "Headset" }];
      """;

  static final String OPEN_MICROPHONES =
      "microphones.filter((track) => track.readyState === 'live').length";
  static final String TELEPHONE = "a[href='tel:+41225550142']:visible";

  Page openPage() {
    Page page = newPage(true, ColorScheme.LIGHT);
    page.addInitScript(MICROPHONE_SCRIPT);
    page.navigate(server.issuePageLink());
    navigateTo(page, "/calls");
    return page;
  }

  void setCall(boolean own, CallState state, @Nullable Fallback fallback) {
    line.calls.set(own, state, fallback);
    line.notifyChange();
  }

  static void awaitConnection(Page page, String state) {
    page.locator("[data-key=controls][data-connection=" + state + "]").waitFor();
  }

  static void awaitText(Page page, String selector, String text) {
    page.locator(selector + ":visible", new Page.LocatorOptions().setHasText(text)).waitFor();
  }

  static void awaitLevel(Page page, String meter, String comparison) {
    page.waitForFunction(
        "() => document.querySelector('[data-call-part=%s]').value %s"
            .formatted(meter, comparison));
  }

  /** Sends 30 of the page's own packets back to it, and waits until its meter has shown them. */
  void assertToneIsHeardBack(Page page) {
    List<byte[]> spoken = line.calls.spokenPackets;
    awaitLevel(page, "input", "> 50");
    int first = spoken.size();
    page.waitForCondition(() -> spoken.size() >= first + 30);
    page.evaluate(
        """
        () => {
          const meter = document.querySelector("[data-call-part=output]");
          new MutationObserver(() => { window.heard ||= meter.value > 50; }).observe(meter, { attributes: true });
        }
        """);
    spoken.stream().skip(first).limit(30).forEach(line.calls::play);
    page.waitForFunction("() => window.heard");
  }

  static void awaitOpenMicrophones(Page page, int count) {
    page.waitForFunction("() => " + OPEN_MICROPHONES + " === " + count);
  }

  /** Presses a key, bypassing the guard against accidental double presses. */
  static void press(Page page, String key) {
    page.evaluate("sessionStorage.removeItem('hotline.pressed')");
    page.keyboard().press(key);
  }

  long countRequests(String prefix) {
    return line.receivedRequests.stream().filter(each -> each.startsWith(prefix)).count();
  }
}
