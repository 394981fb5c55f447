package hotline.node.web.auth;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.TokenScope;
import hotline.api.request.Operations;
import hotline.api.request.Right;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.account.ScopedTokens;
import hotline.node.keys.SecretFiles;
import hotline.node.web.WebFixture;
import hotline.testkit.GateTest;
import hotline.testkit.Released;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests named API tokens, and the rotation of {@code api.token}, against the real web server. */
@Timeout(120)
class ScopedTokenWebTest {
  /** The changes that each scope permits, written independently of {@link ScopeTable}. */
  private static final Map<TokenScope, String> PERMITTED_POSTS =
      Map.of(
          TokenScope.READ,
          "",
          TokenScope.DECLARE,
          "/notices(/batch|/draft|/check|/scramble|/./(shift|exact|retime|meeting|ready|take-off|state|lock|flown-by|find-shift|find-moves))?"
              + "|/import(/review|/declare)?|/notices/./(reschedule|take-off-time|change|private-state)"
              + "|/past-flights/end",
          TokenScope.URGENT,
          "/stop|/keep-out|/messages/./details",
          TokenScope.ADMINISTER,
          "/feeds/./run|/host/sequencer|/keys|/connectors/./test");

  private static final Instant FAR_FUTURE = Instant.parse("2999-01-01T00:00:00Z");

  @TempDir private Path folder;
  private final HttpClient client = HttpClient.newHttpClient();
  private WebFixture web;
  private ScopedTokens tokens;

  @BeforeEach
  void setUp() throws IOException {
    web = new WebFixture(folder, 1);
    tokens = ScopedTokens.inDataFolder(folder);
  }

  @AfterEach
  void tearDown() {
    client.shutdownNow();
    web.close();
  }

  private String createToken(String name, TokenScope... scopes) throws IOException {
    return tokens.create(name, List.of(scopes), FAR_FUTURE, Instant.now()).secret();
  }

  private HttpRequest.Builder request(String token, String path) {
    return HttpRequest.newBuilder(web.uri(path)).header("Authorization", "Bearer " + token);
  }

  private HttpResponse<String> get(String token, String path) throws Exception {
    return client.send(request(token, path).build(), BodyHandlers.ofString());
  }

