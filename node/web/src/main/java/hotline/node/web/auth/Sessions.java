package hotline.node.web.auth;

import hotline.api.auth.SignIn;
import hotline.api.page.OwnAccount;
import hotline.node.account.Account;
import hotline.node.officer.SignedActions;
import hotline.node.web.http.WebResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages browser sessions. They survive a restart of the node, so that nobody has to sign in again
 * before sending a STOP. There are at most 64 sessions; beyond that, the account with the most
 * sessions loses its least recently used one. This class is thread-safe.
 *
 * <p>A session that was opened with a one-time link lasts a day. On a node without accounts, that
 * day is counted from the session's last use, so that the screen at a duty post stays open. It ends
 * when the API token is rotated, because the holder of that token could obtain the link.
 *
 * <p>A {@link SignIn} becomes idle an hour after the user last submitted a form, and expires after
 * twelve hours. The session still displays pages until a week after it was opened, so that a lapsed
 * sign-in never hides an alarm.
 */
public final class Sessions implements AutoCloseable {
  static final Duration LINK_SESSION_LIFETIME = Duration.ofHours(24);
  static final Duration READ_ONLY_ACCESS_LIFETIME = Duration.ofDays(7);
  static final Duration SIGN_IN_LIFETIME = Duration.ofHours(12);
  static final Duration SIGN_IN_IDLE_TIMEOUT = Duration.ofHours(1);
  static final Duration RECENT_SIGN_IN_AGE = Duration.ofMinutes(10);
  private static final int SESSIONS_MAX = 64;
  private static final int STORED_VALUES_MAX = 8;
  private static final int STORED_VALUE_CHARS_MAX = 64;

  /**
   * How long saving the sessions is delayed, in milliseconds, so that several changes are saved in
   * one write.
   */
  private static final long SAVE_DELAY_MS = 1_000;

  private final InstantSource clock;

  /** Identifies the current API token. It can read a file, so it is never called under a lock. */
  private final Supplier<String> tokenGeneration;

  /**
   * The file in which sessions are saved. Its monitor serialises the writes, and is never acquired
   * while another lock is held.
   */
  private final SessionFile file;

  private final AtomicBoolean savePending = new AtomicBoolean();

  /** Whether {@link #close} has been called. The monitor of {@link #file} guards it. */
  private boolean closed;

  /** The sessions by the digest of their secret, least recently used first. Guarded by this. */
  private final Map<String, Session> sessionsByDigest = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * Loads the sessions that were open when the node last stopped.
   *
   * @param tokenGeneration returns a value that changes when the API token is rotated
   */
  public Sessions(SessionFile file, InstantSource clock, Supplier<String> tokenGeneration) {
    this.clock = clock;
    this.file = file;
    this.tokenGeneration = tokenGeneration;
    for (SessionFile.SavedSession each : file.read()) {
      // Releases up to 0.10.0 stored no stamp for a link, which is then bound to the present token.
      String stamp = Objects.requireNonNullElseGet(each.opening(), tokenGeneration);
      sessionsByDigest.put(each.digest(), new Session(each, stamp, this::scheduleSave));
    }
  }

  /**
   * Opens a session and returns its secret, which is stored only in the cookie.
   *
   * @param account the account that signed in, or null if a one-time link was used
   */
  String openSession(@Nullable Account account) {
    return openSession(account, credentialStampOf(account));
  }

  private String credentialStampOf(@Nullable Account account) {
    return account == null ? tokenGeneration.get() : account.sessionInvalidationStamp();
  }

  private synchronized String openSession(@Nullable Account account, String credentialStamp) {
    Instant now = clock.instant();
    sessionsByDigest.values().removeIf(session -> !session.expiresAt().isAfter(now));
    String name = account == null ? null : account.name();
    if (sessionsByDigest.size() >= SESSIONS_MAX) {
      evictSessionOfBusiestAccount();
    }
    String secret = Secrets.generateSecret();
    String digest = Secrets.digest(secret);
    var newSession =
        new SessionFile.SavedSession(digest, name, credentialStamp, now, now, Map.of());
    sessionsByDigest.put(digest, new Session(newSession, credentialStamp, this::scheduleSave));
    scheduleSave();
    return secret;
  }

  /**
   * Opens a session in place of a browser's previous one, and returns its secret. The previous
   * secret becomes invalid. If the account is the same, the new session retains the pages' stored
   * values and the names of recent actions, so that a repeated STOP is still recognised.
   */
  String replaceSession(String previousSecret, @Nullable Account account) {
    String credentialStamp = credentialStampOf(account);
    String secret;
    synchronized (this) {
      Session previous = sessionsByDigest.remove(Secrets.digest(previousSecret));
      secret = openSession(account, credentialStamp);
      if (previous == null) {
        return secret;
      }
      Objects.requireNonNull(sessionsByDigest.get(Secrets.digest(secret))).succeed(previous);
    }
    persistRemoval();
    return secret;
  }

