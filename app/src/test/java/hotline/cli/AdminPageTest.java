package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.api.auth.Visitor;
import hotline.api.page.Pages;
import hotline.cli.admin.FolderAdministration;
import hotline.cli.setup.PartyFolder;
import hotline.console.Console;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.ScopedToken;
import hotline.node.account.ScopedTokens;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.store.LastBackup;
import hotline.node.wiring.Node;
import hotline.testkit.Await;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.text.Languages;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the administration pages on real nodes. */
@LongTest
@Timeout(180)
@RealTime
class AdminPageTest {
  private static final String PASSWORD = "violet-kettle-mountain";
  private static final String PASSWORD_FIELDS = "&password=" + PASSWORD + "&again=" + PASSWORD;
  private static final List<String> PATHS = List.of("/admin", "/admin/accounts", "/admin/tokens");
  private static final Visitor ADMINISTRATOR = Visitor.of("Ida", Role.ADMINISTRATOR, false);
  private static final Await AWAIT =
      Await.atMost(Duration.ofSeconds(60)).pollingEvery(Duration.ofMillis(100));

  @TempDir private Path temp;

  /** North's node with its administration pages, and with an administrator and an officer. */
  private static final class Fixture implements AutoCloseable {
    private final Path data;
    private final NodeConfig config;
    private final FolderAdministration administration;
    private final Accounts accounts;
    private final Node node;
    private final Console console;

    Fixture(Path folder) throws IOException {
      try (TwoPartyLine line = new TwoPartyLine(folder)) {
        data = line.northData;
      }
      config = PartyFolder.open(NodeConfigFile.readFrom(data).toNodeConfig(data)).settings();
      accounts = Accounts.inDataFolder(data);
      accounts.add(new Account("ida", "Ida", Role.ADMINISTRATOR, null, null));
      accounts.add(new Account("anna", "Anna", Role.OFFICER, null, null));
      node = Node.start(config);
      administration = new FolderAdministration(config, true);
      administration.attach(node.api());
      console = new Console(node.api(), Languages.BUILT_IN, null, administration);
    }

    Pages.Response get(Visitor visitor, String path) {
      return console.renderPage(request(visitor, "GET", path, ""));
    }

    Pages.Response post(Visitor visitor, String path, String fields) {
      return console.renderPage(request(visitor, "POST", path, fields));
    }

    Pages.Response changeAccount(String fields) {
      return post(ADMINISTRATOR, "/admin/accounts", fields);
    }

    Account account(String name) {
      return accounts.find(name).orElseThrow();
    }

    @Override
    public void close() throws IOException {
      node.close();
    }
  }

  private static Pages.Request request(Visitor visitor, String method, String path, String fields) {
    Map<String, List<String>> form = new HashMap<>();
    Pattern.compile("(\\w+)=([^&]*)")
        .matcher(fields)
        .results()
        .forEach(field ->
            form.computeIfAbsent(field.group(1), _ -> new ArrayList<>()).add(field.group(2)));
    return new Pages.Request(method, path, Map.of(), form, null, "csrf", Map.of(), visitor);
  }

