/** Reads and writes a party's list of points as a table. */
@NullMarked
package hotline.spreadsheet.points;

import org.jspecify.annotations.NullMarked;
