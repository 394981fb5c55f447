package hotline.node.sso;

import static hotline.node.sso.SsoFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.sso.SsoFixture.Browser;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that users can change their own password and end their own sessions, and nobody else's. */
@GateTest
class OwnAccountTest {
  private static final String NEW_PASSWORD = "winter comes early here";

  @TempDir private Path folder;
  private SsoFixture node;

  @BeforeEach
  void start() throws IOException {
    node = new SsoFixture(folder);
    node.addLocalAccount("boris", "Boris");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static String passwordForm(String current, String next, String again) {
    return "form=password&password=%s&new=%s&again=%s"
        .formatted(current, next, again)
        .replace(' ', '+');
  }

  @Test
  void passwordChangeNeedsTheCurrentPasswordAndEndsAllSessions() throws Exception {
    Browser desk = node.newBrowser().signedInLocally("boris");
    Browser copy = node.newBrowser();
    copy.cookies.putAll(desk.cookies);
    String valid = passwordForm(PASSWORD, NEW_PASSWORD, NEW_PASSWORD);
    assertThat(desk.submit("/account", passwordForm("wrong", NEW_PASSWORD, NEW_PASSWORD)).body())
        .contains("password or code is wrong");
    assertThat(desk.submit("/account", passwordForm(PASSWORD, NEW_PASSWORD, "typo")).body())
        .contains("differ");
    assertThat(
            desk.submit("/account", passwordForm(PASSWORD, "boris1234567", "boris1234567")).body())
        .contains("easy to guess");
    assertThat(desk.post("/account", valid).body()).contains("out of date");
    assertThat(copy.hasSession()).isTrue();

    assertThat(desk.submit("/account", valid).statusCode()).isEqualTo(303);
    assertThat(desk.hasSession()).isTrue();
    assertThat(copy.hasSession()).isFalse();
    assertThat(copy.tryPassword("boris", PASSWORD)).isEqualTo(401);
    assertThat(copy.tryPassword("boris", NEW_PASSWORD)).isEqualTo(303);
    assertThat(node.audit()).contains("password boris");
  }

  @Test
  void providersUserCannotSetAPassword() throws Exception {
    Browser desk = node.newBrowser().signedIn();
    assertThat(desk.submit("/account", passwordForm("", NEW_PASSWORD, NEW_PASSWORD)).body())
        .contains("password or code is wrong");
    assertThat(node.accounts.find("sso-anna").orElseThrow().password()).isNull();
  }

  @Test
  void recentSignInEndsOnlyTheUsersOwnOtherSessions() throws Exception {
    Browser forgotten = node.newBrowser().signedIn();
    Browser colleague = node.newBrowser().signedInLocally("boris");
    Path sessions = folder.resolve("sessions.json");
    String earlier = "$1" + Instant.now().minus(Duration.ofMinutes(11));
    node.restart(() ->
        Files.writeString(
            sessions, Files.readString(sessions).replaceAll("(\"opened\":\")[^\"]*", earlier)));
    Browser desk = node.newBrowser().signedIn();
    assertThat(desk.get("/account").body()).startsWith("2 sessions");
    assertThat(forgotten.submit("/account", "form=sessions").body()).contains("ten minutes");
    assertThat(desk.submit("/account", "form=sessions").body()).startsWith("1 sessions");
    assertThat(forgotten.hasSession()).isFalse();
    assertThat(colleague.hasSession()).isTrue();
  }
}
