/**
 * The rules and state of each party's channel status, and of offers to restore the channel.
 * Statuses of different parties are never merged, and a party's status never changes without a
 * statement of its own.
 */
@NullMarked
package hotline.line.status;

import org.jspecify.annotations.NullMarked;
