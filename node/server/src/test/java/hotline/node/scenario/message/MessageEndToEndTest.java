package hotline.node.scenario.message;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@GateTest
@RatisInGate
class MessageEndToEndTest {
  @TempDir Path folder;

  @Test
  void messageIsRecordedConfirmedAndProvableOnBothNodes() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Reply reply =
          TwoNodes.assertSucceeded(
              line.south().submit(MessageRequest.Send.toAll(MessageKind.TEXT, "hello", "en")));
      assertThat(reply.index()).isNotNull();
      long index = Objects.requireNonNull(reply.index());
      line.waitUntil(
          () -> line.south().line().record().confirmedSize() > index,
          "the message is confirmed at South");
      line.waitUntil(
          () -> line.north().line().record().confirmedSize() > index,
          "the message is confirmed at North");
      String id = Objects.requireNonNull(reply.id());
      line.waitUntil(
          () ->
              line.south()
                  .messages()
                  .message(id)
                  .filter(each -> each.delivery().delivered() != null)
                  .isPresent(),
          "the message is delivered");
      Views.RecordState north = line.north().line().record();
      line.waitUntil(
          () -> line.south().line().record().size() >= north.size(), "South has caught up");
      assertThat(line.north().record().inclusionProof(id)).isPresent();
      assertThat(line.south().record().inclusionProof(id)).isPresent();
    }
  }
}
