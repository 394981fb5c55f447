package hotline.demo.chapter;

import hotline.api.view.AnswerWord;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoFlight;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.FlightTracks;
import hotline.demo.stage.RoomElements;
import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.function.Predicate;

/** Stages the event of the incident: two flights conflict, neither side moves, and they fly. */
final class NearPassScene {
  private static final String NORTH_CALLSIGN = "NOR88";
  private static final String SOUTH_CALLSIGN = "SOU19";

  /** The time until the pass, in which the visitor reads the caption. */
  private static final Duration TIME_TO_PASS = Duration.ofSeconds(18);

  private static final Duration FLYING_TIME_BEFORE = Duration.ofSeconds(60);

  private static final Duration FLYING_TIME_AFTER = Duration.ofMinutes(4);

  private NearPassScene() {}

  /** Returns once the aircraft have passed, and both nodes have shown the conflict as UNABLE. */
  static NearPass play(DemoContext demo, DemoSky sky) {
    Instant passing =
        Instant.now()
            .truncatedTo(ChronoUnit.SECONDS)
            .plus(demo.commentary().skipsPauses() ? Duration.ZERO : TIME_TO_PASS);
    DemoFlight south =
        fly(
            demo,
            sky,
            demo.south(),
            SOUTH_CALLSIGN,
            FlightTracks.point(passing, 46.85, 6.9, 9_000),
            50);
    DemoFlight north =
        fly(
            demo,
            sky,
            demo.north(),
            NORTH_CALLSIGN,
            FlightTracks.point(passing, 46.86, 6.888, 9_300),
            230);
    FlightViews.Conflict conflict =
        answerUnable(demo, new DemoContext.NoticePair(north.entity(), south.entity()));
    NearPass pass = NearPass.of(north, south, conflict, ConflictsChapter.currentMinima(demo));
    Caption caption =
        Caption.of(
            "%s and %s conflict. Both sides answer UNABLE, and both aircraft fly on."
                .formatted(NORTH_CALLSIGN, SOUTH_CALLSIGN),
            "Hotline can warn, but it cannot make anybody move.");
    demo.show(
        ConflictsChapter.selectingInBothRooms(caption, conflict)
            .pointingAt(DemoNames.NORTH, RoomElements.SIDE_VIEW, NORTH_CALLSIGN));
    demo.reportActivity("The aircraft are about to pass…");
    demo.north()
        .await("the aircraft have passed", () -> Instant.now().isAfter(pass.eventEndTime()));
    demo.parties().forEach(Housekeeping::acknowledgeTraffic);
    return pass;
  }

  private static DemoFlight fly(
      DemoContext demo,
      DemoSky sky,
      DemoParty side,
      String callsign,
      TrackPoint through,
      int course) {
    RecordedTrack track =
        FlightTracks.straight(callsign, through, course, FLYING_TIME_BEFORE, FLYING_TIME_AFTER);
    String entity = NoticesChapter.declareOne(demo, side, track);
    Housekeeping.switchOffProximityWarning(side, entity);
    sky.add(track);
    return new DemoFlight(track, entity, DemoNames.TRANSIT_CATEGORY, null);
  }

  /** Answers UNABLE on both sides, and returns the conflict as North's node shows it. */
  private static FlightViews.Conflict answerUnable(DemoContext demo, DemoContext.NoticePair pair) {
    for (DemoParty side : demo.parties()) {
      FlightViews.Conflict asked = awaitConflict(demo, side, pair, each -> isAsked(side, each));
      side.answer(
          Objects.requireNonNull(asked.conflictMessageIdForThisParty()),
          AnswerWord.UNABLE,
          "This flight cannot be moved.");
    }
    Predicate<FlightViews.Conflict> isUnable =
        each -> each.state() == ConflictState.UNABLE && each.unresolvable();
    awaitConflict(demo, demo.south(), pair, isUnable);
    return awaitConflict(demo, demo.north(), pair, isUnable);
  }

  /** The party that declared first is asked to move only after the other has answered UNABLE. */
  private static boolean isAsked(DemoParty side, FlightViews.Conflict conflict) {
    return conflict.toMove().equals(side.party())
        ? conflict.messageId() != null
        : conflict.counterMessageId() != null;
  }

  private static FlightViews.Conflict awaitConflict(
      DemoContext demo,
      DemoParty side,
      DemoContext.NoticePair pair,
      Predicate<FlightViews.Conflict> condition) {
    return side.await(
        side.displayName() + " shows the conflict and its answers",
        () ->
            side.client().conflicts().conflicts(false).stream()
                .filter(each -> demo.noticePairOf(side, each).equals(pair))
                .filter(condition)
                .findFirst());
  }
}
