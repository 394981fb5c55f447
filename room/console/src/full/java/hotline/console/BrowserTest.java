package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.ColorScheme;
import hotline.node.web.LineServer;
import hotline.testkit.InBrowser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The base class of browser tests. It serves a fake line with sample data, and drives the system's
 * Chromium; no browser is downloaded.
 */
@InBrowser
public abstract class BrowserTest {
  private static Playwright playwright;
  private static Browser browser;

  @TempDir Path folder;
  public FakeLine line;
  public LineServer server;
  public final List<String> browserErrors = new ArrayList<>();

  @BeforeAll
  static void launchBrowser() {
    playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    browser =
        playwright
            .chromium()
            .launch(
                new BrowserType.LaunchOptions()
                    .setExecutablePath(findChromiumExecutable())
                    .setArgs(List.of("--no-sandbox", "--disable-gpu", "--disable-quic")));
  }

  @AfterAll
  static void closeBrowser() {
    browser.close();
    playwright.close();
  }

  private static Path findChromiumExecutable() {
    return Stream.of(System.getenv("CHROMIUM"), "/usr/bin/chromium", "/usr/bin/google-chrome")
        .filter(Objects::nonNull)
        .map(Path::of)
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> new AssertionError("no Chromium: install it or set CHROMIUM"));
  }

  @BeforeEach
  void startServer() throws Exception {
    line = new FakeLine();
    addSampleItems();
    server = SamplePageServer.startServer(line, folder, 0);
  }

  /** Adds the items that are open when each test begins. */
  void addSampleItems() {
    line.addMessage(SampleMessages.incomingStop());
    line.addOffer(Samples.offer());
  }

  @AfterEach
  void assertNoBrowserErrors() {
    List<String> duringTheTest = List.copyOf(browserErrors);
    // An open page keeps drawing and sounding alarms, which slows down every later test.
    browser.contexts().forEach(BrowserContext::close);
    server.close();
    assertThat(duringTheTest).isEmpty();
  }

  /** Opens the console in a new browser context, using the one-time link. */
  public Page openConsole(boolean scriptsEnabled, ColorScheme colours) {
    Page page = newPage(scriptsEnabled, colours);
    page.navigate(server.issuePageLink());
    cancelAutoReload(page);
    return page;
  }

  /** Returns a blank page in a new browser context. */
  public Page newPage(boolean scriptsEnabled, ColorScheme colours) {
    BrowserContext context =
        browser.newContext(
            new Browser.NewContextOptions()
                .setJavaScriptEnabled(scriptsEnabled)
                .setColorScheme(colours)
                .setViewportSize(1440, 900));
    Page page = context.newPage();
    page.onConsoleMessage(message -> {
      // The browser logs an error for every refusal, which is expected.
      boolean refused = message.text().matches("(?s).*status of (401|403|404|422) .*");
      if (message.type().equals("error") && !refused) {
        browserErrors.add(message.text());
      }
    });
    page.onPageError(browserErrors::add);
    return page;
  }

  /** Returns by how many pixels the document or the page in it is wider than its viewport. */
  public static Object horizontalOverflow(Page page) {
    return page.evaluate(
        "Math.max(...[...document.querySelectorAll('html, .content')]"
            + ".map(each => each.scrollWidth - each.clientWidth))");
  }

  /** Clicks a link or a button, and waits for the page that it leads to. */
  public static void clickAndAwaitPage(Locator target) {
    target.click();
    target.page().locator("html:not([data-loading])").waitFor();
    // If the click has loaded a new document, only a part of it may have been parsed so far.
    target.page().waitForLoadState();
    cancelAutoReload(target.page());
  }

  public void navigateTo(Page page, String path) {
    page.navigate("http://127.0.0.1:" + server.port() + path);
    cancelAutoReload(page);
  }

  /**
   * Prevents a page without scripts from reloading itself after five seconds. On a slow machine,
   * the reload would discard what the test has opened or typed.
   */
  private static void cancelAutoReload(Page page) {
    page.evaluate("() => { if (document.querySelector('meta[http-equiv=refresh]')) stop(); }");
  }

  /**
   * Asserts that axe-core finds no serious accessibility violation. It runs in the page itself,
   * because {@code AxeBuilder} opens a new window for each check.
   */
  public static void assertAccessible(Page page, String description) {
    try (InputStream axe = AxeBuilder.class.getResourceAsStream("/axe.min.js")) {
      page.evaluate(new String(Objects.requireNonNull(axe).readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Object serious =
        page.evaluate(
            """
            async () => (await axe.run({resultTypes: ['violations']})).violations
              .filter(rule => ['serious', 'critical'].includes(rule.impact))
              .map(rule => rule.id + ' ' + rule.nodes.map(node => node.html))
            """);
    assertThat(serious).as(description).isEqualTo(List.of());
  }
}
