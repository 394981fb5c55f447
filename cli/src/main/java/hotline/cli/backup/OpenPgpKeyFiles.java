package hotline.cli.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.openpgp.api.OpenPGPCertificate;
import org.bouncycastle.openpgp.api.OpenPGPKeyReader;

/** Reads OpenPGP keys and passphrases from files. */
final class OpenPgpKeyFiles {
  private static final int FILE_BYTES_MAX = 1 << 20;

  private OpenPgpKeyFiles() {}

  /**
   * Returns the public or secret keys in a binary or ASCII-armoured file. Fails if there are none.
   */
  static List<OpenPGPCertificate> readKeys(Path file) throws IOException {
    byte[] bytes = read(file);
    String error =
        file
            + " is not an OpenPGP key that Hotline can read. Give a file that gpg has exported,"
            + " with RSA, ElGamal or elliptic-curve keys only. With any other key, such as a Kyber"
            + " subkey, open a backup with gpg --decrypt, and restore the resulting ZIP file.";
    List<OpenPGPCertificate> keys;
    try {
      keys = new OpenPGPKeyReader().parseKeysOrCertificates(bytes);
    } catch (IOException | RuntimeException e) {
      throw new IOException(error, e);
    }
    if (keys.isEmpty()) {
      throw new IOException(error);
    }
    return keys;
  }

  static String fingerprint(OpenPGPCertificate key) {
    return HexFormat.of().withUpperCase().formatHex(key.getFingerprint());
  }

  /** Returns the first line of a file, as {@code gpg --passphrase-file} does. */
  static char[] readPassphrase(Path file) throws IOException {
    return new String(read(file), StandardCharsets.UTF_8).split("\n", -1)[0].toCharArray();
  }

  private static byte[] read(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a folder. Give a file.");
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(FILE_BYTES_MAX + 1);
      if (bytes.length > FILE_BYTES_MAX) {
        throw new IOException(file + " is too large to be a key or a passphrase.");
      }
      return bytes;
    }
  }
}
