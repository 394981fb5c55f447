package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.PrivateStateApi.PrivateState;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.PrivateItem;
import hotline.api.request.PlanRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.FlightViews;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies the private state of flights to others, as a transfer to another line does. */
@GateTest
class PrivateStateTest {
  @AutoClose private TwoNodes line;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start();
    line.agreeOnTerms();
  }

  @Test
  void copiesMeetEachOtherAndARepetitionUndoesNoLaterDecision() {
    String tanker = declare("TANK1");
    String receiver = declare("RECV1");
    assertSucceeded(line.north().submit(new NoticeRequest.MarkMeeting(tanker, receiver, true)));
    assertSucceeded(line.north().submit(new PlanRequest.Lock(tanker, true, false)));
    assertSucceeded(
        line.north()
            .submit(
                new TrafficRequest.FlownBy(
                    tanker, "SHELL1", null, "4321", null, List.of("SHELL2"))));
    String newTanker = declare("TANK2");
    String newReceiver = declare("RECV2");

    assertSucceeded(restore(newTanker, tanker, stateOf(tanker).items()));
    assertSucceeded(restore(newReceiver, receiver, stateOf(receiver).items()));

    assertThat(valueOf(newTanker, "meetings").orElseThrow()).contains(newReceiver);
    assertThat(valueOf(newTanker, "locks")).isPresent().isEqualTo(valueOf(tanker, "locks"));
    assertThat(line.north().ownAircraft().aircraftIdentifiers(newTanker).orElseThrow().toString())
        .contains("SHELL1", "4321", "SHELL2");
    assertThat(stateOf(newTanker).lost()).isEmpty();

    assertSucceeded(line.north().submit(new PlanRequest.Lock(newTanker, false, false)));
    assertSucceeded(restore(newTanker, tanker, stateOf(tanker).items()));
    assertThat(valueOf(newTanker, "locks")).isEmpty();
  }

  @Test
  void unknownAndDamagedItemsAreNamedAndSpareTheOthers() {
    String copy = declare("HAWK1");
    String former = "00".repeat(copy.length() / 2);
    List<PrivateItem> items =
        List.of(
            new PrivateItem("fuel", "full"),
            new PrivateItem("take-off", "{}"),
            new PrivateItem("aircraft", "null"),
            new PrivateItem("meetings", "not an id"),
            new PrivateItem("legs", ""),
            new PrivateItem("locks", "{\"level\": true, \"time\": true}"));

    assertThat(restore(copy, "N-12345", items).done()).isFalse();
    assertThat(restore(copy, former, items).sentence().toString())
        .contains("a later release (fuel)", "the legs");

    assertThat(stateOf(copy).lost())
        .containsExactly("fuel", "take-off", "aircraft", "meetings", "legs");
    assertThat(valueOf(copy, "locks")).isPresent();
    assertThat(line.south().privateStates().privateState(copy)).isEmpty();
  }

  private String declare(String label) {
    var circle = line.circleNotice("47 N 8 E", "5 NM", 30_000, 60);
    assertSucceeded(line.north().submit(circle.toBuilder().label(label).build()));
    line.waitUntil(() -> find(label).isPresent(), "the flight is recorded");
    return find(label).orElseThrow();
  }

  private Optional<String> find(String label) {
    return line.north().notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .map(FlightViews.Notice::entity)
        .findFirst();
  }

  private Reply restore(String copy, String former, List<PrivateItem> items) {
    return line.north().submit(new NoticeRequest.RestorePrivateState(copy, former, items));
  }

  private PrivateState stateOf(String flight) {
    return line.north().privateStates().privateState(flight).orElseThrow();
  }

  private Optional<String> valueOf(String flight, String kind) {
    return stateOf(flight).items().stream()
        .filter(each -> each.kind().equals(kind))
        .map(PrivateItem::value)
        .findFirst();
  }
}
