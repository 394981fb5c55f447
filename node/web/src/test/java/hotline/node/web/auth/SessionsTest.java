package hotline.node.web.auth;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.api.auth.SignIn;
import hotline.api.auth.Visitor;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.PasswordHash;
import hotline.testkit.Chance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the lifetime of web sessions across restarts of the node. Also tests that the file of
 * stored sessions contains nothing that a reader could use to sign in.
 */
class SessionsTest {
  private static final Instant NOON = Instant.parse("2026-11-23T12:00:00Z");
  private static final Account ANNA_ACCOUNT =
      new Account(
          "anna",
          "Анна",
          Role.OFFICER,
          PasswordHash.of("correct horse battery", new SecureRandom()),
          null);

  @TempDir private Path folder;
  private Path sessionFile;
  private Instant now = NOON;
  private String tokenGeneration = "first";
  private Sessions sessions;

  @BeforeEach
  void setUp() {
    sessionFile = folder.resolve("sessions.json");
    sessions = openSessions();
  }

  @AfterEach
  void tearDown() {
    sessions.close();
  }

  private Sessions openSessions() {
    return new Sessions(new SessionFile(sessionFile), () -> now, () -> tokenGeneration);
  }

  private void restartSessions() {
    sessions.close();
    sessions = openSessions();
  }

  private Sessions.Session findSession(String sessionSecret) {
    return sessions.find(sessionSecret).orElseThrow();
  }

  @Test
  void signInExpiresAfterAnIdleHourOrTwelveHoursButPageAccessRemains() {
    String sessionSecret = sessions.openSession(ANNA_ACCOUNT);
    for (int minutes = 50; minutes < 12 * 60; minutes += 50) {
      now = NOON.plus(Duration.ofMinutes(minutes));
      assertThat(findSession(sessionSecret).hasSignInExpired(now)).isFalse();
      findSession(sessionSecret).recordActivity(now);
      restartSessions();
    }
    now = NOON.plus(Sessions.SIGN_IN_LIFETIME);
    assertThat(findSession(sessionSecret).hasSignInExpired(now)).isTrue();
    findSession(sessionSecret).recordActivity(now);
    assertThat(findSession(sessionSecret).hasSignInExpired(now))
        .as("activity does not renew an expired sign-in")
        .isTrue();
    now = NOON.plus(Duration.ofDays(6));
    assertThat(sessions.find(sessionSecret)).as("the page remains available").isPresent();
    now = NOON.plus(Sessions.READ_ONLY_ACCESS_LIFETIME);
    assertThat(sessions.find(sessionSecret)).isEmpty();

    Sessions.Session idle = findSession(sessions.openSession(ANNA_ACCOUNT));
    assertThat(idle.hasSignInExpired(now.plus(Sessions.SIGN_IN_IDLE_TIMEOUT).minusMillis(1)))
        .isFalse();
    assertThat(idle.hasSignInExpired(now.plus(Sessions.SIGN_IN_IDLE_TIMEOUT))).isTrue();
    assertThat(
            findSession(sessions.openSession(null))
                .hasSignInExpired(now.plus(Sessions.SIGN_IN_IDLE_TIMEOUT)))
        .as("a link session has no sign-in that could expire")
        .isFalse();
  }

  /**
   * While the node has no accounts, a session opened by a one-time link is renewed by use, because
   * a screen may stay open for weeks. Once accounts exist, that session must expire, so that a link
   * cannot bypass the sign-in for long.
   */
  @Test
  void sessionFromOneTimeLinkIsRenewedByUseUntilAccountsExist() throws IOException {
    Accounts accounts = Accounts.inDataFolder(folder);
    VisitorLookup visitors = new VisitorLookup(accounts, () -> now);
    String sessionSecret = sessions.openSession(null);
    for (int hours = 0; hours < 24 * 14; hours += 12) {
      now = NOON.plus(Duration.ofHours(hours));
      assertThat(visitors.findVisitor(findSession(sessionSecret)))
          .as("%d h", hours)
          .contains(Visitor.ANYBODY);
      restartSessions();
    }
    accounts.add(ANNA_ACCOUNT);
    now = now.plus(Sessions.LINK_SESSION_LIFETIME).minusSeconds(1);
    assertThat(visitors.findVisitor(findSession(sessionSecret)))
        .contains(Visitor.ofLink(now.plusSeconds(1)));
    now = now.plusSeconds(1);
    assertThat(sessions.find(sessionSecret)).isEmpty();
  }

