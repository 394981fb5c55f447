package hotline.node.tls;

import hotline.node.keys.SecretFiles;
import hotline.node.site.SiteConfig;
import hotline.node.store.StoredFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.Optional;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.util.IPAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A certificate authority for the browsers of a party that has no certificate for its pages.
 *
 * <p>A browser that trusts the party's own authority would accept it for any website. This one has
 * name constraints (RFC 5280, section 4.2.1.10) that limit it to the host of {@code public-url}, so
 * a thief of its key can impersonate only that host and the names below it.
 *
 * <p>A node uses this authority if the setting {@code certificate} is {@value #SERVER_FILE}. This
 * class is not thread-safe.
 */
public final class BrowserAuthority {
  /** The file with the pages' key and certificate, relative to the data folder. */
  public static final String SERVER_FILE = TlsIdentity.FOLDER_NAME + "/browser.pem";

  /** The file that browsers import, relative to the data folder. */
  public static final String PUBLIC_FILE = TlsIdentity.FOLDER_NAME + "/browser-ca.crt";

  /** The file with the authority's key and certificate, which are replaced together. */
  private static final String AUTHORITY_FILE = TlsIdentity.FOLDER_NAME + "/browser-ca.pem";

  private static final Logger LOG = LoggerFactory.getLogger(BrowserAuthority.class);

  /** The validity of the pages' certificate. Some browsers refuse more than 398 days. */
  private static final Duration SERVER_VALIDITY = Duration.ofDays(397);

  private static final Duration RENEWAL_LEAD_TIME = Duration.ofDays(90);

  private final Path data;
  private final String party;
  private final String host;
  private final SecureRandom random = new SecureRandom();

  private BrowserAuthority(Path data, String party, String host) {
    this.data = data;
    this.party = party;
    this.host = IPAddress.isValid(host) ? InetAddress.ofLiteral(host).getHostAddress() : host;
  }

  /** Returns the authority, if the settings select it and have a public URL. */
  public static Optional<BrowserAuthority> of(TlsSetup config) {
    SiteConfig.CertificateFiles files = config.site().certificate();
    return config
        .publicUrl()
        .filter(_ -> files != null && files.chain().equals(config.data().resolve(SERVER_FILE)))
        .map(url -> url.getHost().replaceAll("[\\[\\]]", ""))
        .map(host -> new BrowserAuthority(config.data(), config.party(), host));
  }

  /**
   * Creates the authority if there is none for this host, and issues the pages' certificate if it
   * is missing or due for renewal. An expired authority is not replaced, because a wrong clock must
   * not destroy one that the browsers trust.
   */
  public void renewIfDue(Instant now) throws IOException {
    Certificates.Authority authority = openAuthority(now);
    if (!StoredFiles.exists(data.resolve(PUBLIC_FILE))) {
      writePublicFile(authority.certificate());
    }
    Instant end = authority.certificate().getNotAfter().toInstant();
    Optional<X509Certificate> present = readServerCertificate(authority);
    if (present.isEmpty() || (now.isBefore(end) && isDue(present.get(), now, end))) {
      issueServerCertificate(authority, now, end);
    }
  }

  private static boolean isDue(X509Certificate certificate, Instant now, Instant authorityEnd) {
    Instant end = certificate.getNotAfter().toInstant();
    return now.isBefore(certificate.getNotBefore().toInstant())
        || (end.isBefore(authorityEnd) && now.plus(RENEWAL_LEAD_TIME).isAfter(end));
  }

  /** Returns the pages' certificate, unless it is missing, damaged or from another authority. */
  private Optional<X509Certificate> readServerCertificate(Certificates.Authority authority)
      throws IOException {
    try {
      X509Certificate certificate = TlsFiles.readCertificate(data.resolve(SERVER_FILE));
      certificate.verify(authority.certificate().getPublicKey());
      return Optional.of(certificate);
    } catch (TlsFiles.UnusablePemException | GeneralSecurityException _) {
      return Optional.empty();
    }
  }

  private Certificates.Authority openAuthority(Instant now) throws IOException {
    Path file = data.resolve(AUTHORITY_FILE);
    if (StoredFiles.exists(file)) {
      try {
        X509Certificate certificate = TlsFiles.readCertificate(file);
        if (Arrays.equals(
            certificate.getExtensionValue(Extension.nameConstraints.getId()),
            new DEROctetString(nameConstraints()).getEncoded())) {
          return new Certificates.Authority(TlsFiles.readPrivateKey(file), certificate);
        }
      } catch (TlsFiles.UnusablePemException e) {
        throw new IOException(
            e.getMessage() + " Restore it, or delete it and import the new " + PUBLIC_FILE + ".",
            e);
      }
      LOG.atWarn().log("public-url has changed, so the browsers must import {} again", PUBLIC_FILE);
    }
    KeyPair keys = Certificates.generateKeyPair(random);
    X509Certificate certificate = createAuthorityCertificate(keys, now);
    // In this order, a crash cannot leave an authority with the public file of its predecessor.
    writePublicFile(certificate);
    SecretFiles.replace(file, TlsFiles.toPem(keys.getPrivate()) + TlsFiles.toPem(certificate));
    return new Certificates.Authority(keys.getPrivate(), certificate);
  }

  private void writePublicFile(X509Certificate certificate) throws IOException {
    Path file = data.resolve(PUBLIC_FILE);
    StoredFiles.replace(
        file.resolveSibling(""),
        String.valueOf(file.getFileName()),
        TlsFiles.toPem(certificate).getBytes(StandardCharsets.US_ASCII));
  }

  /** Constrains both DNS names and IP addresses, because an unmentioned type is unconstrained. */
  private NameConstraints nameConstraints() {
    if (IPAddress.isValid(host)) {
      String prefixLength = IPAddress.isValidIPv4(host) ? "/32" : "/128";
      // RFC 6761 reserves the domain "invalid", so this permits no real DNS name.
      return new NameConstraints(
          new GeneralSubtree[] {
            subtree(GeneralName.iPAddress, host + prefixLength),
            subtree(GeneralName.dNSName, "invalid")
          },
          null);
    }
    return new NameConstraints(
        new GeneralSubtree[] {subtree(GeneralName.dNSName, host)},
        new GeneralSubtree[] {allAddresses(4), allAddresses(16)});
  }

  /** Returns a network whose address and mask are zero, which Bouncy Castle cannot parse. */
  private static GeneralSubtree allAddresses(int addressBytes) {
    return new GeneralSubtree(
        new GeneralName(GeneralName.iPAddress, new DEROctetString(new byte[2 * addressBytes])));
  }

  private static GeneralSubtree subtree(int type, String name) {
    return new GeneralSubtree(new GeneralName(type, name));
  }

  private X509Certificate createAuthorityCertificate(KeyPair keys, Instant now) throws IOException {
    X500Name name = Certificates.distinguishedName(party, "hotline browsers " + party);
    Instant start = now.minus(Certificates.CLOCK_SKEW_MAX);
    return Certificates.signCertificate(
        new JcaX509v3CertificateBuilder(
            name,
            Certificates.randomSerialNumber(random),
            Date.from(start),
            Date.from(start.plus(Certificates.AUTHORITY_VALIDITY)),
            name,
            keys.getPublic()),
        keys.getPrivate(),
        builder ->
            builder
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign))
                .addExtension(Extension.extendedKeyUsage, false, serverUsage())
                .addExtension(Extension.nameConstraints, true, nameConstraints())
                .addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic())));
  }

  /** Issues a certificate that ends with the authority at the latest, so that the node warns. */
  private void issueServerCertificate(
      Certificates.Authority authority, Instant now, Instant authorityEnd) throws IOException {
    KeyPair keys = Certificates.generateKeyPair(random);
    Instant start = earlier(now, authorityEnd).minus(Certificates.CLOCK_SKEW_MAX);
    int type = IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName;
    X509Certificate certificate =
        Certificates.signCertificate(
            new JcaX509v3CertificateBuilder(
                authority.certificate(),
                Certificates.randomSerialNumber(random),
                Date.from(start),
                Date.from(earlier(start.plus(SERVER_VALIDITY), authorityEnd)),
                Certificates.distinguishedName(party, "hotline pages"),
                keys.getPublic()),
            authority.key(),
            builder ->
                builder
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.extendedKeyUsage, false, serverUsage())
                    .addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(new GeneralName(type, host)))
                    .addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils()
                            .createAuthorityKeyIdentifier(authority.certificate())));
    SecretFiles.replace(
        data.resolve(SERVER_FILE), TlsFiles.toPem(keys.getPrivate()) + TlsFiles.toPem(certificate));
  }

  private static ExtendedKeyUsage serverUsage() {
    return new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth);
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }
}
