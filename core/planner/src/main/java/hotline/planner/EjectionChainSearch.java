package hotline.planner;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/**
 * Chooses a move for each own flight by simulated annealing over ejection chains. A group of linked
 * flights counts as one flight here; see {@link SearchSpace}.
 *
 * <p>One step takes a flight to a different move, even if own flights are in the way. Each of those
 * is ejected and must find another move in turn. The step is undone if a flight finds none, or if
 * the total score rises by more than the temperature permits. Between steps the assignment
 * therefore never contains a new conflict.
 *
 * <p>The first phase runs hot and concentrates on the flights with conflicts, until it stops
 * resolving any. The second phase runs cold and removes needless moves. The constants were chosen
 * with the benchmark {@code PlannerRounds}.
 */
final class EjectionChainSearch {
  /**
   * The parameters of one annealing phase.
   *
   * @param initialTemperature the mean increase in score that is accepted at the start; it falls
   *     linearly to zero
   * @param ejectionPenaltyMax the upper bound of the random penalty for ejecting a flight
   * @param chainLengthMax the chain length at which no further flight may be ejected
   * @param triesPerConflict the number of chains tried per round for a flight that could have fewer
   *     conflicts
   * @param stalledRoundsMax the number of rounds without fewer conflicts after which the phase ends
   */
  private record AnnealingPhase(
      int rounds,
      int initialTemperature,
      int ejectionPenaltyMax,
      int chainLengthMax,
      int triesPerConflict,
      int stalledRoundsMax) {}

  private static final AnnealingPhase CONFLICT_RESOLUTION_PHASE =
      new AnnealingPhase(100, 400, 1_500, 60, 8, 10);
  private static final AnnealingPhase COST_REDUCTION_PHASE =
      new AnnealingPhase(80, 8, 30, 8, 1, Integer.MAX_VALUE);

  /**
   * The amount of work after which a phase ends early, which happens only in extremely dense
   * traffic. One unit is about the cost of evaluating one candidate move, so the limit corresponds
   * to some tens of seconds.
   */
  private static final long WORK_UNITS_PER_PHASE_MAX = 10_000_000_000L;

  /** The work without a resolved conflict before a phase ends. A small problem never reaches it. */
  private static final long STALLED_WORK_UNITS_MIN = 100_000_000;

  private static final int WORK_UNITS_PER_NEIGHBOUR = 50;

  /** The number of low bits of a rank that hold the cost. The others count the conflicts. */
  private static final int RANK_COST_BITS = 32;

  /** How many of each phase's rounds are run. */
  enum Effort {
    FULL(1),
    BRIEF(10);

    private final int roundsDivisor;

    Effort(int roundsDivisor) {
      this.roundsDivisor = roundsDivisor;
    }
  }

  private record Ejection(int flight, int previousCell) {}

  private final SearchSpace<?> searchSpace;
  private final int[] chosenCellByFlight;

  /** The steps of the chosen cells. They are read far more often than a cell is chosen. */
  private final int[] chosenLevelByFlight;

  private final int[] chosenTimeByFlight;
  private final boolean[] canMoveByFlight;
  private final CellSums[] penaltySumsByFlight;

  /** Marks the flights of the current chain that have been ejected and have no move yet. */
  private final boolean[] awaitingMove;

  /** Counts how often the current chain has ejected each flight. */
  private final int[] ejectionCounts;

  private final long[] penaltyByCell;

  /**
   * The source of randomness. Its seed is fixed and the JDK specifies its algorithm, so the search
   * gives the same result on every machine.
   */
  private final Random random = new Random(0);

  private long workUnitsSpent;

  EjectionChainSearch(SearchSpace<?> searchSpace) {
    this.searchSpace = searchSpace;
    chosenCellByFlight = new int[searchSpace.groupCount()];
    chosenLevelByFlight = new int[searchSpace.groupCount()];
    chosenTimeByFlight = new int[searchSpace.groupCount()];
    canMoveByFlight = new boolean[searchSpace.groupCount()];
    penaltySumsByFlight = new CellSums[searchSpace.groupCount()];
    Arrays.setAll(chosenCellByFlight, flight -> searchSpace.gridOf(flight).noMoveCell());
    Arrays.setAll(penaltySumsByFlight, flight -> new CellSums(searchSpace.gridOf(flight)));
    awaitingMove = new boolean[searchSpace.groupCount()];
    ejectionCounts = new int[searchSpace.groupCount()];
    int largest = 0;
    for (int flight = 0; flight < chosenCellByFlight.length; flight++) {
      canMoveByFlight[flight] = searchSpace.canMove(flight);
      largest = Math.max(largest, searchSpace.gridOf(flight).cellCount());
    }
    penaltyByCell = new long[largest];
  }

  /** Searches for the moves of all flights. Afterwards no single flight has a better move. */
  void optimiseAll(Effort effort) {
    improveUntilLocalOptimum();
    runAnnealingPhase(CONFLICT_RESOLUTION_PHASE, effort);
    runAnnealingPhase(COST_REDUCTION_PHASE, effort);
    improveUntilLocalOptimum();
  }

