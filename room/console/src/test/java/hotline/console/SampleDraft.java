package hotline.console;

import hotline.api.query.FlightCheck;
import hotline.api.request.NoticeRequest;
import hotline.api.view.Certainty;
import hotline.api.view.ConflictState;
import hotline.api.view.Crossing;
import hotline.api.view.FlightStage;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticePreview;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.List;

/** Sample previews of a notice that North is typing. */
final class SampleDraft {
  private SampleDraft() {}

  /**
   * Returns a preview with one exact and one possible conflict. It starts in 4 minutes, although
   * the terms require 10.
   */
  static NoticePreview previewWithConflicts(List<Crossing> crossings) {
    FlightViews.Notice seen =
        Samples.notice(
            "N-0999",
            "north",
            "rescue",
            null,
            Samples.bandInFeet(18_000, 20_000),
            "14:07:00",
            "14:50:00",
            List.of(),
            2);
    return new NoticePreview(
        List.copyOf(crossings),
        List.of(Samples.conflict(ConflictState.OPEN), possibleConflict()),
        0,
        asSeenByOtherParties(seen),
        List.of(new NoticePreview.Opens("south", 1)),
        600,
        List.of());
  }

  /**
   * Returns a check with the same conflicts as {@link #previewWithConflicts}, and an alternative 20
   * minutes later.
   */
  static FlightCheck checkWithAlternative(NoticeRequest.Declare notice) {
    Sentence move = Sentence.of("notice.move.later", Duration.ofMinutes(20));
    return new FlightCheck(
        false,
        Sentence.of("notice.check.alternative", move),
        previewWithConflicts(List.of()),
        new FlightCheck.FreeAlternative(
            0, 1_200, move, Samples.todayAt("14:27:00"), Samples.todayAt("15:10:00"), notice),
        null,
        List.of());
  }

  private static FlightViews.Conflict possibleConflict() {
    return new FlightViews.Conflict(
        "C-32",
        Samples.entityId(999),
        "N-0999",
        Samples.entityId(288),
        "S-0288",
        "south",
        Certainty.POSSIBLE,
        ConflictState.OPEN,
        "north",
        Samples.todayAt("14:20:00"),
        Samples.todayAt("14:50:00"),
        Samples.bandInFeet(18_000, 20_000),
        null,
        null,
        null,
        null,
        null,
        false,
        null,
        false,
        null,
        false,
        false,
        null,
        null,
        List.of(),
        false,
        false,
        false);
  }

  /** Returns an own notice as other parties see it. */
  private static FlightViews.Notice asSeenByOtherParties(FlightViews.Notice own) {
    return new FlightViews.Notice(
        own.entity(),
        own.reference(),
        own.party(),
        false,
        1,
        own.state(),
        own.category(),
        null,
        own.band(),
        own.start(),
        own.end(),
        own.startsInSeconds(),
        true,
        own.covered(),
        List.of(),
        own.cellTokens(),
        own.conflicts(),
        own.disputes(),
        own.delivery(),
        own.mode(),
        List.of(),
        List.of(),
        null,
        null,
        FlightStage.ON_GROUND);
  }
}
