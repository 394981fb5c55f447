package hotline.api.view;

import hotline.text.Sentence;
import org.jspecify.annotations.Nullable;

/**
 * What is known about a flight and the levels that the terms allocate to other parties than its
 * own. It refuses nothing. A flight of another party that has no finding may still be in our
 * levels.
 *
 * @param words the finding, with the nearest own level for each direction
 * @param choice the nearest change of the whole flight that leads to own levels, which is not
 *     checked against other flights; null if there is none, and for another party's flight
 * @param withinLimits whether the terms allow {@code choice} as a move
 */
public record LevelFinding(
    Result result, Sentence words, FlightObstacle.@Nullable Choice choice, boolean withinLimits) {
  /** The key of the note in an import's review that a flight is in another party's levels. */
  public static final String IMPORT_KEY = "own-level.import";

  /** Returns the finding as a note in the review of an import, which checks no move. */
  public Sentence describeForImport() {
    return result == Result.INSIDE ? Sentence.of(IMPORT_KEY, words) : words;
  }

  /** How the flight relates to the levels of the other parties. */
  public enum Result {
    /** It cruises or stays in them, wholly or with a part of its band. */
    INSIDE,
    /**
     * It has a block that includes some of them, and is short enough to be a climb or a descent.
     */
    OVERLAPS,
    /** It has heights that are not flight levels. */
    NOT_KNOWN
  }
}