  private HttpResponse<String> post(String token, String path, String body) throws Exception {
    return client.send(
        request(token, path)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body))
            .build(),
        BodyHandlers.ofString());
  }

  /** Returns the operations of an OpenAPI document in the notation of {@link ScopeTable}. */
  private static Set<String> routesOf(String openApi) {
    JsonNode paths = JsonMapper.shared().readTree(openApi).get("paths");
    Set<String> routes = new TreeSet<>();
    for (String path : paths.propertyNames()) {
      for (String method : paths.get(path).propertyNames()) {
        String template = path.substring("/line/v1".length()).replaceAll("\\{\\w+}", "*");
        routes.add(method.toUpperCase(Locale.ROOT) + " " + template);
      }
    }
    return routes;
  }

  private Set<String> servedRoutes() throws Exception {
    return routesOf(web.getWithToken("/line/v1/openapi.json").body());
  }

  @Test
  @GateTest
  void everyRouteIsRefusedUnlessOneOfTheTokensScopesPermitsIt() throws Exception {
    Set<String> routes = servedRoutes();
    assertThat(routes).hasSizeGreaterThan(150).contains("POST /tickets", "GET /events");
    List<List<TokenScope>> grants = new ArrayList<>();
    grants.add(List.of(TokenScope.values()));
    grants.getFirst().forEach(scope -> grants.add(List.of(scope)));
    for (List<TokenScope> grant : grants) {
      String token = createToken("t" + grants.indexOf(grant), grant.toArray(TokenScope[]::new));
      for (String route : routes) {
        boolean isRead = route.startsWith("GET ");
        String path = route.substring(route.indexOf(' ') + 1).replace("*", "7");
        boolean permitted =
            isRead
                ? grant.contains(TokenScope.READ) && ScopeTable.SCOPES_BY_ROUTE.containsKey(route)
                : grant.stream().map(PERMITTED_POSTS::get).anyMatch(path::matches);
        if (permitted && path.equals("/events")) {
          continue; // A permitted stream does not end. The tests below open it.
        }
        web.fakeNode.receivedCalls.clear();
        HttpResponse<String> response =
            isRead ? get(token, "/line/v1" + path) : post(token, "/line/v1" + path, "{}");
        if (permitted) {
          assertThat(response.statusCode()).as("%s %s", grant, route).isNotIn(401, 403);
        } else {
          assertThat(response.statusCode()).as("%s %s", grant, route).isEqualTo(403);
          assertThat(response.body()).contains("\"token-scope\"");
          assertThat(web.fakeNode.receivedCalls).as("%s %s", grant, route).isEmpty();
        }
      }
    }
  }

  @Test
  void tableListsOnlyServedRoutesAndEveryReleasedQuery() throws Exception {
    assertThat(servedRoutes()).containsAll(ScopeTable.SCOPES_BY_ROUTE.keySet());
    assertThat(routesOf(Released.latest().readText("openapi.json")))
        .filteredOn(route -> route.startsWith("GET "))
        .filteredOn(route -> !route.matches("GET /(calls/./(audio|proof.*)|positions.*)"))
        .isNotEmpty()
        .isSubsetOf(ScopeTable.SCOPES_BY_ROUTE.keySet());
    assertThat(servedRoutes())
        .filteredOn(route -> route.matches("POST /(tickets|layers)|GET /calls/./(audio|proof.*)"))
        .as("routes that yield a credential or a recording")
        .hasSize(5)
        .doesNotContainAnyElementsOf(ScopeTable.SCOPES_BY_ROUTE.keySet());
    assertThat(ScopeTable.SCOPES_BY_ROUTE.keySet())
        .noneMatch(route -> route.contains("/positions"));
    assertThat(ScopeTable.findScope("GET", "/notices/{id}/added-later", _ -> "")).isEmpty();
    assertThat(ScopeTable.findScope("POST", "/notices/added-later", _ -> "")).isEmpty();
  }

  @Test
  void scopeGrantsOnlyOperationsOfItsOwnRights() {
    Map<TokenScope, Set<Right>> rights =
        Map.of(
            TokenScope.DECLARE, Set.of(Right.SPEAK),
            TokenScope.URGENT, Set.of(Right.URGENT),
            TokenScope.ADMINISTER, Set.of(Right.MACHINE, Right.TEST_CONNECTORS));
    for (Operations.Endpoint endpoint : Operations.all()) {
      ScopeTable.findScope("POST", endpoint.path(), _ -> "")
          .ifPresent(scope ->
              assertThat(rights.get(scope))
                  .as(endpoint.path())
                  .contains(endpoint.operation().right()));
    }
  }

  @Test
  void urgentTokenSendsOnlyUrgentMessages() throws Exception {
    String urgent = createToken("button", TokenScope.URGENT);
    String others = createToken("rest", TokenScope.READ, TokenScope.DECLARE, TokenScope.ADMINISTER);
    String message = "{\"kind\": %s, \"to\": [], \"notices\": [], \"readsBack\": false}";
    for (String kind : List.of("\"STOP\"", "\"distress\"", "\"Warning\"")) {
      String body = message.formatted(kind);
      assertThat(post(urgent, "/line/v1/messages", body).statusCode()).as(kind).isEqualTo(200);
      assertThat(post(others, "/line/v1/messages", body).statusCode()).as(kind).isEqualTo(403);
    }
    web.fakeNode.receivedCalls.clear();
    for (String kind :
        List.of(
            "\"TEXT\"",
            "\"QUERY\"",
            "\"CONFLICT\"",
            "\"LINE-CHECK\"",
            "[\"STOP\"]",
            "\"STOP\", \"kind\": \"TEXT\"",
            "\"TEXT\", \"kind\": \"STOP\"",
            "\"STOP\", \"translates\": \"00\"")) {
      assertThat(post(urgent, "/line/v1/messages", message.formatted(kind)).statusCode())
          .as(kind)
          .isEqualTo(403);
    }
    assertThat(web.fakeNode.receivedCalls).isEmpty();
  }

  @Test
  void warningFromATokenCannotLiftAStopRingOrEndACallOrEndAnArrangement() throws Exception {
    String token = createToken("all", TokenScope.values());
    String id = "[" + "4a".repeat(32) + "]";
    String message =
        "{\"kind\": \"%s\", \"text\": \"%s\", \"to\": [], \"notices\": [], \"readsBack\": false}";
    for (String text :
        List.of(
            "LIFTED: our STOP " + id,
            " LIFTED: our STOP " + id + " ",
            "CALL: please answer by voice or telephone.",
            "CALL ENDED: hung-up " + id,
            "ARRANGEMENT ENDED: we no longer keep to it. Tell your pilot. " + id)) {
      assertThat(post(token, "/line/v1/messages", message.formatted("warning", text)).body())
          .as(text)
          .contains("\"token-scope\"");
      assertThat(post(token, "/line/v1/messages", message.formatted("STOP", text)).statusCode())
          .as("a STOP with the text " + text)
          .isEqualTo(200);
    }
    for (String text : List.of("", "CALL: tower on 121.5", "LIFTED: the fog")) {
      assertThat(post(token, "/line/v1/messages", message.formatted("WARNING", text)).statusCode())
          .as(text)
          .isEqualTo(200);
    }
  }

  @Test
  void tokenWithEveryScopeOpensNoPage() throws Exception {
    String token = createToken("all", TokenScope.values());
    assertThat(post(token, "/line/v1/tickets", "").statusCode()).isEqualTo(403);
    for (String path : List.of("/", "/events", "/admin/tokens", "/open?ticket=" + token)) {
      assertThat(get(token, path).statusCode()).as(path).isEqualTo(401);
    }
    assertThat(post(token, "/act/urgent", "").statusCode()).isEqualTo(401);
  }

  @Test
  void fileHoldsNothingThatAuthenticates() throws Exception {
    String token = createToken("reader", TokenScope.READ);
    String hash = tokens.listAll().getFirst().hash();
    assertThat(folder.resolve("officers/tokens.json"))
        .content()
        .doesNotContain(token.substring(token.length() - 43));
    String sameId = token.substring(0, token.length() - 43);
    for (String wrong : List.of(hash, sameId + hash.substring(0, 43), token + "x")) {
      assertThat(get(wrong, "/line/v1/line").statusCode()).isEqualTo(401);
    }
    assertThat(get(token, "/line/v1/line").statusCode()).isEqualTo(200);
  }

  @Test
  void damagedFileRefusesNamedTokensButNotTheApiToken() throws Exception {
    String token = createToken("button", TokenScope.URGENT);
    SecretFiles.replace(folder.resolve("officers/tokens.json"), "{\"tokens\": [{}]}");
    assertThat(post(token, "/line/v1/stop", "").statusCode()).isEqualTo(401);
    assertThat(web.postWithToken("/line/v1/stop", "").statusCode()).isEqualTo(200);
  }

  @Test
  void auditNamesTheTokenAndEachOperationOnce() throws Exception {
    String token = createToken("button", TokenScope.URGENT);
    for (int i = 0; i < 3; i++) {
      post(token, "/line/v1/stop", "");
      post(token, "/line/v1/tickets", "");
    }
    assertThat(AuditLog.of(Accounts.inDataFolder(folder)).readLatestEvents(10))
        .extracting(each -> String.join(" ", each.what(), each.name(), each.from(), each.detail()))
        .containsExactly(
            "by-token button 127.0.0.1 POST /stop", "token-denied button 127.0.0.1 POST /tickets");
  }

  /** Opens the event stream, and waits for its first line. */
  private Iterator<String> openStream(String token) throws Exception {
    var response = client.send(request(token, "/line/v1/events").build(), BodyHandlers.ofLines());
    assertThat(response.statusCode()).isEqualTo(200);
    Iterator<String> lines = response.body().iterator();
    assertThat(lines.hasNext()).isTrue();
    return lines;
  }

  /** Returns once the server has ended the stream. The test times out if it never does. */
  private static void readToEnd(Iterator<String> stream) {
    stream.forEachRemaining(_ -> assertThat(Thread.currentThread().isInterrupted()).isFalse());
  }

  @Test
  void revocationEndsAnOpenStream() throws Exception {
    String token = createToken("reader", TokenScope.READ);
    Iterator<String> stream = openStream(token);
    tokens.revoke("reader");
    readToEnd(stream);
    createToken("reader", TokenScope.READ);
    assertThat(get(token, "/line/v1/line").statusCode()).isEqualTo(401);
  }

  @Test
  void expiryEndsAnOpenStream() throws Exception {
    String token = createToken("reader", TokenScope.READ);
    Iterator<String> stream = openStream(token);
    Path file = folder.resolve("officers/tokens.json");
    SecretFiles.replace(file, Files.readString(file).replace("2999-01-01", "2001-01-01"));
    readToEnd(stream);
    HttpResponse<String> response = get(token, "/line/v1/line");
    assertThat(response.statusCode()).isEqualTo(401);
    assertThat(response.body()).contains("\"token-expired\"", "2001-01-01");
  }

  @Test
  void rotationEndsTheOldTokenWithItsStreamsAndLinksAndTheirSessions() throws Exception {
    Path file = folder.resolve("api.token");
    String old = Files.readString(file).strip();
    String named = createToken("reader", TokenScope.READ);
    String cookieSuffix = ApiToken.loadOrCreate(file).fingerprint();
    web.signInByLink();
    URI unusedLink = URI.create(web.server.issuePageLink());
    Iterator<String> stream = openStream(old);

    ApiToken.rotate(file);
    ApiToken.rotate(file);

    readToEnd(stream);
    assertThat(get(old, "/line/v1/line").statusCode()).isEqualTo(401);
    assertThat(web.getWithToken("/line/v1/line").statusCode()).isEqualTo(200);
    assertThat(get(named, "/line/v1/line").statusCode()).isEqualTo(200);
    assertThat(
            client
                .send(HttpRequest.newBuilder(unusedLink).build(), BodyHandlers.discarding())
                .statusCode())
        .isEqualTo(401);
    assertThat(web.getAsBrowser("/").statusCode()).isEqualTo(401);
    assertThat(ApiToken.loadOrCreate(file).fingerprint()).isEqualTo(cookieSuffix);
  }
}
