package hotline.node.account;

import hotline.node.base.BoundedMap;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Authenticates users by name, password and one-time code, and limits the rate of failed attempts.
 * A failed attempt gets the same message and takes the same time for password hashing, regardless
 * of whether the name, the password or the code was wrong.
 *
 * <p>Failures are counted per name and address, per address, and per name across all addresses. The
 * last limit is generous, so that an attacker elsewhere cannot easily lock out an officer on watch.
 * An address that exceeds its limit is not blocked, and valid credentials still work from it. All
 * other attempts from that address get the same response after the same delay, so that they do not
 * reveal which names exist.
 *
 * <p>This class is thread-safe.
 */
public final class Authenticator {
  private static final Duration RATE_LIMIT_WINDOW = Duration.ofMinutes(5);
  private static final int MAX_FAILURES_PER_NAME_AND_ADDRESS = 5;
  private static final int MAX_FAILURES_PER_ADDRESS = 20;
  private static final int MAX_FAILURES_PER_NAME = 60;
  private static final int MAX_TRACKED_RATE_LIMIT_KEYS = 4_096;

  /** The limit on concurrent password checks. Each one briefly takes 19 MiB and a processor. */
  private static final int MAX_CONCURRENT_PASSWORD_CHECKS = 1;

  /**
   * The fixed response time for failures from a rate-limited address. It is far longer than a
   * password check.
   */
  private static final Duration RATE_LIMITED_RESPONSE_DELAY = Duration.ofSeconds(2);

  private static final long PASSWORD_CHECK_WAIT_TIMEOUT_S = 5;
  private static final int HTTP_SERVICE_UNAVAILABLE = 503;
  private static final SignInResult TOO_MANY_ATTEMPTS_RESULT =
      new SignInResult.Failure(429, Sentence.of("access.too-many"));

  private final Accounts accounts;
  private final AuditLog auditLog;
  private final InstantSource clock;
  private final Duration rateLimitedResponseDelay;
  private final Semaphore passwordCheckPermits =
      new Semaphore(MAX_CONCURRENT_PASSWORD_CHECKS, true);

  /**
   * The times of failed attempts for each rate-limit key. The least recently used key is evicted
   * first.
   */
  private final Map<String, Deque<Instant>> failureTimesByRateLimitKey =
      BoundedMap.evictingLeastRecentlyUsed(MAX_TRACKED_RATE_LIMIT_KEYS);

  public Authenticator(Accounts accounts, AuditLog auditLog, InstantSource clock) {
    this(accounts, auditLog, clock, RATE_LIMITED_RESPONSE_DELAY);
  }

  Authenticator(
      Accounts accounts,
      AuditLog auditLog,
      InstantSource clock,
      Duration rateLimitedResponseDelay) {
    this.rateLimitedResponseDelay = rateLimitedResponseDelay;
    this.accounts = accounts;
    this.auditLog = auditLog;
    this.clock = clock;
  }

  /** The result of a sign-in attempt. */
  public sealed interface SignInResult {
    /** The user is signed in. */
    record Success(Account account) implements SignInResult {}

    /** The attempt was rejected, with an HTTP status and a message. */
    record Failure(int status, Sentence sentence) implements SignInResult {}
  }

  /**
   * Attempts to sign a user in. The name, password and code are untrusted input.
   *
   * @param clientAddress the client's address, as seen by the server
   */
  public SignInResult signIn(
      String name, String password, String oneTimeCode, String clientAddress) {
    Instant now = clock.instant();
    if (!hasReachedFailureLimit("from " + clientAddress, MAX_FAILURES_PER_ADDRESS, now)) {
      return attemptSignIn(name, password, oneTimeCode, clientAddress, now);
    }
    long attemptStartNs = System.nanoTime();
    SignInResult result;
    if (accounts.find(name).isPresent()) {
      result = attemptSignIn(name, password, oneTimeCode, clientAddress, now);
    } else {
      recordFailure(name, clientAddress, now);
      result = rejectRateLimited(name, clientAddress, now);
    }
    if (result instanceof SignInResult.Failure(int status, Sentence _)
        && status != HTTP_SERVICE_UNAVAILABLE) {
      return rejectAfterDelay(attemptStartNs);
    }
    return result;
  }

  private SignInResult rejectAfterDelay(long attemptStartNs) {
    try {
      TimeUnit.NANOSECONDS.sleep(
          attemptStartNs + rateLimitedResponseDelay.toNanos() - System.nanoTime());
      return TOO_MANY_ATTEMPTS_RESULT;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new SignInResult.Failure(HTTP_SERVICE_UNAVAILABLE, Sentence.of("access.stopping"));
    }
  }

