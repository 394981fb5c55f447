package hotline.node.sso;

import static hotline.api.page.SignInOptions.START_PATH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hotline.api.auth.Role;
import hotline.node.account.Account;
import hotline.node.account.PasswordHash;
import hotline.node.sso.SsoFixture.Browser;
import hotline.oidc.ProviderUser;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the roles and names of the provider's users, and the report of local sign-ins. */
@GateTest
class SsoAccountsTest {
  @TempDir private Path folder;
  private SsoFixture node;
  private Map<String, Object> user;

  @BeforeEach
  void start() throws IOException {
    node = new SsoFixture(folder);
    user = node.provider.user;
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Account anna() {
    return node.accounts.find("sso-anna").orElseThrow();
  }

  @Test
  void roleFollowsTheClaimAtEverySignIn() throws Exception {
    Browser desk = node.newBrowser().signedIn();
    assertThat(desk.submit("/act/speak")).isEqualTo(200);
    assertThat(desk.submit("/act/decide")).isEqualTo(403);
    user.put("roles", List.of("staff", 7, "hotline-supervisor", "hotline-officer"));
    node.newBrowser().signedIn();
    assertThat(desk.submit("/act/decide")).isEqualTo(200);
    user.put("roles", "staff");
    node.newBrowser().signedIn();
    assertThat(desk.submit("/act/urgent")).isEqualTo(403);
    assertThat(node.audit())
        .containsSubsequence(
            "sso-added sso-anna", "sso-signed-in sso-anna", "role-viewer sso-anna");
    assertThat(node.warning("sso-bypassed")).isEmpty();
    assertThat(ProviderUser.ROLE_PRECEDENCE).containsExactlyInAnyOrder(Role.values());
  }

  @Test
  void unknownRoleGetsNothingAndEndsEarlierSessions() throws Exception {
    Browser browser = node.newBrowser();
    for (Object roles :
        List.of(List.of(), "supervisor", "Hotline-Officer", Map.of("hotline-officer", true), 1)) {
      user.put("roles", roles);
      assertThat(browser.trySingleSignOn().statusCode()).as("%s", roles).isEqualTo(403);
    }
    assertThat(browser.hasSession()).isFalse();
    assertThat(node.accounts.listAll()).isEmpty();

    user.put("roles", "hotline-officer");
    browser.signedIn();
    user.remove("roles");
    assertThat(node.newBrowser().trySingleSignOn().body()).contains("You have no role");
    assertThat(browser.hasSession()).isFalse();
    assertThat(node.audit()).last().isEqualTo("sso-no-role sso-anna");
  }

  @Test
  void configuredLifetimeLeavesOnlyUrgentActionsToAProvidersUser() throws Exception {
    node.addLocalAccount("boris", "Boris");
    Browser desk = node.newBrowser().signedIn();
    Browser local = node.newBrowser().signedInLocally("boris");
    Path sessions = folder.resolve("sessions.json");
    String earlier = "$1" + Instant.now().minus(Duration.ofMinutes(90));
    node.restart(() ->
        Files.writeString(
            sessions, Files.readString(sessions).replaceAll("(\"opened\":\")[^\"]*", earlier)));
    node.configure("sign-in-lifetime = '2h'");
    assertThat(desk.submit("/act/speak")).isEqualTo(200);

    node.configure("sign-in-lifetime = '60min'");
    assertThat(desk.submit("/act/speak")).isEqualTo(403);
    assertThat(desk.submit("/act/urgent")).isEqualTo(200);
    assertThat(local.submit("/act/speak")).isEqualTo(200);
    assertThat(desk.signedIn().submit("/act/speak")).isEqualTo(200);
  }

  @Test
  void claimsMayBeNestedOrHaveFullStopsInTheirNames() throws Exception {
    node.configure("roles-claim = 'realm_access.roles'");
    user.put("realm_access", Map.of("roles", List.of("staff")));
    node.newBrowser().signedIn();
    assertThat(anna().role()).isEqualTo(Role.VIEWER);
    node.configure("roles-claim = 'https://id.example/roles'");
    user.put("https://id.example/roles", List.of("hotline-supervisor"));
    node.newBrowser().signedIn();
    assertThat(anna().role()).isEqualTo(Role.SUPERVISOR);
  }

  @Test
  void userNeverAcquiresTheNamesOfAnotherAccount() throws Exception {
    node.addLocalAccount("anna", "Anna");
    node.addLocalAccount("sso-anna", "Emergency");
    node.newBrowser().signedIn();
    user.put("preferred_username", "Emergency");
    node.newBrowser().signedIn();
    List<String> names =
        List.of(
            "Ａｎ" + Character.toString(0x202e) + "ｎａ",
            "Анна  Иванова",
            "Борис",
            "x".repeat(39) + "𝒜 y");
    for (String name : names) {
      user.putAll(Map.of("sub", "id-" + name.hashCode(), "preferred_username", name));
      node.newBrowser().signedIn();
    }
    assertThat(node.accounts.listAll())
        .extracting(each -> each.name() + " = " + each.officer())
        .containsExactlyInAnyOrder(
            "anna = Anna",
            "sso-anna = Emergency",
            "sso-anna-2 = anna (2)",
            "sso-anna-3 = Ａｎｎａ (3)",
            "sso = Анна Иванова",
            "sso-2 = Борис",
            "sso-" + "x".repeat(27) + " = " + "x".repeat(39));
  }

  @Test
  void providersUserHasNoLocalCredentialsAndCanBeDisabled() throws Exception {
    Browser desk = node.newBrowser().signedIn();
    PasswordHash hash = PasswordHash.of(SsoFixture.PASSWORD, new SecureRandom());
    assertThatIllegalArgumentException().isThrownBy(() -> anna().withPassword(hash));
    assertThatIllegalArgumentException().isThrownBy(() -> anna().withTotpSecret("AAAA"));
    assertThatIllegalArgumentException().isThrownBy(() -> anna().withRole(Role.SUPERVISOR));
    assertThat(node.newBrowser().tryPassword("sso-anna", "")).isEqualTo(401);
    node.accounts.updateAccount("sso-anna", each -> each.asDisabledAt(Instant.now()));
    assertThat(desk.hasSession()).isFalse();
    assertThat(desk.trySingleSignOn().body()).contains("Your account is disabled");
    node.accounts.updateAccount("sso-anna", Account::asEnabled);
    assertThat(desk.signedIn().hasSession()).isTrue();
  }

  @Test
  void damagedAccountFileLetsNobodyIn() throws Exception {
    Browser browser = node.newBrowser().signedIn();
    Files.writeString(folder.resolve("officers/accounts.json"), "{");
    assertThat(browser.trySingleSignOn().statusCode()).isEqualTo(503);
    assertThat(folder.resolve("officers/accounts.json")).hasContent("{");
  }

  @Test
  void localSignInIsReportedForAShiftDespiteSignOutAndRestart() throws Exception {
    node.addLocalAccount("boris", "Boris");
    assertThat(node.newBrowser().tryPassword("boris", "wrong")).isEqualTo(401);
    assertThat(node.warning("sso-bypassed")).isEmpty();
    assertThat(node.newBrowser().signedInLocally("boris").submit("/sign-out")).isEqualTo(200);
    assertThat(node.audit()).contains("sso-bypassed boris");
    node.restart(() -> {});
    assertThat(node.warning("sso-bypassed")).contains("boris").doesNotContain("link");
    node.clockOffset = BypassReport.WARNING_LIFETIME;
    node.configure("");
    Await.atMost(Duration.ofSeconds(60))
        .until(() -> node.warning("sso-bypassed").isEmpty(), "the warning expires");
  }

  @Test
  void linkSessionFromBeforeSingleSignOnIsReportedWhenItActs() throws Exception {
    node.turnOff();
    Browser desk = node.newBrowser();
    desk.get(node.pageLink(), "Sec-Fetch-Site", "none");
    node.configure("");
    assertThat(node.warning("sso-bypassed")).isEmpty();
    assertThat(desk.submit("/act/speak")).isEqualTo(200);
    Await.atMost(Duration.ofSeconds(60))
        .until(() -> node.warning("sso-bypassed").contains("one-time link"), "the report");
  }

  @Test
  void oneTimeLinkAndEarlierLocalSessionAreReportedToo() throws Exception {
    node.newBrowser().get(node.pageLink(), "Sec-Fetch-Site", "none");
    assertThat(node.warning("sso-bypassed")).contains("one-time link");

    node.turnOff();
    node.addLocalAccount("boris", "Boris");
    Browser desk = node.newBrowser().signedInLocally("boris");
    assertThat(node.warning("sso-bypassed")).isEmpty();
    assertThat(node.newBrowser().get(START_PATH).statusCode()).isEqualTo(401);
    node.configure("");
    assertThat(desk.submit("/act/urgent")).isEqualTo(200);
    Await.atMost(Duration.ofSeconds(60))
        .until(() -> node.warning("sso-bypassed").contains("boris"), "the report of the session");
    assertThat(Files.readString(folder.resolve("officers/accounts.json")))
        .as("a local account is stored as earlier releases store it")
        .doesNotContain("provider");
  }
}
