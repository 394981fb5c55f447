package hotline.cli;

import static hotline.cli.SingleSignOnLine.awaitText;
import static hotline.cli.TwoPartyLine.awaitJson;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the recipe in docs/operations/sso.md with a real Keycloak and a real browser. */
@LongTest
@RealTime
class KeycloakTest {
  @TempDir private Path temp;

  @Test
  void manualsRecipeSignsInAnOfficerWhoOutlastsAnOutage() throws Exception {
    try (KeycloakServer keycloak = new KeycloakServer(temp.resolve("keycloak"));
        SingleSignOnLine south = new SingleSignOnLine(temp)) {
      Path data = south.line.southData;
      Path north = south.line.northData;
      keycloak.awaitReady();
      keycloak.runScript(
          data,
          SingleSignOnLine.recipe("sh")
              .replace("https://id.example", keycloak.url())
              .replace("https://hotline.example", south.origin));
      south.enableSingleSignOn(keycloak.url() + "/realms/operations");

      Page desk = south.openDesk(true);
      signIn(desk, "boris");
      awaitText(desk, "main", "You have no role at this node.");
      SingleSignOnLine.screenshot(desk, "keycloak-no-role");
      desk.click("text=Also sign out at the identity provider");
      signIn(desk, "anna");
      awaitText(desk, "#who", "anna, officer");

      // Keycloak's own session continues, but the next person at the desk must not inherit it.
      desk.click("#who button");
      desk.click("#single-sign-on");
      desk.fill("#password", KeycloakServer.PASSWORD);
      desk.click("#kc-login");
      desk.check("input[name=sound][value=yes]");
      desk.click("text=Take the watch here");
      awaitJson(north, "watch show", posts -> posts.toString().contains("\"anna\""));

      keycloak.stop();
      assertThat(south.exchangeStops(desk)).contains("anna");

      Page spare = south.openDesk(true);
      spare.click("#single-sign-on");
      awaitText(spare, "main", "The identity provider is not available.");
      SingleSignOnLine.signInLocally(spare);
      awaitText(desk, "#todo", "Somebody signed in without single sign-on");
      assertThat(Cli.runSuccessfully("officer audit --data", data).out())
          .containsSubsequence("sso-no-role", "sso-boris", "sso-signed-in", "sso-bypassed");
    }
  }

  private static void signIn(Page page, String user) {
    page.click("#single-sign-on");
    page.fill("#username", user);
    page.fill("#password", KeycloakServer.PASSWORD);
    page.click("#kc-login");
  }
}
