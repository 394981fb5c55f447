/** The search over flights, messages, incidents and places. */
@NullMarked
package hotline.console.search;

import org.jspecify.annotations.NullMarked;