  /** Takes back a flight's move, and the moves of all flights that then have no room. */
  void withdrawMove(int flight) {
    Deque<Integer> withdrawn = new ArrayDeque<>(List.of(flight));
    choose(flight, searchSpace.gridOf(flight).noMoveCell());
    while (!withdrawn.isEmpty()) {
      int next = withdrawn.remove();
      for (Neighbour other : searchSpace.neighboursOf(next)) {
        if (areChosenMovesInConflict(next, other)) {
          choose(other.flightIndex(), searchSpace.gridOf(other.flightIndex()).noMoveCell());
          withdrawn.add(other.flightIndex());
        }
      }
    }
  }

  void choose(int flight, int cell) {
    MoveGrid grid = searchSpace.gridOf(flight);
    chosenCellByFlight[flight] = cell;
    chosenLevelByFlight[flight] = grid.levelStepOf(cell);
    chosenTimeByFlight[flight] = grid.timeStepOf(cell);
  }

  private boolean areChosenMovesInConflict(int flight, Neighbour other) {
    return other
        .tableAt(chosenLevelByFlight[other.flightIndex()])
        .isConflictAt(
            chosenLevelByFlight[flight] - chosenLevelByFlight[other.flightIndex()],
            chosenTimeByFlight[flight] - chosenTimeByFlight[other.flightIndex()]);
  }

  /**
   * Assigns one flight its best move while all other flights keep theirs, and returns whether its
   * score improved.
   */
  boolean tryImproveFlight(int flight) {
    FlightOptions options = searchSpace.optionsOf(flight);
    if (currentScore(flight) <= options.minPossibleScore()) {
      return false;
    }
    fillPenalties(flight, flight, 0);
    int best = options.findCheapestPermittedCell(penaltyByCell);
    boolean better = best >= 0 && options.score(best) < currentScore(flight);
    if (better) {
      choose(flight, best);
    }
    return better;
  }

  /** Returns the cell of the move that is currently chosen for a flight. */
  int chosenCell(int flight) {
    return chosenCellByFlight[flight];
  }

  /** Returns whether a flight would conflict with no own flight if it made the given move. */
  boolean isClearOfOwnFlights(int flight, int cell) {
    return searchSpace.neighboursOf(flight).stream()
        .noneMatch(
            other -> areInConflict(flight, cell, other, chosenCellByFlight[other.flightIndex()]));
  }

  /** Returns whether two own flights conflict when they make the given moves. */
  boolean areInConflict(int flight, int cell, Neighbour other, int otherCell) {
    MoveGrid grid = searchSpace.gridOf(flight);
    MoveGrid otherGrid = searchSpace.gridOf(other.flightIndex());
    return other
        .tableAt(otherGrid.levelStepOf(otherCell))
        .isConflictAt(
            grid.levelStepOf(cell) - otherGrid.levelStepOf(otherCell),
            grid.timeStepOf(cell) - otherGrid.timeStepOf(otherCell));
  }

  /**
   * Improves flights one at a time until none has a better move. This terminates because every
   * improvement lowers the total score.
   */
  private void improveUntilLocalOptimum() {
    boolean improved = true;
    while (improved) {
      improved = false;
      for (int flight = 0; flight < chosenCellByFlight.length; flight++) {
        improved |= tryImproveFlight(flight);
      }
    }
  }

  /**
   * Runs one phase, and then restores the best assignment seen at its start or at the end of any
   * round.
   */
  private void runAnnealingPhase(AnnealingPhase phase, Effort effort) {
    int rounds = phase.rounds() / effort.roundsDivisor;
    workUnitsSpent = 0;
    int[] best = chosenCellByFlight.clone();
    long bestRank = rankCurrentAssignment();
    int stalledRounds = 0;
    long workUnitsAtLastGain = 0;
    for (int round = 1;
        round <= rounds
            && (stalledRounds < phase.stalledRoundsMax()
                || workUnitsSpent - workUnitsAtLastGain < STALLED_WORK_UNITS_MIN);
        round++) {
      double temperature = phase.initialTemperature() * (1 - (double) round / rounds);
      for (int flight = 0;
          flight < chosenCellByFlight.length && workUnitsSpent < WORK_UNITS_PER_PHASE_MAX;
          flight++) {
        if (currentScore(flight) > searchSpace.optionsOf(flight).minPossibleScore()) {
          tryEjectionChain(flight, phase, temperature);
        }
        for (int i = 1; i < phase.triesPerConflict() && hasAvoidableConflict(flight); i++) {
          tryEjectionChain(flight, phase, temperature);
        }
      }
      long rank = rankCurrentAssignment();
      stalledRounds++;
      if (rank >> RANK_COST_BITS < bestRank >> RANK_COST_BITS) {
        stalledRounds = 0;
        workUnitsAtLastGain = workUnitsSpent;
      }
      if (rank < bestRank) {
        bestRank = rank;
        best = chosenCellByFlight.clone();
      }
    }
    for (int flight = 0; flight < best.length; flight++) {
      choose(flight, best[flight]);
    }
  }

