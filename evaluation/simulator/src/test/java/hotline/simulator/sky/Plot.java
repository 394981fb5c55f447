package hotline.simulator.sky;

import org.jspecify.annotations.Nullable;

/**
 * One report of a sensor, before it is encoded in the format of a feed.
 *
 * @param number the aircraft's address, or the track number of a radar
 * @param squawk the code as a number, or 0 if it is not reported
 * @param hasPosition false if only the height is reported
 */
record Plot(
    Sensor sensor,
    int number,
    @Nullable String callsign,
    int squawk,
    Fix fix,
    boolean hasPosition,
    Integrity integrity,
    boolean onGround,
    boolean hasAdvisory,
    @Nullable Stale stale) {
  /**
   * The last position, which readsb repeats for a minute, with its age and that of the last
   * message.
   */
  record Stale(Fix fix, double positionAgeS, double messageAgeS) {}

  /** What measures the position. */
  enum Sensor {
    /** The aircraft's own satellite navigation, which it broadcasts. */
    ADS_B,
    MULTILATERATION,
    /** A ground station's copy of a radar track, under an address that is not an ICAO address. */
    TIS_B,
    /** A radar that reports track numbers only. */
    RADAR,
    /** A radar that also reports the aircraft's address. */
    MODE_S_RADAR
  }

  /** What an aircraft claims about its own position. */
  enum Integrity {
    GOOD,
    LOST,
    /** The transponder never reports integrity, which is no reason for doubt. */
    UNREPORTED
  }

  boolean hasVelocity() {
    return hasPosition && sensor != Sensor.MULTILATERATION;
  }

  Plot with(Stale last) {
    return new Plot(
        sensor, number, callsign, squawk, fix, hasPosition, integrity, onGround, hasAdvisory, last);
  }
}
