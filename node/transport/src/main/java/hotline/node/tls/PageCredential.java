package hotline.node.tls;

import hotline.node.site.SiteConfig;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.util.IPAddress;

/**
 * An organisation's certificate for the pages, with its chain and its private key.
 *
 * @param chain the server's certificate, followed by those of its issuers
 */
record PageCredential(PrivateKey key, List<X509Certificate> chain) {
  private static final String CHAIN_SETTING = "certificate";
  private static final String KEY_SETTING = "certificate-key";
  private static final int FILE_BYTES_MAX = 65_536;

  /** A signature algorithm for each type of key that browsers accept. */
  private static final Map<String, String> SIGNATURE_BY_KEY_TYPE =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

  /**
   * Reads PEM files. The key may be in the PKCS #8, PKCS #1 or SEC 1 format, and both settings may
   * name the same file.
   *
   * @throws IOException if the files are unusable; the message names the setting and the remedy
   */
  static PageCredential read(SiteConfig.CertificateFiles files) throws IOException {
    List<X509Certificate> chain = readCertificates(files.chain());
    PrivateKeyInfo keyInfo = readKey(files.key());
    for (X509Certificate candidate : chain) {
      String keyType = candidate.getPublicKey().getAlgorithm();
      try {
        PrivateKey key =
            KeyFactory.getInstance(keyType)
                .generatePrivate(new PKCS8EncodedKeySpec(keyInfo.getEncoded()));
        if (isKeyOf(key, candidate)) {
          List<X509Certificate> ordered = new ArrayList<>(List.of(candidate));
          chain.stream().filter(each -> !each.equals(candidate)).forEach(ordered::add);
          return new PageCredential(key, List.copyOf(ordered));
        }
      } catch (GeneralSecurityException e) {
        // The key and this certificate use different algorithms, so they do not belong together.
      }
    }
    throw settingError(
        KEY_SETTING,
        files.key(),
        "is not the key of a certificate in "
            + files.chain()
            + ". Give the RSA or ECDSA key for which the certificate was issued.");
  }

  private static boolean isKeyOf(PrivateKey key, X509Certificate certificate)
      throws GeneralSecurityException {
    String algorithm = SIGNATURE_BY_KEY_TYPE.get(key.getAlgorithm());
    if (algorithm == null) {
      return false;
    }
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    return signature.verify(signed);
  }

  private static List<X509Certificate> readCertificates(Path file) throws IOException {
    List<X509Certificate> certificates = new ArrayList<>();
    for (PemBlock each : readPemBlocks(CHAIN_SETTING, file)) {
      if (each.label().equals(PemBlock.CERTIFICATE)) {
        try {
          certificates.add(TlsFiles.parseCertificate(each.decode()));
        } catch (CertificateException | IllegalArgumentException e) {
          throw settingError(CHAIN_SETTING, file, "contains a damaged certificate. Copy it again.");
        }
      }
    }
    if (certificates.isEmpty()) {
      throw settingError(
          CHAIN_SETTING,
          file,
          "contains no PEM certificate. Convert a DER or PKCS #12 file with openssl.");
    }
    return certificates;
  }

  private static PrivateKeyInfo readKey(Path file) throws IOException {
    List<PemBlock> blocks = readPemBlocks(KEY_SETTING, file);
    if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
      throw settingError(KEY_SETTING, file, "can be read by every user. Run: chmod o-r " + file);
    }
    for (PemBlock each : blocks) {
      if (each.label().endsWith(PemBlock.PRIVATE_KEY)) {
        if (each.label().startsWith("ENCRYPTED") || each.body().contains("Proc-Type:")) {
          throw settingError(
              KEY_SETTING, file, "is protected by a passphrase. Remove it with openssl pkey.");
        }
        try {
          return parseKey(each);
        } catch (IOException | RuntimeException e) {
          throw settingError(
              KEY_SETTING, file, "contains no valid RSA or ECDSA key. Copy it again.");
        }
      }
    }
    throw settingError(
        KEY_SETTING,
        file,
        "contains no PEM private key. Convert a DER or PKCS #12 file with openssl.");
  }

  /** Parses a key in the PKCS #1, SEC 1 or PKCS #8 format. */
  private static PrivateKeyInfo parseKey(PemBlock block) throws IOException {
    return switch (block.label()) {
      case "RSA PRIVATE KEY" ->
          new PrivateKeyInfo(
              new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
              RSAPrivateKey.getInstance(block.decode()));
      case "EC PRIVATE KEY" -> {
        ECPrivateKey key = ECPrivateKey.getInstance(block.decode());
        yield new PrivateKeyInfo(
            new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject()),
            key);
      }
      default -> PrivateKeyInfo.getInstance(block.decode());
    };
  }

  private static List<PemBlock> readPemBlocks(String setting, Path file) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(FILE_BYTES_MAX + 1);
    } catch (IOException e) {
      throw new IOException(
          setting
              + ": "
              + StoredFiles.describeFileError(file, e)
              + " Give a file that the node's user can read.",
          e);
    }
    if (bytes.length > FILE_BYTES_MAX) {
      throw settingError(setting, file, "is too large. Give only the server's own chain and key.");
    }
    try {
      return PemBlock.parseAll(new String(bytes, StandardCharsets.UTF_8));
    } catch (IllegalArgumentException e) {
      throw settingError(setting, file, "is not a complete PEM file. Copy it again.");
    }
  }

  private static IOException settingError(String setting, Path file, String problemAndRemedy) {
    return new IOException(setting + ": " + file + " " + problemAndRemedy);
  }

  X509Certificate certificate() {
    return chain.getFirst();
  }

  Instant expiresAt() {
    return certificate().getNotAfter().toInstant();
  }

  boolean isValidAt(Instant now) {
    return !now.isBefore(certificate().getNotBefore().toInstant()) && now.isBefore(expiresAt());
  }

  /** Returns the host names and IP addresses for which the certificate was issued. */
  Set<String> names() {
    Set<String> names = new TreeSet<>();
    TlsIdentity.hostNamesIn(certificate())
        .forEach(name -> names.add(name.toLowerCase(Locale.ROOT)));
    return names;
  }

  /** Returns whether the certificate is for the given host. A wildcard matches one label. */
  boolean covers(String host) {
    String name = host.toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
    Set<String> names = names();
    return IPAddress.isValid(name)
        ? names.contains(InetAddress.ofLiteral(name).getHostAddress())
        : names.contains(name) || names.contains(name.replaceFirst("^[^.]+", "*"));
  }

  /** Returns a description that omits the private key. */
  @Override
  public String toString() {
    return "certificate for " + names();
  }
}
