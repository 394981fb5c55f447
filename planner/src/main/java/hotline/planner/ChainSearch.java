package hotline.planner;

import hotline.planner.Candidates.Encounter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * Chooses a move for each own flight by local search with ejection chains.
 *
 * <p>One step takes a flight to a different move, even if own flights are in the way. Each of those
 * is ejected and must find another move in turn. The step is undone if a flight finds none, or if
 * the total score rises by more than a tolerance that falls to zero over the rounds. Between steps
 * the assignment therefore never contains a new conflict.
 */
final class ChainSearch {
  private static final int ROUNDS = 60;
  private static final int TRIES_PER_CONFLICTED_FLIGHT = 6;

  /** Once a chain holds this many flights, none of them may eject another. */
  private static final int CHAIN_MAX = 8;

  /** The expected cost of ejecting a flight is drawn up to this value, to vary the chains. */
  private static final int EJECTION_COST_MAX = 40;

  private static final int TOLERANCE_AT_START = 12;

  private enum State {
    SETTLED,
    EJECTED,
    MOVED_IN_CHAIN
  }

  private final SearchSpace<?> space;
  private final int[] cells;
  private final State[] states;
  private final long[] penalties;

  /** The JDK specifies this generator's algorithm, so every machine draws the same numbers. */
  private final Random random = new Random(0);

  ChainSearch(SearchSpace<?> space) {
    this.space = space;
    cells = new int[space.size()];
    Arrays.setAll(cells, flight -> space.grid(flight).origin());
    states = new State[space.size()];
    Arrays.fill(states, State.SETTLED);
    int largest = 0;
    for (int flight = 0; flight < cells.length; flight++) {
      largest = Math.max(largest, space.grid(flight).size());
    }
    penalties = new long[largest];
  }

  /** Searches for the moves of all flights. Afterwards no single flight has a better move. */
  void optimiseAll() {
    descend();
    for (int round = 0; round < ROUNDS; round++) {
      int tolerance = TOLERANCE_AT_START * (ROUNDS - 1 - round) / ROUNDS;
      for (int flight = 0; flight < cells.length; flight++) {
        int tries = score(flight) >= Candidates.CONFLICT ? TRIES_PER_CONFLICTED_FLIGHT : 1;
        while (tries-- > 0 && space.candidates(flight).canImproveOn(cells[flight])) {
          tryChain(flight, tolerance);
        }
      }
    }
    descend();
  }

  /** Gives one flight its best move while all others stay. Returns whether its score improved. */
  boolean optimise(int flight) {
    Candidates candidates = space.candidates(flight);
    if (!candidates.canImproveOn(cells[flight])) {
      return false;
    }
    int best = candidates.best(penalties(flight, false));
    boolean better = best >= 0 && candidates.score(best) < score(flight);
    if (better) {
      cells[flight] = best;
    }
    return better;
  }

  /** Returns the cell of the move that is currently chosen for a flight. */
  int cell(int flight) {
    return cells[flight];
  }

  /** Returns whether a flight would conflict with no own flight if it made the given move. */
  boolean isClearOfOwnFlights(int flight, int cell) {
    return space.neighbours(flight).stream()
        .noneMatch(other -> conflicts(flight, cell, other, cells[other.flight()]));
  }

  /** Returns whether two own flights conflict when they make the given moves. */
  boolean conflicts(int flight, int cell, Encounter other, int otherCell) {
    MoveGrid grid = space.grid(flight);
    MoveGrid otherGrid = space.grid(other.flight());
    return other
        .table()
        .contains(
            grid.level(cell) - otherGrid.level(otherCell),
            grid.time(cell) - otherGrid.time(otherCell));
  }

  /** Ends because each pass that continues has lowered the total score. */
  private void descend() {
    boolean improved = true;
    while (improved) {
      improved = false;
      for (int flight = 0; flight < cells.length; flight++) {
        improved |= optimise(flight);
      }
    }
  }

  private record Link(int flight, int previousCell) {}

  private void tryChain(int first, int tolerance) {
    int lengthMax = 2 + random.nextInt(CHAIN_MAX - 1);
    List<Link> chain = new ArrayList<>(List.of(new Link(first, cells[first])));
    long change = 0;
    boolean placed = true;
    for (int i = 0; placed && i < chain.size(); i++) {
      int flight = chain.get(i).flight();
      penalties(flight, chain.size() < lengthMax);
      if (i == 0) {
        penalties[cells[flight]] = Candidates.EXCLUDED;
      }
      int cell = space.candidates(flight).best(penalties);
      placed = cell >= 0;
      if (placed) {
        change += space.candidates(flight).score(cell) - score(flight);
        place(flight, cell, chain);
      }
    }
    boolean accepted = placed && change <= random.nextInt(tolerance + 1);
    for (Link link : chain) {
      states[link.flight()] = State.SETTLED;
      if (!accepted) {
        cells[link.flight()] = link.previousCell();
      }
    }
  }

  /** Moves a flight, and appends the flights that it ejects to the chain. */
  private void place(int flight, int cell, List<Link> chain) {
    cells[flight] = cell;
    states[flight] = State.MOVED_IN_CHAIN;
    for (Encounter other : space.neighbours(flight)) {
      int index = other.flight();
      if (states[index] == State.SETTLED && conflicts(flight, cell, other, cells[index])) {
        states[index] = State.EJECTED;
        chain.add(new Link(index, cells[index]));
      }
    }
  }

  /** Fills the shared array with the penalty of each move for the own flights in its way. */
  private long[] penalties(int flight, boolean mayEject) {
    MoveGrid grid = space.grid(flight);
    Arrays.fill(penalties, 0, grid.size(), 0);
    for (Encounter other : space.neighbours(flight)) {
      int index = other.flight();
      if (states[index] != State.EJECTED) {
        boolean ejectable = mayEject && states[index] == State.SETTLED && space.canMove(index);
        long penalty = ejectable ? 1 + random.nextInt(EJECTION_COST_MAX) : Candidates.EXCLUDED;
        MoveGrid otherGrid = space.grid(index);
        int cell = cells[index];
        other.table().addTo(penalties, grid, otherGrid.level(cell), otherGrid.time(cell), penalty);
      }
    }
    return penalties;
  }

  private long score(int flight) {
    return space.candidates(flight).score(cells[flight]);
  }
}
