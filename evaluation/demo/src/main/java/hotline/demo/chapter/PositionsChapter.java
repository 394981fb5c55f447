package hotline.demo.chapter;

import hotline.api.request.NoticeRequest;
import hotline.api.view.NoticeStatus;
import hotline.casebook.guide.Caption;
import hotline.cli.print.Output.Tone;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.FlightTracks;
import hotline.demo.stage.RoomElements;
import hotline.demo.stage.SwissHours;
import hotline.traffic.LossSearch;
import hotline.traffic.RecordedTrack;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The chapter in which two patrols without transponders fly towards each other. Each side tracks
 * only its own aircraft, and learns of the other through shared positions. Each node advises its
 * own aircraft, and the pilots follow the advice.
 */
public final class PositionsChapter implements Chapter {
  /**
   * A node raises an alert up to 75 s before a loss of separation, which begins 36 s before this.
   */
  private static final Duration TIME_TO_MEETING = Duration.ofSeconds(110);

  /** The advice allows for pilots who begin to follow it after 5 to 40 s. */
  private static final Duration PILOT_DELAY = Duration.ofSeconds(15);

  private static final Duration FLYING_TIME_AFTER_MEETING = Duration.ofMinutes(2);
  private static final double MEETING_LAT = 47.15;
  private static final double MEETING_LNG = 7.9;

  /** A patrol, which flies out of its declared area. The two areas do not conflict. */
  private record Patrol(
      String party, String callsign, String areaCentre, int course, int heightFt) {}

  private static final List<Patrol> PATROLS =
      List.of(
          new Patrol(DemoNames.NORTH, "NOR21", "47.15 N 8.2 E", 270, 12_200),
          new Patrol(DemoNames.SOUTH, "SOU34", "47.15 N 7.6 E", 90, 12_000));

  private final DemoSky sky;
  private final List<RecordedTrack> plannedTracks = new ArrayList<>();
  private final List<RecordedTrack> flownTracks = new ArrayList<>();
  private boolean seenOnlyThroughReports = true;

