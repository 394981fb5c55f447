package hotline.node.web.auth;

import hotline.api.RefusalCodes;
import hotline.node.account.Account;
import hotline.node.site.TrustedProxies;
import hotline.node.web.http.HostNames;
import hotline.node.web.http.Problem;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import hotline.text.Languages;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the host, origin and credentials of HTTP requests. Unknown host names are refused, to
 * prevent DNS rebinding. An API call must carry the token. A POST from a page must carry its
 * session's cookie and form token, and come from the same origin.
 */
public final class AccessGuard {
  private static final Set<String> SAME_SITE_FETCH_VALUES = Set.of("same-origin", "none");

  private final ApiToken token;
  private final Sessions sessions;
  private final FailedAttempts failedAttempts;
  private final String sessionCookieName;
  private final HostNames hostNames;

  /**
   * Creates the access guard for one node's web server.
   *
   * @param sessionCookieName the name of the session cookie, which is specific to the node because
   *     browsers share cookies between the ports of a machine
   */
  public AccessGuard(
      ApiToken token,
      Sessions sessions,
      FailedAttempts failedAttempts,
      String sessionCookieName,
      HostNames hostNames) {
    this.token = token;
    this.sessions = sessions;
    this.failedAttempts = failedAttempts;
    this.sessionCookieName = sessionCookieName;
    this.hostNames = hostNames;
  }

  /** Refuses a request whose {@code Host} header does not name this site. */
  public void requireKnownHost(WebRequest request) {
    String host = request.header().apply("Host").orElse("");
    if (!hostNames.matchesHostHeader(host, request.localPort())) {
      String detail =
          (hostNames.usesHttps()
                  ? "This node does not answer to that host name and port. Add the name with --address."
                  : "This node answers to " + hostNames.primaryHost() + " and localhost only.")
              + " Behind a proxy, set public-url to the address that users type.";
      throw Problem.newException(421, RefusalCodes.WRONG_HOST, detail);
    }
  }

  /** Refuses an API call from a page of another origin. */
  void requireOwnOrigin(WebRequest request) {
    if (!isOwnOrigin(request)) {
      throw wrongOriginException();
    }
  }

  /**
   * Answers a client's challenge with a proof that this node has the API token. The client checks
   * this proof before it sends the token; see {@link TokenProof}.
   */
  public String answerTokenChallenge(WebRequest request) {
    return request
        .queryParameter("challenge")
        .filter(TokenProof::isChallenge)
        .map(token::answerChallenge)
        .orElseThrow(() ->
            Problem.newException(
                400, RefusalCodes.CHALLENGE, "Give a challenge of 32 to 64 hexadecimal digits."));
  }

  /** Returns whether the request carries this node's API token. */
  public boolean hasApiToken(WebRequest request) {
    return token.matchesAuthorizationHeader(request.header().apply("Authorization").orElse(""));
  }

  /** Returns the session that the request's cookie identifies, if any. */
  public Optional<Sessions.Session> findSession(WebRequest request) {
    return sessionSecret(request).flatMap(sessions::find);
  }

  /** Ends the session of the request's cookie. */
  public void signOut(WebRequest request) {
    sessionSecret(request).ifPresent(sessions::endSession);
  }

  /**
   * Opens a session, ending the browser's previous one, and returns the {@code Set-Cookie} value.
   *
   * @param account the account that signed in, or null if a one-time link was used
   */
  public String openSession(WebRequest request, @Nullable Account account) {
    String secret = sessions.replaceSession(sessionSecret(request).orElse(""), account);
    if (account != null && account.provider() != null) {
      sessions.find(secret).ifPresent(each -> each.setSignOutHintKey(signInAttempt(request)));
    }
    return sessionCookieName + "=" + secret + cookieAttributes();
  }

  /** Returns the open session that is the given one, or has replaced it in the same browser. */
  public Optional<Sessions.Session> findCurrentSession(Sessions.Session earlier) {
    return sessions.findCurrent(earlier);
  }

  /** Returns the {@code Set-Cookie} value that removes the session cookie. */
  public String expiredSessionCookie() {
    return sessionCookieName + "=" + cookieAttributes() + "; Max-Age=0";
  }

  /** Returns the {@code Set-Cookie} value that binds a single sign-on to this browser. */
  public String signInAttemptCookie(String value, Duration lifetime) {
    return "%s=%s%s; Max-Age=%d"
        .formatted(signInAttemptCookieName(), value, cookieAttributes(), lifetime.toSeconds());
  }

  /** Returns the value of the cookie from {@link #signInAttemptCookie}, or an empty string. */
  public String signInAttempt(WebRequest request) {
    return cookieValue(request, signInAttemptCookieName()).orElse("");
  }

  /** The prefix prevents another host of the same domain from planting the cookie. */
  private String signInAttemptCookieName() {
    return (hostNames.browsersUseHttps() ? "__Host-" : "") + "sign-in-" + sessionCookieName;
  }

  private String cookieAttributes() {
    return "; Path=/; HttpOnly; SameSite=Strict" + (hostNames.browsersUseHttps() ? "; Secure" : "");
  }

