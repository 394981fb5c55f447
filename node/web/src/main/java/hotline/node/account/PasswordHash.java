package hotline.node.account;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.HexFormat;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * The Argon2id hash (RFC 9106) of a password, computed over its NFC form in UTF-8.
 *
 * @param memoryKib the memory cost in KiB, from 8 to 65,536
 * @param passes the number of iterations, from 1 to 16
 * @param salt the salt, as 16 bytes in hexadecimal digits
 * @param hash the hash, as 32 bytes in hexadecimal digits
 */
public record PasswordHash(int memoryKib, int passes, String salt, String hash) {
  /** The minimum length of a password, in characters. */
  public static final int PASSWORD_LENGTH_MIN = 12;

  /** The maximum length of a password, in characters. */
  public static final int PASSWORD_LENGTH_MAX = 200;

  private static final int DEFAULT_ARGON2_MEMORY_KIB = 19_456;
  private static final int DEFAULT_ARGON2_ITERATIONS = 2;
  private static final int SALT_BYTES = 16;
  private static final int HASH_BYTES = 32;

  /** Rejects parameters that would make verification too expensive or trivially cheap. */
  public PasswordHash {
    if (memoryKib < 8
        || memoryKib > 65_536
        || passes < 1
        || passes > 16
        || HexFormat.of().parseHex(salt).length != SALT_BYTES
        || HexFormat.of().parseHex(hash).length != HASH_BYTES) {
      throw new IllegalArgumentException("invalid Argon2id parameters");
    }
  }

  /**
   * Hashes a new password with a random salt.
   *
   * @throws IllegalArgumentException if the password is too short or too long
   */
  public static PasswordHash of(String password, SecureRandom random) {
    if (password.length() < PASSWORD_LENGTH_MIN || password.length() > PASSWORD_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "A password must have %d to %d characters. A phrase of several words is easy to remember."
              .formatted(PASSWORD_LENGTH_MIN, PASSWORD_LENGTH_MAX));
    }
    byte[] salt = new byte[SALT_BYTES];
    random.nextBytes(salt);
    byte[] hash =
        computeArgon2id(password, salt, DEFAULT_ARGON2_MEMORY_KIB, DEFAULT_ARGON2_ITERATIONS);
    return new PasswordHash(
        DEFAULT_ARGON2_MEMORY_KIB,
        DEFAULT_ARGON2_ITERATIONS,
        HexFormat.of().formatHex(salt),
        HexFormat.of().formatHex(hash));
  }

  /** Returns whether the password matches this hash. The comparison takes constant time. */
  boolean matches(String password) {
    byte[] candidateHash =
        computeArgon2id(
            truncateOverlongPassword(password), HexFormat.of().parseHex(salt), memoryKib, passes);
    return MessageDigest.isEqual(candidateHash, HexFormat.of().parseHex(hash));
  }

  /** Returns a hash that no password matches, and that takes as long to check as a real one. */
  static PasswordHash createUnmatchableHash() {
    return new PasswordHash(
        DEFAULT_ARGON2_MEMORY_KIB,
        DEFAULT_ARGON2_ITERATIONS,
        "00".repeat(SALT_BYTES),
        "00".repeat(HASH_BYTES));
  }

  private static String truncateOverlongPassword(String password) {
    return password.length() <= PASSWORD_LENGTH_MAX
        ? password
        : password.substring(0, PASSWORD_LENGTH_MAX + 1);
  }

  static byte[] computeArgon2id(String password, byte[] salt, int memoryKib, int passes) {
    Argon2BytesGenerator generator = new Argon2BytesGenerator();
    generator.init(
        new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
            .withVersion(Argon2Parameters.ARGON2_VERSION_13)
            .withMemoryAsKB(memoryKib)
            .withIterations(passes)
            .withParallelism(1)
            .withSalt(salt)
            .build());
    byte[] hash = new byte[HASH_BYTES];
    byte[] passwordBytes =
        Normalizer.normalize(password, Normalizer.Form.NFC).getBytes(StandardCharsets.UTF_8);
    int length = generator.generateBytes(passwordBytes, hash);
    if (length != HASH_BYTES) {
      throw new IllegalStateException(
          "Argon2id produced an unexpected length of " + length + " bytes");
    }
    return hash;
  }
}
