/**
 * The duty officer's web console. It turns the requests of a signed-in browser into HTML that works
 * without scripts; scripts add a map, sound, signatures and live updates.
 *
 * <p>The console reaches the node only through {@code hotline.api}. It implements no rules of the
 * line, escapes all text, and never displays an unknown state as healthy.
 */
@NullMarked
package hotline.console;

import org.jspecify.annotations.NullMarked;
