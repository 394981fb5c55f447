package hotline.node.web.routes;

import hotline.api.page.Pages;
import hotline.api.page.SignInOptions;
import hotline.node.account.Account;
import hotline.node.account.Authenticator;
import hotline.node.sso.SingleSignOn;
import hotline.node.web.auth.AccessGuard;
import hotline.node.web.auth.Sessions;
import hotline.node.web.auth.Tickets;
import hotline.node.web.auth.VisitorLookup;
import hotline.node.web.http.Problem;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import hotline.oidc.OidcClient;
import hotline.oidc.SignInAttempts;
import hotline.oidc.SsoException;
import hotline.text.Sentence;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests that open or end a session: one-time links, passwords and single sign-on. It
 * also renders the pages for a browser without a session. {@link PageRoutes} adds the security
 * headers to its responses.
 */
public final class SignInRoutes {
  /**
   * The size limit of the sign-in form. Percent-encoding takes up to nine bytes for a character.
   */
  private static final int SIGN_IN_FORM_BYTES_MAX = 4_096;

  private static final String COMPLETE_PATH = "/sign-in/complete";
  private static final List<String> PROVIDER_PARAMETERS =
      List.of("code", "state", "iss", "error", "error_description");
  private static final int ERROR_DESCRIPTION_LENGTH_MAX = 200;

  private final Pages pages;
  private final AccessGuard accessGuard;
  private final Tickets tickets;
  private final VisitorLookup visitorLookup;
  private final SingleSignOn singleSignOn;

  public SignInRoutes(
      Pages pages,
      AccessGuard accessGuard,
      Tickets tickets,
      VisitorLookup visitorLookup,
      SingleSignOn singleSignOn) {
    this.pages = pages;
    this.accessGuard = accessGuard;
    this.tickets = tickets;
    this.visitorLookup = visitorLookup;
    this.singleSignOn = singleSignOn;
  }

  /** Renders the sign-in form inside the frame of a browser that has a session. */
  interface LivePage {
    WebResponse render(int status, Sentence message, @Nullable SignInOptions options);
  }

  /**
   * Handles a request for one of the sign-in paths, or returns empty for any other path.
   *
   * @param livePage present if the browser has a valid session
   */
  Optional<WebResponse> handle(WebRequest request, Optional<LivePage> livePage) {
    // A change of language on an error page must not repeat the step that failed.
    boolean sso =
        singleSignOn.isConfigured() && !request.query().containsKey(Pages.LANGUAGE_SESSION_KEY);
    return Optional.ofNullable(
        switch (request.path()) {
          case "/open" -> redeemOneTimeLink(request);
          case "/sign-in" -> signInWithPassword(request, livePage);
          case SignInOptions.START_PATH -> sso ? redirectToProvider(request) : null;
          case OidcClient.CALLBACK_PATH -> sso ? handleProviderCallback(request) : null;
          case COMPLETE_PATH -> sso ? completeSingleSignOn(request, livePage.isPresent()) : null;
          case SignInOptions.DONE_PATH ->
              livePage.isPresent() ? render(request, 200, pages::renderSignedInPage) : null;
          case SignInOptions.PROVIDER_SIGN_OUT_PATH -> sso ? redirectToSignOut(request) : null;
          default -> null;
        });
  }

  /** Serves the sign-in page and checks its form. An error never reveals which field was wrong. */
  private WebResponse signInWithPassword(WebRequest request, Optional<LivePage> livePage) {
    if (!visitorLookup.hasAccounts()) {
      return pageWithoutSession(request, Sentence.of("access.no-officers"), 404);
    }
    if (request.method().equals("GET")) {
      AccessGuard.rejectCrossSiteRead(request);
      return signInPage(
          request, livePage, Sentence.of("access.sign-in"), 200, UnaryOperator.identity());
    }
    PageRoutes.requireMethod(request, "POST");
    accessGuard.rejectCrossSiteWrite(request);
    Map<String, List<String>> fields = PageRoutes.readFormFields(request, SIGN_IN_FORM_BYTES_MAX);
    return switch (visitorLookup.signIn(
        PageRoutes.singleFieldValue(fields, "name"),
        PageRoutes.singleFieldValue(fields, "password"),
        PageRoutes.singleFieldValue(fields, "code"),
        request.clientAddress())) {
      case Authenticator.SignInResult.Success(Account account) ->
          openSession(request, account, hasSessionOf(request, account) ? "/" : "/watch");
      case Authenticator.SignInResult.Failure(int status, Sentence message) ->
          signInPage(request, livePage, message, status, SignInOptions::preferringLocal);
    };
  }

