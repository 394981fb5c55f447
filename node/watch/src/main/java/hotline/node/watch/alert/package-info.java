/**
 * Stores the dangers that {@code hotline.safetynet} finds, and relates them to the to-do list. The
 * file is private, and nothing in it enters the record.
 */
@NullMarked
package hotline.node.watch.alert;

import org.jspecify.annotations.NullMarked;
