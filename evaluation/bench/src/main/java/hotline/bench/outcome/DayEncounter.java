package hotline.bench.outcome;

import hotline.bench.outcome.FlownPath.Box;
import hotline.planner.Displacement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A pass between two aircraft, as they fly without advice. Every way in which a near collision can
 * come about in an arm belongs to one {@link Origin}.
 *
 * @param atS when the near collision begins, or else when the aircraft are closest
 * @param weight its weight in the risk ratio; a drawn near collision has the weight 1
 */
record DayEncounter(
    Origin origin, StudiedFlight first, StudiedFlight second, long atS, double weight) {
  /** How long the watch runs before the pass, and for how long the aircraft fly on after it. */
  private static final int WATCHED_S = 200;

  /** Another aircraft is flown too if it comes this near to one of the pair. */
  private static final Box SURROUNDINGS = new Box(25_000, 5_000);

  /** The largest number of wider passes that are flown for a day. */
  private static final int WIDER_PASSES_MAX = Days.HOURS;

  enum Origin {
    /** A drawn near collision, which the moves may have turned into a wider pass. */
    DRAWN,
    /**
     * A near collision of two other flights, which would not occur without a move. They may belong
     * to the same party.
     */
    MOVED,
    /**
     * A real or predicted loss of separation between two other flights, which advice could make
     * worse.
     */
    WIDER
  }

  /** The angle between the tracks, which is divided at 45° and 135°. */
  enum Geometry {
    SAME_DIRECTION,
    CROSSING,
    OPPOSITE
  }

  /** What the live watch has made of an encounter. */
  enum Ending {
    CLEAR,
    NO_SOUND,
    NO_PHRASE_IN_TIME,
    NOT_FOLLOWED,
    FOLLOWED_IN_VAIN
  }

  /**
   * The result of flying an encounter.
   *
   * @param causedCollisions the near collisions that the manoeuvres have made of near passes
   * @param causedNearPasses the other pairs that they have brought within {@link Box#NEAR_PASS}.
   *     Advice causes near collisions too rarely to count them directly.
   * @param endsCloser whether the manoeuvres have reduced the least distance by over a quarter, or
   *     by over a tenth of the minima
   */
  record Result(
      Ending ending,
      int causedCollisions,
      int causedNearPasses,
      boolean hasManoeuvred,
      boolean endsCloser) {}

  /** Returns the encounters of a day. */
  static List<DayEncounter> findAll(
      List<StudiedFlight> day, double weightOfChance, SplittableRandom random) {
    List<DayEncounter> found = new ArrayList<>();
    List<DayEncounter> wider = new ArrayList<>();
    for (int i = 0; i < day.size(); i++) {
      StudiedFlight first = day.get(i);
      for (StudiedFlight second : day.subList(i + 1, day.size())) {
        if (Math.abs(first.flown().startS - second.flown().startS) > RecordedFlight.DURATION_MAX_S
            || first.draw().recorded().number() == second.draw().recorded().number()) {
          continue;
        }
        if (first.isNorth() == second.isNorth()) {
          findCausedByMoves(first, second, weightOfChance, random, found);
          continue;
        }
        long collisionS = first.flown().entryS(second.flown(), Box.NEAR_COLLISION);
        long atS =
            collisionS != FlownPath.NEVER ? collisionS : first.flown().closestS(second.flown());
        if (first.draw().pair() >= 0 && first.draw().pair() == second.draw().pair()) {
          if (atS != FlownPath.NEVER) {
            found.add(new DayEncounter(Origin.DRAWN, first, second, atS, 1));
          }
          continue;
        }
        findCausedByMoves(first, second, weightOfChance, random, found);
        if (atS != FlownPath.NEVER
            && collisionS == FlownPath.NEVER
            && !collideWithoutLine(first, second, 0)) {
          wider.add(new DayEncounter(Origin.WIDER, first, second, atS, weightOfChance));
        }
      }
    }
    int step = Math.max(1, Math.ceilDiv(wider.size(), WIDER_PASSES_MAX));
    for (int i = random.nextInt(step); i < wider.size(); i += step) {
      DayEncounter each = wider.get(i);
      found.add(
          new DayEncounter(Origin.WIDER, each.first, each.second, each.atS, each.weight * step));
    }
    return found;
  }

  /**
   * Adds the near collision that moves have caused between two flights, if any. These are rare, so
   * the second flight's take-off is tried at each second of its minute; the plans do not depend on
   * it. One of the colliding take-offs is kept, and is weighted by their share of the minute.
   */
  private static void findCausedByMoves(
      StudiedFlight first,
      StudiedFlight second,
      double weightOfChance,
      SplittableRandom random,
      List<DayEncounter> into) {
    var reach = new Box(61 * FlownPath.SPEED_MAX_MPS, Double.POSITIVE_INFINITY);
    if ((first.moved().equals(Displacement.NONE) && second.moved().equals(Displacement.NONE))
        || first.flown().entryS(second.flown(), reach) == FlownPath.NEVER) {
      return;
    }
    List<StudiedFlight> colliding = new ArrayList<>();
    for (int offsetS = -30; offsetS < 30; offsetS++) {
      int laterS = offsetS - second.draw().lateSeconds();
      if (collide(first.flown(), second.flown().delayed(laterS))
          && !collideWithoutLine(first, second, laterS)) {
        colliding.add(second.delayed(laterS));
      }
    }
    if (!colliding.isEmpty()) {
      StudiedFlight chosen = colliding.get(random.nextInt(colliding.size()));
      long atS = first.flown().entryS(chosen.flown(), Box.NEAR_COLLISION);
      into.add(
          new DayEncounter(
              Origin.MOVED, first, chosen, atS, weightOfChance * colliding.size() / 60));
    }
  }

  private static boolean collideWithoutLine(StudiedFlight first, StudiedFlight second, int laterS) {
    return collide(first.draw().path(), second.draw().path().delayed(laterS));
  }

  private static boolean collide(FlownPath one, FlownPath other) {
    return one.entryS(other, Box.NEAR_COLLISION) != FlownPath.NEVER;
  }

  boolean isCollision() {
    return collide(first.flown(), second.flown());
  }

  Geometry geometry() {
    double degrees =
        Math.abs(
            Math.IEEEremainder(
                first.flown().trackDegreesAt(atS) - second.flown().trackDegreesAt(atS), 360));
    return degrees < 45
        ? Geometry.SAME_DIRECTION
        : degrees < 135 ? Geometry.CROSSING : Geometry.OPPOSITE;
  }

  /** Flies the encounter and its surroundings before both parties' live watch. */
  Result fly(List<StudiedFlight> day, Premises premises, SplittableRandom random) {
    long fromS = atS - WATCHED_S;
    long untilS = atS + WATCHED_S;
    List<Aircraft> all = new ArrayList<>();
    for (StudiedFlight each : List.of(first, second)) {
      all.add(new Aircraft(each, random.nextDouble() < premises.followedShare()));
    }
    for (StudiedFlight each : day) {
      if (!each.draw().equals(first.draw())
          && !each.draw().equals(second.draw())
          && isNear(each, fromS, untilS)) {
        all.add(new Aircraft(each, random.nextDouble() < premises.followedShare()));
      }
    }
    List<WatchRoom> rooms =
        List.of(
            new WatchRoom(true, all, premises, random.split()),
            new WatchRoom(false, all, premises, random.split()));
    for (long nowS = fromS; nowS < atS; nowS += Premises.REPORT_INTERVAL_S) {
      for (Aircraft each : all) {
        each.flyUntil(nowS);
      }
      for (WatchRoom room : rooms) {
        room.update(nowS);
        room.callPilots(nowS);
      }
    }
    all.forEach(each -> each.flyUntil(untilS));

    double before = first.flown().leastShare(second.flown(), fromS, untilS);
    double after = all.get(0).path().leastShare(all.get(1).path(), fromS, untilS);
    return new Result(
        endingOf(all, rooms, untilS),
        countCaused(all, untilS, /* wereNear= */ true),
        countCaused(all, untilS, /* wereNear= */ false),
        all.stream().limit(2).anyMatch(each -> !each.path().equals(each.sortie.flown())),
        after < 0.75 * before || after < before - 0.1);
  }

  private boolean isNear(StudiedFlight third, long fromS, long untilS) {
    return first.flown().entryS(third.flown(), SURROUNDINGS, fromS, untilS) != FlownPath.NEVER
        || second.flown().entryS(third.flown(), SURROUNDINGS, fromS, untilS) != FlownPath.NEVER;
  }

  /**
   * Counts the pairs that the manoeuvres have brought closer.
   *
   * @param wereNear whether to count the near passes that became near collisions, instead of the
   *     wider passes that became near passes
   */
  private static int countCaused(List<Aircraft> all, long untilS, boolean wereNear) {
    Box box = wereNear ? Box.NEAR_COLLISION : Box.NEAR_PASS;
    int count = 0;
    for (int i = 0; i < 2; i++) {
      Aircraft one = all.get(i);
      for (Aircraft other : all.subList(i + 1, all.size())) {
        if (wereNear
                == (one.sortie.flown().entryS(other.sortie.flown(), Box.NEAR_PASS)
                    != FlownPath.NEVER)
            && !collide(one.sortie.flown(), other.sortie.flown())
            && one.path().entryS(other.path(), box, 0, untilS) != FlownPath.NEVER) {
          count++;
        }
      }
    }
    return count;
  }

  private Ending endingOf(List<Aircraft> all, List<WatchRoom> rooms, long untilS) {
    List<Aircraft> pair = all.subList(0, 2);
    if (!isCollision()
        || pair.get(0).path().entryS(pair.get(1).path(), Box.NEAR_COLLISION, 0, untilS)
            == FlownPath.NEVER) {
      return Ending.CLEAR;
    }
    List<Aircraft> called = pair.stream().filter(each -> each.firstCallS() < atS).toList();
    if (called.isEmpty()) {
      return rooms.stream().anyMatch(each -> each.hasSoundedFor(first, second))
          ? Ending.NO_PHRASE_IN_TIME
          : Ending.NO_SOUND;
    }
    return called.stream().anyMatch(Aircraft::followsAdvice)
        ? Ending.FOLLOWED_IN_VAIN
        : Ending.NOT_FOLLOWED;
  }
}
