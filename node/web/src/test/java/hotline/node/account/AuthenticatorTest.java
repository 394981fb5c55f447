package hotline.node.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.auth.Role;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which sign-in attempts succeed, and what the audit log records about them. */
@GateTest
class AuthenticatorTest {
  private static final String PASSWORD = "correct horse battery";
  private static final SecureRandom RANDOM = new SecureRandom();

  @TempDir private Path dataFolder;
  private Instant now = Instant.parse("2026-11-23T12:00:00Z");
  private Accounts accounts;
  private Authenticator authenticator;

  @BeforeEach
  void setUp() throws IOException {
    accounts = Accounts.inDataFolder(dataFolder);
    authenticator = new Authenticator(accounts, AuditLog.of(accounts), () -> now, Duration.ZERO);
    assertThat(accounts.requiresSignIn()).isFalse();
    accounts.add(new Account("anna", "Анна", Role.OFFICER, fastPasswordHash(), null));
  }

  /**
   * Returns a hash of the test password with the smallest Argon2 parameters, because the production
   * parameters would make the tests slow.
   */
  private static PasswordHash fastPasswordHash() {
    byte[] salt = new byte[16];
    HexFormat hex = HexFormat.of();
    return new PasswordHash(
        8,
        1,
        hex.formatHex(salt),
        hex.formatHex(PasswordHash.computeArgon2id(PASSWORD, salt, 8, 1)));
  }

  @Test
  void signInSucceedsWithProductionHashParameters() throws IOException {
    accounts.add(
        new Account("duty", "Duty", Role.OFFICER, PasswordHash.of(PASSWORD, RANDOM), null));
    assertThat(attemptSignIn("duty", PASSWORD)).isEqualTo("Duty");
    assertThat(attemptSignIn("duty", PASSWORD + "!")).isEqualTo("401");
  }

  private String attemptSignIn(
      String name, String password, String oneTimeCode, String clientAddress) {
    return switch (authenticator.signIn(name, password, oneTimeCode, clientAddress)) {
      case Authenticator.SignInResult.Success(Account account) -> account.officer();
      case Authenticator.SignInResult.Failure(int status, Sentence _) -> Integer.toString(status);
    };
  }

  private String attemptSignIn(String name, String password) {
    return attemptSignIn(name, password, "", "127.0.0.1");
  }

  @Test
  void signInRequiresCorrectNameAndPasswordOfEnabledAccount() throws IOException {
    assertThat(attemptSignIn("anna", PASSWORD)).isEqualTo("Анна");
    for (String wrongPassword :
        List.of("", PASSWORD + " ", PASSWORD.repeat(20_000), "\ud800", "\u0000")) {
      assertThat(attemptSignIn("anna", wrongPassword, "", "::" + wrongPassword.length()))
          .isEqualTo("401");
    }
    for (String unknownName :
        List.of("", "boris", "ANNA", "anna\n2026 signed-in boris x", "\u202eanna")) {
      assertThat(attemptSignIn(unknownName, PASSWORD, "", "10.0.0." + unknownName.length()))
          .isEqualTo("401");
    }
    accounts.updateAccount("anna", each -> each.asDisabledAt(Instant.EPOCH));
    assertThat(attemptSignIn("anna", PASSWORD)).isEqualTo("401");
    assertThat(AuditLog.of(accounts).readLatestEvents(100))
        .extracting(AuditLog.Event::name)
        .contains("anna", "boris", "?")
        .allMatch(name -> name.equals("?") || Account.isValidSignInName(name));
    assertThat(AuditLog.of(accounts).readLatestEvents(1).getFirst().what()).isEqualTo("wrong");
  }

  @Test
  void passwordIsNotStoredAndAccountsFileIsOwnerOnly() throws IOException {
    accounts.updateAccount("anna", each -> each.withTotpSecret(OneTimeCode.generateSecret(RANDOM)));
    assertThat(attemptSignIn("anna", PASSWORD)).isEqualTo("401");
    Path file = dataFolder.resolve("officers/accounts.json");
    assertThat(Files.readString(file)).doesNotContain(PASSWORD).contains("anna");
    assertThat(Files.readString(dataFolder.resolve("officers/audit.log"))).doesNotContain(PASSWORD);
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    assertThatThrownBy(() -> Accounts.inDataFolder(dataFolder).listAll())
        .hasMessageContaining("chmod 600");
  }