  private SignInResult attemptSignIn(
      String name, String password, String oneTimeCode, String clientAddress, Instant now) {
    if (isRateLimited(name, clientAddress, now)) {
      return rejectRateLimited(name, clientAddress, now);
    }
    try {
      if (!passwordCheckPermits.tryAcquire(PASSWORD_CHECK_WAIT_TIMEOUT_S, TimeUnit.SECONDS)) {
        return new SignInResult.Failure(HTTP_SERVICE_UNAVAILABLE, Sentence.of("access.busy"));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new SignInResult.Failure(HTTP_SERVICE_UNAVAILABLE, Sentence.of("access.stopping"));
    }
    try {
      // Check the rate limit again, because concurrent sign-in attempts may have failed while this
      // one waited for its turn.
      return isRateLimited(name, clientAddress, now)
          ? TOO_MANY_ATTEMPTS_RESULT
          : checkCredentials(name, password, oneTimeCode, clientAddress, now);
    } finally {
      passwordCheckPermits.release();
    }
  }

  /**
   * Rejects a sign-in attempt that exceeds a rate limit. The rejection is written to the audit log
   * only once per address in each rate-limit window, so that repeated attempts cannot push other
   * events out of that log.
   */
  private SignInResult rejectRateLimited(String name, String clientAddress, Instant now) {
    if (tryMarkRateLimitAudited(clientAddress, now)) {
      auditLog.append(now, "too-many", name, clientAddress);
    }
    return TOO_MANY_ATTEMPTS_RESULT;
  }

  private SignInResult checkCredentials(
      String name, String password, String oneTimeCode, String clientAddress, Instant now) {
    Account account = accounts.find(name).orElse(null);
    PasswordHash storedHash = account == null ? null : account.password();
    boolean passwordMatches =
        (storedHash == null ? PasswordHash.createUnmatchableHash() : storedHash).matches(password);
    boolean authenticated =
        account != null && storedHash != null && passwordMatches && !account.disabled();
    try {
      if (account != null
          && authenticated
          && accounts.consumeOneTimeCode(account, oneTimeCode, now)) {
        auditLog.append(now, "signed-in", name, clientAddress);
        return new SignInResult.Success(account);
      }
    } catch (IOException e) {
      auditLog.append(now, "not-noted", name, clientAddress);
      return new SignInResult.Failure(
          HTTP_SERVICE_UNAVAILABLE, Sentence.of("access.disk", e.getMessage()));
    }
    recordFailure(name, clientAddress, now);
    auditLog.append(now, "wrong", name, clientAddress);
    return new SignInResult.Failure(401, Sentence.of("access.wrong"));
  }

  private static String rateLimitKeyForNameAndAddress(String name, String clientAddress) {
    return "here " + sanitisedName(name) + " " + clientAddress;
  }

  private static String sanitisedName(String name) {
    return Account.isValidSignInName(name) ? name : "?";
  }

  private boolean isRateLimited(String name, String clientAddress, Instant now) {
    return hasReachedFailureLimit(
            rateLimitKeyForNameAndAddress(name, clientAddress),
            MAX_FAILURES_PER_NAME_AND_ADDRESS,
            now)
        || hasReachedFailureLimit("name " + sanitisedName(name), MAX_FAILURES_PER_NAME, now);
  }

  private synchronized boolean hasReachedFailureLimit(
      String rateLimitKey, int maxFailures, Instant now) {
    Deque<Instant> times = failureTimesByRateLimitKey.get(rateLimitKey);
    if (times == null) {
      return false;
    }
    while (!times.isEmpty() && !times.getFirst().plus(RATE_LIMIT_WINDOW).isAfter(now)) {
      times.removeFirst();
    }
    return times.size() >= maxFailures;
  }

  private synchronized boolean tryMarkRateLimitAudited(String clientAddress, Instant now) {
    Deque<Instant> auditTimes =
        failureTimesByRateLimitKey.computeIfAbsent(
            "told " + clientAddress, _ -> new ArrayDeque<>());
    Instant last = auditTimes.pollLast();
    boolean first = last == null || !last.plus(RATE_LIMIT_WINDOW).isAfter(now);
    auditTimes.addLast(first || last == null ? now : last);
    return first;
  }

  private void recordFailure(String name, String clientAddress, Instant now) {
    recordFailure(
        rateLimitKeyForNameAndAddress(name, clientAddress), MAX_FAILURES_PER_NAME_AND_ADDRESS, now);
    recordFailure("from " + clientAddress, MAX_FAILURES_PER_ADDRESS, now);
    recordFailure("name " + sanitisedName(name), MAX_FAILURES_PER_NAME, now);
  }

  private synchronized void recordFailure(String rateLimitKey, int maxFailures, Instant now) {
    Deque<Instant> times =
        failureTimesByRateLimitKey.computeIfAbsent(rateLimitKey, _ -> new ArrayDeque<>());
    if (times.size() < maxFailures) {
      times.addLast(now);
    }
  }
}
