package hotline.cli;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import hotline.node.config.NodeConfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A running line and a real browser, for tests of single sign-on at South's node. */
final class SingleSignOnLine implements AutoCloseable {
  static final String EMERGENCY_PASSWORD = "correct horse battery";

  private static final int TIMEOUT_MS = 90_000;

  final TwoPartyLine line;

  /** The public URL of South's node. */
  final String origin;

  private final Playwright playwright;
  private final Browser browser;

  SingleSignOnLine(Path folder) throws IOException {
    line = TwoPartyLine.createWithTls(folder, "127.0.0.1");
    Path south = line.southData;
    origin = "http://127.0.0.1:" + NodeConfigFile.readFrom(south).toNodeConfig(south).port();
    Path settings = south.resolve(NodeConfigFile.FILE_NAME);
    Files.writeString(settings, "public-url = '" + origin + "'\n" + Files.readString(settings));
    line.startBothNodes().agreeOnFirstTerms();
    Path password = Files.writeString(folder.resolve("password"), EMERGENCY_PASSWORD);
    Cli.runSuccessfully(
        "officer add emergency --role supervisor --data", south, "--password-file", password);
    playwright = OfficerBrowser.createPlaywright();
    browser = OfficerBrowser.launchChromium(playwright);
  }

  /** Returns the manual's code block in the given language, without its indentation. */
  static String recipe(String language) {
    Matcher block =
        Pattern.compile("(?s)```" + language + "\n(.*?)\n *```")
            .matcher(DocsTest.readPage("docs/operations/sso.md"));
    if (!block.find()) {
      throw new AssertionError("the manual has no block of " + language);
    }
    return block.group(1).stripIndent() + "\n";
  }

  /** Adds the manual's settings, with the given issuer, and reloads the node. */
  void enableSingleSignOn(String issuer) throws IOException {
    Files.writeString(
        line.southData.resolve(NodeConfigFile.FILE_NAME),
        recipe("toml").replace("https://id.example/realms/operations", issuer),
        StandardOpenOption.APPEND);
    line.reloadNode(line.southData);
  }

  /** Opens the node's address in a browser that has no cookies. */
  Page openDesk(boolean scripts) {
    Page page =
        browser
            .newContext(
                new Browser.NewContextOptions()
                    .setJavaScriptEnabled(scripts)
                    .setViewportSize(1_440, 900))
            .newPage();
    page.setDefaultTimeout(TIMEOUT_MS);
    page.navigate(origin);
    return page;
  }

  static void awaitText(Page page, String selector, String text) {
    page.locator(selector, new Page.LocatorOptions().setHasText(text)).first().waitFor();
  }

  /**
   * Has the desk acknowledge a STOP from North, and then send one of its own. Returns who
   * acknowledged it, as North sees it.
   */
  String exchangeStops(Page desk) {
    TwoPartyLine.submit(line.northData, "stop", Cli.singleArgument("Stop at once."));
    awaitText(desk, "body", "Stop at once.");
    desk.keyboard().press("F2");
    JsonNode acknowledged =
        TwoPartyLine.awaitJson(
            line.northData, "message list", all -> all.at("/0/delivery/acceptedBy").isString());
    desk.locator("html:not([data-loading])").waitFor();
    desk.keyboard().press("F8");
    awaitText(desk, "#todo", "Your STOP");
    TwoPartyLine.awaitJson(
        line.northData,
        "message list",
        all -> TwoPartyLine.hasElementWithField(all, "from", "south"));
    return acknowledged.at("/0/delivery/acceptedBy").asString();
  }

  /** Fills in the form for local accounts, which must be open. */
  static void signInLocally(Page page) {
    page.fill("input[name=name]", "emergency");
    page.fill("input[name=password]", EMERGENCY_PASSWORD);
    page.press("input[name=password]", "Enter");
    awaitText(page, "#who", "emergency");
  }

  /** Saves a screenshot if {@code -Dhotline.pictures=FOLDER} is set. */
  static void screenshot(Page page, String name) {
    String folder = System.getProperty("hotline.pictures");
    if (folder != null) {
      page.screenshot(new Page.ScreenshotOptions().setPath(Path.of(folder, name + ".png")));
    }
  }

  @Override
  public void close() throws IOException {
    browser.close();
    playwright.close();
    line.close();
  }
}
