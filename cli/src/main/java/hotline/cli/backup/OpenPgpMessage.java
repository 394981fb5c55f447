package hotline.cli.backup;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.bcpg.SymmetricKeyAlgorithmTags;
import org.bouncycastle.openpgp.PGPCompressedData;
import org.bouncycastle.openpgp.PGPEncryptedData;
import org.bouncycastle.openpgp.PGPEncryptedDataList;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPKeyPair;
import org.bouncycastle.openpgp.PGPLiteralData;
import org.bouncycastle.openpgp.PGPMarker;
import org.bouncycastle.openpgp.PGPObjectFactory;
import org.bouncycastle.openpgp.PGPOnePassSignatureList;
import org.bouncycastle.openpgp.PGPPBEEncryptedData;
import org.bouncycastle.openpgp.PGPPrivateKey;
import org.bouncycastle.openpgp.PGPPublicKeyEncryptedData;
import org.bouncycastle.openpgp.PGPSecretKey;
import org.bouncycastle.openpgp.PGPSecretKeyRing;
import org.bouncycastle.openpgp.PGPSessionKey;
import org.bouncycastle.openpgp.PGPSessionKeyEncryptedData;
import org.bouncycastle.openpgp.PGPUtil;
import org.bouncycastle.openpgp.api.OpenPGPCertificate;
import org.bouncycastle.openpgp.bc.BcPGPObjectFactory;
import org.bouncycastle.openpgp.operator.bc.BcPBEDataDecryptorFactory;
import org.bouncycastle.openpgp.operator.bc.BcPBESecretKeyDecryptorBuilder;
import org.bouncycastle.openpgp.operator.bc.BcPGPDigestCalculatorProvider;
import org.bouncycastle.openpgp.operator.bc.BcPublicKeyDataDecryptorFactory;
import org.bouncycastle.openpgp.operator.bc.BcSessionKeyDataDecryptorFactory;
import org.jspecify.annotations.Nullable;

/**
 * An untrusted OpenPGP message in a file, together with its session key. A message without
 * integrity protection is refused, and a signature is ignored.
 *
 * <p>Bouncy Castle reports malformed input with many kinds of unchecked exception, so this class
 * treats all of them as damage.
 */
final class OpenPgpMessage {
  private static final String ARMOUR_HEADER = "-----BEGIN PGP MESSAGE";

  /** The maximum number of packets before the content, which also limits nested compression. */
  private static final int LEADING_PACKETS_MAX = 4;

  /** The maximum number of passphrase packets that are tried. Each try reads the whole file. */
  private static final int PASSPHRASE_PACKETS_MAX = 4;

  private final Path file;
  private final PGPSessionKey sessionKey;

  /** Supplies a passphrase when one is needed. */
  interface PassphraseSource {
    /** Returns the passphrase of the given file, or empty if none is available. */
    Optional<char[]> passphraseOf(Path file) throws IOException;
  }

  OpenPgpMessage(Path file, PGPSessionKey sessionKey) {
    this.file = file;
    this.sessionKey = sessionKey;
  }