  private boolean hasAvoidableConflict(int flight) {
    return currentScore(flight) / FlightOptions.UNRESOLVED_CONFLICT_SCORE
        > searchSpace.optionsOf(flight).minPossibleScore()
            / FlightOptions.UNRESOLVED_CONFLICT_SCORE;
  }

  /**
   * Returns a number for comparing assignments, first by conflicts and then by cost. Lower is
   * better.
   */
  private long rankCurrentAssignment() {
    long rank = 0;
    for (int flight = 0; flight < chosenCellByFlight.length; flight++) {
      long score = currentScore(flight);
      rank +=
          ((score / FlightOptions.UNRESOLVED_CONFLICT_SCORE) << RANK_COST_BITS)
              + score % FlightOptions.UNRESOLVED_CONFLICT_SCORE;
    }
    return rank;
  }

  private void tryEjectionChain(int first, AnnealingPhase phase, double temperature) {
    double tolerance = -temperature * StrictMath.log(random.nextDouble());
    int ejectionCost = 1 + random.nextInt(phase.ejectionPenaltyMax());
    List<Ejection> chain = new ArrayList<>();
    // Ejected flights are counted at their lowest possible score, so that a chain that cannot
    // succeed is abandoned early.
    long change = ejectAndEstimateScoreChange(first, chain);
    boolean viable = true;
    for (int i = 0; viable && i < chain.size(); i++) {
      int flight = chain.get(i).flight();
      FlightOptions options = searchSpace.optionsOf(flight);
      fillPenalties(flight, first, chain.size() < phase.chainLengthMax() ? ejectionCost : 0);
      if (i == 0) {
        penaltyByCell[chosenCellByFlight[flight]] = FlightOptions.EXCLUDED_MOVE_SCORE;
      }
      int cell = options.findCheapestPermittedCell(penaltyByCell);
      if (cell >= 0) {
        change +=
            options.score(cell)
                - options.minPossibleScore()
                + moveAndSumEjectionScoreChanges(flight, cell, chain);
      }
      viable = cell >= 0 && change <= tolerance;
    }
    for (Ejection link : chain.reversed()) {
      awaitingMove[link.flight()] = false;
      ejectionCounts[link.flight()] = 0;
      if (!viable) {
        choose(link.flight(), link.previousCell());
      }
    }
  }

  /**
   * Assigns a move to a flight and ejects the own flights that then conflict with it. Returns the
   * sum of the score changes that {@link #ejectAndEstimateScoreChange} estimates for them.
   */
  private long moveAndSumEjectionScoreChanges(int flight, int cell, List<Ejection> chain) {
    choose(flight, cell);
    awaitingMove[flight] = false;
    if (penaltyByCell[cell] == 0) {
      return 0;
    }
    long change = 0;
    for (Neighbour other : searchSpace.neighboursOf(flight)) {
      int index = other.flightIndex();
      if (!awaitingMove[index] && areChosenMovesInConflict(flight, other)) {
        change += ejectAndEstimateScoreChange(index, chain);
      }
    }
    return change;
  }

  /**
   * Ejects a flight by appending it to the chain. Returns the change in its score if it were to get
   * its best possible move.
   */
  private long ejectAndEstimateScoreChange(int flight, List<Ejection> chain) {
    awaitingMove[flight] = true;
    ejectionCounts[flight]++;
    chain.add(new Ejection(flight, chosenCellByFlight[flight]));
    return searchSpace.optionsOf(flight).minPossibleScore() - currentScore(flight);
  }

  /**
   * Computes the penalty of each move for the own flights in its way. The penalty for a flight
   * grows each time that it is ejected, which keeps a chain from cycling.
   *
   * @param first the flight that started the chain, which is never ejected
   * @param ejectionCost bounds the random penalty for a first ejection; 0 forbids all ejections
   */
  private void fillPenalties(int flight, int first, int ejectionCost) {
    List<Neighbour> neighbours = searchSpace.neighboursOf(flight);
    CellSums sums = penaltySumsByFlight[flight];
    workUnitsSpent +=
        searchSpace.gridOf(flight).cellCount()
            + (long) WORK_UNITS_PER_NEIGHBOUR * neighbours.size();
    for (Neighbour other : neighbours) {
      int index = other.flightIndex();
      if (!awaitingMove[index]) {
        long penalty =
            ejectionCost > 0 && index != first && canMoveByFlight[index]
                ? 1 + random.nextInt(ejectionCost) + (long) ejectionCounts[index] * ejectionCost
                : FlightOptions.EXCLUDED_MOVE_SCORE;
        other
            .tableAt(chosenLevelByFlight[index])
            .addWeightToConflictingCells(
                sums, chosenLevelByFlight[index], chosenTimeByFlight[index], penalty);
      }
    }
    sums.drainTo(penaltyByCell);
  }

  private long currentScore(int flight) {
    return searchSpace.optionsOf(flight).score(chosenCellByFlight[flight]);
  }
}
