package hotline.node.web.routes;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.page.OwnAccount;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.Authenticator;
import hotline.node.account.PasswordHash;
import hotline.node.account.PasswordPolicy;
import hotline.node.web.auth.AccessGuard;
import hotline.node.web.auth.Sessions;
import hotline.node.web.auth.VisitorLookup;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the page on which users change their own password, and see and end their own sessions.
 * Both changes need more than a session, because a duty desk may be left unattended: changing the
 * password requires the current credentials, and ending sessions requires a recent sign-in.
 */
public final class OwnAccountRoutes {
  static final String PATH = "/account";

  private static final Logger LOG = LoggerFactory.getLogger(OwnAccountRoutes.class);

  /** The size limit of a form with three passwords, each character encoded in up to nine bytes. */
  private static final int FORM_BYTES_MAX = 8_192;

  private final Path dataFolder;
  private final Sessions sessions;
  private final AccessGuard accessGuard;
  private final VisitorLookup visitorLookup;
  private final SignInRoutes signInRoutes;

  public OwnAccountRoutes(
      Path dataFolder,
      Sessions sessions,
      AccessGuard accessGuard,
      VisitorLookup visitorLookup,
      SignInRoutes signInRoutes) {
    this.dataFolder = dataFolder;
    this.sessions = sessions;
    this.accessGuard = accessGuard;
    this.visitorLookup = visitorLookup;
    this.signInRoutes = signInRoutes;
  }

  /** Handles a request for {@link #PATH}. A session without an account is sent to the settings. */
  WebResponse handle(
      WebRequest request, Sessions.Session session, Function<OwnAccount, WebResponse> render) {
    Account account = visitorLookup.findAccount(session).orElse(null);
    if (account == null) {
      return SignInRoutes.redirect("/settings");
    }
    Function<Reply, WebResponse> show = result -> render.apply(describe(account, session, result));
    if (!request.method().equals("POST")) {
      PageRoutes.requireMethod(request, "GET");
      AccessGuard.rejectCrossSiteRead(request);
      return request.queryParameter("changed").isPresent()
          ? show.apply(Reply.ok(Sentence.of("account.password.changed")))
          : render.apply(describe(account, session, null));
    }
    accessGuard.rejectCrossSiteWrite(request);
    Map<String, List<String>> fields = PageRoutes.readFormFields(request, FORM_BYTES_MAX);
    if (!accessGuard.hasCsrfToken(request, fields.getOrDefault("csrf", List.of()))) {
      return show.apply(Reply.refused(RefusalCodes.CSRF, Sentence.of("access.old-form")));
    }
    if (PageRoutes.singleFieldValue(fields, "form").equals("sessions")) {
      return show.apply(endOtherSessions(request, session));
    }
    try {
      return changePassword(request, account, fields, show);
    } catch (IOException e) {
      LOG.atError().setCause(e).log("cannot change the password of {}", account.name());
      return show.apply(Reply.refused(RefusalCodes.DISK, Sentence.of("account.password.disk")));
    }
  }

  private OwnAccount describe(Account account, Sessions.Session current, @Nullable Reply result) {
    return new OwnAccount(
        account.name(),
        account.provider() != null,
        account.totp() != null,
        sessions.describeSessions(account, current),
        result);
  }

  private Reply endOtherSessions(WebRequest request, Sessions.Session session) {
    if (!sessions.isRecent(session)) {
      return Reply.refused(
          RefusalCodes.SIGN_IN_OVER, Sentence.of("account.sessions.sign-in-first"));
    }
    sessions.endOtherSessions(session);
    visitorLookup.auditEvent("sessions-ended", session.account(), request.clientAddress());
    return Reply.ok(Sentence.of("account.sessions.ended"));
  }

  /** Changes the password, which ends all of the account's sessions, and opens a new session. */
  private WebResponse changePassword(
      WebRequest request,
      Account account,
      Map<String, List<String>> fields,
      Function<Reply, WebResponse> show)
      throws IOException {
    String password = PageRoutes.singleFieldValue(fields, "new");
    Optional<Sentence> fault =
        password.equals(PageRoutes.singleFieldValue(fields, "again"))
            ? PasswordPolicy.findWeakness(dataFolder, account, password)
            : Optional.of(Sentence.of("account.password.differs"));
    if (fault.isPresent()) {
      return show.apply(Reply.refused(RefusalCodes.PASSWORD, fault.get()));
    }
    // The current credentials are checked as a sign-in, so that the same rate limits apply.
    Authenticator.SignInResult check =
        visitorLookup.signIn(
            account.name(),
            PageRoutes.singleFieldValue(fields, "password"),
            PageRoutes.singleFieldValue(fields, "code"),
            request.clientAddress());
    if (check instanceof Authenticator.SignInResult.Failure failure) {
      return show.apply(Reply.refused(RefusalCodes.PASSWORD, failure.sentence()));
    }
    PasswordHash hash = PasswordHash.of(password, new SecureRandom());
    Accounts.inDataFolder(dataFolder)
        .updateAccount(account.name(), each -> each.withPassword(hash));
    visitorLookup.auditEvent("password", Optional.of(account.name()), request.clientAddress());
    return signInRoutes.openSession(request, account.withPassword(hash), PATH + "?changed=1");
  }
}
