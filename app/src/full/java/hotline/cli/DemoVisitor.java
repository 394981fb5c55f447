package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Frame;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import hotline.demo.stage.ChildProgram;
import hotline.testkit.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the demo in a child process, and uses its guide page in a browser as a visitor would. */
final class DemoVisitor implements AutoCloseable {
  private static final String LINK_PREFIX = "Open both duty rooms:  ";
  private static final int TIMEOUT_MS = 60_000;

  /** The busy sky takes minutes on a loaded machine. */
  private static final int STEP_TIMEOUT_MS = 600_000;

  /** Tests whether the middle of an element's visible part shows that element. */
  private static final String IS_UNCOVERED_SCRIPT =
      """
      (element) => {
        const box = element.getBoundingClientRect();
        const y = (Math.max(box.top, 0) + Math.min(box.bottom, innerHeight)) / 2;
        return element.contains(document.elementFromPoint(box.left + box.width / 2, y));
      }
      """;

  /** Lists the parts of a room that do not fit a laptop's screen. */
  private static final String FIND_MISFITS_SCRIPT =
      """
      () => {
        const box = (selector) => document.querySelector(selector)?.getBoundingClientRect();
        const list = box(".todo");
        const isCutOff = (phrase) => {
          const { top, bottom } = phrase.getBoundingClientRect();
          return phrase.checkVisibility() && (top < list.top - 1 || bottom > list.bottom + 1);
        };
        return [
          box(".masthead").height > 70 && "the header",
          box("#map-pane")?.height < 350 && "the map",
          [...document.querySelectorAll(".todo .phrase")].some(isCutOff) && "a phrase",
        ].filter(Boolean).join(", ");
      }
      """;

  private final Process demo;
  private final BufferedReader output;
  private final Playwright playwright = OfficerBrowser.createPlaywright();
  private final Page page;
  private final List<String> scriptErrors = new ArrayList<>();
  private int claimCount;

  private DemoVisitor(Process demo) {
    this.demo = demo;
    this.output = demo.inputReader(StandardCharsets.UTF_8);
    Browser browser =
        OfficerBrowser.launchChromium(
            playwright, "--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream");
    BrowserContext context =
        browser.newContext(
            new Browser.NewContextOptions()
                .setViewportSize(1_366, 768)
                .setColorScheme(ColorScheme.DARK));
    // A headless browser refuses the screen wake lock.
    context.addInitScript(
        "if (window.WakeLock) WakeLock.prototype.request = async () => ({ released: false })");
    context.setDefaultTimeout(TIMEOUT_MS);
    this.page = context.newPage();
    page.onPageError(scriptErrors::add);
  }

  /** Starts {@code hotline demo} with the given options. */
  static DemoVisitor start(String... options) throws IOException {
    List<String> command = ChildProgram.launchCommand(Main.class);
    command.add("demo");
    command.addAll(List.of(options));
    return new DemoVisitor(new ProcessBuilder(command).redirectErrorStream(true).start());
  }

  /** Opens the printed link, and waits until both rooms are visible. */
  Page openGuide() throws IOException {
    page.navigate(readOutputUntil(LINK_PREFIX).getLast().substring(LINK_PREFIX.length()));
    page.locator(".room[data-ready]").nth(1).waitFor();
    return page;
  }

