package hotline.node.scenario.paging;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.ConnectorRequest;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.Await;
import hotline.testkit.FreePort;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.RecordingHttpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Pages through Debian's Alertmanager. The node's settings and Alertmanager's configuration are
 * those of the manual, with only the ports changed.
 */
@LongTest
@RealTime
class AlertmanagerPagingTest {
  private static final String SECTION = "Alertmanager";
  private static final Await AWAIT =
      Await.atMost(Duration.ofSeconds(60)).pollingEvery(Duration.ofMillis(100));

  @TempDir Path folder;

  @Test
  void eachStopIsAnAlertOfItsOwnThatResolvesWithTheOfficersName() throws Exception {
    String address = "127.0.0.1:" + FreePort.next();
    try (RecordingHttpServer pager = new RecordingHttpServer();
        TwoNodes line = TwoNodes.inRealTime(folder)) {
      Process alertmanager = startAlertmanager(address, pager);
      try {
        line.northConnectors =
            ManualSettings.parse(
                ManualSettings.blocks(SECTION, "toml")
                    .getFirst()
                    .replace("127.0.0.1:9093", address));
        line.start().agreeOnTerms();
        AWAIT.until(
            () -> line.north().submit(new ConnectorRequest.Test("alertmanager")).done(),
            "Alertmanager accepts a test");
        awaitAlert(pager, "/pager", "firing", "HotlineTest");
        awaitAlert(pager, "/watchdog", "firing", "HotlineHeartbeat");

        String first = sendStop(line);
        String second = sendStop(line);
        JsonNode alert = awaitAlert(pager, "/pager", "firing", first);
        assertThat(alert.at("/labels/alertname").asString()).isEqualTo("HotlineStop");
        assertThat(alert.at("/annotations/summary").asString()).isEqualTo("STOP from south");
        awaitAlert(pager, "/pager", "firing", second);

        assertSucceeded(line.north().submit(new MessageRequest.Accept(first, "duty", "Ann")));
        JsonNode resolved = awaitAlert(pager, "/pager", "resolved", first);
        assertThat(resolved.at("/annotations/acknowledged_by").asString()).contains("Ann");
        assertThat(alerts(pager, "/pager", "resolved", second)).isEmpty();
        assertThat(alerts(pager, "/pager", "firing", "HotlineHeartbeat")).isEmpty();
        assertThat(pager.requests()).noneMatch(each -> each.body().contains("SWR12AB"));
      } finally {
        alertmanager.destroyForcibly().waitFor();
      }
    }
  }

  private Process startAlertmanager(String address, RecordingHttpServer pager) throws IOException {
    String configuration =
        ManualSettings.blocks(SECTION, "yaml")
            .getFirst()
            .replace("http://127.0.0.1:8080", pager.url());
    return new ProcessBuilder(
            "prometheus-alertmanager",
            "--config.file=" + Files.writeString(folder.resolve("alertmanager.yml"), configuration),
            "--storage.path=" + folder.resolve("alertmanager"),
            "--web.listen-address=" + address,
            "--cluster.listen-address=")
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("alertmanager.log").toFile())
        .start();
  }

  private static String sendStop(TwoNodes line) {
    var stop = MessageRequest.Send.toAll(MessageKind.STOP, "SWR12AB", "en");
    return Objects.requireNonNull(assertSucceeded(line.south().submit(stop)).id());
  }

  /** Returns the alerts that Alertmanager has passed on, and whose labels contain the text. */
  private static List<JsonNode> alerts(
      RecordingHttpServer pager, String path, String status, String text) {
    return pager.requests().stream()
        .filter(each -> each.path().equals(path))
        .flatMap(each -> JsonMapper.shared().readTree(each.body()).get("alerts").valueStream())
        .filter(each -> each.get("status").asString().equals(status))
        .filter(each -> each.get("labels").toString().contains(text))
        .toList();
  }

  private static JsonNode awaitAlert(
      RecordingHttpServer pager, String path, String status, String text) {
    AWAIT.until(() -> !alerts(pager, path, status, text).isEmpty(), status + " " + text);
    return alerts(pager, path, status, text).getFirst();
  }
}
