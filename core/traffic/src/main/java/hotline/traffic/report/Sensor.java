package hotline.traffic.report;

/** The way in which a position was determined. */
public enum Sensor {
  /** The format does not say. The position may come from the aircraft's satellite navigation. */
  UNKNOWN,
  /** The aircraft broadcast the position from its satellite navigation, with its integrity. */
  ADS_B,
  /** A ground station broadcast a copy of another system's track, as TIS-B or ADS-R. */
  REBROADCAST,
  /** Radar or multilateration measured the position without the aircraft's satellite navigation. */
  INDEPENDENT
}
