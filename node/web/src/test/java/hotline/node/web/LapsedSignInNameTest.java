package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.account.PasswordHash;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the name under which a user acts after the sign-in has lapsed. */
@GateTest
class LapsedSignInNameTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"2, while-idle", "13, while-expired"})
  void lapsedUserActsUnderTheAccountsNameAndOnlyTheAuditLogMarksIt(int hours, String event)
      throws Exception {
    Accounts accounts = Accounts.inDataFolder(folder);
    PasswordHash hash = PasswordHash.of("correct horse battery", new SecureRandom());
    accounts.add(new Account("ann", "Ann", Role.OFFICER, hash, null));
    WebFixture before = new WebFixture(folder, 1);
    var _ = before.submitForm("/sign-in", "name=ann&code=&password=correct+horse+battery");
    before.server.close();
    Path sessions = folder.resolve("sessions.json");
    String earlier = "$1" + Instant.now().minus(Duration.ofHours(hours));
    Files.writeString(
        sessions,
        Files.readString(sessions).replaceAll("(\"(?:opened|acted)\":\")[^\"]*", earlier));

    try (WebFixture web = before.restartServer()) {
      String csrfToken = web.getAsBrowser("/").body().lines().findFirst().orElseThrow();
      HttpResponse<String> _ =
          web.send(
              HttpRequest.newBuilder(web.uri("/line/v1/messages/00/accept"))
                  .header("Content-Type", "application/json")
                  .header("Origin", "http://127.0.0.1:" + web.server.port())
                  .header("X-Hotline-Form", csrfToken)
                  .POST(
                      HttpRequest.BodyPublishers.ofString(
                          "{\"post\": \"duty\", \"officer\": \"Boris\"}")));

      assertThat(web.fakeNode.receivedCalls).last().asString().contains("Accept", "officer=Ann]");
      String expected = event + " ann 127.0.0.1 POST /line/v1/messages/00/accept";
      Await.atMost(Duration.ofSeconds(60))
          .until(() -> readAuditLog(accounts).contains(expected), "the audit event");
    }
  }

  private static String readAuditLog(Accounts accounts) throws IOException {
    return AuditLog.of(accounts).readLatestEvents(10).stream()
        .map(each -> String.join(" ", each.what(), each.name(), each.from(), each.detail()))
        .toList()
        .toString();
  }
}
