/**
 * Reads the cells of untrusted workbooks and delimited text, as a person would see them. It knows
 * nothing about flights, and never evaluates a formula.
 */
@NullMarked
package hotline.spreadsheet.table;

import org.jspecify.annotations.NullMarked;
