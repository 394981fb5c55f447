package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.traffic.report.Place;

/** The minima that apply to one pair of a {@link Scene}, wherever its aircraft are or will be. */
record PairMinima(LiveWatch.MinimaByPlace lookup) {
  /** Returns the larger of the minima of two aircraft, after each has climbed by some feet. */
  Minima between(
      AircraftSnapshot one, double climbFt, AircraftSnapshot other, double otherClimbFt) {
    return at(one, climbFt).larger(at(other, otherClimbFt));
  }

  /**
   * Returns the minima that an avoiding action must achieve. If they change with the level, they
   * include those of the next level above, so that a climb does not end within larger minima.
   */
  Minima forAction(AircraftSnapshot one, AircraftSnapshot other) {
    double climbFt = lookup.hasZonesWithLevels() ? PathGenerator.LEVEL_SPACING_FT : 0;
    return between(one, climbFt, other, climbFt);
  }

  Minima at(Advice.Point at) {
    return lookup.at(
        new Position(at.place().latNanodegrees(), at.place().lngNanodegrees()), at.heightFt());
  }

  private Minima at(AircraftSnapshot at, double climbFt) {
    Place place = CandidatePairFinder.toPlace(at.latDegrees(), at.lngDegrees());
    Position position = new Position(place.latNanodegrees(), place.lngNanodegrees());
    int heightFt = (int) Math.round(at.heightFt() + climbFt);
    return at.geometricOnly()
        ? lookup.atGeometricHeight(position, heightFt)
        : lookup.at(position, heightFt);
  }
}
