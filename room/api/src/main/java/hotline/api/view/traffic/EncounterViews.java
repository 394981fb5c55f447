package hotline.api.view.traffic;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * Views of this party's private log of dangers and crossings. Their times are by the node's clock.
 */
public final class EncounterViews {
  public static final String CSV_MEDIA_TYPE = "text/csv";

  /** The largest number of rows in an export, which is held in memory. */
  public static final int CSV_ROWS_MAX = 100_000;

  /**
   * The least time of traffic for which a rate is given. It is slightly less than an hour, so that
   * an hour with a short gap in the feed still counts.
   */
  private static final long RATE_PERIOD_MIN_S = 55 * 60;

  private EncounterViews() {}

  /** Returns the rate of alarms, or empty if too little traffic has been watched to state one. */
  public static OptionalDouble alarmsPerHour(long alarms, long watchedS) {
    return watchedS < RATE_PERIOD_MIN_S
        ? OptionalDouble.empty()
        : OptionalDouble.of(alarms * 3_600.0 / watchedS);
  }

  /** The check that found an encounter. The reported kinds rest on another party's positions. */
  public enum EncounterKind {
    ALERT,
    AREA,
    REPORTED_ALERT,
    REPORTED_AREA,
    CROSSING,
    /** An imminent collision that only the backstop found. */
    BACKSTOP
  }

  /** A notable fact about an encounter. */
  public enum EncounterFinding {
    /** Separation was lost, or an aircraft was inside the area. */
    INFRINGED,
    COLLISION_COURSE,
    CONTACT_LOST,
    /** A crossing led to this party's side of the line. */
    TO_OUR_SIDE,
    /** A crossing rests on a doubtful position. */
    DOUBTFUL,
    /** The danger has not ended, so its figures may still change. */
    IN_PROGRESS
  }

  /**
   * One danger or crossing. A node stores it by the names of its components, so any that is added
   * must be nullable.
   *
   * @param reportedBy the party on whose positions it rests; null if it rests on this node's feeds
   * @param area the name of the airspace or the line; null for a pair of aircraft
   * @param closestMm a pair's least horizontal distance while the alert applied
   * @param closestFt the vertical distance at that moment; null if it is unknown
   * @param alarms how often it required an acknowledgement
   * @param warningS the time from the first alarm to the infringement; null if there was none
   * @param acknowledgedS the time until the first acknowledgement; null if there was none
   */
  public record LoggedEncounter(
      EncounterKind kind,
      @Nullable String reportedBy,
      long number,
      Instant at,
      List<EncounterAircraft> aircraft,
      @Nullable String area,
      @Nullable EncounterPlace place,
      @Nullable Long closestMm,
      @Nullable Integer closestFt,
      List<EncounterFinding> findings,
      int alarms,
      @Nullable Long warningS,
      List<EncounterAdvice> advice,
      @Nullable Long acknowledgedS,
      boolean nuisance) {
    /**
     * Returns whether an aircraft or the airspace is this party's. Areas are checked only if one of
     * them is.
     */
    public boolean concernsUs() {
      return kind == EncounterKind.AREA
          || kind == EncounterKind.REPORTED_AREA
          || aircraft.stream().anyMatch(EncounterAircraft::own);
    }
  }

  /** An aircraft of an encounter. Its name is the call sign, if that is known. */
  public record EncounterAircraft(String track, String name, boolean own) {}

  /** The position of an encounter, or the mean position of a cluster. */
  public record EncounterPlace(long latNanodegrees, long lngNanodegrees) {}

  /**
   * Advice that was given for one aircraft.
   *
   * @param afterS the time since the first alarm
   * @param manoeuvre a name such as {@code TURN_LEFT}, or {@code NONE}
   * @param target the true track of a turn, or else the level; empty if there is none
   */
  public record EncounterAdvice(String aircraft, long afterS, String manoeuvre, String target) {
    public Sentence describe() {
      Sentence action =
          switch (manoeuvre) {
            case "TURN_LEFT" -> Sentence.of("advice.left-to", target);
            case "TURN_RIGHT" -> Sentence.of("advice.right-to", target);
            case "CLIMB" -> Sentence.of("advice.climb", target);
            case "DESCEND" -> Sentence.of("advice.descend", target);
            case "STOP_CLIMB_OR_DESCENT" -> Sentence.of("advice.level-off", target);
            case "MAINTAIN" -> Sentence.of("advice.maintain");
            case "NONE" -> Sentence.of("encounters.no-manoeuvre");
            default -> Sentence.verbatim(manoeuvre + " " + target);
          };
      return Sentence.of("encounters.advice", aircraft, afterS, action);
    }
  }

  /** The encounters in one cell of a grid of about 5 NM. */
  public record EncounterCluster(String cell, EncounterPlace place, long count) {}

  /**
   * The alarms of the encounters that began in one period.
   *
   * @param watchedS for how long a feed was working, in the time of the traffic
   */
  public record EncounterPeriod(Instant from, Instant to, long alarms, long watchedS) {}

  /** A summary of measured times, whose values are null if there were none. */
  public record EncounterTimes(
      long count, @Nullable Long leastS, @Nullable Long medianS, @Nullable Long mostS) {}

  /**
   * The figures by which a trial is judged.
   *
   * @param watchedS for how long a feed was working, in the time of the traffic
   * @param alerts the number of alerts that sounded. A silent one disturbs nobody, and would only
   *     lower the share of nuisances.
   * @param nuisances the number of those alerts that are marked as a nuisance
   * @param unacknowledged the number of encounters that sounded and were never acknowledged
   * @param missed the number of the backstop's findings
   */
  public record EncounterTotals(
      long encounters,
      long alarms,
      long watchedS,
      long busiestHourAlarms,
      long alerts,
      long nuisances,
      long unacknowledged,
      long missed,
      EncounterTimes warning,
      EncounterTimes acknowledgement) {
    /** Returns the alarms for each hour of traffic, or a dash if too little has been watched. */
    public String formatAlarmRate() {
      OptionalDouble rate = alarmsPerHour(alarms, watchedS);
      return rate.isEmpty() ? "–" : String.format(Locale.ROOT, "%.2f", rate.getAsDouble());
    }

    public String formatWatchedHours() {
      return String.format(Locale.ROOT, "%.1f", watchedS / 3_600.0);
    }

    /**
     * Returns the share of nuisance alerts as text, or a dash if no officer has marked an alert
     * yet.
     */
    public String formatNuisanceShare() {
      return nuisances == 0 ? "–" : Math.round(100.0 * nuisances / alerts) + " %";
    }
  }

  /**
   * One page of the selected encounters, with the totals and the largest clusters of all of them.
   *
   * @param periods the watched time in equal periods
   * @param incompleteUntil until when encounters of the period were lost, to a full log or a
   *     damaged file; null if none was
   * @param tracksSince the time of the oldest tracks that can be replayed; null if there are none
   */
  public record EncounterLog(
      Instant from,
      Instant to,
      EncounterTotals totals,
      List<EncounterPeriod> periods,
      List<EncounterCluster> clusters,
      List<LoggedEncounter> encounters,
      @Nullable Instant incompleteUntil,
      @Nullable Instant tracksSince) {}
}
