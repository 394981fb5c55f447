package hotline.console;

import hotline.api.view.ArrangementViews.Arrangement;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.ArrangementViews.ArrangementRegion;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews.Conflict;
import hotline.text.Sentence;
import java.util.List;
import java.util.Objects;

/** Arrangements of the sample conflict. */
final class SampleArrangements {
  private static final Conflict OPEN = Samples.conflict(ConflictState.OPEN);

  private SampleArrangements() {}

  static ArrangementRegion region() {
    return new ArrangementRegion(
        Objects.requireNonNull(OPEN.place()),
        9_260_000,
        OPEN.overlapBand(),
        OPEN.overlapStart(),
        OPEN.overlapEnd());
  }

  /** Returns the conflict with a proposal of the other party. */
  static Conflict proposedConflict() {
    Sentence words = Sentence.verbatim("Both keep to the right.");
    return new Conflict(
        OPEN.reference(),
        OPEN.ownEntity(),
        OPEN.ownReference(),
        OPEN.otherEntity(),
        OPEN.otherReference(),
        OPEN.otherParty(),
        OPEN.certainty(),
        OPEN.state(),
        OPEN.toMove(),
        OPEN.overlapStart(),
        OPEN.overlapEnd(),
        OPEN.overlapBand(),
        OPEN.place(),
        OPEN.closestAt(),
        OPEN.horizontalMm(),
        OPEN.verticalFeet(),
        OPEN.messageId(),
        OPEN.toBeAnsweredHere(),
        OPEN.counterMessageId(),
        OPEN.unresolvable(),
        OPEN.minima(),
        OPEN.marginsOnly(),
        OPEN.quiet(),
        null,
        new Arrangement(
            Samples.statementId(7),
            ArrangementState.PROPOSED,
            OPEN.otherParty(),
            OPEN.overlapEnd(),
            ArrangementForm.WORDS,
            region(),
            words,
            words,
            null,
            null,
            false,
            null,
            Sentence.of("arrangement.broad.route")),
        List.of(),
        false,
        false,
        false);
  }
}
