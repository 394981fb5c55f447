package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.ArrangementRequest.Step;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.PartyState;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that both rooms learn of a proposal, an agreement and its end, even if these come late. */
@GateTest
class ArrangedDeliveryScenesTest extends ArrangedScenes {

  @Test
  void proposalCanBeAgreedDuringASuspension() {
    launchBoth();
    String id = propose(levels("FL160", "FL150"));
    scene.north.submits(new StatusRequest.State(PartyState.SUSPENDED, null, null, "Near pass."));

    scene.south.submits(new ArrangementRequest.Decide(id, Step.AGREE));
    play(3);

    assertArranged(true);
  }

  @Test
  void agreementThatCannotBeRecordedCalmsNeitherRoom() {
    launchBoth();
    String id = propose(levels("FL160", "FL150"));
    cutLink();

    Reply reply = scene.south.api().submit(new ArrangementRequest.Decide(id, Step.AGREE));
    scene.playUntil(60);

    assertArranged(false);
    assertThat(reply.sentence().toString()).doesNotContain("Tell your pilot");
  }

  @Test
  void unconfirmedReminderSoundsAtTheProposersTakeOff() {
    declareBoth(BLOCK, BLOCK);
    String id = propose(levels("FL160", "FL150"));
    scene.south.submits(new MessageRequest.Answer(id, AnswerWord.AFFIRM, null));
    activate(scene.south, orlan);
    scene.playUntil(30);
    activate(scene.north, hawk);
    scene.playUntil(40);

    scene.mustHaveSounded(30, 40, "^ARRANGEMENT_FOR_PILOT");
  }

  @Test
  void endThatCannotBeDeliveredTakesEffectHereAndArrivesLater() {
    launchBoth();
    String id = arrangeLevels();
    cutLink();

    var _ = scene.sky().submit("south", new ArrangementRequest.Decide(id, Step.END));
    scene.playUntil(60);
    assertThat(conflict(scene.south).arranged()).isFalse();
    repairLink();
    scene.playUntil(120);

    assertArranged(false);
    scene.mustHaveSounded(60, 120, "^CONFLICT ");
  }

  @Test
  void endAfterTheFirstOfTwoMeetingsSounds() {
    var route =
        new NoticeRequest.Route(
            List.of(place(0, -10), place(0, 30), place(0, -10)),
            "FL150",
            null,
            null,
            at(0).toString(),
            at(960).toString(),
            null);
    declareBoth(
        NoticeRequest.Declare.builder("transit").label("HAWK1").route(route).build(),
        block("ORLAN1", SceneArea.circle(2).between(14_000, 16_000)));
    activate(scene.north, hawk);
    activate(scene.south, orlan);
    arrange(words("North passes west of South."));
    scene.playUntil(480);

    scene.south.submits(new NoticeRequest.Shift(orlan, 500L, 0L, null));
    scene.playUntil(520);

    scene.mustHaveSounded(480, 520, "^CONFLICT ");
  }

  private void cutLink() {
    scene.sky().cutLink("north", "south");
    scene.sky().cutLink("south", "north");
  }

  private void repairLink() {
    scene.sky().repairLink("north", "south");
    scene.sky().repairLink("south", "north");
  }
}
