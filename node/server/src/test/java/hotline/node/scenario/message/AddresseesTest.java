package hotline.node.scenario.message;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.view.MessagingViews;
import hotline.line.body.Address;
import hotline.line.body.Kind;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.SouthStatements;
import hotline.node.scenario.ThreeNodes;
import hotline.node.scenario.TwoNodes;
import hotline.record.statement.Statement;
import hotline.testkit.GateTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the addressees of a directly delivered urgent message are determined in the same way
 * as when the message is recorded. In particular, a STOP with an unknown addressee goes to all
 * parties.
 */
@GateTest
class AddresseesTest {
  @TempDir private Path folder;

  private static Reply sendStop(LineApi node, String... addressees) {
    return assertSucceeded(
        node.submit(
            new MessageRequest.Stop(
                List.of(addressees), null, null, null, null, null, null, null)));
  }

  private static List<String> alarmIds(LineApi node) {
    return node.messages().alarms().stream().map(MessagingViews.Message::id).toList();
  }

  @Test
  void misaddressedStopGoesToEveryoneAndItsSenderIsInformed() throws Exception {
    try (ThreeNodes line = new ThreeNodes(folder)) {
      LineApi north = line.api(NORTH);
      LineApi east = line.api(ThreeNodes.EAST);
      assertSucceeded(north.submit(new RecordRequest.Sequencer(false)));

      Reply exact = sendStop(north, "South/DUTY");
      assertThat(exact.deliveries())
          .extracting(Reply.PartyDelivery::party)
          .containsExactly("south");
      assertThat(exact.sentence().toString()).doesNotContain("all parties");
      for (String badAddressee : List.of("suoth", "south/tower", "north", "no name")) {
        for (Reply reply :
            List.of(sendStop(north, badAddressee), sendStop(north, "south", badAddressee))) {
          assertThat(reply.sentence().toString())
              .contains("named " + badAddressee + ", so the message was sent to all parties");
          assertThat(reply.deliveries())
              .extracting(Reply.PartyDelivery::party)
              .containsExactly("east", "south");
          line.waitUntil(() -> alarmIds(east).contains(reply.id()), "the alarm sounds at East");
        }
      }
      line.waitUntil(
          () -> alarmIds(line.api(ThreeNodes.SOUTH)).size() == 9, "all alarms sound at South");
      line.waitUntil(
          () -> east.messages().messages(20).size() == 9, "East has received all messages");
      assertThat(alarmIds(east)).doesNotContain(exact.id());
    }
  }

  @Test
  void misaddressedStopFromOlderNodeRaisesAlarmBeforeItIsRecorded() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));
      List<Address> addressees = List.of(new Address("nroth", Optional.empty()));
      Statement stop = SouthStatements.signUrgentMessage(line, 0, Kind.STOP, addressees, null);
      String id = stop.id().toString();

      assertThat(line.peerEndpoints(NORTH).post(PeerEndpoints.Call.URGENT, stop.bytes()).status())
          .isEqualTo(204);

      assertThat(alarmIds(line.north())).containsExactly(id);
      assertThat(line.north().messages().message(id).orElseThrow().delivery().delivered())
          .isNotNull();
    }
  }
}
