package hotline.node.oracle;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import hotline.api.Reply;
import hotline.api.query.FlightCheck;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.request.Request;
import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews.Plan;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.Chance;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tests conflict detection and resolution end to end. It declares randomly generated flights on a
 * line with two nodes, and applies the moves that the nodes propose. At each stage, it compares the
 * conflicts that the nodes report with those that {@link SeparationModel} computes independently.
 * The flights of each random seed are placed at a separate {@link Site}, so that they cannot
 * conflict with those of other seeds.
 */
public final class SeparationOracle {

  /**
   * The index of the flight that is submitted to the node's conflict check before it is declared.
   * This is done only in scenarios with an odd seed.
   */
  private static final int PRECHECKED_FLIGHT_INDEX = 3;

  private final TwoNodeDriver driver;
  private final Instant scenarioStartTime =
      TwoNodes.START.truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofHours(2));

  /** The generated flights of each random seed, as originally entered and before any move. */
  private final Map<Long, List<Flight>> enteredFlightsBySeed = new LinkedHashMap<>();

  /** The current version of each flight, with all moves applied, keyed by the flight's label. */
  private final Map<String, Flight> currentFlightByLabel = new HashMap<>();

  private final Map<String, String> noticeIdByFlightLabel = new HashMap<>();
  private final Map<String, String> flightLabelByNoticeId = new HashMap<>();
  private final Set<String> levelLockedFlightLabels = new HashSet<>();
  private final Set<String> timeLockedFlightLabels = new HashSet<>();
  private final Predicate<Flight> isBroad;
  private final SeparationChecker checker;

  private SeparationOracle(TwoNodeDriver nodeDriver, List<Long> seeds, Predicate<Flight> isBroad) {
    this.driver = nodeDriver;
    this.isBroad = isBroad;
    this.checker = new SeparationChecker(isBroad);
    seeds.forEach(seed -> enteredFlightsBySeed.put(seed, ScenarioGenerator.generateFlights(seed)));
  }

  /**
   * Runs one scenario for each seed on the given nodes, and returns the checker that holds the
   * results. The nodes' line must have the default terms and no notices.
   */
  public static SeparationChecker run(TwoNodes line, List<Long> seeds) {
    return run(line, seeds, _ -> false);
  }

  /** Runs the same scenarios with about half of the flights declared broadly. */
  public static SeparationChecker runWithBroadFlights(TwoNodes line, List<Long> seeds) {
    return run(line, seeds, flight -> Chance.of(flight.label().hashCode()).oneIn(2));
  }

  private static SeparationChecker run(TwoNodes line, List<Long> seeds, Predicate<Flight> isBroad) {
    if (seeds.size() > Site.SITE_COUNT) {
      throw new IllegalArgumentException("a line has room for " + Site.SITE_COUNT + " seeds");
    }
    SeparationOracle oracle = new SeparationOracle(new TwoNodeDriver(line), seeds, isBroad);
    ConflictSnapshot declared = oracle.declareAllFlights();
    oracle.runPlanners(declared, oracle.applyProposedShifts(declared));
    return oracle.checker;
  }

  private ConflictSnapshot declareAllFlights() {
    enteredFlightsBySeed
        .keySet()
        .forEach(seed -> {
          List<Flight> earlierFlights = new ArrayList<>();
          for (Flight flight : requireNonNull(enteredFlightsBySeed.get(seed))) {
            NoticeRequest.Declare request =
                new DeclarationWriter(Site.of(seed, scenarioStartTime), flight)
                    .buildRequest(driver.api(flight.party())).toBuilder()
                        .broad(isBroad.test(flight))
                        .build();
            if (seed % 2 != 0 && earlierFlights.size() == PRECHECKED_FLIGHT_INDEX) {
              earlierFlights.add(checkAndDeclare(flight, request, earlierFlights));
            } else {
              driver.submit(flight.party(), request);
              earlierFlights.add(flight);
            }
          }
          earlierFlights.forEach(flight -> currentFlightByLabel.put(flight.label(), flight));
        });
    TwoNodeDriver.PARTY_NAMES.forEach(
        party -> noticeIdByFlightLabel.putAll(driver.noticeIdsByLabel(party)));
    noticeIdByFlightLabel.forEach((label, noticeId) -> flightLabelByNoticeId.put(noticeId, label));
    TwoNodeDriver.PARTY_NAMES.forEach(this::unlockReservations);
    ConflictSnapshot declared = takeSnapshot();
    checker.checkReportedConflicts("as declared", declared);
    return declared;
  }

  /** Permits moves of the flights that were imported from NOTAM and OpenAir files. */
  private void unlockReservations(String party) {
    for (var lock : driver.api(party).planner().locks()) {
      Request unlock = new PlanRequest.Lock(lock.entity(), false, false);
      TwoNodeDriver.requireSuccessfulReply(driver.api(party).submit(unlock), unlock);
    }
  }

  /**
   * Asks the node to check a flight for conflicts. Then declares the conflict-free alternative if
   * the node offers one, and otherwise the flight itself. Returns the flight that was declared.
   */
  private Flight checkAndDeclare(
      Flight enteredFlight, NoticeRequest.Declare request, List<Flight> earlierFlights) {
    FlightCheck check = driver.api(enteredFlight.party()).flightChecks().checkFlight(request);
    FlightCheck.FreeAlternative offer = check.alternative();
    Flight chosen =
        offer == null
            ? enteredFlight
            : enteredFlight.movedBy(Point.ORIGIN, offer.verticalFeet(), offer.seconds());
    // A flight that meets only its own party's is not free, but must be clear of the other's.
    if (check.preview().conflicts().isEmpty() || offer != null) {
      checker.checkConflictFree(enteredFlight, chosen, earlierFlights);
    }
    driver.submit(enteredFlight.party(), offer == null ? request : offer.notice());
    return chosen;
  }

  /**
   * In each scenario with an even seed, resolves the conflicts of one flight with the move that the
   * node's {@code findShift} query proposes. The remaining conflicts are left for the planner.
   */
  private ConflictSnapshot applyProposedShifts(ConflictSnapshot declared) {
    Set<String> moved = new HashSet<>();
    enteredFlightsBySeed
        .keySet()
        .forEach(seed -> {
          if (seed % 2 == 0) {
            shiftFirstConflictingFlight(requireNonNull(enteredFlightsBySeed.get(seed)), declared)
                .ifPresent(moved::add);
          }
        });
    ConflictSnapshot after = takeSnapshot();
    checker.checkMoves("find-shift", declared, after);
    checker.checkMovedFlightsAreClear(moved, after);
    checker.checkMoveLimits("find-shift", declared, after, 1);
    return after;
  }

  /**
   * Finds the first of the given flights that has a conflict and for which its node proposes a
   * move, and applies that move. Returns the flight's label, or empty if there is no such flight.
   */
  private Optional<String> shiftFirstConflictingFlight(
      List<Flight> flights, ConflictSnapshot before) {
    for (Flight flight : flights) {
      Optional<NoticeRequest.Shift> offered =
          before.hasConflict(flight)
              ? driver.api(flight.party()).planner().findShift(noticeIdOf(flight))
              : Optional.empty();
      if (offered.isPresent()) {
        NoticeRequest.Shift shift = offered.get();
        driver.submit(flight.party(), shift);
        moveFlight(
            shift.entity(),
            requireNonNullElse(shift.verticalFeet(), 0L),
            requireNonNullElse(shift.seconds(), 0L));
        return Optional.of(flight.label());
      }
    }
    return Optional.empty();
  }

  /**
   * Makes both parties compute a plan for their conflicts at the same time. North applies its whole
   * plan. South then tries to apply single moves from its own plan, which North's moves have made
   * outdated. Finally, South computes and applies a new plan with doubled limits for the moves.
   */
  private void runPlanners(ConflictSnapshot declared, ConflictSnapshot before) {
    lockRandomFlights();
    Plan north = driver.createPlan("north", false);
    Plan south = driver.createPlan("south", false);
    ConflictSnapshot afterNorth = applyWholePlan("north", north, before);

    Set<String> required = new HashSet<>();
    south.moves().forEach(move -> required.addAll(move.requires()));
    for (PlannedMove move : south.moves()) {
      // Moves that are prerequisites of other moves are skipped, so the node must refuse the moves
      // that depend on them.
      if (!required.contains(move.reference())) {
        Reply reply = driver.applyPlan("south", south, List.of(move.entity()));
        checker.countCheckedSituation(reply.done() ? "single move applied" : "single move refused");
      }
    }
    ConflictSnapshot afterSouth = copyAppliedMovesToModel("south", "outdated plan", afterNorth);
    checker.checkMoveLimits("plan", declared, afterSouth, 1);

    ConflictSnapshot last = applyWholePlan("south", driver.createPlan("south", true), afterSouth);
    checker.checkMoveLimits("plan", declared, last, 2);
    checker.checkLocks(levelLockedFlightLabels, timeLockedFlightLabels, before, last);
  }

  /**
   * Locks the level or the start time of some flights at random, so that the planner may not change
   * it when it resolves their conflicts.
   */
  private void lockRandomFlights() {
    enteredFlightsBySeed.forEach((seed, flights) -> {
      Chance chance = Chance.of(seed);
      for (Flight flight : flights) {
        boolean level = chance.oneIn(3);
        boolean time = chance.oneIn(6);
        Request lock = new PlanRequest.Lock(noticeIdOf(flight), level, time);
        if (level || time) {
          TwoNodeDriver.requireSuccessfulReply(driver.api(flight.party()).submit(lock), lock);
        }
        if (level) {
          levelLockedFlightLabels.add(flight.label());
        }
        if (time) {
          timeLockedFlightLabels.add(flight.label());
        }
      }
    });
  }

  private ConflictSnapshot applyWholePlan(String party, Plan plan, ConflictSnapshot before) {
    if (!plan.moves().isEmpty()) {
      Reply reply = driver.applyPlan(party, plan, null);
      if (!reply.done()) {
        checker.reportViolation("refused plan", party, reply.sentence().toString());
      }
    }
    ConflictSnapshot after = copyAppliedMovesToModel(party, "plan", before);
    checker.checkRemainingConflicts(plan.remaining().size(), after);
    return after;
  }

  /**
   * Updates this test's model of the flights with the moves that the party's node reports as
   * applied. Then checks the resulting conflicts, and returns a new snapshot.
   */
  private ConflictSnapshot copyAppliedMovesToModel(
      String party, String testStage, ConflictSnapshot before) {
    for (PlannedMove move : driver.api(party).planner().plan().orElseThrow().moves()) {
      if (move.applied()) {
        moveFlight(move.entity(), move.verticalFeet(), move.seconds());
      }
    }
    ConflictSnapshot after = takeSnapshot();
    checker.checkMoves(testStage, before, after);
    return after;
  }

  private void moveFlight(String noticeId, long verticalShiftFt, long timeShiftS) {
    String label = flightLabelOf(noticeId);
    currentFlightByLabel.put(
        label,
        requireNonNull(currentFlightByLabel.get(label))
            .movedBy(Point.ORIGIN, verticalShiftFt, timeShiftS));
  }

  /**
   * Waits until both nodes have compared all notices, and returns the current flights together with
   * the conflicts that each node reports.
   */
  private ConflictSnapshot takeSnapshot() {
    driver.awaitConflictComparisons();
    Set<List<String>> shown = new HashSet<>();
    for (String party : TwoNodeDriver.PARTY_NAMES) {
      for (FlightViews.Conflict conflict : driver.api(party).conflicts().conflicts(false)) {
        shown.add(
            List.of(flightLabelOf(conflict.ownEntity()), flightLabelOf(conflict.otherEntity())));
      }
    }
    return new ConflictSnapshot(
        enteredFlightsBySeed.values().stream().map(this::withMovesApplied).toList(), shown);
  }

  private List<Flight> withMovesApplied(List<Flight> flights) {
    return flights.stream()
        .map(flight -> requireNonNull(currentFlightByLabel.get(flight.label())))
        .toList();
  }

  private String noticeIdOf(Flight flight) {
    return requireNonNull(noticeIdByFlightLabel.get(flight.label()));
  }

  private String flightLabelOf(String noticeId) {
    return requireNonNull(flightLabelByNoticeId.get(noticeId));
  }
}
