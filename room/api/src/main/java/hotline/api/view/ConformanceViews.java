package hotline.api.view;

import hotline.api.view.traffic.MemberState;
import hotline.api.view.traffic.SharedPositionAccess;
import hotline.api.view.traffic.TrafficViews;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Query results that show whether aircraft are flying inside the volumes of their notices. */
public final class ConformanceViews {
  private ConformanceViews() {}

  /**
   * The position of another party's aircraft that has left its declared volumes, as reported by
   * that party.
   *
   * @param at the time of the position, according to that party's traffic data
   * @param words a one-line description of the aircraft's position, level, track and speed
   */
  public record Seen(Instant at, FlightViews.Place place, Sentence words)
      implements SharedPositionAccess.Restricted {}

  /**
   * The identifiers of a notice's aircraft. They are private to this party.
   *
   * @param callsign the transmitted call sign; if null, the notice's label is used
   * @param address the transponder address, as six hexadecimal digits
   * @param squawk a discrete transponder code, as four octal digits
   * @param track the id of one of this node's tracks, which takes precedence over the other
   *     identifiers
   * @param members the names of the further aircraft of a formation; null if there are none
   */
  public record FlownBy(
      @Nullable String callsign,
      @Nullable String address,
      @Nullable String squawk,
      @Nullable String track,
      @Nullable List<String> members) {
    /** Creates the identifiers of a single aircraft. */
    public FlownBy(
        @Nullable String callsign,
        @Nullable String address,
        @Nullable String squawk,
        @Nullable String track) {
      this(callsign, address, squawk, track, null);
    }
  }

  /**
   * One of this party's flights that has several aircraft.
   *
   * @param leader the track whose position is shared for the flight; null if there is none
   * @param splitUp whether a member has split off
   * @param words a summary of where the members are
   */
  public record Formation(
      String entity,
      String reference,
      @Nullable String label,
      @Nullable String leader,
      List<FormationMember> members,
      boolean splitUp,
      Sentence words) {}

  /**
   * An aircraft of a formation.
   *
   * @param name the call sign, address, squawk or track by which an officer identified it
   * @param track the id of its track; null if no single track matches
   */
  public record FormationMember(String name, @Nullable String track, MemberState state) {}

  /**
   * One of this party's notices, with the aircraft that flies it and whether that aircraft is
   * inside the declared volumes.
   *
   * @param entity the id of the notice
   * @param label the notice's private label
   * @param aircraft the aircraft's track; null if none is known
   * @param matchedBy the kind of identifier that matched the track to the notice; null if there is
   *     no track
   * @param since when the current state began, by the clock of the traffic data
   * @param outsideMm the horizontal distance from the nearest volume
   * @param outsideFt the vertical distance from that volume; null if the height is unknown
   * @param outsideMs the time since that volume ended; negative before its start
   * @param datumsDiffer whether the aircraft's height and the volume use different datums, so that
   *     the datum margin in the terms was applied
   * @param leavesInS the seconds until the aircraft leaves its volumes on its current course; null
   *     if it is not predicted to leave
   * @param proposal the notice state that an officer should report: {@code ACTIVATED}, {@code
   *     NONCONFORMING} or {@code CONTINGENT}
   * @param words a one-sentence summary
   */
  public record Flight(
      String entity,
      String reference,
      int version,
      NoticeStatus noticeState,
      @Nullable String label,
      FlownBy flownBy,
      TrafficViews.@Nullable Aircraft aircraft,
      @Nullable MatchedBy matchedBy,
      ConformanceState state,
      Instant since,
      @Nullable Long outsideMm,
      @Nullable Long outsideFt,
      @Nullable Long outsideMs,
      boolean datumsDiffer,
      @Nullable Integer leavesInS,
      @Nullable NoticeStatus proposal,
      Sentence words) {}
}
