package hotline.node.web.routes;

import hotline.api.RefusalCodes;
import hotline.api.access.Rights;
import hotline.api.auth.Visitor;
import hotline.api.page.OwnAccount;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.Right;
import hotline.api.view.Content;
import hotline.node.base.RequestMemory;
import hotline.node.web.auth.AccessGuard;
import hotline.node.web.auth.Sessions;
import hotline.node.web.auth.VisitorLookup;
import hotline.node.web.http.BackgroundQuery;
import hotline.node.web.http.BodyReader;
import hotline.node.web.http.EventStreams;
import hotline.node.web.http.Multipart;
import hotline.node.web.http.Problem;
import hotline.node.web.http.RenderLimiter;
import hotline.node.web.http.Route;
import hotline.node.web.http.UrlDecoder;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import hotline.text.Sentence;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;

/**
 * Routes browser requests to the pages. It handles the session cookie, the origin and CSRF checks,
 * and the security headers.
 */
public final class PageRoutes {
  private static final String CONTENT_SECURITY_POLICY_PREFIX =
      "default-src 'none'; script-src 'self' '"
          + Pages.INLINE_SCRIPT_CSP_HASH
          + "'; style-src 'self'; img-src 'self'; font-src 'self'; media-src blob:;"
          + " connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors ";

  /**
   * A form without fields, which is used for a request whose body is absent or has not been read.
   */
  private static final Multipart EMPTY_FORM = new Multipart(Map.of(), null);

  private static final String CACHE_INDEFINITELY = "private, max-age=31536000, immutable";

  private static final Duration STALL_POLL_INTERVAL = Duration.ofMillis(200);

  private final LineApi line;
  private final Pages pages;
  private final OptionalInt framingPort;
  private final AccessGuard accessGuard;
  private final SignInRoutes signInRoutes;
  private final OwnAccountRoutes ownAccountRoutes;
  private final VisitorLookup visitorLookup;
  private final SignedForms signedForms;
  private final RenderLimiter renderLimiter;

  /**
   * The gzip-compressed static files, by path. Only files that exist are added, so the size of the
   * cache is bounded.
   */
  private final Map<String, byte[]> compressedAssetsByPath = new ConcurrentHashMap<>();

  public PageRoutes(
      LineApi line,
      Pages pages,
      AccessGuard accessGuard,
      SignInRoutes signInRoutes,
      OwnAccountRoutes ownAccountRoutes,
      VisitorLookup visitorLookup,
      RenderLimiter renderLimiter) {
    this.renderLimiter = renderLimiter;
    this.pages = pages;
    this.framingPort = pages.framingLoopbackPort();
    this.accessGuard = accessGuard;
    this.signInRoutes = signInRoutes;
    this.ownAccountRoutes = ownAccountRoutes;
    this.visitorLookup = visitorLookup;
    this.line = line;
    this.signedForms = new SignedForms(line);
  }

  public WebResponse handle(WebRequest request) {
    String first = request.segments().isEmpty() ? "" : request.segments().getFirst();
    if (first.equals("assets")) {
      return serveAsset(request);
    }
    Optional<Sessions.Session> session = accessGuard.findSession(request);
    Optional<Visitor> visitor =
        session
            .flatMap(visitorLookup::findVisitor)
            .map(each -> isUrgentFormRequest(request) ? each : Rights.consideringWatch(each, line));
    Optional<WebResponse> signIn =
        signInRoutes.handle(request, visitor.map(each -> livePage(request, session.get(), each)));
    if (signIn.isPresent()) {
      return withSecurityHeaders(signIn.get());
    }
    return visitor.isPresent()
        ? handleWithSession(request, session.get(), visitor.get())
        : withSecurityHeaders(
            signInRoutes.pageWithoutSession(request, Sentence.of("access.no-session"), 401));
  }

  private SignInRoutes.LivePage livePage(
      WebRequest request, Sessions.Session session, Visitor visitor) {
    return (status, message, options) -> {
      Pages.Request page = pageRequest(request, EMPTY_FORM, session, visitor);
      return renderLimiter.runWithPermit(
          visitor, () -> toResponse(pages.renderSignInAgainPage(page, status, message, options)));
    };
  }

