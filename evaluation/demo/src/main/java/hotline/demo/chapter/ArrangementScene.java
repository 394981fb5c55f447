package hotline.demo.chapter;

import hotline.api.request.ArrangementRequest;
import hotline.api.view.ArrangementViews.ArrangementDraft;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.FlightViews.Conflict;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoContext.NoticePair;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import java.util.Objects;
import java.util.Optional;

/**
 * The scene in which the officers arrange the conflicts that the planners have left. The visitor
 * sees them divide the levels for one. The other conflicts are arranged in words.
 */
final class ArrangementScene {
  private static final String WORDS =
      "The two controllers keep the aircraft 5 NM apart, and stay in a call meanwhile.";

  private boolean wereLevelsAgreed;

  void play(DemoContext demo, NoticePair pair) {
    DemoParty north = demo.north();
    Conflict conflict = find(demo, north, pair);
    ArrangementDraft draft =
        north
            .client()
            .conflicts()
            .arrangementDraft(conflict.reference())
            .filter(each -> each.ownLevel() != null)
            .orElseThrow(() -> new DemoException("The two flights cannot be divided by level."));
    demo.show(
        Caption.of(
                "North proposes that one flies above the other.",
                "Its server has filled in the levels.")
            .showing(DemoNames.NORTH, RoomElements.arrangementForm(conflict.reference()))
            .pointingAt(DemoNames.NORTH, RoomElements.LEVELS_FORM, "above the other"));
    demo.showPress(north, RoomElements.LEVELS_FORM + " button", "Propose to South");
    propose(
        demo,
        pair,
        new ArrangementRequest.Propose(
            conflict.reference(),
            ArrangementForm.LEVELS,
            draft.ownLevel(),
            draft.otherLevel(),
            null,
            null,
            null));
    String key = ConflictsChapter.selectionKey(find(demo, demo.south(), pair));
    demo.show(
        Caption.of("South's server checks the figures, and its officer can agree.", "")
            .pointingAt(DemoNames.SOUTH, RoomElements.cardSelecting(key), "agree"));
    demo.showPress(demo.south(), RoomElements.cardSelecting(key) + " button", "Agree");
    agree(demo, pair);
    wereLevelsAgreed =
        demo.parties().stream()
            .map(side -> Objects.requireNonNull(find(demo, side, pair).arrangement()))
            .allMatch(each -> each.form() == ArrangementForm.LEVELS);
    demo.show(
        Caption.of(
                "The conflict is arranged, and stays in view.",
                "The officers then arrange any others in words.")
            .showing(DemoNames.NORTH, RoomElements.boardSelecting(pair.north()))
            .pointingAt(DemoNames.NORTH, RoomElements.ARRANGED_CONFLICTS, "arranged"));
    ConflictsChapter.openConflicts(north).forEach(each -> arrangeInWords(demo, each));
  }

  private static void arrangeInWords(DemoContext demo, Conflict conflict) {
    NoticePair pair = demo.noticePairOf(demo.north(), conflict);
    propose(
        demo,
        pair,
        new ArrangementRequest.Propose(
            conflict.reference(), ArrangementForm.WORDS, null, null, null, null, WORDS));
    agree(demo, pair);
  }

  /** Proposes as North, and waits until South has the proposal. */
  private static void propose(DemoContext demo, NoticePair pair, ArrangementRequest request) {
    demo.north()
        .submitUnlessDone(
            "propose how to pass", request, () -> isUnderWay(find(demo, demo.north(), pair)));
    demo.south().await("South has the proposal", () -> isUnderWay(find(demo, demo.south(), pair)));
  }

  private static boolean isUnderWay(Conflict conflict) {
    return conflict.proposal() != null || conflict.arranged();
  }

  /** Agrees as South, and waits until both sides show the arrangement. */
  private static void agree(DemoContext demo, NoticePair pair) {
    DemoParty south = demo.south();
    Optional.ofNullable(find(demo, south, pair).proposal())
        .ifPresent(proposal ->
            south.submitUnlessDone(
                "agree how to pass",
                new ArrangementRequest.Decide(proposal.id(), ArrangementRequest.Step.AGREE),
                () -> find(demo, south, pair).arranged()));
    for (DemoParty side : demo.parties()) {
      side.await(
          side.displayName() + " shows the arrangement", () -> find(demo, side, pair).arranged());
    }
  }

  private static Conflict find(DemoContext demo, DemoParty side, NoticePair pair) {
    return side.client().conflicts().conflicts(false).stream()
        .filter(each -> demo.noticePairOf(side, each).equals(pair))
        .findFirst()
        .orElseThrow(() -> new DemoException("The two flights no longer conflict."));
  }

  void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        wereLevelsAgreed
            && demo.parties().stream()
                .allMatch(side -> ConflictsChapter.openConflicts(side).isEmpty()),
        "both nodes show the two flights as divided by level, and all other conflicts as arranged");
  }
}
