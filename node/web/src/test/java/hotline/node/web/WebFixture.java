package hotline.node.web;

import hotline.api.access.Rights;
import hotline.api.page.OwnAccount;
import hotline.api.page.Pages;
import hotline.api.request.Right;
import hotline.api.view.Content;
import hotline.node.officer.OfficerSigner;
import hotline.node.site.SiteConfig;
import hotline.node.web.http.ServerConfig;
import hotline.record.cbor.CborMap;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Officer;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A test fixture that runs the web server with a fake node, {@link RandomLineApi}. Its HTTP client
 * can act as a browser or use the API token.
 */
public final class WebFixture implements AutoCloseable {
  /** The time allowed for a request to arrive. It is long enough to outlast a pause of the JVM. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);

  public final RandomLineApi fakeNode;
  public final LineServer server;
  final Path tokenFile;
  final EchoPages pages = new EchoPages();

  private final HttpClient client;

  public WebFixture(Path folder, long seed) throws IOException {
    this(
        folder,
        seed,
        HttpClient.newBuilder().cookieHandler(new CookieManager()).build(),
        SiteConfig.DIRECT,
        REQUEST_TIMEOUT);
  }

  /** Starts a server that is configured for a reverse proxy. */
  WebFixture(Path folder, SiteConfig site) throws IOException {
    this(folder, 1, HttpClient.newHttpClient(), site, REQUEST_TIMEOUT);
  }

  private WebFixture(
      Path folder, long seed, HttpClient browser, SiteConfig site, Duration requestTimeout)
      throws IOException {
    client = browser;
    fakeNode = new RandomLineApi(seed);
    tokenFile = folder.resolve("api.token");
    ServerConfig settings =
        new ServerConfig("127.0.0.1", 0, tokenFile, "north", "a", requestTimeout).withSite(site);
    server =
        LineServer.start(
            settings, fakeNode.api(), new RandomLineApi.EchoPeers(), pages, () -> "up 1\n");
  }

  /** Restarts the server, and returns a fixture that uses the same client and cookies. */
  WebFixture restartServer() throws IOException {
    return restart(REQUEST_TIMEOUT);
  }

  /** Restarts the server for a test that waits until an incomplete request is cut off. */
  public WebFixture restartWithShortTimeout() throws IOException {
    return restart(Duration.ofSeconds(2));
  }

  private WebFixture restart(Duration requestTimeout) throws IOException {
    server.close();
    return new WebFixture(
        tokenFile.resolveSibling(""), 1, client, SiteConfig.DIRECT, requestTimeout);
  }

  /** Fake pages that echo the request. */
  public static final class EchoPages implements Pages {
    final java.util.concurrent.atomic.AtomicInteger sentResponseCount =
        new java.util.concurrent.atomic.AtomicInteger();

    /**
     * For each submission of the signed form: the id of the officer's key, "node" if only the node
     * signed, or the error message if the officer's signature was invalid.
     */
    final List<String> signerPerSubmission = new java.util.concurrent.CopyOnWriteArrayList<>();

