package hotline.traffic.watch;

/**
 * The closest approach of two aircraft if both continue at constant velocity.
 *
 * @param atUs when they are horizontally closest within the look-ahead, in µs since 1970 UTC
 * @param horizontalMm their horizontal distance at that time
 * @param verticalFt their vertical distance at that time
 */
public record Approach(long atUs, long horizontalMm, int verticalFt) {}
