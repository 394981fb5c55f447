package hotline.console.keys;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.api.query.KeyApi;
import hotline.api.query.KeyApi.Purpose;
import hotline.console.Console;
import hotline.console.FakeLine;
import hotline.console.Samples;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the keys page shows which keys are valid, and from and until which entry. */
class KeysPageTest {
  private final FakeLine line = new FakeLine();
  private final Console console = new Console(line);

  @BeforeEach
  void clearKeys() {
    line.keys.clear();
  }

  private String fetchPage(String path) {
    Pages.Response answer =
        console.renderPage(new Pages.Request("GET", path, Map.of(), Map.of(), "token", Map.of()));
    assertThat(answer.status()).isEqualTo(200);
    return new String(answer.body(), StandardCharsets.UTF_8);
  }

  /** Returns the key's table row. */
  private String keyRowHtml(String id) {
    String page = fetchPage("/keys");
    int at = page.indexOf(">" + id + "<");
    assertThat(at).as(id).isPositive();
    return page.substring(page.lastIndexOf("<tr", at), page.indexOf("</tr>", at));
  }

  private void addKey(
      Purpose purpose,
      String id,
      @Nullable String officer,
      @Nullable Long enrolled,
      @Nullable Long revoked,
      @Nullable String reason) {
    boolean said = enrolled != null || reason != null || purpose == Purpose.OFFICER;
    line.keys.add(
        new KeyApi.Key(
            "north",
            true,
            purpose,
            purpose == Purpose.NODE ? "a" : null,
            officer,
            id,
            "01" + id,
            reason == null,
            enrolled,
            revoked,
            true,
            said ? Samples.NOW : null,
            reason,
            id.equals("aa02")));
  }

  @Test
  void rowShowsTheEntriesOfEnrolmentAndRevocation() {
    addKey(Purpose.ROOT, "aa01", null, null, null, null);
    addKey(Purpose.NODE, "aa02", null, 17L, null, null);
    addKey(Purpose.NODE, "aa03", null, null, 19L, "stolen");
    addKey(Purpose.OFFICER, "aa04", "Anna", 20L, 31L, "lost telephone");
    addKey(Purpose.OFFICER, "aa05", "Boris", null, null, null);
    addKey(Purpose.NODE, "aa06", null, null, null, "burgled");

    assertThat(keyRowHtml("aa01")).contains("root", "the terms", ">yes<").doesNotContain("revoked");
    assertThat(keyRowHtml("aa02"))
        .contains("this node signs with it", "href=\"/record?from=17\"", "entry 17", ">yes<");
    assertThat(keyRowHtml("aa03"))
        .contains("the terms", "revoked at", "href=\"/record?from=19\"", "stolen", "no");
    assertThat(keyRowHtml("aa04")).contains("Anna", "entry 20", "entry 31", "lost telephone");
    assertThat(keyRowHtml("aa05")).contains("Boris", "not recorded yet");
    assertThat(keyRowHtml("aa06")).contains("revoked, not recorded yet", "burgled");
    assertThat(fetchPage("/keys")).contains("Keys of North", "3 of 6 valid", "Keys of South");
  }

  @Test
  void keysPageIsReadOnlyAndLinkedFromTheRecordPage() {
    addKey(Purpose.NODE, "aa02", null, 17L, null, null);
    String page = fetchPage("/keys");
    String main = page.substring(page.indexOf("<main"), page.indexOf("</main>"));
    assertThat(main).doesNotContain("<form", "<button", "<input");
    assertThat(fetchPage("/record")).contains("href=\"/keys\"");
  }

  @Test
  void officerNamesAndReasonsAreEscaped() {
    addKey(Purpose.OFFICER, "aa04", "</td><img src=x>\u202e", 20L, 31L, "</td><img src=y>\u202e");
    assertThat(fetchPage("/keys")).doesNotContain("<img", "\u202e");
  }
}
