package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.access.Rights;
import hotline.api.auth.Role;
import hotline.api.auth.Visitor;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.account.PasswordHash;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that every operation under {@code /line/v1} enforces the rights of the signed-in role. */
@GateTest
class ApiRolesTest {
  private static final String PASSWORD = "correct horse battery";

  @TempDir private Path folder;
  private WebFixture web;
  private Accounts accounts;

  @BeforeEach
  void setUp() throws IOException {
    web = new WebFixture(folder, 1);
    accounts = Accounts.inDataFolder(folder);
    PasswordHash hash = PasswordHash.of(PASSWORD, new SecureRandom());
    for (Role role : Role.values()) {
      accounts.add(new Account(role.displayName(), "O. " + role.displayName(), role, hash, null));
    }
  }

  @AfterEach
  void tearDown() {
    web.close();
  }

  private String signInAndGetCsrfToken(Role role) throws Exception {
    var response =
        web.submitForm(
            "/sign-in",
            "name=" + role.displayName() + "&code=&password=" + PASSWORD.replace(' ', '+'));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
    return web.getAsBrowser("/").body().lines().findFirst().orElseThrow();
  }

  private record Operation(String method, String template) {}

  private List<Operation> listApiOperations() throws Exception {
    JsonNode document =
        JsonMapper.shared().readTree(web.getWithToken("/line/v1/openapi.json").body());
    List<Operation> all = new ArrayList<>();
    for (String path : document.get("paths").propertyNames()) {
      for (String method : document.at("/paths/" + path.replace("/", "~1")).propertyNames()) {
        if (!path.endsWith("/events")) {
          all.add(new Operation(method.toUpperCase(java.util.Locale.ROOT), path.substring(8)));
        }
      }
    }
    assertThat(all).hasSizeGreaterThan(90);
    return all;
  }

  private HttpRequest.Builder buildRequest(Operation operation) {
    String path =
        "/line/v1"
            + operation.template().replaceAll("\\{[a-z]+\\}", RandomLineApi.INCIDENT_ITEM_ID);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(web.uri(path)).header("Content-Type", "application/json");
    return operation.method().equals("GET")
        ? request.GET()
        : request.POST(BodyPublishers.ofString("{}"));
  }

  private HttpRequest.Builder withOriginAndCsrf(HttpRequest.Builder request, String csrfToken) {
    return request
        .header("Origin", web.uri("/").toString().replaceAll("/$", ""))
        .header("X-Hotline-Form", csrfToken);
  }

  /**
   * Returns whether a recorded call to the node's API is merely a lookup made by the access check,
   * rather than the requested operation.
   */
  private static boolean isLookupByAccessCheck(String call) {
    return call.startsWith("filed") || call.equals("line") || call.equals("watch");
  }

  /**
   * Checks that every API operation enforces the rights of the signed-in user. {@code RightsTest}
   * covers which rights each role has.
   */
  @Test
  void everyOperationChecksTheRightsOfTheSignedInUser() throws Exception {
    List<Operation> operations = listApiOperations();
    for (Role role : List.of(Role.OFFICER, Role.INVESTIGATOR)) {
      String csrfToken = signInAndGetCsrfToken(role);
      for (Operation each : operations) {
        List<String> path =
            List.of(
                each.template()
                    .substring(1)
                    .replaceAll("\\{[a-z]+\\}", RandomLineApi.INCIDENT_ITEM_ID)
                    .split("/", -1));
        Optional<Rights.Denial> denial =
            each.method().equals("GET")
                ? Optional.empty()
                : Rights.findDenial(
                    Visitor.of("O. " + role.displayName(), role, false),
                    new Rights.AttemptedAction(path, _ -> ""),
                    web.fakeNode.api());
        web.fakeNode.receivedCalls.clear();
        HttpResponse<String> response = web.send(withOriginAndCsrf(buildRequest(each), csrfToken));
        String description = role + " " + each + " " + response.body();
        if (denial.isEmpty()) {
          assertThat(response.statusCode()).as(description).isNotIn(401, 403);
        } else {
          int status = denial.get().equals(Rights.Denial.UNKNOWN_ACTION) ? 404 : 403;
          assertThat(response.statusCode()).as(description).isEqualTo(status);
          assertThat(response.body()).as(description).contains("\"" + denial.get().code() + "\"");
          assertThat(web.fakeNode.receivedCalls)
              .as(description)
              .allMatch(ApiRolesTest::isLookupByAccessCheck);
        }
      }
    }
  }

  /**
   * The right that a call requires does not follow from its URL alone. It also depends on whether
   * the target item belongs to an incident or a case, and on whether a message is a translation.
   */
  @Test
  void requiredRightDependsOnTheTargetOfTheCall() throws Exception {
    String csrfToken = signInAndGetCsrfToken(Role.INVESTIGATOR);
    for (String path :
        List.of(
            "/items/%s/agree",
            "/items/%s/veto", "/incidents/%s/facts", "/incidents/%s/dues", "/incidents/%s/close")) {
      web.fakeNode.receivedCalls.clear();
      assertThat(postJson(path.formatted(RandomLineApi.CASE_ITEM_ID), "{}", csrfToken).statusCode())
          .as(path)
          .isEqualTo(403);
      assertThat(web.fakeNode.receivedCalls).as(path).allMatch(ApiRolesTest::isLookupByAccessCheck);
      assertThat(
              postJson(path.formatted(RandomLineApi.INCIDENT_ITEM_ID), "{}", csrfToken)
                  .statusCode())
          .as(path)
          .isNotEqualTo(403);
    }
    String message =
        """
        {"kind": "TEXT", "to": [], "text": "x", "language": "en", "notices": [], "readsBack": false,
         "translates": %s}\
        """;
    String translation = message.formatted("\"00\"");
    String text = message.formatted("null");
    csrfToken = signInAndGetCsrfToken(Role.INTERPRETER);
    assertThat(postJson("/messages", translation, csrfToken).statusCode()).isEqualTo(200);
    assertThat(postJson("/messages", text, csrfToken).statusCode()).isEqualTo(403);
    csrfToken = signInAndGetCsrfToken(Role.OFFICER);
    assertThat(postJson("/messages", translation, csrfToken).statusCode()).isEqualTo(403);
    assertThat(postJson("/messages", text, csrfToken).statusCode()).isEqualTo(200);
  }

