package hotline.node.sso;

import static hotline.api.page.SignInOptions.PROVIDER_SIGN_OUT_PATH;
import static hotline.api.page.SignInOptions.START_PATH;
import static hotline.testkit.MockIdentityProvider.respond;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.page.SignInOptions;
import hotline.node.account.Account;
import hotline.node.sso.SsoFixture.Browser;
import hotline.oidc.SsoException;
import hotline.testkit.GateTest;
import hotline.testkit.MockIdentityProvider;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests single sign-on against the ways in which widely used providers differ from Keycloak. */
@GateTest
class SsoProvidersTest {
  @TempDir private Path folder;
  private SsoFixture node;
  private MockIdentityProvider provider;

  @BeforeEach
  void start() throws IOException {
    node = new SsoFixture(folder);
    provider = node.provider;
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static Map<String, String> parametersOf(HttpResponse<String> redirect) {
    return MockIdentityProvider.parseFields(
        URI.create(redirect.headers().firstValue("Location").orElseThrow()).getRawQuery());
  }

  @Test
  void omittedGroupsRefuseTheSignInButEndNoSession() throws Exception {
    node.configure("roles-claim = 'groups'");
    provider.user.put("groups", List.of("hotline-officer"));
    Browser desk = node.newBrowser().signedIn();
    provider.user.remove("groups");
    provider.user.put("_claim_names", Map.of("groups", "src1"));

    assertThat(desk.trySingleSignOn().body()).contains("left out your groups");
    provider.faults.put("/userinfo", exchange -> respond(exchange, 401, "{}"));
    assertThat(desk.trySingleSignOn().body()).contains("left out your groups");
    assertThat(desk.submit("/act/speak")).isEqualTo(200);
  }

  @Test
  void userInfoSuppliesOnlyTheClaimsThatTheTokenLacks() throws Exception {
    provider.user.keySet().retainAll(List.of("sub"));
    provider.userInfo.putAll(Map.of("preferred_username", "anna", "roles", "hotline-supervisor"));
    Browser desk = node.newBrowser().signedIn();
    assertThat(desk.submit("/act/decide")).isEqualTo(200);

    provider.user.put("roles", "hotline-officer");
    assertThat(desk.signedIn().submit("/act/decide")).isEqualTo(403);
  }

  @Test
  void unusableUserInfoGrantsNothingAndEndsNoSession() throws Exception {
    Browser desk = node.newBrowser().signedIn();
    provider.user.remove("roles");
    provider.userInfo.putAll(Map.of("sub", "id-2", "roles", "hotline-supervisor"));
    assertThat(desk.trySingleSignOn().statusCode()).as("another subject").isEqualTo(401);
    for (String malformed : List.of("null", "[]", "<html>")) {
      provider.faults.put("/userinfo", exchange -> respond(exchange, 200, malformed));
      assertThat(desk.trySingleSignOn().statusCode()).as(malformed).isEqualTo(401);
    }
    provider.faults.put("/userinfo", exchange -> respond(exchange, 500, "{}"));
    assertThat(desk.trySingleSignOn().statusCode()).isEqualTo(503);
    assertThat(desk.submit("/act/speak")).isEqualTo(200);
    assertThat(desk.submit("/act/decide")).isEqualTo(403);
  }

  @Test
  void failureNamesTheClaimsAndQuotesTheProvider() throws Exception {
    provider.user.remove("roles");
    provider.userInfo.put("memberships", "secret-unit");
    assertThat(failureOf(""))
        .contains("grant no role", "memberships", "preferred_username")
        .doesNotContain("secret-unit");
    assertThat(failureOf("&error=access_denied&error_description=User+is+not+assigned"))
        .contains("access_denied User is not assigned");
    provider.faults.put(
        "/token",
        exchange ->
            respond(
                exchange,
                401,
                "{\"error\": \"invalid_client\", \"error_description\": \"Secret has expired\"}"));
    assertThat(failureOf("")).contains("invalid_client: Secret has expired");
  }

  /** Returns the reason that the node logs for a sign-in with further response parameters. */
  private String failureOf(String parameters) throws Exception {
    Browser browser = node.newBrowser();
    String refresh =
        browser
            .get(browser.visitProvider() + parameters)
            .headers()
            .firstValue("Refresh")
            .orElseThrow();
    Map<String, String> response = MockIdentityProvider.parseFields(refresh.split("\\?", 2)[1]);
    String cookie = browser.cookies.values().iterator().next();
    try {
      return "signed in: "
          + node.singleSignOn()
              .complete(name -> response.getOrDefault(name, ""), cookie, "127.0.0.1");
    } catch (SsoException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Test
  void mailAddressBecomesAnOfficersNameOnlyIfASettingSaysSo() throws Exception {
    provider.user.put("preferred_username", "anna@unit.example");
    node.newBrowser().signedIn();
    provider.user.putAll(Map.of("sub", "id-2", "preferred_username", "anna@other.example"));
    node.newBrowser().signedIn();
    node.configure("share-mail-addresses = true");
    provider.user.putAll(Map.of("sub", "id-3", "preferred_username", "boris@unit.example"));
    node.newBrowser().signedIn();

    assertThat(node.accounts.listAll())
        .extracting(Account::officer)
        .containsExactlyInAnyOrder("anna", "anna (2)", "boris@unit.example");
  }

  @Test
  void signOutLinkQuotesTheIdTokenOfThisBrowserOnly() throws Exception {
    Browser anna = node.newBrowser().signedIn();
    anna.cookies.keySet().removeIf(name -> name.startsWith("sign-in-")); // It lasts ten minutes.
    provider.user.putAll(Map.of("sub", "id-2", "roles", "none"));
    Browser refused = node.newBrowser();
    assertThat(refused.trySingleSignOn().statusCode()).isEqualTo(403);
    assertThat(anna.submit("/sign-out")).isEqualTo(200);

    assertThat(anna.hasSession()).isFalse();
    assertThat(hintedClaims(anna)).contains("\"id-1\"");
    assertThat(hintedClaims(refused)).contains("\"id-2\"");
    assertThat(parametersOf(node.newBrowser().get(PROVIDER_SIGN_OUT_PATH)))
        .containsOnlyKeys("client_id", "post_logout_redirect_uri");
  }

  private static String hintedClaims(Browser browser) throws Exception {
    String hint =
        String.valueOf(parametersOf(browser.get(PROVIDER_SIGN_OUT_PATH)).get("id_token_hint"));
    return new String(Base64.getUrlDecoder().decode(hint.split("\\.", -1)[1]), UTF_8);
  }

  @Test
  void secondFactorMayTakeAsLongAsTheAttemptLasts() throws Exception {
    assertThat(parametersOf(node.newBrowser().get(START_PATH))).containsEntry("max_age", "600");
  }

  @Test
  void signingInAgainEndsAtThePageThatClosesTheProvidersWindow() throws Exception {
    Browser desk = node.newBrowser();
    assertThat(desk.trySingleSignOn().headers().firstValue("Location")).contains("/watch");
    assertThat(desk.trySingleSignOn().headers().firstValue("Location"))
        .contains(SignInOptions.DONE_PATH);
  }

  @Test
  void providerIsReachedThroughTheConfiguredProxy() throws Exception {
    try (MockIdentityProvider proxy = new MockIdentityProvider()) {
      proxy.faults.put(
          MockIdentityProvider.METADATA_PATH, exchange -> respond(exchange, 407, "{}"));
      node.configure("proxy = '" + proxy.issuer() + "'");
      assertThat(node.newBrowser().get(START_PATH).statusCode()).isEqualTo(503);
      assertThat(node.warning("sso-unavailable")).contains(provider.issuer(), "407");
    }
    for (String wrong :
        List.of("localhost:3128", "http://localhost", "http://a:b@localhost:3128")) {
      assertThatThrownBy(() -> node.configure("proxy = '" + wrong + "'"))
          .hasMessageContaining("sso: proxy: give a host and port");
    }
  }
}
