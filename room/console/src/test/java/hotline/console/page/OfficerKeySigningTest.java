package hotline.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.api.auth.Visitor;
import hotline.api.page.Pages;
import hotline.api.query.KeyApi;
import hotline.api.query.KeyApi.Purpose;
import hotline.api.request.KeyRequest;
import hotline.console.Console;
import hotline.console.FakeLine;
import hotline.console.Samples;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that every page shows whether the officer's own key signs statements and, if not, why. */
class OfficerKeySigningTest {
  private static final byte[] PUBLIC_KEY = new byte[33];
  private static final String KEY_HEX = HexFormat.of().formatHex(PUBLIC_KEY);
  private static final String KEY_BASE64 =
      Base64.getUrlEncoder().withoutPadding().encodeToString(PUBLIC_KEY);
  private static final Visitor ANNA = Visitor.of("Anna", Role.OFFICER, false);

  private final FakeLine line = new FakeLine();
  private final Console console = new Console(line);

  private String fetchPage(String path, Visitor visitor, String sessionKey) {
    Map<String, String> session = sessionKey.isEmpty() ? Map.of() : Map.of("key", sessionKey);
    Pages.Request request =
        new Pages.Request("GET", path, Map.of(), Map.of(), new byte[0], "token", session, visitor);
    return new String(console.renderPage(request).body(), StandardCharsets.UTF_8);
  }

  private void setEnrolledKey(String officer, boolean valid, boolean recorded) {
    line.keys.clear();
    line.keys.add(
        new KeyApi.Key(
            "north",
            true,
            Purpose.OFFICER,
            null,
            officer,
            "12ab",
            KEY_HEX,
            valid,
            3L,
            null,
            recorded,
            null,
            null,
            false));
  }

  @Test
  void everyPageKnowsWhyTheOfficerDoesNotSign() {
    assertThat(fetchPage("/settings", Visitor.ANYBODY, ""))
        .contains("Not signed in: messages carry only");
    for (String path : List.of("/", "/status", "/messages/new", "/terms", "/watch")) {
      assertThat(fetchPage(path, ANNA, ""))
          .contains("You have no key on this computer", "JavaScript is off");
      assertThat(fetchPage(path, Visitor.of("Anna", Role.OFFICER, true), KEY_BASE64))
          .contains("Your session has expired: messages carry only");
    }
  }

  @Test
  void pageShowsEachKeyStateFromUnknownToRevoked() {
    assertThat(fetchPage("/", ANNA, KEY_BASE64)).contains("data-state=\"unknown\"");
    line.keyRequests.add(new KeyApi.RequestedKey("Anna", "12ab", KEY_HEX, Samples.NOW));
    assertThat(fetchPage("/", ANNA, KEY_BASE64))
        .contains("data-state=\"asked\"", "is waiting to be enrolled");
    setEnrolledKey("Anna", true, false);
    assertThat(fetchPage("/", ANNA, KEY_BASE64))
        .contains("data-state=\"asked\"", "not in the record yet");
    setEnrolledKey("Anna", true, true);
    assertThat(fetchPage("/", ANNA, KEY_BASE64))
        .contains("data-state=\"own\"", "Messages are also signed", "12ab");
    setEnrolledKey("Anna", false, true);
    assertThat(fetchPage("/", ANNA, KEY_BASE64)).contains("data-state=\"revoked\"", "was revoked");
    setEnrolledKey("Boris", true, true);
    assertThat(fetchPage("/", ANNA, KEY_BASE64))
        .contains("data-state=\"unknown\"", "not enrolled as yours");
  }

  @Test
  void watchPageShowsKeyAndOffersToCreateOne() {
    line.keys.clear();
    assertThat(fetchPage("/watch", ANNA, ""))
        .contains("data-make-key", "Make a key on this computer")
        .doesNotContain("You have an enrolled key");
    setEnrolledKey("Anna", true, true);
    assertThat(fetchPage("/watch", ANNA, ""))
        .contains("You have an enrolled key", "make a new one");
    assertThat(fetchPage("/watch", ANNA, KEY_BASE64)).contains(KEY_HEX, "Make another key");
    assertThat(fetchPage("/watch", Visitor.ANYBODY, "")).doesNotContain("data-make-key");
    assertThat(fetchPage("/watch", ANNA, "not base64 \u202e<b>")).doesNotContain("\u202e<b>");
  }

  private Pages.Response requestKey(Visitor visitor, String key) {
    return console.renderPage(
        new Pages.Request(
            "POST",
            "/act/key",
            Map.of(),
            Map.of("key", List.of(key)),
            new byte[0],
            "token",
            Map.of(),
            visitor));
  }

  @Test
  void enrolmentNeedsASignInAndIsSkippedForAKnownKey() {
    assertThat(requestKey(Visitor.ANYBODY, KEY_BASE64).status()).isEqualTo(422);
    assertThat(requestKey(Visitor.of("Anna", Role.OFFICER, true), KEY_BASE64).status())
        .isEqualTo(422);
    assertThat(line.receivedRequests).isEmpty();
    assertThat(requestKey(ANNA, KEY_BASE64).keep()).as("refused by the node").isEmpty();
    assertThat(line.receivedRequests)
        .containsExactly(new KeyRequest.Ask("Anna", KEY_HEX).toString());
    setEnrolledKey("Anna", true, true);
    assertThat(requestKey(ANNA, KEY_BASE64).keep()).isEqualTo(Map.of("key", KEY_BASE64));
    assertThat(line.receivedRequests).hasSize(1);
    assertThat(requestKey(ANNA, "").status()).isEqualTo(422);
  }
}
