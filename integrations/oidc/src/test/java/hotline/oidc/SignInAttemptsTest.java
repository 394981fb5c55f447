package hotline.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.oidc.SignInAttempts.Attempt;
import hotline.oidc.SsoException.Reason;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a sign-in can be finished only once, in time, and by the browser that started it. */
class SignInAttemptsTest {
  private static final Instant START = Instant.parse("2030-01-01T12:00:00Z");

  private Instant now = START;
  private final SignInAttempts attempts = new SignInAttempts(() -> now);
  private final Attempt attempt = attempts.start();

  @Test
  void secretsAreDistinctAndAreRecoveredFromTheCookie() throws SsoException {
    assertThat(attempts.resume(attempt.cookie(), attempt.state())).isEqualTo(attempt);
    assertThat(List.of(attempt.state(), attempt.nonce(), attempt.verifier()))
        .doesNotHaveDuplicates();
    // RFC 7636, section 4.1, defines the syntax of a verifier.
    assertThat(attempt.verifier()).matches("[A-Za-z0-9._~-]{43,128}");
  }

  @Test
  void stateOfAnotherBrowserOrProcessIsRefused() {
    assertRefused(attempts.start().cookie(), attempt.state(), "another sign-in");
    assertRefused("", attempt.state(), "has not started");
    Attempt beforeRestart = new SignInAttempts(() -> now).start();
    assertRefused(beforeRestart.cookie(), beforeRestart.state(), "another sign-in");
  }

  @Test
  void attemptExpiresAfterTenMinutesEvenIfTheTimeInItsCookieIsChanged() throws SsoException {
    now = START.plusSeconds(599);
    assertThat(attempts.resume(attempt.cookie(), attempt.state())).isEqualTo(attempt);
    now = START.plusSeconds(600);
    assertRefused(attempt.cookie(), attempt.state(), "took too long");
    String redated = attempt.cookie().replaceFirst("\\d+", Long.toString(now.getEpochSecond()));
    assertRefused(redated, attempt.state(), "another sign-in");
  }

  @Test
  void attemptCanBeCompletedOnlyOnce() throws SsoException {
    attempts.complete(attempt);
    assertRefused(attempt.cookie(), attempt.state(), "already used");
    assertThatThrownBy(() -> attempts.complete(attempt)).hasMessageContaining("already used");
  }

  private void assertRefused(String cookie, String state, String detail) {
    assertThatThrownBy(() -> attempts.resume(cookie, state))
        .hasMessageContaining(detail)
        .isInstanceOfSatisfying(
            SsoException.class, e -> assertThat(e.reason()).isEqualTo(Reason.NOT_STARTED_HERE));
  }
}
