/**
 * Measures how many near collisions the line prevents, and what it costs in disclosure. {@link
 * hotline.bench.outcome.Outcome} describes the study, and {@code Assumptions} holds everything that
 * it assumes about flights, sensors and people.
 */
@NullMarked
package hotline.bench.outcome;

import org.jspecify.annotations.NullMarked;
