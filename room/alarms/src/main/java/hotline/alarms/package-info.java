/**
 * The rules that compute the officers' to-do list from the node's API. An item must never leave the
 * list while its cause persists, and neither a flood of messages nor a slow or failing rule may
 * hide an alarm.
 *
 * <p>{@link hotline.alarms.TodoService} is the entry point, and {@code Rule} lists the rules.
 */
@NullMarked
package hotline.alarms;

import org.jspecify.annotations.NullMarked;