  public PositionsChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "Shared positions: aircraft without transponders";
  }

  @Override
  public void perform(DemoContext demo) {
    demo.reportActivity("Two patrols take off…");
    List<String> flights = PATROLS.stream().map(each -> declareAndActivate(demo, each)).toList();
    try {
      List<String> instructions = flyUntilAdvised(demo);
      Patrol north = PATROLS.getFirst();
      Patrol south = PATROLS.getLast();
      demo.showPassing(
          Caption.of(
                  "An aircraft without a transponder approaches %s. South shares its position."
                      .formatted(north.callsign()),
                  "North's node raises an alert, and words the call that tells the pilot to %s."
                      .formatted(manoeuvreOf(instructions.getFirst())))
              .selecting(DemoNames.NORTH, "flight:" + flights.getLast())
              .selecting(DemoNames.SOUTH, "flight:" + flights.getFirst())
              .pointingAt(
                  DemoNames.NORTH,
                  RoomElements.REPORTED_ALERT_CARD,
                  manoeuvreOf(instructions.getFirst())),
          () -> currentInstructions(demo.north()).contains(instructions.getFirst()));
      demo.showPassing(
          Caption.of(
                  "South's node advises its own aircraft, %s, to %s."
                      .formatted(south.callsign(), manoeuvreOf(instructions.getLast())),
                  "The two manoeuvres fit together, although the nodes exchange only positions.")
              .pointingAt(
                  DemoNames.SOUTH,
                  RoomElements.REPORTED_ALERT_CARD,
                  manoeuvreOf(instructions.getLast())),
          () -> currentInstructions(demo.south()).contains(instructions.getLast()));
    } finally {
      for (int i = 0; i < PATROLS.size(); i++) {
        Housekeeping.endFlight(demo.partyNamed(PATROLS.get(i).party()), flights.get(i));
      }
    }
  }

  private static String declareAndActivate(DemoContext demo, Patrol patrol) {
    DemoParty side = demo.partyNamed(patrol.party());
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    NoticeRequest.Volume area =
        new NoticeRequest.Volume(
            List.of(patrol.areaCentre()),
            "9 NM",
            "FL100",
            "FL145",
            start.toString(),
            start.plus(Duration.ofMinutes(20)).toString(),
            null);
    NoticesChapter.declareRequests(
        demo,
        Map.of(
            side,
            List.of(
                NoticeRequest.Declare.builder(DemoNames.PATROL_CATEGORY)
                    .label(patrol.callsign())
                    .volumes(List.of(area))
                    .build())));
    String flight = side.awaitNoticeId(patrol.callsign());
    side.submitOrFail(
        "activate its patrol", new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));
    return flight;
  }

  /** Lets the patrols fly, and returns the instruction that each side's node advises. */
  private List<String> flyUntilAdvised(DemoContext demo) {
    Instant meeting = Instant.now().plus(TIME_TO_MEETING);
    List<Integer> addresses = new ArrayList<>();
    for (Patrol patrol : PATROLS) {
      RecordedTrack track =
          FlightTracks.straight(
              patrol.callsign(),
              FlightTracks.point(meeting, MEETING_LAT, MEETING_LNG, patrol.heightFt()),
              patrol.course(),
              TIME_TO_MEETING.plusSeconds(10),
              FLYING_TIME_AFTER_MEETING);
      plannedTracks.add(track);
      addresses.add(sky.addSeenOnlyBy(patrol.party(), track));
    }
    List<String> instructions = PATROLS.stream().map(each -> awaitInstruction(demo, each)).toList();
    long reactionUs = SwissHours.toEpochMicros(Instant.now().plus(PILOT_DELAY));
    for (int i = 0; i < PATROLS.size(); i++) {
      RecordedTrack flown =
          FlightTracks.following(plannedTracks.get(i), instructions.get(i), reactionUs);
      flownTracks.add(flown);
      sky.changeTrack(addresses.get(i), _ -> flown);
    }
    return instructions;
  }

  private String awaitInstruction(DemoContext demo, Patrol patrol) {
    DemoParty side = demo.partyNamed(patrol.party());
    String instruction =
        side.await(
            side.displayName() + " has advice that rests on a shared position",
            () -> currentInstructions(side).stream().findFirst());
    Set<String> others =
        PATROLS.stream()
            .filter(each -> !each.equals(patrol))
            .map(Patrol::callsign)
            .collect(Collectors.toSet());
    seenOnlyThroughReports &=
        side.client().traffic().tracks(1_000).stream()
            .noneMatch(track -> others.contains(String.valueOf(track.callsign())));
    demo.narrate(
        "%s receives the other patrol's position, and advises %s: %s."
            .formatted(side.displayName(), patrol.callsign(), instruction),
        Tone.CARE);
    return instruction;
  }

  /** Omits the angle of a turn, because the card counts it down while the aircraft turns. */
  private static List<String> currentInstructions(DemoParty side) {
    return side.client().positions().sharedTraffic().alerts().stream()
        .flatMap(alert -> FlightTracks.findInstruction(String.valueOf(alert.advice())).stream())
        .map(instruction -> instruction.replaceFirst(" \\d+°", ""))
        .toList();
  }

  /** Returns the manoeuvre as the card words it, without the amount, which the card counts down. */
  private static String manoeuvreOf(String instruction) {
    return instruction.replaceFirst("(,| TO| BY| AT) .*", "").toLowerCase(Locale.ROOT);
  }

  static boolean loseSeparation(List<RecordedTrack> pair) {
    return !LossSearch.continuous(
            List.of(pair.getFirst()), List.of(pair.getLast()), DemoEncounter.MONITORED_MINIMA)
        .isEmpty();
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        seenOnlyThroughReports,
        "each node raised an alert about an aircraft that its own feed does not show");
    checks.recordCheck(
        loseSeparation(plannedTracks) && !loseSeparation(flownTracks),
        "the patrols would have lost separation, and keep it by following both nodes' advice");
  }
}
