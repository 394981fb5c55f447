package hotline.node.keys;

import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.signature.SigningKey;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A party's root key. The private half is read for each signature and not kept; only terms and
 * party files need it.
 */
public final class RootKey implements Signer {
  private final Path file;
  private final PublicKey key;

  RootKey(Path file, PublicKey key) {
    this.file = file;
    this.key = key;
  }

  @Override
  public PublicKey publicKey() {
    return key;
  }

  /** Whether it lies where the node can sign with it. */
  public boolean isHere() {
    return Files.exists(file);
  }

  /** The advice for a missing key. */
  public Sentence whereTo() {
    return Sentence.of("reply.root-away", file);
  }

  /**
   * The key itself.
   *
   * @throws IOException if it is not here, or is another party's; says what to do
   */
  public SigningKey read() throws IOException {
    if (!isHere()) {
      throw new IOException(whereTo().toString());
    }
    SigningKey read = SigningKey.fromSeed(SecretFiles.read(file, PartyKeys.KIND));
    if (!read.publicKey().equals(key)) {
      throw new IOException(file + " is not this party's root key. Take it away again.");
    }
    return read;
  }

  /**
   * Signs with the key that is in the file now.
   *
   * @throws IllegalStateException if {@link #read} does not give the key
   */
  @Override
  public byte[] sign(byte[] message) {
    try {
      return read().sign(message);
    } catch (IOException away) {
      throw new IllegalStateException(away.getMessage(), away);
    }
  }
}
