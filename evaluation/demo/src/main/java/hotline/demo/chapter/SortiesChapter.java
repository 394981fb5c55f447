package hotline.demo.chapter;

import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoContext.NoticePair;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoFlight;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The chapter in which both sides plan their day. Two sorties conflict, and North resolves the
 * conflict on its board with one press.
 *
 * <p>The sorties remain on the board for the visitor. They take off after the keep-out of {@link
 * KeepOutScene} has ended, and stay below the flights of the other chapters.
 */
public final class SortiesChapter implements Chapter {
  private static final String CALLSIGN = "HAWK2";

  private NoticePair pair = new NoticePair("", "");
  private List<FlightViews.Conflict> conflicts = List.of();
  private @Nullable SuggestedMove move;
  private int remainingConflictCount = -1;

  @Override
  public String title() {
    return "The day's sorties: two conflict, and one press resolves it";
  }

  @Override
  public void perform(DemoContext demo) {
    DemoParty north = demo.north();
    demo.showWhile(
        Caption.of("Each side plans its sorties for the day.", "North's board has a row for each.")
            .showing(DemoNames.NORTH, RoomElements.BOARD_PATH)
            .showing(DemoNames.SOUTH, RoomElements.BOARD_PATH)
            .pointingAt(DemoNames.NORTH, RoomElements.LAST_BOARD_ROW, ""),
        () -> declareAndFindMove(demo));
    SuggestedMove proposed = Objects.requireNonNull(move);
    var shift = new DemoFlight.FlightShift(proposed.feet(), proposed.seconds());
    demo.show(
        Caption.of(
                "Two sorties conflict.",
                "A flight of South crosses the orbit of %s.".formatted(CALLSIGN))
            .showing(DemoNames.NORTH, RoomElements.boardSelecting(pair.north()))
            .pointingAt(DemoNames.NORTH, RoomElements.SELECTED_FLIGHT, CALLSIGN));
    demo.show(
        Caption.of(
                "North's server proposes to fly %s %s.".formatted(CALLSIGN, shift),
                "The outline shows the result.")
            .showing(DemoNames.NORTH, RoomElements.boardOutlining(pair.north(), proposed))
            .pointingAt(DemoNames.NORTH, RoomElements.SELECTED_FLIGHT, CALLSIGN));
    demo.showPress(north, RoomElements.APPLY_BUTTON, "Apply");
    north.submitUnlessDone(
        "move its sortie",
        new NoticeRequest.Reschedule(
            pair.north(), shift.feet(), shift.seconds(), conflicts.getFirst().messageId(), 1),
        () -> Sorties.find(north, pair.north()).version() > 1);
    for (DemoParty side : demo.parties()) {
      side.await(
          side.displayName() + ": the conflict is over",
          () ->
              !ConflictsChapter.noticePairs(demo, side, side.client().conflicts().conflicts(false))
                  .contains(pair));
    }
    demo.showWhile(
        Caption.of(
                "One press has resolved it.",
                "%s is amended, and the conflict is gone in both rooms.".formatted(CALLSIGN))
            .showing(DemoNames.NORTH, RoomElements.boardSelecting(pair.north()))
            .pointingAt(DemoNames.NORTH, RoomElements.SELECTED_FLIGHT, CALLSIGN),
        () -> remainingConflictCount = ConflictsChapter.awaitStableConflicts(demo).north().size());
  }

  private void declareAndFindMove(DemoContext demo) {
    // The party that declares later must move.
    String south =
        Sorties.declare(
            demo,
            demo.south(),
            Sorties.of(
                "SOU6",
                98,
                "LSZA [take off 915 ft, 240 kt, rate 2500 ft/min] to Chur [FL150]"
                    + " to LSZR [land 1306 ft]"),
            Sorties.of(
                "SOU7",
                170,
                "LSZA [take off 915 ft, 240 kt, rate 2500 ft/min] to LSZS [FL130, land 5600 ft]"));
    String north =
        Sorties.declare(
            demo,
            demo.north(),
            Sorties.of(
                CALLSIGN,
                70,
                "LSMP [take off 1465 ft, 300 kt, rate 3000 ft/min]"
                    + " to Chur [FL150, stay 30 min, 8 NM] to LSMP [FL160, land 1465 ft]"),
            Sorties.of(
                "MED4",
                55,
                "LSZB [take off 1675 ft, 140 kt, rate 1500 ft/min] to LFSB [FL070, land 885 ft]"),
            Sorties.of(
                "TANK5",
                150,
                "LSME [take off 1400 ft, 280 kt, rate 2000 ft/min]"
                    + " to Basel [FL120, stay 60 min, 10 NM] to LSME [FL130, land 1400 ft]"));
    pair = new NoticePair(north, south);
    demo.north()
        .await("the sorties conflict", () -> Sorties.find(demo.north(), north).conflicts() > 0);
    conflicts = ConflictsChapter.awaitStableConflicts(demo).north();
    move =
        demo
            .north()
            .await(
                "North's node has searched for moves",
                () ->
                    Optional.of(demo.north().client().planner().findMoves(north))
                        .filter(found -> found.problem() == null))
            .moves()
            .stream()
            .findFirst()
            .orElseThrow(() -> new DemoException("No move resolves the conflict."));
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        ConflictsChapter.noticePairs(demo, demo.north(), conflicts).equals(Set.of(pair))
            && Sorties.find(demo.north(), pair.north()).version() == 2
            && remainingConflictCount == 0,
        "of the day's sorties, the expected two conflict, and one move separates them");
  }
}
