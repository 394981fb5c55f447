package hotline.node.web;

import hotline.api.BuildInfo;
import hotline.api.RefusalCodes;
import hotline.api.auth.Visitor;
import hotline.api.page.LayerSource;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.PathTemplate;
import hotline.api.request.Right;
import hotline.node.account.Accounts;
import hotline.node.account.AuditFollower;
import hotline.node.account.AuditLog;
import hotline.node.account.RestoreMark;
import hotline.node.account.ScopedToken;
import hotline.node.peer.PeerEndpoints;
import hotline.node.site.TrustedProxies;
import hotline.node.sso.SingleSignOn;
import hotline.node.tls.ConnectionLimiter;
import hotline.node.web.auth.AccessGuard;
import hotline.node.web.auth.ApiAuthenticator;
import hotline.node.web.auth.ApiToken;
import hotline.node.web.auth.FailedAttempts;
import hotline.node.web.auth.ScopedTokenGuard;
import hotline.node.web.auth.SessionFile;
import hotline.node.web.auth.Sessions;
import hotline.node.web.auth.Tickets;
import hotline.node.web.auth.TokenProof;
import hotline.node.web.auth.VisitorLookup;
import hotline.node.web.http.EventStreams;
import hotline.node.web.http.Exchange;
import hotline.node.web.http.HostNames;
import hotline.node.web.http.HttpAdapter;
import hotline.node.web.http.HttpListener;
import hotline.node.web.http.Problem;
import hotline.node.web.http.RenderLimiter;
import hotline.node.web.http.Route;
import hotline.node.web.http.ServerConfig;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import hotline.node.web.routes.ApiRoutes;
import hotline.node.web.routes.DownloadAudit;
import hotline.node.web.routes.LayerRoutes;
import hotline.node.web.routes.MonitoringRoutes;
import hotline.node.web.routes.OpenApi;
import hotline.node.web.routes.OwnAccountRoutes;
import hotline.node.web.routes.PageRoutes;
import hotline.node.web.routes.PeerCallLimiter;
import hotline.node.web.routes.PeerRoutes;
import hotline.node.web.routes.SignInRoutes;
import hotline.node.web.routes.VoiceSockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /line/v1} and the pages. Without TLS, on loopback, it can also serve {@code
 * /peer/v1}, which {@link PeerServer} serves otherwise.
 */
public final class LineServer implements AutoCloseable {
  private final Sessions sessions;
  private final AccessGuard accessGuard;
  private final VisitorLookup visitors;
  private final ApiAuthenticator apiAuthenticator;
  private final ScopedTokenGuard scopedTokens;
  private final DownloadAudit downloadAudit;
  private final Tickets tickets;
  private final AuditFollower auditFollower;
  private final RenderLimiter renderLimiter;
  private final PageRoutes pageRoutes;
  private final PeerRoutes peerRoutes;
  private final List<Route> routes;
  private final MonitoringRoutes monitoringRoutes;
  private final EventStreams eventStreams;

  /**
   * The streams without the record's entries, for the pages of accounts that await confirmation.
   */
  private final EventStreams alarmStreams;

  private final VoiceSockets voiceSockets;
  private final HttpListener listener;
  private final HostNames hostNames;
  private final LayerRoutes layerRoutes;
  private final TrustedProxies trustedProxies;
  private final boolean servesPeerApi;
  private final ConnectionLimiter connections;

  /** The OpenAPI document, built at the first request to keep startup fast. Guarded by this. */
  private byte @Nullable [] openApi;

