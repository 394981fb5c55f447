package hotline.api.view;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Query results that describe keep-outs. See {@link Views} for the units. */
public final class KeepOutViews {
  private KeepOutViews() {}

  /** The form of a keep-out on the ground. */
  public enum KeepOutShape {
    CIRCLE,
    CORRIDOR,
    POLYGON
  }

  /** Where the present time lies in relation to a keep-out's period. */
  public enum KeepOutPeriod {
    UPCOMING,
    CURRENT,
    /** The period has ended by the clocks of both parties, but the keep-out is not lifted yet. */
    OVER
  }

  /** Whether this party's flights are checked against a keep-out. */
  public enum KeepOutCheck {
    CHECKED,
    /** The record is closed, so this party's flights are unknown. */
    RECORD_CLOSED,
    /** The sender has more keep-outs in effect than are checked. */
    TOO_MANY,
    /** An officer has stopped checking it. */
    STOPPED,
    /** Its period is over. */
    OVER
  }

  /**
   * What a keep-out states.
   *
   * @param latLngNanodegrees its points, as alternating latitudes and longitudes
   * @param radiusMm the radius of a circle, or the distance to each side of a corridor
   * @param end null if it applies until it is lifted
   * @param replaces the id of the version that it claims to replace, or null
   * @param words the area, levels and period in the reader's language
   */
  public record KeepOutArea(
      KeepOutShape shape,
      List<Long> latLngNanodegrees,
      @Nullable Long radiusMm,
      FlightViews.Band band,
      Instant start,
      @Nullable Instant end,
      @Nullable String replaces,
      Sentence words,
      KeepOutLabel label) {}

  /**
   * How a keep-out is presented to people. An alarm does not wait for a lookup, so its label can at
   * first lack the name and the change, and give the place as coordinates.
   *
   * @param name four digits that all its versions share; null while the first version is unknown.
   *     Two keep-outs can have the same name.
   * @param place such as {@code near Luzern}
   * @param where a circle, line or polygon that contains the area, in words for a pilot
   * @param levels as GND, flight levels or feet above sea level, rounded outward
   * @param exactWhere the area as it is signed
   * @param exactLevels the levels as they are signed
   * @param change null unless it replaces a version that this node knows
   */
  public record KeepOutLabel(
      @Nullable String name,
      Sentence place,
      Sentence where,
      String levels,
      String exactWhere,
      String exactLevels,
      @Nullable KeepOutChange change) {
    public static final KeepOutLabel EMPTY =
        new KeepOutLabel(null, Sentence.EMPTY, Sentence.EMPTY, "", "", "", null);
  }

  /**
   * What a keep-out stated before it was changed.
   *
   * @param where null if the area is unchanged
   * @param levels null if the levels are unchanged
   * @param end null if it applied until it was lifted
   * @param loss states what is no longer protected; null if everything still is
   */
  public record KeepOutChange(
      @Nullable Sentence where,
      @Nullable String levels,
      Instant start,
      @Nullable Instant end,
      @Nullable Sentence loss) {}

  /**
   * A keep-out that has been neither lifted nor replaced.
   *
   * @param id the id of its message
   * @param message its message; null if it was sent on the former line, and has not been repeated
   *     since the change of host
   * @param volumes the airspace to draw, with the period as this node protects it. A corridor has
   *     several volumes. A period without an end lasts until the year 9999.
   * @param stoppedBy the officer who stopped checking it, or null
   * @param flights the labels of this party's affected and unchecked flights; null unless {@code
   *     check} is {@code CHECKED}
   * @param affected null unless {@code check} is {@code CHECKED}
   * @param summary states what is affected, or why that is not known
   * @param senderExceedsLimit whether its sender has more keep-outs than this node checks. They may
   *     not all be listed, and no flight is called clear
   */
  public record KeepOut(
      String id,
      String from,
      boolean own,
      Instant signed,
      MessagingViews.@Nullable Message message,
      KeepOutArea area,
      List<FlightViews.Volume> volumes,
      KeepOutPeriod period,
      KeepOutCheck check,
      @Nullable String stoppedBy,
      @Nullable List<String> flights,
      @Nullable KeepOutEffect affected,
      Sentence summary,
      boolean senderExceedsLimit) {
    /** Returns a copy for an unconfirmed account, which names no flight and no aircraft. */
    public KeepOut withoutEffect() {
      return new KeepOut(
          id,
          from,
          own,
          signed,
          message,
          area,
          volumes,
          period,
          check,
          stoppedBy,
          null,
          null,
          affected == null ? summary : Sentence.of("keep-out.check.unconfirmed"),
          senderExceedsLimit);
    }
  }

  /**
   * What a keep-out means for this party. It is never sent to another party.
   *
   * @param flights the flights that come within the separation minima of the area, soonest first
   * @param aircraft the aircraft that are inside the area or will enter it within a minute
   * @param unseen the names of the active flights whose aircraft no feed shows
   * @param unchecked the names of the former line's flights that are not declared on this line yet
   */
  public record KeepOutEffect(
      List<AffectedFlight> flights,
      List<AffectedAircraft> aircraft,
      List<String> unseen,
      List<String> unchecked) {
    /** Returns whether a flight or an aircraft is known to be affected. */
    public boolean affectsAny() {
      return !flights.isEmpty() || !aircraft.isEmpty();
    }
  }

  /**
   * One of this party's flights that crosses a keep-out.
   *
   * @param name its label or, if it has none, its reference
   * @param enters the start of the first of its volumes that is affected, within the period
   * @param leaves the end of the last such volume, within the period
   * @param start when the flight starts
   */
  public record AffectedFlight(
      String entity,
      String name,
      NoticeStatus state,
      Instant start,
      Instant enters,
      Instant leaves) {}

  /**
   * An aircraft that is inside a keep-out or about to enter it.
   *
   * @param track the id of its track
   * @param name its call sign or, if it has none, the id of its track
   * @param own whether it is one of this party's aircraft
   */
  public record AffectedAircraft(
      String track, String name, boolean own, boolean inside, Instant enters) {}

  /**
   * What would be sent as a keep-out, and whom it would affect.
   *
   * @param text the exact text of the STOP
   * @param affected this party's flights, and all aircraft of its feeds; null while the record is
   *     closed
   * @param summary states what is affected, or why that is not known
   * @param enclosedLatLngNanodegrees the outline that was entered, if the area is a simpler polygon
   *     around it; otherwise null
   * @param note explains how the keep-out differs from what was entered; null if it does not
   */
  public record KeepOutPreview(
      KeepOutArea area,
      List<FlightViews.Volume> volumes,
      String text,
      @Nullable KeepOutEffect affected,
      Sentence summary,
      @Nullable List<Long> enclosedLatLngNanodegrees,
      @Nullable Sentence note) {}
}
