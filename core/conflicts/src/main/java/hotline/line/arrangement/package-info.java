/**
 * Decides whether an {@link hotline.line.message.Arrangement} fits two flights
 * (spec/arrangements.md).
 *
 * <p>No rule of the record depends on this package. Both nodes of a conflict check the declared
 * volumes, and each also checks the rates and the terrain of its own exact sortie. The route of a
 * broad flight decides nothing, so that a result reveals nothing about that route.
 */
@NullMarked
package hotline.line.arrangement;

import org.jspecify.annotations.NullMarked;
