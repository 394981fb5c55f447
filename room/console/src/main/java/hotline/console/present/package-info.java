/**
 * The one presentation of a flight, a place and a level, which every page uses. Times are formatted
 * by {@link hotline.console.page.Format}.
 */
@NullMarked
package hotline.console.present;

import org.jspecify.annotations.NullMarked;