  @Test
  void userCannotActUnderAnotherOfficersName() throws Exception {
    String csrfToken = signInAndGetCsrfToken(Role.OFFICER);
    var _ = postJson("/watch/duty/take", "{\"officer\": \"Somebody\"}", csrfToken);
    assertThat(web.fakeNode.receivedCalls)
        .last()
        .asString()
        .contains("O. officer")
        .doesNotContain("Some");
    var _ =
        postJson(
            "/messages/00/accept", "{\"post\": \"duty\", \"officer\": \"Somebody\"}", csrfToken);
    assertThat(web.fakeNode.receivedCalls)
        .last()
        .asString()
        .contains("O. officer")
        .doesNotContain("Some");
    var _ =
        postJson(
            "/alerts/accept",
            "{\"numbers\": [1], \"post\": \"p\", \"officer\": \"Some\"}",
            csrfToken);
    assertThat(web.fakeNode.receivedCalls)
        .last()
        .asString()
        .contains("O. officer")
        .doesNotContain("Some");
    var _ = postJson("/keys/requests", "{\"officer\": \"Somebody\", \"key\": \"00\"}", csrfToken);
    assertThat(web.fakeNode.receivedCalls)
        .last()
        .asString()
        .contains("O. officer")
        .doesNotContain("Some");
    web.fakeNode.receivedCalls.clear();
    var handover =
        postJson("/watch/duty/handover", "{\"toOfficer\": \"B\", \"openItems\": []}", csrfToken);
    assertThat(handover.statusCode()).isEqualTo(403);
    assertThat(handover.body()).contains("not-your-watch");
    assertThat(web.fakeNode.receivedCalls).noneMatch(call -> call.contains("HandOver"));
  }

  private HttpResponse<String> postJson(String path, String body, String csrfToken)
      throws Exception {
    return web.send(
        withOriginAndCsrf(
            HttpRequest.newBuilder(web.uri("/line/v1" + path))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body)),
            csrfToken));
  }

  @Test
  void sessionRequestNeedsCsrfTokenAndOriginAndNoInvalidBearerToken() throws Exception {
    Operation stop = new Operation("POST", "/stop");
    assertThat(web.send(buildRequest(stop)).statusCode()).isEqualTo(401);
    String csrfToken = signInAndGetCsrfToken(Role.SUPERVISOR);
    String origin = web.uri("/").toString().replaceAll("/$", "");
    assertThat(web.send(buildRequest(stop).header("Origin", origin)).statusCode()).isEqualTo(403);
    assertThat(web.send(buildRequest(stop).header("X-Hotline-Form", csrfToken)).statusCode())
        .isEqualTo(403);
    assertThat(web.send(withOriginAndCsrf(buildRequest(stop), "x" + csrfToken)).statusCode())
        .isEqualTo(403);
    assertThat(
            web.send(
                    buildRequest(stop)
                        .header("X-Hotline-Form", csrfToken)
                        .header("Origin", "http://elsewhere.example"))
                .statusCode())
        .isEqualTo(403);
    assertThat(
            web.send(
                    withOriginAndCsrf(buildRequest(stop), csrfToken)
                        .header("Authorization", "Bearer no"))
                .statusCode())
        .isEqualTo(401);
    assertThat(web.fakeNode.receivedCalls).isEmpty();
    assertThat(web.send(withOriginAndCsrf(buildRequest(stop), csrfToken)).statusCode())
        .isEqualTo(200);
    accounts.updateAccount(Role.SUPERVISOR.displayName(), each -> each.asDisabledAt(Instant.EPOCH));
    assertThat(web.send(withOriginAndCsrf(buildRequest(stop), csrfToken)).statusCode())
        .isEqualTo(401);
  }

  /**
   * A session opened by a one-time link gives access to the web pages, but not to the API, which
   * still requires the API token.
   */
  @Test
  void sessionFromOneTimeLinkCannotUseApiAndTokenUseIsAudited() throws Exception {
    String csrfToken = web.signInByLink();
    assertThat(
            web.send(withOriginAndCsrf(buildRequest(new Operation("POST", "/stop")), csrfToken))
                .statusCode())
        .isEqualTo(401);
    assertThat(web.postWithToken("/line/v1/stop", "").statusCode()).isEqualTo(200);
    assertThat(web.postWithToken("/line/v1/stop", "").statusCode()).isEqualTo(200);
    assertThat(AuditLog.of(accounts).readLatestEvents(10))
        .filteredOn(line -> line.what().equals("by-token"))
        .hasSize(1)
        .allMatch(line -> line.name().equals("machine"));
  }
}