    private Response signStatement() {
      String signer;
      try {
        signer =
            OfficerSigner.current()
                .orElseThrow()
                .sign(
                    LineId.of(new byte[LineId.BYTES]),
                    new Officer.Act(1, Mode.LIVE, CborMap.empty()),
                    1,
                    false)
                .map(each -> each.keyId().toString())
                .orElse("node");
      } catch (OfficerSigner.InvalidSignatureException e) {
        signer = e.sentence().toString();
      }
      signerPerSubmission.add(signer);
      return Response.of(200, "text/plain", signer.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Response renderPage(Request request) {
      if (request.path().equals("/act/speak/signed")) {
        return signStatement();
      }
      String echo =
          request.csrf()
              + "\n"
              + request.method()
              + " "
              + request.path()
              + " "
              + request.form()
              + " "
              + request.kept();
      byte[] body = echo.getBytes(StandardCharsets.UTF_8);
      return new Response(
          200,
          "text/plain",
          Content.of(body),
          null,
          Map.of("post", "ops"),
          sentResponseCount::incrementAndGet);
    }

    @Override
    public Response renderAlarms(Request request, boolean fromMemory) {
      return Response.of(200, "text/html", "<p>none</p>".getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<Response> findAsset(String path) {
      return path.equals("/assets/1/a.css")
          ? Optional.of(Response.of(200, "text/css", new byte[0]))
          : Optional.empty();
    }

    @Override
    public Response renderLinkPage(String address) {
      return Response.of(200, "text/plain", address.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Response renderSignInPage(CharSequence sentence) {
      return Response.of(
          200, "text/plain", ("sign in: " + sentence).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Response renderAccountPage(Request request, OwnAccount account) {
      String echo = account.sessions().size() + " sessions " + account.result();
      return Response.of(200, "text/plain", echo.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Response renderRefusalPage(Request request, String code, CharSequence sentence) {
      return Response.of(403, "text/plain", code.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<Rights.Denial> findDenial(Request request) {
      Right requiredRight =
          request.path().startsWith("/act/decide")
              ? Right.DECIDE
              : request.path().startsWith("/act/speak") ? Right.SPEAK : Right.URGENT;
      return request.visitor().hasRight(requiredRight)
          ? Optional.empty()
          : Optional.of(new Rights.Denial("not-your-role", Sentence.verbatim("Not yours.")));
    }

    @Override
    public Response renderSignedOutPage(CharSequence sentence) {
      return Response.of(401, "text/plain", sentence.toString().getBytes(StandardCharsets.UTF_8));
    }
  }

  public URI uri(String path) {
    return URI.create("http://127.0.0.1:" + server.port() + path);
  }

  public String bearerHeader() {
    try {
      return "Bearer " + Files.readString(tokenFile).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  public HttpResponse<String> getWithToken(String path) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(uri(path)).header("Authorization", bearerHeader()));
  }

  public HttpResponse<String> postWithToken(String path, String json)
      throws IOException, InterruptedException {
    return send(
        HttpRequest.newBuilder(uri(path))
            .header("Authorization", bearerHeader())
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json)));
  }

  public HttpResponse<String> getAsBrowser(String path) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(uri(path)));
  }

  /**
   * Submits a form as a browser would from one of the server's own pages, with a matching {@code
   * Origin} header.
   */
  public HttpResponse<String> submitForm(String path, String encodedForm)
      throws IOException, InterruptedException {
    return send(
        formRequest(path, encodedForm).header("Origin", "http://127.0.0.1:" + server.port()));
  }

  public HttpRequest.Builder formRequest(String path, String encodedForm) {
    return HttpRequest.newBuilder(uri(path))
        .header("Content-Type", "application/x-www-form-urlencoded")
        .POST(BodyPublishers.ofString(encodedForm));
  }

  /** Returns the lines of the pages' event stream, which ends when the server closes it. */
  public Stream<String> openEventStream() throws IOException, InterruptedException {
    return client
        .send(HttpRequest.newBuilder(uri("/events")).build(), HttpResponse.BodyHandlers.ofLines())
        .body();
  }

  /**
   * Signs in by opening a new one-time link, and returns the session's CSRF token. The client
   * retains the session cookie.
   */
  public String signInByLink() throws IOException, InterruptedException {
    send(
        HttpRequest.newBuilder(URI.create(server.issuePageLink()))
            .header("Sec-Fetch-Site", "none"));
    return getAsBrowser("/").body().lines().findFirst().orElseThrow();
  }

  /** Sends raw bytes and returns everything received until the server closes the connection. */
  public String sendRawAndReadUntilClosed(String bytes) throws IOException {
    StringBuilder all = new StringBuilder();
    try (Socket socket = new Socket(java.net.InetAddress.getLoopbackAddress(), server.port())) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
      for (int next = socket.getInputStream().read();
          next >= 0;
          next = socket.getInputStream().read()) {
        all.append((char) next);
      }
    } catch (SocketException e) {
      // A server that closes with unread input resets the connection. Its response has already been
      // read.
    }
    return all.toString();
  }

  /**
   * Sends a raw request and returns the first bytes of the response, or an empty string if there is
   * none.
   */
  public String sendRawRequest(List<String> headLines, String body) throws IOException {
    try (Socket socket = new Socket(java.net.InetAddress.getLoopbackAddress(), server.port())) {
      socket.setSoTimeout(60_000);
      String head = String.join("\r\n", headLines) + "\r\n\r\n";
      socket.getOutputStream().write((head + body).getBytes(StandardCharsets.ISO_8859_1));
      socket.getOutputStream().flush();
      byte[] buffer = new byte[8_192];
      int length = socket.getInputStream().read(buffer);
      return length < 0 ? "" : new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
    server.close();
  }
}
