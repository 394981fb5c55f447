package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.api.query.CaseworkApi.FlightEvent;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.MotionSort;
import hotline.api.view.casefile.MotionState;
import hotline.console.incident.IncidentPicture;
import hotline.console.incident.IncidentTimeline;
import hotline.console.incident.PartyTracks;
import hotline.console.incident.SealedTrack;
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

    assertThat(IncidentTimeline.of(page, incident, List.of(), List.of()).rows())
        .filteredOn(row -> row.url().equals(page.messageUrl(message.id())))
        .anySatisfy(row -> {
          assertThat(row.name().toPlainText()).startsWith("Acknowledged: Lifting of");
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

    assertThat(IncidentTimeline.of(page, incident, List.of(), List.of()).rows())
        .filteredOn(row -> row.url().equals(page.messageUrl(Samples.statementId(97))))
        .extracting(row -> row.name().toPlainText())
        .anyMatch(name -> name.startsWith("Picked up the call"))
        .noneMatch(name -> name.contains("WILCO"));
  }

  @Test
  void flightsThatTheIncidentDoesNotNameAreListedApart() {
    IncidentTimeline timeline = timelineOfIncidentAbout(List.of("N-0412"));

    assertThat(flightNames(timeline.rows())).singleElement().asString().contains("DLH4YK");
    assertThat(flightNames(timeline.otherRows()))
        .anyMatch(name -> name.contains("REGA 7"))
        .noneMatch(name -> name.contains("DLH4YK"));
  }

  @Test
  void incidentThatNamesNoFlightHasAllFlightsOfItsPeriodOnTheTimeline() {
    IncidentTimeline timeline = timelineOfIncidentAbout(List.of());

    assertThat(String.join("; ", flightNames(timeline.rows()))).contains("DLH4YK", "REGA 7");
    assertThat(timeline.otherRows()).isEmpty();
  }

  @Test
  void flightThatWasEndedBeforeItsPlannedStartIsNotSaidToStart() {
    FakeLine line = new FakeLine();
    var flight = line.notices().notice("N-0412").orElseThrow();
    Instant at = flight.start().minusSeconds(180);
    ((FakeCasework) line.casework())
        .flightEvents.addAll(
            List.of(
                new FlightEvent(1, flight.entity(), 1, NoticeStatus.ACCEPTED, at),
                new FlightEvent(2, flight.entity(), 1, NoticeStatus.ACTIVATED, at.plusSeconds(5)),
                new FlightEvent(3, flight.entity(), 1, NoticeStatus.ENDED, at.plusSeconds(9))));

    assertThat(timelineOfIncidentAbout(line, List.of("N-0412")).rows())
        .filteredOn(row -> row.url().startsWith("/notices/"))
        .extracting(row ->
            row.basis()
                + " "
                + row.name().toPlainText().replaceAll(",.*", "")
                + " "
                + row.description())
        .containsExactly(
            "DECLARED Flight DLH4YK declared ",
            "DECLARED Flight DLH4YK activated ",
            "DECLARED Flight DLH4YK ended ",
            "PLANNED Planned start of DLH4YK The flight had been ended by then.");
  }

  @Test
  void closestApproachLiesBetweenTheReports() {
    // Head-on across the antimeridian, one minute of latitude apart, with reports 20 s apart.
    SealedTrack east = track(point(0, 0, 179.98, 18000), point(20, 0, -179.98, 18000));
    SealedTrack west =
        track(point(0, 0.016667, -179.98, 18000), point(20, 0.016667, 179.98, 19000));

    SealedTrack.Approach closest = east.closestApproachTo(west).orElseThrow();

    assertThat(closest.first().at()).isEqualTo("2026-01-01T12:00:10Z");
    assertThat(closest.metres()).isBetween(1_840.0, 1_860.0);
    assertThat(closest.second().feet()).isEqualTo(18_500);
    assertThat(east.closestApproachTo(track(point(30, 0, 0, 0), point(40, 0, 1, 0)))).isEmpty();
  }

  @Test
  void twoTracksOfOneAircraftHaveNoClosestApproach() {
    SealedTrack track = track(point(0, 0, 0, 100), point(10, 0, 0.01, 100));
    List<SealedTrack> tracks =
        List.of(
            new SealedTrack("E-1", "NOR1", "", track.points()),
            new SealedTrack("E-2", "NOR1", "", track.points()),
            new SealedTrack("E-3", "SOU2", "", track.points()));

    assertThat(namesOnSampleTimeline(tracks))
        .filteredOn(name -> name.startsWith("Closest point"))
        .singleElement()
        .asString()
        .contains("NOR1 and SOU2");
  }

  @Test
  void exhibitThatIsFalseOrWasChangedSaysSo() {
    List<String> names = namesOnSampleTimeline(List.of());

    assertThat(names).filteredOn(name -> name.contains("Disclosure · FALSE")).hasSize(1);
    assertThat(names).filteredOn(name -> name.contains("Claim · narrowed")).hasSize(1);
  }

  @Test
  void otherPartysFlightAtTheClosestPointIsOnTheTimeline() {
    assertThat(flightNames(timelineWithPassAt(47.1).rows()))
        .anyMatch(name -> name.contains("0287"));
    assertThat(flightNames(timelineWithPassAt(47.1).otherRows()))
        .noneMatch(name -> name.contains("0287"));
    assertThat(flightNames(timelineWithPassAt(45).otherRows()))
        .anyMatch(name -> name.contains("0287"));
  }

  private static IncidentTimeline timelineWithPassAt(double lat) {
    Instant at = Samples.todayAt("14:16:00");
    Instant later = at.plusSeconds(20);
    var east =
        List.of(
            new SealedTrack.Point(at, lat, 8.58, 20_000.0),
            new SealedTrack.Point(later, lat, 8.62, 20_000.0));
    var west =
        List.of(
            new SealedTrack.Point(at, lat, 8.62, 20_000.0),
            new SealedTrack.Point(later, lat, 8.58, 20_000.0));
    var tracks =
        List.of(
            new SealedTrack("E-1", "DLH4YK", "", east), new SealedTrack("E-2", "SOU7", "", west));
    return new IncidentPicture(
            pageOf(new FakeLine()),
            incidentAbout(List.of("N-0412"), List.of(), List.of()),
            List.of(new PartyTracks("north", true, tracks, 0, List.of())))
        .timeline();
  }

  @Test
  void declineIsShownWithItsReasonAndLeadsToItsFinding() {
    CaseViews.Incident sample = SampleDisputes.incident();
    CaseViews.Exhibit claim = sample.exhibits().getLast();
    var finding =
        new CaseViews.Motion(
            sample.by(),
            MotionSort.FINDING,
            "North turned.",
            MotionState.OPEN,
            List.of(),
            List.of(),
            List.of(),
            null,
            null,
            false,
            List.of(new CaseViews.Decline(claim.by(), "We did not.")));
    var incident = incidentAbout(List.of("N-0412"), List.of(claim), List.of(finding));
    assertThat(IncidentTimeline.of(pageOf(new FakeLine()), incident, List.of(), List.of()).rows())
        .filteredOn(row -> row.name().toPlainText().startsWith("E-1 Declined to sign the finding"))
        .singleElement()
        .returns("We did not.", IncidentTimeline.Row::description)
        .returns("#m-" + sample.by().id(), IncidentTimeline.Row::url);
  }

  private static List<String> namesOnSampleTimeline(List<SealedTrack> tracks) {
    var request = new Pages.Request("GET", "/", Map.of(), Map.of(), "token", Map.of());
    PageContext page = PageContext.forPresent(new FakeLine(), request, null, new ScreenState());
    return new IncidentPicture(
            page,
            SampleDisputes.incident(),
            List.of(new PartyTracks("north", true, tracks, 0, List.of())))
        .timeline().rows().stream().map(row -> row.name().toPlainText()).toList();
  }

  private static SealedTrack track(SealedTrack.Point... points) {
    return new SealedTrack("E-1", "", "", List.of(points));
  }

  private static SealedTrack.Point point(int second, double lat, double lng, double feet) {
    return new SealedTrack.Point(
        Instant.parse("2026-01-01T12:00:00Z").plusSeconds(second), lat, lng, feet);
  }

  private static IncidentTimeline timelineOfIncidentAbout(List<String> references) {
    return timelineOfIncidentAbout(new FakeLine(), references);
  }

  private static IncidentTimeline timelineOfIncidentAbout(FakeLine line, List<String> references) {
    return IncidentTimeline.of(
        pageOf(line), incidentAbout(references, List.of(), List.of()), List.of(), List.of());
  }

  private static PageContext pageOf(FakeLine line) {
    var request = new Pages.Request("GET", "/", Map.of(), Map.of(), "token", Map.of());
    return PageContext.forPresent(line, request, null, new ScreenState());
  }

  private static CaseViews.Incident incidentAbout(
      List<String> references, List<CaseViews.Exhibit> exhibits, List<CaseViews.Motion> findings) {
    CaseViews.Incident sample = SampleDisputes.incident();
    return new CaseViews.Incident(
        sample.reference(),
        sample.by(),
        sample.title(),
        Samples.todayAt("14:15:00"),
        Samples.todayAt("14:20:00"),
        null,
        null,
        List.of(),
        exhibits,
        List.of(),
        List.of(),
        findings,
        List.of(),
        references,
        sample.closings());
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

    assertThat(IncidentTimeline.of(page, incident, List.of(), List.of()).rows())
        .filteredOn(row -> row.url().equals(page.messageUrl(lifting.id())))
        .singleElement()
        .satisfies(row -> {
          assertThat(row.name().toPlainText()).isEqualTo("Lifting");
          assertThat(row.description()).startsWith("The STOP of").endsWith("no longer in effect.");
        });
  }
}
