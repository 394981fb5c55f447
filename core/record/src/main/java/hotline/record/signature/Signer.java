package hotline.record.signature;

/** Signs with one private key, which may be in memory or in a hardware module. */
public interface Signer {
  /** Returns the public key that verifies this signer's signatures. */
  PublicKey publicKey();

  /**
   * Returns the 64-byte signature of a message. For ES256 it is r‖s with low S.
   *
   * @throws IllegalStateException if the key is currently unavailable
   */
  byte[] sign(byte[] message);
}
