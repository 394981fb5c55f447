package hotline.traffic;

/**
 * A loss of separation between two tracks. If they lose separation several times, it spans all of
 * them.
 *
 * @param first the index of the track in the first group
 * @param second the index of the track in the second group
 * @param fromUs when separation is first lost, rounded down
 * @param untilUs the last instant without separation, rounded up
 * @param closestUs the earliest instant during the loss at which they are horizontally closest
 * @param horizontalMm their horizontal distance at that instant, to the nearest millimetre
 * @param verticalFt their vertical distance at that instant, to the nearest foot
 */
public record Loss(
    int first,
    int second,
    long fromUs,
    long untilUs,
    long closestUs,
    long horizontalMm,
    long verticalFt) {}