  /** Returns the terminal's next lines, up to the first that contains {@code text}. */
  List<String> readOutputUntil(String text) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      lines.add(line);
      if (line.contains(text)) {
        return lines;
      }
    }
    throw new AssertionError(String.join("\n", lines));
  }

  /** Stops the demo, and returns the rest of its output. */
  String stopAndReadOutput() {
    // Unlike Process.destroy, this leaves the output open.
    demo.toHandle().destroy();
    return output.lines().collect(Collectors.joining("\n"));
  }

  Frame room(String party) {
    return page.waitForSelector(".room[data-party=%s] iframe".formatted(party)).contentFrame();
  }

  void awaitLargeRoom(String party) {
    page.locator(".room[data-large][data-party=%s]".formatted(party)).waitFor();
  }

  /** Pauses the story before it goes on, so that it waits at every caption. */
  void pause() {
    page.evaluate("fetch('pause', { method: 'POST' }).then((answer) => answer.status)");
  }

  /** Presses a button, and waits for the next caption. Returns false if the story has ended. */
  boolean advance(String button) {
    String step = page.getAttribute("body", "data-step");
    page.click(button);
    page.locator(
            "body:not([data-step='%s']):is([data-stage=READING], [data-stage=ENDED])"
                .formatted(step))
        .waitFor(new Locator.WaitForOptions().setTimeout(STEP_TIMEOUT_MS));
    return "READING".equals(page.getAttribute("body", "data-stage"));
  }

  /**
   * Asserts that the caption points at an element, that this element is in view in the large room,
   * and that it says what the caption claims. Returns the caption's title or, if the step shows a
   * press, words such as "north presses WILCO".
   */
  String assertClaim() {
    JsonNode caption = readCaption();
    try {
      return assertClaim(caption);
    } catch (AssertionError e) {
      // The state may have passed during the check. The demo must then have withdrawn its claim.
      JsonNode latest = readCaption();
      if (!latest.path("title").asString().equals("Earlier: " + caption.path("title").asString())) {
        throw e;
      }
      return assertClaim(latest);
    }
  }

  private String assertClaim(JsonNode caption) {
    String title = caption.path("title").asString();
    JsonNode pointer = caption.path("pointer");
    assertThat(pointer.isObject()).as("the pointer of %s", caption).isTrue();
    String party = pointer.path("party").asString();
    String words = pointer.path("words").asString();
    boolean isPress = pointer.path("press").asBoolean();
    String claim = isPress ? "%s presses %s".formatted(party, words) : title;
    page.locator("#title", new Page.LocatorOptions().setHasText(title)).waitFor();
    assertThat(page.textContent(isPress ? "#press" : ".caption")).containsIgnoringCase(words);
    try {
      awaitLargeRoom(party);
      Locator element =
          room(party)
              .locator(pointer.path("selector").asString())
              .filter(new Locator.FilterOptions().setHasText(words).setVisible(true))
              .first();
      PlaywrightAssertions.assertThat(element)
          .isInViewport(
              new LocatorAssertions.IsInViewportOptions().setRatio(0.9).setTimeout(TIMEOUT_MS));
      // Each attempt finds the element again, because a step may reload the page that contains it.
      Await.atMost(Duration.ofMillis(TIMEOUT_MS))
          .pollingEvery(Duration.ofMillis(100))
          .until(() -> (Boolean) element.evaluate(IS_UNCOVERED_SCRIPT), "an uncovered element");
      page.locator(".room[data-large] .ring").waitFor();
    } catch (AssertionError | PlaywrightException e) {
      throw new AssertionError("The room does not show the claim of " + caption, e);
    } finally {
      String name = claim.replaceAll("[^A-Za-z]+", "-").toLowerCase(Locale.ROOT);
      screenshot("demo-%02d-%s".formatted(++claimCount, name));
    }
    assertThat(scriptErrors).isEmpty();
    return claim;
  }

  private JsonNode readCaption() {
    return JsonMapper.shared()
        .readTree((String) page.evaluate("fetch('state').then((answer) => answer.text())"))
        .path("playback")
        .path("caption");
  }

  /** Waits, without pressing anything, until the caption's title contains {@code text}. */
  void awaitTitle(String text) {
    page.locator("#title", new Page.LocatorOptions().setHasText(text))
        .waitFor(new Locator.WaitForOptions().setTimeout(STEP_TIMEOUT_MS));
  }

  /** Asserts that the large room's header has one line, and that its map and phrases have room. */
  void assertRoomFits() {
    Frame room = page.waitForSelector(".room[data-large] iframe").contentFrame();
    Await.atMost(Duration.ofMillis(TIMEOUT_MS))
        .pollingEvery(Duration.ofMillis(100))
        .until(
            () -> "".equals(room.evaluate(FIND_MISFITS_SCRIPT)),
            () ->
                page.textContent("#title")
                    + " does not fit: "
                    + room.evaluate(FIND_MISFITS_SCRIPT));
  }

  /** Presses a button, and checks every caption until the story ends. Returns their claims. */
  List<String> assertClaimsAfter(String button) {
    return assertClaimsAfter(button, () -> {});
  }

  /** Like {@link #assertClaimsAfter(String)}, with a further check of every step. */
  List<String> assertClaimsAfter(String button, Runnable check) {
    pause();
    List<String> titles = new ArrayList<>();
    for (boolean playing = advance(button); playing; playing = advance("#next")) {
      titles.add(assertClaim());
      check.run();
    }
    assertClaim();
    return titles;
  }

  /** Saves a screenshot if {@code -Dhotline.pictures=FOLDER} is set. */
  void screenshot(String name) {
    String folder = System.getProperty("hotline.pictures");
    if (folder != null) {
      page.screenshot(new Page.ScreenshotOptions().setPath(Path.of(folder, name + ".png")));
    }
  }

  @Override
  public void close() {
    demo.destroy();
    playwright.close();
    Process _ = demo.onExit().join();
  }
}
