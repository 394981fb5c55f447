package hotline.demo.chapter;

import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.casebook.guide.Caption;
import hotline.cli.print.QuantityText;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoContext.NoticePair;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoFlight;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.FlightTracks;
import hotline.demo.stage.RoomElements;
import hotline.traffic.RecordedTrack;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The chapter in which two aircraft enter the area on flights that conflict. North's node finds
 * another level, and its aircraft moves there.
 */
public final class FirstConflictChapter implements Chapter {
  private static final String NORTH_CALLSIGN = "NOR18";
  private static final String SOUTH_CALLSIGN = "SOU48";

  /** This leaves time for a change of level, for which the node allows up to five minutes. */
  private static final Duration TIME_TO_MEETING = Duration.ofMinutes(11);

  private static final Duration FLYING_TIME_AFTERWARDS = Duration.ofMinutes(4);
  private static final double MEETING_LAT = 46.9;
  private static final double MEETING_LNG = 7.9;
  private static final int LEVEL_FT = 35_000;
  private static final int SPEED_KT = 360;

  private final DemoSky sky;
  private NoticePair expectedPair = new NoticePair("", "");
  private Set<NoticePair> conflictingPairs = Set.of();
  private FlightViews.@Nullable Conflict foundConflict;
  private long declaredFloor;
  private long proposedFeet;
  private int northAircraft;
  private int amendmentCount;
  private int remainingConflictCount = -1;

  public FirstConflictChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "A conflict: two flights would meet, and one moves";
  }

  @Override
  public void perform(DemoContext demo) {
    try {
      findAndResolve(demo);
    } finally {
      // The flights would become overdue during the visitor's turn.
      Housekeeping.endFlight(demo.north(), expectedPair.north());
      Housekeeping.endFlight(demo.south(), expectedPair.south());
    }
  }

  private void findAndResolve(DemoContext demo) {
    demo.showWhile(
        Caption.of(
                "Each side declares one more flight.",
                "Neither shows the other its route. Their servers exchange exact positions only"
                    + " where two flights come close.")
            .pointingAt(DemoNames.NORTH, RoomElements.MAP, ""),
        () -> declareAndFindMove(demo));
    FlightViews.Conflict conflict = Objects.requireNonNull(foundConflict);
    showConflict(demo, conflict);
    demo.showPress(
        demo.north(),
        RoomElements.SIDE_VIEW + " [data-key$=':%d:0'] button".formatted(proposedFeet),
        "Apply");
    demo.north()
        .submitUnlessDone(
            "move its flight",
            new NoticeRequest.Shift(
                expectedPair.north(), proposedFeet, null, conflict.messageId(), 1, true),
            () -> northNotice(demo).version() > 1);
    for (DemoParty side : demo.parties()) {
      side.await(
          side.displayName() + ": the conflict is over",
          () ->
              !ConflictsChapter.noticePairs(demo, side, ConflictsChapter.openConflicts(side))
                  .contains(expectedPair));
    }
    FlightViews.Notice moved = northNotice(demo);
    amendmentCount = moved.version() - 1;
    showMove(demo, moved.band().floor() - declaredFloor);
  }

  private void declareAndFindMove(DemoContext demo) {
    Instant meeting = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(TIME_TO_MEETING);
    RecordedTrack southTrack = flyingTo(meeting, SOUTH_CALLSIGN, 50);
    RecordedTrack northTrack = flyingTo(meeting, NORTH_CALLSIGN, 110);
    sky.add(southTrack);
    northAircraft = sky.add(northTrack);
    // The party that declares later must move.
    String south = NoticesChapter.declareOne(demo, demo.south(), southTrack);
    String north = NoticesChapter.declareOne(demo, demo.north(), northTrack);
    expectedPair = new NoticePair(north, south);
    Housekeeping.activateWhenSeen(demo.south(), south);
    Housekeeping.activateWhenSeen(demo.north(), north);
    foundConflict = awaitConflict(demo);
    declaredFloor = northNotice(demo).band().floor();
    proposedFeet =
        demo
            .north()
            .await(
                "North's node has searched for moves",
                () ->
                    Optional.of(demo.north().client().planner().findMoves(north))
                        .filter(found -> found.problem() == null))
            .moves()
            .stream()
            .filter(each -> each.seconds() == 0)
            .findFirst()
            .orElseThrow(() -> new DemoException("No change of level resolves the conflict."))
            .feet();
  }

  private static RecordedTrack flyingTo(Instant meeting, String callsign, int course) {
    return FlightTracks.straight(
        callsign,
        FlightTracks.point(meeting, MEETING_LAT, MEETING_LNG, LEVEL_FT),
        course,
        SPEED_KT,
        TIME_TO_MEETING,
        FLYING_TIME_AFTERWARDS);
  }

  private void showMove(DemoContext demo, long feet) {
    // The visitor may have resolved the conflict in another way.
    String title =
        feet == 0
            ? "The conflict of %s is over.".formatted(NORTH_CALLSIGN)
            : "North moves %s %s, and the conflict is gone."
                .formatted(NORTH_CALLSIGN, new DemoFlight.FlightShift(feet, 0));
    demo.showWhile(
        Caption.of(title, "So far, only the plan has changed. The officer must tell the pilot.")
            .selecting(DemoNames.NORTH, "flight:" + expectedPair.north())
            .selecting(DemoNames.SOUTH, "flight:" + expectedPair.south())
            .pointingAt(DemoNames.NORTH, RoomElements.CARD, NORTH_CALLSIGN),
        () -> remainingConflictCount = ConflictsChapter.awaitStableConflicts(demo).north().size());
    sky.changeLevel(northAircraft, feet);
    demo.showPress(demo.north(), RoomElements.CARD_BUTTON, "Pilot told");
    Housekeeping.tellPilots(demo.north());
  }

  private FlightViews.Conflict awaitConflict(DemoContext demo) {
    List<FlightViews.Conflict> conflicts = ConflictsChapter.awaitStableConflicts(demo).north();
    conflictingPairs = ConflictsChapter.noticePairs(demo, demo.north(), conflicts);
    return conflicts.stream()
        .filter(each -> demo.noticePairOf(demo.north(), each).equals(expectedPair))
        .findFirst()
        .orElseThrow(() -> new DemoException("The two flights do not conflict."));
  }

  private FlightViews.Notice northNotice(DemoContext demo) {
    return demo.north()
        .client()
        .notices()
        .notice(expectedPair.north())
        .orElseThrow(() -> new DemoException("North's flight has been ended."));
  }

  private static void showConflict(DemoContext demo, FlightViews.Conflict conflict) {
    String title =
        "Two declared flights conflict: %s and %s would pass %s and %s apart."
            .formatted(
                NORTH_CALLSIGN,
                SOUTH_CALLSIGN,
                QuantityText.formatNauticalMiles(conflict.horizontalMm()),
                QuantityText.formatFeet(conflict.verticalFeet()));
    demo.narrate(title);
    Caption caption =
        Caption.of(title, "They need 5 NM or 1,000 ft. North declared later, so it must move.");
    demo.show(
        ConflictsChapter.selectingInBothRooms(caption, conflict)
            .pointingAt(
                DemoNames.NORTH,
                RoomElements.cardSelecting(ConflictsChapter.selectionKey(conflict)),
                NORTH_CALLSIGN));
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        conflictingPairs.equals(Set.of(expectedPair))
            && amendmentCount == 1
            && remainingConflictCount == 0,
        "of all declared flights, the expected two conflict, and one move separates them");
  }
}
