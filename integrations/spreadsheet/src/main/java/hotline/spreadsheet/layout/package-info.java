/**
 * Finds the tables in a sheet, and determines what each of their columns means. A heading is
 * recognised only if every word of it is understood, so that "Revised end" is never taken for
 * "End". The classes of this package are immutable once they are constructed.
 */
@NullMarked
package hotline.spreadsheet.layout;

import org.jspecify.annotations.NullMarked;
