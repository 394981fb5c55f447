package hotline.node.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.node.base.Warnings;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.util.IPAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the limits of the authority for browsers, and the renewal of its certificate. */
class BrowserAuthorityTest {
  private static final SecureRandom RANDOM = new SecureRandom();

  @TempDir private Path data;
  private Instant now = Instant.now();

  private PageCertificate startNode(String host) throws IOException {
    NodeConfig config =
        NodeConfigFile.parse(
                """
                party = 'north'
                tls = true
                peer-listen = '127.0.0.1:8501'
                public-url = 'https://%s:8401'
                certificate = 'tls/browser.pem'
                certificate-key = 'tls/browser.pem'
                """
                    .formatted(host.contains(":") ? "[" + host + "]" : host))
            .toNodeConfig(data);
    return NodeTls.open(config, () -> now, RANDOM, new Warnings(InstantSource.system(), () -> {}))
        .pageCertificate()
        .orElseThrow();
  }

  private X509Certificate importedAuthority() throws IOException {
    return TlsFiles.readCertificate(data.resolve(BrowserAuthority.PUBLIC_FILE));
  }

  /** Validates with the authority in the path, because the JDK ignores an anchor's constraints. */
  private void validate(X509Certificate certificate) throws IOException, GeneralSecurityException {
    X509Certificate authority = importedAuthority();
    PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(authority, null)));
    parameters.setRevocationEnabled(false);
    parameters.setDate(Date.from(now));
    CertPathValidator.getInstance("PKIX")
        .validate(
            CertificateFactory.getInstance("X.509")
                .generateCertPath(List.of(certificate, authority)),
            parameters);
  }

  private X509Certificate issueWithAuthorityKey(String host) throws IOException {
    int type = IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName;
    return Certificates.signCertificate(
        new JcaX509v3CertificateBuilder(
            importedAuthority(),
            Certificates.randomSerialNumber(RANDOM),
            Date.from(now.minusSeconds(60)),
            Date.from(now.plusSeconds(60)),
            Certificates.distinguishedName("test", "a test"),
            Certificates.generateKeyPair(RANDOM).getPublic()),
        TlsFiles.readPrivateKey(data.resolve("tls/browser-ca.pem")),
        builder ->
            builder.addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(type, host))));
  }

  @GateTest
  @ParameterizedTest
  @ValueSource(strings = {"hotline.example", "192.0.2.7", "2001:db8::7"})
  void authorityIsValidOnlyForTheHostOfThePages(String host) throws Exception {
    PageCredential presented = startNode(host).current();
    assertThat(presented.covers(host)).isTrue();
    validate(presented.certificate());
    validate(issueWithAuthorityKey(host));
    for (String other : List.of("bank.example", "nothotline.example", "192.0.2.8", "2001:db8::8")) {
      assertThatThrownBy(() -> validate(issueWithAuthorityKey(other)), other)
          .hasMessageContaining("name constraints");
    }
  }

  @Test
  void runningNodeRenewsTheCertificateUnderTheSameAuthority() throws Exception {
    PageCertificate certificate = startNode("hotline.example");
    X509Certificate first = certificate.current().certificate();
    X509Certificate authority = importedAuthority();
    now = now.plus(Duration.ofDays(300));
    assertThat(startNode("hotline.example").current().certificate()).isEqualTo(first);

    now = now.plus(Duration.ofDays(10));
    var _ = certificate.checkForRenewal();
    assertThat(certificate.current().expiresAt()).isAfter(now.plus(Duration.ofDays(390)));
    assertThat(importedAuthority()).isEqualTo(authority);
    validate(certificate.current().certificate());
  }

  @Test
  void wrongClockDoesNotReplaceTheAuthority() throws Exception {
    startNode("hotline.example");
    X509Certificate authority = importedAuthority();
    for (int days : List.of(1_000, 5_000)) {
      now = Instant.now().plus(Duration.ofDays(days));
      startNode("hotline.example");
      now = Instant.now();
      validate(startNode("hotline.example").current().certificate());
    }
    assertThat(importedAuthority()).isEqualTo(authority);
  }

  @GateTest
  @Test
  void anotherHostGetsANewAuthority() throws Exception {
    startNode("hotline.example");
    PageCredential presented = startNode("desk.example").current();
    assertThat(presented.names()).containsExactly("desk.example");
    validate(presented.certificate());
  }

  @Test
  void nodeStartsWithItsCertificateIfTheAuthorityIsDamaged() throws Exception {
    X509Certificate first = startNode("hotline.example").current().certificate();
    Files.writeString(data.resolve("tls/browser-ca.pem"), "damaged");
    assertThat(startNode("hotline.example").current().certificate()).isEqualTo(first);
  }
}
