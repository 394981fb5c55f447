/**
 * Parsers for numbers, positions, heights and times as people type them; see {@link
 * hotline.airspace.typed.InputReader}. They return a canonical value, or a message that says what
 * to type instead. Ambiguous text is always rejected. The package does not read the clock.
 */
@NullMarked
package hotline.airspace.typed;

import org.jspecify.annotations.NullMarked;
