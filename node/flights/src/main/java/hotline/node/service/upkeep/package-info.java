/**
 * Keeps the private state of flights consistent with the record, reports what is lost or overdue,
 * and ends the flights that were never flown.
 */
@NullMarked
package hotline.node.service.upkeep;

import org.jspecify.annotations.NullMarked;
