package hotline.node.keys;

import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.signature.SigningKey;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A party's root key, which signs terms and party files. The private key is read from its file for
 * each signature, and is not held in memory.
 */
public final class RootKey implements Signer {
  private final Path privateKeyFile;
  private final PublicKey rootPublicKey;

  RootKey(Path privateKeyFile, PublicKey rootPublicKey) {
    this.privateKeyFile = privateKeyFile;
    this.rootPublicKey = rootPublicKey;
  }

  @Override
  public PublicKey publicKey() {
    return rootPublicKey;
  }

  /** Returns whether the private key file is present, so that the node can sign with it. */
  public boolean isPrivateKeyPresent() {
    return Files.exists(privateKeyFile);
  }

  /**
   * Returns a message that tells the user that the private root key is missing, and where to put
   * its file.
   */
  public Sentence missingKeyMessage() {
    return Sentence.of("reply.root-away", privateKeyFile);
  }

  /**
   * Reads the private key.
   *
   * @throws IOException if the file is missing or holds a different key
   */
  public SigningKey readSigningKey() throws IOException {
    if (!isPrivateKeyPresent()) {
      throw new IOException(missingKeyMessage().toString());
    }
    SigningKey privateKey =
        SigningKey.fromSeed(SecretFiles.readSecret(privateKeyFile, PartyKeys.KEY_FILE_TYPE_PREFIX));
    if (!privateKey.publicKey().equals(rootPublicKey)) {
      throw new IOException(
          privateKeyFile + " is not this party's root key. Remove it from the key folder.");
    }
    return privateKey;
  }

  /**
   * Signs with the key that is currently in the file.
   *
   * @throws IllegalStateException if {@link #readSigningKey} fails
   */
  @Override
  public byte[] sign(byte[] message) {
    try {
      return readSigningKey().sign(message);
    } catch (IOException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }
}
