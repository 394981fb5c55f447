package hotline.api;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.text.Sentence;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplyUpdateTest {
  private static final Reply QUEUED =
      Reply.queued(
          "ab",
          true,
          Sentence.verbatim("NOR1.").followedBy(Sentence.of("reply.queued-because", "no route")));

  @Test
  void progressIsReplacedAndTheRestIsKept() {
    Reply recorded = QUEUED.updatedBy(new Reply(true, Reply.State.RECORDED, "ok", "", "ab", 7L));
    Reply confirmed =
        recorded.updatedBy(new Reply(true, Reply.State.CONFIRMED, "ok", "", "ab", 7L));

    assertThat(recorded.sentence())
        .hasToString("NOR1. In the record; the others have not confirmed it yet.");
    assertThat(confirmed.sentence())
        .hasToString("NOR1. In the record, and confirmed by the others.");
    assertThat(confirmed.index()).isEqualTo(7);
  }

  @Test
  void refusalReplacesTheReplyUnlessTheMessageTravelledDirectly() {
    Reply refused = Reply.refused("stale", "Refused.");
    Reply urgent =
        QUEUED.withDeliveries(List.of(new Reply.PartyDelivery("south", true)), QUEUED.sentence());

    assertThat(QUEUED.updatedBy(refused)).isEqualTo(refused);
    assertThat(urgent.updatedBy(refused)).isEqualTo(urgent);
  }
}
