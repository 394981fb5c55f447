package hotline.demo;

import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews;
import hotline.demo.chapter.NoticesChapter;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.SwissHours;
import hotline.traffic.RecordedTrack;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/**
 * The part of the training run that declares conflicting flights and resolves them. It puts the
 * code that compares and plans flights into the start-up cache.
 */
final class PlanRehearsal {
  private static final int FLIGHTS_PER_PARTY = 16;

  /**
   * The number of conflicts that must have been found before planning starts. The declared flights
   * have more, but a few are enough to exercise the planner, so the run does not wait for the rest.
   */
  private static final int CONFLICTS_MIN = 3;

  private PlanRehearsal() {}

  static void run(DemoParty north, DemoParty south) {
    Instant start = Instant.now().plus(Duration.ofHours(3)).truncatedTo(ChronoUnit.MINUTES);
    declareRoute(north, List.of("47.0 N 7.0 E", "47.0 N 8.5 E"), start);
    declareRoute(south, List.of("47.0 N 8.5 E", "47.0 N 7.0 E"), start);
    declareRecordedFlights(north, start);
    declareRecordedFlights(south, start);
    south.await(
        "the conflicts are exact",
        () -> {
          List<FlightViews.Conflict> conflicts = south.client().conflicts().conflicts(false);
          return conflicts.size() >= CONFLICTS_MIN
              && conflicts.stream()
                  .allMatch(
                      each -> each.certainty() == Certainty.EXACT && each.messageId() != null);
        });
    Reply _ = south.submitOrFail("plan", new PlanRequest.Resolve(false));
    Reply _ = south.submitOrFail("apply", new PlanRequest.Apply(awaitPlan(south).id(), null));
    PlanViews.Plan _ = awaitPlan(south);
  }

  private static void declareRecordedFlights(DemoParty side, Instant start) {
    List<NoticeRequest.Declare> flights =
        SwissHours.read().shiftedTracks(side.party(), start).stream()
            .sorted(Comparator.comparingLong(RecordedTrack::startUs))
            .limit(FLIGHTS_PER_PARTY)
            .map(track -> NoticesChapter.toRequest(DemoNames.TRANSIT_CATEGORY, track))
            .toList();
    List<Reply> _ = side.client().declareAll(flights);
  }

  private static void declareRoute(DemoParty side, List<String> points, Instant departure) {
    var route =
        new NoticeRequest.Route(points, "FL300", null, null, departure.toString(), null, "400 kt");
    Reply _ =
        side.submitOrFail(
            "declare",
            NoticeRequest.Declare.builder(DemoNames.TRANSIT_CATEGORY).route(route).build());
  }

  private static PlanViews.Plan awaitPlan(DemoParty side) {
    return side.await(
        "the planner has finished",
        () -> side.client().planner().plan().filter(plan -> !plan.state().inProgress()));
  }
}
