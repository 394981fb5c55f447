package hotline.api.view;

import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Query results that describe one day of this party. */
public final class DayReportViews {
  private DayReportViews() {}

  /**
   * The report of a day.
   *
   * @param day the date in UTC, such as {@code 2027-03-04}
   * @param made when the report was made
   * @param gaps what the report lacks, because it has expired, was lost or exceeds a limit
   * @param watchedS for how long a feed was working
   * @param alerts the dangers that sounded
   */
  public record DayReport(
      String party,
      String day,
      Instant made,
      List<Sentence> gaps,
      List<ReportedFlight> flights,
      List<ReportedConflict> conflicts,
      long watchedS,
      List<LoggedEncounter> alerts,
      List<ReportedRestriction> restrictions) {}

  /** One version of a flight. Its route names the places or the nearest towns. */
  public record ReportedPlan(Instant start, Instant end, Sentence route, String levels) {}

  /** What the record says about a flight. */
  public enum ReportedFlightState {
    PLANNED,
    /** It has been activated, and not ended. */
    NOT_ENDED,
    FLOWN,
    /** It was ended before its start, without an activation. */
    CANCELLED,
    /** Its start has passed without an activation, so it may or may not have flown. */
    NOT_ACTIVATED
  }

  /**
   * One of this party's flights.
   *
   * @param name its call sign, or else its reference
   * @param planned its first version; null if this node no longer has the route
   * @param declared its last version, which has the times of its notice if the route is gone
   * @param offPlan when it was first reported as not flying as declared
   */
  public record ReportedFlight(
      String entity,
      String name,
      String category,
      boolean broad,
      @Nullable ReportedPlan planned,
      ReportedPlan declared,
      ReportedFlightState state,
      @Nullable Instant activated,
      @Nullable Instant offPlan,
      @Nullable Instant ended) {}

  /** How a conflict has ended. */
  public enum ConflictOutcome {
    OWN_AMENDED,
    OTHER_AMENDED,
    /** This party's flight was ended before the conflict began. */
    OWN_ENDED,
    OTHER_ENDED,
    /** The same flights no longer conflict, for example under other terms. */
    CLEARED,
    ARRANGED,
    OPEN,
    /** The flights were still in conflict, and not arranged, when the time came. */
    UNRESOLVED,
    /** The last versions of the flights have not been compared exactly. */
    NOT_KNOWN
  }

  /**
   * A conflict between one of this party's flights and another party's.
   *
   * @param flight the name of this party's flight
   * @param start the start of the last exact conflict; null if there was none, like the end and the
   *     place
   * @param resolved when the amendment or the end that resolved it was signed
   * @param arrangement the last agreed arrangement, and why it has ended if it has
   */
  public record ReportedConflict(
      String name,
      String flight,
      String otherFlight,
      @Nullable Instant start,
      @Nullable Instant end,
      @Nullable Sentence place,
      ConflictOutcome outcome,
      @Nullable Instant resolved,
      @Nullable Sentence arrangement) {}

  /** The kinds of restriction, which stay in effect until their party lifts them. */
  public enum RestrictionKind {
    STOP,
    DISTRESS,
    KEEP_OUT,
    SUSPENSION
  }

  /**
   * A restriction that was issued or in effect on the day.
   *
   * @param end when it was lifted or replaced; null if it was not
   */
  public record ReportedRestriction(
      RestrictionKind kind,
      String party,
      Instant start,
      @Nullable Instant end,
      Sentence details,
      List<MessagingViews.PartyAnswer> answers) {}
}
