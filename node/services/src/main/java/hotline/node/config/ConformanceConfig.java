package hotline.node.config;

import static hotline.node.base.SettingChecks.require;

import hotline.airspace.conformance.Tolerance;
import hotline.safetynet.flight.ConformanceLimits;
import java.util.List;

/**
 * The settings that determine when one of this party's aircraft is considered outside its notice,
 * and who reports it.
 *
 * @param raise who declares a notice nonconforming
 * @param tolerance the largest deviation that is ignored
 * @param afterS the seconds (0 to 600) outside the notice before NONCONFORMING is proposed or
 *     declared, and the seconds back inside before ACTIVATED is proposed
 * @param contingentS the seconds (1 to 3,600) outside the notice before CONTINGENT is proposed
 * @param ours the standing list: the names of the aircraft that are this party's without a flight
 * @param follows whether the node activates, amends and ends an exact flight from its track
 */
public record ConformanceConfig(
    ReportingMode raise,
    Tolerance tolerance,
    int afterS,
    int contingentS,
    List<String> ours,
    boolean follows) {

  /**
   * The default conformance settings. If an aircraft deviates from its notice by more than 0.2 NM,
   * 200 ft or 30 s, the node proposes the state NONCONFORMING after 10 s, and CONTINGENT after a
   * minute.
   */
  public static final ConformanceConfig DEFAULT =
      new ConformanceConfig(
          ReportingMode.PROPOSE,
          ConformanceLimits.DEFAULT.tolerance(),
          ConformanceLimits.DEFAULT.afterS(),
          ConformanceLimits.DEFAULT.contingentS());

  private static final int OURS_MAX = 10_000;

  /** Who reports that an aircraft has left its notice: an officer or the node itself. */
  public enum ReportingMode {
    /**
     * The node proposes a change of the notice's state, such as NONCONFORMING, and an officer
     * submits it.
     */
    PROPOSE,
    /**
     * The node submits a change of the notice's state immediately, without an officer. A change
     * that cannot be reversed is still only proposed.
     */
    SAY
  }

  /** Creates the settings of a party without a standing list. */
  public ConformanceConfig(ReportingMode raise, Tolerance tolerance, int afterS, int contingentS) {
    this(raise, tolerance, afterS, contingentS, List.of(), true);
  }

  /** Returns these settings with another standing list. */
  public ConformanceConfig withOurs(List<String> names) {
    return new ConformanceConfig(raise, tolerance, afterS, contingentS, names, follows);
  }

  public ConformanceConfig {
    require(ours.size() <= OURS_MAX, "aircraft: ours: at most " + OURS_MAX + " aircraft");
    ours = ours.stream().map(String::strip).distinct().toList();
    require(afterS <= 600, "conformance: after: must be at most 600s");
    require(
        contingentS >= 1 && contingentS <= 3_600,
        "conformance: contingent: must be from 1s to 3600s");
  }
}
