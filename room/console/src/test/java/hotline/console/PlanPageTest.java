package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedPathPoint;
import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews;
import hotline.api.view.PlanViews.PlanState;
import hotline.text.Sentence;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the planner's page in each state of a plan. */
class PlanPageTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @Test
  void planPageListsMovesAndRemainingConflicts() {
    screen.assertSelfContained("/plan");
    assertThat(screen.bodyText(screen.getPage("/plan")))
        .contains("1000 ft up and 2 min later", "2000 ft down")
        .containsSubsequence("K166", "only together with ", "N-0413")
        .doesNotContain("C-8ZHAX")
        .contains("makes room for", "1.5", "4.2", "Also move the flights that were left out")
        .contains("A lock on the flight", "Search twice as far", "Apply the selected moves");
    assertThat(screen.bodyText(screen.getPage("/flights")))
        .contains("Plan moves for all conflicts");
  }

  @Test
  void moveShowsTheTimesOfThePathWithoutItsBuffers() {
    List<String> path =
        Stream.of("14:21:00", "14:49:00")
            .map(time -> Samples.todayAt(time).toEpochMilli() * 1_000)
            .map(us ->
                TypedPathPoint.write(
                    us, Position.ofDegrees(47, 8), Datum.STANDARD_PRESSURE, 20_000))
            .toList();
    FlightViews.Band band = Samples.bandInFeet(19_500, 20_500);
    var volume =
        new FlightViews.Volume(
            0,
            List.of(),
            null,
            band,
            Samples.todayAt("14:20:00"),
            Samples.todayAt("14:50:00"),
            path);
    FlightViews.Notice flight =
        Samples.notice(
            "N-0412", "north", "patrol", null, band, "14:20:00", "14:50:00", List.of(volume), 1);
    line.notices.replaceAll(each -> each.entity().equals(flight.entity()) ? flight : each);

    assertThat(screen.fetchHtml("/plan").replaceAll("<[^>]*>", ""))
        .contains("FL210", "14:23–14:51Z")
        .doesNotContain("14:22–14:52Z");
  }

  @Test
  void refusedPlanKeepsItsCautionsAndTheOfficersSelection() {
    var ready = SamplePlans.readyPlan();
    Sentence meeting = Sentence.of("plan.caution.meets", "HAWK 412", "HAWK 9", "Bern", Samples.NOW);
    line.plan =
        new PlanViews.Plan(
            ready.id(),
            ready.state(),
            Sentence.of("plan.check.own-flight", "HAWK 412", "HAWK 413"),
            ready.started(),
            false,
            0,
            1,
            ready.conflicts(),
            ready.moves(),
            ready.remaining(),
            List.of(Sentence.of("plan.caution.stays"), meeting),
            List.of(Samples.entityId(413)),
            List.of(),
            null);

    String html = screen.fetchHtml("/plan");

    assertThat(html.replaceAll("<[^>]*>", ""))
        .contains("no borders, threats or fuel", "then also meets your flight HAWK 9");
    assertThat(html)
        .containsPattern("value=\"" + Samples.entityId(412) + "\"[^>]*checked")
        .containsPattern("value=\"" + Samples.entityId(413) + "\" data-resolves=\"0\"\\s*>");
  }

  @Test
  void planPageShowsProgressWhileRateLimited() {
    line.plan =
        SamplePlans.unfinishedPlan(PlanState.WAITING, Sentence.of("plan.waiting", "south", 3, 8));
    assertThat(screen.bodyText(screen.getPage("/plan")))
        .contains("Flights done: 3 of 8", "<progress value=\"3\" max=\"8\"")
        .doesNotContain("Apply the selected moves");
  }

  @Test
  void unableButtonIsHiddenAfterFailedSearch() {
    line.plan =
        SamplePlans.unfinishedPlan(
            PlanState.FAILED, Sentence.of("plan.no-answer", "south", "timeout"));
    assertThat(screen.bodyText(screen.getPage("/plan")))
        .contains("The search did not finish", "Plan moves for all conflicts")
        .doesNotContain("Answer UNABLE for these");
  }
}
