/** The parties' channel statuses and offers to restore. */
@NullMarked
package hotline.console.status;

import org.jspecify.annotations.NullMarked;
