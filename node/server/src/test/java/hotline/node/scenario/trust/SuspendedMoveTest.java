package hotline.node.scenario.trust;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an active flight can move during a suspension, and that the other party is told. */
@GateTest
class SuspendedMoveTest {
  @Test
  void activeFlightMovesAndTheOtherPartyIsTold(@TempDir Path folder) throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      assertSucceeded(line.south().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 9_000, 30)));
      String flight = line.south().notices().notices(false).getFirst().entity();
      assertSucceeded(
          line.south().submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED)));
      assertSucceeded(
          line.north().submit(new StatusRequest.State(PartyState.SUSPENDED, null, null, "")));
      line.awaitAllEntriesConfirmedAtSouth();

      assertSucceeded(line.south().submit(new NoticeRequest.Shift(flight, 1_000L, null, null)));

      String code = "moved-while-suspended-south";
      line.waitUntil(() -> Interception.warnings(line.north()).contains(code), "North is told");
      assertThat(Interception.warnings(line.south())).doesNotContain(code);
      assertSucceeded(
          line.south().submit(new NoticeRequest.ChangeState(flight, NoticeStatus.ENDED)));
      line.waitUntil(() -> !Interception.warnings(line.north()).contains(code), "the flight ends");
    }
  }
}
