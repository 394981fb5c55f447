package hotline.record.signature;

import com.google.crypto.tink.subtle.EllipticCurves;
import com.google.crypto.tink.subtle.EllipticCurves.CurveType;
import com.google.crypto.tink.subtle.EllipticCurves.PointFormatType;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.jspecify.annotations.Nullable;

/**
 * A public key that has been validated ("enrolled"): it is canonical, on its curve and, for
 * Ed25519, torsion-free.
 *
 * <p>Every instance has passed this validation, which is what makes all correct engines agree on
 * its signatures. This class is thread-safe.
 */
public final class PublicKey {
  private final Algorithm algorithm;
  private final byte[] bytes;
  private final KeyId id;

  /** The engine's form of the key, created on first use. A race merely creates it twice. */
  private transient volatile SignatureEngine.@Nullable PreparedVerifier cachedVerifier;

  private PublicKey(Algorithm algorithm, byte[] bytes) {
    this.algorithm = algorithm;
    this.bytes = bytes;
    this.id = KeyId.of(Arrays.copyOf(sha256(encoded()), KeyId.BYTES)).orElseThrow();
  }

  /**
   * Validates a raw key, and returns empty if it is not acceptable.
   *
   * @param bytes the 32 bytes of RFC 8032, an uncompressed SEC 1 point of 65 bytes, or the 1,312
   *     bytes of FIPS 204
   */
  public static Optional<PublicKey> enrol(Algorithm algorithm, byte[] bytes) {
    byte[] copy = bytes.clone();
    boolean valid =
        copy.length == algorithm.keyBytes()
            && switch (algorithm) {
              case ED25519 -> Ed25519.validatePublicKeyFull(copy, 0);
              case ES256 -> isPointOnP256Curve(copy);
              case ML_DSA_44 -> true; // Any 1,312 bytes are a key (FIPS 204, pkDecode).
            };
    return valid ? Optional.of(new PublicKey(algorithm, copy)) : Optional.empty();
  }

  /** Decodes and validates the {@link #encoded} form, and returns empty if it is not acceptable. */
  public static Optional<PublicKey> decode(byte[] encoded) {
    return encoded.length == 0
        ? Optional.empty()
        : Algorithm.ofCode(encoded[0])
            .flatMap(known -> enrol(known, Arrays.copyOfRange(encoded, 1, encoded.length)));
  }

  public Algorithm algorithm() {
    return algorithm;
  }

  /** Returns a copy of the raw key. */
  public byte[] bytes() {
    return bytes.clone();
  }

  /** Returns the short identifier of this key. */
  public KeyId id() {
    return id;
  }

  /** Returns the canonical encoding: the algorithm's byte, followed by the raw key. */
  public byte[] encoded() {
    byte[] encoded = new byte[1 + bytes.length];
    encoded[0] = (byte) algorithm.code();
    System.arraycopy(bytes, 0, encoded, 1, bytes.length);
    return encoded;
  }

  /**
   * Returns whether the signature is valid for this key and message. A malformed signature is
   * simply invalid.
   *
   * @throws IllegalStateException if no engine on this machine passes the test vectors
   */
  public boolean verifies(byte[] message, byte[] signature) {
    SignatureEngine.PreparedVerifier verifier = cachedVerifier;
    if (verifier == null) {
      verifier = Engines.selectedEngine(algorithm).prepareVerifier(this);
      cachedVerifier = verifier;
    }
    return signature.length == algorithm.signatureBytes() && verifier.isValid(message, signature);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PublicKey key
        && algorithm == key.algorithm
        && Arrays.equals(bytes, key.bytes);
  }

  @Override
  public int hashCode() {
    return id.hashCode();
  }

  /** Returns the algorithm and the key ID. */
  @Override
  public String toString() {
    return algorithm + " " + id;
  }

  /** Validates a P-256 key. The cofactor is 1, so any point on the curve is acceptable. */
  private static boolean isPointOnP256Curve(byte[] point) {
    try {
      var _ = EllipticCurves.pointDecode(CurveType.NIST_P256, PointFormatType.UNCOMPRESSED, point);
      return true;
    } catch (GeneralSecurityException refused) {
      return false;
    }
  }

  private static byte[] sha256(byte[] input) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(input);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("the JDK does not provide SHA-256", impossible);
    }
  }
}
