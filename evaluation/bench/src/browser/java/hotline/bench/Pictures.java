package hotline.bench;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Takes screenshots of two running nodes, for reviews and for the manual. It captures every page in
 * both themes, on a phone and in Arabic. It also captures an unacknowledged STOP, and the watch
 * page at 200 % zoom and in each other language.
 */
public final class Pictures {
  private static final int DESKTOP_WIDTH_PX = 1_440;
  private static final int DESKTOP_HEIGHT_PX = 900;
  private static final int PHONE_WIDTH_PX = 390;
  private static final int PHONE_HEIGHT_PX = 844;
  private static final int BROWSER_TIMEOUT_MS = 30_000;

  /** How long to wait for the map's data and fonts to load. */
  private static final int PAGE_LOAD_WAIT_MS = 2_500;

  private static final Map<String, String> PAGE_PATHS_BY_NAME = pagePathsByName();

  private final Browser browser;
  private final Path outputFolder;

  private Pictures(Browser browser, Path outputFolder) {
    this.browser = browser;
    this.outputFolder = outputFolder;
  }

  private static Map<String, String> pagePathsByName() {
    Map<String, String> pages = new LinkedHashMap<>();
    pages.put("watch", "/");
    pages.put("flights", "/flights");
    pages.put("messages", "/messages");
    pages.put("traffic", "/traffic");
    pages.put("notice", "/notices/new");
    pages.put("message", "/messages/new");
    pages.put("status", "/status");
    pages.put("terms", "/terms");
    pages.put("incidents", "/incidents");
    pages.put("breaches", "/breaches");
    pages.put("group", "/group");
    pages.put("third", "/third");
    pages.put("record", "/record");
    pages.put("connectors", "/connectors");
    pages.put("keys", "/keys");
    pages.put("posts", "/watch");
    pages.put("stick", "/stick");
    pages.put("paper", "/paper");
    pages.put("replay", "/replay");
    pages.put("map", "/?view=map");
    pages.put("plan", "/plan");
    pages.put("import", "/notices/import");
    pages.put("todo", "/todo");
    pages.put("draft", "/terms/draft");
    pages.put("phrases", "/phrases");
    pages.put("settings", "/settings");
    pages.put("menu", "/menu");
    return pages;
  }

  /**
   * Usage: {@code Pictures FOLDER NORTH SOUTH}. The arguments are the output folder and the
   * one-time links printed by two nodes of one line ({@code hotline up}, {@code hotline page}).
   */
  public static void main(String[] args) {
    try (Playwright playwright = Screens.createPlaywright();
        Browser browser = Screens.launchChromium(playwright)) {
      Pictures pictures = new Pictures(browser, Path.of(args[0]));
      BrowserContext north = pictures.signIn(args[1]);
      BrowserContext south = pictures.signIn(args[2]);
      String baseUrl = baseUrlOf(args[1]);
      pictures.captureThemesAndPhone(north, baseUrl);
      pictures.captureZoomedView(north, baseUrl);
      pictures.captureStop(north, baseUrl, south, baseUrlOf(args[2]));
      pictures.captureLanguages(south, baseUrlOf(args[2]));
    }
  }

  private static String baseUrlOf(String link) {
    return link.substring(0, link.indexOf('/', link.indexOf("//") + 2));
  }

  /** Returns a browser context that has signed in with a one-time link. */
  private BrowserContext signIn(String link) {
    BrowserContext context =
        browser.newContext(
            new Browser.NewContextOptions().setViewportSize(DESKTOP_WIDTH_PX, DESKTOP_HEIGHT_PX));
    context.setDefaultTimeout(BROWSER_TIMEOUT_MS);
    try (Page page = context.newPage()) {
      page.navigate(link);
    }
    return context;
  }

  private void captureThemesAndPhone(BrowserContext context, String baseUrl) {
    try (Page page = context.newPage()) {
      page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
      captureEveryPage(page, baseUrl, "light");
      page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
      captureEveryPage(page, baseUrl, "dark");
      page.setViewportSize(PHONE_WIDTH_PX, PHONE_HEIGHT_PX);
      captureEveryPage(page, baseUrl, "phone");
    }
  }

  private void captureEveryPage(Page page, String baseUrl, String suffix) {
    PAGE_PATHS_BY_NAME.forEach((name, path) -> {
      page.navigate(baseUrl + path);
      page.keyboard().press("x"); // A key press turns the sound on, which removes its warning.
      saveScreenshot(page, name + "-" + suffix);
    });
  }

  /** Captures the watch page with the browser's zoom at 200 %. */
  private void captureZoomedView(BrowserContext signedIn, String baseUrl) {
    Browser.NewContextOptions options =
        new Browser.NewContextOptions()
            .setStorageState(signedIn.storageState())
            .setViewportSize(DESKTOP_WIDTH_PX / 2, DESKTOP_HEIGHT_PX / 2)
            .setDeviceScaleFactor(2);
    try (BrowserContext context = browser.newContext(options)) {
      Page page = context.newPage();
      page.navigate(baseUrl + "/");
      saveScreenshot(page, "watch-zoom");
    }
  }

  /**
   * Sends a STOP from one party, and captures the sender's and the receiver's pages before the STOP
   * is acknowledged.
   */
  private void captureStop(
      BrowserContext from, String baseUrl, BrowserContext to, String otherBaseUrl) {
    try (Page senderPage = from.newPage();
        Page receiverPage = to.newPage()) {
      receiverPage.navigate(otherBaseUrl + "/");
      senderPage.navigate(baseUrl + "/");
      senderPage.keyboard().press("F8");
      saveScreenshot(senderPage, "stop-sent-light");
      saveScreenshot(receiverPage, "stop-light");
      receiverPage.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
      saveScreenshot(receiverPage, "stop-dark");
    }
  }

  private void captureLanguages(BrowserContext context, String baseUrl) {
    try (Page page = context.newPage()) {
      for (String language : List.of("ru", "ar", "tr")) {
        page.navigate(baseUrl + "/settings");
        page.locator("main button[value=" + language + "]").click();
        page.waitForSelector("html[lang=" + language + "]");
        if (language.equals("ar")) {
          captureEveryPage(page, baseUrl, language);
        } else {
          page.navigate(baseUrl + "/");
          saveScreenshot(page, "watch-" + language);
        }
      }
    }
  }

  private void saveScreenshot(Page page, String name) {
    page.waitForTimeout(PAGE_LOAD_WAIT_MS);
    page.screenshot(new Page.ScreenshotOptions().setPath(outputFolder.resolve(name + ".png")));
    System.out.println(name);
  }
}
