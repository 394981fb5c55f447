package hotline.demo.chapter;

import hotline.api.query.CaseworkApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.WaitingItemRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.cli.client.LineClient;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoFlight;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import java.util.List;
import java.util.stream.Stream;

/**
 * The chapter that settles everything that is still open, before the visitor takes over. Any
 * flights of the busy hour then take off as the planners have arranged them.
 */
public final class FinalChapter implements Chapter {
  private final DemoSky sky;

  public FinalChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "A calm watch: nothing remains open";
  }

  @Override
  public void perform(DemoContext demo) {
    demo.reportActivity("The officers settle what is still open…");
    demo.north().await("no conflict remains", () -> cancelOneConflictingFlight(demo));
    demo.north()
        .await(
            "all messages are closed",
            () ->
                demo.parties().stream().allMatch(Housekeeping::closeMessages)
                    && demo.parties().stream()
                        .flatMap(FinalChapter::openMessages)
                        .findAny()
                        .isEmpty());
    for (DemoParty side : demo.parties()) {
      Housekeeping.acknowledgeTraffic(side);
      markWaitingItemsAsSeen(side);
      for (FlightViews.Notice notice : side.client().notices().notices(false)) {
        DemoFlight flight = demo.flightsOf(side).get(notice.entity());
        if (flight != null) {
          sky.add(flight.amendedTrack());
        }
      }
    }
  }

  private static void markWaitingItemsAsSeen(DemoParty side) {
    for (CaseworkApi.WaitingItem item : side.client().casework().waitingItems()) {
      var _ = side.client().submit(new WaitingItemRequest.MarkSeen(item.id()));
    }
  }

  /** Ends North's flight of one open conflict. Returns true if neither side shows one. */
  private static boolean cancelOneConflictingFlight(DemoContext demo) {
    List<FlightViews.Conflict> open = ConflictsChapter.openConflicts(demo.north());
    if (open.isEmpty()) {
      return ConflictsChapter.openConflicts(demo.south()).isEmpty();
    }
    FlightViews.Conflict conflict = open.getFirst();
    NoticeRequest end = new NoticeRequest.ChangeState(conflict.ownEntity(), NoticeStatus.ENDED);
    if (demo.north().client().submit(end).done()) {
      demo.narrate(
          "North cancels %s, which no move could clear.".formatted(conflict.ownReference()));
    }
    return false;
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    boolean calm = true;
    for (DemoParty side : demo.parties()) {
      Views.Line line = side.client().line();
      calm &=
          line.parties().stream()
                  .allMatch(each -> each.state() == PartyState.IN_FORCE && each.condition() == null)
              && side.client().traffic().trafficSummary().live() > 0;
    }
    checks.recordCheck(calm, "the story ends with an open line and live traffic in both rooms");
    List<String> open = demo.parties().stream().flatMap(FinalChapter::describeOpenItems).toList();
    checks.recordCheck(
        open.isEmpty(),
        "neither room has a warning, an open conflict, an unanswered message or an unseen item"
            + (open.isEmpty() ? "" : ": " + String.join("; ", open)));
  }

  /** Returns the messages that are in effect or unanswered. */
  private static Stream<MessagingViews.Message> openMessages(DemoParty side) {
    return side.client().messages().openMessages().stream()
        .filter(each -> each.kind().isInEffectUntilLifted() || each.delivery().answered() == null);
  }

  /** Lists what still needs a person. Traffic alerts are left out, because the aircraft fly on. */
  private static Stream<String> describeOpenItems(DemoParty side) {
    LineClient node = side.client();
    return Stream.of(
            node.line().troubles().stream().map(each -> "warning " + each.code()),
            ConflictsChapter.openConflicts(side).stream()
                .map(each -> "conflict " + each.reference()),
            openMessages(side).map(each -> each.kind() + " from " + each.from()),
            node.casework().waitingItems().stream()
                .filter(each -> !each.seen())
                .map(each -> "unseen " + each.kind()))
        .flatMap(items -> items)
        .map(item -> side.displayName() + ", " + item);
  }
}
