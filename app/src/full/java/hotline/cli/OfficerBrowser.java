package hotline.cli;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Drives a browser that is connected to one party's node, as its officer would. */
final class OfficerBrowser implements AutoCloseable {
  private static final int TIMEOUT_MS = 40_000;

  private final Path dataDirectory;
  private final String baseUrl;
  private final BrowserContext context;
  private final Page page;
  private final List<String> errors = new ArrayList<>();

  private int actionCount;

  private OfficerBrowser(Browser browser, Path dataDirectory, boolean scriptsEnabled)
      throws Exception {
    this(browser, dataDirectory, scriptsEnabled, TwoPartyLine.apiAddress(dataDirectory));
    page.navigate(TwoPartyLine.runForJson(dataDirectory, "page").asString());
  }

  private OfficerBrowser(
      Browser browser, Path dataDirectory, boolean scriptsEnabled, String baseUrl) {
    this.dataDirectory = dataDirectory;
    this.baseUrl = baseUrl;
    this.context =
        browser.newContext(
            new Browser.NewContextOptions()
                .setJavaScriptEnabled(scriptsEnabled)
                .setIgnoreHTTPSErrors(true)
                .setViewportSize(1_440, 900));
    // A headless browser refuses the screen wake lock.
    context.addInitScript(
        "if (window.WakeLock) WakeLock.prototype.request = async () => ({ released: false })");
    this.page = context.newPage();
    page.setDefaultTimeout(TIMEOUT_MS);
    page.onConsoleMessage(message -> {
      if (message.type().equals("error")) {
        errors.add(message.text());
      }
    });
    page.onPageError(errors::add);
  }

  /** Launches the system's Chromium, without downloading anything. */
  static Browser launchChromium(Playwright playwright, String... moreFlags) {
    Path chromium =
        Stream.of(System.getenv("CHROMIUM"), "/usr/bin/chromium", "/usr/bin/google-chrome")
            .filter(Objects::nonNull)
            .map(Path::of)
            .filter(Files::isExecutable)
            .findFirst()
            .orElseThrow(() -> new AssertionError("no Chromium: install it or set CHROMIUM"));
    return playwright
        .chromium()
        .launch(
            new BrowserType.LaunchOptions()
                .setExecutablePath(chromium)
                .setArgs(
                    Stream.concat(
                            Stream.of("--no-sandbox", "--disable-gpu", "--disable-quic"),
                            Stream.of(moreFlags))
                        .toList()));
  }

  static Playwright createPlaywright() {
    return Playwright.create(
        new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
  }

  /** Opens a node's page with a one-time link. */
  static OfficerBrowser open(Browser browser, Path dataDirectory) throws Exception {
    return new OfficerBrowser(browser, dataDirectory, true);
  }

  /** Opens the sign-in page at a node's public URL, without verifying its certificate. */
  static OfficerBrowser openSignInPage(Browser browser, Path dataDirectory, String publicUrl) {
    return new OfficerBrowser(browser, dataDirectory, true, publicUrl).navigateTo("/sign-in");
  }

  /** Works like {@link #open}, but with JavaScript disabled. */
  static OfficerBrowser openWithoutScripts(Browser browser, Path dataDirectory) throws Exception {
    return new OfficerBrowser(browser, dataDirectory, false);
  }

  Path dataDirectory() {
    return dataDirectory;
  }

  Page page() {
    return page;
  }

  /** Saves a screenshot if {@code -Dhotline.pictures=FOLDER} is set. */
  void screenshot(String name) {
    String folder = System.getProperty("hotline.pictures");
    if (folder != null) {
      page.screenshot(new Page.ScreenshotOptions().setPath(Path.of(folder, name + ".png")));
    }
  }

  OfficerBrowser navigateTo(String path) {
    page.navigate(baseUrl + path);
    return this;
  }

  /** Waits until an element that matches a selector contains the text. */
  OfficerBrowser awaitText(String selector, String text) {
    page.locator(selector, new Page.LocatorOptions().setHasText(text)).first().waitFor();
    return this;
  }

  OfficerBrowser fillField(String name, String text) {
    actionCount++;
    page.locator("main [name=" + name + "]:visible").first().fill(text);
    return this;
  }

  /** Opens a folded form or section of the page. */
  OfficerBrowser unfold(String summary) {
    return click(page.locator("main summary:has-text('" + summary + "'):visible"));
  }

  OfficerBrowser pressButton(String button) {
    return click(page.locator("main button:has-text('" + button + "')"));
  }

  /** Clicks a button or link in the to-do item that contains the given text. */
  OfficerBrowser pressButton(String item, String button) {
    // Bypass the guard against accidental double presses.
    page.evaluate("sessionStorage.removeItem('hotline.pressed')");
    Locator card = todoItem(item).filter(new Locator.FilterOptions().setHasText(button)).first();
    // An update can fold the card at any moment, so it is opened whenever that blocks the click.
    Locator unfolder = card.locator(".unfold");
    page.addLocatorHandler(
        unfolder,
        each -> {
          actionCount++;
          each.dispatchEvent("click");
        },
        new Page.AddLocatorHandlerOptions().setNoWaitAfter(true));
    try {
      actionCount++;
      todoItem(item)
          .locator("button, a, summary")
          .filter(new Locator.FilterOptions().setHasText(button))
          .first()
          .click();
    } finally {
      page.removeLocatorHandler(unfolder);
    }
    return awaitPage();
  }

  OfficerBrowser click(Locator target) {
    actionCount++;
    target.first().click();
    return awaitPage();
  }

  private OfficerBrowser awaitPage() {
    page.locator("html:not([data-loading])").waitFor();
    // If the click has loaded a new document, only a part of it may have been parsed so far.
    page.waitForLoadState();
    return this;
  }

  /** Returns the number of key presses, clicks and filled fields that a task takes. */
  int countActions(Runnable task) {
    int before = actionCount;
    task.run();
    return actionCount - before;
  }

  Locator todoItem(String text) {
    return page.locator(
        ":is(#alarm-banner, #todo) .item:visible", new Page.LocatorOptions().setHasText(text));
  }

  /** Waits until the to-do list has exactly these titles, in this order. */
  OfficerBrowser awaitTitles(String... titles) {
    PlaywrightAssertions.assertThat(
            page.locator(":is(#alarm-banner, #todo) :is(h3, .calm strong):visible"))
        .hasText(titles, new LocatorAssertions.HasTextOptions().setTimeout(TIMEOUT_MS));
    return this;
  }

  OfficerBrowser awaitSound(boolean alarm) {
    page.locator(alarm ? ".frame[data-sound=sounding]" : ".frame[data-sound=on]").waitFor();
    return this;
  }

  OfficerBrowser pressKey(String key) {
    actionCount++;
    page.keyboard().press(key);
    return this;
  }

  String textOf(String selector) {
    return page.locator(selector).first().innerText();
  }

  Locator locateAll(String selector) {
    return page.locator(selector);
  }

  /** Returns and clears the errors that the browser has reported so far. */
  List<String> takeErrors() {
    List<String> all = List.copyOf(errors);
    errors.clear();
    return all;
  }

  @Override
  public void close() {
    context.close();
  }
}