  @Test
  void newSessionsDoNotEvictAnActiveOne() {
    String sessionSecret = sessions.openSession(null);
    for (int i = 0; i < 200; i++) {
      assertThat(sessions.find(sessions.openSession(ANNA_ACCOUNT))).isPresent();
      assertThat(sessions.find(sessionSecret)).isPresent();
    }
  }

  @Test
  void repeatedSignInsEvictOnlyThatUsersOldestSessions() {
    String annaSecret = sessions.openSession(ANNA_ACCOUNT);
    String link = sessions.openSession(null);
    Account vera = new Account("vera", "Vera", Role.VIEWER, null, null);
    List<String> veraSecrets =
        Stream.generate(() -> sessions.openSession(vera)).limit(100).toList();
    assertThat(sessions.find(annaSecret)).isPresent();
    assertThat(sessions.find(link)).isPresent();
    assertThat(veraSecrets.stream().filter(each -> sessions.find(each).isPresent()))
        .isEqualTo(veraSecrets.subList(38, 100));
  }

  @Test
  void settingClockBackExpiresSignInButRetainsPageAccess() {
    String sessionSecret = sessions.openSession(ANNA_ACCOUNT);
    now = NOON.minus(Sessions.SIGN_IN_IDLE_TIMEOUT);
    restartSessions();
    assertThat(findSession(sessionSecret).hasSignInExpired(now)).isTrue();
  }

  /**
   * A sign-out must take effect even if the session file cannot be rewritten, as on a full disk.
   */
  @Test
  void signOutSurvivesRestartWhenTheFileCannotBeWritten() throws IOException {
    String sessionSecret = sessions.openSession(ANNA_ACCOUNT);
    restartSessions();
    Files.createDirectories(folder.resolve("sessions.json.new/in-the-way"));
    sessions.endSession(sessionSecret);
    restartSessions();
    assertThat(sessions.find(sessionSecret)).isEmpty();
  }

  /** Returns the externally visible state of each session. */
  private List<String> observableState(List<String> secrets) {
    return secrets.stream()
        .map(sessionSecret ->
            sessions
                .find(sessionSecret)
                .map(each ->
                    each.account() + " " + each.storedValues() + " " + each.hasSignInExpired(now))
                .orElse("closed"))
        .toList();
  }

