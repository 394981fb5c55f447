package hotline.demo.chapter;

import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.PredictedMiss;
import hotline.api.view.traffic.TrafficViews;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.FlightTracks;
import hotline.demo.stage.RoomElements;
import hotline.demo.stage.SwissHours;
import hotline.traffic.RecordedTrack;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The chapter in which two jets fly head-on. Both nodes see the collision course in their own
 * feeds, each advises its own aircraft, and the pilots follow the advice.
 */
public final class CollisionChapter implements Chapter {
  /** The jets are on their parties' standing lists, so they need no declared flights. */
  static final Map<String, String> CALLSIGNS_BY_PARTY =
      Map.of(DemoNames.NORTH, "NOR1", DemoNames.SOUTH, "SOU2");

  private static final Duration TIME_TO_COLLISION = Duration.ofSeconds(110);

  /** The pilots react at least this long before the collision, even if the story is paused. */
  private static final Duration REACTION_LEAD_MIN = Duration.ofSeconds(70);

  private static final Duration FLYING_TIME_AFTERWARDS = Duration.ofSeconds(60);
  private static final double MEETING_LAT = 46.55;
  private static final double MEETING_LNG = 9.3;
  private static final int LEVEL_FT = 18_000;

  /** An aircraft, with the track that it would fly without advice. */
  private record Jet(DemoParty side, int address, RecordedTrack course) {
    String trackId() {
      return Integer.toHexString(address);
    }
  }

  private final DemoSky sky;
  private final List<RecordedTrack> flownTracks = new ArrayList<>();
  private List<Jet> jets = List.of();
  private List<String> instructions = List.of();

  public CollisionChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "A collision course: both rooms see it, and avert it";
  }

  @Override
  public void perform(DemoContext demo) {
    Instant collision = Instant.now().plus(TIME_TO_COLLISION);
    jets = List.of(launch(demo.north(), collision, 90), launch(demo.south(), collision, 270));
    Instant latestReaction = collision.minus(REACTION_LEAD_MIN);
    demo.showWhile(
        Caption.of("Two jets are flying head-on.", "One is North's, and the other is South's.")
            .showing(DemoNames.NORTH, "/")
            .showing(DemoNames.SOUTH, "/")
            .pointingAt(DemoNames.NORTH, RoomElements.MAP, ""),
        () -> {
          instructions = jets.stream().map(CollisionChapter::awaitInstruction).toList();
          followAdvice(Collections.max(List.of(latestReaction, Instant.now())));
        });
    showAdvice(
        demo,
        jets.getFirst(),
        "North's room sees the collision course.",
        "Its card gives the words for the pilot of %s.");
    showAdvice(
        demo,
        jets.getLast(),
        "South's room sees it in its own feed.",
        "Its advice for %s fits North's.");
    demo.parties().forEach(Housekeeping::acknowledgeTraffic);
    if (Instant.now().isBefore(latestReaction)) {
      followAdvice(Instant.now());
    }
    demo.announce(
        Caption.of("Both pilots follow the advice.", "")
            .pointingAt(DemoNames.NORTH, RoomElements.MAP, ""));
    jets.forEach(jet -> jet.side().await("the alert has ended", () -> findAlert(jet).isEmpty()));
    demo.show(
        Caption.of("The collision is averted.", "The alert ends in both rooms.")
            .showing(DemoNames.NORTH, "/")
            .showing(DemoNames.SOUTH, "/")
            .pointingAt(DemoNames.NORTH, RoomElements.MAP, ""));
  }

  private Jet launch(DemoParty side, Instant collision, int course) {
    RecordedTrack track =
        FlightTracks.straight(
            String.valueOf(CALLSIGNS_BY_PARTY.get(side.party())),
            FlightTracks.point(collision, MEETING_LAT, MEETING_LNG, LEVEL_FT),
            course,
            TIME_TO_COLLISION.plusSeconds(10),
            FLYING_TIME_AFTERWARDS);
    return new Jet(side, sky.add(track), track);
  }

  /** Returns the open alert of a jet at its own node. */
  private static Optional<TrafficViews.Alert> findAlert(Jet jet) {
    return jet.side().client().alerts().alerts(false).stream()
        .filter(alert -> alert.state() != AlertState.PAST)
        .filter(alert -> List.of(alert.first().id(), alert.second().id()).contains(jet.trackId()))
        .findFirst();
  }

  private static boolean isCollisionCourse(TrafficViews.Alert alert) {
    PredictedMiss miss = alert.occurrence() == null ? null : alert.occurrence().miss();
    return miss != null && miss.threat() != PredictedMiss.MissThreat.CLOSE_PASS;
  }

  private static String awaitInstruction(Jet jet) {
    return jet.side()
        .await(
            jet.side().displayName() + " has advice against the collision course",
            () ->
                findAlert(jet)
                    .filter(CollisionChapter::isCollisionCourse)
                    .flatMap(alert -> jet.side().client().alerts().alert(alert.number()))
                    .flatMap(detail -> instructionFor(jet, detail)));
  }

  private static Optional<String> instructionFor(Jet jet, AlertViews.Detail detail) {
    return detail.coordinated().stream()
        .filter(each -> each.aircraft().equals(jet.trackId()))
        .flatMap(each -> Stream.ofNullable(each.advice()))
        .flatMap(advice -> FlightTracks.findInstruction(advice.words().toString()).stream())
        .findFirst();
  }

  private void followAdvice(Instant from) {
    flownTracks.clear();
    for (int i = 0; i < jets.size(); i++) {
      RecordedTrack flown =
          FlightTracks.following(
              jets.get(i).course(), instructions.get(i), SwissHours.toEpochMicros(from));
      flownTracks.add(flown);
      sky.changeTrack(jets.get(i).address(), _ -> flown);
    }
  }

  private static void showAdvice(DemoContext demo, Jet jet, String title, String textFormat) {
    String callsign = jet.course().callsign();
    demo.showPassing(
        Caption.of(title, textFormat.formatted(callsign))
            .selecting(
                jet.side().party(),
                findAlert(jet).map(alert -> "alert:" + alert.number()).orElse(""))
            .pointingAt(jet.side().party(), RoomElements.CARD + ":has(.phrase)", callsign),
        () -> findAlert(jet).isPresent());
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        PositionsChapter.loseSeparation(jets.stream().map(Jet::course).toList())
            && !PositionsChapter.loseSeparation(flownTracks),
        "the jets would have collided, and keep their separation by following both nodes' advice");
  }
}
