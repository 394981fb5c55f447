package hotline.api.view;

import hotline.text.Sentence;
import java.time.Instant;

/**
 * A flight's actual or possible crossing of a boundary line, or its use of a corridor, that the
 * terms define.
 *
 * @param line the name of the boundary line or corridor in the terms
 * @param exact true if the exact volumes show the crossing; false if only the approximate extent is
 *     known, and it may cross
 * @param at the earliest time of the crossing
 * @param askedSeconds the advance notice that the terms require
 * @param givenSeconds the advance notice that was given, from the signing of the notice to the
 *     crossing
 * @param words a summary for display
 */
public record Crossing(
    String line,
    LineSort sort,
    boolean exact,
    Instant at,
    long askedSeconds,
    long givenSeconds,
    boolean late,
    Sentence words) {
  /** Returns whether a crossing is of a line, and has less notice than that line requires. */
  public static boolean isAtShortNotice(Crossing crossing) {
    return crossing.late && crossing.askedSeconds > 0 && crossing.sort == LineSort.LINE;
  }
}
