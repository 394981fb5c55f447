/**
 * Displays voice calls in the console, and serves their detail pages and downloads. The audio is
 * handled in the browser, by the scripts {@code call*.js}.
 */
@NullMarked
package hotline.console.call;

import org.jspecify.annotations.NullMarked;