  /** Returns the open session that is the given one, or has replaced it in the same browser. */
  Optional<Session> findCurrent(Session earlier) {
    List<Session> all;
    synchronized (this) {
      all = List.copyOf(sessionsByDigest.values());
    }
    return all.stream()
        .filter(each -> each.browser.equals(earlier.browser) && isOpen(each))
        .findFirst();
  }

  /** Ends the least recently used session of the account that has the most sessions. */
  private void evictSessionOfBusiestAccount() {
    Map<Optional<String>, List<String>> byAccount = new LinkedHashMap<>();
    sessionsByDigest.forEach((digest, session) ->
        byAccount.computeIfAbsent(session.account(), _ -> new ArrayList<>()).add(digest));
    List<String> largest = Collections.max(byAccount.values(), Comparator.comparingInt(List::size));
    sessionsByDigest.remove(largest.getFirst());
  }

  /** Returns the session with the given secret, if it has not ended. */
  Optional<Session> find(String secret) {
    Session session;
    synchronized (this) {
      session = sessionsByDigest.get(Secrets.digest(secret));
    }
    return Optional.ofNullable(session).filter(this::isOpen);
  }

  private boolean isOpen(Session session) {
    return session.expiresAt().isAfter(clock.instant())
        && (session.account != null || session.credentialStamp.equals(tokenGeneration.get()));
  }

  /**
   * Ends a session and persists that before returning. If the write fails, the file is deleted, so
   * all users must sign in again after the next start.
   */
  void endSession(String secret) {
    synchronized (this) {
      if (sessionsByDigest.remove(Secrets.digest(secret)) == null) {
        return;
      }
    }
    persistRemoval();
  }

  /** Ends all other sessions of this session's account, as durably as {@link #endSession}. */
  public void endOtherSessions(Session current) {
    synchronized (this) {
      sessionsByDigest
          .values()
          .removeIf(each -> !each.equals(current) && each.account().equals(current.account()));
    }
    persistRemoval();
  }

  /** Returns whether the user signed in within the last ten minutes. */
  public boolean isRecent(Session session) {
    return !session.isOlderThan(RECENT_SIGN_IN_AGE, clock.instant());
  }

  /** Returns the valid sessions of an account, newest first. */
  public synchronized List<OwnAccount.BrowserSession> describeSessions(
      Account account, Session current) {
    Instant now = clock.instant();
    return sessionsByDigest.values().stream()
        .filter(each -> each.belongsTo(account) && each.expiresAt().isAfter(now))
        .map(each -> each.describe(each.equals(current)))
        .sorted(Comparator.comparing(OwnAccount.BrowserSession::openedAt).reversed())
        .toList();
  }

  private void persistRemoval() {
    synchronized (file) {
      if (!save()) {
        file.delete();
      }
    }
  }

  /** Schedules a write in the background, so that no request waits for the disk. */
  private void scheduleSave() {
    if (savePending.compareAndSet(false, true)) {
      Thread.ofVirtual().name("sessions").start(this::saveAfterDelay);
    }
  }

