package hotline.safetynet.danger;

import hotline.traffic.track.Track;
import hotline.traffic.watch.Course.Threat;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides what makes the alert of a pair sound, and so be paged. Each constant is a row of the
 * table in {@code docs/reference/alerts.md}. Whatever does not sound is still listed and logged.
 */
enum SoundTable {
  /** Any pair, if the settings make every alert sound. */
  EVERY_ALERT,
  /** Two members of one of this party's flights. */
  MEMBERS,
  /** This party's aircraft, and one that {@linkplain ForeignAircraft may be another party's}. */
  OWN_AND_FOREIGN,
  /**
   * This party's aircraft and any other, if either may turn towards the other without being seen
   * to.
   */
  OWN_AND_UNCERTAIN,
  /** This party's aircraft, and one that has intruded on the airspace of its flight. */
  OWN_AND_INTRUDER,
  /** This party's aircraft and any other, at a level at which controllers keep the full minima. */
  OWN_AT_HEIGHT,
  OWN,
  /** Two strangers in an airfield's circuit, whose courses cross in every turn. */
  STRANGERS_IN_CIRCUIT,
  STRANGERS;

  private static final int UPPER_AIRSPACE_FT = 19_500;

  /** A pair that is shown this far apart in height can be in conflict only by a garbled height. */
  private static final int GARBLED_FT = 10_000;

  /** Returns the first row that fits a pair. */
  static SoundTable rowOf(
      boolean areMembers,
      boolean involvesOwn,
      boolean mayBeForeign,
      boolean hasIntruded,
      List<Track> tracks,
      Predicate<Track> isInCircuit) {
    if (areMembers) {
      return MEMBERS;
    }
    if (!involvesOwn) {
      return areInCircuit(tracks, isInCircuit) ? STRANGERS_IN_CIRCUIT : STRANGERS;
    }
    if (mayBeForeign) {
      return OWN_AND_FOREIGN;
    }
    if (tracks.stream()
        .anyMatch(each -> each.assessment().isSlow() || CheckedTraffic.isDisplaced(each))) {
      return OWN_AND_UNCERTAIN;
    }
    if (hasIntruded) {
      return OWN_AND_INTRUDER;
    }
    return tracks.stream().anyMatch(SoundTable::isHigh) ? OWN_AT_HEIGHT : OWN;
  }

  private static boolean areInCircuit(List<Track> tracks, Predicate<Track> isInCircuit) {
    long count = tracks.stream().filter(isInCircuit).count();
    IntSummaryStatistics feet =
        tracks.stream()
            .flatMap(each -> Stream.ofNullable(each.pressureFt()))
            .mapToInt(Integer::intValue)
            .summaryStatistics();
    return count == 2 || (count == 1 && (long) feet.getMax() - feet.getMin() > GARBLED_FT);
  }

  private static boolean isHigh(Track track) {
    Integer feet = track.pressureFt() == null ? track.geometricFt() : track.pressureFt();
    return feet != null && feet >= UPPER_AIRSPACE_FT;
  }

  boolean soundsForPredictedLoss() {
    return this != MEMBERS && this != OWN && !isForStrangers();
  }

  boolean isForStrangers() {
    return this == STRANGERS || this == STRANGERS_IN_CIRCUIT;
  }

  boolean soundsForLoss(boolean hasSounded) {
    return soundsForPredictedLoss() || (this == OWN && hasSounded);
  }

  boolean soundsFor(Threat threat, boolean involvesOwn) {
    return switch (threat) {
      case FORMATION_COLLISION -> this == MEMBERS;
      case COLLISION_COURSE, FAST_COLLISION_COURSE ->
          this != MEMBERS && this != STRANGERS_IN_CIRCUIT;
      case CLOSE_PASS -> this != MEMBERS && involvesOwn;
      case IMMINENT_COLLISION, FAST_IMMINENT_COLLISION ->
          this == STRANGERS_IN_CIRCUIT || (this != MEMBERS && involvesOwn);
    };
  }

  /** Returns whether a threat lies far enough ahead to be announced before it is present. */
  static boolean maySoundEarly(Threat threat) {
    return switch (threat) {
      case CLOSE_PASS, COLLISION_COURSE, FAST_COLLISION_COURSE -> true;
      case IMMINENT_COLLISION, FAST_IMMINENT_COLLISION, FORMATION_COLLISION -> false;
    };
  }

  /**
   * Returns whether it sounds when an alert loses contact. In a silent alert, the loss of this
   * party's aircraft is left to its strip.
   *
   * @param lostIds the aircraft that are no longer seen
   */
  static boolean soundsForLostContact(DangerFacts last, List<String> lostIds) {
    Outlook outlook = last.outlook();
    return !last.isQuiet()
        || (last.aircraft().stream().anyMatch(DangerFacts.Involved::own)
            && lostIds.stream().anyMatch(id -> !last.aircraft(id).own())
            && (outlook == null || !outlook.isStrangerLeaving()));
  }
}
