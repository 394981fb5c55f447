package hotline.console;

import static hotline.console.EncounterFixture.text;
import static hotline.console.EncounterFixture.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.api.page.Pages;
import hotline.api.view.BroadViews;
import hotline.api.view.FlightViews;
import hotline.api.view.casefile.CaseViews;
import hotline.console.incident.IncidentPicture;
import hotline.console.incident.IncidentSummary;
import hotline.console.incident.PartyTracks;
import hotline.console.incident.SealedTrack;
import hotline.console.incident.TrackChoice;
import hotline.console.incident.TrackComparison;
import hotline.console.map.TrackMap;
import hotline.console.page.PageContext;
import hotline.console.page.ScreenState;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests the comparison of two parties' tracks, and what an incident's page says about findings. */
class IncidentPictureTest {
  private static final CaseViews.Incident INCIDENT = SampleDisputes.incident();
  private static final Instant CLOSEST = INCIDENT.from().plusSeconds(20);

  private final FakeLine line = new FakeLine();

  /** A radar on the equator, where a minute of arc is a mile in both directions. */
  private record Radar(double eastNm, double northNm, int clockSeconds, double feet) {
    static final Radar TRUE = new Radar(0, 0, 0, 0);

    /**
     * Returns the track of an aircraft that is {@code northNm} north of the origin at the closest
     * point.
     */
    SealedTrack see(String callSign, double northOfOriginNm, double degrees, double knots) {
      List<SealedTrack.Point> points = new ArrayList<>();
      for (int second = -120; second <= 120; second += 5) {
        double nm = knots * second / 3_600;
        points.add(
            new SealedTrack.Point(
                CLOSEST.plusSeconds(second + clockSeconds),
                (northOfOriginNm + northNm + nm * Math.cos(Math.toRadians(degrees))) / 60,
                (eastNm + nm * Math.sin(Math.toRadians(degrees))) / 60,
                9_000 + feet));
      }
      return new SealedTrack("E-" + degrees, callSign, "", points);
    }
  }

  private static PartyTracks tracksOf(String party, SealedTrack... tracks) {
    return new PartyTracks(party, party.equals("north"), List.of(tracks), 0, List.of());
  }

  private IncidentPicture pictureOf(PartyTracks... parties) {
    var request = new Pages.Request("GET", "/", Map.of(), Map.of(), "token", Map.of());
    return new IncidentPicture(
        PageContext.forPresent(line, request, null, new ScreenState()), INCIDENT, List.of(parties));
  }

  @GateTest
  @Test
  void clockDifferenceIsFoundDespiteABiasInAnyDirectionAndWithoutCallSigns() {
    Random random = new Random(7);
    for (int i = 0; i < 30; i++) {
      double bearing = random.nextDouble(2 * Math.PI);
      int seconds = random.nextInt(7, 40) * (random.nextBoolean() ? 1 : -1);
      double degrees = random.nextDouble(150, 330);
      var radar = new Radar(0.4 * Math.sin(bearing), 0.4 * Math.cos(bearing), seconds, 100);
      TrackComparison found =
          TrackComparison.of(
                  tracksOf(
                      "north",
                      Radar.TRUE.see("NOR1", 0, 90, 420),
                      Radar.TRUE.see("SOU2", 0.7, degrees, 380)),
                  tracksOf("south", radar.see("", 0.7, degrees, 380), radar.see("", 0, 90, 420)))
              .orElseThrow();

      assertThat(found.matches()).hasSize(2);
      assertThat(found.clockSeconds()).as("case %d", i).isEqualTo(seconds);
      assertThat(found.describeRemainder()).isEqualTo("0.4 NM");
      assertThat(found.feet()).isEqualTo(100);
      assertThat(found.metres() / 1_852).isCloseTo(Math.abs(seconds) * 420 / 3_600.0, within(0.41));
    }
  }

  @Test
  void biasAloneIsNotBlamedOnTheClocksAndOtherAircraftAreNotCompared() {
    PartyTracks north =
        tracksOf(
            "north", Radar.TRUE.see("NOR1", 0, 90, 420), Radar.TRUE.see("SOU2", 0.7, 270, 420));
    var radar = new Radar(0.4, 0, 0, 0);
    TrackComparison found =
        TrackComparison.of(
                north,
                tracksOf("south", radar.see("NOR1", 0, 90, 420), radar.see("SOU2", 0.7, 270, 420)))
            .orElseThrow();

    assertThat(found.describeDifference()).isEqualTo("0.4 NM, 0 ft");
    assertThat(found.clocksExplainPart()).isFalse();
    assertThat(TrackComparison.of(north, tracksOf("south", radar.see("", 8, 90, 420)))).isEmpty();
  }

