package hotline.simulator.sky;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.ArrangementRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.ArrangementViews.ArrangementDraft;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which levels, times and words can be proposed. */
@GateTest
class ArrangedFiguresScenesTest extends ArrangedScenes {

  @Test
  void altitudesOfTheFormCanBeAgreed() {
    declareBoth(amsl("HAWK1", 3_000, 7_000), amsl("ORLAN1", 3_000, 7_000));
    ArrangementDraft draft = draft();

    arrange(levels(requireNonNull(draft.ownLevel()), requireNonNull(draft.otherLevel())));

    assertThat(requireNonNull(conflict(scene.north).arrangement()).instruction().toString())
        .contains("altitude");
  }

  @Test
  void flightLevelsDoNotDivideNarrowBlocksAboveSeaLevel() {
    declareBoth(amsl("HAWK1", 5_000, 6_000), amsl("ORLAN1", 5_000, 6_000));

    assertRefused(levels("FL080", "FL070"), "arrangement.refused.own");
  }

  @Test
  void formKeepsTheDatumMarginBetweenAnAltitudeAndAFlightLevel() {
    declareBoth(amsl("HAWK1", 8_000, 14_000), block("ORLAN1", BLOCK));
    ArrangementDraft draft = draft();

    arrange(levels(requireNonNull(draft.ownLevel()), requireNonNull(draft.otherLevel())));

    assertThat(requireNonNull(conflict(scene.south).arrangement()).method().toString())
        .contains("South stays at or above FL160", "12000 ft AMSL");
  }

  @Test
  void levelThatOnlyTheOtherSortiesRatesRuleOutIsUnfitAtItsNode() {
    String legs =
        "%s [take off 500 ft, 300 kt, rate 2000 ft/min] to %s [FL140-180, stay 60 min, 8 NM] to %s [land 500 ft]"
            .formatted(place(0, 50), place(0, 10), place(0, 50));
    var route =
        new NoticeRequest.Route(List.of(legs), null, null, null, at(60).toString(), null, null);
    declareBoth(
        patrol(60), NoticeRequest.Declare.builder("transit").label("ORLAN1").route(route).build());

    var _ = propose(levels("FL170", "FL180"));

    var proposal = requireNonNull(conflict(scene.south).proposal());
    assertThat(proposal.state()).isEqualTo(ArrangementState.UNFIT);
    assertThat(requireNonNull(proposal.caution()).toString()).contains("declared rates");
  }

  @Test
  void routeOfABroadFlightWarnsItsOfficerBeforeAgreeing() {
    declareBoth(
        crossing("HAWK1", true, 600).toBuilder().broad(true).build(), block("ORLAN1", BLOCK));
    var _ = draft();

    scene.south.submits(
        new ArrangementRequest.Propose(
            conflict(scene.south).reference(),
            ArrangementForm.LEVELS,
            "FL155",
            "FL145",
            null,
            null,
            null));
    play(2);

    var proposal = requireNonNull(conflict(scene.north).proposal());
    assertThat(proposal.state()).isEqualTo(ArrangementState.PROPOSED);
    assertThat(requireNonNull(proposal.caution()).key()).isEqualTo("arrangement.broad.route");
    assertThat(requireNonNull(conflict(scene.south).proposal()).caution()).isNull();
  }

