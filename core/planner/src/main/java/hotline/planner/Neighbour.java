package hotline.planner;

import java.util.function.IntFunction;

/**
 * An own flight, by the index of its group, that could come into conflict with another one.
 *
 * @param tables the other flight's forbidden relative moves, for each level step of this one
 */
record Neighbour(int flightIndex, IntFunction<ConflictTable> tables) {
  ConflictTable tableAt(int level) {
    return tables.apply(level);
  }
}