  private boolean hasSessionOf(WebRequest request, Account account) {
    return accessGuard
        .findSession(request)
        .flatMap(visitorLookup::findAccount)
        .filter(each -> each.name().equals(account.name()))
        .isPresent();
  }

  private WebResponse signInPage(
      WebRequest request,
      Optional<LivePage> livePage,
      Sentence message,
      int status,
      UnaryOperator<SignInOptions> adjust) {
    if (livePage.isEmpty()) {
      return pageWithoutSession(request, message, status, adjust);
    }
    SignInOptions options = singleSignOn.signInOptions().orElse(null);
    return options == null
        ? livePage.get().render(status, message, null)
        : livePage
            .get()
            .render(status, Sentence.from(withOutage(message, options)), adjust.apply(options));
  }

  /**
   * Sends the browser to the provider. This is a link and not a form, because browsers apply the
   * content policy's {@code form-action} to redirects too. A link on another site leads only to the
   * sign-in page, so that no session is opened without the user's own action.
   */
  private WebResponse redirectToProvider(WebRequest request) {
    PageRoutes.requireMethod(request, "GET");
    if (AccessGuard.isFromAnotherSite(request)) {
      return redirect("/sign-in");
    }
    try {
      SingleSignOn.Departure departure = singleSignOn.begin(request.clientAddress());
      return redirect(departure.url().toASCIIString())
          .withHeader(
              "Set-Cookie",
              accessGuard.signInAttemptCookie(departure.cookie(), SignInAttempts.LIFETIME));
    } catch (SsoException e) {
      return failurePage(request, e);
    }
  }

  private WebResponse redirectToSignOut(WebRequest request) {
    PageRoutes.requireMethod(request, "GET");
    return redirect(
        singleSignOn.providerSignOutUrl(accessGuard.signInAttempt(request)).orElse("/sign-in"));
  }

