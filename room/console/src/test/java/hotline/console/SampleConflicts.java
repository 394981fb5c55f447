package hotline.console;

import hotline.api.view.Certainty;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.traffic.SeparationMinima;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Conflicts in any number, for a busy list. */
final class SampleConflicts {
  private SampleConflicts() {}

  /** Adds conflicts that begin 20 seconds apart. North has to move in every other one. */
  static void add(FakeLine line, int from, int count) {
    for (int i = from; i < from + count; i++) {
      line.conflicts.add(create(i, "S-" + i));
    }
  }

  /** Works like {@link #add}, but each conflict concerns another flight of North. */
  static void addOnSeparateFlights(FakeLine line, int from, int count) {
    for (int i = from; i < from + count; i++) {
      line.conflicts.add(create(i, "a%031x".formatted(i), "S-" + i, null, null));
    }
  }

  /** Returns the conflict with this index, against a flight of South with the given reference. */
  static Conflict create(int i, String otherReference) {
    return create(i, otherReference, null, null);
  }

  /**
   * Returns a conflict whose paths pass at the given distances, under minima of 5 NM or 1,000 ft.
   */
  static Conflict create(
      int i, String otherReference, @Nullable Long horizontalMm, @Nullable Long verticalFeet) {
    String ownEntity = Samples.conflict(ConflictState.OPEN).ownEntity();
    return create(i, ownEntity, otherReference, horizontalMm, verticalFeet);
  }

  private static Conflict create(
      int i,
      String ownEntity,
      String otherReference,
      @Nullable Long horizontalMm,
      @Nullable Long verticalFeet) {
    Conflict sample = Samples.conflict(ConflictState.OPEN);
    Instant start = Samples.NOW.plusSeconds(300 + 20L * i);
    boolean ours = i % 2 == 0;
    return new Conflict(
        "C-" + (100 + i),
        ownEntity,
        sample.ownReference(),
        "%032x".formatted(i),
        otherReference,
        "south",
        Certainty.EXACT,
        ConflictState.OPEN,
        ours ? "north" : "south",
        start,
        start.plusSeconds(60),
        sample.overlapBand(),
        sample.place(),
        null,
        horizontalMm,
        verticalFeet,
        null,
        ours,
        null,
        false,
        horizontalMm == null
            ? null
            : new SeparationMinima(9_260_000, 1_000, Sentence.of("minima.values", "5 NM", 1_000)),
        false,
        false,
        null,
        null,
        List.of(),
        false,
        false,
        false);
  }
}
