package hotline.simulator.hostile;

import hotline.simulator.world.Seed;

/**
 * The kinds of lie that a simulated dishonest host can tell. A follower stops at the first lie that
 * it detects, so some hosts lie only about the record, and some only about outcomes.
 */
public enum HostLieKind {
  /**
   * The host signs checkpoints that contradict the record which a follower has already cosigned.
   */
  HISTORIES,
  /** The host signs checkpoints of an outcome log that contains a false outcome. */
  OUTCOMES,
  /**
   * The host lies about the record and about outcomes. It also breaks its promises and records
   * invalid entries.
   */
  ALL;

  /**
   * Chooses the kind of lie for a seed: {@link #ALL} for half of the seeds, and each other kind for
   * a quarter.
   */
  static HostLieKind chooseForSeed(Seed seed) {
    return switch (seed.stream("what the host lies about").nextIntBelow(4)) {
      case 0 -> HISTORIES;
      case 1 -> OUTCOMES;
      default -> ALL;
    };
  }
}
