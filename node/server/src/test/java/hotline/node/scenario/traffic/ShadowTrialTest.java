package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoItem;
import hotline.api.request.AlertRequest;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.EncounterViews.EncounterLog;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.api.view.traffic.TrafficWarning;
import hotline.node.config.AlertConfig;
import hotline.node.config.FeedConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the switch for advice and the log of encounters on running nodes. */
@GateTest
class ShadowTrialTest extends SharingScenario {
  private static void configure(TwoNodes line, String advice, int speed) {
    TrafficConfig old = line.northTrafficConfig;
    FeedConfig feed = old.feeds().getFirst();
    AlertConfig alerts =
        NodeConfigFile.parse("party = 'north'\nalerts.advice = '" + advice + "'")
            .toNodeConfig(Path.of("."))
            .traffic()
            .alerts();
    line.northTrafficConfig =
        new TrafficConfig(
            List.of(new FeedConfig(feed.name(), feed.kind(), feed.at(), null, speed, false)),
            old.minima(),
            old.jitterFt(),
            old.lookAheadS(),
            old.conformance(),
            alerts);
  }

  private static EncounterLog log(LineApi api, String kind) {
    return api.encounters().encounterLog("", "", kind, false, "", 0, 100);
  }

  @Test
  void alertSoundsWithoutAdviceUntilAReloadSwitchesItOn() throws IOException {
    try (TwoNodes line = newLine(OURS, DARK)) {
      configure(line, "off", 1);
      line.start().agreeOnTerms();
      ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8.1 E", 30_000);
      runFeed(line.north());
      line.waitUntil(
          () ->
              items(line.north(), ItemKind.PREDICTED_SEPARATION_LOSS).stream()
                  .anyMatch(TodoItem::sounds),
          "the alert sounds");
      assertAdviceIsOff(line);

      configure(line, "on", 1);
      Objects.requireNonNull(line.nodes.get(NORTH)).reload(() -> line.config(NORTH));
      line.waitUntil(
          () ->
              line.north().urgentOnly().isEmpty()
                  && !line.north().alerts().alert(1).orElseThrow().advice().isEmpty()
                  && log(line.north(), "alert").encounters().stream()
                      .anyMatch(each -> !each.advice().isEmpty()),
          "advice is shown and logged");

      configure(line, "off", 1);
      Objects.requireNonNull(line.nodes.get(NORTH)).reload(() -> line.config(NORTH));
      line.waitUntil(() -> line.north().urgentOnly().isEmpty(), "the reload is complete");
      assertAdviceIsOff(line);
    }
  }

  private static void assertAdviceIsOff(TwoNodes line) {
    AlertViews.Detail detail = line.north().alerts().alert(1).orElseThrow();
    assertThat(detail.adviceOff()).isTrue();
    assertThat(detail.advice()).isEmpty();
    assertThat(detail.coordinated())
        .singleElement()
        .matches(each ->
            each.advice() == null && String.valueOf(each.caution()).contains("switched off"));
    assertThat(Objects.requireNonNull(detail.warning()).text())
        .doesNotContain(TrafficWarning.ADVICE_CLAIM, "manoeuvre");
  }

  @Test
  void reportedAlertHasNoAdviceEither() throws IOException {
    try (TwoNodes line = newLine(OURS)) {
      configure(line, "off", 1);
      line.start().agreeOnTerms(termsWithSharing(line));
      ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8.1 E", 30_000);
      ScriptedFlights.activate(line, line.north(), "BLOCK", "47 N 8.25 E", 30_000);
      ScriptedFlights.activate(line, line.south(), "DARK", "47 N 8.4 E", 30_000);
      runFeed(line.north());
      runFeed(line.south());
      line.waitUntil(
          () ->
              adviceAtNorth(line).isPresent()
                  && log(line.north(), "reported-alert").totals().alarms() > 0,
          "the alert is logged");
      line.waitUntil(
          () ->
              log(line.north(), "reported-area").encounters().stream()
                  .anyMatch(each -> each.area() != null),
          "the intrusion is logged");

      assertThat(String.valueOf(adviceAtNorth(line).orElseThrow().advice()))
          .contains("switched off");
      assertThat(log(line.north(), "reported-alert").encounters())
          .allMatch(each -> each.advice().isEmpty() && SOUTH.equals(each.reportedBy()));
    }
  }

  @Test
  void fastRecordingIsLoggedByTheNodesClockAndSurvivesARestart() throws IOException {
    try (TwoNodes line = newLine(OURS, DARK)) {
      configure(line, "on", 20);
      line.start().agreeOnTerms();
      runFeed(line.north());
      line.waitUntil(
          () -> log(line.north(), "").totals().warning().count() == 1,
          "the loss of separation is logged");
      LoggedEncounter row = log(line.north(), "").encounters().getFirst();
      assertThat(row.at()).isBefore(line.north().alerts().alerts(true).getFirst().raised());
      assertSucceeded(line.north().submit(new AlertRequest.Nuisance(1, true, "duty", "Ann")));
      line.waitUntil(
          () -> log(line.north(), "").totals().acknowledgement().count() == 1,
          "the acknowledgement is logged");
      line.stop(NORTH);
      var _ = line.start(NORTH);

      assertThat(log(line.north(), "").encounters())
          .singleElement()
          .matches(each -> each.nuisance() && each.at().equals(row.at()));
      assertThat(log(line.south(), "").encounters()).isEmpty();
    }
  }
}
