package hotline.record.signature;

import com.google.crypto.tink.subtle.EllipticCurves;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * An engine that uses a JCA security provider.
 *
 * <p>Keys are created by the platform's own key factory, as they are for the test vectors. The key
 * object is cached, but a {@code Signature} is stateful and is created for each verification.
 * Caching one for each thread would gain only 3 %, which is less than it costs with virtual
 * threads.
 */
final class JcaEngine extends SignatureEngine {
  private static final byte[] ED25519_X509_PREFIX =
      HexFormat.of().parseHex("302a300506032b6570032100");
  private static final byte[] ML_DSA_44_X509_PREFIX =
      HexFormat.of().parseHex("30820532300b06096086480165030403110382052100");
  private static final byte[] ED25519_PKCS8_PREFIX =
      HexFormat.of().parseHex("302e020100300506032b657004220420");
  private static final ECParameterSpec P256_PARAMETERS = EllipticCurves.getNistP256Params();
  private static final BigInteger P256_HALF_ORDER = P256_PARAMETERS.getOrder().shiftRight(1);

  private final Provider provider;
  private final String jcaAlgorithmName;

  /**
   * Creates an engine for one algorithm of a provider.
   *
   * @throws GeneralSecurityException if the provider lacks the algorithm, or cannot start
   */
  JcaEngine(String name, Provider provider, Algorithm algorithm) throws GeneralSecurityException {
    super(name);
    this.provider = provider;
    this.jcaAlgorithmName =
        switch (algorithm) {
          case ED25519 -> "Ed25519";
          case ES256 -> "SHA256withECDSA";
          case ML_DSA_44 -> "ML-DSA-44";
        };
    var _ = newJcaSignature();
  }

  @Override
  PreparedVerifier prepareVerifier(PublicKey key) {
    try {
      return switch (key.algorithm()) {
        case ED25519 -> {
          java.security.PublicKey point =
              toJcaPublicKey(
                  "Ed25519", new X509EncodedKeySpec(concat(ED25519_X509_PREFIX, key.bytes())));
          yield (message, signature) -> verify(point, message, signature);
        }
        case ES256 -> {
          java.security.PublicKey point =
              toJcaPublicKey("EC", new ECPublicKeySpec(toEcPoint(key.bytes()), P256_PARAMETERS));
          yield (message, signature) ->
              isCanonicalLowS(signature) && verify(point, message, toDerSignature(signature));
        }
        case ML_DSA_44 -> {
          java.security.PublicKey point =
              toJcaPublicKey(
                  "ML-DSA-44", new X509EncodedKeySpec(concat(ML_DSA_44_X509_PREFIX, key.bytes())));
          yield (message, signature) -> verify(point, message, signature);
        }
      };
    } catch (GeneralSecurityException failure) {
      throw new IllegalStateException(name() + " refuses an enrolled key", failure);
    }
  }

  @Override
  PreparedSigner prepareSigner(byte[] seed) throws GeneralSecurityException {
    PrivateKey secret =
        KeyFactory.getInstance("Ed25519")
            .generatePrivate(new PKCS8EncodedKeySpec(concat(ED25519_PKCS8_PREFIX, seed)));
    return message -> {
      Signature signature = newJcaSignature();
      signature.initSign(secret);
      signature.update(message);
      return signature.sign();
    };
  }

  private boolean verify(java.security.PublicKey key, byte[] message, byte[] encoded) {
    try {
      Signature signature = newJcaSignature();
      signature.initVerify(key);
      signature.update(message);
      return signature.verify(encoded);
    } catch (SignatureException malformed) {
      return false;
    } catch (InvalidKeyException failure) {
      throw new IllegalStateException(name() + " refuses an enrolled key", failure);
    } catch (GeneralSecurityException failure) {
      throw new IllegalStateException(name() + " no longer has " + jcaAlgorithmName, failure);
    }
  }

  /** Requires 1 ≤ r &lt; n and 1 ≤ s ≤ n/2, so that only one of (r, s) and (r, n − s) is valid. */
  private static boolean isCanonicalLowS(byte[] signature) {
    BigInteger r = new BigInteger(1, signature, 0, 32);
    BigInteger s = new BigInteger(1, signature, 32, 32);
    return r.signum() > 0
        && r.compareTo(P256_PARAMETERS.getOrder()) < 0
        && s.signum() > 0
        && s.compareTo(P256_HALF_ORDER) <= 0;
  }

  /** Converts a signature to the DER encoding that providers expect. */
  private static byte[] toDerSignature(byte[] signature) {
    try {
      return EllipticCurves.ecdsaIeee2Der(signature);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("cannot convert a 64-byte signature to DER", impossible);
    }
  }

  private Signature newJcaSignature() throws GeneralSecurityException {
    return Signature.getInstance(jcaAlgorithmName, provider);
  }

  private static java.security.PublicKey toJcaPublicKey(String factory, KeySpec spec)
      throws GeneralSecurityException {
    return KeyFactory.getInstance(factory).generatePublic(spec);
  }

  /** Returns the coordinates of an uncompressed point, which enrolment has validated. */
  private static ECPoint toEcPoint(byte[] uncompressed) {
    return new ECPoint(
        new BigInteger(1, uncompressed, 1, 32), new BigInteger(1, uncompressed, 33, 32));
  }

  private static byte[] concat(byte[] prefix, byte[] bytes) {
    byte[] joined = Arrays.copyOf(prefix, prefix.length + bytes.length);
    System.arraycopy(bytes, 0, joined, prefix.length, bytes.length);
    return joined;
  }
}
