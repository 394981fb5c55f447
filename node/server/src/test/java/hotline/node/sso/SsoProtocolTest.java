package hotline.node.sso;

import static hotline.api.page.SignInOptions.START_PATH;
import static hotline.testkit.MockIdentityProvider.DEFAULT_KEY;
import static hotline.testkit.MockIdentityProvider.METADATA_PATH;
import static hotline.testkit.MockIdentityProvider.respond;
import static hotline.testkit.MockIdentityProvider.sign;
import static hotline.testkit.MockIdentityProvider.signedContent;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.keys.SecretFiles;
import hotline.node.sso.SsoFixture.Browser;
import hotline.oidc.SignInAttempts;
import hotline.oidc.SsoException.Reason;
import hotline.testkit.GateTest;
import hotline.testkit.MockIdentityProvider;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that only a genuine response to this browser's own request opens a session. */
@GateTest
class SsoProtocolTest {
  private static final KeyPair OTHER_KEY = MockIdentityProvider.generateKey(2_048);
  private static final Map<String, String> RS256 = Map.of("alg", "RS256");

  @TempDir private Path folder;
  private SsoFixture node;
  private MockIdentityProvider provider;
  private Browser browser;

  @BeforeEach
  void start() throws IOException {
    node = new SsoFixture(folder);
    provider = node.provider;
    browser = node.newBrowser();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void assertRefused(String what, HttpResponse<String> response, Reason reason)
      throws Exception {
    assertThat(response.body()).as(what).startsWith("sign in: " + reason.sentence());
    assertThat(response.statusCode()).as(what).isEqualTo(reason.httpStatus());
    assertThat(response.headers().allValues("Set-Cookie")).as(what).isEmpty();
  }

  @Test
  void requestUsesPkceAndFreshSecretsAndDemandsCredentials() throws Exception {
    HttpResponse<String> departure = browser.get(START_PATH);
    Map<String, String> first = parametersOf(departure);
    assertThat(first)
        .containsEntry("response_type", "code")
        .containsEntry("code_challenge_method", "S256")
        .containsEntry("prompt", "login")
        .containsEntry("scope", "openid profile")
        .containsEntry("redirect_uri", node.origin + "/sign-in/callback");
    assertThat(departure.headers().firstValue("Set-Cookie").orElseThrow())
        .contains("HttpOnly", "SameSite=Strict", "Max-Age=600");
    Map<String, String> second = parametersOf(browser.get(START_PATH));
    assertThat(
            List.of("state", "nonce", "code_challenge").stream()
                .flatMap(name -> List.of(first, second).stream().map(each -> each.get(name))))
        .doesNotHaveDuplicates()
        .doesNotContainNull();
  }

  private static Map<String, String> parametersOf(HttpResponse<String> redirect) {
    return MockIdentityProvider.parseFields(
        URI.create(redirect.headers().firstValue("Location").orElseThrow()).getRawQuery());
  }

  @Test
  void tokenWithAWrongOrMissingClaimIsRefused() throws Exception {
    long nowS = Instant.now().getEpochSecond();
    Map<String, Consumer<Map<String, Object>>> cases = new LinkedHashMap<>();
    cases.put("issuer", claims -> claims.put("iss", provider.issuer() + "/"));
    cases.put("audience", claims -> claims.put("aud", "grafana"));
    cases.put("second audience", claims -> claims.put("aud", List.of("hotline", "grafana")));
    cases.put("authorized party", claims -> claims.put("azp", "grafana"));
    cases.put("nonce", claims -> claims.put("nonce", "of-another-sign-in"));
    cases.put("expired", claims -> claims.put("exp", nowS - 120));
    cases.put("issued in the future", claims -> claims.put("iat", nowS + 3_600));
    cases.put("not valid yet", claims -> claims.put("nbf", nowS + 3_600));
    cases.put("old authentication", claims -> claims.put("auth_time", nowS - 3_600));
    cases.put("long subject", claims -> claims.put("sub", "x".repeat(256)));
    cases.put("invisible name", claims -> claims.put("preferred_username", " \n"));
    cases.put("expiry as text", claims -> claims.put("exp", "never"));
    for (String name : List.of("iss", "aud", "nonce", "exp", "iat", "sub", "auth_time")) {
      cases.put("no " + name, claims -> claims.remove(name));
    }
    for (var each : cases.entrySet()) {
      provider.changeClaims = each.getValue();
      assertRefused(each.getKey(), browser.trySingleSignOn(), Reason.INVALID);
    }
    assertThat(node.accounts.listAll()).isEmpty();
    provider.changeClaims =
        claims -> claims.putAll(Map.of("aud", List.of("hotline", "project"), "azp", "hotline"));
    assertThat(browser.signedIn().hasSession()).isTrue();
  }

  @Test
  void tokenWithoutTheProvidersSignatureIsRefused() throws Exception {
    Map<String, MockIdentityProvider.Signer> cases = new LinkedHashMap<>();
    cases.put("another key", claims -> sign(RS256, claims, OTHER_KEY));
    cases.put("algorithm none", claims -> signedContent(Map.of("alg", "none"), claims) + ".");
    cases.put("empty signature", claims -> signedContent(RS256, claims) + ".");
    cases.put("not a token", _ -> "a.b.c");
    cases.put(
        "key in the header",
        claims ->
            sign(
                Map.of("alg", "RS256", "jwk", MockIdentityProvider.jwk(OTHER_KEY)),
                claims,
                OTHER_KEY));
    cases.put(
        "access token",
        claims -> sign(Map.of("alg", "RS256", "typ", "at+jwt"), claims, DEFAULT_KEY));
    cases.put(
        "claims changed after signing",
        claims -> {
          String token = sign(RS256, claims, DEFAULT_KEY);
          claims.put("roles", "hotline-supervisor");
          return signedContent(RS256, claims) + token.substring(token.lastIndexOf('.'));
        });
    cases.put("HMAC with the public key", hmacSigner(DEFAULT_KEY.getPublic().getEncoded()));
    cases.put(
        "HMAC with the secret", hmacSigner(MockIdentityProvider.CLIENT_SECRET.getBytes(UTF_8)));
    for (var each : cases.entrySet()) {
      provider.signer = each.getValue();
      assertRefused(each.getKey(), browser.trySingleSignOn(), Reason.INVALID);
    }
    assertThat(node.audit()).containsOnly("sso-failed ?").hasSize(cases.size());
  }

  private static MockIdentityProvider.Signer hmacSigner(byte[] key) {
    return claims -> {
      String content = signedContent(Map.of("alg", "HS256"), claims);
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return content + "." + MockIdentityProvider.base64(mac.doFinal(content.getBytes(UTF_8)));
    };
  }

  @Test
  void newKeyWorksAtOnceAndWithdrawnOrWeakKeyDoesNot() throws Exception {
    browser.signedIn();
    provider.publishedKey = OTHER_KEY;
    browser.signedIn();
    provider.publishedKey = MockIdentityProvider.generateKey(1_024);
    assertRefused("weak key", browser.trySingleSignOn(), Reason.INVALID);
    provider.publishedKey = OTHER_KEY;
    provider.signer = claims -> sign(RS256, claims, DEFAULT_KEY);
    assertRefused("withdrawn key", browser.trySingleSignOn(), Reason.INVALID);
    assertThat(browser.hasSession()).as("a failed sign-in ends no session").isTrue();
  }

  @Test
  void responseForAnotherBrowserOpensNoSession() throws Exception {
    String foreign = node.newBrowser().visitProvider();
    assertRefused("no sign-in started", browser.returnTo(foreign), Reason.NOT_STARTED_HERE);
    String own = browser.visitProvider();
    assertRefused("foreign state", browser.returnTo(foreign), Reason.NOT_STARTED_HERE);
    assertRefused(
        "no state",
        browser.returnTo(own.replaceFirst("&state=[^&]*", "")),
        Reason.NOT_STARTED_HERE);
    String stolenCode = foreign.replaceFirst(".*(code=[^&]*).*", "$1");
    assertRefused(
        "a stolen code fails PKCE",
        browser.returnTo(own.replaceFirst("code=[^&]*", stolenCode)),
        Reason.INVALID);
    assertRefused("another issuer", browser.returnTo(own + "0"), Reason.INVALID);
    assertRefused("no issuer", browser.returnTo(own.replaceFirst("&iss=.*", "")), Reason.INVALID);
    assertRefused("error", browser.returnTo(own + "&error=access_denied"), Reason.DENIED);
    assertThat(browser.get(own + "&code=second").statusCode()).isEqualTo(400);
    assertThat(browser.hasSession()).isFalse();
    assertThat(browser.returnTo(own).statusCode()).as("the genuine response").isEqualTo(303);
  }

  @Test
  void responseWorksOnceEvenIfTheProviderAcceptsItsCodeAgain() throws Exception {
    String callback = browser.visitProvider();
    Browser thief = node.newBrowser();
    thief.cookies.putAll(browser.cookies);
    assertThat(browser.returnTo(callback).statusCode()).isEqualTo(303);
    assertRefused("replay", thief.returnTo(callback), Reason.NOT_STARTED_HERE);
  }

  @Test
  void attemptExpiresAndItsTimeCannotBeChanged() throws Exception {
    String callback = browser.visitProvider();
    node.clockOffset = SignInAttempts.LIFETIME;
    assertRefused("late", browser.returnTo(callback), Reason.NOT_STARTED_HERE);
    long laterS = Instant.now().plus(node.clockOffset).getEpochSecond();
    browser.cookies.replaceAll((_, value) -> value.replaceFirst("\\d+", Long.toString(laterS)));
    assertRefused("redated", browser.returnTo(callback), Reason.NOT_STARTED_HERE);
  }

  @Test
  void anotherSiteCannotStartASignInOrInjectAHeader() throws Exception {
    HttpResponse<String> linked = browser.get(START_PATH, "Sec-Fetch-Site", "cross-site");
    assertThat(linked.headers().firstValue("Location")).contains("/sign-in");
    assertThat(browser.cookies).isEmpty();
    assertThat(browser.get(START_PATH + "?language=ru").body()).startsWith("sign in:");
    assertThat(
            browser
                .get("/sign-in/callback?code=a%3B+url%3D//b&next=c")
                .headers()
                .firstValue("Refresh"))
        .contains("0; url=/sign-in/complete?code=a%3B+url%3D%2F%2Fb");
  }

  @Test
  void signInReplacesTheBrowsersPreviousSession() throws Exception {
    Browser copy = node.newBrowser();
    copy.cookies.putAll(browser.signedIn().cookies);
    assertThat(copy.hasSession()).isTrue();
    browser.signedIn();
    assertThat(copy.hasSession()).isFalse();
  }

  @Test
  void metadataOfAnotherIssuerOrWithUnprotectedEndpointsIsRefused() throws Exception {
    Map<String, String> changes = new HashMap<>();
    changes.put("issuer", provider.issuer() + "/other");
    changes.put("authorization_endpoint", "javascript:void(0)");
    changes.put("token_endpoint", "ftp://localhost/token");
    changes.put("jwks_uri", "/keys");
    for (var change : changes.entrySet()) {
      provider.changeMetadata = metadata -> metadata.put(change.getKey(), change.getValue());
      assertRefused(change.getKey(), browser.get(START_PATH), Reason.UNAVAILABLE);
    }
  }

  @Test
  void oversizedMalformedOrRedirectedAnswerIsRefused() throws Exception {
    String oversized = "{}" + " ".repeat(256 * 1024);
    AtomicInteger followedRedirects = new AtomicInteger();
    for (String path : List.of(METADATA_PATH, "/token", "/keys")) {
      String callback = browser.visitProvider();
      provider.faults.put("/moved", _ -> followedRedirects.incrementAndGet());
      provider.faults.put(path, exchange -> respond(exchange, 200, oversized));
      assertRefused("oversized " + path, browser.returnTo(callback), Reason.UNAVAILABLE);
      provider.faults.put(
          path,
          exchange -> {
            exchange.getResponseHeaders().set("Location", provider.issuer() + "/moved");
            respond(exchange, 307, "{}");
          });
      assertRefused("redirected " + path, browser.returnTo(callback), Reason.UNAVAILABLE);
      for (String malformed :
          List.of("null", "<html>", "{\"keys\":[null]}", "{\"a\":".repeat(40_000))) {
        provider.faults.put(path, exchange -> respond(exchange, 200, malformed));
        Reason reason = path.equals(METADATA_PATH) ? Reason.UNAVAILABLE : Reason.INVALID;
        assertRefused("malformed " + path, browser.returnTo(callback), reason);
      }
      provider.faults.clear();
    }
    assertThat(followedRedirects).hasValue(0);
  }

  @Test
  void settingsSelectFreshnessAndAuthenticationLevel() throws Exception {
    node.configure("reauthenticate = false\nacr = 'mfa'");
    assertThat(parametersOf(browser.get(START_PATH)))
        .containsEntry("acr_values", "mfa")
        .doesNotContainKey("prompt");
    provider.changeClaims = claims -> claims.remove("auth_time");
    assertRefused("no level", browser.trySingleSignOn(), Reason.INVALID);
    provider.user.put("acr", "password");
    assertRefused("lower level", browser.trySingleSignOn(), Reason.INVALID);
    provider.user.put("acr", "mfa");
    assertThat(browser.signedIn().hasSession()).isTrue();
  }

  @Test
  void secretIsReadAgainOnReloadAndSentAsTheProviderAsks() throws Exception {
    provider.changeMetadata =
        metadata ->
            metadata.put("token_endpoint_auth_methods_supported", List.of("client_secret_post"));
    browser.signedIn();
    SecretFiles.replace(folder.resolve("sso.secret"), "another\n");
    node.configure("");
    assertRefused("wrong secret", browser.trySingleSignOn(), Reason.INVALID);
  }

  @Test
  void floodOfFailuresDisplacesNeitherASignInNorTheAuditLog() throws Exception {
    String callback = browser.visitProvider();
    Browser flooder = node.newBrowser();
    for (int i = 0; i < 30; i++) {
      flooder.get(START_PATH);
      flooder.get("/sign-in/complete?code=a&state=b");
    }
    assertThat(node.audit()).hasSize(20);
    assertThat(browser.returnTo(callback).statusCode()).isEqualTo(303);
  }
}
