/**
 * Reports a day to its own party, and copies the day's flights to another date. Nothing is stored
 * for this purpose. The report is derived from the record, the versions of the flights in {@code
 * private.db}, the journal of conflicts and the log of encounters, and it names what they lack.
 */
@NullMarked
package hotline.node.service.report;

import org.jspecify.annotations.NullMarked;
