package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi.ListedItem;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.ArrangementRequest.Step;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.TodoRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.NoticeStatus;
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
  void proposalForALateAircraftSoundsAfterTheDeclaredMeeting() {
    // HAWK1 should pass the origin at 240 s, and will pass it at 540 s.
    var _ = scene.reaching("HAWK1", 0, 0, 540, each -> each.flies(0, 300, 15_000));
    declareBoth(
        crossing("HAWK1", true, 0), block("ORLAN1", SceneArea.circle(2).between(14_000, 16_000)));
    activate(scene.north, hawk);
    activate(scene.south, orlan);
    scene.playUntil(10);
    acknowledgeAtSouth();
    scene.playUntil(420);
    acknowledgeAtSouth();

    var _ = propose(words("North is late, and passes west of South."));
    play(5);

    assertThat(soundingAtSouth()).containsAnyOf(ItemKind.CONFLICT, ItemKind.QUESTION);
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
  void agreementThatIsRecordedAfterAnOutageSoundsForTheAirbornePilot() {
    launchBoth();
    String id = propose(levels("FL160", "FL150"));
    cutLink();
    var _ = scene.sky().submit("south", new ArrangementRequest.Decide(id, Step.AGREE));
    scene.playUntil(300);
    repairLink();
    scene.playUntil(380);
    assertArranged(true);

    assertThat(soundingAtSouth()).contains(ItemKind.ARRANGEMENT_FOR_PILOT);
  }

  @Test
  void proposingRoomIsRemindedAtTakeOffIfItsPilotWasNotTold() {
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
  void agreeingRoomIsRemindedAtTakeOffIfItsPilotWasNotTold() {
    declareBoth(BLOCK.from(300), BLOCK.from(300));
    arrangeLevels();
    scene.playUntil(300);

    activate(scene.south, orlan);
    play(5);

    assertThat(soundingAtSouth()).contains(ItemKind.ARRANGEMENT_FOR_PILOT);
  }

  @Test
  void confirmedReminderIsSilentAtTheTakeOff() {
    declareBoth(BLOCK.from(60), BLOCK.from(60));
    arrangeLevels();
    var reminders =
        scene.sky().northsList().stream()
            .filter(each -> each.kind() == ItemKind.ARRANGEMENT_FOR_PILOT)
            .toList();
    assertThat(reminders).singleElement().matches(each -> !each.sounds());
    scene.sky().acknowledge(reminders);

    activate(scene.north, hawk);
    play(5);

    assertThat(scene.sounds("^ARRANGEMENT_FOR_PILOT")).isEmpty();
  }

  @Test
  void reminderSoundsForATrackedFlightThatIsNotActivated() {
    var _ = scene.aircraft("HAWK1", 0, -20).flies(0, 300, 15_000);
    declareBoth(crossing("HAWK1", true, 0).toBuilder().broad(true).build(), block("ORLAN1", BLOCK));
    scene.playUntil(20);
    arrange(words("North stays west, and South east."));
    scene.playUntil(60);

    scene.mustHaveSounded(20, 60, "^ARRANGEMENT_FOR_PILOT");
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

  @Test
  void offPlanReportThatCannotBeRecordedEndsItHere() {
    launchBoth();
    arrangeLevels();
    cutLink();

    var _ =
        scene
            .sky()
            .submit("south", new NoticeRequest.ChangeState(orlan, NoticeStatus.NONCONFORMING));
    scene.playUntil(60);

    assertThat(conflict(scene.south).arranged()).isFalse();
  }

  private void acknowledgeAtSouth() {
    List<String> ids =
        scene.south.api().todo().todoItems().stream()
            .filter(ListedItem::sounding)
            .map(ListedItem::id)
            .toList();
    if (!ids.isEmpty()) {
      scene.south.submits(new TodoRequest.AcknowledgeItems(ids, "duty", ""));
    }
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