  @Test
  void damagedAccountsFileRejectsEverySignInAndDoesNotDisableAuthentication() throws IOException {
    Path file = dataFolder.resolve("officers/accounts.json");
    for (String damaged : List.of("", "{", "{\"accounts\": null}", "{\"accounts\": [null]}")) {
      Files.writeString(file, damaged);
      Accounts reloaded = Accounts.inDataFolder(dataFolder);
      assertThat(reloaded.requiresSignIn()).as(damaged).isTrue();
      assertThat(reloaded.find("anna")).isEmpty();
    }
  }

  @Test
  void failedAttemptsAreLimitedPerNameAndAddress() {
    for (int i = 0; i < 5; i++) {
      assertThat(attemptSignIn("anna", "wrong")).isEqualTo("401");
    }
    assertThat(attemptSignIn("anna", PASSWORD))
        .as("the correct password is throttled too")
        .isEqualTo("429");
    assertThat(attemptSignIn("anna", PASSWORD, "", "10.0.0.9"))
        .as("from another address")
        .isEqualTo("Анна");
    now = now.plus(Duration.ofMinutes(5));
    assertThat(attemptSignIn("anna", PASSWORD)).isEqualTo("Анна");
  }

  @Test
  void concurrentAttemptsDoNotExceedTheLimit() throws Exception {
    List<Callable<String>> attempts = new ArrayList<>();
    for (int i = 0; i < 24; i++) {
      attempts.add(() -> attemptSignIn("anna", "wrong"));
    }
    List<String> answers = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<String> each : threads.invokeAll(attempts)) {
        answers.add(each.get());
      }
    }
    // On a slow machine, some sign-in attempts are rejected with HTTP 503 (busy). The test repeats
    // those attempts, as a user would.
    for (int i = 0; i < answers.size(); i++) {
      if (answers.get(i).equals("503")) {
        answers.set(i, attemptSignIn("anna", "wrong"));
      }
    }
    assertThat(answers.stream().filter("401"::equals).count()).isEqualTo(5);
    assertThat(answers).contains("429");
  }

  @Test
  void guessingManyNamesRevealsNothingAndLocksNobodyOut() throws IOException {
    for (int i = 0; i < 20; i++) {
      assertThat(attemptSignIn("name" + i, "wrong")).isEqualTo("401");
    }
    for (int i = 0; i < 30; i++) {
      assertThat(attemptSignIn("name99", "wrong")).isEqualTo("429");
    }
    assertThat(AuditLog.of(accounts).readLatestEvents(100))
        .as("further attempts do not fill the audit log")
        .hasSize(21);
    for (int i = 0; i < 5; i++) {
      assertThat(authenticator.signIn("anna", "wrong", "", "127.0.0.1"))
          .as("same response as for an unknown name")
          .isEqualTo(authenticator.signIn("boris", "wrong", "", "127.0.0.1"));
      if (i == 3) {
        assertThat(attemptSignIn("anna", PASSWORD)).as("the correct password").isEqualTo("Анна");
      }
    }
    now = now.plus(Duration.ofMinutes(5)).minusNanos(1);
    assertThat(attemptSignIn("boris", "wrong")).isEqualTo(attemptSignIn("anna", "wrong"));
  }

  @Test
  void oneTimeCodeIsValidOnceAndOnlyWithinItsWindow() throws IOException {
    String secret = OneTimeCode.generateSecret(RANDOM);
    accounts.updateAccount("anna", each -> each.withTotpSecret(secret));
    String oneTimeCode = OneTimeCode.codeAt(secret, now);
    assertThat(attemptSignIn("anna", PASSWORD, oneTimeCode, "a")).isEqualTo("Анна");
    assertThat(attemptSignIn("anna", PASSWORD, oneTimeCode, "b"))
        .as("reused code")
        .isEqualTo("401");
    authenticator =
        new Authenticator(Accounts.inDataFolder(dataFolder), AuditLog.of(accounts), () -> now);
    assertThat(attemptSignIn("anna", PASSWORD, oneTimeCode, "c"))
        .as("after a restart")
        .isEqualTo("401");
    now = now.plusSeconds(30);
    assertThat(attemptSignIn("anna", PASSWORD, oneTimeCode, "d")).isEqualTo("401");
    assertThat(
            attemptSignIn("anna", PASSWORD, OneTimeCode.codeAt(secret, now.plusSeconds(30)), "e"))
        .as("a code from a clock that is one step ahead")
        .isEqualTo("Анна");
    assertThat(attemptSignIn("anna", PASSWORD, OneTimeCode.codeAt(secret, now), "f"))
        .as("an earlier code that was not used")
        .isEqualTo("Анна");
    now = now.plusSeconds(300);
    assertThat(
            attemptSignIn("anna", PASSWORD, OneTimeCode.codeAt(secret, now.minusSeconds(61)), "g"))
        .isEqualTo("401");
    assertThat(attemptSignIn("anna", PASSWORD, "", "h")).isEqualTo("401");
  }

  @Test
  void clockCorrectionLocksNobodyOutAndUsedCodesStayUsed() throws IOException {
    String secret = OneTimeCode.generateSecret(RANDOM);
    accounts.updateAccount("anna", each -> each.withTotpSecret(secret));
    Account anna = accounts.find("anna").orElseThrow();
    Instant ahead = now.plus(Duration.ofHours(1));
    String futureCode = OneTimeCode.codeAt(secret, ahead);
    assertThat(accounts.consumeOneTimeCode(anna, futureCode, ahead)).isTrue();
    for (int i = 0; i < 20; i++, now = now.plusSeconds(30)) {
      String oneTimeCode = OneTimeCode.codeAt(secret, now);
      assertThat(accounts.consumeOneTimeCode(anna, oneTimeCode, now))
          .as("after the clock is corrected")
          .isTrue();
      assertThat(accounts.consumeOneTimeCode(anna, oneTimeCode, now)).isFalse();
    }
    assertThat(accounts.consumeOneTimeCode(anna, futureCode, ahead))
        .as("the used code when its time arrives")
        .isFalse();
  }

  /** Checks the one-time codes against the SHA-1 test vectors in appendix B of RFC 6238. */
  @Test
  void oneTimeCodesMatchRfc6238Vectors() {
    byte[] key = "12345678901234567890".getBytes(StandardCharsets.US_ASCII);
    long[] times = {59, 1111111109L, 1111111111L, 1234567890L, 2000000000L, 20000000000L};
    String[] codes = {"94287082", "07081804", "14050471", "89005924", "69279037", "65353130"};
    for (int i = 0; i < times.length; i++) {
      assertThat(OneTimeCode.computeHotp(key, times[i] / 30, 8)).isEqualTo(codes[i]);
    }
    assertThat(OneTimeCode.codeAt("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", Instant.ofEpochSecond(59)))
        .isEqualTo("287082");
  }

  /** Checks the password hash against a test vector from the Argon2 reference implementation. */
  @Test
  void passwordHashMatchesArgon2ReferenceVector() {
    assertThat(PasswordHash.of(PASSWORD, RANDOM).matches(PASSWORD)).isTrue();
    byte[] salt = "somesalt".getBytes(StandardCharsets.US_ASCII);
    assertThat(HexFormat.of().formatHex(PasswordHash.computeArgon2id("password", salt, 256, 2)))
        .isEqualTo("9dfeb910e80bad0311fee20f9c0e2b12c17987b4cac90c2ef54d5b3021c68bfe");
    assertThatThrownBy(() -> PasswordHash.of("short", RANDOM)).hasMessageContaining("12 to 200");
  }

  @Test
  void misleadingOfficerNamesAreRejected() {
    for (String officer : List.of("", " ", "Anna\u202e", "a\nb", "x".repeat(41), "\u2066a")) {
      assertThatThrownBy(() -> new Account("anna", officer, Role.OFFICER, null, null))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void auditLogIsBoundedAndRetainsLatestLines() throws IOException {
    AuditLog audit = AuditLog.of(accounts);
    Path file = dataFolder.resolve("officers/audit.log");
    audit.append(now, "first", "anna", "x");
    Files.writeString(file, "torn line\n" + "x".repeat((1 << 20) - 200) + "\n");
    for (int i = 0; i < 20; i++) {
      audit.append(now, "step" + i, "anna", "10.0.0.1\n");
    }
    assertThat(Files.size(file)).isLessThan(1 << 20);
    assertThat(audit.readLatestEvents(2))
        .extracting(AuditLog.Event::what)
        .containsExactly("step18", "step19");
  }
}
