package hotline.demo.chapter;

import hotline.api.query.TakeOffApi.TakeOff;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffOption;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.query.TakeOffApi.TakeOffStage;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import java.time.Instant;
import java.util.Optional;

/**
 * The chapter in which a sortie has missed its start. Its declared time was free, but a take-off
 * now would meet a flight of South, so <i>Ready</i> tells it to wait.
 */
public final class LateSortieChapter implements Chapter {
  private static final String CALLSIGN = "RLF21";
  private static final int DELAY_MIN = 15;

  /** The sortie passes Lausanne eight minutes after its take-off. */
  private static final String LEGS =
      "LSGG [take off 1411 ft, 200 kt, rate 2000 ft/min] to Lausanne [FL090]"
          + " to LFSB [land 885 ft]";

  /**
   * South's flight begins after the declared time of that passage. It fills so many levels that no
   * change of level avoids it, and ends soon enough for a wait within the limit of the terms.
   */
  private static final String OBSTACLE_LEGS =
      "Vevey [200 kt, FL030-150] to Lausanne [stay 3 min, 4 NM]";

  private String sortie = "";
  private String obstacle = "";
  private boolean wasFreeAsDeclared;
  private boolean waitsWithoutConflict;

  @Override
  public String title() {
    return "A late sortie: Ready tells it to wait";
  }

  @Override
  public void perform(DemoContext demo) {
    try {
      obstacle = Sorties.declare(demo, demo.south(), Sorties.of("SOU8", 3, OBSTACLE_LEGS));
      sortie = Sorties.declare(demo, demo.north(), Sorties.of(CALLSIGN, -DELAY_MIN, LEGS));
      checkAndWait(demo);
    } finally {
      // No aircraft flies either flight, so both would become overdue during the visitor's turn.
      Housekeeping.endFlight(demo.north(), sortie);
      Housekeeping.endFlight(demo.south(), obstacle);
    }
  }

  private void checkAndWait(DemoContext demo) {
    DemoParty north = demo.north();
    String card = RoomElements.takeOffCard(sortie);
    demo.showWhile(
        Caption.of(
                "%s is %d minutes late, and still on the ground.".formatted(CALLSIGN, DELAY_MIN),
                "Its declared time was free. Is a take-off now free too?")
            .showing(DemoNames.NORTH, RoomElements.BOARD_PATH)
            .pointingAt(DemoNames.NORTH, card, CALLSIGN),
        () -> wasFreeAsDeclared = hasNoConflict(demo));
    demo.showPress(north, card + " button", "Ready");
    north.submitOrFail("check its sortie", new NoticeRequest.Ready(sortie));
    TakeOffOption wait = awaitAdviceToWait(north, sortie);
    demo.show(
        Caption.of(
                "%s is told to wait.".formatted(CALLSIGN),
                "It would now meet a flight of South. The card gives the first free minute.")
            .pointingAt(DemoNames.NORTH, card, "wait"));
    demo.showPress(north, card + " button", "Take off at");
    north.submitUnlessDone(
        "accept the wait",
        new NoticeRequest.AcceptTakeOff(sortie, TakeOffChoice.WAIT, null),
        () -> waitingUntil(north).isPresent());
    Instant takeOff = north.await("the sortie waits", () -> waitingUntil(north));
    waitsWithoutConflict = takeOff.equals(wait.at()) && hasNoConflict(demo);
  }

  /** Waits for the answer of a flight's check, and returns the wait that it advises. */
  static TakeOffOption awaitAdviceToWait(DemoParty side, String entity) {
    TakeOffAnswer answer =
        side.await(
            "the check has an answer",
            () ->
                side.client()
                    .departures()
                    .takeOff(entity)
                    .map(TakeOff::answer)
                    .filter(each -> each.result() != TakeOffResult.CHECKING));
    return answer.options().stream()
        .filter(each -> answer.result() == TakeOffResult.WAIT)
        .filter(each -> each.choice() == TakeOffChoice.WAIT)
        .findFirst()
        .orElseThrow(
            () -> new DemoException("The check answered: %s.".formatted(answer.headline())));
  }

  private Optional<Instant> waitingUntil(DemoParty north) {
    return north
        .client()
        .departures()
        .takeOff(sortie)
        .filter(each -> each.stage() == TakeOffStage.WAITING)
        .map(TakeOff::planned);
  }

  private boolean hasNoConflict(DemoContext demo) {
    return ConflictsChapter.awaitStableConflicts(demo).north().stream()
        .noneMatch(each -> each.ownEntity().equals(sortie));
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        wasFreeAsDeclared && waitsWithoutConflict,
        "a late sortie without a declared conflict was told to wait, and has none at its new time");
  }
}
