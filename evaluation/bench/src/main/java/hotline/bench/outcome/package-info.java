/**
 * Measures how many near collisions the line prevents, and what it costs in disclosure. {@link
 * hotline.bench.outcome.OutcomeStudy} describes the study, and {@code Premises} holds everything
 * that it assumes about flights, sensors and people.
 */
@NullMarked
package hotline.bench.outcome;

import org.jspecify.annotations.NullMarked;
