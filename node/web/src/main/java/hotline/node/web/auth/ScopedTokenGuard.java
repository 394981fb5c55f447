package hotline.node.web.auth;

import hotline.api.RefusalCodes;
import hotline.api.auth.TokenScope;
import hotline.api.view.traffic.SharedPositionAccess;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.account.RestoreMark;
import hotline.node.account.ScopedToken;
import hotline.node.account.ScopedTokens;
import hotline.node.base.RateLimit;
import hotline.node.store.StoredFiles;
import hotline.node.web.http.Problem;
import hotline.node.web.http.Route;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates named API tokens, limits them to their scopes, and audits their use. No other class
 * accepts such a token, so a route that does not consult this guard rejects them.
 *
 * <p>This class is thread-safe.
 */
public final class ScopedTokenGuard {
  private static final Logger LOG = LoggerFactory.getLogger(ScopedTokenGuard.class);

  private final AccessGuard accessGuard;
  private final ScopedTokens tokens;
  private final RestoreMark restoreMark;
  private final AuditLog auditLog;
  private final InstantSource clock;

  /**
   * Limits repeated events, so that a busy program cannot push other events out of the audit log.
   */
  private final RateLimit auditLimit = new RateLimit(1, Duration.ofMinutes(10), System::nanoTime);

  private final RateLimit logLimit = new RateLimit(1, Duration.ofMinutes(1), System::nanoTime);

  public ScopedTokenGuard(AccessGuard accessGuard, Path dataFolder, InstantSource clock) {
    this.accessGuard = accessGuard;
    this.tokens = ScopedTokens.inDataFolder(dataFolder);
    this.restoreMark = RestoreMark.of(Accounts.inDataFolder(dataFolder));
    this.auditLog = AuditLog.of(Accounts.inDataFolder(dataFolder));
    this.clock = clock;
  }

  /** Returns the request's token if it is a scoped token that is neither revoked nor expired. */
  public Optional<ScopedToken> findValidToken(WebRequest request) {
    return findToken(request).filter(token -> !token.isExpiredAt(clock.instant()));
  }

  private Optional<ScopedToken> findToken(WebRequest request) {
    Optional<String> secret =
        request.header().apply("Authorization").flatMap(ApiToken::findBearerToken);
    try {
      return secret.isEmpty() ? Optional.empty() : tokens.findIncludingExpired(secret.get());
    } catch (IOException e) {
      logUnreadableTokens(e);
      return Optional.empty();
    }
  }

  private void logUnreadableTokens(IOException e) {
    if (logLimit.tryAcquire("file")) {
      LOG.atError()
          .addKeyValue("error", StoredFiles.describeFileError(e))
          .log("the scoped tokens cannot be read, so all of them are refused");
    }
  }

  /**
   * Returns the request's scoped token, or empty if it has none and must be authenticated in
   * another way. An expired token is refused.
   */
  public Optional<ScopedToken> authenticate(WebRequest request) {
    Optional<ScopedToken> found = findToken(request);
    if (found.isEmpty()) {
      logIfTokenIsWrong(request);
      return found;
    }
    accessGuard.requireOwnOrigin(request);
    ScopedToken token = found.get();
    if (token.isExpiredAt(clock.instant())) {
      audit("token-expired", token, request, "");
      throw Problem.newException(
          401,
          RefusalCodes.TOKEN_EXPIRED,
          "The token %s expired at %s. Ask the node's administrator for a new one."
              .formatted(token.name(), token.expires()));
    }
    return found;
  }

  private void logIfTokenIsWrong(WebRequest request) {
    if (request.header().apply("Authorization").isPresent()
        && !accessGuard.hasApiToken(request)
        && logLimit.tryAcquire(request.clientAddress())) {
      LOG.atWarn()
          .addKeyValue("event", "wrong-token")
          .addKeyValue("from", request.clientAddress())
          .log("security event");
    }
  }

  /**
   * Works like {@link #authenticate}, and also requires the scope {@code read}. It is for reads
   * that are served outside the table of routes, such as the event stream.
   */
  public Optional<ScopedToken> authenticateReader(WebRequest request) {
    Optional<ScopedToken> found = authenticate(request);
    found.ifPresent(token -> {
      requireScope(token, Optional.of(TokenScope.READ), request, "GET");
      audit("by-token", token, request, "GET");
    });
    return found;
  }

  /**
   * Runs the handler of a route if the token's scopes permit the call, and withholds shared
   * positions from it. The call is audited afterwards, so that a STOP does not wait for the disk.
   */
  public WebResponse runIfPermitted(
      ScopedToken token, Route route, Route.Call call, Supplier<WebResponse> handler) {
    String operation = route.method() + " " + route.template();
    Optional<TokenScope> needed =
        ScopeTable.findScope(route.method(), route.template(), call::bodyStringField);
    requireScope(token, needed, call.request(), operation);
    try {
      return SharedPositionAccess.runWithheld(handler);
    } finally {
      audit("by-token", token, call.request(), route.method().equals("GET") ? "GET" : operation);
    }
  }

  private void requireScope(
      ScopedToken token, Optional<TokenScope> needed, WebRequest request, String operation) {
    if (needed.filter(token.scopes()::contains).isEmpty()) {
      audit("token-denied", token, request, operation);
      String remedy =
          needed
              .map(scope -> "Use a token with the scope " + scope.displayName() + ".")
              .orElse("No scope permits it; use the node's api.token.");
      throw Problem.newException(
          403,
          RefusalCodes.TOKEN_SCOPE,
          "The token %s (%s) may not make this request. %s"
              .formatted(token.name(), token.describeScopes(), remedy));
    }
    boolean isUrgent =
        needed.equals(Optional.of(TokenScope.URGENT)) || operation.equals("GET /alarms");
    if (!isUrgent && restoreMark.isPresent()) {
      audit("token-denied", token, request, operation);
      throw ApiAuthenticator.unconfirmedException();
    }
  }

  private void audit(String event, ScopedToken token, WebRequest request, String operation) {
    // All refusals of a token share one rate limit, because a client could otherwise evade the
    // limit by varying the operation.
    String key = event.equals("by-token") ? operation + " " + request.clientAddress() : event;
    if (auditLimit.tryAcquire(token.id() + " " + key)) {
      auditLog.appendPromptly(
          clock.instant(), event, token.name(), request.clientAddress(), operation);
    }
  }

  /**
   * Proves to a client that this node knows the client's token; see {@link TokenProof}. An unknown
   * id gets the proof for {@code api.token}, which the client then rejects.
   */
  public String answerTokenChallenge(WebRequest request) {
    String machineProof = accessGuard.answerTokenChallenge(request);
    String challenge = request.queryParameter("challenge").orElseThrow();
    Optional<String> id = request.queryParameter("id");
    try {
      return id.isEmpty()
          ? machineProof
          : tokens
              .findById(id.get())
              .map(token -> TokenProof.computeProof(token.hash(), challenge))
              .orElse(machineProof);
    } catch (IOException e) {
      logUnreadableTokens(e);
      return machineProof;
    }
  }
}
