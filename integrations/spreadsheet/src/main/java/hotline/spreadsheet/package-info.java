/**
 * Converts the rows of a day plan to flights, compares them with the flights that a party has
 * declared, and exports those flights. This package declares nothing and stores nothing; the node
 * does both, and receives only the values of mapped columns.
 *
 * <p><b>Every cell of a spreadsheet is accounted for.</b> An importer that reads the columns it
 * knows, and ignores the rest, fails silently: a dropped column of minutes moves a flight by miles.
 * No list of dangerous headings can be complete, so the burden of proof is reversed. A row is
 * preselected only if each filled cell was read or belongs to a dismissed column, and if all
 * statements of a unit, zone or date agree. Hotline parses workbooks itself, because this needs
 * merges, hidden columns, strike-through and the calculation settings, which the streaming library
 * that it used did not report.
 */
@NullMarked
package hotline.spreadsheet;

import org.jspecify.annotations.NullMarked;
