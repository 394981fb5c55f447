/**
 * Keeps the private state of flights consistent with the record, and reports what is lost or
 * overdue.
 */
@NullMarked
package hotline.node.service.upkeep;

import org.jspecify.annotations.NullMarked;
