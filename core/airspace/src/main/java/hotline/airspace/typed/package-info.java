/**
 * Parsers for numbers, positions, heights and times as people type them; see {@link
 * hotline.airspace.typed.InputReader}. They return a canonical value, or a message that says what
 * to type instead. Ambiguous text is always rejected. The package does not read the clock.
 *
 * <p>An ambiguous place name is never resolved by size or distance. That choice would usually be
 * right, so officers would stop checking it, and the rare wrong choice would leave a flight's real
 * position unprotected.
 */
@NullMarked
package hotline.airspace.typed;

import org.jspecify.annotations.NullMarked;