  private LineServer(
      ServerConfig settings,
      LineApi line,
      PeerEndpoints peers,
      Pages pages,
      Supplier<String> metrics,
      SingleSignOn singleSignOn,
      LayerSource layers)
      throws IOException {
    ApiToken token = ApiToken.loadOrCreate(settings.tokenFile());
    InstantSource clock = InstantSource.system();
    tickets = new Tickets(clock, token::generation);
    InetSocketAddress address = settings.bindAddress();
    hostNames = HostNames.of(settings, address.getAddress());
    layerRoutes =
        new LayerRoutes(
            layers, hostNames, RestoreMark.of(Accounts.inDataFolder(settings.dataFolder())));
    trustedProxies = settings.site().trustedProxies();
    sessions =
        new Sessions(
            new SessionFile(settings.dataFolder().resolve("sessions.json")),
            clock,
            token::generation);
    accessGuard =
        new AccessGuard(
            token,
            sessions,
            new FailedAttempts(clock),
            sessionCookieName(settings, token),
            hostNames);
    visitors = new VisitorLookup(Accounts.inDataFolder(settings.dataFolder()), clock, singleSignOn);
    renderLimiter = new RenderLimiter(() -> line.urgentOnly().isPresent());
    apiAuthenticator = new ApiAuthenticator(accessGuard, visitors, line);
    SignInRoutes signIn = new SignInRoutes(pages, accessGuard, tickets, visitors, singleSignOn);
    OwnAccountRoutes ownAccount =
        new OwnAccountRoutes(settings.dataFolder(), sessions, accessGuard, visitors, signIn);
    scopedTokens = new ScopedTokenGuard(accessGuard, settings.dataFolder(), clock);
    downloadAudit =
        new DownloadAudit(line, AuditLog.of(Accounts.inDataFolder(settings.dataFolder())));
    auditFollower = new AuditFollower(AuditLog.of(Accounts.inDataFolder(settings.dataFolder())));
    this.pageRoutes =
        new PageRoutes(line, pages, accessGuard, signIn, ownAccount, visitors, renderLimiter);
    this.peerRoutes = new PeerRoutes(peers, new PeerCallLimiter());
    servesPeerApi = settings.servesPeerApi();
    eventStreams = new EventStreams(line);
    alarmStreams = new EventStreams(line.fromMemory());
    voiceSockets = new VoiceSockets(line, accessGuard, visitors);
    routes = new ArrayList<>(ApiRoutes.of(line));
    routes.addAll(builtInRoutes(metrics));
    monitoringRoutes = new MonitoringRoutes(settings.dataFolder(), line, accessGuard, metrics);
    ServerConfig.TlsSettings tlsSettings = settings.tlsSettings();
    connections =
        tlsSettings == null ? new ConnectionLimiter() : tlsSettings.tlsPort().connections();
    listener =
        HttpListener.of(
            address,
            "--listen",
            tlsSettings == null ? null : tlsSettings.tlsPort(),
            connections,
            settings.bodyTimeout(),
            Long.MAX_VALUE, // Each route refuses a body with its own limit.
            exchange -> HttpAdapter.handle(exchange, () -> handle(exchange)));
  }

  /** Starts a server without single sign-on or map layers. */
  public static LineServer start(
      ServerConfig settings,
      LineApi line,
      PeerEndpoints peers,
      Pages pages,
      Supplier<String> metrics)
      throws IOException {
    return start(
        settings,
        line,
        peers,
        pages,
        metrics,
        SingleSignOn.none(settings.dataFolder()),
        LayerSource.NONE);
  }

  /**
   * Starts the server.
   *
   * @throws IOException if the port is in use, or other machines could reach the address without
   *     TLS
   */
  public static LineServer start(
      ServerConfig settings,
      LineApi line,
      PeerEndpoints peers,
      Pages pages,
      Supplier<String> metrics,
      SingleSignOn singleSignOn,
      LayerSource layers)
      throws IOException {
    LineServer server = new LineServer(settings, line, peers, pages, metrics, singleSignOn, layers);
    server.listener.start();
    server.auditFollower.start();
    return server;
  }

  /**
   * Creates a server for a simulated node. It does not listen, and answers only {@link #respondTo}.
   */
  public static LineServer withoutPort(
      ServerConfig settings, LineApi line, PeerEndpoints peers, Pages pages) throws IOException {
    SingleSignOn none = SingleSignOn.none(settings.dataFolder());
    return new LineServer(settings, line, peers, pages, () -> "", none, LayerSource.NONE);
  }

  /** Answers a request for a page or the API that has not arrived through the port. */
  public WebResponse respondTo(WebRequest request) {
    return HttpAdapter.respond(request.method(), () -> dispatch(request));
  }

  private static String sessionCookieName(ServerConfig settings, ApiToken token) {
    return "hotline-" + settings.party() + "-" + settings.node() + "-" + token.fingerprint();
  }

