package hotline.console.traffic;

import hotline.alarms.TitleNames;
import hotline.api.query.TodoItem;
import hotline.api.view.ConformanceViews.Flight;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.api.view.StripViews.StripState;
import hotline.api.view.traffic.PositionViews.ReportedTrack;
import hotline.api.view.traffic.TrafficViews.Track;
import hotline.console.present.FlightText;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the node knows about one aircraft. At least one of its strip, flight and track is
 * present.
 *
 * @param flight how it keeps to its flight; null for the further members of a formation
 * @param report the shared position that supplies its track; null for a track of this node's feeds
 * @param isInAlert whether it is part of an alert that has not ended
 * @param danger the worst open danger of our aircraft in the to-do list, or null
 */
public record AircraftRow(
    @Nullable AircraftStrip strip,
    @Nullable Flight flight,
    @Nullable Track track,
    @Nullable ReportedTrack report,
    boolean isInAlert,
    @Nullable TodoItem danger) {

  /** Returns the key by which a live update recognises the row. */
  public String key() {
    if (strip != null) {
      return "strip-" + strip.number();
    }
    return flight != null
        ? "flight-" + flight.entity()
        : "track-" + Objects.requireNonNull(track).id();
  }

  public String name() {
    if (strip != null) {
      return strip.name();
    }
    if (flight != null) {
      return FlightText.nameOf(flight.label(), flight.reference());
    }
    return report != null
        ? TitleNames.flightCode(report.reference())
        : TrafficText.displayName(Objects.requireNonNull(track));
  }

  public boolean isOurs() {
    return strip != null || flight != null;
  }

  /** Returns whether it has not been seen to fly, and its flight is not active either. */
  boolean isWaiting() {
    return isOurs()
        && track == null
        && (strip == null || strip.state() == StripState.EXPECTED)
        && (flight == null || flight.noticeState() == NoticeStatus.ACCEPTED);
  }

  /** Returns whether it is ours, and its track has ended unexpectedly. */
  public boolean isMissing() {
    return strip != null && strip.state() == StripState.NOT_SEEN && strip.expectedLoss() == null;
  }

  /** Returns whether it does not keep to its flight, or that cannot be checked. */
  public boolean isOffPlan() {
    return flight != null
        && (TrafficText.needsAttention(flight)
            || (flight.proposal() != null && flight.proposal() != NoticeStatus.ACTIVATED));
  }

  boolean needsAttention() {
    return isInAlert
        || danger != null
        || isMissing()
        || isOffPlan()
        || (track != null && (track.doubt() != null || track.emergency() != null))
        || (strip != null
            && strip.state() == StripState.AIRBORNE
            && (track == null || track.tooOldToPredict()));
  }
}
