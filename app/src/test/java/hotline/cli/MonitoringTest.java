package hotline.cli;

import static hotline.cli.Cli.run;
import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.SimpleFileServer;
import hotline.api.query.LineApi;
import hotline.cli.command.ExitCode;
import hotline.cli.health.CheckRunner;
import hotline.node.config.NodeConfigFile;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the metrics, health endpoints, log and {@code hotline check} on a line of two nodes that
 * use TLS.
 */
@Timeout(180)
@GateTest
@RealTime
class MonitoringTest {
  private static final Pattern METRIC_NAME_PATTERN =
      Pattern.compile("\\b(hotline|process)_[a-z_]+");

  @TempDir private Path temp;
  private TwoPartyLine line;
  private final HttpClient http = HttpClient.newHttpClient();

  @BeforeEach
  void foundLine() throws IOException {
    line = TwoPartyLine.createWithTls(temp, "127.0.0.1");
  }

  @AfterEach
  void stopLine() throws IOException {
    http.shutdownNow();
    line.close();
  }

  @Test
  @LongTest
  void metricsReflectLineStateAndMetricsTokenGrantsNoOtherAccess() throws Exception {
    Files.writeString(
        line.southData.resolve("hotline.toml"),
        "\n[feeds.tower]\nkind = \"sbs\"\nat = \"" + TwoPartyLine.freeAddress() + "\"\n",
        StandardOpenOption.APPEND);
    line.startBothNodes().agreeOnFirstTerms();
    assertThat(httpGet("/healthz", "none").statusCode()).isEqualTo(200);
    assertThat(httpGet("/readyz", "none").statusCode()).isEqualTo(200);
    assertThat(httpGet("/metrics", "none").statusCode()).isEqualTo(401);
    for (String path : List.of("/line/v1/line", "/line/v1/events", "/peer/v1/record/checkpoint")) {
      assertThat(httpGet(path, readMetricsToken()).statusCode()).as(path).isEqualTo(401);
    }
    assertThat(
            run(
                    "stop --data",
                    line.southData,
                    "--token-file",
                    line.southData.resolve("metrics.token"))
                .code())
        .isNotZero();

    awaitMetric("hotline_last_backup_timestamp_seconds 0");
    runSuccessfully("backup --plain-text --data", line.southData, "--out", temp);
    awaitMetric("hotline_last_backup_timestamp_seconds \\d{10}");
    awaitMetric("hotline_alarms_unaccepted 0");
    TwoPartyLine.submit(line.northData, "stop");
    awaitMetric("hotline_alarms_unaccepted 1");
    awaitMetric("hotline_peer_last_contact_timestamp_seconds\\{peer=\"north\"} \\d{10}");
    awaitMetric("hotline_certificate_expiry\\w+\\{owner=\"north\",kind=\"authority\"} \\d{10}");
    awaitMetric("hotline_feed_up\\{feed=\"tower\"} 0");
    awaitMetric("hotline_warning\\{code=\"feed-tower\".*} 1");
    awaitMetric("hotline_check_healthy\\{check=\"feed\",subject=\"tower\"} 0");
    awaitMetric("hotline_check_healthy\\{check=\"clock\",subject=\"north\"} 1");
    awaitMetric("hotline_check_healthy\\{check=\"record\",subject=\"\"} 1");
    assertThat(runSuccessfully("health --data", line.southData).out())
        .containsPattern("feed +tower +failed")
        .containsPattern("port +peer-listen +healthy");
    assertThat(run("health --strict --data", line.southData).code()).isEqualTo(ExitCode.REFUSED);
    assertThat(runSuccessfully("notice undeclared --data", line.southData).out())
        .contains("No undeclared");
    assertThat(run("notice acknowledge --data", line.southData, "3f9a1c").code())
        .isEqualTo(ExitCode.REFUSED);

    List<String> served = extractMetricNames(httpGet("/metrics", readMetricsToken()).body());
    assertThat(extractMetricNames(DocsTest.readPage("docs/reference/monitoring.md")))
        .hasSameElementsAs(served);
    for (String file : List.of("alerts.yml", "dashboard.json")) {
      assertThat(extractMetricNames(DocsTest.readPage("docs/monitoring/" + file)))
          .isNotEmpty()
          .isSubsetOf(served);
    }
    assertThat(run("check --data", line.southData).out())
        .contains(
            "fine  node", "fine  peers", "fine  rights", "fine  certificates", "See feed-tower");
  }

