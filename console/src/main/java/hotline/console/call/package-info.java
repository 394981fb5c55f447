/**
 * Voice calls on the pages: their descriptions, their own page and their downloads. The audio is
 * handled in the browser, by the scripts {@code call*.js}.
 */
@NullMarked
package hotline.console.call;

import org.jspecify.annotations.NullMarked;
