package hotline.airspace;

/**
 * The result of comparing two height bands.
 *
 * @param overlaps whether they overlap, rather than only touch
 * @param meets whether they overlap or touch
 * @param gapFeet the distance between them in feet, rounded down; 0 if they meet
 * @param datumsDiffer whether one is in W84 and the other in standard pressure, so that the datum
 *     margin was subtracted from the distance; this must be shown with the result
 */
public record HeightComparison(
    boolean overlaps, boolean meets, long gapFeet, boolean datumsDiffer) {}
