package hotline.node.web;

import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.Audit;
import hotline.node.account.SignIns;
import hotline.node.api.Visitor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Finds the person of a session, anew for every request. */
final class VisitorLookup {
  private static final Duration TOKEN_EVERY = Duration.ofMinutes(10);

  private final AtomicReference<Instant> tokenNoted = new AtomicReference<>(Instant.EPOCH);
  private final Accounts accounts;
  private final Audit audit;
  private final SignIns signIns;
  private final InstantSource clock;

  VisitorLookup(Accounts accounts, InstantSource clock) {
    this.accounts = accounts;
    this.audit = Audit.of(accounts);
    this.signIns = new SignIns(accounts, audit, clock);
    this.clock = clock;
  }

  /** Whether officers are set up. */
  boolean any() {
    return accounts.any();
  }

  /**
   * The caller; empty if the account is gone, was disabled, or has another password since: the page
   * is over as well. A link replaces no sign-in for longer than a day, and is all there is where
   * nobody signs in.
   */
  Optional<Visitor> visitor(Sessions.Session session) {
    if (session.account().isEmpty()) {
      if (accounts.any()) {
        return Optional.of(Visitor.LINK);
      }
      session.used(clock.instant());
      return Optional.of(Visitor.ANYBODY);
    }
    return accounts
        .find(session.account().get())
        .filter(account -> !account.disabled() && session.isBy(account))
        .map(account ->
            Visitor.of(account.officer(), account.role(), session.lapsed(clock.instant())));
  }

  /** One attempt to sign in. */
  SignIns.SignInResult signIn(String name, String password, String code, String address) {
    return signIns.signIn(name, password, code, address);
  }

  /** A form was taken. */
  void acted(Sessions.Session session) {
    session.acts(clock.instant());
  }

  /**
   * Notes that this machine's token did something: the first time, and then once in ten minutes.
   */
  void tokenActed(String address) {
    Instant now = clock.instant();
    Instant before = tokenNoted.get();
    if (accounts.any()
        && !now.isBefore(before.plus(TOKEN_EVERY))
        && tokenNoted.compareAndSet(before, now)) {
      audit.note(now, "by-token", "machine", address);
    }
  }

  /** Notes that a link opened the page, or that somebody left. */
  void note(String what, Optional<String> account, String address) {
    if (accounts.any()) {
      audit.note(clock.instant(), what, account.filter(Account::isName).orElse("?"), address);
    }
  }
}
