package hotline.cli.health;

import static hotline.cli.health.HealthFinding.Result.FAIL;
import static hotline.cli.health.HealthFinding.Result.FINE;
import static hotline.cli.health.HealthFinding.Result.WARN;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.CheckName;
import hotline.api.auth.Role;
import hotline.api.query.ConnectorApi.ConnectorState;
import hotline.api.query.ConnectorApi.ConnectorStatus;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.view.CheckState;
import hotline.cli.Cli;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.PasswordHash;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.store.LastBackup;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each finding of {@code hotline check --service}, before and after its remedy. */
@GateTest
class ServiceChecksTest {
  @TempDir private Path data;

  private NodeConfig config(String settings) {
    return NodeConfigFile.parse(
            "party = 'north'\npeer-listen = '127.0.0.1:8501'\n" + settings.replace(';', '\n'))
        .toNodeConfig(data);
  }

  @Test
  void onlyTheFlagAddsTheChecksAndTheRootKeyMustLeave(@TempDir Path safe) {
    Cli.runSuccessfully(
        "party export --disclosure exact --party north --data",
        data,
        "--out",
        safe.resolve("party"));
    assertThat(Cli.run("check --data", data).out()).doesNotContain("root-key", "pager");
    assertThat(Cli.run("check --service --data", data).out())
        .contains("fail  accounts", "warn  https", "fail  root-key", "fail  backup", "fail  pager")
        .contains("fine  mode")
        .doesNotContain("warn  clock");

    Cli.runSuccessfully("key away --data", data, "--to", safe.resolve("root"));
    assertThat(Cli.run("check --service --data", data).out()).contains("fine  root-key");
  }

