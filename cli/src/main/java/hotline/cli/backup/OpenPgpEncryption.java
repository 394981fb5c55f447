package hotline.cli.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.CharBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.regex.Pattern;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.bcpg.SymmetricKeyAlgorithmTags;
import org.bouncycastle.openpgp.PGPEncryptedDataGenerator;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPLiteralData;
import org.bouncycastle.openpgp.PGPLiteralDataGenerator;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPSessionKey;
import org.bouncycastle.openpgp.api.OpenPGPCertificate;
import org.bouncycastle.openpgp.operator.PGPKeyEncryptionMethodGenerator;
import org.bouncycastle.openpgp.operator.bc.BcPBEKeyEncryptionMethodGenerator;
import org.bouncycastle.openpgp.operator.bc.BcPGPDataEncryptorBuilder;
import org.bouncycastle.openpgp.operator.bc.BcPGPDigestCalculatorProvider;
import org.bouncycastle.openpgp.operator.bc.BcPublicKeyKeyEncryptionMethodGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts a backup as an OpenPGP message, to public keys, to a passphrase, or to both. It uses
 * AES-256 in the integrity-protected packet of RFC 4880, which every OpenPGP program can read. The
 * newer AEAD packets are not used, because they exist in two incompatible variants.
 */
final class OpenPgpEncryption {
  private static final int PASSPHRASE_LENGTH_MIN = 12;
  private static final int BUFFER_BYTES = 1 << 16;

  /** Matches a control character, a byte order mark, or the replacement for invalid UTF-8. */
  private static final Pattern UNTYPABLE_CHARACTER_PATTERN =
      Pattern.compile("[\\p{Cc}\\x{feff}\\x{fffd}]");

  /**
   * The encoded iteration count for deriving a key from the passphrase. This value hashes 65 MB,
   * which is the most that OpenPGP allows.
   */
  private static final int S2K_COUNT_CODE = 0xff;

  private final List<PGPKeyEncryptionMethodGenerator> methods;
  private final List<String> fingerprints;

  private OpenPgpEncryption(
      List<PGPKeyEncryptionMethodGenerator> methods, List<String> fingerprints) {
    this.methods = methods;
    this.fingerprints = fingerprints;
  }

  /**
   * Reads and checks the recipients' keys and the passphrase. At least one key or the passphrase
   * must be given.
   */
  static OpenPgpEncryption of(List<Path> publicKeyFiles, @Nullable Path passphraseFile)
      throws IOException {
    List<PGPKeyEncryptionMethodGenerator> methods = new ArrayList<>();
    List<String> fingerprints = new ArrayList<>();
    for (Path file : publicKeyFiles) {
      for (OpenPGPCertificate each : OpenPgpKeyFiles.readKeys(file)) {
        methods.add(new BcPublicKeyKeyEncryptionMethodGenerator(encryptionKey(file, each)));
        fingerprints.add(OpenPgpKeyFiles.fingerprint(each));
      }
    }
    if (passphraseFile != null) {
      char[] passphrase = OpenPgpKeyFiles.readPassphrase(passphraseFile);
      requireUsable(passphrase, passphraseFile);
      try {
        var digest = new BcPGPDigestCalculatorProvider().get(HashAlgorithmTags.SHA256);
        methods.add(new BcPBEKeyEncryptionMethodGenerator(passphrase, digest, S2K_COUNT_CODE));
      } catch (PGPException e) {
        throw new IllegalStateException("Bouncy Castle always supports SHA-256", e);
      }
    }
    return new OpenPgpEncryption(methods, fingerprints);
  }

  /**
   * Rejects a passphrase that is short, or that nobody could type when the file has been lost. A
   * Windows editor can add a carriage return or a byte order mark without showing it.
   */
  private static void requireUsable(char[] passphrase, Path file) throws IOException {
    if (passphrase.length < PASSPHRASE_LENGTH_MIN) {
      throw new IOException(
          "The passphrase in %s is too short. Use at least %d characters."
              .formatted(file, PASSPHRASE_LENGTH_MIN));
    }
    if (UNTYPABLE_CHARACTER_PATTERN.matcher(CharBuffer.wrap(passphrase)).find()) {
      throw new IOException(
          "The passphrase in "
              + file
              + " contains a character that cannot be typed. Save the file as UTF-8, with Unix"
              + " line endings and without a byte order mark.");
    }
  }

  /** Returns the newest key that is valid for encryption, as GnuPG would choose it. */
  private static PGPPublicKey encryptionKey(Path file, OpenPGPCertificate certificate)
      throws IOException {
    if (certificate.isSecretKey()) {
      throw new IOException(
          file + " contains a secret key, which must not be on this machine. Use gpg --export.");
    }
    return certificate.getEncryptionKeys().stream()
        .map(OpenPGPCertificate.OpenPGPComponentKey::getPGPPublicKey)
        .max(Comparator.comparing(key -> key.getCreationTime().toInstant()))
        .orElseThrow(() ->
            new IOException(
                "The key %s in %s has expired, is revoked or cannot encrypt. Export a valid key."
                    .formatted(OpenPgpKeyFiles.fingerprint(certificate), file)));
  }

  /** Returns the fingerprints of the recipients' keys. */
  List<String> fingerprints() {
    return List.copyOf(fingerprints);
  }

  /**
   * Encrypts a file, and verifies the result by decrypting it with the session key.
   *
   * @param name the file name that the message suggests for its content
   */
  void encrypt(Path plain, String name, Path encrypted) throws IOException {
    var generator =
        new PGPEncryptedDataGenerator(
            new BcPGPDataEncryptorBuilder(SymmetricKeyAlgorithmTags.AES_256)
                .setWithIntegrityPacket(true));
    methods.forEach(generator::addMethod);
    List<PGPSessionKey> sessionKey = new ArrayList<>();
    // Copy the session key, because the generator overwrites the original after use.
    generator.setSessionKeyExtractionCallback(
        key -> sessionKey.add(new PGPSessionKey(key.getAlgorithm(), key.getKey().clone())));
    MessageDigest written = BackupFile.newSha256Digest();
    Date modified = Date.from(Files.getLastModifiedTime(plain).toInstant());
    try (OutputStream file = new BufferedOutputStream(Files.newOutputStream(encrypted));
        OutputStream cipher = generator.open(file, new byte[BUFFER_BYTES]);
        OutputStream literal =
            new PGPLiteralDataGenerator()
                .open(cipher, PGPLiteralData.BINARY, name, modified, new byte[BUFFER_BYTES])) {
      Files.copy(plain, new DigestOutputStream(literal, written));
    } catch (PGPException e) {
      throw new IOException("Cannot encrypt: " + e.getMessage() + ". Use another key.", e);
    }
    WorkFolder.sync(encrypted);
    MessageDigest read = BackupFile.newSha256Digest();
    new OpenPgpMessage(encrypted, sessionKey.getFirst())
        .decryptTo(new DigestOutputStream(OutputStream.nullOutputStream(), read), Long.MAX_VALUE);
    if (!MessageDigest.isEqual(written.digest(), read.digest())) {
      throw new IOException("The encrypted file differs from what was written. Use another disk.");
    }
  }
}
