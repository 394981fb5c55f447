package hotline.node.web.auth;

import hotline.api.auth.SignIn;
import hotline.api.auth.Visitor;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.account.Authenticator;
import hotline.node.account.RestoreMark;
import hotline.node.sso.SingleSignOn;
import hotline.node.web.http.WebRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a session to its user, and writes the audit log. The account is looked up on every
 * request, so changes to it take effect at once.
 */
public final class VisitorLookup {
  private static final Duration TOKEN_USE_AUDIT_INTERVAL = Duration.ofMinutes(10);

  private final AtomicReference<Instant> lastTokenUseAuditedAt =
      new AtomicReference<>(Instant.EPOCH);

  private final Accounts accounts;
  private final RestoreMark restoreMark;
  private final AuditLog auditLog;
  private final Authenticator authenticator;
  private final InstantSource clock;
  private final @Nullable SingleSignOn singleSignOn;

  /** Creates a lookup for a node that has only local accounts. */
  public VisitorLookup(Accounts accounts, InstantSource clock) {
    this(accounts, clock, null);
  }

  public VisitorLookup(
      Accounts accounts, InstantSource clock, @Nullable SingleSignOn singleSignOn) {
    this.singleSignOn = singleSignOn;
    this.accounts = accounts;
    this.restoreMark = RestoreMark.of(accounts);
    this.auditLog = AuditLog.of(accounts);
    this.authenticator = new Authenticator(accounts, auditLog, clock);
    this.clock = clock;
  }

  /** Returns whether users sign in, because an account exists or single sign-on is configured. */
  public boolean hasAccounts() {
    return (singleSignOn != null && singleSignOn.isConfigured()) || accounts.requiresSignIn();
  }

  /**
   * Returns the session's user, or empty if the account has been deleted or disabled or its
   * password has changed. A session that was opened with a one-time link has no account. On a node
   * without accounts, this method also extends such a session.
   *
   * <p>The record is not consulted, so that a STOP never waits for it. Callers that need the rights
   * of an idle officer on watch apply {@link hotline.api.access.Rights#consideringWatch}.
   */
  public Optional<Visitor> findVisitor(Sessions.Session session) {
    if (session.account().isEmpty()) {
      if (hasAccounts()) {
        return Optional.of(Visitor.ofLink(session.expiresAt()));
      }
      session.extendLinkSession(clock.instant());
      return Optional.of(Visitor.ANYBODY);
    }
    return findAccount(session)
        .map(account -> {
          SignIn signIn = session.signIn(signInLifetime(account), clock.instant());
          Visitor visitor = Visitor.of(account.officer(), account.role(), signIn);
          return restoreMark.restricts(account) ? visitor.asUnconfirmed() : visitor;
        });
  }

  private Duration signInLifetime(Account account) {
    return account.provider() == null || singleSignOn == null
        ? Sessions.SIGN_IN_LIFETIME
        : singleSignOn.signInLifetime().orElse(Sessions.SIGN_IN_LIFETIME);
  }

  /** Returns the session's account, if it has one and the session is still valid for it. */
  public Optional<Account> findAccount(Sessions.Session session) {
    return session
        .account()
        .flatMap(accounts::find)
        .filter(account -> !account.disabled() && session.belongsTo(account));
  }

  /**
   * Checks a user's name, password and one-time code, and returns the result of the sign-in
   * attempt.
   */
  public Authenticator.SignInResult signIn(
      String name, String password, String oneTimeCode, String clientAddress) {
    return authenticator.signIn(name, password, oneTimeCode, clientAddress);
  }

  /** Records that the session's user has submitted a form. */
  public void recordActivity(Sessions.Session session) {
    session.recordActivity(clock.instant());
    if (singleSignOn == null || !singleSignOn.isConfigured()) {
      return;
    }
    if (session.account().isEmpty()) {
      singleSignOn.reportContinuedBypass(null);
    } else {
      findAccount(session)
          .filter(account -> account.provider() == null)
          .ifPresent(singleSignOn::reportContinuedBypass);
    }
  }

  /** Writes an audit log entry for a request, if the visitor's sign-in has lapsed. */
  public void auditIfLapsed(Sessions.Session session, Visitor visitor, WebRequest request) {
    if (!visitor.lapsed()) {
      return;
    }
    Instant now = clock.instant();
    String lapse =
        visitor.signIn().state() == SignIn.State.EXPIRED ? "while-expired" : "while-idle";
    String event = visitor.unconfirmed() ? "while-unconfirmed" : lapse;
    String name = session.account().orElse("?");
    auditLog.appendPromptly(now, event, name, request.clientAddress(), "POST " + request.path());
  }

  /**
   * Writes an audit log entry when the API token is used to make a change, at most once every ten
   * minutes.
   */
  void auditTokenUse(String clientAddress) {
    Instant now = clock.instant();
    Instant before = lastTokenUseAuditedAt.get();
    if (hasAccounts()
        && !now.isBefore(before.plus(TOKEN_USE_AUDIT_INTERVAL))
        && lastTokenUseAuditedAt.compareAndSet(before, now)) {
      auditLog.appendPromptly(now, "by-token", "machine", clientAddress, "");
    }
  }

  /**
   * Writes an event to the audit log, such as the use of a one-time link or a sign-out. Nothing is
   * written on a node without accounts.
   */
  public void auditEvent(String event, Optional<String> account, String clientAddress) {
    if (hasAccounts()) {
      auditLog.append(
          clock.instant(),
          event,
          account.filter(Account::isValidSignInName).orElse("?"),
          clientAddress);
    }
  }
}