  /**
   * Receives the provider's response, and has the browser repeat it from a page of this node. A
   * navigation that comes from the provider's site carries no {@code SameSite=Strict} cookies, not
   * even after a redirect, so the node could neither verify the sign-in attempt nor end the
   * browser's previous session.
   */
  private WebResponse handleProviderCallback(WebRequest request) {
    PageRoutes.requireMethod(request, "GET");
    StringJoiner address = new StringJoiner("&", COMPLETE_PATH + "?", "");
    for (String name : PROVIDER_PARAMETERS) {
      request
          .queryParameter(name)
          .map(value -> name.equals("error_description") ? shorten(value) : value)
          .map(value -> name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8))
          .ifPresent(address::add);
    }
    return render(request, 200, () -> pages.renderContinuePage(address.toString()))
        .withHeader("Refresh", "0; url=" + address);
  }

  /** Limits a text to printable ASCII of a bounded length, because it is repeated in a header. */
  private static String shorten(String text) {
    String printable = text.replaceAll("[^ -~]", "?");
    return printable.substring(0, Math.min(printable.length(), ERROR_DESCRIPTION_LENGTH_MAX));
  }

  private WebResponse completeSingleSignOn(WebRequest request, boolean hasSession) {
    PageRoutes.requireMethod(request, "GET");
    AccessGuard.rejectCrossSiteRead(request);
    try {
      Account account =
          singleSignOn.complete(
              name -> request.queryParameter(name).orElse(""),
              accessGuard.signInAttempt(request),
              request.clientAddress());
      return openSession(request, account, hasSession ? SignInOptions.DONE_PATH : "/watch");
    } catch (SsoException e) {
      return failurePage(request, e);
    }
  }

  private WebResponse failurePage(WebRequest request, SsoException failure) {
    SsoException.Reason reason = failure.reason();
    UnaryOperator<SignInOptions> nextStep =
        switch (reason) {
          case NOT_STARTED_HERE, DENIED -> UnaryOperator.identity();
          case NO_ROLE, DISABLED -> this::withProviderSignOut;
          case UNAVAILABLE, BUSY, INVALID, ROLES_OMITTED, NOT_SAVED ->
              SignInOptions::preferringLocal;
        };
    return pageWithoutSession(request, reason.sentence(), reason.httpStatus(), nextStep);
  }

  private SignInOptions withProviderSignOut(SignInOptions options) {
    return new SignInOptions(
        options.preferLocal(), singleSignOn.providerSignOutUrl("").isPresent());
  }

  /**
   * Redeems a one-time link and opens a session. Unless a user on this machine opened the link
   * directly, a page with a confirmation button is shown first, so that a mail scanner cannot use
   * up the link.
   */
  private WebResponse redeemOneTimeLink(WebRequest request) {
    String ticket = request.queryParameter("ticket").orElse("");
    if (request.method().equals("POST")) {
      accessGuard.rejectCrossSiteWrite(request);
    } else {
      PageRoutes.requireMethod(request, "GET");
      if (!AccessGuard.isOpenedByLocalUser(request) && tickets.isValid(ticket)) {
        return render(request, 200, () -> pages.renderLinkPage("/open?ticket=" + ticket));
      }
    }
    if (!tickets.redeem(ticket)) {
      Problem problem =
          accessGuard
              .recordFailedAttempt("ticket", Sentence.of("access.link-used").toString())
              .problem();
      return pageWithoutSession(
          request,
          Sentence.of(problem.status() == 429 ? "access.too-many-links" : "access.link-used"),
          problem.status());
    }
    visitorLookup.auditEvent("opened-by-link", Optional.empty(), request.clientAddress());
    return openSession(request, null, "/");
  }

  /**
   * Replaces the browser's session with a new one, and redirects to a page.
   *
   * @param account the account that was authenticated, or null if a one-time link was used
   */
  WebResponse openSession(WebRequest request, @Nullable Account account, String page) {
    if (account == null || account.provider() == null) {
      singleSignOn.reportBypass(account, request.clientAddress());
    }
    return redirect(page).withHeader("Set-Cookie", accessGuard.openSession(request, account));
  }

  /** Ends the session. The provider is not contacted, so this also works while it is down. */
  WebResponse signOut(WebRequest request, Sessions.Session session) {
    boolean usedProvider = visitorLookup.findAccount(session).map(Account::provider).isPresent();
    accessGuard.signOut(request);
    visitorLookup.auditEvent("signed-out", session.account(), request.clientAddress());
    WebResponse page =
        pageWithoutSession(
                request,
                Sentence.of("access.signed-out"),
                200,
                usedProvider ? this::withProviderSignOut : UnaryOperator.identity())
            .withHeader("Set-Cookie", accessGuard.expiredSessionCookie());
    String hintKey = session.signOutHintKey();
    return hintKey.isEmpty()
        ? page
        : page.withCookie(accessGuard.signInAttemptCookie(hintKey, SignInAttempts.LIFETIME));
  }

  static WebResponse redirect(String location) {
    return WebResponse.text(303, "").withHeader("Location", location);
  }

  /** Returns the sign-in page or, if nobody can sign in, the page that explains one-time links. */
  WebResponse pageWithoutSession(WebRequest request, CharSequence message, int status) {
    return pageWithoutSession(request, message, status, UnaryOperator.identity());
  }

  private WebResponse pageWithoutSession(
      WebRequest request, CharSequence message, int status, UnaryOperator<SignInOptions> adjust) {
    if (!visitorLookup.hasAccounts()) {
      return render(request, status, () -> pages.renderSignedOutPage(message));
    }
    return render(
        request,
        status,
        () ->
            singleSignOn
                .signInOptions()
                .map(options ->
                    pages.renderSignInPage(withOutage(message, options), adjust.apply(options)))
                .orElseGet(() -> pages.renderSignInPage(message)));
  }

  /** Appends an outage notice to the message if the identity provider is unavailable. */
  private static CharSequence withOutage(CharSequence message, SignInOptions options) {
    Sentence outage = SsoException.Reason.UNAVAILABLE.sentence();
    Sentence sentence = Sentence.from(message);
    return options.preferLocal() && !sentence.equals(outage)
        ? sentence.followedBy(outage)
        : message;
  }

  /** Renders a page in the language given in the URL, or else the one last chosen. */
  private WebResponse render(WebRequest request, int status, Supplier<Pages.Response> page) {
    Optional<String> requestedLanguage = request.queryParameter(Pages.LANGUAGE_SESSION_KEY);
    Pages.Response pageResponse =
        pages.renderInLanguage(
            requestedLanguage.or(() -> accessGuard.preferredLanguage(request)).orElse(""), page);
    return accessGuard.withLanguageCookie(
        WebResponse.of(status, pageResponse.mediaType(), pageResponse.body()),
        requestedLanguage.orElse(""));
  }
}
