package hotline.safetynet.danger;

/** The check that finds a danger. The constants' names are stored, so they must not change. */
public enum DangerKind {
  /** Two aircraft of this node's feeds are, or will be, too close. */
  ALERT,
  /** An aircraft of this node's feeds is, or will be, in protected airspace. */
  AREA,
  /** An aircraft that another party reports is too close to one of the feeds. */
  REPORTED_ALERT,
  /** An aircraft that another party reports is in this party's airspace. */
  REPORTED_AREA,
  /** An aircraft of this party is no longer checked. */
  AIRCRAFT_LOSS,
  /** An aircraft of this party does not fly as declared. */
  DEVIATION,
  /** An aircraft of this party reports an emergency. */
  EMERGENCY,
  /** An aircraft of this party is level in the levels of another party, without a flight. */
  OTHER_LEVELS,
  /** An aircraft of this party does not keep to the level or the time of an arrangement. */
  ARRANGEMENT_BREACH;

  /** Returns whether the facts are an {@link AircraftCondition}, and not those of an encounter. */
  public boolean concernsOneAircraft() {
    return switch (this) {
      case ALERT, AREA, REPORTED_ALERT, REPORTED_AREA -> false;
      case AIRCRAFT_LOSS, DEVIATION, EMERGENCY, OTHER_LEVELS, ARRANGEMENT_BREACH -> true;
    };
  }
}
