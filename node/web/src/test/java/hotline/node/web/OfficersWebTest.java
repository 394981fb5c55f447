package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.api.auth.Visitor;
import hotline.api.request.Right;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.account.PasswordHash;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests signing in, the rights of each role, and the rights that remain after a sign-in has
 * expired.
 */
class OfficersWebTest {
  private static final String PASSWORD = "correct horse battery";

  /** The rights of each role, as documented in docs/operations/accounts.md. */
  private static final Map<Role, Set<Right>> RIGHTS_BY_ROLE =
      Map.of(
          Role.OFFICER,
              EnumSet.of(
                  Right.SEE,
                  Right.OWN_KEY,
                  Right.URGENT,
                  Right.RESPOND,
                  Right.WATCH,
                  Right.TEST_CONNECTORS,
                  Right.SPEAK,
                  Right.REPORT),
          Role.SUPERVISOR, EnumSet.complementOf(EnumSet.of(Right.INTERPRET, Right.MACHINE)),
          Role.INTERPRETER, EnumSet.of(Right.SEE, Right.OWN_KEY, Right.INTERPRET),
          Role.WORKING_GROUP,
              EnumSet.of(
                  Right.SEE,
                  Right.OWN_KEY,
                  Right.REPORT,
                  Right.LISTEN,
                  Right.INVESTIGATE,
                  Right.GROUP),
          Role.INVESTIGATOR,
              EnumSet.of(Right.SEE, Right.OWN_KEY, Right.REPORT, Right.LISTEN, Right.INVESTIGATE),
          Role.ADMINISTRATOR,
              EnumSet.of(Right.SEE, Right.OWN_KEY, Right.TEST_CONNECTORS, Right.MANAGE_LAYERS),
          Role.VIEWER, EnumSet.of(Right.SEE, Right.OWN_KEY));

  @TempDir private Path folder;
  private WebFixture web;
  private Accounts accounts;

  @BeforeEach
  void setUp() throws IOException {
    web = new WebFixture(folder, 1);
    accounts = Accounts.inDataFolder(folder);
  }

  @AfterEach
  void tearDown() {
    web.close();
  }

  private void addAccount(String name, Role role) throws IOException {
    PasswordHash hash = PasswordHash.of(PASSWORD, new SecureRandom());
    accounts.add(new Account(name, name, role, hash, null));
  }

  /** Signs in and returns the session's CSRF token. */
  private String signInAndGetCsrfToken(String name) throws Exception {
    var response =
        web.submitForm(
            "/sign-in", "name=" + name + "&code=&password=" + PASSWORD.replace(' ', '+'));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
    return web.getAsBrowser("/").body().lines().findFirst().orElseThrow();
  }

  @Test
  void oneTimeLinkGrantsAccessAndSignInPageIsAbsentIfNoAccountsExist() throws Exception {
    assertThat(web.getAsBrowser("/sign-in").statusCode()).isEqualTo(404);
    assertThat(web.getAsBrowser("/").body()).doesNotContain("sign in:");
    String csrf = web.signInByLink();
    assertThat(web.submitForm("/act/decide", "csrf=" + csrf).statusCode()).isEqualTo(200);
    assertThat(AuditLog.of(accounts).readLatestEvents(10)).isEmpty();
  }

  @GateTest
  @Test
  void unauthenticatedClientSeesOnlySignInPageIfAccountsExist() throws Exception {
    addAccount("anna", Role.OFFICER);
    assertThat(web.getAsBrowser("/").statusCode()).isEqualTo(401);
    assertThat(web.getAsBrowser("/").body()).startsWith("sign in:");
    assertThat(web.getAsBrowser("/events").statusCode()).isEqualTo(401);
    var rejected = web.submitForm("/sign-in", "name=anna&password=wrong&code=");
    assertThat(rejected.statusCode()).isEqualTo(401);
    assertThat(rejected.headers().firstValue("Set-Cookie")).isEmpty();
    assertThat(web.submitForm("/sign-in", "name=anna&name=boris&password=x").statusCode())
        .isEqualTo(401);
    var foreign =
        web.send(
            web.formRequest("/sign-in", "name=anna&password=x")
                .header("Origin", "http://elsewhere.example"));
    assertThat(foreign.statusCode()).isEqualTo(403);
    String csrf = signInAndGetCsrfToken("anna");
    assertThat(web.submitForm("/act/speak", "csrf=" + csrf).statusCode()).isEqualTo(200);
    assertThat(web.submitForm("/act/decide", "csrf=" + csrf).statusCode()).isEqualTo(403);
  }

