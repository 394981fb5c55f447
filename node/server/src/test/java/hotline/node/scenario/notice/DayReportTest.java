package hotline.node.scenario.notice;

import static hotline.node.scenario.PlannerFixture.WEST_POSITION;
import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ReportApi.RepeatQuery;
import hotline.api.report.ReportTables;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.DayReportViews;
import hotline.api.view.DayReportViews.ConflictOutcome;
import hotline.api.view.DayReportViews.DayReport;
import hotline.api.view.DayReportViews.ReportedConflict;
import hotline.api.view.DayReportViews.ReportedFlight;
import hotline.api.view.DayReportViews.ReportedFlightState;
import hotline.api.view.DayReportViews.ReportedRestriction;
import hotline.api.view.DayReportViews.RestrictionKind;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.testkit.GateTest;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the report of a day, and the repetition of its flights, on two real nodes. */
@GateTest
class DayReportTest extends ArrangementScenario {
  private static final String DAY = "2027-01-05";
  private static final String SORTIE =
      "20N 38E [take off 500 ft, 300 kt, rate 3000 ft/min] to 21N 38E [FL200, stay 30 min, 10 NM]"
          + " to 20N 38E [FL200, land 500 ft]";

  private DayReport report() {
    return line.north().reports().dayReport(DAY);
  }

  private ReportedFlight reported(String name) {
    return report().flights().stream().filter(it -> it.name().equals(name)).findAny().orElseThrow();
  }

  private static List<ConflictOutcome> outcomesOf(DayReport report) {
    return report.conflicts().stream().map(ReportedConflict::outcome).toList();
  }

  private String declare(String label, String text, String time, boolean isBroad) {
    boolean isSortie = text.contains("[");
    var route =
        new NoticeRequest.Route(
            List.of(text),
            isSortie ? null : "FL300",
            null,
            null,
            DAY + "T" + time + ":00Z",
            null,
            isSortie ? null : "250 kt");
    return flights.declareFlight(
        line.north(),
        NoticeRequest.Declare.builder("transit")
            .label(label)
            .route(route)
            .members(List.of(label + "B"))
            .broad(isBroad)
            .build());
  }

  private void setClock(String instant) {
    line.setClock(Instant.parse(instant));
    line.runFor(Duration.ofSeconds(5));
  }

  @Test
  void everyConflictSaysHowItEndedAlsoAfterARestartAndAWeek() throws IOException {
    String moved = declareForSouth("MOVED", 100, 110, 20, 30);
    String cancelled = declareForSouth("CANCELLED", 190, 200, 30, 40);
    declareForSouth("LEFT", 190, 200, 50, 60);
    assertThat(outcomesOf(report())).hasSize(4).containsOnly(ConflictOutcome.OPEN);

    arrangeLevels();
    submit(
        SOUTH,
        flights.blockNotice("MOVED", WEST_POSITION, 300, 310, 20, 30).toBuilder()
            .entity(moved)
            .build());
    submit(SOUTH, new NoticeRequest.ChangeState(cancelled, NoticeStatus.ENDED));
    line.waitUntil(() -> line.north().conflicts().conflicts(false).size() == 2, "two remain");
    setClock(DAY + "T11:00:00Z");
    submit(NORTH, new NoticeRequest.ChangeState(hawk, NoticeStatus.ENDED));
    line.runFor(Duration.ofSeconds(5));

    DayReport evening = report();
    assertThat(outcomesOf(evening))
        .containsExactly(
            ConflictOutcome.ARRANGED,
            ConflictOutcome.OTHER_AMENDED,
            ConflictOutcome.OTHER_ENDED,
            ConflictOutcome.UNRESOLVED);
    assertThat(evening.conflicts().getFirst().arrangement()).contains("HAWK1", "FL160");
    assertThat(outcomesOf(line.south().reports().dayReport(DAY)))
        .containsExactly(
            ConflictOutcome.ARRANGED,
            ConflictOutcome.OWN_AMENDED,
            ConflictOutcome.OWN_ENDED,
            ConflictOutcome.UNRESOLVED);
    assertThat(evening.toString()).doesNotContain("ORLAN1");

    line.stop(NORTH);
    line.start(NORTH);
    setClock("2027-01-12T08:00:00Z");
    assertThat(report().conflicts()).isEqualTo(evening.conflicts());
    assertThat(report().flights()).isEqualTo(evening.flights());
    assertThat(line.north().reports().dayReport("2027-01-06").flights()).isEmpty();
  }

