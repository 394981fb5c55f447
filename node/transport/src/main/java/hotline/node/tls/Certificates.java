package hotline.node.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * Generates keys and RFC 5280 certificates with Bouncy Castle. It uses P-256 and ECDSA with
 * SHA-256, which all browsers accept.
 */
final class Certificates {
  /**
   * The validity period of a party's certificate authority. It is long because a new authority
   * certificate must be exchanged in person.
   */
  static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3_650);

  /** The validity of a node's certificate, which limits how long a stolen key can be used. */
  static final Duration NODE_VALIDITY = Duration.ofDays(90);

  /** How long before its expiry a node's certificate is renewed. */
  static final Duration RENEWAL_LEAD_TIME = Duration.ofDays(30);

  /** How far certificates are backdated, to allow for other machines' clocks being behind. */
  static final Duration CLOCK_SKEW_MAX = Duration.ofDays(1);

  private static final int SERIAL_NUMBER_BITS = 120;
  private static final String SIGNATURE_ALGORITHM = "SHA256withECDSA";

  private Certificates() {}

  static KeyPair generateKeyPair(SecureRandom random) throws IOException {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"), random);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IOException("this Java runtime cannot generate P-256 keys: " + e.getMessage(), e);
    }
  }

  /**
   * Creates a party's self-signed certificate authority, which may sign only end-entity
   * certificates.
   */
  static X509Certificate createAuthorityCertificate(
      String party, KeyPair keys, Instant now, SecureRandom random) throws IOException {
    X500Name name = distinguishedName(party, "hotline " + party);
    Instant notBefore = now.minus(CLOCK_SKEW_MAX);
    return signCertificate(
        new JcaX509v3CertificateBuilder(
            name,
            randomSerialNumber(random),
            Date.from(notBefore),
            Date.from(notBefore.plus(AUTHORITY_VALIDITY)),
            name,
            keys.getPublic()),
        keys.getPrivate(),
        builder -> {
          var ids = new JcaX509ExtensionUtils();
          builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
          builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
          builder.addExtension(
              Extension.subjectKeyIdentifier,
              false,
              ids.createSubjectKeyIdentifier(keys.getPublic()));
        });
  }

  /**
   * Creates a node's certificate, for use as both client and server.
   *
   * @param hosts the host names and IP addresses at which browsers reach the node
   */
  static X509Certificate createNodeCertificate(
      NodeName node,
      Collection<String> hosts,
      PublicKey key,
      Authority authority,
      Instant now,
      SecureRandom random)
      throws IOException {
    Instant notBefore = now.minus(CLOCK_SKEW_MAX);
    return createNodeCertificate(
        node,
        hosts,
        key,
        authority,
        notBefore,
        notBefore.plus(CLOCK_SKEW_MAX).plus(NODE_VALIDITY),
        random);
  }

  /**
   * Creates the certificate with which one of the host's machines authenticates itself to the
   * others, as both client and server.
   */
  static X509Certificate createMachineCertificate(
      NodeName machine,
      PublicKey key,
      Authority authority,
      Instant now,
      Duration validity,
      SecureRandom random)
      throws IOException {
    return issueEndEntityCertificate(
        machine,
        List.of(
            new GeneralName(
                GeneralName.uniformResourceIdentifier, machine.uri(NodeName.MACHINE_SCHEME))),
        key,
        authority,
        now.minus(CLOCK_SKEW_MAX),
        now.plus(validity),
        random);
  }

  static X509Certificate createNodeCertificate(
      NodeName node,
      Collection<String> hosts,
      PublicKey key,
      Authority authority,
      Instant notBefore,
      Instant notAfter,
      SecureRandom random)
      throws IOException {
    List<GeneralName> names = new ArrayList<>();
    names.add(new GeneralName(GeneralName.uniformResourceIdentifier, node.uri()));
    for (String host : hosts) {
      int kind = IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName;
      names.add(new GeneralName(kind, host));
    }
    return issueEndEntityCertificate(node, names, key, authority, notBefore, notAfter, random);
  }

  private static X509Certificate issueEndEntityCertificate(
      NodeName node,
      List<GeneralName> names,
      PublicKey key,
      Authority authority,
      Instant notBefore,
      Instant notAfter,
      SecureRandom random)
      throws IOException {
    return signCertificate(
        new JcaX509v3CertificateBuilder(
            authority.certificate(),
            randomSerialNumber(random),
            Date.from(notBefore),
            Date.from(notAfter),
            distinguishedName(node.party(), node.node()),
            key),
        authority.key(),
        builder -> {
          var ids = new JcaX509ExtensionUtils();
          builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
          builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
          builder.addExtension(
              Extension.extendedKeyUsage,
              false,
              new ExtendedKeyUsage(
                  new KeyPurposeId[] {
                    KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                  }));
          builder.addExtension(
              Extension.subjectAlternativeName,
              false,
              new GeneralNames(names.toArray(GeneralName[]::new)));
          builder.addExtension(
              Extension.authorityKeyIdentifier,
              false,
              ids.createAuthorityKeyIdentifier(authority.certificate()));
        });
  }

  /** A party's certificate authority with its private key. */
  record Authority(PrivateKey key, X509Certificate certificate) {}

  interface ExtensionAdder {
    void addTo(JcaX509v3CertificateBuilder builder) throws IOException, GeneralSecurityException;
  }

  static X509Certificate signCertificate(
      JcaX509v3CertificateBuilder builder, PrivateKey key, ExtensionAdder extensions)
      throws IOException {
    try {
      extensions.addTo(builder);
      return new JcaX509CertificateConverter()
          .getCertificate(
              builder.build(new JcaContentSignerBuilder(SIGNATURE_ALGORITHM).build(key)));
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw new IOException("cannot create a certificate: " + e.getMessage(), e);
    }
  }

  static X500Name distinguishedName(String party, String commonName) {
    return new X500NameBuilder().addRDN(BCStyle.O, party).addRDN(BCStyle.CN, commonName).build();
  }

  static BigInteger randomSerialNumber(SecureRandom random) {
    return new BigInteger(SERIAL_NUMBER_BITS, random).setBit(SERIAL_NUMBER_BITS - 1);
  }
}
