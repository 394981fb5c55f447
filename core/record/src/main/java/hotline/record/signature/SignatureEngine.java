package hotline.record.signature;

import com.google.crypto.tink.subtle.Ed25519Sign;
import java.security.GeneralSecurityException;

/** One library's implementation of one signature algorithm. Engines are thread-safe. */
abstract class SignatureEngine {
  private final String name;

  SignatureEngine(String name) {
    this.name = name;
  }

  /** A verifier for one public key. */
  @FunctionalInterface
  interface PreparedVerifier {
    /** Returns whether the signature is valid for the message. It never throws for any input. */
    boolean isValid(byte[] message, byte[] signature);
  }

  /** A signer for one private key. */
  @FunctionalInterface
  interface PreparedSigner {
    byte[] sign(byte[] message) throws GeneralSecurityException;
  }

  /** Returns the engine's name, as shown in reports. */
  final String name() {
    return name;
  }

  /**
   * Converts a key into the library's own form, so that it can be used repeatedly.
   *
   * @throws IllegalStateException if the library rejects a key that was enrolled
   */
  abstract PreparedVerifier prepareVerifier(PublicKey key);

  /** Returns an Ed25519 signer. Every engine produces the same signatures (RFC 8032 §5.1.6). */
  PreparedSigner prepareSigner(byte[] seed) throws GeneralSecurityException {
    return new Ed25519Sign(seed)::sign;
  }
}