  @Test
  void restartPreservesAllSessionsAfterRandomActivity() {
    Chance.seeds()
        .limit(20)
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          List<String> secrets = new ArrayList<>();
          for (int step = 0; step < 60; step++) {
            if (secrets.isEmpty() || chance.oneIn(3)) {
              secrets.add(sessions.openSession(chance.oneIn(2) ? ANNA_ACCOUNT : null));
            }
            String sessionSecret = chance.pick(secrets);
            sessions
                .find(sessionSecret)
                .ifPresent(each -> {
                  each.putValues(
                      Map.of(chance.pick(List.of("post", "shelf")), chance.pick(List.of("", "ы"))));
                  each.recordActivity(now);
                });
            if (chance.oneIn(8)) {
              sessions.endSession(sessionSecret);
            }
            now = now.plusSeconds(chance.between(0, 3_000));
          }
          List<String> before = observableState(secrets);
          restartSessions();
          assertThat(observableState(secrets)).as("seed %d", seed).isEqualTo(before);
        });
  }

  @Test
  void sessionFileIsOwnerOnlyAndContainsNoSecrets() throws IOException {
    String sessionSecret = sessions.openSession(ANNA_ACCOUNT);
    restartSessions();
    String stored = Files.readString(sessionFile);
    assertThat(stored).contains("anna").doesNotContain(sessionSecret);
    assertThat(sessions.find(Secrets.digest(sessionSecret))).isEmpty();
    assertThat(Files.getPosixFilePermissions(sessionFile))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void damagedOrGroupWritableFileRestoresNoSession() throws IOException {
    String sessionSecret = sessions.openSession(ANNA_ACCOUNT);
    restartSessions();
    String good = Files.readString(sessionFile);
    for (String damaged :
        List.of(
            "",
            "{",
            "[]",
            "{}",
            "{\"sessions\":[null]}",
            "{\"sessions\":[{}]}",
            good.substring(0, good.length() / 2),
            good + " ".repeat(1 << 20))) {
      sessions.close();
      Files.writeString(sessionFile, damaged);
      sessions = openSessions();
      assertThat(sessions.find(sessionSecret)).as(damaged.strip()).isEmpty();
      assertThat(sessions.find(sessions.openSession(ANNA_ACCOUNT))).isPresent();
    }
    sessions.close();
    Files.writeString(sessionFile, good);
    Files.setPosixFilePermissions(sessionFile, PosixFilePermissions.fromString("rw-rw-r--"));
    sessions = openSessions();
    assertThat(sessions.find(sessionSecret)).as("the file is writable by others").isEmpty();
  }

  @Test
  void idleSignInExpiresAtItsTotalAgeAndActivityDoesNotReviveIt() {
    Sessions.Session session = findSession(sessions.openSession(ANNA_ACCOUNT));
    Duration lifetime = Sessions.SIGN_IN_LIFETIME;
    now = NOON.plus(lifetime).minusSeconds(1);
    session.recordActivity(now);
    assertThat(session.signIn(lifetime, now))
        .isEqualTo(
            new SignIn(
                SignIn.State.IDLE,
                NOON.plusSeconds(3_600),
                NOON.plus(lifetime),
                NOON.plus(Duration.ofDays(7))));
    assertThat(session.signIn(lifetime, now.plusSeconds(1)).state())
        .isEqualTo(SignIn.State.EXPIRED);
  }

  @Test
  void signingInAgainChangesTheSecretButRetainsTheDesk() {
    String firstSecret = sessions.openSession(ANNA_ACCOUNT);
    Sessions.Session first = findSession(firstSecret);
    first.putValues(Map.of("post", "night"));
    String secondSecret = sessions.replaceSession(firstSecret, ANNA_ACCOUNT);
    Sessions.Session second = findSession(secondSecret);
    assertThat(sessions.find(firstSecret)).isEmpty();
    assertThat(second.storedValues()).containsEntry("post", "night");
    assertThat(second.recentSignedActions()).isSameAs(first.recentSignedActions());

    Account vera = new Account("vera", "Vera", Role.VIEWER, null, null);
    String thirdSecret = sessions.replaceSession(secondSecret, vera);
    assertThat(findSession(thirdSecret).storedValues()).isEmpty();
    assertThat(sessions.findCurrent(first)).contains(findSession(thirdSecret));
    sessions.openSession(ANNA_ACCOUNT);
    sessions.endSession(thirdSecret);
    assertThat(sessions.findCurrent(first)).isEmpty();
  }

  @Test
  void rotationOfTheTokenEndsOnlyTheSessionsFromLinksEvenThoseStoredWithoutAStamp()
      throws IOException {
    String link = sessions.openSession(null);
    String signedIn = sessions.openSession(ANNA_ACCOUNT);
    sessions.close();
    String stored = Files.readString(sessionFile);
    assertThat(stored).contains("\"first\"");
    Files.writeString(sessionFile, stored.replace("\"first\"", "null"));
    sessions = openSessions();
    Sessions.Session fromLink = findSession(link);

    tokenGeneration = "second";
    assertThat(sessions.findCurrent(fromLink)).isEmpty();
    restartSessions();

    assertThat(sessions.find(link)).isEmpty();
    assertThat(sessions.find(signedIn)).isPresent();
  }
}
