package hotline.node.web.auth;

import hotline.record.merkle.Merkle;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;

/** Generates random 256-bit secrets, hashes them, and compares them in constant time. */
final class Secrets {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Base64.Encoder URL_SAFE_ENCODER = Base64.getUrlEncoder().withoutPadding();

  private Secrets() {}

  /** Returns a new secret of 43 characters that need no escaping in a URL, a header or a form. */
  static String generateSecret() {
    byte[] bytes = new byte[32];
    RANDOM.nextBytes(bytes);
    return URL_SAFE_ENCODER.encodeToString(bytes);
  }

  /**
   * Returns the digest that is stored and looked up in place of a secret, to prevent timing
   * attacks.
   */
  static String digest(String secret) {
    return Merkle.plain(secret.getBytes(StandardCharsets.UTF_8)).hex();
  }

  /** Returns whether two secrets are equal, without revealing through timing where they differ. */
  static boolean areEqual(String first, String second) {
    return MessageDigest.isEqual(
        digest(first).getBytes(StandardCharsets.US_ASCII),
        digest(second).getBytes(StandardCharsets.US_ASCII));
  }
}
