package hotline.record.signature;

import com.google.crypto.tink.subtle.Ed25519Sign;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;

/** An Ed25519 private key in memory. It is thread-safe, and never prints its secret. */
public final class SigningKey implements Signer {
  /** The length of the secret seed, in bytes (RFC 8032 §5.1.5). */
  public static final int SEED_BYTES = 32;

  private static final byte[] SELF_TEST_MESSAGE =
      "hotline: this key works".getBytes(StandardCharsets.US_ASCII);

  private final byte[] seed;
  private final PublicKey publicKey;
  private final SignatureEngine.PreparedSigner preparedSigner;

  private SigningKey(byte[] seed) {
    this.seed = seed;
    try {
      byte[] point = Ed25519Sign.KeyPair.newKeyPairFromSeed(seed).getPublicKey();
      publicKey = PublicKey.enrol(Algorithm.ED25519, point).orElseThrow();
      preparedSigner = Engines.selectedEngine(Algorithm.ED25519).prepareSigner(seed);
      // Detect an unusable key now, rather than when the first STOP is signed.
      if (!publicKey.verifies(SELF_TEST_MESSAGE, preparedSigner.sign(SELF_TEST_MESSAGE))) {
        throw new IllegalStateException("the new key produced an invalid signature");
      }
    } catch (GeneralSecurityException broken) {
      throw new IllegalStateException("the signature engine refused a good key", broken);
    }
  }

  /** Generates a new key. */
  public static SigningKey generate(SecureRandom random) {
    byte[] seed = new byte[SEED_BYTES];
    random.nextBytes(seed);
    return new SigningKey(seed);
  }

  /**
   * Returns the key with the given secret seed.
   *
   * @throws IllegalArgumentException if the seed does not have 32 bytes
   */
  public static SigningKey fromSeed(byte[] seed) {
    if (seed.length != SEED_BYTES) {
      throw new IllegalArgumentException("a seed must have 32 bytes, not " + seed.length);
    }
    return new SigningKey(seed.clone());
  }

  /** Returns a copy of the secret seed, so that it can be saved. */
  public byte[] seed() {
    return seed.clone();
  }

  @Override
  public PublicKey publicKey() {
    return publicKey;
  }

  @Override
  public byte[] sign(byte[] message) {
    try {
      return preparedSigner.sign(message);
    } catch (GeneralSecurityException broken) {
      throw new IllegalStateException("the signature engine failed to sign", broken);
    }
  }

  /** Returns a description of the public key, which reveals nothing of the secret. */
  @Override
  public String toString() {
    return "signing key of " + publicKey;
  }
}