  /** Returns whether a file begins like an OpenPGP message, which a ZIP archive never does. */
  static boolean isMessage(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] start = in.readNBytes(ARMOUR_HEADER.length());
      return start.length > 0
          && ((start[0] & 0x80) != 0
              || new String(start, StandardCharsets.US_ASCII).equals(ARMOUR_HEADER));
    }
  }

  /**
   * Obtains a message's session key with a secret key or, if none is given, with a passphrase.
   *
   * @throws IOException if the key or the passphrase is wrong; the message says what to do
   */
  static OpenPgpMessage unlock(Path file, @Nullable Path secretKeyFile, PassphraseSource source)
      throws IOException {
    List<PGPEncryptedData> packets = new ArrayList<>();
    try (InputStream in = open(file)) {
      try {
        readEncryptedData(in).forEach(packets::add);
      } catch (IOException | RuntimeException e) {
        throw damaged(file, e);
      }
    }
    return secretKeyFile == null
        ? unlockWithPassphrase(file, packets, source)
        : unlockWithKey(file, packets, secretKeyFile, source);
  }

  private static OpenPgpMessage unlockWithPassphrase(
      Path file, List<PGPEncryptedData> packets, PassphraseSource source) throws IOException {
    List<PGPPBEEncryptedData> candidates =
        packets.stream()
            .filter(PGPPBEEncryptedData.class::isInstance)
            .map(PGPPBEEncryptedData.class::cast)
            .limit(PASSPHRASE_PACKETS_MAX)
            .toList();
    Optional<char[]> passphrase =
        candidates.isEmpty() ? Optional.empty() : source.passphraseOf(file);
    if (passphrase.isEmpty()) {
      throw new IOException(file + " is encrypted. " + describeDecryptionOptions(packets));
    }
    var decryptor =
        new BcPBEDataDecryptorFactory(passphrase.get(), new BcPGPDigestCalculatorProvider());
    Exception failure = null;
    for (PGPPBEEncryptedData each : candidates) {
      try {
        OpenPgpMessage message = new OpenPgpMessage(file, each.getSessionKey(decryptor));
        message.verifySessionKey();
        return message;
      } catch (PGPException | IOException | RuntimeException e) {
        failure = e;
      }
    }
    throw new IOException(
        "The passphrase does not open %s. Check the passphrase; if it is right, the file is damaged."
            .formatted(file),
        failure);
  }

  private static OpenPgpMessage unlockWithKey(
      Path file, List<PGPEncryptedData> packets, Path keyFile, PassphraseSource source)
      throws IOException {
    for (OpenPGPCertificate key : OpenPgpKeyFiles.readKeys(keyFile)) {
      if (!(key.getPGPKeyRing() instanceof PGPSecretKeyRing ring)) {
        throw new IOException(
            keyFile + " is a public key. Give the file that gpg --export-secret-keys writes.");
      }
      for (PGPEncryptedData each : packets) {
        if (each instanceof PGPPublicKeyEncryptedData packet) {
          PGPSecretKey secret = ring.getSecretKey(packet.getKeyIdentifier());
          if (secret != null && !secret.isPrivateKeyEmpty()) {
            var decryptor =
                new BcPublicKeyDataDecryptorFactory(
                    new PGPKeyPair(secret.getPublicKey(), unlockKey(secret, keyFile, source)));
            try {
              return new OpenPgpMessage(file, packet.getSessionKey(decryptor));
            } catch (PGPException | RuntimeException e) {
              throw damaged(file, e);
            }
          }
        }
      }
    }
    throw new IOException(
        "The key in "
            + keyFile
            + " does not open "
            + file
            + ". "
            + describeDecryptionOptions(packets));
  }

  private static PGPPrivateKey unlockKey(PGPSecretKey key, Path keyFile, PassphraseSource source)
      throws IOException {
    char[] passphrase =
        key.getKeyEncryptionAlgorithm() == SymmetricKeyAlgorithmTags.NULL
            ? new char[0]
            : source
                .passphraseOf(keyFile)
                .orElseThrow(() ->
                    new IOException(
                        keyFile
                            + " is protected by a passphrase. Give it with --passphrase-file."));
    try {
      return key.extractPrivateKey(
          new BcPBESecretKeyDecryptorBuilder(new BcPGPDigestCalculatorProvider())
              .build(passphrase));
    } catch (PGPException | RuntimeException e) {
      throw new IOException(
          "The passphrase does not unlock the key in " + keyFile + ". Check the passphrase.", e);
    }
  }

  private static String describeDecryptionOptions(List<PGPEncryptedData> packets) {
    List<String> options = new ArrayList<>();
    for (PGPEncryptedData each : packets) {
      options.add(
          each instanceof PGPPublicKeyEncryptedData packet
              ? "--secret-key with the key %016X".formatted(packet.getKeyIdentifier().getKeyId())
              : "--passphrase-file alone");
    }
    return "Give " + String.join(", or ", options.stream().distinct().limit(10).toList()) + ".";
  }

  /**
   * Checks the integrity of the whole message without parsing its content. Only this check detects
   * every wrong passphrase, because the random bytes that one produces can parse.
   */
  private void verifySessionKey() throws IOException, PGPException {
    try (InputStream in = open(file)) {
      PGPSessionKeyEncryptedData data = readEncryptedData(in).extractSessionKeyEncryptedData();
      decryptingStream(data).transferTo(OutputStream.nullOutputStream());
      requireIntact(data);
    }
  }

  private static void requireIntact(PGPSessionKeyEncryptedData data)
      throws IOException, PGPException {
    // An AEAD stream verifies itself while it is read.
    if (!data.isAEAD() && !data.verify()) {
      throw new PGPException("the integrity check failed");
    }
  }

  /**
   * Decrypts the message and checks its integrity. If this method throws, whatever it has written
   * must be discarded.
   */
  void decryptTo(OutputStream out, long bytesMax) throws IOException {
    try (InputStream in = open(file)) {
      try {
        PGPSessionKeyEncryptedData data = readEncryptedData(in).extractSessionKeyEncryptedData();
        copy(findContent(decryptingStream(data)), out, bytesMax);
        requireIntact(data);
      } catch (UncheckedIOException e) {
        throw e.getCause();
      } catch (IOException | PGPException | RuntimeException e) {
        throw damaged(file, e);
      }
    }
  }

  /**
   * Copies the decrypted content. Write errors and a lack of space are thrown as {@link
   * UncheckedIOException}, so that they are not mistaken for a damaged message.
   */
  private void copy(InputStream content, OutputStream out, long bytesMax) throws IOException {
    byte[] buffer = new byte[1 << 16];
    long remainingBytes = bytesMax;
    for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
      remainingBytes -= count;
      try {
        if (remainingBytes < 0) {
          throw new IOException(
              file + " needs more space than this disk has. Free some space and try again.");
        }
        out.write(buffer, 0, count);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private InputStream decryptingStream(PGPSessionKeyEncryptedData data) throws PGPException {
    return data.getDataStream(new BcSessionKeyDataDecryptorFactory(sessionKey));
  }

  private static InputStream open(Path file) throws IOException {
    return new BufferedInputStream(Files.newInputStream(file));
  }

  private static PGPEncryptedDataList readEncryptedData(InputStream in) throws IOException {
    PGPObjectFactory packets = new BcPGPObjectFactory(PGPUtil.getDecoderStream(in));
    Object first = packets.nextObject();
    if ((first instanceof PGPMarker ? packets.nextObject() : first)
            instanceof PGPEncryptedDataList list
        && !list.isEmpty()
        && (list.isIntegrityProtected() || list.get(0).isAEAD())) {
      return list;
    }
    throw new IOException("it is not an encrypted message with integrity protection");
  }

  private static InputStream findContent(InputStream decrypted) throws IOException, PGPException {
    PGPObjectFactory packets = new BcPGPObjectFactory(decrypted);
    for (int i = 0; i < LEADING_PACKETS_MAX; i++) {
      Object packet = packets.nextObject();
      if (packet instanceof PGPLiteralData literal) {
        return literal.getInputStream();
      } else if (packet instanceof PGPCompressedData compressed) {
        packets = new BcPGPObjectFactory(compressed.getDataStream());
      } else if (!(packet instanceof PGPOnePassSignatureList)) {
        break;
      }
    }
    throw new IOException("it has no content");
  }

  private static IOException damaged(Path file, Exception cause) {
    return new IOException(
        file + " is damaged or is not an encrypted backup. Use another backup.", cause);
  }
}