  @GateTest
  @Test
  void roleChangeAndDisablingTakeEffectOnTheNextRequest() throws Exception {
    addAccount("anna", Role.OFFICER);
    String csrf = signInAndGetCsrfToken("anna");
    accounts.updateAccount("anna", each -> each.withRole(Role.VIEWER));
    assertThat(web.submitForm("/act/urgent", "csrf=" + csrf).statusCode()).isEqualTo(403);
    accounts.updateAccount("anna", each -> each.withRole(Role.SUPERVISOR));
    assertThat(web.submitForm("/act/decide", "csrf=" + csrf).statusCode()).isEqualTo(200);
    accounts.updateAccount("anna", each -> each.asDisabledAt(Instant.EPOCH));
    assertThat(web.getAsBrowser("/").statusCode()).isEqualTo(401);
    assertThat(web.submitForm("/act/urgent", "csrf=" + csrf).statusCode()).isEqualTo(401);
    accounts.updateAccount("anna", Account::asEnabled);
    web = web.restartServer();
    assertThat(web.getAsBrowser("/").statusCode())
        .as("the old session stays ended after the account is enabled again")
        .isEqualTo(401);
  }

  @Test
  void oneTimeLinkStillWorksWithAccountsAndIsAudited() throws Exception {
    addAccount("anna", Role.OFFICER);
    String csrf = web.signInByLink();
    assertThat(web.submitForm("/act/decide", "csrf=" + csrf).statusCode()).isEqualTo(200);
    assertThat(AuditLog.of(accounts).readLatestEvents(10))
        .extracting(AuditLog.Event::what)
        .contains("opened-by-link");
  }

  @Test
  void eachRoleHasExactlyTheDocumentedRights() {
    assertThat(RIGHTS_BY_ROLE.keySet()).containsExactlyInAnyOrder(Role.values());
    for (Role role : Role.values()) {
      Visitor signedIn = Visitor.of("Anna", role, false);
      Visitor expired = Visitor.of("Anna", role, true);
      Set<Right> rights = Optional.ofNullable(RIGHTS_BY_ROLE.get(role)).orElseThrow();
      for (Right right : Right.values()) {
        boolean allowed = rights.contains(right);
        assertThat(signedIn.hasRight(right)).as("%s, %s", role, right).isEqualTo(allowed);
        assertThat(expired.hasRight(right))
            .as("%s, %s, sign-in expired", role, right)
            .isEqualTo(allowed && (right == Right.SEE || right == Right.URGENT));
      }
    }
  }

  /** After a restart of the node, an officer must not need a password before sending a STOP. */
  @Test
  void sessionSurvivesRestartUntilSignOut() throws Exception {
    addAccount("anna", Role.OFFICER);
    String csrf = signInAndGetCsrfToken("anna");
    web = web.restartServer();
    var submitted = web.submitForm("/act/speak", "csrf=" + csrf);
    assertThat(submitted.statusCode()).as("a form loaded before the restart").isEqualTo(200);
    assertThat(submitted.body()).as("the selected post is retained").endsWith("{post=ops}");
    assertThat(web.submitForm("/act/decide", "csrf=" + csrf).statusCode()).isEqualTo(403);
    var _ = web.submitForm("/sign-out", "csrf=" + csrf);
    web = web.restartServer();
    assertThat(web.getAsBrowser("/").statusCode()).isEqualTo(401);
  }

  @GateTest
  @Test
  void passwordChangeEndsExistingSessions() throws Exception {
    addAccount("anna", Role.OFFICER);
    String csrf = signInAndGetCsrfToken("anna");
    PasswordHash another = PasswordHash.of("another horse battery", new SecureRandom());
    accounts.updateAccount("anna", each -> each.withPassword(another));
    assertThat(web.getAsBrowser("/").statusCode()).isEqualTo(401);
    web = web.restartServer();
    assertThat(web.submitForm("/act/urgent", "csrf=" + csrf).statusCode()).isEqualTo(401);
  }
}
