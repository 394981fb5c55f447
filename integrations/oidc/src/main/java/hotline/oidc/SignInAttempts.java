package hotline.oidc;

import hotline.oidc.SsoException.Reason;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Binds each sign-in to the browser that started it.
 *
 * <p>The browser receives a cookie that consists of the time and a random value. The state, the
 * nonce and the PKCE verifier are derived from that cookie with a key that exists only in this
 * process. The node therefore stores nothing for an unfinished sign-in, and an attacker who starts
 * many sign-ins cannot evict an officer's attempt. This class is thread-safe.
 */
public final class SignInAttempts {
  /** The time that a user has to authenticate at the provider. */
  public static final Duration LIFETIME = Duration.ofMinutes(10);

  private static final int COMPLETED_ATTEMPTS_MAX = 4_096;
  private static final Pattern COOKIE_PATTERN = Pattern.compile("(\\d{1,12})\\.[\\w-]{43}");
  private static final Base64.Encoder BASE64_URL = Base64.getUrlEncoder().withoutPadding();

  private final SecureRandom random = new SecureRandom();
  private final SecretKeySpec key = new SecretKeySpec(randomBytes(), "HmacSHA256");
  private final InstantSource clock;

  /** The state values of the latest completed attempts, oldest first. Guarded by this. */
  private final SequencedSet<String> completedStates = new LinkedHashSet<>();

  /** The cookie, start time, state, nonce and PKCE verifier of one sign-in attempt. */
  public record Attempt(
      String cookie, Instant startedAt, String state, String nonce, String verifier) {}

  public SignInAttempts(InstantSource clock) {
    this.clock = clock;
  }

  /** Starts a sign-in attempt. The caller must send the attempt's cookie to the browser. */
  public Attempt start() {
    long nowS = clock.instant().getEpochSecond();
    return derive(nowS + "." + BASE64_URL.encodeToString(randomBytes()), nowS);
  }

  /**
   * Returns the attempt that matches the browser's cookie and the {@code state} parameter. Fails if
   * they do not match, or if the attempt has expired or was already completed.
   */
  public Attempt resume(String cookie, String state) throws SsoException {
    Matcher parts = COOKIE_PATTERN.matcher(cookie);
    if (!parts.matches()) {
      throw new SsoException(Reason.NOT_STARTED_HERE, "the browser has not started a sign-in");
    }
    Attempt attempt = derive(cookie, Long.parseLong(parts.group(1)));
    if (!MessageDigest.isEqual(utf8(attempt.state()), utf8(state))) {
      throw new SsoException(Reason.NOT_STARTED_HERE, "the state belongs to another sign-in");
    }
    if (Duration.between(attempt.startedAt(), clock.instant()).abs().compareTo(LIFETIME) >= 0) {
      throw new SsoException(Reason.NOT_STARTED_HERE, "the sign-in took too long");
    }
    requireUnfinished(attempt);
    return attempt;
  }

  /** Marks an attempt as used. Of several concurrent calls for one attempt, only one succeeds. */
  public synchronized void complete(Attempt attempt) throws SsoException {
    requireUnfinished(attempt);
    completedStates.add(attempt.state());
    if (completedStates.size() > COMPLETED_ATTEMPTS_MAX) {
      completedStates.removeFirst();
    }
  }

  private synchronized void requireUnfinished(Attempt attempt) throws SsoException {
    if (completedStates.contains(attempt.state())) {
      throw new SsoException(Reason.NOT_STARTED_HERE, "the response was already used");
    }
  }

  private Attempt derive(String cookie, long startedAtS) {
    return new Attempt(
        cookie,
        Instant.ofEpochSecond(startedAtS),
        hmac("state " + cookie),
        hmac("nonce " + cookie),
        hmac("verifier " + cookie));
  }

  private String hmac(String text) {
    try {
      Mac mac = Mac.getInstance(key.getAlgorithm());
      mac.init(key);
      return BASE64_URL.encodeToString(mac.doFinal(utf8(text)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HMAC-SHA-256 is unavailable", e);
    }
  }

  private byte[] randomBytes() {
    byte[] bytes = new byte[32];
    random.nextBytes(bytes);
    return bytes;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
