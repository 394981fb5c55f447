package hotline.node.web.auth;

import hotline.api.RefusalCodes;
import hotline.api.access.Rights;
import hotline.api.auth.Visitor;
import hotline.api.query.LineApi;
import hotline.node.web.http.Problem;
import hotline.node.web.http.Route;
import hotline.node.web.http.WebRequest;
import java.util.List;
import java.util.Optional;

/**
 * Authenticates and authorises the callers of {@code /line/v1}. The API token has all rights, and a
 * signed-in user has the rights of their role. Scoped tokens are refused here; only {@link
 * ScopedTokenGuard} accepts them.
 */
public final class ApiAuthenticator {
  /** The header that carries the session's CSRF token, which other sites' pages cannot know. */
  static final String CSRF_TOKEN_HEADER = "X-Hotline-Form";

  private final AccessGuard accessGuard;
  private final VisitorLookup visitorLookup;
  private final LineApi line;

  public ApiAuthenticator(AccessGuard accessGuard, VisitorLookup visitorLookup, LineApi line) {
    this.accessGuard = accessGuard;
    this.visitorLookup = visitorLookup;
    this.line = line;
  }

  /** Returns the authenticated caller, or refuses the request. */
  public Visitor authenticate(WebRequest request) {
    accessGuard.requireOwnOrigin(request);
    if (accessGuard.hasApiToken(request)) {
      return Visitor.LINK;
    }
    Visitor caller =
        findSession(request)
            .flatMap(visitorLookup::findVisitor)
            .filter(visitor -> visitor.way() == Visitor.Way.SIGNED_IN)
            .map(
                each -> request.method().equals("GET") ? Rights.consideringWatch(each, line) : each)
            .orElseThrow(() -> unauthenticatedException(request));
    if (caller.unconfirmed() && !request.method().equals("POST")) {
      throw unconfirmedException();
    }
    return caller;
  }

  /** Returns the error for an account, token or layer that awaits confirmation after a restore. */
  public static Problem.ProblemException unconfirmedException() {
    return Problem.newException(
        403,
        RefusalCodes.UNCONFIRMED,
        "This node was restored from a backup, so only urgent messages are permitted until its"
            + " administrator runs hotline officer confirm.");
  }

  /**
   * Returns the error for an unauthenticated call. The call counts as a failed attempt only if it
   * presented credentials.
   */
  private Problem.ProblemException unauthenticatedException(WebRequest request) {
    String detail =
        "Send a scoped token, or the content of DATA/api.token, as Authorization: Bearer.";
    boolean hasCredentials =
        request.header().apply("Authorization").isPresent()
            || request.header().apply("Cookie").isPresent();
    return hasCredentials
        ? accessGuard.recordFailedAttempt("token", detail)
        : Problem.newException(401, RefusalCodes.TOKEN, detail);
  }

  /** Returns the request's session. A request with an {@code Authorization} header has none. */
  private Optional<Sessions.Session> findSession(WebRequest request) {
    return request.header().apply("Authorization").isPresent()
        ? Optional.empty()
        : accessGuard.findSession(request);
  }

  /** Refuses a call that the caller is not allowed to make. */
  public void authorise(Route.Call call) {
    WebRequest request = call.request();
    Visitor visitor = call.visitor();
    boolean isWrite = !request.method().equals("GET");
    if (visitor.way() != Visitor.Way.SIGNED_IN) {
      if (isWrite) {
        visitorLookup.auditTokenUse(request.clientAddress());
      }
      return;
    }
    if (!isWrite) {
      AccessGuard.rejectCrossSiteRead(request);
      return;
    }
    accessGuard.rejectCrossSiteWrite(request);
    accessGuard.requireCsrfToken(
        request, request.header().apply(CSRF_TOKEN_HEADER).map(List::of).orElse(List.of()));
    List<String> path = request.segmentsAfterPrefix("line", "v1").orElseThrow();
    if (visitor.unconfirmed() && !Rights.isActingFormPath("/act/" + String.join("/", path))) {
      // This is a query, which uses POST only because it has a body.
      throw unconfirmedException();
    }
    var action = new Rights.AttemptedAction(path, call::bodyStringField);
    // The watch is looked up only if it is needed, so that a STOP never waits for the record.
    Rights.findDenial(visitor, action, line)
        .flatMap(_ -> Rights.findDenial(Rights.consideringWatch(visitor, line), action, line))
        .ifPresent(denial -> {
          int status = denial.equals(Rights.Denial.UNKNOWN_ACTION) ? 404 : 403;
          throw Problem.newException(status, denial.code(), denial.sentence());
        });
    findSession(request)
        .ifPresent(session -> {
          visitorLookup.recordActivity(session);
          visitorLookup.auditIfLapsed(session, visitor, request);
        });
  }
}
