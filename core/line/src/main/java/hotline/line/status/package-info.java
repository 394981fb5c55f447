/**
 * The rules and state of each party's status (open or suspended), and of offers to restore a
 * suspended line. Statuses of different parties are never merged, and a party's status never
 * changes without a statement of its own.
 *
 * <p><b>New terms end open offers.</b> An offer refers to the zones and categories of the terms
 * under which it was made, and new terms may define these differently.
 */
@NullMarked
package hotline.line.status;

import org.jspecify.annotations.NullMarked;
