package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Simulates a signed-in browser without scripts, by calling the console of a fake line directly.
 */
public final class ConsoleClient {
  private final Console console;

  public ConsoleClient(FakeLine line) {
    console = new Console(line);
  }

  /** Requests a path, which may include a query string. */
  public Pages.Response getPage(String address) {
    int query = address.indexOf('?');
    String path = query < 0 ? address : address.substring(0, query);
    var fields = parseFields(query < 0 ? "" : address.substring(query + 1));
    return console.renderPage(new Pages.Request("GET", path, fields, Map.of(), "token", Map.of()));
  }

  /** Returns the alarm fragment that is pushed to open pages. */
  String fetchAlarmFragment() {
    return bodyText(
        console.renderAlarms(
            new Pages.Request("GET", "/events", Map.of(), Map.of(), "token", Map.of()), false));
  }

  /** Sends a form, its fields written as {@code name=value&name=value}. */
  public Pages.Response postForm(String path, String fields) {
    return console.renderPage(
        new Pages.Request("POST", path, Map.of(), parseFields(fields), "token", Map.of()));
  }

  /** Sends a form with a file. */
  public Pages.Response uploadFile(String path, byte[] file) {
    return console.renderPage(
        new Pages.Request("POST", path, Map.of(), Map.of(), file, "token", Map.of()));
  }

  public String bodyHtml(Pages.Response response) {
    return bodyText(response);
  }

  public String fetchHtml(String address) {
    return bodyText(getPage(address));
  }

  public String bodyText(Pages.Response response) {
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  /**
   * Asserts that a page is complete and deterministic, has no inline styles, event handlers or
   * external links, and has a CSRF token in every POST form.
   */
  public void assertSelfContained(String address) {
    Pages.Response response = getPage(address);
    String page = bodyText(response);
    assertThat(response.status()).isEqualTo(200);
    assertThat(page)
        .startsWith("<!doctype html>\n<html lang=\"en\" dir=\"ltr\">")
        .contains("id=\"main\"")
        .doesNotContain(" style=", " onclick", "javascript:", "http://", "https://", "null");
    assertThat(countOccurrences(page, "<form")).isEqualTo(countOccurrences(page, "</form>"));
    assertThat(countOccurrences(page, "method=\"post\""))
        .isEqualTo(countOccurrences(page, "name=\"csrf\" value=\"token\""));
    List<String> ids = elementIds(page);
    assertThat(ids).doesNotHaveDuplicates();
    assertThat(fetchHtml(address)).isEqualTo(page);
  }

  private static List<String> elementIds(String page) {
    List<String> ids = new ArrayList<>();
    var found = java.util.regex.Pattern.compile(" id=\"([^\"]*)\"").matcher(page);
    while (found.find()) {
      ids.add(found.group(1));
    }
    return ids;
  }

  public static long countOccurrences(String text, String piece) {
    return text.split(java.util.regex.Pattern.quote(piece), -1).length - 1L;
  }

  private static Map<String, List<String>> parseFields(String typed) {
    Map<String, List<String>> fields = new LinkedHashMap<>();
    for (String one : typed.split("&", -1)) {
      String[] pair = one.split("=", 2);
      if (pair.length == 2) {
        fields.computeIfAbsent(pair[0], _ -> new ArrayList<>()).add(pair[1]);
      }
    }
    return fields;
  }
}