  /**
   * Returns whether a user on this machine typed the URL or clicked it in a terminal. This excludes
   * mail scanners, which may run a real browser but on another machine, requests through a proxy,
   * and prefetch requests.
   */
  public static boolean isOpenedByLocalUser(WebRequest request) {
    return request.header().apply("Sec-Fetch-Site").filter("none"::equals).isPresent()
        && request.header().apply("Sec-Purpose").isEmpty()
        && request.header().apply(TrustedProxies.HEADER).isEmpty()
        && (request.clientAddress().startsWith("127.")
            || request.clientAddress().equals("0:0:0:0:0:0:0:1"));
  }

  /**
   * Refuses a background request that a page of another site makes to this node. Navigating to this
   * node from another site is allowed.
   */
  public static void rejectCrossSiteRead(WebRequest request) {
    if (isFromAnotherSite(request) && !isNavigation(request)) {
      throw wrongOriginException();
    }
  }

  /** Returns whether the browser reports that a page of another origin caused the request. */
  public static boolean isFromAnotherSite(WebRequest request) {
    return !SAME_SITE_FETCH_VALUES.contains(
        request.header().apply("Sec-Fetch-Site").orElse("none"));
  }

  /**
   * Refuses a POST that did not come from this node's pages. The request must have a {@code
   * Sec-Fetch-Site} or an {@code Origin} header, and neither header may indicate another origin.
   */
  public void rejectCrossSiteWrite(WebRequest request) {
    Optional<String> site = request.header().apply("Sec-Fetch-Site");
    Optional<String> origin = request.header().apply("Origin");
    boolean siteIsOwn = site.map("same-origin"::equals).orElse(true);
    if (!siteIsOwn || !isOwnOrigin(request) || (site.isEmpty() && origin.isEmpty())) {
      throw wrongOriginException();
    }
  }

  /**
   * Returns the CSRF token of this browser's session. It is derived from the cookie's secret, so
   * that it need not be stored and open pages keep working after a restart.
   */
  public String csrfToken(WebRequest request) {
    return Secrets.digest("forms of " + sessionSecret(request).orElseThrow());
  }

  /** Refuses a form that lacks the session's CSRF token. */
  public void requireCsrfToken(WebRequest request, List<String> submittedTokens) {
    if (!hasCsrfToken(request, submittedTokens)) {
      throw Problem.newException(403, RefusalCodes.CSRF, Sentence.of("access.old-form").toString());
    }
  }

  public boolean hasCsrfToken(WebRequest request, List<String> submittedTokens) {
    return submittedTokens.size() == 1
        && Secrets.areEqual(csrfToken(request), submittedTokens.getFirst());
  }

  /** Returns whether the request is a browser navigation, as opposed to a background request. */
  public static boolean isNavigation(WebRequest request) {
    return request.header().apply("Sec-Fetch-Mode").filter("navigate"::equals).isPresent();
  }

  /**
   * Counts a wrong credential and returns the error for it: 401, or 429 after too many attempts.
   */
  public Problem.ProblemException recordFailedAttempt(String code, String detail) {
    if (failedAttempts.recordFailureAndCheckLimit()) {
      return Problem.newException(
          429, RefusalCodes.TOO_MANY_ATTEMPTS, "Too many failed attempts. Wait a minute.");
    }
    return Problem.newException(401, code, detail);
  }

  private boolean isOwnOrigin(WebRequest request) {
    String host = request.header().apply("Host").orElse("");
    return request
        .header()
        .apply("Origin")
        .map(origin -> hostNames.matchesOriginHeader(origin, host, request.localPort()))
        .orElse(true);
  }

  private static Problem.ProblemException wrongOriginException() {
    String detail = "Only this node's own pages may make this request.";
    return Problem.newException(403, RefusalCodes.WRONG_ORIGIN, detail);
  }

  /** Returns the language that this browser last chose. The choice outlasts the session. */
  public Optional<String> preferredLanguage(WebRequest request) {
    return cookieValue(request, "language-" + sessionCookieName)
        .filter(code -> code.matches(Languages.LANGUAGE_CODE_REGEX));
  }

  /** Adds a cookie to the response that remembers the language for a year. */
  public WebResponse withLanguageCookie(WebResponse response, String languageCode) {
    return languageCode.matches(Languages.LANGUAGE_CODE_REGEX)
        ? response.withHeader(
            "Set-Cookie",
            "language-"
                + sessionCookieName
                + "="
                + languageCode
                + cookieAttributes()
                + "; Max-Age=31536000")
        : response;
  }

  private Optional<String> sessionSecret(WebRequest request) {
    return cookieValue(request, sessionCookieName);
  }

  private static Optional<String> cookieValue(WebRequest request, String name) {
    return request.header().apply("Cookie").stream()
        .flatMap(all -> Arrays.stream(all.split(";", -1)))
        .map(String::strip)
        .filter(one -> one.startsWith(name + "="))
        .map(one -> one.substring(name.length() + 1))
        .filter(value -> !value.isEmpty() && value.length() <= 64)
        .findFirst();
  }
}
