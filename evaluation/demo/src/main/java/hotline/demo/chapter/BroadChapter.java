package hotline.demo.chapter;

import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import java.util.List;

/**
 * The chapter in which North declares a broad flight. South asks for everything that it can, and
 * obtains only the blocks.
 */
public final class BroadChapter implements Chapter {
  private static final String CALLSIGN = "NOR12";

  /** The flight is after the day's sorties, so that it meets none of them. */
  private static final String DEPARTURE = "+" + (DemoDay.END_MIN + 7);

  private List<FlightViews.Volume> blocks = List.of();
  private List<FlightViews.Volume> obtained = List.of();

  @Override
  public String title() {
    return "A broad flight: the route stays at home";
  }

  @Override
  public void perform(DemoContext demo) {
    var route =
        new NoticeRequest.Route(
            List.of("46.24 N 6.11 E", "46.91 N 7.50 E", "47.46 N 8.55 E"),
            "FL240",
            null,
            null,
            DEPARTURE,
            null,
            "280 kt");
    NoticeRequest.Declare flight =
        NoticeRequest.Declare.builder(DemoNames.TRANSIT_CATEGORY)
            .label(CALLSIGN)
            .route(route)
            .build();
    demo.north().submitOrFail("declare a broad flight", flight.toBuilder().broad(true).build());
    String entity = demo.north().awaitNoticeId(CALLSIGN);
    FlightViews.Notice own = demo.north().client().notices().notice(entity).orElseThrow();
    blocks = own.volumes();
    demo.south()
        .await(
            "South sees the flight",
            () -> demo.south().client().notices().notice(entity).isPresent());
    var _ = demo.south().client().flightChecks().checkFlight(flight);
    obtained = demo.south().client().notices().notice(entity).orElseThrow().volumes();

    String page = "/notices/" + entity;
    String title =
        "North declares %s broadly, so its route stays on North's server.".formatted(CALLSIGN);
    demo.narrate(title);
    demo.show(
        Caption.of(title, "Only large squares and quarters of an hour are declared.")
            .showing(DemoNames.NORTH, page)
            .showing(DemoNames.SOUTH, page)
            .pointingAt(DemoNames.NORTH, "#main map-figure", ""));
    String asked = "South asks for everything, and learns only the squares.";
    demo.narrate(asked);
    demo.show(
        Caption.of(asked, "That is enough to keep clear. North can see that South has asked.")
            .pointingAt(DemoNames.SOUTH, "#main map-figure", ""));
    demo.north()
        .submitUnlessDone(
            "end its flight",
            new NoticeRequest.ChangeState(entity, NoticeStatus.ENDED),
            () ->
                demo.north().client().notices().notice(entity).orElseThrow().state()
                    == NoticeStatus.ENDED);
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        obtained.equals(blocks) && obtained.stream().allMatch(each -> each.path() == null),
        "South has obtained all blocks of the broad flight, and no part of its route");
  }
}
