package hotline.node.account;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Collection;
import java.util.Locale;
import java.util.OptionalLong;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;

/**
 * Generates and verifies time-based one-time codes (TOTP, RFC 6238). It uses the parameters that
 * all authenticator apps support: HMAC-SHA-1, 30-second steps and six digits.
 */
public final class OneTimeCode {
  private static final int TIME_STEP_S = 30;
  private static final int SECRET_BYTES = 20;
  private static final int CODE_DIGITS = 6;

  /** The tolerated clock skew in either direction, in time steps. */
  private static final int MAX_CLOCK_SKEW_TIME_STEPS = 1;

  private OneTimeCode() {}

  /** Generates a shared secret, encoded in base32. */
  public static String generateSecret(SecureRandom random) {
    byte[] secret = new byte[SECRET_BYTES];
    random.nextBytes(secret);
    // Twenty bytes encode to whole base32 groups, so there is no padding.
    return Base32.toBase32String(secret);
  }

  /** Returns the provisioning URI for an authenticator app. */
  public static String provisioningUri(String secret, String party, String accountName) {
    return "otpauth://totp/Hotline%20"
        + party
        + ":"
        + accountName
        + "?secret="
        + secret
        + "&issuer=Hotline%20"
        + party;
  }

  /** Returns the code for a secret at the given time. */
  public static String codeAt(String secret, Instant instant) {
    byte[] key = Base32.decode(secret.toUpperCase(Locale.ROOT));
    return computeHotp(key, Math.floorDiv(instant.getEpochSecond(), TIME_STEP_S), CODE_DIGITS);
  }

  /**
   * Returns the 30-second time step to which the entered code belongs, or empty if the code is not
   * valid now.
   *
   * @param usedTimeSteps the time steps whose codes have already been used and must be rejected.
   *     The code of an earlier unused step is still accepted, because the clock may have been ahead
   *     when a later code was used
   */
  static OptionalLong findMatchingTimeStep(
      String secret, String enteredCode, Instant now, Collection<Long> usedTimeSteps) {
    byte[] key = Base32.decode(secret);
    byte[] enteredBytes = enteredCode.replace(" ", "").getBytes(StandardCharsets.UTF_8);
    long step = Math.floorDiv(now.getEpochSecond(), TIME_STEP_S);
    OptionalLong found = OptionalLong.empty();
    // Compare the entered code with the code of every allowed time step, so that the response time
    // does not reveal which step matched.
    for (long each = step - MAX_CLOCK_SKEW_TIME_STEPS;
        each <= step + MAX_CLOCK_SKEW_TIME_STEPS;
        each++) {
      byte[] code = computeHotp(key, each, CODE_DIGITS).getBytes(StandardCharsets.UTF_8);
      if (MessageDigest.isEqual(code, enteredBytes) && !usedTimeSteps.contains(each)) {
        found = OptionalLong.of(each);
      }
    }
    return found;
  }

  /** Computes an HOTP value as defined in RFC 4226, section 5.3. */
  static String computeHotp(byte[] key, long counter, int digitCount) {
    byte[] mac = hmacSha1(key, ByteBuffer.allocate(Long.BYTES).putLong(counter).array());
    int offset = mac[mac.length - 1] & 0x0f;
    int code = ByteBuffer.wrap(mac, offset, Integer.BYTES).getInt() & 0x7fff_ffff;
    String padded = "%010d".formatted(code);
    return padded.substring(padded.length() - digitCount);
  }

  private static byte[] hmacSha1(byte[] key, byte[] counter) {
    try {
      Mac mac = Mac.getInstance("HmacSHA1");
      mac.init(new SecretKeySpec(key, "HmacSHA1"));
      return mac.doFinal(counter);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(
          "HMAC-SHA-1 is unavailable, although every Java platform must provide it", e);
    }
  }
}
