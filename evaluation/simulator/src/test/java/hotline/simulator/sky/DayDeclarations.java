package hotline.simulator.sky;

import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import java.util.List;

/**
 * Checks on a {@link FlownDay} without presses that each exact flight contains its real aircraft.
 * That must hold once a track has been seen for a while, and always if the aircraft is punctual.
 */
record DayDeclarations(FlownDay day) {
  /** The time in which a node sees a take-off, and declares what follows from it. */
  static final int FOLLOWING_S = 90;

  /** A delay that exceeds the buffer by less than 15 s is not declared. */
  private static final int TOLERANCE_S = 15;

  void judge(DayFlight flight) {
    int nowS = day.nowS();
    boolean isSpoofed = day.conduct == FlownDay.Conduct.SPOOFED;
    if (flight.entry.isBroad()
        || !flight.isUnderWayAt(nowS)
        || !flight.track().isAirborneAt(nowS)
        || !(isSpoofed
            || (flight.entry.isSeen() && nowS > flight.track().takeOffS + FOLLOWING_S))) {
      return;
    }
    FlightViews.Notice notice = day.api(flight.party()).notices().notice(flight.id()).orElseThrow();
    DayPlace place = flight.track().placeAt(nowS);
    if (notice.state() == NoticeStatus.ENDED
        || (notice.state() == NoticeStatus.ACCEPTED && !isSpoofed)) {
      day.fail(
          "wrong state", flight.label() + " is flying, but is " + notice.state(), List.of(flight));
    } else if (notice.volumes().stream().noneMatch(each -> contains(each, place, nowS))) {
      day.fail(
          "undeclared",
          flight.label()
              + " is outside version "
              + notice.version()
              + " at "
              + FlownDay.clock(nowS),
          List.of(flight));
    } else {
      day.count(notice.version() > 1 ? "inside an amended flight" : "inside its first version");
    }
  }

  /** An outline is compared by the rectangle around it. */
  private boolean contains(FlightViews.Volume volume, DayPlace place, int second) {
    List<Long> latLng = volume.outlineLatLngNanodegrees();
    Long radiusMm = volume.radiusMm();
    return day.secondOf(volume.start()) - TOLERANCE_S <= second
        && second <= day.secondOf(volume.end()) + TOLERANCE_S
        && (radiusMm == null
            ? DayOracle.spans(latLng, 0, place.lat()) && DayOracle.spans(latLng, 1, place.lng())
            : place.distanceNm(new DayPlace(latLng.get(0) / 1e9, latLng.get(1) / 1e9))
                <= radiusMm / 1_852e3);
  }
}
