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
   */
  List<RelativePath> paths() {
    return RelativePath.of(
        one,
        other,
        basis == HeightBasis.UNKNOWN
            ? new RelativeMotion(motion.xM(), motion.yM(), motion.vxM(), motion.vyM(), 0, 0)
            : motion);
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
