package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessagingViews;
import hotline.api.view.casefile.CaseViews;
import hotline.console.incident.IncidentTimeline;
import hotline.console.page.PageContext;
import hotline.console.page.ScreenState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IncidentTimelineTest {
  @Test
  void timelineShowsWhoAcknowledgedAndAnsweredAndWhen() {
    FakeLine line = new FakeLine();
    CaseViews.Incident incident = SampleDisputes.incident();
    Instant acknowledged = incident.from().plusSeconds(5);
    Instant answered = incident.from().plusSeconds(9);
    MessagingViews.Message message =
        SampleMessages.withAnswer(
            SampleMessages.withDisplayAndAcknowledgement(
                SampleMessages.liftingMessage(Samples.statementId(1), incident.from()),
                acknowledged,
                "Jo"),
            new MessagingViews.PartyAnswer("north", AnswerWord.UNABLE, "No fuel.", answered));
    line.addMessage(message);
    var request = new Pages.Request("GET", "/", Map.of(), Map.of(), "token", Map.of());
    PageContext page = PageContext.forPresent(line, request, null, new ScreenState());

    assertThat(IncidentTimeline.of(page, incident).rows())
        .filteredOn(row -> row.url().equals(page.messageUrl(message.id())))
        .anySatisfy(row -> {
          assertThat(row.name().toPlainText()).startsWith("Acknowledged: WARNING of");
          assertThat(row.description()).contains("Jo");
          assertThat(row.occurredAt()).isEqualTo(message.delivery().accepted());
        })
        .anySatisfy(row -> {
          assertThat(row.name().toPlainText()).startsWith("Answered UNABLE");
          assertThat(row.party()).isEqualTo("north");
          assertThat(row.occurredAt()).isEqualTo(answered);
        });
  }

  @Test
  void pickingUpACallIsNotShownAsAPromiseToComply() {
    FakeLine line = new FakeLine();
    CaseViews.Incident incident = SampleDisputes.incident();
    var wilco = new MessagingViews.PartyAnswer("north", AnswerWord.WILCO, null, incident.from());
    line.addMessage(SampleMessages.withAnswer(SampleMessages.ring(incident.from()), wilco));
    var request = new Pages.Request("GET", "/", Map.of(), Map.of(), "token", Map.of());
    PageContext page = PageContext.forPresent(line, request, null, new ScreenState());

    assertThat(IncidentTimeline.of(page, incident).rows())
        .filteredOn(row -> row.url().equals(page.messageUrl(Samples.statementId(97))))
        .extracting(row -> row.name().toPlainText())
        .anyMatch(name -> name.startsWith("Picked up the call"))
        .noneMatch(name -> name.contains("WILCO"));
  }

  @Test
  void flightsThatTheIncidentDoesNotNameAreListedApart() {
    IncidentTimeline timeline = timelineOfIncidentAbout(List.of("N-0412"));

    assertThat(flightNames(timeline.rows())).singleElement().asString().contains("DLH4YK");
    assertThat(flightNames(timeline.otherFlights()))
        .anyMatch(name -> name.contains("REGA 7"))
        .noneMatch(name -> name.contains("DLH4YK"));
  }

  @Test
  void incidentThatNamesNoFlightHasAllFlightsOfItsPeriodOnTheTimeline() {
    IncidentTimeline timeline = timelineOfIncidentAbout(List.of());

    assertThat(String.join("; ", flightNames(timeline.rows()))).contains("DLH4YK", "REGA 7");
    assertThat(timeline.otherFlights()).isEmpty();
  }

  private static IncidentTimeline timelineOfIncidentAbout(List<String> references) {
    CaseViews.Incident sample = SampleDisputes.incident();
    var incident =
        new CaseViews.Incident(
            sample.reference(),
            sample.by(),
            sample.title(),
            Samples.todayAt("14:15:00"),
            Samples.todayAt("14:20:00"),
            null,
            null,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            references,
            sample.closings());
    var request = new Pages.Request("GET", "/", Map.of(), Map.of(), "token", Map.of());
    return IncidentTimeline.of(
        PageContext.forPresent(new FakeLine(), request, null, new ScreenState()), incident);
  }

  private static List<String> flightNames(List<IncidentTimeline.Row> rows) {
    return rows.stream()
        .filter(row -> row.url().startsWith("/notices/"))
        .map(row -> row.name().toPlainText())
        .toList();
  }

  @Test
  void timelineShowsWhichStopAMessageLifts() {
    FakeLine line = new FakeLine();
    CaseViews.Incident incident = SampleDisputes.incident();
    MessagingViews.Message stop = SampleMessages.incomingStop();
    MessagingViews.Message lifting = SampleMessages.liftingMessage(stop.id(), incident.from());
    line.addMessage(stop);
    line.addMessage(lifting);
    var request = new Pages.Request("GET", "/", Map.of(), Map.of(), "token", Map.of());
    PageContext page = PageContext.forPresent(line, request, null, new ScreenState());

    assertThat(IncidentTimeline.of(page, incident).rows())
        .filteredOn(row -> row.url().equals(page.messageUrl(lifting.id())))
        .singleElement()
        .satisfies(row -> {
          assertThat(row.name().toPlainText()).isEqualTo("Lifting");
          assertThat(row.description()).startsWith("The STOP of").endsWith("no longer in effect.");
        });
  }
}
