package hotline.node.web.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.node.web.WebFixture;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the server rejects malformed, oversized and unauthorised requests with the right
 * errors.
 */
@RealTime
class UntrustedWebRequestsTest {
  @TempDir Path folder;
  private WebFixture web;

  @BeforeEach
  void setUp() throws IOException {
    web = new WebFixture(folder, 1);
  }

  @AfterEach
  void tearDown() {
    web.close();
  }

  private void assertRefused(HttpResponse<String> response, int status, String code) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    assertThat(response.body()).contains("\"code\":\"" + code + "\"");
    assertThat(web.fakeNode.receivedCalls).isEmpty();
  }

  @GateTest
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "[]",
        "{",
        "{\"post\": \"ops\"}",
        "{\"post\": null, \"officer\": \"a\"}",
        "{\"post\": \"ops\", \"officer\": \"a\", \"extra\": 1}",
        "{\"post\": \"ops\", \"post\": \"duty\", \"officer\": \"a\"}",
        "{\"post\": 7, \"officer\": \"a\"}",
        "{\"post\": \"ops\", \"officer\": 7}",
        "{\"post\": \"ops\", \"officer\": null}",
        "{\"post\": \"ops\", \"officer\": \"a\", \"message\": \"11\"}",
        "{\"post\": \"ops\", \"officer\": \"\\ud800\"}",
        "{\"post\": \"ops\", \"officer\": \"\\u0000\"}",
        "{\"post\": \"ops\", \"officer\": \"a\"} trailing",
        "{\"post\": [[[[[[[[[[[[[[[[1]]]]]]]]]]]]]]]], \"officer\": \"a\"}"
      })
  void jsonThatDoesNotMatchTheSchemaExactlyIsRejected(String body) throws Exception {
    assertRefused(web.postWithToken("/line/v1/messages/00/accept", body), 400, "json-malformed");
  }

  @Test
  void wrongContentTypePathQueryOrMethodIsRejected() throws Exception {
    assertRefused(
        web.send(
            HttpRequest.newBuilder(web.uri("/line/v1/offers"))
                .header("Authorization", web.bearerHeader())
                .header("Content-Type", "text/plain")
                .POST(BodyPublishers.ofString("{}"))),
        415,
        "content-type");
    assertRefused(web.getWithToken("/line/v1/nothing"), 404, "unknown");
    assertRefused(web.getWithToken("/line/v1/record/entries/minus"), 400, "index-malformed");
    assertRefused(web.getWithToken("/line/v1/messages?limit=1001"), 400, "query-malformed");
    assertRefused(web.getWithToken("/line/v1/messages?limit=1&limit=2"), 400, "query-malformed");
    assertRefused(web.getWithToken("/line/v1/notices?all=maybe"), 400, "query-malformed");
    assertRefused(web.getWithToken("/line/v1/stop"), 405, "method");
    assertThat(web.getWithToken("/line/v1/stop").headers().firstValue("Allow")).contains("POST");
  }

  @Test
  void bodiesAreBoundedBeforeTheyAreRead() throws Exception {
    // The request announces a large body but does not send it. This shows that the server responds
    // without waiting for the body, and avoids a connection reset that could lose the response.
    String oversizedResponse =
        web.sendRawRequest(
            List.of(
                "POST /line/v1/offers/00/refuse HTTP/1.1",
                "Host: 127.0.0.1:" + web.server.port(),
                "Authorization: " + web.bearerHeader(),
                "Content-Type: application/json",
                "Content-Length: " + (BodyReader.TEXT_BODY_BYTES_MAX + 1)),
            "{");
    assertThat(oversizedResponse).startsWith("HTTP/1.1 413");
    assertThat(web.fakeNode.receivedCalls).isEmpty();
    String response =
        web.sendRawRequest(
            List.of(
                "POST /peer/v1/urgent HTTP/1.1",
                "Host: 127.0.0.1:" + web.server.port(),
                "Content-Length: 16385"),
            "x");
    assertThat(response).startsWith("HTTP/1.1 413");
  }

  @GateTest
  @Test
  void unreadBodyIsNotParsedAsAnotherRequest() throws Exception {
    web = web.restartWithShortTimeout();
    String host = "Host: 127.0.0.1:" + web.server.port() + "\r\n";
    String inner = "GET /line/v1/openapi.json HTTP/1.1\r\n" + host + "\r\n";
    String urgent = "POST /peer/v1/urgent HTTP/1.1\r\n" + host;
    for (String bytes :
        List.of(
            urgent + "Content-Length: 17000\r\n\r\n" + inner,
            urgent + "Transfer-Encoding: chunked\r\n\r\nzz\r\n" + inner,
            "POST /nowhere HTTP/1.1\r\n"
                + host
                + ("Connection: close\r\nContent-Length: " + inner.length() + "\r\n\r\n")
                + inner)) {
      assertThat(web.sendRawAndReadUntilClosed(bytes).split("\r\nDate: ", -1)).as(bytes).hasSize(2);
    }
  }

  @GateTest
  @Test
  void malformedHttpGetsAProblemResponse() throws Exception {
    web = web.restartWithShortTimeout();
    for (String bytes :
        List.of(
            "GET / HTTP/1.1\r\n\r\n",
            "POST /peer/v1/urgent HTTP/1.1\r\nHost: 127.0.0.1:"
                + web.server.port()
                + "\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n")) {
      assertThat(web.sendRawAndReadUntilClosed(bytes))
          .startsWith("HTTP/1.1 400")
          .contains("application/problem+json", "\"code\":\"http-malformed\"");
    }
  }

  @GateTest
  @Test
  void stalledRequestBodyTimesOut() throws Exception {
    web = web.restartWithShortTimeout();
    String response =
        web.sendRawRequest(
            List.of(
                "POST /peer/v1/urgent HTTP/1.1",
                "Host: 127.0.0.1:" + web.server.port(),
                "Content-Length: 100"),
            "only this");
    assertThat(response).matches("(?s)|HTTP/1.1 408.*"); // The server may close without responding.
    assertThat(web.getAsBrowser("/peer/v1/record/checkpoint").statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"evil.example", "127.0.0.1", "127.0.0.1:1", "localhost.evil.example", ""})
  void foreignHostHeaderIsRejected(String host) throws Exception {
    String response =
        web.sendRawRequest(List.of("GET / HTTP/1.1", "Host: " + host, "Connection: close"), "");
    assertThat(response)
        .satisfiesAnyOf(
            one -> assertThat(one).startsWith("HTTP/1.1 421"),
            one -> assertThat(one).startsWith("HTTP/1.1 400"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/peer/v1/record/../api.token",
        "/peer/v1/record/tile/%2e%2e/%2e%2e/api.token",
        "/peer/v1/record/tile/0/..%2f..%2fapi.token",
        "/peer/v1/record/tile//0",
        "/peer/v1/record/tile/0/%00",
        "/peer/v1/record/tile/0/A",
        "/peer/v1/record/api.token",
        "/peer/v1/keys/0",
        "/peer/v1/record/tile/0/%5c..%5c",
        "/%2e%2e/api.token",
        "/assets/../api.token",
        "/assets/%zz"
      })
  void pathTraversalIsRejected(String path) throws Exception {
    String host = "Host: 127.0.0.1:" + web.server.port();
    String response =
        web.sendRawRequest(List.of("GET " + path + " HTTP/1.1", host, "Connection: close"), "");
    assertThat(response).matches("(?s)HTTP/1.1 40[014].*").doesNotContain("RECORD");
  }

  @Test
  void peerEndpointsNeedNoTokenAndSetNoCookie() throws Exception {
    HttpResponse<String> tile = web.getAsBrowser("/peer/v1/record/tile/0/x001/067.p/5");
    assertThat(tile.body()).isEqualTo("RECORD tile/0/x001/067.p/5");
    assertThat(tile.headers().firstValue("Set-Cookie")).isEmpty();
    assertThat(tile.headers().firstValue("Cache-Control").orElse("")).contains("immutable");
    assertThat(web.getAsBrowser("/peer/v1/record/checkpoint").headers().firstValue("Cache-Control"))
        .contains("no-store");
    HttpResponse<String> echo =
        web.send(
            HttpRequest.newBuilder(web.uri("/peer/v1/details"))
                .POST(BodyPublishers.ofString("bytes")));
    assertThat(echo.body()).isEqualTo("bytes");
  }

  /**
   * The response to a HEAD request must have no body, because a client would read that body as the
   * start of the next response.
   */
  @Test
  void headResponseHasNoBody() throws Exception {
    String host = "Host: 127.0.0.1:" + web.server.port();
    for (String path : List.of("/peer/v1/record/checkpoint", "/peer/v1/nothing")) {
      String response = web.sendRawRequest(List.of("HEAD " + path + " HTTP/1.1", host), "");
      assertThat(response).endsWith("\r\n\r\n").containsPattern("Content-Length: [1-9]");
    }
  }

  @Test
  void apiRequiresTheToken() throws Exception {
    assertRefused(web.getAsBrowser("/line/v1/line"), 401, "token");
    assertRefused(
        web.send(
            HttpRequest.newBuilder(web.uri("/line/v1/line")).header("Authorization", "Bearer x")),
        401,
        "token");
    web.signInByLink();
    assertRefused(web.getAsBrowser("/line/v1/line"), 401, "token");
    assertRefused(
        web.send(
            HttpRequest.newBuilder(web.uri("/line/v1/line"))
                .header("Authorization", web.bearerHeader())
                .header("Origin", "http://127.0.0.1:1")),
        403,
        "wrong-origin");
  }

  @Test
  void credentialGuessingIsThrottledWithoutLockingOutValidUsers() throws Exception {
    for (int i = 0; i < 20; i++) {
      assertThat(web.getAsBrowser("/open?ticket=guess" + i).statusCode()).isEqualTo(401);
    }
    assertThat(web.getAsBrowser("/open?ticket=guess").statusCode()).isEqualTo(429);
    HttpRequest.Builder guessedToken = HttpRequest.newBuilder(web.uri("/line/v1/line"));
    assertRefused(
        web.send(guessedToken.header("Authorization", "Bearer x")), 429, "too-many-attempts");
    assertRefused(web.getAsBrowser("/line/v1/line"), 401, "token");
    assertThat(web.getWithToken("/line/v1/line").statusCode()).isEqualTo(200);
    assertThat(web.signInByLink()).hasSize(64);
  }

  @Test
  void linkWorksOnceAndSetsANodeSpecificCookie() throws Exception {
    URI link = URI.create(web.server.issuePageLink());
    HttpRequest.Builder typed = HttpRequest.newBuilder(link).header("Sec-Fetch-Site", "none");
    HttpResponse<String> opened = web.send(typed);
    assertThat(opened.statusCode()).isEqualTo(303);
    assertThat(opened.headers().firstValue("Set-Cookie").orElseThrow())
        .matches("hotline-north-a-[0-9a-f]{6}=[\\w-]{43}; Path=/; HttpOnly; SameSite=Strict");
    assertThat(web.send(HttpRequest.newBuilder(link)).statusCode()).isEqualTo(401);
    assertThat(web.getAsBrowser("/").statusCode()).isEqualTo(200);
  }

  /**
   * A one-time sign-in link must not be consumed when a link scanner fetches it or a user follows
   * it from webmail. It is consumed only when the user presses the confirmation button.
   */
  @Test
  void linkFromAnotherSiteIsConsumedOnlyByPressingTheButton() throws Exception {
    URI link = URI.create(web.server.issuePageLink());
    for (String from : List.of("", "cross-site", "same-site")) {
      HttpRequest.Builder request = HttpRequest.newBuilder(link);
      HttpResponse<String> page =
          web.send(from.isEmpty() ? request : request.header("Sec-Fetch-Site", from));
      assertThat(page.statusCode()).as(from).isEqualTo(200);
      assertThat(page.headers().firstValue("Set-Cookie")).isEmpty();
      assertThat(link.toString()).endsWith(page.body());
    }
    String address = link.getRawPath() + "?" + link.getRawQuery();
    assertRefused(web.send(web.formRequest(address, "")), 403, "wrong-origin");
    assertThat(web.submitForm(address, "").statusCode()).isEqualTo(303);
    assertThat(web.getAsBrowser("/").statusCode()).isEqualTo(200);
    assertThat(web.submitForm(address, "").statusCode())
        .as("the link works only once")
        .isEqualTo(401);
  }

  @Test
  void formRequiresCookieOriginAndCsrfToken() throws Exception {
    assertThat(web.submitForm("/act", "csrf=x").statusCode()).isEqualTo(401);
    String csrf = web.signInByLink();
    String own = "http://127.0.0.1:" + web.server.port();
    assertRefused(web.submitForm("/act", "a=b"), 403, "csrf");
    assertRefused(web.submitForm("/act", "csrf=" + "x".repeat(43)), 403, "csrf");
    assertRefused(web.submitForm("/act", "csrf=" + csrf + "&csrf=" + csrf), 403, "csrf");
    String form = "csrf=" + csrf + "&words=a%20b%0Ac";
    assertRefused(web.send(web.formRequest("/act", form)), 403, "wrong-origin");
    for (String origin : List.of("null", "http://127.0.0.1:1", "http://evil.example", own + "/")) {
      assertRefused(
          web.send(web.formRequest("/act", form).header("Origin", origin)), 403, "wrong-origin");
    }
    assertRefused(
        web.send(
            web.formRequest("/act", form)
                .header("Origin", own)
                .header("Sec-Fetch-Site", "same-site")),
        403,
        "wrong-origin");
    HttpResponse<String> accepted = web.submitForm("/act", form);
    assertThat(accepted.statusCode()).isEqualTo(200);
    assertThat(accepted.body()).contains("POST /act", "words=[a b\nc]", "{post=ops}");
  }

  @Test
  void responsesCarryStrictSecurityHeaders() throws Exception {
    web.signInByLink();
    var headers = web.getAsBrowser("/").headers();
    assertThat(headers.firstValue("Content-Security-Policy").orElseThrow())
        .startsWith("default-src 'none';")
        .doesNotContain("unsafe", "http");
    assertThat(headers.firstValue("X-Content-Type-Options")).contains("nosniff");
    assertThat(headers.firstValue("Cache-Control")).contains("no-store");
    assertThat(headers.firstValue("Referrer-Policy")).contains("same-origin");
    assertThat(web.getAsBrowser("/assets/1/a.css").headers().allValues("Cache-Control"))
        .containsExactly("private, max-age=31536000, immutable");
    HttpResponse<String> background =
        web.send(HttpRequest.newBuilder(web.uri("/")).header("Sec-Fetch-Site", "same-site"));
    assertThat(background.statusCode()).isEqualTo(403);
  }

  @Test
  void headerInjectionAndOpenRedirectsAreRejected() throws Exception {
    HttpResponse<String> response = web.getAsBrowser("/open?ticket=a%0d%0aSet-Cookie:%20x=y");
    assertThat(response.statusCode()).isEqualTo(401);
    assertThat(response.headers().firstValue("Set-Cookie")).isEmpty();
    assertThatThrownBy(
            () -> hotline.api.page.Pages.Response.redirect("/a\r\nX: y", java.util.Map.of()))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(
            () -> hotline.api.page.Pages.Response.redirect("//evil.example", java.util.Map.of()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void signingOutEndsTheSession() throws Exception {
    String csrf = web.signInByLink();
    assertThat(web.submitForm("/sign-out", "csrf=" + csrf).statusCode()).isEqualTo(200);
    assertThat(web.getAsBrowser("/").statusCode()).isEqualTo(401);
  }
}
