/**
 * Decides what a user may do. It is separate from {@link hotline.api.auth}, because some decisions
 * need queries, and some queries need to know the user.
 */
@NullMarked
package hotline.api.access;

import org.jspecify.annotations.NullMarked;