  static String singleFieldValue(Map<String, List<String>> formFields, String field) {
    List<String> values = formFields.getOrDefault(field, List.of());
    return values.size() == 1 ? values.getFirst() : "";
  }

  /** Returns the source of the rendered alarms for a browser's event stream. */
  public EventStreams.AlarmSource alarmRenderer(WebRequest request) {
    AccessGuard.rejectCrossSiteRead(request);
    if (accessGuard.findSession(request).flatMap(visitorLookup::findVisitor).isEmpty()) {
      throw Problem.newException(
          401,
          RefusalCodes.SESSION,
          "The session has ended. Open the page with a new one-time link.");
    }
    return fromMemory ->
        accessGuard
            .findSession(request)
            .flatMap(session ->
                visitorLookup
                    .findVisitor(session)
                    .map(visitor -> Rights.consideringWatch(visitor, line))
                    .map(visitor ->
                        pages.renderAlarms(
                            pageRequest(request, EMPTY_FORM, session, visitor), fromMemory)));
  }

  /** Returns whether the signed-in user may acknowledge alarms. */
  public boolean mayAcknowledgeAlarms(WebRequest request) {
    return accessGuard
        .findSession(request)
        .flatMap(visitorLookup::findVisitor)
        .filter(visitor -> visitor.hasRight(Right.URGENT))
        .isPresent();
  }

  /** Returns whether the signed-in user's account awaits confirmation after a restore. */
  public boolean isUnconfirmed(WebRequest request) {
    return accessGuard
        .findSession(request)
        .flatMap(visitorLookup::findVisitor)
        .filter(Visitor::unconfirmed)
        .isPresent();
  }

  private WebResponse serveAsset(WebRequest request) {
    requireMethod(request, "GET");
    return pages
        .findAsset(request.path())
        .map(file ->
            compressIfAccepted(
                    request,
                    withSecurityHeaders(
                        WebResponse.of(
                            file.status(), file.mediaType(), sharedContent(file.content()))))
                .withHeader("Vary", "Accept-Encoding")
                .withHeader("Cache-Control", CACHE_INDEFINITELY))
        .orElseThrow(() -> Route.notFoundException("file"));
  }

  /**
   * Compresses a static file if the browser accepts gzip, and caches the result. Map tiles are
   * excluded, because they are already compact, and too numerous to cache.
   */
  private WebResponse compressIfAccepted(WebRequest request, WebResponse uncompressed) {
    String accepted = request.header().apply("Accept-Encoding").orElse("");
    if (!List.of(accepted.split("[ ,]+", -1)).contains("gzip")
        || request.path().startsWith(Pages.ATLAS_PATH)) {
      return uncompressed;
    }
    byte[] body =
        compressedAssetsByPath.computeIfAbsent(request.path(), _ -> gzip(uncompressed.body()));
    return new WebResponse(
            uncompressed.status(),
            uncompressed.mediaType(),
            sharedContent(Content.of(body)),
            uncompressed.headers(),
            uncompressed.afterSent())
        .withHeader("Content-Encoding", "gzip");
  }

  /** Marks content that all requests share, and that therefore costs each of them no memory. */
  private static Content sharedContent(Content content) {
    return Content.of(content.length(), 0, content::writeTo);
  }

