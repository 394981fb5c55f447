package hotline.demo.chapter;

import hotline.airspace.Minima;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.PredictedMiss;
import hotline.api.view.traffic.TrafficViews;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.FlightTracks;
import hotline.demo.stage.RoomElements;
import hotline.demo.stage.SwissHours;
import hotline.traffic.Loss;
import hotline.traffic.LossSearch;
import hotline.traffic.RecordedTrack;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The chapter in which two jets fly head-on. Both nodes see the collision course in their own
 * feeds, each advises its own aircraft, and the pilots follow the advice. The jets need more than a
 * minute to pass each other, so other chapters can run before {@link PassingChapter} shows the
 * outcome.
 */
public final class CollisionChapter implements Chapter {
  /** The jets are on their parties' standing lists, so they need no declared flights. */
  static final Map<String, String> CALLSIGNS_BY_PARTY =
      Map.of(DemoNames.NORTH, "NOR1", DemoNames.SOUTH, "SOU2");

  private static final Duration TIME_TO_COLLISION = Duration.ofSeconds(105);

  /** The pilots react at least this long before the collision, even if the story is paused. */
  private static final Duration REACTION_LEAD_MIN = Duration.ofSeconds(70);

  private static final Duration FLYING_TIME_AFTERWARDS = Duration.ofSeconds(90);
  private static final double MEETING_LAT = 46.55;
  private static final double MEETING_LNG = 9.3;
  private static final int LEVEL_FT = 18_000;

  /**
   * Fast jets are still far apart when they are warned. They are therefore advised a smaller turn,
   * and go on closing for about a minute.
   */
  private static final int SPEED_KT = 450;

  /** How long the visitor watches the jets begin their manoeuvre. */
  private static final Duration MANOEUVRE_TIME = Duration.ofSeconds(10);

  /**
   * The jets are always within these distances, so a search for a loss finds their closest point.
   */
  private static final Minima ANY_DISTANCE = new Minima(100_000_000, 10_000);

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
  private final Map<String, String> alertKeysByParty = new HashMap<>();

  public CollisionChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "A collision course: both rooms see it, and advise their pilots";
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
          jets.forEach(jet ->
              findAlert(jet)
                  .ifPresent(alert ->
                      alertKeysByParty.put(jet.side().party(), "alert:" + alert.number())));
          followAdvice(Collections.max(List.of(latestReaction, Instant.now())));
        });
    demo.narrate("The advice is: " + String.join("; ", instructions));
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
    Instant shownUntil = Instant.now().plus(MANOEUVRE_TIME);
    demo.show(
        onBothMaps(
            Caption.of("Both pilots follow the advice.", "The jets begin to avoid each other.")));
    demo.awaitTime(Collections.min(List.of(shownUntil, latestReaction)), "");
  }

  /**
   * Returns a copy of a caption that selects the alert in both rooms, which shows the jets' trails.
   */
  Caption onBothMaps(Caption caption) {
    Caption selecting = caption;
    for (var alert : alertKeysByParty.entrySet()) {
      selecting = selecting.selecting(alert.getKey(), alert.getValue());
    }
    return selecting.pointingAt(DemoNames.NORTH, RoomElements.MAP, "");
  }

  /** Returns where the jets are closest, as their pilots fly them. */
  Loss closestPoint() {
    if (flownTracks.isEmpty()) {
      throw new DemoException("The pilots were given no advice.");
    }
    return LossSearch.continuous(flownTracks.subList(0, 1), flownTracks.subList(1, 2), ANY_DISTANCE)
        .getFirst();
  }

  /** Returns what the jets have done, as in "NOR1 has turned, and SOU2 has climbed". */
  String describeManoeuvres() {
    if (instructions.stream().map(CollisionChapter::participleOf).distinct().count() == 1) {
      return "Both have " + participleOf(instructions.getFirst());
    }
    return IntStream.range(0, jets.size())
        .mapToObj(
            i -> jets.get(i).course().callsign() + " has " + participleOf(instructions.get(i)))
        .collect(Collectors.joining(", and "));
  }

  private static String participleOf(String instruction) {
    return switch (instruction.split(" ", -1)[0]) {
      case "TURN" -> "turned";
      case "CLIMB" -> "climbed";
      case "DESCEND" -> "descended";
      default -> "levelled off";
    };
  }

  /** Waits until the alert has ended in both rooms. */
  void awaitEndOfAlerts() {
    jets.forEach(jet -> jet.side().await("the alert has ended", () -> findAlert(jet).isEmpty()));
  }

  /** Returns when the alert last applied at North. */
  Instant lastAlerted() {
    return alertsOf(jets.getFirst(), true)
        .map(TrafficViews.Alert::last)
        .findFirst()
        .orElse(Instant.EPOCH);
  }

  boolean isAverted() {
    return PositionsChapter.loseSeparation(jets.stream().map(Jet::course).toList())
        && !PositionsChapter.loseSeparation(flownTracks);
  }

  private Jet launch(DemoParty side, Instant collision, int course) {
    RecordedTrack track =
        FlightTracks.straight(
            String.valueOf(CALLSIGNS_BY_PARTY.get(side.party())),
            FlightTracks.point(collision, MEETING_LAT, MEETING_LNG, LEVEL_FT),
            course,
            SPEED_KT,
            TIME_TO_COLLISION.plusSeconds(10),
            FLYING_TIME_AFTERWARDS);
    return new Jet(side, sky.add(track), track);
  }

  /** Returns the open alert of a jet at its own node. */
  private static Optional<TrafficViews.Alert> findAlert(Jet jet) {
    return alertsOf(jet, false).filter(alert -> alert.state() != AlertState.PAST).findFirst();
  }

  private static Stream<TrafficViews.Alert> alertsOf(Jet jet, boolean withEnded) {
    return jet.side().client().alerts().alerts(withEnded).stream()
        .filter(alert -> List.of(alert.first().id(), alert.second().id()).contains(jet.trackId()));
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

  private void showAdvice(DemoContext demo, Jet jet, String title, String textFormat) {
    String callsign = jet.course().callsign();
    demo.showPassing(
        Caption.of(title, textFormat.formatted(callsign))
            .selecting(jet.side().party(), alertKeysByParty.getOrDefault(jet.side().party(), ""))
            .pointingAt(jet.side().party(), RoomElements.CARD + ":has(.phrase)", callsign),
        () -> findAlert(jet).isPresent());
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        alertKeysByParty.size() == jets.size(),
        "each node raised an alert about the collision course, with advice for its own jet");
  }
}
