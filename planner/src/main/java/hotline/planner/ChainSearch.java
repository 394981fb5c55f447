package hotline.planner;

import hotline.planner.FlightOptions.Encounter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * Chooses a move for each own flight by simulated annealing over ejection chains.
 *
 * <p>One step takes a flight to a different move, even if own flights are in the way. Each of those
 * is ejected and must find another move in turn. The step is undone if a flight finds none, or if
 * the total score rises by more than the temperature permits. Between steps the assignment
 * therefore never contains a new conflict.
 *
 * <p>The first phase runs hot and concentrates on the flights with conflicts. The second phase runs
 * cold and removes needless moves. The constants were chosen with the benchmark {@code
 * PlannerRounds}.
 */
final class ChainSearch {
  /**
   * The parameters of one phase.
   *
   * @param temperature the mean rise of the score that is accepted in the first round; it falls
   *     linearly to zero
   * @param ejectionMax the expected cost of ejecting a flight is drawn up to this value, which
   *     varies the chains
   * @param chainMax once a chain holds this many flights, none of them may eject another
   * @param triesPerConflict the chains per round for a flight that could have fewer conflicts
   */
  private record Phase(
      int rounds, int temperature, int ejectionMax, int chainMax, int triesPerConflict) {}

  private static final Phase RESOLVE = new Phase(300, 200, 1_000, 12, 60);
  private static final Phase ECONOMISE = new Phase(100, 8, 30, 6, 1);

  private enum State {
    SETTLED,
    EJECTED,
    MOVED_IN_CHAIN
  }

  private record Link(int flight, int previousCell) {}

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
    anneal(RESOLVE);
    anneal(ECONOMISE);
    descend();
  }

  /** Gives one flight its best move while all others stay. Returns whether its score improved. */
  boolean optimise(int flight) {
    FlightOptions options = space.options(flight);
    if (score(flight) <= options.lowerBound()) {
      return false;
    }
    fillPenalties(flight, 0);
    int best = options.best(penalties);
    boolean better = best >= 0 && options.score(best) < score(flight);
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

  /** Runs one phase, and ends with the best assignment that it had after any round or before. */
  private void anneal(Phase phase) {
    int[] best = cells.clone();
    long bestRank = rank();
    for (int round = 1; round <= phase.rounds(); round++) {
      double temperature = phase.temperature() * (1 - (double) round / phase.rounds());
      for (int flight = 0; flight < cells.length; flight++) {
        if (score(flight) > space.options(flight).lowerBound()) {
          tryChain(flight, phase, temperature);
        }
        for (int i = 1; i < phase.triesPerConflict() && hasAvoidableConflict(flight); i++) {
          tryChain(flight, phase, temperature);
        }
      }
      if (rank() < bestRank) {
        bestRank = rank();
        best = cells.clone();
      }
    }
    System.arraycopy(best, 0, cells, 0, cells.length);
  }

  private boolean hasAvoidableConflict(int flight) {
    return score(flight) / FlightOptions.CONFLICT
        > space.options(flight).lowerBound() / FlightOptions.CONFLICT;
  }

  /** Orders assignments by their conflicts first, and by their cost second. */
  private long rank() {
    long rank = 0;
    for (int flight = 0; flight < cells.length; flight++) {
      long score = score(flight);
      rank += ((score / FlightOptions.CONFLICT) << 32) + score % FlightOptions.CONFLICT;
    }
    return rank;
  }

  private void tryChain(int first, Phase phase, double temperature) {
    int lengthMax = 2 + random.nextInt(phase.chainMax() - 1);
    List<Link> chain = new ArrayList<>(List.of(new Link(first, cells[first])));
    long change = 0;
    boolean placed = true;
    for (int i = 0; placed && i < chain.size(); i++) {
      int flight = chain.get(i).flight();
      fillPenalties(flight, chain.size() < lengthMax ? phase.ejectionMax() : 0);
      if (i == 0) {
        penalties[cells[flight]] = FlightOptions.EXCLUDED;
      }
      int cell = space.options(flight).best(penalties);
      placed = cell >= 0;
      if (placed) {
        change -= score(flight);
        place(flight, cell, chain);
        change += score(flight);
      }
    }
    boolean accepted = placed && change <= -temperature * StrictMath.log(random.nextDouble());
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

  /**
   * Computes the penalty of each move for the own flights in its way.
   *
   * @param ejectionMax the greatest penalty for ejecting a flight; 0 if none may be ejected
   */
  private void fillPenalties(int flight, int ejectionMax) {
    MoveGrid grid = space.grid(flight);
    Arrays.fill(penalties, 0, grid.size(), 0);
    for (Encounter other : space.neighbours(flight)) {
      int index = other.flight();
      if (states[index] != State.EJECTED) {
        boolean ejectable = ejectionMax > 0 && states[index] == State.SETTLED && space.canMove(index);
        long penalty = ejectable ? 1 + random.nextInt(ejectionMax) : FlightOptions.EXCLUDED;
        MoveGrid otherGrid = space.grid(index);
        int cell = cells[index];
        other.table().addTo(penalties, grid, otherGrid.level(cell), otherGrid.time(cell), penalty);
      }
    }
  }

  private long score(int flight) {
    return space.options(flight).score(cells[flight]);
  }
}
