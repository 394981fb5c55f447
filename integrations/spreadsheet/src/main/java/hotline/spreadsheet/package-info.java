/**
 * Converts the rows of a day plan to flights, compares them with the flights that a party has
 * declared, and exports those flights. This package declares nothing and stores nothing; the node
 * does both, and receives only the values of mapped columns.
 */
@NullMarked
package hotline.spreadsheet;

import org.jspecify.annotations.NullMarked;
