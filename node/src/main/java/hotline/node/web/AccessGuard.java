package hotline.node.web;

import hotline.node.account.Account;
import hotline.text.Languages;
import hotline.text.Sentence;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks host, origin and credentials. Host names other than this site's own are refused (a page
 * elsewhere may have bound its name to 127.0.0.1); calls of the API carry the token; a page's POST
 * carries its session's cookie and token, and comes from this very origin.
 */
final class AccessGuard {
  private static final Set<String> OWN_SITE = Set.of("same-origin", "none");

  private final ApiToken token;
  private final Sessions sessions;
  private final FailedAttempts attempts;
  private final String cookie;
  private final HostNames site;

  /**
   * For one site.
   *
   * @param cookie named after the node, because cookies of two ports of one machine are shared
   */
  AccessGuard(
      ApiToken token, Sessions sessions, FailedAttempts attempts, String cookie, HostNames site) {
    this.token = token;
    this.sessions = sessions;
    this.attempts = attempts;
    this.cookie = cookie;
    this.site = site;
  }

  /** Refuses a request that was meant for another host. */
  void host(WebRequest request) {
    String host = request.header().apply("Host").orElse("");
    if (!site.isHere(host, request.localPort())) {
      String sentence =
          site.isSecured()
              ? "This node does not answer to that name: give it as --address."
              : "This node answers to " + site.first() + " and localhost only.";
      throw Problem.refusal(421, "wrong-host", sentence);
    }
  }

  /** Refuses a call of the API from a page of another origin. */
  void apiOrigin(WebRequest request) {
    if (!originIsOwn(request)) {
      throw wrongOrigin();
    }
  }

  /**
   * Shows a program that this node has the token, before the program sends it: {@link TokenProof}.
   */
  String proof(WebRequest request) {
    return request
        .parameter("challenge")
        .filter(TokenProof::isChallenge)
        .map(token::proof)
        .orElseThrow(() ->
            Problem.refusal(400, "challenge", "Give a challenge of 32 to 64 hexadecimal digits."));
  }

  /** Whether a call carries this machine's token. */
  boolean hasToken(WebRequest request) {
    return token.admits(request.header().apply("Authorization").orElse(""));
  }

  /** The session of the request's cookie. */
  Optional<Sessions.Session> session(WebRequest request) {
    return secret(request).flatMap(sessions::find);
  }

  /** Ends the session of the request's cookie. */
  void signOut(WebRequest request) {
    secret(request).ifPresent(sessions::end);
  }

  /**
   * The Set-Cookie value of a new session; one that this browser had before is over.
   *
   * @param account who signed in; null: by a link
   */
  String opened(WebRequest request, @Nullable Account account) {
    signOut(request);
    return cookie + "=" + sessions.open(account) + attributes();
  }

  /** The Set-Cookie value that removes the cookie. */
  String closed() {
    return cookie + "=" + attributes() + "; Max-Age=0";
  }

  private String attributes() {
    return "; Path=/; HttpOnly; SameSite=Strict" + (site.isSecured() ? "; Secure" : "");
  }

  /**
   * Whether a person at this machine typed the address, or pressed it in a terminal. A mail scanner
   * may run a real browser, but on another machine; a browser that prefetches says so.
   */
  static boolean isOpenedDirectly(WebRequest request) {
    return request.header().apply("Sec-Fetch-Site").filter("none"::equals).isPresent()
        && request.header().apply("Sec-Purpose").isEmpty()
        && (request.remote().startsWith("127.") || request.remote().equals("0:0:0:0:0:0:0:1"));
  }

  /** Refuses reads that another site's page makes in the background. */
  static void pageRead(WebRequest request) {
    Optional<String> site = request.header().apply("Sec-Fetch-Site");

    if (site.isPresent() && !OWN_SITE.contains(site.get()) && !navigates(request)) {
      throw wrongOrigin();
    }
  }

  /** Refuses a POST that no page of this node made: both headers, if there, must say it did. */
  void pageWrite(WebRequest request) {
    Optional<String> site = request.header().apply("Sec-Fetch-Site");
    Optional<String> origin = request.header().apply("Origin");
    boolean siteIsOwn = site.map("same-origin"::equals).orElse(true);
    if (!siteIsOwn || !originIsOwn(request) || (site.isEmpty() && origin.isEmpty())) {
      throw wrongOrigin();
    }
  }

  /**
   * The token that the forms of this browser's session carry. It is made of the cookie's secret, so
   * that an open page goes on after a restart, and stands on no disk.
   */
  String formToken(WebRequest request) {
    return Secrets.digest("forms of " + secret(request).orElseThrow());
  }

  /** Refuses a form without the session's token. */
  void csrf(WebRequest request, List<String> given) {
    if (!hasFormToken(request, given)) {
      throw Problem.refusal(403, "csrf", Sentence.of("access.old-form").toString());
    }
  }

  boolean hasFormToken(WebRequest request, List<String> given) {
    return given.size() == 1 && Secrets.same(formToken(request), given.getFirst());
  }

  /** Whether a browser shows the answer as its page. */
  static boolean navigates(WebRequest request) {
    return request.header().apply("Sec-Fetch-Mode").filter("navigate"::equals).isPresent();
  }

  /** A wrong secret; after too many of them, only a short wait. */
  Problem.ProblemException wrong(String code, String sentence) {
    if (attempts.tooMany()) {
      return Problem.refusal(429, "too-many-attempts", "Too many wrong attempts: wait a minute.");
    }
    return Problem.refusal(401, code, sentence);
  }

  private boolean originIsOwn(WebRequest request) {
    String host = request.header().apply("Host").orElse("");
    return request
        .header()
        .apply("Origin")
        .map(origin -> origin.equals(site.scheme() + "://" + host))
        .orElse(true);
  }

  private static Problem.ProblemException wrongOrigin() {
    String sentence = "Only pages of this node may ask this.";
    return Problem.refusal(403, "wrong-origin", sentence);
  }

  /** The language that this browser chose last; it outlasts the session. */
  Optional<String> language(WebRequest request) {
    return cookie(request, "language-" + cookie).filter(code -> code.matches(Languages.CODE));
  }

  /** The answer with a cookie that keeps a language for a year. */
  WebResponse keepingLanguage(WebResponse answer, String code) {
    return code.matches(Languages.CODE)
        ? answer.with(
            "Set-Cookie", "language-" + cookie + "=" + code + attributes() + "; Max-Age=31536000")
        : answer;
  }

  private Optional<String> secret(WebRequest request) {
    return cookie(request, cookie);
  }

  private static Optional<String> cookie(WebRequest request, String cookie) {
    return request.header().apply("Cookie").stream()
        .flatMap(all -> Arrays.stream(all.split(";", -1)))
        .map(String::strip)
        .filter(one -> one.startsWith(cookie + "="))
        .map(one -> one.substring(cookie.length() + 1))
        .filter(value -> !value.isEmpty() && value.length() <= 64)
        .findFirst();
  }
}
