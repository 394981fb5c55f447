package hotline.bench.outcome;

import hotline.bench.outcome.DayEncounter.Origin;
import hotline.bench.outcome.FlownPath.Box;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/**
 * Finds the {@linkplain DayEncounter encounters} of a day. A flight of a drawn pair counts only
 * with its partner, because it is moved far more often than an ordinary flight.
 */
final class Encounters {
  /** The largest number of wider passes between ordinary flights that are flown for a day. */
  private static final int WIDER_PASSES_MAX = Days.HOURS;

  /** The number of seconds of a take-off that are ruled out together. */
  private static final int BATCH_S = 20;

  private Encounters() {}

  /**
   * Returns the drawn near collisions that remain, the new ones between the parties, and all those
   * within a party.
   */
  static List<DayEncounter> findCollisions(
      List<StudiedFlight> day, double weightOfChance, SplittableRandom random) {
    List<DayEncounter> found = new ArrayList<>();
    forEachPair(
        day,
        (first, second) -> {
          if (!first.draw().isOrdinary()) {
            long atS = first.flown().entryS(second.flown(), Box.NEAR_COLLISION);
            if (atS != FlownPath.NEVER) {
              found.add(new DayEncounter(Origin.DRAWN, first, second, atS, 1));
            }
          } else if (first.isNorth() == second.isNorth() || isChanged(first) || isChanged(second)) {
            boolean swaps = !first.isDeclared();
            findByChance(
                swaps ? second : first, swaps ? first : second, weightOfChance, random, found);
          }
        });
    return found;
  }

  /**
   * Returns the real or predicted losses of separation that are no near collisions. Those of
   * ordinary flights are a sample, and are weighted accordingly.
   */
  static List<DayEncounter> findWiderPasses(
      List<StudiedFlight> day, double weightOfChance, SplittableRandom random) {
    List<DayEncounter> found = new ArrayList<>();
    List<DayEncounter> ordinary = new ArrayList<>();
    forEachPair(
        day,
        (first, second) -> {
          long atS = first.flown().closestS(second.flown());
          if (atS == FlownPath.NEVER || first.flown().collidesWith(second.flown())) {
            return;
          }
          if (!first.draw().isOrdinary()) {
            found.add(new DayEncounter(Origin.DRAWN, first, second, atS, 1));
          } else if (!isCountedAsDrawn(first, second, 0)) {
            ordinary.add(new DayEncounter(Origin.WIDER, first, second, atS, weightOfChance));
          }
        });
    int step = Math.max(1, Math.ceilDiv(ordinary.size(), WIDER_PASSES_MAX));
    for (int i = random.nextInt(step); i < ordinary.size(); i += step) {
      DayEncounter each = ordinary.get(i);
      found.add(
          new DayEncounter(
              Origin.WIDER, each.first(), each.second(), each.atS(), each.weight() * step));
    }
    return found;
  }

  /** Visits the drawn pairs, and the pairs of ordinary flights that could meet. */
  private static void forEachPair(
      List<StudiedFlight> day, BiConsumer<StudiedFlight, StudiedFlight> visitor) {
    long reachS = RecordedFlight.DURATION_MAX_S + 60L * (Premises.DELAY_MAX_MINUTES + 1);
    for (int i = 0; i < day.size(); i++) {
      StudiedFlight first = day.get(i);
      for (StudiedFlight second : day.subList(i + 1, day.size())) {
        if (first.draw().pair() == second.draw().pair()
            && Math.abs(first.flown().startS - second.flown().startS) <= reachS
            && first.draw().recorded().number() != second.draw().recorded().number()) {
          visitor.accept(first, second);
        }
      }
    }
  }

  private static boolean isChanged(StudiedFlight flight) {
    return flight.changesLevel() || flight.changesTime();
  }

  /**
   * Adds the near collision of two ordinary flights, if any. These are rare, so the second flight's
   * take-off is tried at every time that would have led to the same plans. For a declared flight,
   * these are the seconds of its minute, and for an undeclared one all possible delays. One of the
   * colliding take-offs is kept, and is weighted by their share.
   */
  private static void findByChance(
      StudiedFlight first,
      StudiedFlight second,
      double weightOfChance,
      SplittableRandom random,
      List<DayEncounter> into) {
    int count = second.isDeclared() ? 60 : 60 * (Premises.DELAY_MAX_MINUTES + 1);
    int lateS = second.draw().lateS();
    int earliestS = second.isDeclared() ? -Math.floorMod(lateS + 30, 60) : -(lateS + 30);
    List<StudiedFlight> colliding = new ArrayList<>();
    for (int fromS = earliestS; fromS < earliestS + count; fromS += BATCH_S) {
      if (first.flown().mayCollide(second.flown().delayed(fromS + BATCH_S / 2), BATCH_S / 2)) {
        for (int laterS = fromS; laterS < fromS + BATCH_S; laterS++) {
          if (first.flown().collidesWith(second.flown().delayed(laterS))
              && !isCountedAsDrawn(first, second, laterS)) {
            colliding.add(second.delayed(laterS));
          }
        }
      }
    }
    if (!colliding.isEmpty()) {
      StudiedFlight chosen = colliding.get(random.nextInt(colliding.size()));
      long atS = first.flown().entryS(chosen.flown(), Box.NEAR_COLLISION);
      into.add(
          new DayEncounter(
              Origin.CHANCE, first, chosen, atS, weightOfChance * colliding.size() / count));
    }
  }

  /** Returns whether the drawn pairs stand for this one, as it nearly collides without a line. */
  private static boolean isCountedAsDrawn(StudiedFlight first, StudiedFlight second, int laterS) {
    return first.isNorth() != second.isNorth()
        && first.draw().path().collidesWith(second.draw().path().delayed(laterS));
  }
}
