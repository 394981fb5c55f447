package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.console.Console;
import hotline.testkit.Await;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes two real nodes through the page of first steps, as a browser without scripts would. */
@LongTest
@RealTime
class FirstStepsTest {
  @TempDir private Path folder;

  @Test
  void newLineShowsEachRemainingStepInOrder() throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(folder)) {
      Console north = new Console(line.startNode(line.northData).api());
      Console south = new Console(line.startNode(line.southData).api());
      awaitJson(line.southData, "record show", entries -> !entries.isEmpty());
      assertThat(get(north, "/", "")).contains("Step 1 of 4: Agree on the terms");
      assertThat(get(north, "/start", "")).contains("Draft the terms").doesNotContain("Set line");

      String preview = text(press(north, get(north, "/terms/draft", ""), "Show what changes"));
      assertThat(press(north, preview, "Sign and propose terms 1").location())
          .startsWith("/start?");
      String announced = awaitText(south, "Read the proposal");
      assertThat(announced).doesNotContain("Sign terms 1");
      assertThat(get(south, "/start", "0".repeat(64))).doesNotContain("Sign terms 1");
      String proposal = get(south, "/start", find("/start\\?terms=(\\w+)", announced));
      assertThat(proposal).contains("class=\"agreement\"", "Fingerprint");
      press(south, proposal, "Sign terms 1");

      press(north, awaitText(north, "Take the watch here"), "Take the watch here");
      press(north, awaitText(north, "Set line open"), "Set line open");
      String last = awaitText(north, "id=\"step-4\" aria-current");
      assertThat(get(north, "/", "")).contains("Step 4 of 4: Test the line");
      String check =
          find("/messages/(\\w+)", String.valueOf(press(north, last, "Test the line").location()));
      awaitJson(line.southData, "message list", all -> all.toString().contains(check));
      assertThat(get(north, "/start", "")).doesNotContain("all four steps");
      submit(line.southData, "message answer", check, "roger");
      awaitText(north, "all four steps");
      assertThat(get(north, "/", "")).doesNotContain("This line is new");
      assertThat(get(south, "/", "")).contains("Step 2 of 4: Take the watch");

      runSuccessfully("status suspend Exercise. --data", line.northData);
      assertThat(awaitText(north, "id=\"step-3\" aria-current")).doesNotContain("Set line open");
      assertThat(get(north, "/", "")).doesNotContain("This line is new");
    }
  }

  private static String get(Console console, String path, String terms) {
    Map<String, List<String>> query = Map.of("terms", List.of(terms));
    return text(console.renderPage(new Pages.Request("GET", path, query, Map.of(), "0", Map.of())));
  }

  /** Returns the page's main part, without the to-do list, which has some of the same buttons. */
  private static String text(Pages.Response response) {
    String page = new String(response.body(), StandardCharsets.UTF_8);
    return page.substring(page.indexOf("<div class=\"content\""));
  }

  private static String awaitText(Console console, String text) {
    Await.atMost(Duration.ofSeconds(60))
        .until(() -> get(console, "/start", "").contains(text), () -> get(console, "/start", ""));
    return get(console, "/start", "");
  }

  /** Submits the hidden fields of the form with the given button, and an officer's name. */
  private static Pages.Response press(Console console, String page, String label) {
    String button = find("(<button[^>]*>)" + label + "</button>", page);
    int end = page.indexOf(button + label);
    String form = page.substring(page.lastIndexOf("<form", end), page.indexOf("</form>", end));
    Map<String, List<String>> fields = new HashMap<>(Map.of("officer", List.of("Anna")));
    Pattern.compile("(?:type=\"hidden\"|<button class=\"[^\"]*\") name=\"(\\w+)\" value=\"([^\"]*)")
        .matcher(form + button)
        .results()
        .forEach(field -> fields.put(field.group(1), List.of(field.group(2))));
    String action = find("action=\"([^\"]*)", form);
    Pages.Response response =
        console.renderPage(new Pages.Request("POST", action, Map.of(), fields, "0", Map.of()));
    assertThat(response.status()).as(label).isIn(200, 303);
    return response;
  }

  private static String find(String regex, String text) {
    Matcher match = Pattern.compile(regex).matcher(text);
    assertThat(match.find()).as("%s in %s", regex, text).isTrue();
    return match.group(1);
  }
}