  private Optional<WebResponse> handle(Exchange exchange) {
    WebRequest incoming = exchange.toWebRequest().resolveClient(trustedProxies);
    Optional<WebResponse> monitoringResponse = monitoringRoutes.handle(incoming);
    if (monitoringResponse.isPresent()) {
      return monitoringResponse;
    }
    accessGuard.requireKnownHost(incoming);
    connectionOwner(incoming).ifPresent(exchange::setOwner);
    if (isEventStream(incoming)) {
      streamEvents(incoming, exchange);
      return Optional.empty();
    }
    if (VoiceSockets.matches(incoming)) {
      voiceSockets.serve(incoming, exchange);
      return Optional.empty();
    }
    return Optional.of(dispatch(incoming));
  }

  /**
   * Returns the connection's owner: an account, a browser session, or the holders of a token. A
   * session that has been ended has none, so that it cannot use up the share of its account.
   */
  private Optional<Object> connectionOwner(WebRequest request) {
    Optional<ScopedToken> scopedToken = scopedTokens.findValidToken(request);
    if (scopedToken.isPresent()) {
      return Optional.of(scopedToken.get());
    }
    return accessGuard.hasApiToken(request)
        ? Optional.of(accessGuard)
        : accessGuard
            .findSession(request)
            .filter(each -> each.account().isEmpty() || visitors.findAccount(each).isPresent())
            .map(session -> session.account().<Object>map(a -> a).orElse(session));
  }

  private WebResponse dispatch(WebRequest request) {
    return PeerRoutes.peerApiPath(request)
        .map(subPath -> handlePeerRequest(request, subPath))
        .or(() ->
            request
                .segmentsAfterPrefix("line", "v1")
                .map(subPath -> audited(request, subPath, handleApiRequest(request, subPath))))
        .or(() -> layerRoutes.handle(request))
        .orElseGet(() -> audited(request, request.segments(), pageRoutes.handle(request)));
  }

  private WebResponse audited(WebRequest request, List<String> path, WebResponse response) {
    return downloadAudit.logged(request, path, () -> userNameOf(request), response);
  }

  /** Returns the name of the request's token or account, as the audit log writes it. */
  private String userNameOf(WebRequest request) {
    return accessGuard.hasApiToken(request)
        ? "machine"
        : scopedTokens
            .findValidToken(request)
            .map(ScopedToken::name)
            .or(() -> accessGuard.findSession(request).flatMap(Sessions.Session::account))
            .orElse("?");
  }

  /**
   * Serves the peer API if other nodes use this port. Otherwise, on an unencrypted port, it serves
   * only the files of the record. The caller must then be authenticated, because every account on
   * the machine can reach that port.
   */
  private WebResponse handlePeerRequest(WebRequest request, List<String> subPath) {
    if (servesPeerApi) {
      return peerRoutes.handle(request, subPath);
    }
    if (hostNames.usesHttps()) {
      throw Problem.newException(
          404, RefusalCodes.ELSEWHERE, "The peer API is served on the peer port (peer-listen).");
    }
    if (scopedTokens.authenticateReader(request).isEmpty()) {
      Visitor _ = apiAuthenticator.authenticate(request);
    }
    return peerRoutes.serveLogFile(request, subPath);
  }

  private WebResponse handleApiRequest(WebRequest request, List<String> subPath) {
    if (subPath.equals(List.of("openapi.json"))) {
      return WebResponse.of(200, "application/json", openApiDocument());
    }
    if (subPath.equals(List.of(TokenProof.ENDPOINT_PATH))) {
      return WebResponse.text(200, scopedTokens.answerTokenChallenge(request))
          .withHeader(TokenProof.RELEASE_HEADER, BuildInfo.CURRENT.version());
    }
    Optional<ScopedToken> scopedToken = scopedTokens.authenticate(request);
    Visitor visitor =
        scopedToken.isPresent() ? Visitor.SCOPED_TOKEN : apiAuthenticator.authenticate(request);
    List<String> methods = new ArrayList<>();
    for (Route route : routes) {
      Optional<Map<String, String>> parts = PathTemplate.match(route.template(), subPath);
      if (parts.isPresent()) {
        if (route.method().equals(request.method())) {
          Route.Call call = new Route.Call(request, parts.get(), visitor);
          if (scopedToken.isPresent()) {
            return scopedTokens.runIfPermitted(
                scopedToken.get(), route, call, () -> runHandler(route, call));
          }
          apiAuthenticator.authorise(call);
          return runHandler(route, call);
        }
        methods.add(route.method());
      }
    }
    if (methods.isEmpty()) {
      throw Route.notFoundException("address");
    }
    String allowed = String.join(", ", methods);
    return WebResponse.problem(
            Problem.of(405, RefusalCodes.METHOD, "This address supports only " + allowed + "."))
        .withHeader("Allow", allowed);
  }

