package hotline.node.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.node.tls.TlsIdentity.Credential;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the creation and renewal of a node's TLS files. */
class TlsIdentityTest {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final NodeName NODE_NAME = new NodeName("south", "a");

  @TempDir private Path dataFolder;
  private Instant now = Instant.parse("2030-01-01T00:00:00Z");

  private TlsIdentity openIdentity(String... hostNames) throws IOException {
    return TlsIdentity.open(dataFolder, NODE_NAME, List.of(hostNames), () -> now, RANDOM);
  }

  @Test
  void identityIsCreatedOnceAndIsOwnerOnly() throws Exception {
    TlsIdentity first = openIdentity("127.0.0.1", "::1", "desk.example");
    Credential presented = first.currentCredential();
    assertThat(openIdentity("::1", "desk.example", "127.0.0.1").currentCredential().certificate())
        .isEqualTo(presented.certificate());
    assertThat(NodeName.fromCertificate(presented.certificate())).contains(NODE_NAME);
    for (String name : List.of("tls/ca.key", "tls/node.pem")) {
      assertThat(
              PosixFilePermissions.toString(
                  Files.getPosixFilePermissions(dataFolder.resolve(name))))
          .isEqualTo("rw-------");
    }
    X509Certificate moved =
        openIdentity("127.0.0.1", "192.0.2.7").currentCredential().certificate();
    assertThat(moved).isNotEqualTo(presented.certificate());
    moved.verify(first.authorityCertificate().getPublicKey());
    Files.setPosixFilePermissions(
        dataFolder.resolve("tls/ca.key"), PosixFilePermissions.fromString("rw-r--r--"));
    assertThatThrownBy(() -> openIdentity("::1")).hasMessageContaining("chmod 600");
    Files.delete(dataFolder.resolve("tls/ca.key"));
    assertThatThrownBy(() -> openIdentity("::1")).hasMessageContaining("ca.key is missing");
  }

  /**
   * A damaged node certificate needs no backup, because the party's certificate authority can issue
   * a new one.
   */
  @Test
  void damagedCertificateIsReissued() throws Exception {
    X509Certificate first = openIdentity("::1").currentCredential().certificate();
    Files.writeString(dataFolder.resolve("tls/node.pem"), "damaged");
    X509Certificate second = openIdentity("::1").currentCredential().certificate();
    assertThat(second).isNotEqualTo(first);
    assertThat(openIdentity("::1").currentCredential().certificate()).isEqualTo(second);
  }

  @Test
  void certificateIsRenewedWhileInUseAndPreviousOneRemainsAvailable() throws Exception {
    TlsIdentity identity = openIdentity("::1");
    Credential first = identity.currentCredential();
    now =
        now.plus(Certificates.NODE_VALIDITY).minus(Certificates.RENEWAL_LEAD_TIME).minusSeconds(1);
    assertThat(identity.currentCredential()).isEqualTo(first);
    now = now.plusSeconds(1);
    Credential second = identity.currentCredential();
    assertThat(second.certificate()).isNotEqualTo(first.certificate());
    assertThat(identity.findCredential(first.alias())).isEqualTo(first);
    assertThat(identity.findCredential(second.alias())).isEqualTo(second);
    assertThat(identity.findCredential("another")).isNull();
    assertThat(openIdentity("::1").currentCredential().certificate())
        .isEqualTo(second.certificate());
  }

  /**
   * A certificate that was issued while the node's clock was ahead must be replaced once the clock
   * is corrected, because other nodes would reject it as not yet valid.
   */
  @Test
  void certificateIssuedInTheFutureIsReplacedAfterClockCorrection() throws Exception {
    TlsIdentity identity = openIdentity("::1");
    now = now.plus(Duration.ofDays(200));
    Credential ahead = identity.currentCredential();
    now = now.minus(Duration.ofDays(200));
    X509Certificate presented = identity.currentCredential().certificate();
    assertThat(presented).isNotEqualTo(ahead.certificate());
    presented.checkValidity(Date.from(now));
  }

  /** The caller's certificate is checked on every request, not only during the TLS handshake. */
  @Test
  void expiredCertificateIsRejectedOnAnOpenConnection() throws Exception {
    TlsIdentity identity = openIdentity("::1");
    PartyTrust trust =
        new PartyTrust(dataFolder, "south", identity.authorityCertificate(), () -> now);
    X509Certificate presented = identity.currentCredential().certificate();
    assertThat(trust.verifyCaller(presented)).isEqualTo(NODE_NAME);
    assertThat(trust.verifyCaller(presented)).isEqualTo(NODE_NAME);
    now = now.plus(Certificates.NODE_VALIDITY).plus(Duration.ofSeconds(1));
    assertThatThrownBy(() -> trust.verifyCaller(presented))
        .isInstanceOfSatisfying(
            UntrustedException.class, e -> assertThat(e.isIssuedByPartyAuthority()).isTrue())
        .hasMessageContaining("has expired");
  }
}