  @Test
  void flightsAreReportedAsFirstPlannedAndAsFlownAndRepeatedAsFirstPlanned() {
    String late = declare("LATE", SORTIE, "12:00", false);
    String dropped = declare("DROPPED", SORTIE.replace("38E", "40E"), "14:00", false);
    String secret = declare("SECRET", "20N 42E to 21N 42E", "23:55", true);
    submit(NORTH, new NoticeRequest.Shift(secret, 1_000L, 600L, null));
    submit(NORTH, new NoticeRequest.ChangeState(dropped, NoticeStatus.ENDED));
    setClock(DAY + "T12:20:00Z");
    submit(NORTH, new NoticeRequest.ChangeState(late, NoticeStatus.ACTIVATED));
    setClock(DAY + "T12:40:00Z");
    submit(NORTH, new NoticeRequest.ChangeState(late, NoticeStatus.NONCONFORMING));
    setClock(DAY + "T13:20:00Z");
    submit(NORTH, new NoticeRequest.ChangeState(late, NoticeStatus.ENDED));

    assertThat(report().flights())
        .extracting(ReportedFlight::name, ReportedFlight::state)
        .containsExactly(
            tuple("HAWK1", ReportedFlightState.NOT_ACTIVATED),
            tuple("LATE", ReportedFlightState.FLOWN),
            tuple("DROPPED", ReportedFlightState.CANCELLED),
            tuple("SECRET", ReportedFlightState.PLANNED));
    List<List<Sentence>> rows = new ReportTables(report()).tables().get(1).rows();
    assertThat(String.join("|", rows.get(1)))
        .matches("LATE\\|12:00–12:5.Z\\|12:20–13:1.Z\\|12:20Z\\|13:20Z\\|.*FL200\\|Flown.*")
        .contains("20 min later", "12:40Z");
    assertThat(String.join("|", rows.get(3)))
        .contains("23:55–2027-01-06 00:09Z|2027-01-06 00:05–", "FL300", "FL310", "Broad");

    long entries = line.north().line().record().size();
    String file = repeat(DAY, "2027-01-08");
    List<ImportItem> items = review(file);
    assertThat(line.north().line().record().size()).isEqualTo(entries);
    assertThat(items)
        .extracting(ImportItem::label, item -> requireNonNull(item.row()).preselected())
        .containsExactly(
            tuple("HAWK1", true),
            tuple("LATE", true),
            tuple("DROPPED", false),
            tuple("SECRET", true));
    var declaration =
        new NoticeRequest.DeclareImported(file, items.stream().map(ImportItem::key).toList());
    submit(NORTH, declaration);
    submit(NORTH, declaration);

    List<ReportedFlight> copies = line.north().reports().dayReport("2027-01-08").flights();
    assertThat(copies).hasSize(4);
    for (ReportedFlight copy : copies) {
      ReportedFlight original = reported(copy.name());
      var plan = requireNonNull(original.planned());
      assertThat(copy.declared())
          .isEqualTo(
              new DayReportViews.ReportedPlan(
                  plan.start().plus(Duration.ofDays(3)),
                  plan.end().plus(Duration.ofDays(3)),
                  plan.route(),
                  plan.levels()));
      assertThat(copy.broad()).isEqualTo(copy.name().equals("SECRET"));
    }
    assertThat(line.north().ownAircraft().aircraftIdentifiers(copies.get(1).entity()))
        .hasValueSatisfying(each -> assertThat(each.members()).containsExactly("LATEB"));
    assertThat(review(repeat(DAY, "2027-01-08", "late")))
        .extracting(item -> requireNonNull(item.row()).change())
        .containsExactly(RowChange.UNCHANGED);
    assertThat(review(repeat("2027-01-09", "2027-01-10", "SECRET")).getFirst().from())
        .isEqualTo("2027-01-10T23:55:00Z");
  }