  private void saveAfterDelay() {
    try {
      TimeUnit.MILLISECONDS.sleep(SAVE_DELAY_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    boolean _ = save();
  }

  /**
   * Writes the sessions to disk, and returns false if that fails. After {@link #close}, this method
   * writes nothing and returns true.
   */
  private boolean save() {
    synchronized (file) {
      if (closed) {
        return true;
      }
      savePending.set(false);
      return file.write(toSavedSessions());
    }
  }

  private synchronized List<SessionFile.SavedSession> toSavedSessions() {
    return sessionsByDigest.entrySet().stream()
        .map(each -> each.getValue().toSavedSession(each.getKey()))
        .toList();
  }

  /** Saves the sessions. Later changes are not persisted. */
  @Override
  public void close() {
    synchronized (file) {
      boolean _ = save();
      closed = true;
    }
  }

  /** The session of one browser. */
  public static final class Session {
    private final @Nullable String account;
    private final String credentialStamp;
    private final Instant openedAt;
    private final Runnable onChange;

    /** The time of the last activity. Guarded by this, as are the stored values. */
    private Instant lastActivity;

    private final Map<String, String> storedValues;
    private volatile SignedActions<WebResponse> recentSignedActions = new SignedActions<>();

    /** An identity that passes from a session to the one that replaces it. It is not persisted. */
    private volatile Object browser = new Object();

    /** The key of the provider's ID token, or an empty string. It is not persisted. */
    private volatile String signOutHintKey = "";

    private Session(SessionFile.SavedSession saved, String credentialStamp, Runnable onChange) {
      this.account = saved.account();
      this.credentialStamp = credentialStamp;
      this.openedAt = saved.opened();
      this.lastActivity = saved.acted();
      this.storedValues = new HashMap<>(saved.kept());
      this.onChange = onChange;
    }

    private void succeed(Session previous) {
      browser = previous.browser;
      if (account != null && account.equals(previous.account)) {
        recentSignedActions = previous.recentSignedActions;
        putValues(previous.storedValues());
      }
    }

    /** Returns the key under which single sign-on holds the ID token of this sign-in. */
    public String signOutHintKey() {
      return signOutHintKey;
    }

    void setSignOutHintKey(String key) {
      signOutHintKey = key;
    }

    private synchronized SessionFile.SavedSession toSavedSession(String digest) {
      return new SessionFile.SavedSession(
          digest, account, credentialStamp, openedAt, lastActivity, storedValues);
    }

    private synchronized OwnAccount.BrowserSession describe(boolean current) {
      return new OwnAccount.BrowserSession(openedAt, lastActivity, current);
    }

    synchronized Instant expiresAt() {
      return account == null
          ? lastActivity.plus(LINK_SESSION_LIFETIME)
          : openedAt.plus(READ_ONLY_ACCESS_LIFETIME);
    }

    /**
     * Extends a session on a node without accounts, because it has been used. The time of last use
     * is updated at most once an hour.
     */
    synchronized void extendLinkSession(Instant now) {
      if (hasElapsed(lastActivity, SIGN_IN_IDLE_TIMEOUT, now)) {
        lastActivity = now;
        onChange.run();
      }
    }

    /** Returns the recent actions that the session's officer has signed. */
    public SignedActions<WebResponse> recentSignedActions() {
      return recentSignedActions;
    }

    /** Returns the account's name, or empty for a session opened by a link. */
    public Optional<String> account() {
      return Optional.ofNullable(account);
    }

    /**
     * Returns whether the session belongs to this account and its credentials are unchanged since
     * sign-in.
     */
    boolean belongsTo(Account currentAccount) {
      return currentAccount.name().equals(account)
          && currentAccount.sessionInvalidationStamp().equals(credentialStamp);
    }

    /** Returns whether the session was opened at least {@code age} ago. */
    boolean isOlderThan(Duration age, Instant now) {
      return hasElapsed(openedAt, age, now);
    }

    /** Returns the state of the sign-in, which expires at the age {@code lifetime}. */
    synchronized SignIn signIn(Duration lifetime, Instant now) {
      SignIn.State state = SignIn.State.ACTIVE;
      if (hasElapsed(openedAt, lifetime, now)) {
        state = SignIn.State.EXPIRED;
      } else if (hasElapsed(lastActivity, SIGN_IN_IDLE_TIMEOUT, now)) {
        state = SignIn.State.IDLE;
      }
      return new SignIn(
          state, lastActivity.plus(SIGN_IN_IDLE_TIMEOUT), openedAt.plus(lifetime), expiresAt());
    }

    /** Returns whether the user's sign-in has lapsed, through either age or inactivity. */
    boolean hasSignInExpired(Instant now) {
      return account != null && signIn(SIGN_IN_LIFETIME, now).state() != SignIn.State.ACTIVE;
    }

    /**
     * Returns whether the duration {@code duration} has elapsed since {@code from}. It also returns
     * true if the clock has been set back that far before {@code from}, because the true age is
     * then unknown.
     */
    private static boolean hasElapsed(Instant from, Duration duration, Instant now) {
      return Duration.between(from, now).abs().compareTo(duration) >= 0;
    }

    /** Records user activity, which extends the sign-in unless it has already lapsed. */
    synchronized void recordActivity(Instant now) {
      if (account != null && !hasSignInExpired(now)) {
        lastActivity = now;
        onChange.run();
      }
    }

    public synchronized Map<String, String> storedValues() {
      return Map.copyOf(storedValues);
    }

    /**
     * Stores values in the session on behalf of the pages. A value that is too long, or that would
     * exceed the maximum number of values, is ignored. An empty value removes its key.
     */
    public synchronized void putValues(Map<String, String> values) {
      Map<String, String> before = Map.copyOf(storedValues);
      for (var value : values.entrySet()) {
        if (value.getValue().isEmpty()) {
          storedValues.remove(value.getKey());
        } else if (value.getValue().length() <= STORED_VALUE_CHARS_MAX
            && (storedValues.containsKey(value.getKey())
                || storedValues.size() < STORED_VALUES_MAX)) {
          storedValues.put(value.getKey(), value.getValue());
        }
      }
      if (!storedValues.equals(before)) {
        onChange.run();
      }
    }
  }
}
