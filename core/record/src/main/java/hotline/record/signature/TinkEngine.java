package hotline.record.signature;

import com.google.crypto.tink.subtle.Ed25519Verify;
import java.security.GeneralSecurityException;

/** Ed25519 in pure Java. It works on every machine, but is four times slower than native code. */
final class TinkEngine extends SignatureEngine {
  TinkEngine() {
    super("tink");
  }

  @Override
  PreparedVerifier prepareVerifier(PublicKey key) {
    Ed25519Verify verifier = new Ed25519Verify(key.bytes());
    return (message, signature) -> {
      try {
        verifier.verify(signature, message);
        return true;
      } catch (GeneralSecurityException refused) {
        return false;
      }
    };
  }
}
