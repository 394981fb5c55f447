package hotline.node.oracle;

import static java.util.Objects.requireNonNull;

import hotline.api.request.NoticeRequest;
import hotline.api.view.PlanViews.Plan;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.node.oracle.SeparationModel.Approach;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.Chance;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Declares random sorties on a line with two nodes, and flies each pair of different parties many
 * times as a {@link FlownSortie}, before and after moves. A pair that loses separation must be
 * shown as a conflict on both nodes.
 */
public final class SortieOracle {
  private static final int SORTIES_PER_SEED = 8;
  private static final int FLIGHTS_PER_PAIR = 40;

  private final TwoNodeDriver driver;
  private final Map<Long, List<String>> labelsBySeed = new TreeMap<>();
  private final Map<String, SortiePlan> plansByLabel = new TreeMap<>();
  private final Map<String, String> idsByLabel = new HashMap<>();
  private final Map<String, String> labelsById = new HashMap<>();
  private final List<String> violations = new ArrayList<>();
  private final Map<String, Integer> countBySituation = new TreeMap<>();
  private final boolean hasOrdinaryPilots;
  private int stageCount;

  /**
   * Declares and flies the sorties of each seed. The line must have the default terms.
   *
   * @param hasOrdinaryPilots whether the pilots use the default tolerances, and half fly slowly
   */
  public SortieOracle(TwoNodes line, List<Long> seeds, boolean hasOrdinaryPilots) {
    this.hasOrdinaryPilots = hasOrdinaryPilots;
    driver = new TwoNodeDriver(line);
    Instant epoch = TwoNodes.START.truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(3));
    for (long seed : seeds) {
      Chance chance = Chance.of(seed);
      List<String> labels = new ArrayList<>();
      for (int i = 0; i < SORTIES_PER_SEED; i++) {
        var plan = SortiePlan.draw(seed + "/" + i, TwoNodeDriver.PARTY_NAMES.get(i % 2), chance);
        plan = hasOrdinaryPilots && i % 4 < 2 ? plan.slowed() : plan;
        driver.submit(plan.party(), plan.toRequest(Site.of(seed, epoch)));
        plansByLabel.put(plan.label(), plan);
        labels.add(plan.label());
        count("sorties");
      }
      labelsBySeed.put(seed, labels);
    }
    TwoNodeDriver.PARTY_NAMES.forEach(party -> idsByLabel.putAll(driver.noticeIdsByLabel(party)));
    idsByLabel.forEach((label, id) -> labelsById.put(id, label));
    flyAllPairs("as declared");
  }

  /** Moves every sortie by a random amount, and flies them again. */
  public void shiftAtRandom() {
    labelsBySeed.forEach((seed, labels) -> {
      Chance chance = Chance.of(seed + ((long) stageCount << 32));
      for (String label : labels) {
        long feet = 1_000 * chance.between(-2, 2);
        long seconds = 60 * chance.between(1, 6) * (chance.oneIn(2) ? 1 : -1);
        driver.submit(
            planOf(label).party(), new NoticeRequest.Shift(idOf(label), feet, seconds, null));
        noteMove(label, feet, seconds);
      }
    });
    flyAllPairs("after shifts");
  }

  /** Lets each party in turn apply a plan with doubled limits, and flies the sorties again. */
  public void applyPlans() {
    for (String party : TwoNodeDriver.PARTY_NAMES) {
      Plan plan = driver.createPlan(party, true);
      if (!plan.moves().isEmpty() && !driver.applyPlan(party, plan, null).done()) {
        violations.add("the plan of " + party + " was refused");
      }
      for (PlannedMove move : driver.api(party).planner().plan().orElseThrow().moves()) {
        if (move.applied()) {
          noteMove(
              requireNonNull(labelsById.get(move.entity())), move.verticalFeet(), move.seconds());
        }
      }
      flyAllPairs("after plans");
    }
  }

  public List<String> violations() {
    return violations;
  }

  public Map<String, Integer> countBySituation() {
    return countBySituation;
  }

  private void noteMove(String label, long feet, long seconds) {
    plansByLabel.put(label, planOf(label).movedBy(feet, seconds));
    count("moves");
  }

  private void flyAllPairs(String stage) {
    stageCount++;
    driver.awaitConflictComparisons();
    Set<List<String>> shown = new HashSet<>();
    for (String party : TwoNodeDriver.PARTY_NAMES) {
      for (var conflict : driver.api(party).conflicts().conflicts(false)) {
        shown.add(List.of(conflict.ownEntity(), conflict.otherEntity()));
      }
    }
    labelsBySeed.forEach((seed, labels) -> {
      Chance chance = Chance.of(seed);
      for (int north = 0; north < labels.size(); north += 2) {
        for (int south = 1; south < labels.size(); south += 2) {
          flyPair(stage, planOf(labels.get(north)), planOf(labels.get(south)), shown, chance);
        }
      }
    });
  }

  private void flyPair(
      String stage, SortiePlan one, SortiePlan other, Set<List<String>> shown, Chance chance) {
    List<String> ids = List.of(idOf(one.label()), idOf(other.label()));
    boolean isShown = shown.contains(ids) && shown.contains(ids.reversed());
    Optional<Approach> loss =
        IntStream.range(0, FLIGHTS_PER_PAIR)
            .mapToObj(_ -> {
              long weatherFt = chance.between(-1_500, 1_500);
              return new FlownSortie(one, hasOrdinaryPilots, weatherFt, chance)
                  .findLossOfSeparation(
                      new FlownSortie(other, hasOrdinaryPilots, weatherFt, chance));
            })
            .flatMap(Optional::stream)
            .findFirst();
    count(stage + (loss.isPresent() ? ": lost" : isShown ? ": only shown" : ": clear"));
    if (loss.isPresent() && !isShown) {
      violations.add(
          "%s, %s without a conflict: %s and %s".formatted(stage, loss.get(), one, other));
    }
  }

  private SortiePlan planOf(String label) {
    return requireNonNull(plansByLabel.get(label));
  }

  private String idOf(String label) {
    return requireNonNull(idsByLabel.get(label));
  }

  private void count(String situation) {
    countBySituation.merge(situation, 1, Integer::sum);
  }
}