  @Test
  void eachPartyHasItsOwnClosestPointAndAWingmanIsNoPass() {
    var radar = new Radar(0, 0, 7, 0);
    IncidentPicture picture =
        pictureOf(
            tracksOf(
                "north",
                Radar.TRUE.see("NOR1", 0, 90, 420),
                Radar.TRUE.see("NOR2", -0.1, 90, 420),
                Radar.TRUE.see("SOU2", 0.7, 270, 420)),
            tracksOf("south", radar.see("NOR1", 0, 90, 420), radar.see("SOU2", 1.1, 270, 420)));

    assertThat(picture.readings())
        .extracting(each ->
            each.pass().closest().describe()
                + " "
                + Duration.between(CLOSEST, each.pass().at()).toSeconds())
        .containsExactly("0.7 NM, 0 ft 0", "1.1 NM, 0 ft 7");
    assertThat(picture.headline().toPlainText()).startsWith("NOR1 and SOU2 passed each other");
    assertThat(picture.replayUrl()).startsWith("/?at=" + CLOSEST.minusSeconds(10));
  }

  @Test
  void tracksThatEndBeforeThePassDoNotClaimIt() {
    SealedTrack whole = Radar.TRUE.see("NOR1", 0, 90, 420);
    var early = new SealedTrack("E-1", "NOR1", "", whole.points().subList(0, 20));

    assertThat(
            pictureOf(tracksOf("north", early, Radar.TRUE.see("SOU2", 0.7, 270, 420)))
                .headline()
                .toPlainText())
        .startsWith("NOR1 and SOU2 approached each other");
  }

  @Test
  void tracksOfDifferentPartiesNeverMakeAPass() {
    assertThat(
            pictureOf(
                    tracksOf("north", Radar.TRUE.see("NOR1", 0, 90, 420)),
                    tracksOf("south", Radar.TRUE.see("SOU2", 0, 270, 420)))
                .readings())
        .isEmpty();
  }

  @Test
  void officerIsToldThatATrackRevealsTheRouteOfABroadFlight() {
    FlightViews.Notice flight = line.notices().notice("N-0412").orElseThrow();
    var request = new Pages.Request("GET", "/", Map.of(), Map.of(), "token", Map.of());
    Supplier<String> warning =
        () ->
            TrackChoice.describeDisclosure(
                    PageContext.forPresent(line, request, null, new ScreenState()),
                    flight.start(),
                    flight.end())
                .toPlainText();
    assertThat(warning.get()).contains("our sensors").doesNotContain("blocks");

    line.notices.replaceAll(each ->
        each.equals(flight)
            ? with(
                each,
                Map.of(
                    "broad",
                    new BroadViews.BroadFlight(
                        each.volumes(), List.of(), Sentence.verbatim(""), null)))
            : each);

    assertThat(warning.get()).contains("only blocks for DLH4YK", "our sensors");
  }

  @Test
  void viewIsAskedOnlyOfAFileThatHasArrived() {
    CaseViews.Exhibit file = INCIDENT.exhibits().getFirst();
    CaseViews.Incident incident = with(INCIDENT, Map.of("exhibits", List.of(file)));

    assertThat(new IncidentSummary(incident, "north", false, Set.of()).needsAssessment()).isTrue();
    assertThat(
            new IncidentSummary(incident, "north", false, Set.of(file.digest())).needsAssessment())
        .isFalse();
  }

  @Test
  void printedArrowsPointWhereTheAircraftFlies() {
    TrackMap map =
        pictureOf(
                tracksOf(
                    "north",
                    Radar.TRUE.see("NOR1", 0, 90, 420),
                    Radar.TRUE.see("SOU2", 0.7, 270, 420)))
            .map();

    for (TrackMap.Line each : Objects.requireNonNull(map).lines()) {
      String[] numbers = TrackMap.arrowsOf(map.projection(), each).split("[ML ]", -1);
      boolean pointsEast = Double.parseDouble(numbers[3]) > Double.parseDouble(numbers[1]);
      assertThat(pointsEast).as(each.name()).isEqualTo(each.name().equals("NOR1"));
    }
  }

  private String summaryWith(CaseViews.Motion finding) {
    line.incidents.set(
        0,
        with(
            INCIDENT,
            Map.of("findings", List.of(finding), "agreed", List.of(), "differing", List.of())));
    String page = new ConsoleClient(line).fetchHtml("/incidents/I-KQWM");
    return text(page.substring(page.indexOf("id=\"incident-summary\""), page.indexOf("id=\"ih\"")));
  }

  @Test
  void findingWithADissentIsNeverCalledAgreed() {
    assertThat(summaryWith(INCIDENT.findings().getFirst()))
        .containsSubsequence(
            "No fact or finding is signed by all",
            "Disputed",
            "Dissents:",
            "Signed by all, with a dissent")
        .doesNotContain("Agreed: signed by all", "Joint finding");
  }

  @Test
  void declinedFindingAsksForNoDecisionButCanBeSigned() {
    var signature = new CaseViews.Signature(SampleDisputes.attribution(215, "south"), null, null);
    CaseViews.Motion finding =
        SampleDisputes.motion(215, "FINDING", "south", "Too near.", "OPEN", List.of(signature));
    assertThat(summaryWith(finding))
        .containsSubsequence("Decide whether", "Sign this text", "Sign with a dissent", "Decline");

    var decline = new CaseViews.Decline(SampleDisputes.attribution(216, "north"), "Not so.");
    assertThat(summaryWith(with(finding, Map.of("declines", List.of(decline)))))
        .containsSubsequence(
            "Disputed", "Too near.", "Declines to sign:", "Not so.", "Sign this text")
        .doesNotContain("Decide whether", "Wait for the other side’s decision");
  }
}
