package hotline.planner;

import org.jspecify.annotations.Nullable;

/**
 * A reason why a chosen move must not be applied.
 *
 * @param flight the own flight whose move is rejected
 * @param other the flight with which the move creates a conflict; null unless the reason is {@link
 *     Obstacle#OTHER_FLIGHTS} or {@link Obstacle#OWN_FLIGHTS}
 * @param <K> the type that identifies a flight
 */
public record Rejection<K>(K flight, Obstacle reason, @Nullable K other) {}
