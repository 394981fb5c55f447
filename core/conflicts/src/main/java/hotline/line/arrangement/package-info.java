/**
 * Decides whether an {@link hotline.line.message.Arrangement} fits two flights
 * (spec/arrangements.md).
 *
 * <p>No rule of the record depends on this package. Both nodes of a conflict run the same checks on
 * the declared volumes, and never on the route of a broad flight, so that a result reveals nothing
 * about that route.
 */
@NullMarked
package hotline.line.arrangement;

import org.jspecify.annotations.NullMarked;
