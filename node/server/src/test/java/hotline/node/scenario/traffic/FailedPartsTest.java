package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.CheckName;
import hotline.api.query.ConnectorApi.ConnectorState;
import hotline.api.query.ConnectorApi.ConnectorStatus;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoItem;
import hotline.api.request.NoticeRequest;
import hotline.api.view.MessageKind;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.config.TerrainConfig;
import hotline.node.keys.SecretFiles;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.paging.ManualSettings;
import hotline.node.wiring.Node;
import hotline.testkit.DtedWriter;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import hotline.testkit.RecordingHttpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Tests that a node runs without the parts that it cannot start, says so, and recovers. */
@GateTest
@RealTime
class FailedPartsTest extends OutageScenario {

  private static final String SECRET = "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3";

  private static String webhook(String name, RecordingHttpServer pager) {
    return """
    [connectors.%1$s]
    kind = 'webhook'
    url = '%2$s/%1$s'
    secret-file = '%1$s.secret'
    after = '0s'
    """
        .formatted(name, pager.url());
  }

  private static List<ConnectorState> connectorStates(LineApi api) {
    return api.connectors().connectorStatuses().stream().map(ConnectorStatus::state).toList();
  }

  private void assertStopSounds(TwoNodes line) {
    var _ = awaitSound(line.north(), about(send(line.south(), MessageKind.STOP)));
  }

  private static boolean isPaged(RecordingHttpServer pager, String path, String text) {
    return pager.requests().stream()
        .anyMatch(each -> each.path().equals(path) && each.body().contains(text));
  }

  @Test
  void brokenConnectorsSoundOnceArePagedAndRecoverOneByOne() throws IOException {
    try (var pager = new RecordingHttpServer();
        TwoNodes line = TwoNodes.inRealTime(folder)) {
      Path data = line.dataFolder(NORTH);
      Files.writeString(data.resolve("good.secret"), SECRET);
      Files.writeString(data.resolve("wrong.secret"), "HIDDEN");
      line.northConnectors =
          ManualSettings.parse(
              webhook("absent", pager) + webhook("good", pager) + webhook("wrong", pager));
      LineApi north = start(line).north();

      assertStopSounds(line);
      Predicate<TodoItem> isFailure = warning("connector-absent").or(warning("connector-wrong"));
      assertThat(list(north))
          .filteredOn(isFailure)
          .hasSize(2)
          .filteredOn(TodoItem::sounds)
          .hasSize(1);
      assertThat(north.line().troubles().toString())
          .contains("secret-file: the file cannot be read", "secret: give whsec_", "reload")
          .doesNotContain("HIDDEN");
      assertThat(north.health().checks())
          .filteredOn(each -> each.name() == CheckName.CONNECTOR && each.warning() != null)
          .hasSize(2)
          .noneMatch(each -> each.passed());
      await(north, "the failure is paged", () -> isPaged(pager, "/good", "has not started"));

      // The reload is refused, because one connector is still broken and another has become so.
      Files.writeString(data.resolve("absent.secret"), SECRET);
      Files.delete(data.resolve("good.secret"));
      reload(line, NORTH);
      var _ = awaitSound(north, warning("not-reloaded"));
      List<ConnectorState> expected =
          List.of(ConnectorState.WORKING, ConnectorState.WORKING, ConnectorState.FAILING);
      await(north, "two connectors work", () -> connectorStates(north).equals(expected));

      Files.writeString(data.resolve("good.secret"), SECRET);
      Files.writeString(data.resolve("wrong.secret"), SECRET);
      reload(line, NORTH);
      awaitNone(north, isFailure.or(warning("not-reloaded")));
      await(north, "the open STOP is paged", () -> isPaged(pager, "/wrong", "STOP"));
    }
  }

  @Test
  void terrainAndSingleSignOnRecoverAtAReloadOfUnchangedSettings() throws Exception {
    try (TwoNodes line = TwoNodes.inRealTime(folder)) {
      Path data = line.dataFolder(NORTH);
      line.terrainConfig = new TerrainConfig(folder.resolve("dted"), 100);
      line.northSso =
          NodeConfigFile.parse(
                  """
                  party = 'north'
                  peer-listen = '127.0.0.1:0'
                  public-url = 'http://127.0.0.1:9'
                  sso = {issuer = 'http://127.0.0.1:9', client-id = 'a', client-secret-file = 'sso.secret', roles.a = 'officer'}
                  """)
              .toNodeConfig(data)
              .sso();
      LineApi north = start(line).north();
      var circle = line.circleNotice("46.5 N 8.5 E", "2 NM", 0, 10).volumes().getFirst();
      var low =
          NoticeRequest.Declare.builder("transit")
              .label("LOW")
              .volumes(
                  List.of(
                      new NoticeRequest.Volume(
                          circle.outline(),
                          circle.radius(),
                          "GND",
                          "500 ft AGL",
                          circle.start(),
                          circle.end(),
                          null)))
              .build();

      assertStopSounds(line);
      Predicate<TodoItem> isFailure = warning("terrain-unusable").or(warning("sso-not-started"));
      assertThat(list(north))
          .filteredOn(isFailure)
          .hasSize(2)
          .filteredOn(TodoItem::sounds)
          .hasSize(1);
      assertThat(north.submit(low).done()).isFalse();

      SecretFiles.replace(data.resolve("sso.secret"), "secret-of-the-client");
      DtedWriter.write(folder.resolve("dted"), 46, 8, (_, _) -> 500);
      reload(line, NORTH);
      awaitNone(north, isFailure.or(warning("not-reloaded")));
      assertSucceeded(north.submit(low));
    }
  }

  @Test
  void invalidFeedAndSingleSignOnCountAsConfigured() throws Exception {
    try (TwoNodes line = TwoNodes.inRealTime(folder)) {
      NodeConfig config =
          NodeConfigFile.parse(
                  """
                  party = 'north'
                  peers.south = 'http://127.0.0.1:9'
                  feeds.tower = {kind = 'aircraft-json', at = 'http://user:HIDDEN@127.0.0.1/'}
                  sso.client-id = 'hotline'
                  """)
              .toNodeConfigDespitePartErrors(line.dataFolder(NORTH));
      Node node = Node.start(config);
      line.nodes.put(NORTH, node);
      line.start(SOUTH);
      LineApi north = node.api();

      assertStopSounds(line);
      assertThat(textOf(awaitSound(north, warning("sso-not-started")))).contains("sso: issuer:");
      assertThat(textOf(awaitSound(north, warning("feed-tower"))))
          .contains("feeds: tower: at:")
          .doesNotContain("HIDDEN");
      assertThat(list(north)).noneMatch(each -> each.kind() == ItemKind.NO_FEED_CONFIGURED);
      assertThat(north.health().checks())
          .anyMatch(each -> each.name() == CheckName.FEED && !each.passed());

      node.reload(() -> config);
      assertThat(textOf(awaitSound(north, warning("not-reloaded"))))
          .contains("feeds: tower: at:", "sso: issuer:");
    }
  }
}
