package hotline.flight;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.line.body.Activity;
import hotline.line.body.Condition;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Coverage;
import hotline.line.terms.Terms;
import java.util.List;
import java.util.Optional;

/**
 * Explains the effect of buffers and rounding on the levels of a condition. The record compares a
 * condition with a flight's extents, which are higher and lower than the flight, so a rule for
 * FL300 to FL310 admits a flight at neither level. This class never changes that verdict.
 */
public final class ConditionMargins {
  private static final long LEVEL_STEP_FEET = 100;

  private ConditionMargins() {}

  /**
   * Returns the flight levels at which a route passes a rule's band, or empty if there are none.
   */
  public static Optional<Heights> levelsAdmittedBy(HeightBand band, Terms terms) {
    long step = terms.granularity().heightFt();
    long buffer = terms.separation().bufferVerticalFt();
    long lowest = roundUp(roundUp(band.floor(), step) + buffer, LEVEL_STEP_FEET);
    // Even without a buffer, a volume is 1 ft high.
    long highest =
        roundDown(roundDown(band.ceiling(), step) - Math.max(1, buffer), LEVEL_STEP_FEET);
    return lowest <= highest
        ? Optional.of(new Heights(Datum.STANDARD_PRESSURE, lowest, highest))
        : Optional.empty();
  }

  /** Returns the narrowest band of a rule that admits routes at all the given flight levels. */
  public static HeightBand bandAdmitting(HeightBand levels, Terms terms) {
    long step = terms.granularity().heightFt();
    long buffer = terms.separation().bufferVerticalFt();
    return new Heights(
            Datum.STANDARD_PRESSURE,
            roundDown(levels.floor() - buffer, step),
            roundUp(levels.ceiling() + Math.max(1, buffer), step))
        .toBand();
  }

  /**
   * Returns whether buffers and rounding can explain why a condition does not cover a flight: it
   * would be covered if a rule's levels were those at which it may fly.
   *
   * @param flown the flight's own volumes, which make the answer certain; empty if they are unknown
   */
  public static boolean canExplainFailure(
      Activity activity, List<ExactVolume> flown, Condition condition, Terms terms) {
    for (Condition.Rule rule : condition.rules()) {
      HeightBand band = rule.band().orElse(null);
      if (band != null && band.datum() == Datum.STANDARD_PRESSURE) {
        var widened =
            new Condition.Rule(
                rule.category(),
                rule.zone(),
                rule.times(),
                Optional.of(bandAdmitting(band, terms)));
        if (flown.stream().allMatch(each -> keepsWithin(each, band))
            && Coverage.of(activity, new Condition("", List.of(widened)), terms).covered()) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean keepsWithin(ExactVolume volume, HeightBand band) {
    FlightPath path = volume.path();
    Heights block = Heights.of(volume.volume().heights());
    List<Long> heights =
        path == null
            ? List.of(block.floor(), block.ceiling())
            : path.points().stream().map(PathPoint::height).toList();
    return block.datum() == band.datum()
        && heights.stream().allMatch(each -> band.floor() <= each && each <= band.ceiling());
  }

  private static long roundDown(long value, long step) {
    return Math.floorDiv(value, step) * step;
  }

  private static long roundUp(long value, long step) {
    return Math.ceilDiv(value, step) * step;
  }
}
