package hotline.node.sso;

import static hotline.api.page.SignInOptions.START_PATH;
import static hotline.testkit.MockIdentityProvider.METADATA_PATH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.sso.SsoFixture.Browser;
import hotline.oidc.ProviderCalls;
import hotline.oidc.SsoException.Reason;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.MockIdentityProvider;
import hotline.testkit.RealTime;
import hotline.testkit.SelfSignedCertificate;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a provider which is down, stalled or untrusted affects only new sign-ins. */
@GateTest
class SsoOutageTest {
  private static final Await AWAIT = Await.atMost(Duration.ofSeconds(60));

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

  @Test
  void lapsedSessionSendsStopAfterARestartWithoutTheProvider() throws Exception {
    node.addLocalAccount("boris", "Boris");
    Browser desk = node.newBrowser().signedIn();
    provider.close();
    assertThat(desk.submit("/act/speak")).isEqualTo(200);
    Path sessions = folder.resolve("sessions.json");
    String yesterday = "$1" + Instant.now().minus(Duration.ofDays(1));
    node.restart(() ->
        Files.writeString(
            sessions,
            Files.readString(sessions).replaceAll("(\"(?:opened|acted)\":\")[^\"]*", yesterday)));

    assertThat(desk.submit("/act/speak")).isEqualTo(403);
    assertThat(desk.submit("/act/urgent")).isEqualTo(200);
    AWAIT.until(() -> node.warning("sso-unavailable").contains("no connection"), "the warning");
    assertThat(desk.get(START_PATH).body()).contains("Use a local account");
    assertThat(desk.submit("/act/urgent")).as("after a failed sign-in").isEqualTo(200);
    assertThat(desk.signedInLocally("boris").submit("/act/speak")).isEqualTo(200);
  }

  @Test
  void signInStaysRequiredIfSingleSignOnCannotBeStarted() throws Exception {
    node.turnOff();
    node.singleSignOn().markFailed(Duration.ofHours(1));

    // No account exists, so only single sign-on makes the node ask for a sign-in.
    assertThat(node.newBrowser().hasSession()).isFalse();
    assertThat(node.newBrowser().get(START_PATH).body()).contains("Use a local account");
    node.newBrowser().get(node.pageLink(), "Sec-Fetch-Site", "none");
    assertThat(node.warning("sso-bypassed")).contains("one-time link");

    node.addLocalAccount("boris", "Boris");
    assertThat(node.newBrowser().signedInLocally("boris").submit("/act/speak")).isEqualTo(200);
    AWAIT.until(() -> node.warning("sso-bypassed").contains("boris"), "the bypass is reported");
    node.configure("");
    assertThat(node.newBrowser().signedIn().hasSession()).isTrue();
  }

  @Test
  void stalledProviderBlocksNeitherStartNorStopNorLocalSignIn() throws Exception {
    node.addLocalAccount("boris", "Boris");
    Browser desk = node.newBrowser().signedIn();
    provider.faults.put(METADATA_PATH, provider::stall);
    node.restartWithTimeout(Duration.ofHours(1));
    AWAIT.until(() -> provider.stalledRequests.get() >= 1, "the node's own check");
    int before = provider.stalledRequests.get();
    List<Future<HttpResponse<String>>> waiting = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (int i = 0; i < ProviderCalls.CALLS_PER_ADDRESS_MAX; i++) {
          waiting.add(threads.submit(() -> node.newBrowser().get(START_PATH)));
        }
        AWAIT.until(
            () -> provider.stalledRequests.get() >= before + waiting.size(), "the sign-ins");
        assertThat(desk.get(START_PATH).body()).contains(Reason.BUSY.sentence());
        assertThat(desk.submit("/act/urgent")).isEqualTo(200);
        assertThat(node.newBrowser().signedInLocally("boris").submit("/act/urgent")).isEqualTo(200);
        assertThat(desk.submit("/sign-out")).isEqualTo(200);
        assertThat(waiting).noneMatch(Future::isDone);
      } finally {
        provider.close();
      }
    }
    for (var each : waiting) {
      assertThat(each.get().statusCode()).isEqualTo(503);
    }
  }

  @Test
  @RealTime
  void answerThatNeverEndsTimesOutAndRecoveryClearsTheWarning() throws Exception {
    provider.faults.put(METADATA_PATH, provider::stall);
    node.restartWithTimeout(Duration.ofMillis(300));
    Browser browser = node.newBrowser();
    assertThat(browser.get(START_PATH).body()).endsWith(Reason.UNAVAILABLE.sentence());
    assertThat(node.warning("sso-unavailable")).isNotEmpty();
    provider.faults.clear();
    AWAIT.until(
        () ->
            browser.get(START_PATH).statusCode() == 303
                && node.warning("sso-unavailable").isEmpty(),
        "the recovery");
  }

  @Test
  void providerWithAPrivateAuthorityIsTrustedOnlyThroughTheCaFile() throws Exception {
    try (var secure = new MockIdentityProvider(SelfSignedCertificate.createSslContext(folder))) {
      node.configure(secure.issuer(), "");
      assertThat(node.newBrowser().get(START_PATH).statusCode()).isEqualTo(503);
      assertThat(node.warning("sso-unavailable")).contains("ca-file");

      byte[] certificate =
          KeyStore.getInstance(folder.resolve("loopback.p12").toFile(), "for-tests".toCharArray())
              .getCertificate("loopback")
              .getEncoded();
      Files.writeString(
          folder.resolve("ca.pem"),
          "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
              .formatted(Base64.getMimeEncoder().encodeToString(certificate)));
      node.configure(secure.issuer(), "ca-file = 'ca.pem'");
      assertThat(node.newBrowser().get(START_PATH).statusCode()).isEqualTo(303);

      secure.changeMetadata =
          metadata -> metadata.put("token_endpoint", provider.issuer() + "/token");
      assertThat(node.newBrowser().get(START_PATH).statusCode())
          .as("an unencrypted endpoint of an encrypted provider")
          .isEqualTo(503);
    }
  }
}
