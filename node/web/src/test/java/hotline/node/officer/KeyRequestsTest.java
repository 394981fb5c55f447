package hotline.node.officer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the file in which a node stores officers' requests to enrol a key. The requests must
 * survive a restart, their number is limited, and a damaged file must be reported.
 */
class KeyRequestsTest {
  private static final Instant NOW = Instant.parse("2026-11-24T00:00:00Z");
  @TempDir private Path dataFolder;

  private static PublicKey newPublicKey() {
    return SigningKey.generate(new SecureRandom()).publicKey();
  }

  @Test
  void latestRequestsOfEachOfficerSurviveARestart() throws Exception {
    KeyRequests requests = new KeyRequests(dataFolder);
    assertThat(requests.readAll()).isEmpty();
    PublicKey repeatedKey = newPublicKey();
    requests.add("Anna", repeatedKey, NOW);
    requests.add("Anna", repeatedKey, NOW.plusSeconds(1));
    assertThat(requests.readAll()).hasSize(1);
    for (int i = 0; i < KeyRequests.REQUESTS_PER_OFFICER_MAX; i++) {
      requests.add("Anna", newPublicKey(), NOW);
    }
    assertThat(new KeyRequests(dataFolder).readAll()).hasSize(KeyRequests.REQUESTS_PER_OFFICER_MAX);
    for (int i = 0; i < KeyRequests.REQUEST_COUNT_MAX; i++) {
      requests.add("officer " + i, newPublicKey(), NOW);
    }
    assertThat(requests.readAll())
        .hasSize(KeyRequests.REQUEST_COUNT_MAX)
        .noneMatch(each -> each.officer().equals("Anna"));
  }

  @Test
  void officerNameMayUseAnyScript() throws Exception {
    KeyRequests requests = new KeyRequests(dataFolder);
    requests.add("Анна", newPublicKey(), NOW);
    requests.add("آنا", newPublicKey(), NOW);
    assertThat(new KeyRequests(dataFolder).readAll())
        .extracting(KeyRequests.EnrolmentRequest::officer)
        .containsExactly("Анна", "آنا");
  }

  @Test
  void damagedFileIsReported() throws Exception {
    Path file = dataFolder.resolve("officers/key-requests.json");
    Files.createDirectories(file.getParent());
    for (String damaged : new String[] {"", "{", "{}", "[]", "x".repeat(1 << 17)}) {
      Files.writeString(file, damaged);
      assertThatIOException()
          .isThrownBy(() -> new KeyRequests(dataFolder).readAll())
          .withMessageContaining("is damaged");
    }
  }
}
