package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.TwoPartyLine;
import hotline.testkit.TestClock;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A browser or a program that calls one node over HTTP. It retains cookies. */
final class SiteVisitor {
  /** The password of every local account. */
  static final String PASSWORD = "public-password-of-a-test";

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final byte[] OPUS_SILENCE = {(byte) 0xf8, (byte) 0xff, (byte) 0xfe};

  private final String origin;
  private final Map<String, String> cookies = new TreeMap<>();

  SiteVisitor(String origin) {
    this.origin = origin;
  }

  /** Requests a path of the node, with the given pairs of header names and values. */
  HttpResponse<String> get(String path, String... headers) throws Exception {
    HttpRequest.Builder request = newRequest(path);
    return send(headers.length == 0 ? request : request.headers(headers));
  }

  /** Returns the status with which the API answers an empty request that bears a token. */
  int statusWithToken(String method, String path, String token) throws Exception {
    return send(newApiRequest(token, path, method.equals("GET") ? null : "{}")).statusCode();
  }

  /** Calls the API with a token and further headers. A null body makes the request a GET. */
  JsonNode call(String token, String path, @Nullable String body, String... headers)
      throws Exception {
    HttpRequest.Builder request = newApiRequest(token, path, body);
    return JsonMapper.shared()
        .readTree(send(headers.length == 0 ? request : request.headers(headers)).body());
  }

  /** Posts to the API, and returns before the response has arrived. */
  CompletableFuture<?> postWithoutWaiting(String token, String path, String body) {
    return HTTP.sendAsync(
        newApiRequest(token, path, body).build(), HttpResponse.BodyHandlers.discarding());
  }

  private HttpRequest.Builder newApiRequest(String token, String path, @Nullable String body) {
    HttpRequest.Builder request =
        newRequest("/line/v1/" + path).header("Authorization", "Bearer " + token);
    return body == null
        ? request
        : request.header("Content-Type", "application/json").POST(BodyPublishers.ofString(body));
  }

  /** Returns whether the node shows this visitor its pages. */
  boolean isAdmitted() throws Exception {
    return get("/messages").statusCode() == 200;
  }

  /** Submits the sign-in form of a local account, and returns whether it was admitted. */
  boolean signIn(String name) throws Exception {
    postForm("/sign-in", "name=" + name + "&password=" + PASSWORD + "&code=");
    return isAdmitted();
  }

  /** Submits the encoded fields of a form. */
  void postForm(String path, String fields) throws Exception {
    send(
        newRequest(path)
            .header("Origin", origin)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString(fields)));
  }

  /** Signs in as the site's provider's user of this name, and returns whether it was admitted. */
  boolean signInAtProvider(LineSite site, String name) throws Exception {
    site.provider.user.putAll(Map.of("sub", "id-" + name, "preferred_username", name));
    HttpResponse<String> departure = get("/sign-in/sso");
    assertThat(departure.statusCode()).as(departure.body()).isEqualTo(303);
    String form = get(departure.headers().firstValue("Location").orElseThrow()).body();
    HttpResponse<String> arrival = get(form.replaceFirst(".*href='(.*)'.*", "$1"));
    get(arrival.headers().firstValue("Refresh").orElseThrow().substring("0; url=".length()));
    return isAdmitted();
  }

  /** A page's connection to a call. */
  static final class CallSocket implements WebSocket.Listener {
    /** Completes when a packet of the other party has arrived. */
    final CompletableFuture<Boolean> heard = new CompletableFuture<>();

    /** Completes with the node's first status message. */
    final CompletableFuture<String> joined = new CompletableFuture<>();

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
      joined.complete(text.toString());
      socket.request(1);
      return CompletableFuture.completedStage(true);
    }

    @Override
    public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer packet, boolean last) {
      if (packet.hasRemaining() && packet.get() == 0) {
        heard.complete(true);
      }
      socket.request(1);
      return CompletableFuture.completedStage(true);
    }
  }

  /** Joins a connected call from its first packet on, and sends one packet of silence. */
  CallSocket speak(String call) {
    CallSocket listener = new CallSocket();
    String address = origin.replace("http", "ws") + "/voice/" + call + "?page=a-page-id&from=0";
    WebSocket socket =
        HTTP.newWebSocketBuilder()
            .header("Origin", origin)
            .header("Cookie", cookieHeader())
            .buildAsync(URI.create(address), listener)
            .join();
    assertThat(listener.joined)
        .succeedsWithin(Duration.ofMinutes(1))
        .asString()
        .doesNotContain("refused");
    socket.sendBinary(ByteBuffer.allocate(7).putInt(0).put(OPUS_SILENCE).flip(), true).join();
    return listener;
  }

  /** Returns the cookies in the form of the header {@code Cookie}. */
  String cookieHeader() {
    return cookies.entrySet().stream()
        .map(cookie -> cookie.getKey() + "=" + cookie.getValue())
        .collect(Collectors.joining("; "));
  }

  /** Adopts the cookies that {@link #cookieHeader} has returned. */
  SiteVisitor withCookies(String header) {
    for (String cookie : header.split("; ", -1)) {
      storeCookie(cookie);
    }
    return this;
  }

  private void storeCookie(String cookie) {
    String[] parts = cookie.split("[=;]", 3);
    cookies.put(parts[0], parts[1]);
  }

  private HttpRequest.Builder newRequest(String path) {
    return HttpRequest.newBuilder(URI.create(origin).resolve(path)).timeout(Duration.ofMinutes(1));
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    if (!cookies.isEmpty()) {
      request.header("Cookie", cookieHeader());
    }
    HttpClient client = TestClock.isRealTime() ? HTTP : TwoPartyLine.newHttpClient();
    var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    response.headers().allValues("Set-Cookie").forEach(this::storeCookie);
    return response;
  }
}
