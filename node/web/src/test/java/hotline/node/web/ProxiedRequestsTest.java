package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.site.SiteConfig;
import hotline.node.site.TrustedProxies;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the requests that reverse proxies make. The long suite also runs real proxies. */
class ProxiedRequestsTest {
  private static final String PUBLIC_URL = "https://hotline.example:8443";

  @TempDir private Path folder;

  private WebFixture startBehindProxy(String trustedProxy) throws IOException {
    return new WebFixture(
        folder,
        new SiteConfig(URI.create(PUBLIC_URL), TrustedProxies.parse(List.of(trustedProxy)), null));
  }

  /** Redeems a new one-time link with the given headers, and returns the whole response. */
  private static String openLink(WebFixture web, String method, String... headers)
      throws IOException {
    String link = web.server.issuePageLink();
    assertThat(link).startsWith(PUBLIC_URL + "/open?ticket=");
    List<String> lines = new ArrayList<>();
    lines.add(method + " " + link.substring(PUBLIC_URL.length()) + " HTTP/1.0");
    lines.addAll(List.of(headers));
    return web.sendRawAndReadUntilClosed(String.join("\r\n", lines) + "\r\n\r\n");
  }

  @Test
  void signInWorksWhetherTheProxyPassesShortensOrReplacesTheHost() throws IOException {
    try (WebFixture web = startBehindProxy("127.0.0.1")) {
      for (String host :
          List.of("hotline.example:8443", "hotline.example", "127.0.0.1:" + web.server.port())) {
        assertThat(openLink(web, "POST", "Host: " + host, "Origin: " + PUBLIC_URL))
            .as(host)
            .startsWith("HTTP/1.1 303")
            .contains("; Secure");
      }
    }
  }

  @Test
  void otherHostsAndOriginsAreRefusedWhateverIsForwarded() throws IOException {
    try (WebFixture web = startBehindProxy("127.0.0.1")) {
      assertThat(openLink(web, "POST", "Host: evil.example", "X-Forwarded-Host: hotline.example"))
          .startsWith("HTTP/1.1 421");
      for (String origin :
          List.of(
              "https://evil.example", "http://hotline.example:8443", "https://hotline.example")) {
        assertThat(openLink(web, "POST", "Host: hotline.example:8443", "Origin: " + origin))
            .as(origin)
            .startsWith("HTTP/1.1 403");
      }
    }
  }

  @Test
  void auditHasTheAddressThatATrustedProxyAppended() throws IOException {
    assertThat(auditAfterForwardedSignIn("127.0.0.1"))
        .contains("198.51.100.7")
        .doesNotContain("203.0.113.1");
  }

  @Test
  void auditIgnoresTheHeaderOfAnyOtherClient() throws IOException {
    assertThat(auditAfterForwardedSignIn("192.0.2.1"))
        .contains("127.0.0.1")
        .doesNotContain("198.51.100.7");
  }

  private String auditAfterForwardedSignIn(String trustedProxy) throws IOException {
    Accounts.inDataFolder(folder).add(new Account("duty", "Duty", Role.OFFICER, null, null));
    try (WebFixture web = startBehindProxy(trustedProxy)) {
      assertThat(
              openLink(
                  web,
                  "POST",
                  "Host: hotline.example",
                  "Origin: " + PUBLIC_URL,
                  "X-Forwarded-For: 203.0.113.1",
                  "X-Forwarded-For: 198.51.100.7"))
          .startsWith("HTTP/1.1 303");
    }
    return Files.readString(folder.resolve("officers/audit.log"));
  }

  @Test
  void mailScannerBehindALocalProxyDoesNotUseUpALink() throws IOException {
    try (WebFixture web = startBehindProxy("192.0.2.1")) {
      assertThat(
              openLink(
                  web,
                  "GET",
                  "Host: hotline.example",
                  "Sec-Fetch-Site: none",
                  "X-Forwarded-For: 198.51.100.7"))
          .startsWith("HTTP/1.1 200")
          .doesNotContain("Set-Cookie");
    }
  }

  @Test
  void http10ClientGetsOneResponseAndAClosedConnection() throws IOException {
    try (WebFixture web = new WebFixture(folder, 1)) {
      String request = "GET /healthz HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n";
      assertThat(web.sendRawAndReadUntilClosed(request + request))
          .containsOnlyOnce("HTTP/1.1 200")
          .endsWith("\r\n\r\nok\n");
    }
  }

  @Test
  void http10RequestWithoutHostReachesOnlyTheHealthChecks() throws IOException {
    try (WebFixture web = new WebFixture(folder, 1)) {
      for (String check : List.of("GET /healthz", "HEAD /healthz", "OPTIONS /healthz")) {
        for (String headers : List.of("", "X-Host: a\r\nHostname: b\r\n", "hOsT: a\r\n")) {
          assertThat(web.sendRawAndReadUntilClosed(check + " HTTP/1.0\r\n" + headers + "\r\n"))
              .as("%s %s", check, headers)
              .startsWith("HTTP/1.1 200");
        }
      }
      for (String other :
          List.of(
              "GET /",
              "GET /sign-in",
              "GET /line/v1/events",
              "GET /healthz/sign-in",
              "POST /healthz",
              "OPTIONS /metrics")) {
        assertThat(web.sendRawAndReadUntilClosed(other + " HTTP/1.0\r\n\r\n"))
            .as(other)
            .startsWith("HTTP/1.1 421");
      }
      assertThat(web.sendRawAndReadUntilClosed("GET /metrics HTTP/1.0\r\n\r\n"))
          .startsWith("HTTP/1.1 401");
      assertThat(
              web.sendRawAndReadUntilClosed("GET /healthz HTTP/1.1\r\nConnection: close\r\n\r\n"))
          .startsWith("HTTP/1.1 400");
    }
  }

  @Test
  void eventStreamAsksProxiesNotToBufferIt() throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      HttpClient client = HttpClient.newHttpClient();
      HttpResponse<Stream<String>> response =
          client.send(
              HttpRequest.newBuilder(web.uri("/line/v1/events"))
                  .header("Authorization", web.bearerHeader())
                  .build(),
              HttpResponse.BodyHandlers.ofLines());
      client.shutdownNow();
      assertThat(response.headers().firstValue("X-Accel-Buffering")).contains("no");
    }
  }
}