  @Test
  void timesAreRefusedIfTheSecondFlightIsAlreadyInThePlace() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).turns(3);
    launchBoth();
    scene.playUntil(200);

    assertRefused(times(60, 120), "arrangement.refused.other");
    assertRefused(times(600, 660), "arrangement.refused.other");
  }

  @Test
  void timesThatHaveBothPassedAreRefusedWhileTheFirstFlightIsInThePlace() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).turns(3);
    declareBoth(BLOCK, BLOCK);
    activate(scene.north, hawk);
    scene.playUntil(200);

    assertRefused(times(60, 120), "arrangement.refused.past");
  }

  @Test
  void typedProposalWithPastTimesCannotBeAgreedWhileBothAreInThePlace() {
    launchBoth();
    var original =
        scene.north.api().messages().message(propose(levels("FL160", "FL150"))).orElseThrow();
    scene.playUntil(200);
    String text =
        requireNonNull(original.text())
            .replace("stays at or above FL160", "has left by " + at(60))
            .replace("at or below FL150", "does not enter before " + at(120));
    scene.north.submits(
        new MessageRequest.Send(
            MessageKind.QUERY,
            List.of("south"),
            text,
            "en",
            FlightViews.toTypedPosition(requireNonNull(original.place())),
            null,
            null,
            List.of(hawk, orlan),
            null));
    play(3);

    assertThat(requireNonNull(conflict(scene.south).proposal()))
        .matches(each -> each.form() == ArrangementForm.TIMES)
        .matches(each -> each.state() == ArrangementState.UNFIT, "unfit");
  }

  @Test
  void timesThatContradictAnotherArrangementOfTheFlightAreRefused() {
    declareBoth(BLOCK.from(60), BLOCK.from(60));
    arrange(times(600, 660));
    orlan = declare(scene.south, block("ORLAN2", BLOCK.from(60)));

    assertRefused(times(1_500, 1_440), "arrangement.refused.contradicts");
  }

  @Test
  void formSaysThatItsLevelsContradictAnotherArrangementOfTheFlight() {
    declareBoth(BLOCK.from(60), BLOCK.from(60));
    arrange(levels("FL120", "FL130"));
    orlan = declare(scene.south, block("ORLAN2", BLOCK.from(60)));

    ArrangementDraft draft = draft();

    assertThat(requireNonNull(draft.levelsNote()).key())
        .isEqualTo("arrangement.refused.contradicts");
    assertRefused(
        levels(requireNonNull(draft.ownLevel()), requireNonNull(draft.otherLevel())),
        "arrangement.refused.contradicts");
  }

  @Test
  void levelThatASortieCannotReachAfterAnEarlierArrangementIsRefused() {
    String legs =
        "%s [FL100-200, 300 kt, rate 500 ft/min] to %s".formatted(place(0, -50), place(0, 50));
    var route =
        new NoticeRequest.Route(List.of(legs), null, null, null, at(600).toString(), null, null);
    declareBoth(
        NoticeRequest.Declare.builder("transit").label("HAWK1").route(route).build(),
        block("ORLAN1", SceneArea.circle(2).around(0, -20).between(10_000, 20_000)));
    arrange(levels("FL190", "FL180"));
    orlan =
        declare(
            scene.south,
            block("ORLAN2", SceneArea.circle(2).around(0, 20).between(10_000, 20_000)));

    assertThat(scene.north.api().submit(levels("FL110", "FL120")).sentence().key())
        .isEqualTo("arrangement.refused.contradicts");
    arrange(levels("FL185", "FL195"));
  }

  @Test
  void wordsWithAWingmansCallSignAreRefused() {
    declareBoth(
        block("HAWK1", BLOCK).toBuilder().members(List.of("HAWK2")).build(),
        block("ORLAN1", BLOCK));

    assertRefused(words("HAWK2 stays west."), "arrangement.refused.call-sign");
  }

  private void assertRefused(ArrangementRequest.Propose proposal, String reasonKey) {
    var reply = scene.north.api().submit(proposal);
    assertThat(reply.done()).isFalse();
    assertThat(reply.sentence().key()).as("%s", reply.sentence()).isEqualTo(reasonKey);
  }

  private NoticeRequest.Declare amsl(String label, int floorFt, int ceilingFt) {
    var volume =
        new NoticeRequest.Volume(
            List.of(place(0, 0)),
            "10 NM",
            floorFt + " ft AMSL",
            ceilingFt + " ft AMSL",
            at(60).toString(),
            at(2_700).toString(),
            null);
    return NoticeRequest.Declare.builder("transit").label(label).volumes(List.of(volume)).build();
  }
}
