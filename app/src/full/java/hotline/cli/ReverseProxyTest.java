package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import hotline.api.auth.Role;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.PasswordHash;
import hotline.testkit.Await;
import hotline.testkit.FreePort;
import hotline.testkit.InBrowser;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the recipes of docs/operations/proxy.md with real proxies, certificates from OpenSSL and a
 * real browser. Only the names, ports and paths in the recipes are replaced.
 */
@InBrowser
@LongTest
@Timeout(300)
class ReverseProxyTest {
  private static final String PASSWORD = "a phrase for the proxy test";

  /** Browsers and curl resolve every name below {@code localhost} to loopback by themselves. */
  private static final String HOST = "hotline.localhost";

  @TempDir private Path temp;
  private TwoPartyLine line;
  private int nodePort;
  private int publicPort;

  @BeforeEach
  void createLineAndCertificate() throws Exception {
    nodePort = FreePort.next();
    publicPort = FreePort.next();
    line = TwoPartyLine.createWithTls(temp, "127.0.0.1");
    PasswordHash hash = PasswordHash.of(PASSWORD, new SecureRandom());
    Accounts.inDataFolder(line.southData)
        .add(new Account("duty", "Duty", Role.OFFICER, hash, null));
    issueCertificate("openssl genrsa -traditional -out privkey.pem 2048");
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  private void issueCertificate(String keyCommand) throws Exception {
    run(keyCommand + " && chmod 600 privkey.pem");
    run(
        "openssl req -x509 -key privkey.pem -out fullchain.pem -days 90 -subj /CN=test"
            + " -addext subjectAltName=DNS:"
            + HOST);
  }

  private String run(String command) throws Exception {
    Process process =
        new ProcessBuilder("sh", "-c", command)
            .directory(temp.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s: %s", command, output).isZero();
    return output;
  }

  /** Requests a path of the public URL, and verifies the certificate. It waits for the port. */
  private String curl(String options, String path) throws Exception {
    return run(
        "curl -4 -sS --noproxy '*' --retry 30 --retry-delay 1 --retry-connrefused --cacert"
            + " fullchain.pem "
            + options
            + " "
            + publicUrl()
            + path);
  }

  private String publicUrl() {
    return "https://" + HOST + ":" + publicPort;
  }

  /** Returns a code block of the manual, adapted to this test's names, ports and paths. */
  private String recipe(String language, int index) throws IOException {
    List<String> blocks =
        Pattern.compile("(?s)```" + language + "\n(.*?)```")
            .matcher(Files.readString(Path.of("../docs/operations/proxy.md")))
            .results()
            .map(block -> block.group(1))
            .toList();
    return blocks
        .get(index)
        .replaceAll("https://hotline.example(:8401)?", publicUrl())
        .replace("hotline.example:443", HOST + ":" + publicPort)
        .replace("hotline.example", HOST)
        .replace("listen 443", "listen 127.0.0.1:" + publicPort)
        .replace("0.0.0.0:8401", "127.0.0.1:" + publicPort)
        .replace("127.0.0.1:8401", "127.0.0.1:" + nodePort)
        .replace("/etc/hotline", temp.toString());
  }

  /** Adds settings to South's file in place of its own {@code listen}, and starts both nodes. */
  private void startNodes(String settings) throws IOException {
    Path file = line.southData.resolve("hotline.toml");
    Files.writeString(file, settings + Files.readString(file).replaceAll("(?m)^listen =.*$", ""));
    line.startBothNodes().agreeOnFirstTerms();
  }

  @Test
  void nginxRecipeCarriesSignInStopAndCall() throws Exception {
    startNodes(recipe("toml", 0));
    try (ProxyProcess proxy = ProxyProcess.startNginx(temp, recipe("nginx", 0))) {
      assertAuditHasClientAddress(proxy);
      useThePages(true);
    }
  }

  @Test
  void caddyRecipeCarriesSignInStopAndCall() throws Exception {
    startNodes(recipe("toml", 0));
    try (ProxyProcess proxy = ProxyProcess.startCaddy(temp, recipe("caddyfile", 0))) {
      assertAuditHasClientAddress(proxy);
      useThePages(true);
    }
  }

  @Test
  void nginxRecipeLogsNoSecretWhileTheNodeIsDown() throws Exception {
    try (ProxyProcess proxy = ProxyProcess.startNginx(temp, recipe("nginx", 0))) {
      assertFailuresAreLoggedWithoutSecrets(proxy);
    }
  }

  @Test
  void caddyRecipeLogsNoSecretWhileTheNodeIsDown() throws Exception {
    try (ProxyProcess proxy = ProxyProcess.startCaddy(temp, recipe("caddyfile", 0))) {
      assertFailuresAreLoggedWithoutSecrets(proxy);
    }
  }

  private void assertFailuresAreLoggedWithoutSecrets(ProxyProcess proxy) throws Exception {
    Await deadline = Await.atMost(Duration.ofSeconds(60)).pollingEvery(Duration.ofMillis(100));
    for (String path :
        List.of(
            "/layers/SECRET/flights.kml",
            "/open?ticket=SECRET",
            "/sign-in/callback?code=SECRET",
            "/healthz")) {
      deadline.until(
          () -> curl("--retry 0 -w '%{http_code}'", path + " || true").endsWith("502"), path);
    }
    deadline.until(() -> proxy.readLog().contains("refused"), "the proxy logs the outage");
    assertThat(proxy.readLog()).doesNotContain("SECRET");
  }

  /** By default, nginx uses HTTP/1.0, replaces the host name, and buffers responses. */
  @Test
  void nginxWithItsDefaultsCarriesSignInAndStop() throws Exception {
    startNodes(recipe("toml", 0));
    String site = recipe("nginx", 0).replaceAll("(?m)^ *proxy_(?!pass).*$", "");
    try (ProxyProcess proxy = ProxyProcess.startNginx(temp, site)) {
      assertThat(curl("", "/healthz")).as(proxy.readLog()).endsWith("ok\n");
      useThePages(false);
    }
  }

  @Test
  void organisationsCertificateIsServedAndRenewed() throws Exception {
    startNodes(recipe("toml", 1));
    assertThat(curl("", "/healthz")).endsWith("ok\n");
    useThePages(true);

    issueCertificate("openssl ecparam -name secp384r1 -genkey -out privkey.pem");
    assertThat(curl("--retry-all-errors", "/healthz")).endsWith("ok\n");
    assertThat(runSuccessfully("page --data", line.southData).out()).startsWith(publicUrl());
  }

  private void assertAuditHasClientAddress(ProxyProcess proxy) throws Exception {
    assertThat(curl("", "/healthz")).as(proxy.readLog()).endsWith("ok\n");
    String _ =
        curl(
            "--interface 127.0.0.5 -H 'X-Forwarded-For: 203.0.113.1' -H 'Origin: "
                + publicUrl()
                + "' -d 'name=duty&password=wrong'",
            "/sign-in");
    assertThat(Files.readString(line.southData.resolve("officers/audit.log")))
        .contains("127.0.0.5")
        .doesNotContain("203.0.113.1");
  }

  /**
   * Signs in at South's public URL, exchanges a STOP in each direction, and optionally makes a
   * call.
   */
  private void useThePages(boolean withCall) throws Exception {
    try (Playwright playwright = OfficerBrowser.createPlaywright();
        Browser browser =
            OfficerBrowser.launchChromium(
                playwright,
                "--use-fake-device-for-media-stream",
                "--use-fake-ui-for-media-stream");
        OfficerBrowser south =
            OfficerBrowser.openSignInPage(browser, line.southData, publicUrl())) {
      south.fillField("name", "duty").fillField("password", PASSWORD);
      south.page().locator("input[name=password]").press("Enter");
      south.awaitText("#who", "Duty").navigateTo("/");
      assertThat(south.page().context().cookies()).isNotEmpty().allMatch(each -> each.secure);

      String incoming = TwoPartyLine.submit(line.northData, "stop");
      south.awaitText(".alarm-banner", "STOP from North").pressKey("F2");
      TwoPartyLine.awaitJson(
          line.northData,
          "message list",
          all ->
              all.valueStream()
                  .anyMatch(each ->
                      each.get("id").asString().equals(incoming)
                          && each.get("delivery").hasNonNull("accepted")));
      south.page().evaluate("sessionStorage.clear()");
      south.pressKey("F8");
      TwoPartyLine.awaitJson(line.northData, "message alarms", alarms -> !alarms.isEmpty());
      if (withCall) {
        south.page().waitForURL("**/messages/**");
        try (OfficerBrowser north = OfficerBrowser.open(browser, line.northData)) {
          call(south.navigateTo("/calls"), north.navigateTo("/calls"));
        }
      }
    }
  }

  /** Makes a call, and waits until the fake microphone's beep has arrived in both directions. */
  private static void call(OfficerBrowser south, OfficerBrowser north) {
    south.pressKey("F7");
    north.pressButton("Call from South", "Answer");
    for (OfficerBrowser each : List.of(south, north)) {
      each.page()
          .waitForFunction("() => document.querySelector('[data-call-part=output]')?.value > 0");
    }
  }
}
