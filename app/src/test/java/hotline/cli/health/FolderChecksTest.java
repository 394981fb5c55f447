package hotline.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.TokenScope;
import hotline.node.account.ScopedToken;
import hotline.node.tls.CertificateExpiry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FolderChecksTest {
  @Test
  void caCertificateWarnsEarlierThanANodeCertificate() {
    assertThat(checkCertificateWithDaysLeft("node", 29)).isEqualTo(HealthFinding.Result.FINE);
    assertThat(checkCertificateWithDaysLeft("node", 13)).isEqualTo(HealthFinding.Result.WARN);
    assertThat(checkCertificateWithDaysLeft("authority", 89)).isEqualTo(HealthFinding.Result.WARN);
    assertThat(checkCertificateWithDaysLeft("authority", -1)).isEqualTo(HealthFinding.Result.FAIL);
  }

  @Test
  void tokenWarnsFromTwoWeeksBeforeItsExpiry() {
    Instant expiry = Instant.EPOCH.plus(Duration.ofDays(30));
    var tokens =
        List.of(
            new ScopedToken(
                "button",
                "0".repeat(16),
                "0".repeat(64),
                List.of(TokenScope.URGENT),
                Instant.EPOCH,
                expiry));
    assertThat(FolderChecks.checkTokens(List.of(), expiry)).isEmpty();
    assertThat(FolderChecks.checkTokens(tokens, expiry.minus(Duration.ofDays(15))))
        .map(HealthFinding::result)
        .contains(HealthFinding.Result.FINE);
    assertThat(FolderChecks.checkTokens(tokens, expiry.minus(Duration.ofDays(13))))
        .map(HealthFinding::result)
        .contains(HealthFinding.Result.WARN);
    assertThat(FolderChecks.checkTokens(tokens, expiry))
        .map(HealthFinding::detail)
        .contains("The token button expired at 1970-01-31T00:00:00Z.");
  }

  private static HealthFinding.Result checkCertificateWithDaysLeft(String kind, int days) {
    var certificate =
        new CertificateExpiry("north", kind, Instant.EPOCH.plus(Duration.ofDays(days)));
    return FolderChecks.checkCertificate(certificate, Instant.EPOCH).result();
  }
}