  private WebResponse runHandler(Route route, Route.Call call) {
    return route.method().equals("GET")
        ? renderLimiter.runWithPermit(call.visitor(), () -> route.handler().handle(call))
        : route.handler().handle(call);
  }

  private synchronized byte[] openApiDocument() {
    if (openApi == null) {
      openApi = OpenApi.generateDocument(routes);
    }
    return openApi;
  }

  /** Returns the routes that the server implements itself. */
  private List<Route> builtInRoutes(Supplier<String> metrics) {
    return List.of(
        new Route(
            "POST",
            "/tickets",
            "A one-time link that opens the page",
            List.of(),
            new Route.Body.NoBody(),
            new Route.ResponseType.SingleObject(Ticket.class),
            _ -> {
              String expires =
                  InstantSource.system().instant().plus(Tickets.TICKET_LIFETIME).toString();
              return WebResponse.json(200, new Ticket(issuePageLink(), expires));
            }),
        new Route(
            "GET",
            "/events",
            "Changes as they happen; resumes after Last-Event-ID",
            List.of(),
            new Route.Body.NoBody(),
            new Route.ResponseType.Events(),
            _ -> {
              throw new IllegalStateException("streams are answered before dispatch");
            }),
        new Route(
            "GET",
            "/metrics",
            "Counters in Prometheus text",
            List.of(),
            new Route.Body.NoBody(),
            new Route.ResponseType.Bytes("text/plain"),
            _ -> WebResponse.text(200, metrics.get())));
  }

  private static boolean isEventStream(WebRequest request) {
    return request.method().equals("GET")
        && (request.path().equals("/events") || request.path().equals("/line/v1/events"));
  }

  private void streamEvents(WebRequest request, Exchange exchange) {
    Object user = connectionOwner(request).orElse("");
    EventStreams streams = eventStreams;
    EventStreams.Subscriber subscriber;
    if (request.path().equals("/events")) {
      streams = pageRoutes.isUnconfirmed(request) ? alarmStreams : eventStreams;
      subscriber =
          new EventStreams.Subscriber(
              user,
              pageRoutes.mayAcknowledgeAlarms(request),
              () -> true,
              pageRoutes.alarmRenderer(request));
    } else if (scopedTokens.authenticateReader(request).isPresent()) {
      subscriber =
          new EventStreams.Subscriber(
              user, false, () -> scopedTokens.findValidToken(request).isPresent(), null);
    } else {
      boolean mayAcknowledge = apiAuthenticator.authenticate(request).hasRight(Right.URGENT);
      subscriber =
          new EventStreams.Subscriber(user, mayAcknowledge, () -> isStillAuthorised(request), null);
    }
    long next = EventStreams.firstIndexToSend(request.header().apply("Last-Event-ID"));
    streams.streamEvents(exchange, next, subscriber);
  }

  private boolean isStillAuthorised(WebRequest request) {
    try {
      Visitor _ = apiAuthenticator.authenticate(request);
      return true;
    } catch (Problem.ProblemException e) {
      return false;
    }
  }

  /** Returns whether the port is open, or has been closed by an orderly stop. */
  public boolean isPortHealthy() {
    return !listener.hasFailed();
  }

  /** Returns the port on which the server listens. */
  public int port() {
    return listener.port();
  }

  /**
   * Returns a new link that opens the node's web interface. The link works once, within ten
   * minutes.
   */
  public String issuePageLink() {
    return Objects.toString(hostNames.publicUrl(), baseUrl()) + "/open?ticket=" + tickets.issue();
  }

  /** Returns the URL at which the server is reached from this machine. */
  public String baseUrl() {
    return hostNames.scheme() + "://" + hostNames.primaryHost() + ":" + port();
  }

  @Override
  public void close() {
    eventStreams.close();
    alarmStreams.close();
    voiceSockets.close();
    listener.stop();
    sessions.close();
    auditFollower.close();
    connections.close();
  }

  /** A single-use link that opens the node's web interface, and the time at which it expires. */
  record Ticket(String url, String expires) {}
}
