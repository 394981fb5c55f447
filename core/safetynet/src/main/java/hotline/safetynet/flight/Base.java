package hotline.safetynet.flight;

import hotline.airspace.Position;

/** An airfield or a helipad that this party has named in its settings. */
public record Base(Position position, int elevationFt) {
  /** Returns whether a position is within a distance of a few miles. */
  boolean isWithin(double rangeNm, Position other) {
    double lat = position.latNanodegrees() / 1e9;
    double north = other.latNanodegrees() / 1e9 - lat;
    double east =
        Math.IEEEremainder((other.lngNanodegrees() - position.lngNanodegrees()) / 1e9, 360);
    return 60 * Math.abs(north) <= rangeNm
        && 60 * Math.hypot(north, east * Math.cos(Math.toRadians(lat))) <= rangeNm;
  }
}
