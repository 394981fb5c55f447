package hotline.bench.outcome;

import hotline.bench.outcome.FlownPath.Box;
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

  enum Origin {
    /** A drawn near collision, which the moves may have turned into a wider pass. */
    DRAWN,
    /**
     * A near collision of two ordinary flights. Either they belong to the same party, or they would
     * not nearly collide without the line.
     */
    CHANCE,
    /**
     * A real or predicted loss of separation between two ordinary flights, which advice could make
     * worse.
     */
    WIDER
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
   * A pair that the manoeuvres have brought closer.
   *
   * @param isCollision whether a near pass has become a near collision. Otherwise a wider pass has
   *     come within {@link Box#NEAR_PASS}; advice causes near collisions too rarely to count them
   *     directly.
   */
  record Caused(boolean isBetweenParties, boolean isCollision) {}

  /**
   * The result of flying an encounter.
   *
   * @param endsCloser whether the manoeuvres have reduced the least distance by over a quarter, or
   *     by over a tenth of the minima
   */
  record Result(Ending ending, List<Caused> caused, boolean hasManoeuvred, boolean endsCloser) {}

  boolean isCollision() {
    return first.flown().collidesWith(second.flown());
  }

  boolean isBetweenParties() {
    return first.isNorth() != second.isNorth();
  }

  /** Flies the encounter and its surroundings before both parties' live watch. */
  Result fly(List<StudiedFlight> day, WatchRoom.Setup setup, SplittableRandom random) {
    Premises premises = setup.premises();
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
    List<WatchRoom> rooms = WatchRoom.ofBothParties(all, setup, random);
    for (long nowS = fromS; nowS < atS; nowS += Premises.REPORT_INTERVAL_S) {
      for (Aircraft each : all) {
        each.flyUntil(nowS);
      }
      WatchRoom.updateBoth(rooms, nowS);
      for (WatchRoom room : rooms) {
        room.callPilots(nowS);
      }
    }
    all.forEach(each -> each.flyUntil(untilS));

    double before = first.flown().leastShare(second.flown(), fromS, untilS);
    double after = all.get(0).path().leastShare(all.get(1).path(), fromS, untilS);
    return new Result(
        endingOf(all, rooms, untilS),
        findCaused(all, untilS),
        all.stream().limit(2).anyMatch(each -> !each.path().equals(each.sortie.flown())),
        after < 0.75 * before || after < before - 0.1);
  }

  private boolean isNear(StudiedFlight third, long fromS, long untilS) {
    return first.flown().entryS(third.flown(), SURROUNDINGS, fromS, untilS) != FlownPath.NEVER
        || second.flown().entryS(third.flown(), SURROUNDINGS, fromS, untilS) != FlownPath.NEVER;
  }

  private static List<Caused> findCaused(List<Aircraft> all, long untilS) {
    List<Caused> caused = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      Aircraft one = all.get(i);
      for (Aircraft other : all.subList(i + 1, all.size())) {
        boolean wasNear =
            one.sortie.flown().entryS(other.sortie.flown(), Box.NEAR_PASS) != FlownPath.NEVER;
        Box box = wasNear ? Box.NEAR_COLLISION : Box.NEAR_PASS;
        if (!one.sortie.flown().collidesWith(other.sortie.flown())
            && one.path().entryS(other.path(), box, 0, untilS) != FlownPath.NEVER) {
          caused.add(new Caused(one.sortie.isNorth() != other.sortie.isNorth(), wasNear));
        }
      }
    }
    return caused;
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
