package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.AlertRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TodoRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.ConformanceState;
import hotline.api.view.ConformanceViews;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.traffic.ScriptedFlights.Aircraft;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a formation on a running node, from its declaration to the officer's list. */
@LongTest
class FormationScenarioTest {
  @TempDir private Path folder;

  private static List<TodoItem> items(LineApi node) {
    return node.todo().readList(TodoApi.Patience.LONG).items();
  }

  private static List<TodoItem> cards(LineApi node) {
    return items(node).stream()
        .filter(each ->
            each.subject() instanceof TrafficViews.Alert alert && alert.state() != AlertState.PAST)
        .toList();
  }

  private static List<String> titles(LineApi node) {
    return cards(node).stream().map(each -> each.title().toString()).sorted().toList();
  }

  private static List<String> members(LineApi node, String flight) {
    return node.ownAircraft()
        .aircraftIdentifiers(flight)
        .map(ConformanceViews.FlownBy::members)
        .orElse(List.of());
  }

  @Test
  void membersAreSilentShareACardAndAreFollowedWhenTheySplitOff() throws IOException {
    TwoNodes nodes = new TwoNodes(folder);
    nodes.northTrafficConfig =
        ScriptedFlights.feed(
            folder.resolve("own.csv"),
            new Aircraft("00000a", "LEAD", 46, 7, 30_500, 60, 0),
            new Aircraft("00000b", "WING", 46, 7.01, 30_500, 60, 0),
            new Aircraft("00000c", "THIRD", 46, 7.02, 30_500, 60, 0),
            new Aircraft("00000d", "OTHER", 46.2, 7, 30_500, 330, 180),
            new Aircraft("00000e", "AWAY", 45, 7, 30_500, 60, 0));
    try (TwoNodes line = nodes.start().agreeOnTerms()) {
      LineApi north = line.north();
      String flight = ScriptedFlights.activate(line, north, "LEAD", "46 N 7 E", 30_000);
      NoticeRequest.Declare amendment =
          NoticeRequest.Declare.builder("transit")
              .entity(flight)
              .volumes(line.circleNotice("46 N 7 E", "3 NM", 30_000, 0).volumes())
              .build();
      assertThat(north.submit(amendment.toBuilder().members(List.of("WING TWO")).build()).code())
          .isEqualTo("not-understood");
      assertSucceeded(north.submit(amendment.toBuilder().members(List.of("wing")).build()));
      assertSucceeded(north.submit(new TrafficRequest.RunFeed("own", true)));

      List<String> expected =
          List.of(
              "LEAD + WING and OTHER will be too close",
              "LEAD + WING and THIRD are too close now",
              "THIRD and OTHER will be too close");
      line.waitUntil(() -> titles(north).equals(expected), "each formation has one card");
      assertThat(north.alerts().alerts(false)).hasSize(5);
      assertThat(north.proximity().proximityWarnings(true))
          .flatMap(each -> each.aircraft().stream().map(one -> one.words().toString()).toList())
          .isNotEmpty()
          .noneMatch(words -> words.contains("WING"));

      TodoItem seen =
          cards(north).stream()
              .filter(each -> each.title().toString().equals(expected.getFirst()))
              .findFirst()
              .orElseThrow();
      assertSucceeded(
          north.submit(new TodoRequest.AcknowledgeItems(List.of(seen.id()), "duty", "")));
      assertThat(cards(north))
          .filteredOn(each -> each.state() == TodoItem.State.ACCEPTED)
          .hasSize(1);

      List<TrafficViews.Alert> joinable =
          north.alerts().alerts(false).stream().filter(each -> each.joinable() != null).toList();
      assertThat(joinable).extracting(TrafficViews.Alert::joinable).containsOnly("00000c");
      assertSucceeded(
          north.submit(new AlertRequest.Join(joinable.getFirst().number(), "duty", "")));
      line.waitUntil(
          () -> titles(north).equals(List.of("LEAD + THIRD + WING and OTHER will be too close")),
          "the third aircraft has joined");
      assertThat(items(north)).noneMatch(each -> each.kind() == ItemKind.PAST_SEPARATION_LOSS);

      // The card as the officer saw it earlier does not cover the new member.
      assertSucceeded(
          north.submit(new TodoRequest.AcknowledgeItems(List.of(seen.key()), "duty", "")));
      TodoItem card = cards(north).getFirst();
      assertThat(card.sounds()).isTrue();
      assertThat(card.id()).isNotEqualTo(seen.id());
      assertSucceeded(
          north.submit(new TodoRequest.AcknowledgeItems(List.of(card.key()), "duty", "")));
      assertThat(cards(north)).noneMatch(TodoItem::sounds);
      assertThat(north.ownAircraft().conformance().getFirst().state())
          .isEqualTo(ConformanceState.INSIDE);

      assertSucceeded(north.submit(amendment));
      assertThat(members(north, flight)).containsExactly("wing", "00000c");
      assertSucceeded(
          north.submit(
              new TrafficRequest.FlownBy(flight, null, null, null, null, List.of("wing, AWAY"))));
      line.waitUntil(
          () -> items(north).stream().anyMatch(each -> each.kind() == ItemKind.FORMATION_SPLIT),
          "the list says that the formation has split up");
      line.waitUntil(
          () -> north.ownAircraft().conformance().getFirst().state() == ConformanceState.OUTSIDE,
          "the member is found outside the flight");
      ConformanceViews.Flight status = north.ownAircraft().conformance().getFirst();
      assertThat(Objects.requireNonNull(status.aircraft()).callsign()).isEqualTo("LEAD");
      assertThat(status.words().toString()).contains("This applies to AWAY", "In formation: WING");

      line.stop("north");
      line.start("north");
      assertThat(members(line.north(), flight)).containsExactly("wing", "AWAY");
    }
  }
}