  @Test
  void normalStartLogsKeyValuePairsWithoutErrorsOrSecrets() throws Exception {
    try (NodeSubprocess north =
        new NodeSubprocess("north", line.northData, 0, NodeSubprocess.ProcessSetup.UNCHANGED)) {
      north.start();
      String link = runSuccessfully("page --data", line.northData).out();
      north.stop();
      String log = Files.readString(temp.resolve("north.log"));
      assertThat(log)
          .contains("msg=\"the node has started\" party=north")
          .doesNotContain(
              "ERROR",
              link.split("ticket=", 2)[1].substring(0, 20),
              Files.readString(line.northData.resolve("api.token")).strip());
    }
  }

  @Test
  @LongTest
  void damagedRecordIsDetectedByCheckReadinessAndVerify() throws Exception {
    line.startBothNodes().agreeOnFirstTerms();
    TwoPartyLine.awaitJson(
        line.southData,
        "status show",
        shown -> shown.at("/line/record/confirmedSize").asLong() > 0);
    line.close();
    Path copy = temp.resolve("www/archive");
    runSuccessfully("record export --data", line.southData, "--out", copy);
    var server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            temp.resolve("www"),
            SimpleFileServer.OutputLevel.NONE);
    server.start();
    try {
      String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/archive";
      assertThat(runSuccessfully("record verify", url).out())
          .isEqualTo(runSuccessfully("record verify", copy).out());
      corruptRecordFiles(copy);
      assertThat(run("record verify", url).out()).contains("FAILS");
    } finally {
      server.stop(0);
    }

    assertThat(run("check --data", line.southData).out()).contains("fine  record");
    corruptRecordFiles(line.southData);
    assertThat(failedCheckNames()).contains("record");
    line.startNode(line.southData);
    awaitMetric("hotline_ready 0");
    assertThat(httpGet("/healthz", "none").statusCode()).isEqualTo(200);
    assertThat(httpGet("/readyz", "none").statusCode()).isEqualTo(503);
    assertThat(httpGet("/metrics", readMetricsToken()).body())
        .doesNotContain("hotline_record_entries");
  }

  @Test
  void checkNamesEachFaultOfAStoppedNode() throws IOException {
    assertThat(failedCheckNames()).containsExactly("peers");
    line.startNode(line.northData);
    runSuccessfully("check --data", line.southData);
    assertThat(run("check --strict --data", line.southData).code()).isEqualTo(ExitCode.REFUSED);

    Files.setPosixFilePermissions(
        line.southData.resolve("tls/ca.key"), PosixFilePermissions.fromString("rw-r--r--"));
    Files.writeString(line.southData.resolve("tls/ca.crt"), "damaged");
    int port = NodeConfigFile.readFrom(line.southData).toNodeConfig(line.southData).port();
    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThat(failedCheckNames()).containsExactlyInAnyOrder("rights", "certificates", "ports");
    }
    Files.writeString(line.southData.resolve("hotline.toml"), "prty = 1");
    assertThat(failedCheckNames()).containsExactlyInAnyOrder("rights", "settings");
  }

  @Test
  @LongTest
  void checkHasOneVersionsRow() throws IOException {
    line.startNode(line.southData);
    LineApi api = line.startNode(line.northData).api();
    assertThat(CheckRunner.run(line.northData, queries -> queries.accept(api)))
        .filteredOn(each -> each.check().equals("versions"))
        .singleElement()
        .satisfies(each -> assertThat(each.detail()).contains("on Java", "of the rules"));
  }

  private List<String> failedCheckNames() {
    Cli.CommandResult result = run("check --json --data", line.southData);
    assertThat(result.code()).as(result.out()).isEqualTo(ExitCode.REFUSED);
    return result
        .outputAsJson()
        .valueStream()
        .filter(each -> each.get("result").asString().equals("FAIL"))
        .map(each -> each.get("check").asString())
        .toList();
  }

  private static void corruptRecordFiles(Path data) throws IOException {
    try (Stream<Path> files = Files.walk(data.resolve("record/tile/entries"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        byte[] bytes = Files.readAllBytes(file);
        bytes[10] ^= 1;
        Files.write(file, bytes);
      }
    }
  }

  private static List<String> extractMetricNames(String text) {
    return METRIC_NAME_PATTERN.matcher(text).results().map(MatchResult::group).distinct().toList();
  }

  private void awaitMetric(String sample) throws Exception {
    long deadlineNs = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    String metrics;
    do {
      metrics = httpGet("/metrics", readMetricsToken()).body();
      assertThat(deadlineNs - System.nanoTime()).as("no %s in %s", sample, metrics).isPositive();
    } while (metrics.lines().noneMatch(each -> each.matches(sample)));
  }

  private String readMetricsToken() throws IOException {
    return Files.readString(line.southData.resolve("metrics.token")).strip();
  }

  private HttpResponse<String> httpGet(String path, String token) throws Exception {
    URI address = URI.create(TwoPartyLine.apiAddress(line.southData) + path);
    return http.send(
        HttpRequest.newBuilder(address).header("Authorization", "Bearer " + token).build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
