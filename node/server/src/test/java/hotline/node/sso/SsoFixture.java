package hotline.node.sso;

import static hotline.api.page.SignInOptions.START_PATH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.api.page.LayerSource;
import hotline.api.view.Views;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.account.PasswordHash;
import hotline.node.base.Warnings;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.SecretFiles;
import hotline.node.web.LineServer;
import hotline.node.web.RandomLineApi;
import hotline.node.web.WebFixture;
import hotline.node.web.http.ServerConfig;
import hotline.testkit.FreePort;
import hotline.testkit.MockIdentityProvider;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * A web server with single sign-on against a {@link MockIdentityProvider}. Its pages echo each
 * request: {@code /act/urgent} needs the right to send a STOP, {@code /act/speak} that of an
 * officer, and {@code /act/decide} that of a supervisor.
 */
final class SsoFixture implements AutoCloseable {
  static final String PASSWORD = "correct horse battery";

  private static final PasswordHash PASSWORD_HASH = PasswordHash.of(PASSWORD, new SecureRandom());
  private static final Duration GENEROUS_TIMEOUT = Duration.ofSeconds(60);

  final MockIdentityProvider provider = new MockIdentityProvider();
  final Accounts accounts;
  final String origin;

  /** How far the clock of single sign-on is ahead of the real one. */
  volatile Duration clockOffset = Duration.ZERO;

  private final Path folder;
  private final int port = FreePort.next();

  /** The client is replaced at a restart, so that it cannot reuse a connection that has closed. */
  private HttpClient client;

  private Warnings warnings;
  private SingleSignOn singleSignOn;
  private LineServer server;

  SsoFixture(Path folder) throws IOException {
    this.folder = folder;
    this.accounts = Accounts.inDataFolder(folder);
    this.origin = "http://127.0.0.1:" + port;
    SecretFiles.replace(folder.resolve("sso.secret"), MockIdentityProvider.CLIENT_SECRET + "\n");
    start(GENEROUS_TIMEOUT);
  }

  private void start(Duration timeout) throws IOException {
    client = HttpClient.newHttpClient();
    warnings = new Warnings(Instant::now, () -> {});
    singleSignOn =
        new SingleSignOn(folder, warnings, () -> Instant.now().plus(clockOffset), timeout);
    configure("");
    server =
        LineServer.start(
            new ServerConfig("127.0.0.1", port, folder.resolve("api.token"), "north", "a"),
            new RandomLineApi(1).api(),
            new RandomLineApi.EchoPeers(),
            new WebFixture.EchoPages(),
            () -> "",
            singleSignOn,
            LayerSource.NONE);
  }

  /** Applies the usual settings, with further lines in the table {@code [sso]}. */
  void configure(String lines) throws IOException {
    configure(provider.issuer(), lines);
  }

  void configure(String issuer, String lines) throws IOException {
    String toml =
        """
        party = 'north'
        peer-listen = '127.0.0.1:0'
        public-url = '%s'
        [sso]
        issuer = '%s'
        client-id = 'hotline'
        client-secret-file = 'sso.secret'
        %s
        [sso.roles]
        hotline-officer = 'officer'
        hotline-supervisor = 'supervisor'
        staff = 'viewer'
        """
            .formatted(origin, issuer, lines);
    singleSignOn.prepare(NodeConfigFile.parse(toml).toNodeConfig(folder).sso()).run();
  }

  void turnOff() throws IOException {
    singleSignOn.prepare(null).run();
  }

  /** An action on the data folder. */
  interface Maintenance {
    void run() throws IOException;
  }

  void restart(Maintenance whileStopped) throws IOException {
    stop();
    whileStopped.run();
    start(GENEROUS_TIMEOUT);
  }

  void restartWithTimeout(Duration timeout) throws IOException {
    stop();
    start(timeout);
  }

  private void stop() {
    client.shutdownNow();
    server.close();
    singleSignOn.close();
  }

  SingleSignOn singleSignOn() {
    return singleSignOn;
  }

  String pageLink() {
    return server.issuePageLink();
  }

  /** Returns the text of an active warning, or an empty string. */
  String warning(String code) {
    return warnings.activeWarnings().stream()
        .filter(each -> each.code().equals(code))
        .map(Views.Trouble::sentence)
        .collect(Collectors.joining());
  }

  List<String> audit() throws IOException {
    return AuditLog.of(accounts).readLatestEvents(1_000).stream()
        .map(event -> event.what() + " " + event.name())
        .toList();
  }

  void addLocalAccount(String name, String officer) throws IOException {
    accounts.add(new Account(name, officer, Role.OFFICER, PASSWORD_HASH, null));
  }

  Browser newBrowser() {
    return new Browser();
  }

  /** A browser with its own cookies, which follows no redirect by itself. */
  final class Browser {
    final Map<String, String> cookies = new ConcurrentHashMap<>();

    HttpResponse<String> get(String url, String... headers) throws Exception {
      HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(origin).resolve(url));
      return send(headers.length == 0 ? request : request.headers(headers));
    }

    HttpResponse<String> post(String path, String form) throws Exception {
      return send(
          HttpRequest.newBuilder(URI.create(origin + path))
              .header("Origin", origin)
              .header("Content-Type", "application/x-www-form-urlencoded")
              .POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    /** Submits a form of the session's pages, and returns the status. */
    int submit(String path) throws Exception {
      return submit(path, "x=y").statusCode();
    }

    HttpResponse<String> submit(String path, String fields) throws Exception {
      String csrf = get("/").body().lines().findFirst().orElseThrow().replaceAll("\\W", "");
      return post(path, "csrf=" + csrf + "&" + fields);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
      cookies.entrySet().stream()
          .map(cookie -> cookie.getKey() + "=" + cookie.getValue())
          .reduce((first, second) -> first + "; " + second)
          .ifPresent(all -> request.header("Cookie", all));
      var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
      for (String cookie : response.headers().allValues("Set-Cookie")) {
        String[] parts = cookie.split("[=;]", 3);
        cookies.put(parts[0], parts[1]);
      }
      return response;
    }

    /** Starts a sign-in, and returns the URL to which the provider sends the browser back. */
    String visitProvider() throws Exception {
      HttpResponse<String> departure = get(START_PATH);
      assertThat(departure.statusCode()).as(departure.body()).isEqualTo(303);
      String page = get(departure.headers().firstValue("Location").orElseThrow()).body();
      return page.replaceFirst(".*href='(.*)'.*", "$1");
    }

    /** Returns to the node, and follows the refresh of its intermediate page. */
    HttpResponse<String> returnTo(String callbackUrl) throws Exception {
      String refresh = get(callbackUrl).headers().firstValue("Refresh").orElseThrow();
      return get(refresh.substring("0; url=".length()));
    }

    HttpResponse<String> trySingleSignOn() throws Exception {
      return returnTo(visitProvider());
    }

    Browser signedIn() throws Exception {
      HttpResponse<String> response = trySingleSignOn();
      assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
      return this;
    }

    Browser signedInLocally(String name) throws Exception {
      assertThat(tryPassword(name, PASSWORD)).isEqualTo(303);
      return this;
    }

    int tryPassword(String name, String password) throws Exception {
      return post("/sign-in", "name=" + name + "&password=" + password.replace(' ', '+'))
          .statusCode();
    }

    boolean hasSession() throws Exception {
      return get("/").statusCode() == 200;
    }
  }

  @Override
  public void close() {
    stop();
    provider.close();
  }
}
