package hotline.node.tls;

import hotline.node.base.TextFiles;
import hotline.node.keys.SecretFiles;
import hotline.node.store.StoredFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;

/** Reads and writes keys and certificates as standard PEM files (RFC 7468). */
final class TlsFiles {
  private static final int FILE_BYTES_MAX = 16_384;

  private TlsFiles() {}

  /** Thrown when a PEM file is missing or invalid. The caller adds the remedy to the message. */
  static final class UnusablePemException extends IOException {
    private static final long serialVersionUID = 1;

    private UnusablePemException(String message) {
      super(message);
    }

    private UnusablePemException(String message, Exception cause) {
      super(message, cause);
    }
  }

  /** Encodes a private key as PEM. */
  static String toPem(PrivateKey key) {
    return PemBlock.of(PemBlock.PRIVATE_KEY, key.getEncoded()).toText();
  }

  /** Encodes a certificate as PEM. */
  static String toPem(X509Certificate certificate) throws IOException {
    return PemBlock.of(PemBlock.CERTIFICATE, toDer(certificate)).toText();
  }

  /** Returns the DER encoding of a certificate. */
  static byte[] toDer(X509Certificate certificate) throws IOException {
    try {
      return certificate.getEncoded();
    } catch (CertificateEncodingException e) {
      throw new IOException("cannot encode a certificate", e);
    }
  }

  /** Reads a private key from a file, which must be accessible only to its owner. */
  static PrivateKey readPrivateKey(Path file) throws IOException {
    requireExists(file);
    SecretFiles.requireOwnerOnly(file);
    try {
      byte[] der = readPemBlock(file, PemBlock.PRIVATE_KEY);
      return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(der));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new UnusablePemException(file + " does not contain a valid private key.", e);
    }
  }

  /** Reads the certificate in a PEM file. */
  static X509Certificate readCertificate(Path file) throws IOException {
    try {
      return parseCertificate(readPemBlock(file, PemBlock.CERTIFICATE));
    } catch (CertificateException | IllegalArgumentException e) {
      throw new UnusablePemException(file + " does not contain a valid certificate.", e);
    }
  }

  private static byte[] readPemBlock(Path file, String pemLabel) throws IOException {
    return PemBlock.parseAll(readText(file)).stream()
        .filter(block -> block.label().equals(pemLabel))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no " + pemLabel))
        .decode();
  }

  /** Parses a DER-encoded certificate. */
  static X509Certificate parseCertificate(byte[] bytes) throws CertificateException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    if (factory.generateCertificate(new ByteArrayInputStream(bytes))
        instanceof X509Certificate certificate) {
      return certificate;
    }
    throw new CertificateException("not an X.509 certificate");
  }

  private static void requireExists(Path file) throws IOException {
    if (!StoredFiles.exists(file)) {
      throw new UnusablePemException(file + " is missing.");
    }
  }

  private static String readText(Path file) throws IOException {
    requireExists(file);
    if (Files.size(file) > FILE_BYTES_MAX) {
      throw new UnusablePemException(file + " is too large for a key or a certificate.");
    }
    return TextFiles.readIgnoringEncodingErrors(file);
  }
}