  private static String text(Pages.Response response) {
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  private static String find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  @Test
  void onlyASignedInAdministratorIsAdmittedAndOnlyWhileThePageIsOn() throws IOException {
    List<Visitor> others = new ArrayList<>();
    others.addAll(List.of(Visitor.ANYBODY, Visitor.LINK));
    others.add(Visitor.of("Ida", Role.ADMINISTRATOR, true));
    for (Role role : Role.values()) {
      if (role != Role.ADMINISTRATOR) {
        others.add(Visitor.of("Other", role, false));
      }
    }
    try (Fixture north = new Fixture(temp)) {
      List<Account> before = north.accounts.listAll();
      assertThat(text(north.get(ADMINISTRATOR, "/settings"))).contains("href=\"/admin/tokens\"");
      for (Visitor visitor : others) {
        assertIsNotAdmitted(north, visitor, 403);
      }
      north.administration.applySettings(north.config, false);
      assertIsNotAdmitted(north, ADMINISTRATOR, 404);
      assertThat(north.accounts.listAll()).isEqualTo(before);
      assertThat(ScopedTokens.inDataFolder(north.data).listAll()).isEmpty();
    }
  }

  private static void assertIsNotAdmitted(Fixture north, Visitor visitor, int status) {
    assertThat(text(north.get(visitor, "/settings"))).doesNotContain("href=\"/admin");
    for (String path : PATHS) {
      Pages.Response page = north.get(visitor, path);
      assertThat(page.status()).as("%s %s", visitor, path).isEqualTo(status);
      assertThat(text(page)).doesNotContain("anna", "action=\"/admin");
      assertThat(north.console.findDenial(request(visitor, "POST", path, ""))).isPresent();
    }
    north.post(visitor, "/admin/accounts", "do=role&account=anna&role=supervisor");
    north.post(visitor, "/admin/tokens", "do=create&name=a&scope=read&days=7");
  }

  @Test
  void administratorChangesEveryAccountButTheirOwn() throws IOException {
    try (Fixture north = new Fixture(temp)) {
      Account own = north.account("ida");
      for (String action :
          List.of("role&role=supervisor", "password", "disable", "sign-out", "code", "no-code")) {
        assertThat(text(north.changeAccount("account=ida&do=" + action + PASSWORD_FIELDS)))
            .as(action)
            .contains("own-account")
            .doesNotContain(PASSWORD);
      }
      assertThat(north.account("ida")).isEqualTo(own);

      String add = "do=add&name=bo&officer=Bo&role=viewer";
      for (String invalid :
          List.of(
              add + "&password=" + PASSWORD + "&again=other",
              add + "&password=aaaaaaaaaaaa&again=aaaaaaaaaaaa",
              "do=add&name=bo&officer=Ida&role=supervisor" + PASSWORD_FIELDS,
              "do=add&name=Bo&role=viewer" + PASSWORD_FIELDS,
              "do=role&account=anna&role=root",
              "do=role&account=nobody&role=viewer")) {
        assertThat(north.changeAccount(invalid).status()).as(invalid).isEqualTo(422);
      }
      assertThat(north.accounts.listAll()).hasSize(2);

      assertThat(north.changeAccount(add + PASSWORD_FIELDS).status()).isEqualTo(303);
      north.changeAccount("do=role&account=bo&role=supervisor");
      assertThat(north.account("bo").role()).isEqualTo(Role.SUPERVISOR);
      for (String action : List.of("password" + PASSWORD_FIELDS, "sign-out", "disable")) {
        String stamp = north.account("bo").sessionInvalidationStamp();
        north.changeAccount("account=bo&do=" + action);
        assertThat(north.account("bo").sessionInvalidationStamp()).as(action).isNotEqualTo(stamp);
      }
      assertThat(north.account("bo").disabled()).isTrue();
      north.changeAccount("do=enable&account=bo");
      assertThat(north.account("bo").disabled()).isFalse();
      assertThat(text(north.changeAccount("do=code&account=bo")))
          .contains(Objects.requireNonNull(north.account("bo").totp()));
      north.changeAccount("do=no-code&account=bo");
      assertThat(north.account("bo").totp()).isNull();
      assertThat(runSuccessfully("officer audit --data", north.data).out())
          .containsPattern("added +bo +page +role viewer by Ida")
          .containsPattern("role-supervisor +bo +page +by Ida");
    }
  }

  @Test
  void newTokenIsShownOnceAndCanBeRevoked() throws IOException {
    try (Fixture north = new Fixture(temp)) {
      String create = "do=create&name=planner&days=30";
      assertThat(north.post(ADMINISTRATOR, "/admin/tokens", create).status()).isEqualTo(422);
      Pages.Response created =
          north.post(ADMINISTRATOR, "/admin/tokens", create + "&scope=read&scope=declare");
      assertThat(created.location()).as("a redirect would store the result").isNull();
      String secret = find("(hlt_[\\w-]+)", text(created));
      ScopedTokens tokens = ScopedTokens.inDataFolder(north.data);
      Instant now = Instant.now();
      ScopedToken token = tokens.findIncludingExpired(secret).orElseThrow();
      assertThat(token.describeScopes()).isEqualTo("read,declare");
      assertThat(token.isExpiredAt(now.plus(Duration.ofDays(29)))).isFalse();
      assertThat(token.isExpiredAt(now.plus(Duration.ofDays(30)))).isTrue();
      assertThat(text(north.get(ADMINISTRATOR, "/admin/tokens")))
          .contains("planner")
          .doesNotContain("hlt_");
      north.post(ADMINISTRATOR, "/admin/tokens", "do=revoke&token=planner");
      assertThat(tokens.listAll()).isEmpty();
    }
  }

  @Test
  void systemPageShowsTheChecksOfTheCommandAndTheLastBackup() throws IOException {
    try (Fixture north = new Fixture(temp)) {
      assertThat(text(north.get(ADMINISTRATOR, "/admin"))).contains("No backup is known");
      new LastBackup(Instant.now(), "monday.zip", false).writeTo(north.data);
      AWAIT.until(() -> !north.administration.checks().running(), "the checks have ended");
      String page = text(north.get(ADMINISTRATOR, "/admin"));
      String main = page.substring(page.indexOf("<main"), page.indexOf("</main>"));
      assertThat(main).contains("monday.zip", "not encrypted", "Party north, node a.");
      assertThat(main).as("no editable field").doesNotContainPattern("<input(?! type=\"hidden\")");
      Cli.run("check --json --data", north.data)
          .outputAsJson()
          .valueStream()
          .map(finding -> finding.get("check").asString())
          .filter(check -> !check.equals("warnings")) // Warnings come and go as the node starts.
          .forEach(check -> assertThat(main).contains("<code>" + check + "</code>"));
    }
  }

  @Test
  void reloadSwitchesThePageAndSecurityEventsReachTheLog() throws Exception {
    Path log = temp.resolve("north.log");
    try (TwoPartyLine line = new TwoPartyLine(temp);
        NodeSubprocess north =
            new NodeSubprocess("north", line.northData, 0, NodeSubprocess.ProcessSetup.UNCHANGED);
        HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build()) {
      north.start();
      String base = TwoPartyLine.apiAddress(line.northData);
      runSuccessfully(
          "officer add ida --role administrator --data",
          line.northData,
          "--password-file",
          Files.writeString(temp.resolve("password"), PASSWORD));
      submit(browser, base, "/sign-in", "name=ida&code=&password=" + PASSWORD);
      HttpRequest page = HttpRequest.newBuilder(URI.create(base + "/admin/tokens")).build();
      assertThat(browser.send(page, BodyHandlers.ofString()).statusCode()).isEqualTo(404);

      Path settings = line.northData.resolve("hotline.toml");
      String original = Files.readString(settings);
      Files.writeString(settings, "admin-page = 'yes'\n" + original);
      north.requestReload();
      AWAIT.until(() -> Files.readString(log).contains("the reload was refused"), "a refusal");
      assertThat(log).content().contains("hotline.toml: admin-page: give true or false");
      Files.writeString(settings, "admin-page = true\n" + original);
      north.requestReload();
      AWAIT.until(() -> Files.readString(log).contains("settings were read again"), "a reload");

      String csrf =
          find("name=\"csrf\" value=\"(\\w+)", browser.send(page, BodyHandlers.ofString()).body());
      String create = "do=create&name=reader&scope=read&days=never";
      assertThat(submit(browser, base, "/admin/tokens", create).statusCode()).isEqualTo(403);
      HttpResponse<String> created =
          submit(browser, base, "/admin/tokens", create + "&csrf=" + csrf);
      assertThat(created.headers().firstValue("Cache-Control")).contains("no-store");
      String secret = find("hlt_\\w{16}_([\\w-]+)", created.body());
      for (int i = 0; i < 6; i++) {
        submit(browser, base, "/sign-in", "name=ida&code=&password=wrong");
      }
      assertThat(north.terminate()).isZero();
      assertThat(log)
          .content()
          .contains(
              "event=added name=ida from=command-line",
              "event=signed-in name=ida",
              "event=token-created name=reader from=page",
              "SIGTERM",
              "the node has stopped")
          .containsPattern("level=WARN .* event=wrong name=ida from=127.0.0.1")
          .containsPattern("level=WARN .* event=too-many name=ida")
          .doesNotContain(secret, PASSWORD);
    }
  }

  private static HttpResponse<String> submit(
      HttpClient browser, String base, String path, String fields) throws Exception {
    return browser.send(
        HttpRequest.newBuilder(URI.create(base + path))
            .header("Origin", base)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString(fields))
            .build(),
        BodyHandlers.ofString());
  }
}