  @Test
  void copyOfACorrectedFlightIsNotTickedAndBadInputIsNamed() {
    submit(
        NORTH,
        flights.blockNotice("HAWK1", WEST_POSITION, 300, 310, 10, 70).toBuilder()
            .entity(hawk)
            .build());

    assertThat(review(repeat("today", "tomorrow", hawk)).getFirst().warnings())
        .containsExactly(Sentence.of("repeat.was-amended"));
    assertThatThrownBy(() -> repeat(DAY, "yesterday")).hasMessageContaining("another date");
    assertThatThrownBy(() -> repeat(DAY, DAY)).hasMessageContaining("another date");
    assertThatThrownBy(() -> repeat(DAY, "tomorrow", "ORLAN1")).hasMessageContaining("ORLAN1");
    assertThatThrownBy(() -> repeat("yesterday", "tomorrow")).hasMessageContaining("no flight");
    for (String day : List.of("", "2027-02-30", "05/01/2027", "+999999999-01-01")) {
      assertThatThrownBy(() -> line.north().reports().dayReport(day)).isInstanceOf(BadInput.class);
    }
  }

  @Test
  void restrictionsAreReportedOnEveryDayOfTheirEffect() {
    String lifted =
        idOf(line.south().submit(MessageRequest.Send.toAll(MessageKind.STOP, "=1", null)));
    answer(NORTH, lifted, AnswerWord.WILCO, null);
    submit(SOUTH, new MessageRequest.Lift(lifted));
    awaitRecorded(
        NORTH, idOf(line.north().submit(MessageRequest.Send.toAll(MessageKind.STOP, "On", null))));
    setClock(DAY + "T23:00:00Z");
    setStatus(PartyState.SUSPENDED);
    setClock("2027-01-06T01:00:00Z");
    setStatus(PartyState.IN_FORCE);
    setClock("2027-01-09T01:00:00Z");

    assertThat(report().restrictions())
        .extracting(ReportedRestriction::kind, ReportedRestriction::party, it -> it.end() != null)
        .containsExactly(
            tuple(RestrictionKind.STOP, SOUTH, true),
            tuple(RestrictionKind.STOP, NORTH, false),
            tuple(RestrictionKind.SUSPENSION, NORTH, true));
    assertThat(report().restrictions().getFirst().answers()).hasSize(1);
    assertThat(line.north().reports().dayReport("2027-01-06").restrictions()).hasSize(2);
    assertThat(line.north().reports().dayReport("2027-01-07").restrictions()).hasSize(1);
    assertThat(line.north().reports().dayReport("2027-01-04").restrictions()).isEmpty();
  }

  @Test
  void expiredRoutesAndAlertsAreNamedAndNotRepeated() throws IOException {
    String secret = declare("SECRET", SORTIE, "12:00", true);
    submit(NORTH, new NoticeRequest.ChangeState(secret, NoticeStatus.ENDED));
    assertThat(report().gaps()).isEmpty();

    setClock("2028-02-01T08:00:00Z");
    line.stop(NORTH);
    line.settleClock(NORTH);
    line.start(NORTH);
    line.waitUntil(() -> reported("SECRET").planned() == null, "the route expires");

    assertThat(report().gaps())
        .extracting(Sentence::key)
        .containsExactly("report.gap.routes", "report.gap.alerts");
    assertThat(review(repeat(DAY, "tomorrow")))
        .extracting(ImportItem::faults)
        .containsExactly(List.of(), List.of(Sentence.of("repeat.route-gone")));
  }

  private void setStatus(PartyState state) {
    submit(NORTH, new StatusRequest.State(state, null, null, "Words"));
  }

  private String repeat(String day, String on, String... names) {
    return line.north().reports().repeatFlights(new RepeatQuery(day, on, List.of(names))).file();
  }

  private List<ImportItem> review(String file) {
    return line.north().imports().reviewImport(new ImportQuery(file, null, null, null)).items();
  }
}
