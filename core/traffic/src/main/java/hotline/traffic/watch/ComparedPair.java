package hotline.traffic.watch;

import hotline.traffic.separation.RelativeMotion;
import java.util.List;

/** Two readings, with their states {@code one} and {@code other} on a common scale of heights. */
record ComparedPair(
    Reading first,
    Reading second,
    AircraftSnapshot one,
    AircraftSnapshot other,
    HeightBasis basis,
    RelativeMotion motion) {
  static ComparedPair of(Reading first, Reading second) {
    AircraftSnapshot one = first.state().withHeightAlignedTo(second.state());
    AircraftSnapshot other = second.state().withHeightAlignedTo(first.state());
    return new ComparedPair(
        first,
        second,
        one,
        other,
        first.state().heightBasisWith(second.state()),
        one.relativeTo(other));
  }

  /**
   * Returns the ways in which the pair may move. If a height is unknown, they stay at one level.
   * Only this party's declarations count, so that another party cannot cause a threat.
   */
  List<RelativePath> paths(boolean isFirstOwn, boolean isSecondOwn) {
    if (basis == HeightBasis.UNKNOWN) {
      return RelativePath.of(
          one,
          other,
          new RelativeMotion(motion.xM(), motion.yM(), motion.vxM(), motion.vyM(), 0, 0));
    }
    List<RelativePath> paths = RelativePath.of(one, other, motion);
    // Two of our aircraft may follow one path, which the straight flight of either would cross.
    AircraftSnapshot own = isFirstOwn ? one : other;
    DeclaredPathSamples declared = own.declaredPath();
    if (isFirstOwn != isSecondOwn && declared != null) {
      paths.add(RelativePath.declared(own, declared, isFirstOwn ? other : one));
    }
    return paths;
  }

  /** Returns how far the pair may be from these states, including the margin between two datums. */
  Uncertainty uncertainty(boolean wasRaised, long datumMarginFt, long nowUs) {
    Uncertainty ofAge = Uncertainty.ofPair(first, second, wasRaised, nowUs);
    return basis == HeightBasis.MIXED
        ? new Uncertainty(ofAge.metres(), ofAge.feet() + (double) datumMarginFt)
        : ofAge;
  }

  /** Returns the relative motion that the tracks show, whichever states these readings are. */
  RelativeMotion shownMotion() {
    return first
        .shown()
        .withHeightAlignedTo(second.shown())
        .relativeTo(second.shown().withHeightAlignedTo(first.shown()));
  }
}
