/**
 * The rules that compute the officers' to-do list from the node's API. An item must never leave the
 * list while its cause persists, and neither a flood of messages nor a slow or failing rule may
 * hide an alarm.
 *
 * <p>{@link hotline.alarms.TodoService} is the entry point, and {@code Rule} lists the rules.
 *
 * <p>Each rule runs on its own thread, and a reader that delivers alarms waits only 100 ms for any
 * rule except that for incoming urgent messages. A slower rule is represented by its previous
 * result, and one that fails or runs for 30 s becomes an alarm itself. The rules that must work
 * while the disk hangs are given only the view {@link hotline.api.query.LineApi#fromMemory}.
 *
 * <p>{@code Occurrences} ends an acknowledgement when a complete evaluation no longer finds that
 * the item needs attention. A traffic danger also gets a new key with each revision, because it can
 * return or worsen between two evaluations. An evaluation that failed, timed out or ran while the
 * record was closed proves nothing. Neither does one during which the node was rebuilding its
 * conflicts, as it does whenever the record opens. While anything is acknowledged, the node reads
 * the list every 2 s, so that an end is noticed without a page or a pager.
 */
@NullMarked
package hotline.alarms;

import org.jspecify.annotations.NullMarked;
