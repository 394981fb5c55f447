package hotline.traffic.report;

import org.jspecify.annotations.Nullable;

/**
 * What a report and its feed say about the reliability of the report.
 *
 * @param sensor how the position was determined
 * @param nic the navigation integrity category, from 0 (no containment radius) to 11; null if not
 *     reported
 * @param nacp the navigation accuracy category of the position, from 0 (unknown) to 11; null if not
 *     reported
 * @param integrityLost whether the receiver says that the aircraft's satellite navigation was
 *     working earlier and has failed
 * @param qnhAltitude whether {@link TargetReport#geometricFt} is an altitude corrected for QNH,
 *     which only approximates the geometric height
 * @param delayUs by how much the source's timestamp precedes {@link TargetReport#timeUs}, if the
 *     time of arrival has replaced it. Either the report is late by this much, or the source's
 *     clock is wrong
 */
public record Quality(
    Sensor sensor,
    @Nullable Integer nic,
    @Nullable Integer nacp,
    boolean integrityLost,
    boolean qnhAltitude,
    long delayUs) {
  /** The quality of a timely report that says nothing about its reliability. */
  public static final Quality UNKNOWN = new Quality(Sensor.UNKNOWN, null, null, false, false, 0);

  /** Returns the quality of a report that gives only its sensor. */
  public static Quality of(Sensor sensor) {
    return UNKNOWN.withSensor(sensor);
  }

  /** Returns the quality of an ADS-B position with the given categories. */
  public static Quality ofAdsB(@Nullable Integer nic, @Nullable Integer nacp) {
    return new Quality(Sensor.ADS_B, nic, nacp, false, false, 0);
  }

  /** Returns a copy with another sensor. */
  public Quality withSensor(Sensor newSensor) {
    return new Quality(newSensor, nic, nacp, integrityLost, qnhAltitude, delayUs);
  }

  /** Returns a copy with another delay. */
  public Quality withDelayUs(long newDelayUs) {
    return new Quality(sensor, nic, nacp, integrityLost, qnhAltitude, newDelayUs);
  }
}
