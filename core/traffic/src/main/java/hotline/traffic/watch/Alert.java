package hotline.traffic.watch;

/**
 * An alert that was raised during a replay, from its beginning to its end.
 *
 * @param first the aircraft whose name sorts first
 * @param second the other aircraft
 * @param firstUs when it was raised, in µs since 1970 UTC
 * @param lastUs when a loss was last predicted; a prediction that recurs within {@link
 *     PairLoss#GAP_US} belongs to the same alert
 * @param predictedUs the start of the loss, as predicted when the alert was raised
 * @param cause the motion that was predicted to cause the loss
 */
public record Alert(
    Flight first, Flight second, long firstUs, long lastUs, long predictedUs, Cause cause) {}