  @Test
  void aSupervisorMustBeAbleToSignIn() throws IOException {
    Accounts accounts = Accounts.inDataFolder(data);
    PasswordHash hash = PasswordHash.of("correct horse battery", new SecureRandom());
    accounts.add(new Account("duty", "Duty", Role.OFFICER, hash, null));
    accounts.add(new Account("anna", "Anna", Role.SUPERVISOR, null, null));
    assertThat(ServiceChecks.checkAccounts(config("")).result()).isEqualTo(FAIL);
    accounts.updateAccount("anna", each -> each.withPassword(hash));
    assertThat(ServiceChecks.checkAccounts(config("")).result()).isEqualTo(FINE);
    accounts.updateAccount("anna", each -> each.asDisabledAt(Instant.now()));
    assertThat(ServiceChecks.checkAccounts(config("")).result()).isEqualTo(FAIL);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "WARN, tls = true",
        "WARN, public-url = 'http://localhost:8080'",
        "FINE, public-url = 'https://hotline.example'",
        "FAIL, tls = true; listen = '0.0.0.0:8401'",
        "FINE, tls = true; listen = '0.0.0.0:8401'; trusted-proxies = ['192.0.2.9']",
        "FINE, tls = true; listen = '0.0.0.0:8401'; certificate = 'a'; certificate-key = 'b'"
      })
  void httpsNeedsACertificateOrAProxy(HealthFinding.Result result, String settings) {
    assertThat(ServiceChecks.checkHttps(config(settings)).result()).isEqualTo(result);
  }

  @Test
  void backupMustBeRecentAndShouldBeEncrypted() throws IOException {
    Instant then = Instant.parse("2026-01-22T10:00:00Z");
    new LastBackup(then, "backup.zip", false).writeTo(data);
    assertThat(ServiceChecks.checkBackup(data, then).result()).isEqualTo(WARN);
    new LastBackup(then, "backup.zip.gpg", true).writeTo(data);
    Instant limit = then.plus(Duration.ofDays(7));
    assertThat(ServiceChecks.checkBackup(data, limit).result()).isEqualTo(FINE);
    assertThat(ServiceChecks.checkBackup(data, limit.plusSeconds(1)).result()).isEqualTo(FAIL);
  }

  @Test
  void pagerPassesOnlyIfTheRunningNodeReportsItAsWorking() {
    var config = config("connectors.phones = {kind = 'webhook', heartbeat = '60s'}");
    Function<ConnectorState, List<ConnectorStatus>> reporting =
        state ->
            List.of(
                new ConnectorStatus(
                    "phones", "webhook", "", state, null, null, null, 0, 0, 0, null));
    assertThat(ServiceChecks.checkPager(config, reporting.apply(ConnectorState.WORKING)).result())
        .isEqualTo(FINE);
    assertThat(ServiceChecks.checkPager(config, reporting.apply(ConnectorState.FAILING)).result())
        .isEqualTo(FAIL);
    assertThat(ServiceChecks.checkPager(config, List.of()).result()).isEqualTo(FAIL);
    var withoutHeartbeat = config("connectors.phones.kind = 'webhook'");
    for (ConnectorState each : ConnectorState.values()) {
      assertThat(ServiceChecks.checkPager(withoutHeartbeat, reporting.apply(each)).result())
          .isEqualTo(FAIL);
    }
  }

  @Test
  void alarmsAndAHeartbeatMustBothBeSent() {
    String phones = "connectors.phones.kind = 'ntfy';";
    String watchdog = "connectors.dog = {kind = 'webhook', heartbeat = '60s', alarms = []};";
    assertThat(ServiceChecks.checkPager(config(phones)).result()).isEqualTo(FAIL);
    assertThat(ServiceChecks.checkPager(config(watchdog)).result()).isEqualTo(FAIL);
    assertThat(ServiceChecks.checkPager(config(phones + watchdog)).result()).isEqualTo(FINE);
  }

  @Test
  void missingFeedIsANoteThatDoesNotFailAStrictCheck() {
    Cli.runSuccessfully(
        "party export --disclosure exact --party north --data",
        data,
        "--out",
        data.resolve("party"));
    assertThat(Cli.run("check --service --data", data).out())
        .containsPattern("fine  feed +Note: No feed");
    assertThat(Cli.run("check --service --without-feed --data", data).out())
        .containsPattern("fine  feed +No feed.*has chosen this");
  }

  @Test
  void feedPassesOnlyIfItIsLiveAndDeliversAircraft() {
    NodeConfig live = config("feeds.tower = {kind = 'sbs', at = '127.0.0.1:30003'}");
    Function<CheckState, List<HealthCheck>> reporting =
        state -> List.of(new HealthCheck(CheckName.FEED, "tower", state, null, null, null));
    assertThat(ServiceChecks.checkFeeds(live, reporting.apply(CheckState.HEALTHY)).result())
        .isEqualTo(FINE);
    assertThat(ServiceChecks.checkFeeds(live, reporting.apply(CheckState.FAILED)).result())
        .isEqualTo(WARN);
    assertThat(
            ServiceChecks.checkFeeds(config("feeds.old = {kind = 'csv', at = 'a'}"), true).result())
        .isEqualTo(WARN);
  }

  @Test
  void everyPartThatCannotBeStartedFails() throws IOException {
    Cli.runSuccessfully(
        "party export --disclosure exact --party north --data",
        data,
        "--out",
        data.resolve("party"));
    Files.writeString(
        data.resolve("hotline.toml"),
        """
        party = 'north'
        peer-listen = '127.0.0.1:0'
        public-url = 'https://hotline.example'
        terrain.folder = 'absent'
        feeds.tower = {kind = 'aircraft-json', at = 'http://user:HIDDEN@127.0.0.1/'}
        feeds.old = {kind = 'csv', at = 'absent.csv'}
        connectors.pager = {kind = 'webhook', url = 'http://127.0.0.1:9/', secret-file = 'absent', heartbeat = '60s'}
        sso = {issuer = 'http://127.0.0.1:9', client-id = 'a', client-secret-file = 'absent', roles.a = 'officer'}
        """);
    assertThat(Cli.run("check --service --data", data).out())
        .contains("feeds: tower: at:", "feeds: old: at:", "connectors: pager: secret-file:")
        .contains("sso: client-secret-file:", "fail  terrain")
        .contains("fail  accounts", "fail  pager", "fail  feed")
        .doesNotContain("HIDDEN", "fine  settings");
  }

  @Test
  void mapIsNoPagerAndExerciseIsNoService() {
    assertThat(ServiceChecks.checkPager(config("connectors.map.kind = 'tak'")).result())
        .isEqualTo(FAIL);
    assertThat(ServiceChecks.checkMode(config("mode = 'exercise'")).result()).isEqualTo(FAIL);
  }
}
