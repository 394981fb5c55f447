package hotline.bench.outcome;

import hotline.bench.outcome.FlownPath.Box;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A pass between aircraft of the two parties, as they fly without advice. Every way in which a near
 * collision can come about in an arm belongs to one {@link Origin}.
 *
 * @param atS when the near collision begins, or else when the aircraft are closest
 * @param weight its weight in the risk ratio; a drawn near collision has the weight 1
 */
record DayEncounter(Origin origin, Sortie north, Sortie south, long atS, double weight) {
  /** How long the watch runs before the pass, and for how long the aircraft fly on after it. */
  private static final int WATCHED_S = 200;

  /** Another aircraft is flown too if it comes this near to one of the pair. */
  private static final Box SURROUNDINGS = new Box(25_000, 5_000);

  /** By how much the box of a near collision is enlarged to count those that advice causes. */
  static final int ENLARGEMENT = 3;

  /** The largest number of wider passes that are flown for a day. */
  private static final int WIDER_PASSES_MAX = Days.HOURS;

  enum Origin {
    /** A drawn near collision, which the moves may have turned into a wider pass. */
    DRAWN,
    /** A near collision of two other flights, which would not occur without a move. */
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
   * @param endsCloser whether the manoeuvres have reduced the least distance by over a quarter, or
   *     by over a tenth of the minima
   */
  record Result(Ending ending, double causedByAdvice, boolean hasManoeuvred, boolean endsCloser) {}

  /** Returns the encounters of a day. */
  static List<DayEncounter> findAll(
      List<Sortie> day, double weightOfChance, SplittableRandom random) {
    List<DayEncounter> found = new ArrayList<>();
    List<DayEncounter> wider = new ArrayList<>();
    for (Sortie north : day.stream().filter(Sortie::isNorth).toList()) {
      for (Sortie south : day) {
        if (south.isNorth()
            || Math.abs(north.flown().startS - south.flown().startS) > RecordedFlight.DURATION_MAX_S
            || north.draw().recorded().number() == south.draw().recorded().number()) {
          continue;
        }
        long collisionS = north.flown().entryS(south.flown(), Box.NEAR_COLLISION);
        long atS =
            collisionS != FlownPath.NEVER ? collisionS : north.flown().closestS(south.flown());
        if (north.draw().pair() >= 0 && north.draw().pair() == south.draw().pair()) {
          if (atS != FlownPath.NEVER) {
            found.add(new DayEncounter(Origin.DRAWN, north, south, atS, 1));
          }
          continue;
        }
        findCausedByMoves(north, south, weightOfChance, random, found);
        if (atS != FlownPath.NEVER
            && collisionS == FlownPath.NEVER
            && !collideWithoutLine(north, south, 0)) {
          wider.add(new DayEncounter(Origin.WIDER, north, south, atS, weightOfChance));
        }
      }
    }
    int step = Math.max(1, Math.ceilDiv(wider.size(), WIDER_PASSES_MAX));
    for (int i = random.nextInt(step); i < wider.size(); i += step) {
      DayEncounter each = wider.get(i);
      found.add(
          new DayEncounter(Origin.WIDER, each.north, each.south, each.atS, each.weight * step));
    }
    return found;
  }

  /**
   * Adds the near collision that moves have caused between two flights, if any. These are rare, so
   * all sixty seconds of the minute of South's take-off are tried, which changes no plan. One
   * colliding second is flown, and is weighted by the share of the seconds that collide.
   */
  private static void findCausedByMoves(
      Sortie north,
      Sortie south,
      double weightOfChance,
      SplittableRandom random,
      List<DayEncounter> into) {
    var reach = new Box(61 * FlownPath.SPEED_MAX_MPS, Double.POSITIVE_INFINITY);
    if (north.flown().entryS(south.flown(), reach) == FlownPath.NEVER) {
      return;
    }
    List<Sortie> colliding = new ArrayList<>();
    for (int second = -30; second < 30; second++) {
      int laterS = second - south.draw().lateSeconds();
      if (collide(north.flown(), south.flown().delayed(laterS))
          && !collideWithoutLine(north, south, laterS)) {
        colliding.add(south.delayed(laterS));
      }
    }
    if (!colliding.isEmpty()) {
      Sortie chosen = colliding.get(random.nextInt(colliding.size()));
      long atS = north.flown().entryS(chosen.flown(), Box.NEAR_COLLISION);
      into.add(
          new DayEncounter(
              Origin.MOVED, north, chosen, atS, weightOfChance * colliding.size() / 60));
    }
  }