  private static byte[] gzip(byte[] bytes) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(bytes.length / 3 + 64);
    try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
      gzip.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot compress in memory", e);
    }
    return out.toByteArray();
  }

  private WebResponse handleWithSession(
      WebRequest request, Sessions.Session session, Visitor visitor) {
    if (request.path().equals(OwnAccountRoutes.PATH) && !visitor.unconfirmed()) {
      Pages.Request page = pageRequest(request, EMPTY_FORM, session, visitor);
      Function<OwnAccount, WebResponse> render =
          account ->
              renderLimiter.runWithPermit(
                  visitor, () -> toResponse(pages.renderAccountPage(page, account)));
      return withSecurityHeaders(ownAccountRoutes.handle(request, session, render));
    }
    if (!request.method().equals("POST")) {
      requireMethod(request, "GET");
      AccessGuard.rejectCrossSiteRead(request);
      Pages.Request pageRequest = pageRequest(request, EMPTY_FORM, session, visitor);
      WebResponse response =
          renderLimiter.runWithPermit(
              visitor, () -> renderUnlessRecordStalls(session, pageRequest));
      return request.path().startsWith(Pages.BASE_MAP_PATH) && response.status() == 200
          ? response.withHeader("Cache-Control", CACHE_INDEFINITELY)
          : response;
    }
    accessGuard.rejectCrossSiteWrite(request);
    if (request.path().equals("/sign-out")) {
      accessGuard.requireCsrfToken(
          request, csrfTokens(readFormFields(request, BodyReader.TEXT_BODY_BYTES_MAX)));
      return withSecurityHeaders(signInRoutes.signOut(request, session));
    }
    if (request.path().equals("/sign")) {
      Map<String, List<String>> fields = readFormFields(request, BodyReader.TEXT_BODY_BYTES_MAX);
      accessGuard.requireCsrfToken(request, csrfTokens(fields));
      return withSecurityHeaders(signedForms.acceptSignature(session, fields));
    }
    return refusalIfForbidden(pageRequest(request, EMPTY_FORM, session, visitor))
        .orElseGet(() -> handleFormPost(request, session, visitor));
  }

  private WebResponse handleFormPost(
      WebRequest request, Sessions.Session session, Visitor visitor) {
    Multipart form = readForm(request);
    if (!isUrgentFormRequest(request)) {
      if (AccessGuard.isNavigation(request)
          && !accessGuard.hasCsrfToken(request, csrfTokens(form.fields()))) {
        Pages.Request staleFormRequest = pageRequest(request, EMPTY_FORM, session, visitor);
        return toResponse(
            pages.renderRefusalPage(staleFormRequest, "csrf", Sentence.of("access.old-form")));
      }
      accessGuard.requireCsrfToken(request, csrfTokens(form.fields()));
    }
    visitorLookup.recordActivity(session);
    Pages.Request pageRequest = pageRequest(request, form, session, visitor);
    Supplier<WebResponse> action =
        () -> {
          WebResponse response = renderPage(session, pageRequest);
          if (response.status() < 400 && Rights.isActingFormPath(request.path())) {
            visitorLookup.auditIfLapsed(session, visitor, request);
          }
          return response;
        };
    return withSecurityHeaders(
        signedForms.handleForm(request, session, visitor, form.fields(), action));
  }

  /**
   * Returns a refusal page if the visitor may not submit this form. It is called before the form is
   * read.
   */
  private Optional<WebResponse> refusalIfForbidden(Pages.Request pageRequest) {
    return pages
        .findDenial(pageRequest)
        .map(denial ->
            toResponse(pages.renderRefusalPage(pageRequest, denial.code(), denial.sentence())));
  }

  private static List<String> csrfTokens(Map<String, List<String>> fields) {
    return fields.getOrDefault("csrf", List.of());
  }

  /**
   * Returns whether the request is an urgent action, such as a STOP. Such a request needs no CSRF
   * token, so that it can still be sent from a page that was loaded before the last sign-in. The
   * origin and the session cookie are still checked.
   */
  private static boolean isUrgentFormRequest(WebRequest request) {
    return Rights.isUrgentFormPath(request.path());
  }

  private Pages.Request pageRequest(
      WebRequest request, Multipart form, Sessions.Session session, Visitor visitor) {
    Map<String, String> sessionValues = new LinkedHashMap<>(session.storedValues());
    accessGuard
        .preferredLanguage(request)
        .ifPresent(code -> sessionValues.putIfAbsent(Pages.LANGUAGE_SESSION_KEY, code));
    return new Pages.Request(
        request.method(),
        request.path(),
        request.query(),
        form.fields(),
        form.file(),
        accessGuard.csrfToken(request),
        sessionValues,
        visitor);
  }

  /**
   * Renders a page, and begins again without the record if that stalls meanwhile. The request would
   * otherwise keep its permit, and one of the few connections over which the browser sends a STOP.
   */
  private WebResponse renderUnlessRecordStalls(Sessions.Session session, Pages.Request page) {
    if (line.urgentOnly().isEmpty()) {
      var rendering =
          new BackgroundQuery<>(RequestMemory.carriedInto(() -> renderPage(session, page)));
      try {
        while (line.urgentOnly().isEmpty()) {
          Optional<WebResponse> response = rendering.await(STALL_POLL_INTERVAL);
          if (response.isPresent()) {
            return response.get();
          }
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw Problem.newException(503, RefusalCodes.STOPPING, "The node is shutting down.");
      }
    }
    return renderPage(session, page);
  }

  private WebResponse renderPage(Sessions.Session session, Pages.Request pageRequest) {
    Pages.Response pageResponse = pages.renderPage(pageRequest);
    session.putValues(pageResponse.keep());
    return accessGuard.withLanguageCookie(
        toResponse(pageResponse), pageResponse.keep().getOrDefault(Pages.LANGUAGE_SESSION_KEY, ""));
  }

  /** Reads a form. Only a multipart form, which can contain a file, may be large. */
  private static Multipart readForm(WebRequest request) {
    if (!request.mediaType().equals(Multipart.MEDIA_TYPE)) {
      return new Multipart(readFormFields(request, BodyReader.TEXT_BODY_BYTES_MAX), null);
    }
    byte[] body = BodyReader.readFileBody(request, BodyReader.EVIDENCE_FILE_BYTES_MAX);
    Multipart form = Multipart.read(request.header().apply("Content-Type").orElse(""), body);
    BodyReader.retainOneCopy(body);
    return form;
  }

  /** Reads the fields of a URL-encoded form. */
  static Map<String, List<String>> readFormFields(WebRequest request, int maxBytes) {
    if (!request.mediaType().equals("application/x-www-form-urlencoded")) {
      String message = "Forms must be sent as application/x-www-form-urlencoded.";
      throw Problem.newException(415, RefusalCodes.CONTENT_TYPE, message);
    }
    return UrlDecoder.decodeFields(
        new String(BodyReader.read(request, maxBytes), StandardCharsets.ISO_8859_1));
  }

  private WebResponse toResponse(Pages.Response pageResponse) {
    WebResponse out =
        withSecurityHeaders(
            WebResponse.of(
                pageResponse.status(), pageResponse.mediaType(), pageResponse.content()));
    if (pageResponse.location() != null) {
      out = out.withHeader("Location", pageResponse.location());
    }
    return new WebResponse(
        out.status(), out.mediaType(), out.content(), out.headers(), pageResponse.afterSent());
  }

  /**
   * Adds the security headers for browsers. HSTS is omitted, because it would block plain HTTP on
   * every other port of that host name for a year.
   */
  private WebResponse withSecurityHeaders(WebResponse response) {
    Map<String, List<String>> headers = new LinkedHashMap<>(response.headers());
    String ancestors =
        framingPort.isPresent() ? "http://127.0.0.1:" + framingPort.getAsInt() : "'none'";
    headers.put("Content-Security-Policy", List.of(CONTENT_SECURITY_POLICY_PREFIX + ancestors));
    if (framingPort.isEmpty()) {
      headers.put("X-Frame-Options", List.of("DENY"));
    }
    headers.put("Permissions-Policy", List.of("camera=(), geolocation=(), microphone=(self)"));
    return new WebResponse(
        response.status(), response.mediaType(), response.content(), headers, response.afterSent());
  }

  static void requireMethod(WebRequest request, String method) {
    if (!request.method().equals(method)) {
      throw Problem.newException(
          405, RefusalCodes.METHOD, "This address supports only " + method + ".");
    }
  }
}