  private static boolean collideWithoutLine(Sortie north, Sortie south, int laterS) {
    return collide(north.draw().path(), south.draw().path().delayed(laterS));
  }

  private static boolean collide(FlownPath one, FlownPath other) {
    return one.entryS(other, Box.NEAR_COLLISION) != FlownPath.NEVER;
  }

  boolean isCollision() {
    return collide(north.flown(), south.flown());
  }

  Geometry geometry() {
    double degrees =
        Math.abs(
            Math.IEEEremainder(
                north.flown().trackDegreesAt(atS) - south.flown().trackDegreesAt(atS), 360));
    return degrees < 45
        ? Geometry.SAME_DIRECTION
        : degrees < 135 ? Geometry.CROSSING : Geometry.OPPOSITE;
  }

  /** Flies the encounter and its surroundings before both parties' live watch. */
  Result fly(List<Sortie> day, Premises premises, SplittableRandom random) {
    long fromS = atS - WATCHED_S;
    long untilS = atS + WATCHED_S;
    List<Aircraft> all = new ArrayList<>();
    for (Sortie each : List.of(north, south)) {
      all.add(new Aircraft(each, random.nextDouble() < premises.followedShare()));
    }
    for (Sortie each : day) {
      if (!each.draw().equals(north.draw())
          && !each.draw().equals(south.draw())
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

    double before = north.flown().leastShare(south.flown(), fromS, untilS);
    double after = all.get(0).path().leastShare(all.get(1).path(), fromS, untilS);
    return new Result(
        endingOf(all, rooms, untilS),
        causedByAdvice(all, untilS),
        all.stream().limit(2).anyMatch(each -> !each.path().equals(each.sortie.flown())),
        after < 0.75 * before || after < before - 0.1);
  }

  private boolean isNear(Sortie third, long fromS, long untilS) {
    return north.flown().entryS(third.flown(), SURROUNDINGS, fromS, untilS) != FlownPath.NEVER
        || south.flown().entryS(third.flown(), SURROUNDINGS, fromS, untilS) != FlownPath.NEVER;
  }

  /**
   * Estimates how many near collisions the manoeuvres have caused. These are too rare to count
   * directly, so a pair that is brought within three times both distances counts as a ninth of one.
   */
  private static double causedByAdvice(List<Aircraft> all, long untilS) {
    Box wide = Box.NEAR_COLLISION.times(ENLARGEMENT);
    double count = 0;
    for (int i = 0; i < 2; i++) {
      Aircraft one = all.get(i);
      for (Aircraft other : all.subList(i + 1, all.size())) {
        boolean wasNear = one.sortie.flown().entryS(other.sortie.flown(), wide) != FlownPath.NEVER;
        if (!collide(one.sortie.flown(), other.sortie.flown())
            && one.path().entryS(other.path(), wasNear ? Box.NEAR_COLLISION : wide, 0, untilS)
                != FlownPath.NEVER) {
          count += wasNear ? 1 : 1.0 / (ENLARGEMENT * ENLARGEMENT);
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
      return rooms.stream().anyMatch(each -> each.hasSoundedFor(north, south))
          ? Ending.NO_PHRASE_IN_TIME
          : Ending.NO_SOUND;
    }
    return called.stream().anyMatch(Aircraft::followsAdvice)
        ? Ending.FOLLOWED_IN_VAIN
        : Ending.NOT_FOLLOWED;
  }
}
